// The program of try-out.ts: reads one run a line, and writes what is wrong with it, or nothing.
import { readFileSync, writeSync } from "node:fs";
import { flat } from "../../../core/report/markdown.ts";
import { statusReply } from "../../../core/report/status-comment.ts";
import { explainRun } from "../../../core/report/why.ts";
import { allDueActions } from "../../../core/run/next.ts";
import { causeOf } from "../../../engine/log.ts";
import { runAfter } from "../../../engine/journal/edge.ts";
import type { RunEvents } from "./validate-runs.ts";

/** For all runs together, since the App folds them again on its only thread. */
const cpuSecondsMax = 10;
const start = process.cpuUsage();
/** Kept, so that the limit on memory is for all of them too. */
const folded: unknown[] = [];

function verdictOn(line: string): string {
  try {
    const run = runAfter(JSON.parse(line) as RunEvents);
    statusReply(run);
    explainRun(run, run.at);
    folded.push(run, allDueActions(run));
    const isLate = process.cpuUsage(start).user > cpuSecondsMax * 1e6;
    return isLate ? `reading the journal up to it takes more than ${cpuSecondsMax} s` : "";
  } catch (error) {
    const cause = causeOf(error).replace(/^A bug in Quorum: /, "");
    return `its events do not fit together (${flat(cause, 100)})`;
  }
}

writeSync(1, "ready\n");
for (const line of readFileSync(0, "utf8").split("\n")) writeSync(1, `${verdictOn(line)}\n`);
