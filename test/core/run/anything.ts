// Any event at any time: what a fold must bear, whether it fits the run or not.
import * as fc from "fast-check";
import type { Brief } from "../../../src/core/brief/brief.ts";
import type { Event, EventOf } from "../../../src/core/run/event.ts";
import { roundContract } from "../../features/contracts/facts.ts";
import {
  briefed,
  briefOf,
  commit,
  elect,
  electByBallot,
  failing,
  maintainer,
  planOf,
  unit,
} from "./facts.ts";

const at = fc.integer({ min: 0, max: 10_000_000 });
const confirmAt = fc.option(at, { nil: undefined });
const systems = fc.option(fc.constant(["Jenkins"]), { nil: undefined });
const unapproved = fc.option(fc.constant([{ name: "CI", url: null }]), { nil: undefined });
const excused = fc.constantFrom(undefined, undefined, { kind: "base", of: "test 1" } as const);
const attempts = [{ id: 1, attempt: 1 }];
const rerun = fc.constantFrom(undefined, undefined, { checks: ["test"], attempts });
const reword = fc.constantFrom(undefined, undefined, { pull: 2, of: "title", title: "fix: it" });
const reading = {
  unread: fc.constant(undefined),
  left: fc.constantFrom("policy (Waiting)", undefined),
  confirmAt,
  awaited: systems,
  setsAside: fc.constant(undefined),
  silent: systems,
  unapproved,
  excused,
  rerun,
  reword,
};
/** One unit more than any plan here has, and one below. */
const place = fc.integer({ min: -1, max: 4 });
const attempt = fc.integer({ min: 1, max: 4 });
const head = fc.constantFrom("1", "2", "3", "4").map((digit) => commit(digit));
const name = fc.constantFrom("a", "b", "c", "none");
const because = fc.constantFrom("why", "");
const ci = fc.constantFrom("green", "red", "pending");
const n = fc.integer({ min: 0, max: 9 });
const readings = fc.constantFrom([], [{ requirement: "R1", value: 3, because: "" }]);

const brief = fc.constantFrom<Brief>(
  briefOf(planOf(unit("u1"))),
  briefOf(planOf(unit("u1"), unit("u2", ["u1"], 2), unit("u3", ["u1"]))),
  { kind: "answer", reply: "Yes." },
  { kind: "question", question: { text: "Which?", options: ["this", "that"] } },
);

/** One event of an election. */
const sampled = fc
  .tuple(place, attempt, brief, name)
  .chain(([i, nth, proposed, key]) =>
    fc.constantFrom(
      ...elect(i, nth, { key, flags: key === "c" ? ["large"] : [] }),
      ...electByBallot(i, nth, { key }).slice(2),
      ...failing(i, nth),
      ...briefed(proposed, { attempt: nth }),
      ...briefed(proposed, { unit: i, attempt: nth }),
    ),
  );

const record = <K extends Event["kind"]>(
  kind: K,
  model: {
    [
      P in Exclude<keyof Extract<Event, { kind: K }>, "kind" | "writtenAt" | "understood">
    ]: fc.Arbitrary<unknown>;
  },
): fc.Arbitrary<Event> => fc.record({ kind: fc.constant(kind), ...model }).map(read);

/** The arbitraries above make what the type says, which their own types do not show. */
const read = (value: unknown): Event => value as Event;

const by = fc.constant(maintainer);
const key = fc.constantFrom(
  "merge/0/x",
  "push/0/1/x",
  "publish",
  "sample/0/1/code.0/0",
  "openBranch",
);
const failed = fc.constant([]);
const people = fc.subarray(["ann"]);
const reason = fc.constantFrom("stale", "branch moved", "branch gone", "pull closed");
const verdict = fc.constantFrom("passed", "failed", "inconclusive");

const failure = {
  at,
  key,
  because,
  outcome: fc.constantFrom("none", "unknown"),
  retryAfterMs: fc.option(fc.nat(10_000)),
  lasting: fc.boolean(),
} as const;

const view = {
  standing: fc.constantFrom("working", "waiting", "done", "failed"),
  because,
  merged: n,
  units: n,
  pull: fc.option(n),
  head: fc.option(head),
  touched: fc.boolean(),
  microUsd: n,
  tokens: n,
  issues: fc.subarray([12, 13]),
  progress: fc.record({ merged: n, units: n, unsplit: n, microUsd: n, tokens: n }),
} as const;

const aboutChildren = [
  record("childNamed", {
    text: fc.constant(undefined),
    project: fc.constant(undefined),
    at,
    unit: place,
    attempt,
    issue: n,
    promised: fc.record({ microUsd: n, tokens: n }),
  }),
  record("childStarted", { at, unit: place, attempt, run: fc.constant("1/12-abcd"), base: head }),
  {
    weight: 2,
    arbitrary: record("childSeen", {
      promised: fc.constant({ microUsd: 0, tokens: 0 }),
      delivered: fc.constant(["a"]),
      grant: fc.constant(undefined),
      knowsOmission: fc.constant(undefined),
      at,
      unit: place,
      attempt,
      view: fc.record(view),
    }),
  },
  record("childTold", {
    at,
    unit: place,
    attempt,
    order: fc.constantFrom("stopped", "retried", "failed"),
  }),
  record("partOmitted", { at, unit: place, omission: fc.constant({ because: "it was closed" }) }),
  record("needsChanged", { at, parts: fc.array(fc.record({ unit: place, needs: fc.array(n) })) }),
  record("needsFound", { at, unit: place, needs: fc.array(n) }),
  record("childClosed", { at, unit: place, attempt, pull: n }),
];

/** Any event but the first; every kind occurs. */
export const anyEvent: fc.Arbitrary<Event> = fc.oneof(
  { weight: 6, arbitrary: sampled },
  {
    weight: 3,
    arbitrary: record("verified", {
      contracts: fc.constantFrom(undefined, { held: [] }),
      at,
      unit: place,
      attempt,
      onto: head,
      verdict,
      because,
      tests: n,
      red: fc.constantFrom(["red"], undefined),
      command: fc.constantFrom("vitest", undefined),
      gone: fc.constantFrom(["gone"], undefined),
      part: fc.constant(undefined),
      missed: fc.constantFrom(true, undefined),
      provers: fc.constantFrom([], undefined),
      own: fc.constantFrom({ names: ["t"], runs: 3 }, undefined),
    }),
  },
  record("commitsOrdered", {
    at,
    unit: place,
    attempt,
    series: fc.record({
      onto: head,
      digest: fc.constant("d"),
      commits: fc.array(fc.constant({ subject: "Add it", body: "", lines: [] }), { maxLength: 2 }),
    }),
  }),
  record("described", {
    at,
    unit: fc.option(place),
    description: fc.constant({ work: "w", parts: ["It is new."], told: [] }),
    outdated: fc.constantFrom(undefined, { points: [{ id: "1.1", quote: "" }], limitations: [] }),
  }),
  record("measured", {
    at,
    unit: place,
    attempt,
    onto: head,
    tree: fc.constantFrom("t", undefined),
    found: readings,
  }),
  record("branchMeasured", { at, head, found: readings }),
  { weight: 3, arbitrary: record("pushed", { at, unit: place, attempt, head, onto: head }) },
  {
    weight: 2,
    arbitrary: record("opened", {
      at,
      unit: place,
      pull: n,
      attempt: n,
      saysFixes: fc.constantFrom(true, undefined),
    }),
  },
  {
    weight: 3,
    arbitrary: record("pullPolled", {
      ...reading,
      at,
      unit: place,
      head,
      ci,
      because,
      failed,
      changesRequestedBy: people,
      approvedBy: people,
      approvedAt: at,
    }),
  },
  {
    weight: 2,
    arbitrary: record("merged", { at, unit: place, head, commit: head, targetHead: head }),
  },
  record("displaced", {
    at,
    unit: place,
    attempt,
    because: reason,
    detail: because,
    isByBot: fc.option(fc.constant(true as const), { nil: undefined }),
    head: fc.option(head),
  }),
  record("manualCommitsRead", {
    at,
    unit: place,
    attempt,
    head: fc.option(head),
    manual: fc.constant(null),
  }),
  ...aboutChildren,
  record("gatePosted", {
    at,
    unit: place,
    head,
    conclusion: fc.constant("success"),
    asks: because,
  }),
  { weight: 2, arbitrary: record("branchOpened", { at, head }) },
  record("branchMoved", {
    at,
    head: fc.option(head),
    own: fc.constant(undefined),
    isUpdate: fc.constant(undefined),
  }),
  record("branchPolled", {
    ...reading,
    at,
    head,
    ci,
    because,
    failed,
    approvedBy: fc.array(name),
    approvedAt: at,
    changesRequestedBy: fc.array(name),
  }),
  record("finalOpened", {
    at,
    pull: n,
    draft: fc.boolean(),
    gate: fc.record({ head, standing: fc.constant("waiting" as const) }),
    isOffer: fc.constant(undefined),
  }),
  record("published", {
    at,
    asked: fc.option(fc.array(name), { nil: undefined }),
    revision: n,
    progress: fc.option(n, { nil: undefined }),
    comment: n,
  }),
  fc.record<EventOf<"actionFailed">>(
    { kind: fc.constant("actionFailed"), ...failure, model: fc.nat(1), unit: place },
    { requiredKeys: ["kind", "at", "key", "because", "outcome", "retryAfterMs", "lasting"] },
  ),
  record("resumed", { at }),
  record("baseTested", {
    withoutCode: fc.constantFrom(undefined, true),
    mayAnswer: fc.constantFrom(undefined, true),
    at,
    because: fc.option(because),
    tests: n,
    findings: fc.constant(undefined),
    setup: fc.constantFrom(undefined, { folder: "", inputs: "0", failure: "It gave up" }),
    provers: fc.constantFrom(undefined, ["prover: Coq"]),
  }),
  record("testRunStarted", { at }),
  record("timeLimitMet", { at, limitMs: fc.constant(120_000) }),
  record("called", {
    at,
    unit: fc.option(place),
    microUsd: n,
    inputTokens: n,
    cachedInputTokens: n,
    outputTokens: n,
    interrupted: fc.boolean(),
    solver: fc.option(fc.record({ attempt: n, n }), { nil: undefined }),
    isHurried: fc.constantFrom(undefined, true),
  }),
  record("chosen", {
    planAnswers: fc.constantFrom(undefined, [{ topic: "Halves.", answer: "Round up." }]),
    issue: fc.constantFrom(undefined, 7, 12),
    at,
    by,
    unit: fc.option(place),
    key: name,
    text: name,
    pull: fc.option(n, { nil: undefined }),
    answers: fc.constantFrom(undefined, [{ decision: null, answer: "Round up." }]),
    reopens: fc.constant(undefined),
    hasOwnAttempt: fc.constantFrom(undefined, true),
  }),
  record("commandRefused", { at, by, key: name, reply: name }),
  record("specLoaded", { at, spec: fc.constant(null) }),
  record("reserved", { at, microUsd: n }),
  record("filesPrepared", {
    findings: fc.constant(undefined),
    advisories: fc.constant(undefined),
    at,
    unit: place,
    attempt,
    onto: head,
    files: fc.constant([]),
    because: fc.option(because),
  }),
  record("approved", {
    text: fc.constant(undefined),
    planAnswers: fc.constantFrom(undefined, [{ topic: "Halves.", answer: "Round up." }]),
    at,
    by,
    packages: fc.option(fc.array(name), { nil: undefined, freq: 2 }),
    head: fc.option(head, { nil: undefined, freq: 2 }),
    key: fc.option(name, { nil: undefined, freq: 2 }),
  }),
  record("rejected", {
    at,
    by,
    key: fc.option(name, { nil: undefined, freq: 2 }),
    because,
    replans: fc.constantFrom(true, undefined),
  }),
  record("planEdited", {
    at,
    by,
    key: fc.constant(undefined),
    how: because,
    verb: fc.constantFrom("drop", "merge", "split", "reorder"),
    units: fc.shuffledSubarray(["u1", "u2", "u3"]),
  }),
  record("contractEdited", {
    at,
    by,
    key: fc.constant(undefined),
    requirement: fc.constantFrom("R1", "R9"),
    contract: fc.constantFrom(null, roundContract),
  }),
  record("issueEdited", {
    at,
    title: name,
    body: because,
    updatedAt: at,
    trusted: fc.boolean(),
    isByStarter: fc.constantFrom(undefined, true),
    material: fc.constantFrom(undefined, {
      texts: [],
      images: [],
      unread: [{ name: "#1", because: "why" }],
    }),
  }),
  record("stopped", {
    at,
    by,
    key: fc.option(name, { nil: undefined, freq: 2 }),
    because,
    closesPulls: fc.constantFrom(undefined, true),
    isWithParent: fc.constantFrom(undefined, true),
  }),
  record("pullsClosed", { at, seen: fc.constant([2, 3]), closed: fc.subarray([2, 3]) }),
  {
    weight: 3,
    arbitrary: record("retried", { at, by, key: fc.option(name, { nil: undefined, freq: 2 }) }),
  },
  record("failed", { at, isReplaced: fc.constant(true), because }),
);
