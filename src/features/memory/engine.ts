// Fetches the earlier issues for an agent, and finds out which of their points a patch overrules.
import { isQuoted } from "../../core/brief/issue.ts";
import { matchesSteady } from "../../core/comparison/script-output.ts";
import type { Review } from "../../core/election/election.ts";
import type { Overruling } from "../../core/election/examination.ts";
import type { Sha } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import { examinationTexts } from "../../core/prompts/examine.ts";
import type { Started } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { activeRevisionOf } from "../../core/run/unit/revision.ts";
import type { Tree } from "../../core/tree.ts";
import type { Runs } from "../../engine/actions/context.ts";
import {
  issueOf,
  issueWithMaterial,
  type AgentAssignment,
  type UnitContext,
} from "../../engine/agents/assignment.ts";
import { readNames } from "../../engine/agents/solving/outdated-tests.ts";
import { hasResult, type Prober } from "../../engine/agents/examining/probe-tool.ts";
import { retryUntilLoaded } from "../../engine/journal/fold.ts";
import { allEnded } from "../../engine/verification/sandbox.ts";
import { pointsOf, selectRelevant, type EarlierIssue, type Point } from "./model.ts";
import { faultLine, overrulingTexts, pointLine } from "./prompts.ts";
import { earlierIssuesOf } from "./run.ts";

/** Reading a parent that rests replays its whole journal, so the agents of a part share that. */
const recalled = new WeakMap<Started, { code: string; issues: readonly EarlierIssue[] }>();

/** @param onto the commit that the agent works on. */
export async function recallIssues(
  run: Run,
  onto: Sha,
  runs: Pick<Runs, "read" | "loaded">,
): Promise<readonly EarlierIssue[]> {
  if (!run.started.parent) return earlierIssuesOf(run);
  const known = recalled.get(run.started);
  // Work that runs ahead finds newer code, and perhaps decisions, after each forward merge.
  const code = `${onto} ${run.units[0]?.ahead?.samples}`;
  // A parent that is awake may have had an answer since.
  if (known?.code === code && !runs.loaded(run.started.parent.run)) return known.issues;
  const issues = await readFromTop(run.started, onto, runs);
  recalled.set(run.started, { code, issues });
  return issues;
}

async function readFromTop({ parent, base, issue }: Started, onto: Sha, runs: Pick<Runs, "read">) {
  const id = parent && (parent.isBacklog || parent.depth > 1) && parent.top?.run;
  const top = id && (await retryUntilLoaded(() => runs.read(id)));
  if (!top) return [];
  // While an issue waits for a person, others are merged that its code does not have yet.
  const { heads } = top.branch;
  const own = heads.findIndex((one) => one === onto || one === base.head);
  const lacked = heads.slice(0, Math.max(0, own));
  const { needs = [] } =
    top.started.backlog?.issues.find((one) => one.issue.number === issue.number) ?? {};
  const { ahead } = top.units.find(({ child }) => child?.issue === issue.number) ?? {};
  return earlierIssuesOf(top, { lacked, builtOn: ahead?.units ?? [] }).map((one) => ({
    ...one,
    isNeeded: one.isNeeded === true || needs.includes(one.number),
  }));
}

const overrulesLine = /^[-*` ]{0,4}overrules:(.*)\n?/gimu;
const holdsLine = /^[-*` ]{0,4}still holds:(.*)\n?/gimu;
const goneLine = /^[-*` ]{0,4}gone:(.*)\n?/gimu;

/** What a reviewer has said so far. It is asked about changed results only once. */
interface Named {
  readonly quotes: Record<string, string>;
  readonly held: string[];
  readonly gone: string[];
  isTold: boolean;
}

/**
 * Lets the reviewers of a later issue name the points that it overrules, each with that issue's
 * words. Quorum also runs the calls that showed them, so that none changes only in silence. A rare
 * fault of an earlier issue ends if its result has changed, and the reviewer says that it is gone.
 */
export function withOverruling(
  assignment: AgentAssignment,
  { versions }: Review,
  context: UnitContext,
  prober: Prober,
): AgentAssignment {
  const [{ run, index, tree, earlier = [] }, { asked }] = [context, assignment];
  const [points, faults] = [pointsOf(earlier), earlier.flatMap((one) => one.faults ?? [])];
  if (!run.started.parent || points.length + faults.length === 0) return assignment;
  const { overruled: known = [] } =
    versions[0]?.examination ?? activeRevisionOf(run, index)?.won?.examined ?? {};
  const isKnown = ({ id }: Point): boolean => known.some((one) => one.id === id);
  const relevant = selectRelevant(earlier, issueOf(run));
  const watched = new Set([
    ...[...points, ...faults].filter(isKnown),
    ...relevant.points,
    ...relevant.shown.flatMap((one) => one.faults ?? []),
  ]);
  const overruling: Named = { quotes: {}, held: [], gone: [], isTold: false };
  return {
    ...assignment,
    asked: { ...asked, formNotes: [...(asked.formNotes ?? []), overrulingTexts.form] },
    memory: { ...assignment.memory, overruling },
    async check(reply) {
      const { names: lines, rest } = readNames(reply.body, overrulesLine);
      const { names: held, rest: others } = readNames(rest, holdsLine);
      const { names: gone, rest: body } = readNames(others, goneLine);
      overruling.held.push(...held.flatMap((line) => line.match(/\d+\.\d+/gu) ?? []));
      overruling.gone.push(...gone.flatMap((line) => line.match(/\d+\.f\d+/gu) ?? []));
      const { quotes, unfounded } = readQuotes(lines, points, issueWithMaterial(run));
      Object.assign(overruling.quotes, quotes);
      const mode = reply.mode ?? (body !== reply.body && body.trim() === "" ? "as it is" : null);
      const checked = await assignment.check({ ...reply, body, mode });
      const { answer: patch, feedback } = checked;
      if (patch.kind !== "code" || !patch.examination) return checked;
      const patched = treeAfterEdits(tree, patch.edits);
      // The issue that fixed a fault may have been examined before that fault was found.
      const baseOf = (one: Point) => (faults.includes(one) ? null : tree);
      const results = await findChangedResults([...watched], baseOf, patched, prober);
      const overruled = [
        ...points.flatMap((one) => overrulingOf(one, overruling, results.get(one.id), known)),
        ...faults.flatMap((one) => changeOfFault(one, overruling, results.get(one.id), known)),
      ];
      const answer = {
        ...patch,
        examination: { ...patch.examination, ...(overruled[0] && { overruled }) },
      };
      const newsOf = (some: readonly Point[], lineOf: (one: Point) => string) =>
        some
          .filter((one) => results.has(one.id) && !overruling.quotes[one.id] && !isKnown(one))
          .map((one) => `${lineOf(one)}, and now \`${results.get(one.id)?.slice(0, 400)}\``);
      const [unnamed, unjudged] = [newsOf(points, pointLine), newsOf(faults, faultLine)];
      const problems = [
        ...(unfounded[0] ? [overrulingTexts.unfounded(unfounded)] : []),
        ...(unnamed[0] ? [overrulingTexts.changed(unnamed)] : []),
        ...(unjudged[0] ? [overrulingTexts.changedFaults(unjudged)] : []),
      ];
      if (problems.length === 0 || overruling.isTold) return { ...checked, answer };
      overruling.isTold = true;
      const problem = [feedback?.problem ?? [], problems].flat().join("\n");
      return { answer, feedback: { problem, next: examinationTexts.nextExamination } };
    },
  };
}

function readQuotes(lines: readonly string[], points: readonly Point[], issue: string) {
  const [quotes, unfounded]: [Record<string, string>, string[]] = [{}, []];
  for (const line of lines) {
    const [, id = "", words = ""] = /^\W*(\d+\.\d+)[\s:,–—-]*(.*)/u.exec(line) ?? [];
    const quote = /^["“](.*)["”]/u.exec(words)?.[1] ?? words;
    if (points.some((one) => one.id === id) && isQuoted(quote, issue)) quotes[id] = quote;
    else unfounded.push(line);
  }
  return { quotes, unfounded };
}

/** What an earlier examiner named holds, unless a correction has restored the result. */
function overrulingOf(
  { id, by, says }: Point,
  named: Named,
  result: string | undefined,
  known: readonly Overruling[],
): readonly Overruling[] {
  const before = known.find((one) => one.id === id && (result || !one.result));
  const quote = named.quotes[id] ?? before?.quote ?? "";
  if (!quote && !result) return [];
  const stillHolds = named.held.includes(id) || (before?.result === result && before?.stillHolds);
  const shown = { ...(result && { result }), ...(stillHolds && { stillHolds }) };
  return [{ id, quote, ...shown, ...(by && { answer: { by, says } }) }];
}

function changeOfFault(
  { id }: Point,
  { gone }: Named,
  result: string | undefined,
  known: readonly Overruling[],
): readonly Overruling[] {
  if (!result) return [];
  const before = known.find((one) => one.id === id && one.result === result);
  const isGone = gone.includes(id) || (before !== undefined && !before.stillHolds);
  return [{ id, quote: "", result, ...(!isGone && { stillHolds: true }) }];
}

/** Each is a job in the sandbox after every answer. One usually has all calls of its issue. */
const scriptsMax = 8;

/** By the point's id, its call's new result. On its base, if any, it must give the old one. */
async function findChangedResults(
  points: readonly Point[],
  baseOf: (point: Point) => Tree | null,
  patched: Tree,
  prober: Prober,
) {
  const scripts = new Set(points.flatMap(({ call }) => (prober.canRun && call?.script) || []));
  const wanted = [...scripts].slice(0, scriptsMax);
  const changed = points.map(async (point) => {
    const [{ id, call }, base] = [point, baseOf(point)];
    if (!call || !wanted.includes(call.script)) return [];
    const holdsOn = async (tree: Tree) =>
      matchesSteady((await prober.run(call, tree, "once")).result, call.result);
    if ((await holdsOn(patched)) || (base && !(await holdsOn(base)))) return [];
    const now = await prober.run(call, patched);
    // A call whose code has moved shows nothing.
    return hasResult(now) ? [[id, now.result] as const] : [];
  });
  return new Map((await allEnded(changed)).flat());
}
