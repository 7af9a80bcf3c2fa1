// Small runs told in events, for the tests of the fold and of what it asks for.
import type { Brief, Plan, Requirement } from "../../../src/core/brief/brief.ts";
import { defaultConfig, type Config } from "../../../src/core/config/settings.ts";
import {
  todayKey,
  type Answer,
  type Patch,
  type Role,
} from "../../../src/core/election/election.ts";
import type { Examination } from "../../../src/core/election/examination.ts";
import { sha, type Instant, type Sha } from "../../../src/core/kernel.ts";
import type { Action } from "../../../src/core/run/action.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { ElectionRef, Event, EventOf } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { findingsOf } from "../../../src/migrations/format2/findings.ts";
import { runId } from "../../../src/core/run/names.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import { journalFormat, type Started } from "../../../src/core/run/started.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { UnitState } from "../../../src/core/run/unit/state.ts";
import { agreeing, approves, briefOf, code, compared, examined, spoiled } from "./answers.ts";

export {
  briefOf,
  childPart,
  code,
  patch,
  planOf,
  requirement,
  spoiled,
  tests,
  unit,
} from "./answers.ts";

export const commit = (digit: string): Sha => sha(digit.repeat(40));
export const base = commit("0");
export const line = commit("1");

const repository = { installation: 1, id: 1, owner: "o", name: "n" };
export const maintainer = { id: 1, login: "maintainer" };

export interface Settings extends Partial<Omit<Started, "kind" | "config">> {
  readonly vote?: Partial<Config["vote"]>;
  readonly limits?: Partial<Config["limits"]>;
  readonly config?: Partial<Config>;
}

const quick = {
  unanimous: 2,
  lead: 2,
  strataMin: 1,
  votesMax: 24,
  samplesMax: 60,
  replan: false,
  proposals: 1,
  ballots: 1,
  testAuthors: 1,
  scripts: 0,
};

/** Two votes decide; one proposal, one ballot, no scripts, no new brief; CI gates, no sandbox. */
export function startedWith(settings: Settings = {}): Started {
  const { vote, limits, config, ...rest } = settings;
  return {
    kind: "started",
    format: journalFormat,
    at: 0,
    run: runId(repository, 7, "aaaa"),
    repository,
    issue: { number: 7, title: "Title", body: "Body" },
    by: maintainer,
    base: { branch: "main", head: base },
    config: {
      ...defaultConfig,
      vote: { ...defaultConfig.vote, ...quick, ...vote },
      limits: { ...defaultConfig.limits, ...limits },
      budget: { ...defaultConfig.budget, runUsd: 5 },
      ...config,
    },
    mode: "auto",
    ciRoute: "units",
    sandboxed: false,
    strata: 1,
    models: [{ name: "model", weight: 1 }],
    seed: "seed",
    pace: { quietMs: 60_000, pollMs: 30_000, publishMs: 10_000 },
    ...rest,
  };
}

/** Sandboxed, with a test command: versions are observed, and winners verified. */
export const sandboxed = { sandboxed: true, config: { test: "npm test" } } as const;

/** One event, or the several that an election takes. */
export type Told = Event | readonly Event[];

/** The event and the outcomes that the engine would record at once, each with the run after it. */
export function stepsOf(before: Run | null, event: Event): readonly (readonly [Event, Run])[] {
  const run = evolve(before, event);
  const mayDecide = ["answered", "observed", "retried", "budgetRaised", "decided"];
  const isCounted = mayDecide.includes(event.kind);
  const due = isCounted ? allDueActions(run).map(({ action }) => action) : [];
  const result = due.find((action) => action.kind === "decide");
  return [
    [event, run],
    ...(result ? stepsOf(run, { ...result, kind: "decided", at: event.at }) : []),
  ];
}

export const evolveAndDecide = (before: Run | null, event: Event): Run =>
  stepsOf(before, event).reduce((_, last) => last)[1];

/** The steps of the journal that the engine would write for these events. */
export const journalOf = (events: readonly Event[]) =>
  events.reduce<ReturnType<typeof stepsOf>>(
    (steps, event) => [...steps, ...stepsOf(steps.at(-1)?.[1] ?? null, event)],
    [],
  );

export function fold(...events: readonly Told[]): Run {
  let run: Run | null = null;
  for (const event of events.flat()) run = evolveAndDecide(run, event);
  if (run === null) throw new Error("no events");
  return run;
}

export const plus = (run: Run, ...events: readonly Told[]): Run =>
  events.flat().reduce(evolveAndDecide, run);

/** The run after the editor has ended without a text, wherever a description was due. */
export const described = (run: Run): Run =>
  allDueActions(run).reduce((after, { action }) => {
    if (action.kind !== "describe") return after;
    const description = { work: action.work, parts: [], told: [] };
    return evolve(after, { kind: "described", at: 0, unit: action.unit, description });
  }, run);

/** A run whose brief is elected, with its branch open. With one unit, it is `single`. */
export function opened(plan: Plan, settings: Settings = {}, asked?: readonly Requirement[]): Run {
  const started = startedWith(settings);
  const brief = briefOf(plan, started.parent ? [] : asked);
  return fold(started, briefed(brief, started.config.vote), branchOpened);
}

export function stateOf(run: Run, i: number): UnitState {
  const state = run.units[i];
  if (!state) throw new Error(`no unit ${i}`);
  return state;
}

/** A sample of the first model in the first round. */
export const answered = (
  poll: ElectionRef,
  role: Role,
  n: number,
  answer: Answer,
  round = 0,
): EventOf<"answered"> => ({
  kind: "answered",
  at: 0,
  ...poll,
  sample: { role, round, n, model: 0, answer },
});

/** The election of a brief: the run's, or with `unit` that unit's new one. Ids are `u1`, `R1`. */
export function briefed(
  proposed: Brief | Plan,
  more: Partial<ElectionRef & Pick<Config["vote"], "proposals" | "ballots">> = {},
): readonly Event[] {
  const { unit = null, attempt = 1, proposals = 1, ballots } = more;
  const brief = "kind" in proposed ? proposed : briefOf(proposed, unit === null ? undefined : []);
  const briefs = Array.from({ length: proposals }, () => brief);
  const ballot = agreeing({ role: "approval", round: 0, n: 0, briefs });
  const poll = { unit, attempt };
  return [
    ...briefs.map((_, n) => answered(poll, "brief", n, { kind: "brief", brief })),
    ...Array.from({ length: (ballots ?? 1) / 2 + 1 }, (_, n) =>
      answered(poll, "approval", n, ballot),
    ),
  ];
}

/** Samples of code, numbered from 0 in the order given; "-" is a spoiled one. */
export const votes = (
  unit: number,
  keys: readonly string[],
  { attempt = 1 } = {},
): readonly Event[] =>
  keys.map((key, n) => answered({ unit, attempt }, "code", n, key === "-" ? spoiled() : code(key)));

/** The whole election of a unit without tests: two solutions, an examination, two approvals. */
export function elect(
  unit: number,
  attempt = 1,
  more: Partial<Patch> = {},
  found: Partial<Examination> = {},
): readonly Event[] {
  const poll = { unit, attempt };
  const version = code("right", more);
  // A call shows the change, so the winner does not count as only read.
  const row = { input: "f()", today: "today", after: version.key, kind: "asked", why: "" } as const;
  const comparison = compared({ changed: [row] });
  const answer = examined(version, { comparison, ...found });
  // A corrector leaves what the examiner has left.
  const rounds = found.findings?.some(({ status }) => status === "blocking") ? [0, 1] : [0];
  return [
    ...[0, 1].map((n) => answered(poll, "code", n, version)),
    ...rounds.map((round) => answered(poll, "examine", 0, answer, round)),
    ...[0, 1].map((n) => answered(poll, "vote", n, approves, rounds.length - 1)),
  ];
}

/** The same in a journal of format 2, where a ballot judges what the versions gave. */
export function electByBallot(
  unit: number,
  attempt = 1,
  more: Partial<Patch> = {},
): readonly Event[] {
  const poll = { unit, attempt };
  const version = code("right", more);
  const observations = [todayKey, version.key].map((of) => {
    return { of, cells: [{ script: 0, input: "f()", result: of }], suites: [] };
  });
  const findings = findingsOf({ samples: [], observations }, [version], false);
  const marks = findings.map(({ id }) => ({ finding: id, verdict: "asked", why: "" }) as const);
  return [
    ...[0, 1].map((n) => answered(poll, "code", n, version)),
    ...observations.map((observation): Event => ({
      kind: "observed",
      at: 0,
      ...poll,
      observation,
    })),
    answered(poll, "review", 0, { kind: "review", marks }),
  ];
}

/** An election that ends without a winner: every answer is spoiled for one cause. */
export const failing = (unit: number, attempt = 1): readonly Event[] =>
  votes(unit, ["-", "-", "-", "-"], { attempt });

export const called = (unit: number | null, microUsd: number, tokens = 0): EventOf<"called"> => ({
  kind: "called",
  at: 0,
  unit,
  microUsd,
  inputTokens: tokens,
  outputTokens: 0,
});

export const branchOpened: Event = { kind: "branchOpened", at: 0, head: line };

export const pushed = (i: number, head: Sha, onto: Sha = line, attempt = 1): Event => ({
  kind: "pushed",
  at: 0,
  unit: i,
  attempt,
  head,
  onto,
});

export const pulled = (i: number): Event => ({ kind: "opened", at: 0, unit: i, pull: 100 + i });

export function pullPolled(
  i: number,
  head: Sha,
  ci: "green" | "red" | "pending",
  more: Partial<EventOf<"pullPolled">> = {},
): EventOf<"pullPolled"> {
  const people = { changesRequestedBy: [], approvedBy: [] };
  const failed = ci === "red" ? [{ ...check, conclusion: "failure" }] : [];
  return { kind: "pullPolled", at: 0, unit: i, head, ci, because: ci, failed, ...people, ...more };
}

const check = { name: "test", app: "ci", status: "completed", url: null, summary: "boom" } as const;

export const verified = (
  i: number,
  verdict: "passed" | "failed" | "inconclusive",
  more: Partial<EventOf<"verified">> = {},
): EventOf<"verified"> => ({
  kind: "verified",
  at: 0,
  unit: i,
  attempt: 1,
  onto: line,
  verdict,
  because: `it ${verdict}`,
  tests: 3,
  ...more,
});

export const merged = (i: number, head: Sha, commitAt: Sha): Event => ({
  kind: "merged",
  at: 0,
  unit: i,
  head,
  commit: commitAt,
  targetHead: commitAt,
});

export const passed = (i: number, head: Sha): Event => ({
  kind: "gatePosted",
  at: 0,
  unit: i,
  head,
  conclusion: "success",
});

/** Elected, pushed, its pull request open and green on the run branch as it stands. */
export const readyUnit = (i: number, head: Sha, onto: Sha = line): readonly Event[] => [
  ...elect(i),
  pushed(i, head, onto),
  pulled(i),
  pullPolled(i, head, "green"),
];

/** Actions whose time has come. */
export function next(run: Run, now: Instant): readonly Action[] {
  return allDueActions(run)
    .filter((d) => d.due <= now)
    .map((d) => d.action);
}

/** When to ask again if nobody calls; null = only an event can change the answer. */
export function wakeAt(run: Run, now: Instant): Instant | null {
  const later = allDueActions(run).filter((d) => d.due > now && d.due < Infinity);
  return later.length === 0 ? null : Math.min(...later.map((d) => d.due));
}

/** The same run in a repository whose only check is its build. */
export function withoutTests(run: Run): Run {
  const build = { command: "make", source: "Makefile", build: null, isBuildOnly: true } as const;
  const counts = { passed: 1, failed: 0, skipped: 0 };
  return withBaseFindings(run, { test: build, counts, red: [], lines: [], warnings: [] });
}

/** The run as if nobody had been notified of its questions yet. */
export function withoutNotices(run: Run): Run {
  const { asked: _asked, ...status } = run.status;
  return { ...run, status };
}
