// How long a kind of job usually takes.
import { expect, it } from "vitest";
import { evolve } from "../../../src/core/run/evolve.ts";
import { usualMsOf } from "../../../src/core/run/job-times.ts";
import type { EndedJob } from "../../../src/core/run/jobs.ts";
import { startedWith } from "./facts.ts";

const passed = (seconds: number) => ({ ranMs: seconds * 1000, code: 0 });

it.each<[string, EndedJob["job"], Pick<EndedJob, "ranMs" | "code">[], number | undefined]>([
  ["nothing without an earlier job", "suite", [], undefined],
  ["the median", "tests", [5, 90, 7].map(passed), 7000],
  ["only the latest jobs", "tests", [9, 9, 9, 9, 9, 2, 2, 2].map(passed), 2000],
  ["no job that failed or was stopped", "suite", [{ ranMs: 2000, code: 1 }, {}], undefined],
  ["no kept outcome", "suite", [60, 0, 0].map(passed), 60_000],
  ["nothing for commands that are not alike", "script", [passed(5)], undefined],
])("takes %s", (_, job, endings, expected) => {
  const ended = { kind: "jobEnded", at: 0, startedAt: 0, action: "testBase", job } as const;
  const run = endings.reduce(
    (before, ending) => evolve(before, { ...ended, ...ending }),
    evolve(null, startedWith({})),
  );
  expect(usualMsOf(run, job)).toBe(expected);
});
