// A small run told in events, so that the words are tested on states that the fold really makes.
import type { Plan, Requirement } from "../../../src/core/brief/brief.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { blockElection, type Patch } from "../../../src/core/election/election.ts";
import type { ChangedRow, Examination } from "../../../src/core/election/examination.ts";
import { emptyCount } from "../../../src/core/election/outcome.ts";
import { sha, type Sha } from "../../../src/core/kernel.ts";
import { inputsDigest } from "../../../src/core/report/status-comment.ts";
import type { Event, EventOf } from "../../../src/core/run/event.ts";
import { runId } from "../../../src/core/run/names.ts";
import { journalFormat, type Started } from "../../../src/core/run/started.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { compared } from "../run/answers.ts";
import * as facts from "../run/facts.ts";

export const start = 1_700_000_000_000;

export const commit = (digit: string): Sha => sha(digit.repeat(40));

const repository = { installation: 1, id: 42, owner: "octo", name: "tables" };

export const started: Started = {
  kind: "started",
  format: journalFormat,
  models: [{ name: "model", weight: 1 }],
  at: start,
  run: runId(repository, 7, "k3fa"),
  repository,
  issue: { number: 7, title: "Join two tables", body: "Please join two tables." },
  by: { id: 5, login: "octocat" },
  base: { branch: "main", head: commit("a") },
  config: {
    ...defaultConfig,
    test: "npm test",
    vote: facts.startedWith().config.vote,
    checks: { required: [{ name: "test", app: null }] },
  },
  mode: "auto",
  ciRoute: "units",
  sandboxed: false,
  strata: 1,
  seed: "seed",
  pace: { quietMs: 5000, pollMs: 10_000, publishMs: 1000 },
};

export const requirements: readonly Requirement[] = [
  facts.requirement("R1", {
    says: "`keyOf` gives a cell's key.",
    quote: "join two tables",
    example: { setup: "", call: "keyOf(1)", today: "throws TypeError", expected: '"n:1"' },
  }),
  facts.requirement("R2", { says: "Rows are matched by key.", quote: "Please join" }),
  facts.requirement("R3", {
    kind: "stays",
    says: "Empty tables stay empty.",
    quote: "",
    example: { setup: "", call: "join([], [])", today: "[]", expected: "" },
  }),
];

const first = {
  ...facts.unit("u1"),
  title: "Add keyOf",
  does: "Export `keyOf(cell)`.",
  files: ["src/value.js#keyOf"],
};

export const plan: Plan = facts.planOf(first, {
  ...facts.unit("u2", ["u1"]),
  title: "Join tables by key",
  does: "Compare cells with `keyOf`.",
  requirements: ["R2", "R3"],
  files: ["src/join.js#join", "src/index.js"],
  outdated: ["joins by position"],
});

/** The run after the events, each a second after the one before. */
export function told(events: readonly Event[]): Run {
  let run: Run | null = null;
  for (const [i, event] of events.entries())
    run = facts.evolveAndDecide(run, { ...event, at: start + i * 1000 });
  if (run === null) throw new Error("no events");
  return run;
}

const at = start;

/** A call, its result today and afterwards, and whether the issue asks for that. */
export type Row = readonly [string, string, string, ChangedRow["kind"]];

const keyRows: readonly Row[] = [
  ["keyOf(1)", "throws TypeError", '"n:1"', "asked"],
  ["compare(1, 2)", "-1", "-1", "also"],
];

/** An election in which two agents write the same version, which gives these results. */
export function judged(
  unit: number,
  rows = keyRows,
  more: Partial<Patch> = {},
  found: Partial<Examination> = {},
): readonly Event[] {
  const changed = rows.flatMap(([input, today, after, kind]) =>
    today === after ? [] : { input, today, after, kind, why: "" },
  );
  const comparison = compared({ changed, unchanged: rows.length - changed.length });
  return facts.elect(unit, 1, { ...facts.patch("a"), ...more }, { comparison, ...found });
}

/** Every answer of u1 fails the same test. */
export const failing = (draft = "-old\n+new"): readonly Event[] =>
  [0, 1, 2, 3].map((n) =>
    facts.answered({ unit: 0, attempt: 1 }, "code", n, {
      ...facts.spoiled('the test "sorts" fails', "check"),
      draft,
    }),
  );

export const branchOpened: Event = { kind: "branchOpened", at, head: commit("a") };

export function pullPolled(
  unit: number,
  head: Sha,
  ci: "green" | "pending" | "red",
  because: string,
): EventOf<"pullPolled"> {
  const none: readonly string[] = [];
  return {
    kind: "pullPolled",
    at,
    unit,
    head,
    ci,
    because,
    failed: [],
    changesRequestedBy: none,
    approvedBy: none,
  };
}

/** The brief is elected. */
export const briefed: readonly Event[] = [
  facts.called(null, 40_000, 1800),
  ...facts.briefed(facts.briefOf(plan, requirements)),
];

/** From the trigger to units under way. */
export const planned: readonly Event[] = [started, ...briefed, branchOpened];

/** The same for a run of one unit. */
export const single: readonly Event[] = [
  started,
  ...facts.briefed(facts.briefOf(facts.planOf(first), requirements.slice(0, 1))),
  branchOpened,
];

/** The run asks before any work starts. */
export const asking: readonly Event[] = [
  started,
  ...facts.briefed({
    kind: "question",
    question: { text: "Which rows does `join` keep?", options: ["Matching rows", "All rows"] },
  }),
];

/** u1 asks what a call should give, as an earlier release recorded it. */
export const divided: readonly Event[] = [
  ...planned,
  {
    kind: "decided",
    of: "code",
    at,
    unit: 0,
    attempt: 1,
    count: emptyCount,
    outcome: blockElection("the ballots are divided", "+a", {
      text: "What should `keyOf(null)` give? One ballot says: the issue does not say",
      options: ['"  " (2 of 2 agents)', '" " (as today; 0 of 2 agents)'],
    }),
  },
];

/** The winner of u1 is pushed and waits for CI. */
export const proposed: readonly Event[] = [
  { kind: "pushed", at, unit: 0, attempt: 1, head: commit("b"), onto: commit("a") },
  { kind: "opened", at, unit: 0, pull: 12 },
  pullPolled(0, commit("b"), "pending", "no check named test yet"),
];

export const green = pullPolled(0, commit("b"), "green", "test succeeded");

export const inReview: readonly Event[] = [...planned, ...judged(0), ...proposed];

/** The gate of a single unit is open. */
export const passed: readonly Event[] = [
  ...single,
  ...judged(0),
  ...proposed,
  green,
  { kind: "gatePosted", at, unit: 0, head: commit("b"), conclusion: "success" },
];

const second = judged(1, [
  ["join(a, b).length", "3", "2", "asked"],
  ["join(a, null)", "throws TypeError", "[]", "also"],
  ["join([], [])", "[]", "[]", "also"],
]);

/** u1 merged, u2 has its first answer. */
export const secondUnit: readonly Event[] = [
  ...inReview,
  green,
  { kind: "merged", at, unit: 0, head: commit("b"), commit: commit("c"), targetHead: commit("c") },
  ...second.slice(0, 1),
];

/** Everything merged, the final pull request open. */
export const finished: readonly Event[] = [
  ...secondUnit,
  ...second.slice(1),
  { kind: "testRunStarted", at },
  { kind: "pushed", at, unit: 1, attempt: 1, head: commit("d"), onto: commit("c") },
  { kind: "opened", at, unit: 1, pull: 13 },
  pullPolled(1, commit("d"), "green", "test succeeded"),
  { kind: "merged", at, unit: 1, head: commit("d"), commit: commit("e"), targetHead: commit("e") },
  { kind: "finalOpened", at, pull: 14, draft: false },
];

/** The digest of all inputs changes with every new setting: snapshots show that it is there. */
export const undigested = (text: string): string =>
  text.replaceAll(inputsDigest(told([started])), "INPUTS");
