// `hanoi`: the paper's million-step run with a simulated model, or its steps with a served one.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { Misuse, numberOf, textOf, type OptionValues, type Verb } from "../../src/cli/verb.ts";
import { print } from "../print.ts";
import { shareAtLeast } from "../share.ts";
import { failureOdds, runHanoi, type HanoiOptions, type HanoiReport } from "./run.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- hanoi --disks 20 --p 0.9978 --k 3 [--journal FILE] [--json]\n" +
    "npm run quorum -- hanoi --disks 14 --seeds 20 [--json]\n" +
    "npm run quorum -- hanoi [--model openai --disks 8 --minutes 60] --keep FILE [--json]",
  options: {
    disks: { type: "string", value: "N", help: "disks, 1 to 24: 2^N − 1 moves; 20" },
    p: { type: "string", value: "P", help: "chance that one vote is right, 0.51 to 1; 0.9978" },
    k: { type: "string", value: "K", help: "votes ahead that decide a move, 1 to 50; 3" },
    seed: { type: "string", value: "N", help: "the seed of all votes, the first of several; 1" },
    seeds: {
      type: "string",
      value: "N",
      help: "that many whole runs: failures and their share, beside the expected 1 − p_full",
    },
    journal: {
      type: "string",
      value: "FILE",
      help: "keep the journal there; the same command resumes an interrupted run",
    },
    model: {
      type: "string",
      value: "NAME",
      help: "`openai`: ask the server at OPENAI_BASE_URL, on towers from 3 disks up to --disks",
    },
    keep: {
      type: "string",
      value: "FILE",
      help: "keep its answers there, and resume from them; without --model, only report them",
    },
    minutes: { type: "string", value: "N", help: "begin no step after this time in all; 60" },
    calls: { type: "string", value: "N", help: "calls after which a step has no winner; 4 × k" },
    temperature: { type: "string", value: "T", help: "of every call, 0 to 2; 0.5" },
    json: { type: "boolean", help: "print the result as JSON" },
  },
  async run(values) {
    const options: HanoiOptions = {
      disks: numberOf(values, "disks", { min: 1, max: 24, whole: true }, 20),
      p: numberOf(values, "p", { min: 0.51, max: 1 }, 0.9978),
      k: numberOf(values, "k", { min: 1, max: 50, whole: true }, 3),
      seed: numberOf(values, "seed", { min: 0, max: 2 ** 31 - 1, whole: true }, 1),
    };
    if (isServed(values)) return (await import("./served/verb.ts")).runServed(values, options);
    const seeds = numberOf(values, "seeds", { min: 1, max: 10_000, whole: true }, 1);
    const json = values["json"] === true;
    if (seeds > 1) return several(options, seeds, json);
    const report = await once(options, textOf(values, "journal"));
    print({ ...options, ...report }, json);
    return report.errors === 0 ? 0 : 1;
  },
};

/** Throws Misuse for an option that would have no effect. */
function isServed(values: OptionValues): boolean {
  const given = (...names: string[]) => names.find((name) => values[name] !== undefined);
  const [served, simulated] = [given("model", "keep"), given("p", "seeds", "journal")];
  if (served && simulated) {
    throw new Misuse(
      `--${simulated} is for the simulated model, and does not go with --${served}.`,
    );
  }
  const asking =
    given("minutes", "calls", "temperature") ?? (served && given("disks", "k", "seed"));
  if (asking && !given("model")) throw new Misuse(`--${asking} needs --model openai here.`);
  return served !== undefined;
}

async function once(options: HanoiOptions, file: string | null): Promise<HanoiReport> {
  const folder = file === null ? mkdtempSync(join(tmpdir(), "quorum-hanoi-")) : null;
  const path = file ?? join(folder ?? "", "journal.db");
  const journal = openJournal(path);
  try {
    return await runHanoi(options, journal, path);
  } finally {
    journal.close();
    if (folder !== null) rmSync(folder, { recursive: true });
  }
}

async function several(options: HanoiOptions, seeds: number, json: boolean): Promise<number> {
  let failures = 0;
  let votes = 0;
  for (let i = 0; i < seeds; i += 1) {
    const report = await once({ ...options, seed: options.seed + i }, null);
    votes += report.votes;
    if (report.errors > 0) failures += 1;
  }
  const expectedShare = failureOdds(options);
  const figures = {
    seeds,
    failures,
    failureShare: failures / seeds,
    expectedFailures: seeds * expectedShare,
    expectedShare,
    successAtLeast: shareAtLeast(seeds - failures, seeds),
    votes,
  };
  print({ ...options, ...figures }, json);
  return 0;
}
