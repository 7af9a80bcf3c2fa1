// `demo --seeds`: plays the demo once for each seed, and counts how often it merges a wrong unit.
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { Misuse, textOf, type Verb } from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";

type Values = Parameters<Verb["run"]>[0];

const summaryShape = z.object({ merged: z.int(), wrongMerged: z.int() });

/** @returns the exit code, which is 0 only if every seed merged all units and none wrongly. */
export async function playSeeds(values: Values, stop: AbortSignal): Promise<number> {
  const count = Number(textOf(values, "seeds"));
  const first = Number(process.env["QUORUM_SEED"]?.trim() || "1");
  if (!Number.isInteger(count) || count < 1 || !Number.isInteger(first))
    throw new Misuse(
      "--seeds needs a whole number from 1, and QUORUM_SEED must be a whole number.",
    );
  const options = [
    ...["action", "series"].flatMap((name) => (values[name] === true ? `--${name}` : [])),
    ...["model", "answers"].flatMap((name) => {
      const text = textOf(values, name);
      return text ? [`--${name}`, text] : [];
    }),
  ];
  const totals = { seeds: count, merged: 0, wrongMerged: 0 };
  const [wrongSeeds, unfinishedSeeds]: [number[], number[]] = [[], []];
  for (let seed = first; seed < first + count; seed += 1) {
    const { last, isGood } = await playSeed(seed, options, stop);
    stop.throwIfAborted();
    console.log(`seed ${seed}: ${last}`);
    const { merged = 0, wrongMerged = 0 } = readSummary(last) ?? {};
    totals.merged += merged;
    totals.wrongMerged += wrongMerged;
    if (!isGood) (wrongMerged > 0 ? wrongSeeds : unfinishedSeeds).push(seed);
  }
  console.log(JSON.stringify({ ...totals, wrongSeeds, unfinishedSeeds }));
  return wrongSeeds.length + unfinishedSeeds.length === 0 ? 0 : 1;
}

/** Each demo has a process of its own, so that it ends as it does when a person starts it. */
function playSeed(seed: number, options: readonly string[], stop: AbortSignal) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-seed-"));
  const args = [...process.execArgv, packageFile("bin/quorum.js"), "demo", ...options];
  const env = { ...process.env, QUORUM_SEED: String(seed), TMPDIR: folder };
  return new Promise<{ readonly last: string; readonly isGood: boolean }>((resolve) => {
    const child = execFile(process.execPath, args, { env }, (error, stdout, stderr) => {
      stop.removeEventListener("abort", interrupt);
      rmSync(folder, { recursive: true, force: true });
      const last = stdout.trim().split("\n").at(-1) ?? "";
      resolve({ last: readSummary(last) ? last : stderr.trim() || last, isGood: error === null });
    });
    const interrupt = (): void => void child.kill("SIGTERM");
    stop.addEventListener("abort", interrupt);
  });
}

function readSummary(line: string) {
  try {
    return summaryShape.parse(JSON.parse(line));
  } catch {
    return null;
  }
}
