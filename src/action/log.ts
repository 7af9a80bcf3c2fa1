// A job's log, for people: one plain line for each step of a run, and for each problem.
import { statusLine } from "../core/report/headline.ts";
import { flat } from "../core/report/markdown.ts";
import { oneLine } from "../core/report/terminal/live.ts";
import type { Run } from "../core/run/state.ts";
import type { Log, Watcher } from "../engine/log.ts";
import { redact } from "../engine/secrets.ts";
import { openLog } from "../service/log.ts";

export interface JobLog {
  readonly log: Log;
  readonly watch: Watcher;
  /** Where each run stands that changed in this job. */
  standings(): readonly string[];
}

/** At `debug` and `trace` it is the App's JSON log, which also has each write to GitHub. */
export function openJobLog(level: string): JobLog {
  const runs = new Map<string, Run>();
  const said = new Set<string>();
  const isDetailed = level === "debug" || level === "trace";
  return {
    log: isDetailed ? openLog(level, null) : plainLog,
    watch(event, run) {
      runs.set(run.started.run, run);
      const words = oneLine(event, run);
      const line = `#${run.started.issue.number} ${words}`;
      if (words !== null && !said.has(line)) console.log(redact(line));
      said.add(line);
    },
    standings: () =>
      [...runs.values()].map((run) => `#${run.started.issue.number}: ${statusLine(run)}`),
  };
}

const plain =
  (prefix: string): Log["info"] =>
  ({ issue, because, result, progress }, message) => {
    if (message === "GitHub write") return;
    const parts = [message, because ?? result ?? progress].filter(
      (part) => typeof part === "string",
    );
    const place = typeof issue === "number" ? `#${issue} ` : "";
    console.log(prefix + place + flat(redact(parts.join(": ")), 1000));
  };

const plainLog: Log = {
  debug: () => undefined,
  info: plain(""),
  warn: plain("warning: "),
  error: plain("error: "),
};
