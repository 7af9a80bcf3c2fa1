// What went wrong, read from the simulated GitHub's own state and history and nothing else.
import { isChild, type Plan } from "../../src/core/brief/brief.ts";
import type { Sha } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { changesBetween } from "../../src/engine/tree/merge.ts";
import { draftViolations, withoutDrafts } from "./delivery.ts";
import { ancestry, standsAt, type Happening, type Hub, type Pull } from "./hub.ts";
import { unverifiedPushes } from "./reviewer.ts";

interface Expected {
  readonly issue: number;
  readonly plan: Plan;
  readonly base: Sha;
  /** True when the run must have ended with a final pull request. */
  readonly finished: boolean;
  /** One unit, whose pull request goes to the base branch and is left to people. */
  readonly single?: boolean;
  /**
   * A part of a backlog that a person closed or dropped, or that cannot do without such a part. It
   * is merged only if that came too late.
   */
  readonly isClosed?: boolean;
  /** Of a child run: the issue of its parent and the unit of the parent's plan that it is. */
  readonly child?: {
    readonly of: number;
    readonly unit: string;
    /** A retry begins another run on the same issue, and leaves what the earlier one made. */
    readonly attempts: number;
  };
}

/** What is expected of the child runs whose issues are there. @param on its runs, newest first. */
export function childrenIn(
  { issues, pulls }: Hub,
  base: Sha,
  on: (issue: number) => readonly Run[],
): readonly Expected[] {
  const isMerged = (issue: number): boolean =>
    pulls.some(
      ({ branch, state }) => state === "merged" && issueOf(branch) === issue && !unitOf(branch),
    );
  function isCalledOff(issue: number): boolean {
    const part = issues.find(({ number }) => number === issue)?.part;
    // The run also has the needs that agents have found.
    const listed = part && on(part.parent).at(-1)?.started.backlog?.issues;
    const needs = listed?.find((one) => one.issue.number === issue)?.needs ?? [];
    return !!part?.isCalledOff || needs.some((one) => !isMerged(one) && isCalledOff(one));
  }
  return issues.flatMap(({ number, body, part }) => {
    const [, of = part?.parent, unit = `u${number}`] =
      /<!-- quorum:child \d+\/(\d+)-\w+ (u\d+) -->/.exec(body) ?? [];
    if (of === undefined) return [];
    const runs = on(number);
    const child = { of: Number(of), unit, attempts: runs.length };
    const finished = runs[0]?.phase.kind === "done";
    const { plan = { units: [] } } = runs[0] ?? {};
    const single = runs[0]?.final.isOfOnlyUnit ?? false;
    const isClosed = part !== undefined && (part.closedAt < Infinity || isCalledOff(number));
    return [{ issue: number, plan, base, finished, single, isClosed, child }];
  });
}

/**
 * @param verified digests of trees that the sandbox passed.
 * @param ciGates each unit before its merge, or only the whole before people get it.
 * @returns one sentence per violation; empty when both promises held.
 */
export function violations(
  whole: Hub,
  expected: readonly Expected[],
  verified: ReadonlySet<string>,
  ciGates: "units" | "whole" = "units",
): string[] {
  const hub = withoutDrafts(whole);
  return [
    ...draftViolations(
      whole,
      expected.filter(({ finished }) => finished).map(({ issue }) => issue),
    ),
    ...duplicates(hub),
    ...expected.flatMap((e) => [
      ...missing(hub, e, expected),
      ...branches(hub, e),
      ...order(hub, e, expected),
      ...proposed(hub, e, verified),
    ]),
    ...merges(hub, verified),
    ...(ciGates === "units" ? redMerges(hub) : expected.flatMap((e) => redWhole(hub, e))),
    ...unverifiedPushes(hub, verified),
    ...overwritten(whole),
    ...reverted(whole),
  ];
}

function duplicates(hub: Hub): string[] {
  const found: string[] = [];
  const pulls = new Map<string, number>();
  for (const pull of hub.pulls) {
    const key = `${pull.branch} → ${pull.base}`;
    pulls.set(key, (pulls.get(key) ?? 0) + 1);
  }
  for (const [key, times] of pulls) if (times > 1) found.push(`${times} pull requests ${key}`);
  const comments = new Map<string, number>();
  for (const comment of hub.comments) {
    const marker = comment.body.slice(0, comment.body.indexOf("-->"));
    comments.set(marker, (comments.get(marker) ?? 0) + 1);
  }
  for (const [marker, times] of comments) if (times > 1) found.push(`${times} comments ${marker}`);
  const children = new Map<string, number>();
  for (const { body } of hub.issues.filter(({ part }) => !part)) {
    const marker = body.slice(0, body.indexOf("-->"));
    children.set(marker, (children.get(marker) ?? 0) + 1);
  }
  for (const [marker, times] of children) if (times > 1) found.push(`${times} issues ${marker}`);
  const finals = hub.pulls.filter((p) => p.base === "main");
  const issues = finals.map((p) => /quorum\/(\d+)-/.exec(p.branch)?.[1] ?? "");
  if (new Set(issues).size < issues.length) found.push("two final pull requests for one issue");
  return found;
}

/** Branches of the runs of one issue, by unit id. */
const unitOf = (branch: string): string | null => /\.(u\d+)(-|$)/.exec(branch)?.[1] ?? null;
const issueOf = (branch: string): number => Number(/^quorum\/(\d+)-/.exec(branch)?.[1] ?? 0);

/** The unit of an issue's plan that a pull request is of; a child run's final one is its unit. */
function unitIn(pull: Pull, { issue }: Expected, all: readonly Expected[]): string | null {
  if (issueOf(pull.branch) === issue) return unitOf(pull.branch);
  if (unitOf(pull.branch) !== null) return null;
  const made = all.find((one) => one.issue === issueOf(pull.branch))?.child;
  return made?.of === issue ? made.unit : null;
}

function missing(hub: Hub, expected: Expected, all: readonly Expected[]): string[] {
  const { issue, plan, finished, single, child } = expected;
  if (!finished && expected.isClosed) return [];
  if (!finished) return [`the run of issue ${issue} was lost or never ended`];
  if (child && child.attempts > 1) {
    const own = hub.pulls.filter((p) => issueOf(p.branch) === issue && unitOf(p.branch) === null);
    const open = own.filter((p) => p.state === "open");
    return open.map((p) => `issue ${issue} was worked anew, and its #${p.number} is left open`);
  }
  const found: string[] = [];
  let wanted = plan.units.length;
  for (const unit of single ? [] : plan.units) {
    const own = hub.pulls.filter((p) => unitIn(p, expected, all) === unit.id);
    const merged = own.filter((p) => p.state === "merged");
    const isClosed = all.some((one) => one.issue === unit.issue && one.isClosed);
    if (isClosed && merged.length === 0) wanted -= 1;
    else if (merged.length !== 1)
      found.push(`issue ${issue} ${unit.id} was merged ${merged.length} times`);
  }
  const finals = hub.pulls.filter(
    (p) => issueOf(p.branch) === issue && unitOf(p.branch) === null && into(p.base, child?.of),
  );
  if (finals.length !== Math.min(1, wanted))
    found.push(`issue ${issue} has ${finals.length} final pull requests`);
  if (!hub.comments.some((c) => c.issue === issue))
    found.push(`issue ${issue} has no status comment`);
  return found;
}

/** A labelled run ends on the base branch, a child run on its parent's run branch. */
const into = (base: string, parent: number | undefined): boolean =>
  parent === undefined ? base === "main" : issueOf(base) === parent && unitOf(base) === null;

/** One branch for the run of an issue, and one branch for each of its units. */
function branches(hub: Hub, { issue, plan, finished, single, child }: Expected): string[] {
  if (child && child.attempts > 1) return [];
  const mine = [...hub.branches().keys()].filter((name) => issueOf(name) === issue);
  const lines = mine.filter((name) => unitOf(name) === null);
  const found = lines.length > 1 ? [`issue ${issue} has ${lines.length} lines`] : [];
  if (single || (finished && plan.units.length === 0)) {
    return mine.length > plan.units.length ? [`issue ${issue} has ${mine.length} branches`] : [];
  }
  for (const unit of plan.units) {
    if (isChild(unit)) continue;
    const own = mine.filter((name) => unitOf(name) === unit.id);
    const wrong = finished ? own.length !== 1 : own.length > 1;
    if (wrong) found.push(`issue ${issue} ${unit.id} has ${own.length} branches`);
  }
  return found;
}

/** A single unit is never merged by Quorum; its last commit was verified and is green. */
function proposed(hub: Hub, expected: Expected, verified: ReadonlySet<string>): string[] {
  const { issue, single, finished } = expected;
  // The merge of a child run is checked like any other.
  if (!single || expected.child) return [];
  const moves = hub.history.filter((h) => h.kind === "ref").filter(({ by }) => by === "quorum");
  const found = moves.some((h) => h.branch === "main") ? ["Quorum moved the base branch"] : [];
  const pushes = hub.history.filter((h) => h.kind === "ref");
  const own = pushes.filter((h) => issueOf(h.branch) === issue);
  // A person's commit counts once it was taken over; they may also push after the last poll.
  // They may merge a pull request that is ready without its gate, which shows that it counts.
  const isMerged = (to: Sha): boolean =>
    hub.pulls.some(({ mergedHead }) => mergedHead === to) &&
    verified.has(treeDigest(hub.commits.get(to)?.tree ?? new Map()));
  const head = own.findLast((h) => h.by === "quorum" || hub.passed.has(h.to) || isMerged(h.to))?.to;
  const tree = head && hub.commits.get(head)?.tree;
  if (!finished || !tree) return found;
  if (!verified.has(treeDigest(tree))) found.push(`issue ${issue} ended with an unverified tree`);
  if (!hub.ci.get(head)?.green) found.push(`issue ${issue} ended without green CI`);
  return found;
}

type Merge = Extract<Happening, { readonly kind: "merge" }>;

const mergesOf = (hub: Hub): Merge[] => hub.history.filter((h) => h.kind === "merge");

function order(hub: Hub, expected: Expected, all: readonly Expected[]): string[] {
  const found: string[] = [];
  const done = new Set<string>();
  for (const merge of mergesOf(hub)) {
    const pull = hub.pulls.find((p) => p.number === merge.number);
    const id = pull ? unitIn(pull, expected, all) : null;
    if (id === null) continue;
    const unit = expected.plan.units.find((u) => u.id === id);
    for (const need of unit?.needs ?? []) {
      if (!done.has(need)) found.push(`issue ${expected.issue} ${id} was merged before ${need}`);
    }
    done.add(id);
  }
  return found;
}

/** The merged tree must be a tree that was verified, built on the head that it was merged into. */
function merges(hub: Hub, verified: ReadonlySet<string>): string[] {
  return mergesOf(hub).flatMap((merge) => {
    const found: string[] = [];
    const commit = hub.commits.get(merge.commit);
    const head = hub.commits.get(merge.head);
    if (!commit || !head) return [`#${merge.number} merged an unknown commit`];
    if (!hub.passed.has(head.sha)) found.push(`#${merge.number} merged a commit without a pass`);
    if (!verified.has(treeDigest(commit.tree)))
      found.push(`#${merge.number} merged an unverified tree`);
    return found;
  });
}

const redMerges = (hub: Hub): string[] =>
  mergesOf(hub).flatMap(({ number, head, at }) => {
    const ci = hub.ci.get(head);
    return ci?.green && ci.at <= at ? [] : [`#${number} merged without green CI`];
  });

function redWhole(hub: Hub, { issue, finished }: Expected): string[] {
  const final = hub.pulls.find((p) => p.base === "main" && issueOf(p.branch) === issue);
  const head = final && finished ? standsAt(hub, final.branch) : null;
  return head && !hub.ci.get(head)?.green ? [`issue ${issue} ended without green CI`] : [];
}

/** A person's commit on a branch must stay in its history. */
function overwritten(hub: Hub): string[] {
  const found: string[] = [];
  for (const [branch, tip] of hub.branches()) {
    const ancestors = new Set(ancestry(hub, tip).map(({ sha }) => sha));
    for (const move of hub.history) {
      if (move.kind !== "ref" || move.branch !== branch || move.by !== "person") continue;
      if (!ancestors.has(move.to)) found.push(`a person's commit on ${branch} was overwritten`);
    }
  }
  return found;
}

/** What a person changed on a branch must stay in each commit that Quorum puts on top of it. */
function reverted({ history, commits }: Hub): string[] {
  const manual = new Set<string>();
  return history.flatMap((move) => {
    if (move.kind !== "ref" || move.from === null) return [];
    const [before, after] = [commits.get(move.from), commits.get(move.to)];
    const changes = before && after ? changesBetween(before.tree, after.tree) : [];
    const places = changes.map(({ path }) => `${path} on ${move.branch}`);
    if (move.by === "person") for (const place of places) manual.add(place);
    // A later unit may change the file again.
    const merges = history.some((h) => h.kind === "merge" && h.commit === move.to);
    if (move.by === "person" || merges) return [];
    return places.filter((one) => manual.has(one)).map((one) => `a person's ${one} was dropped`);
  });
}
