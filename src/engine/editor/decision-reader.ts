// Beside the editor, one reader lists and ranks the decisions of the finished code. It starts from
// those that examiners and voters have noted, and they stand if it gives no usable answer.
import { isQuoted } from "../../core/brief/issue.ts";
import { readRanking } from "../../core/decisions/model/ranking.ts";
import { restatementOf, resultKey } from "../../core/decisions/model/reading.ts";
import {
  isFixed,
  readerQuestion,
  readVerdicts,
  resultsFeedback,
  type Notes,
  type ReaderAnswer,
  type ReaderJob,
} from "../../core/decisions/prompts.ts";
import { decisionsOfUnit, listedDecisions } from "../../core/decisions/run/listed.ts";
import type { Description } from "../../core/editor/model/description.ts";
import { latestDescriptionOf, scopeOf } from "../../core/editor/run.ts";
import { decisionsMax, type Decision, type Outdated } from "../../core/election/examination.ts";
import { definedFields, no, ok } from "../../core/kernel.ts";
import { claimRules, readClaims, type WrittenClaims } from "../../core/prompts/examine.ts";
import { decisionsTask } from "../../core/prompts/prompt.ts";
import { hasBecomeReady, isFinalProposed, isSingle } from "../../core/pull-request/state.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { winnersIn } from "../../core/report/evidence.ts";
import { isSmallChange } from "../../core/report/review-notes.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { limitationsIn } from "../../core/summary/report.ts";
import type { Tree } from "../../core/tree.ts";
import { findChangedResults } from "../../features/memory/engine/changed-points.ts";
import { issueNumberOf, type Point } from "../../features/memory/model.ts";
import { earlierIssuesOf } from "../../features/memory/run.ts";
import type { ActionContext } from "../actions/context.ts";
import { askWithoutBlocking, type Asking } from "../actions/reading.ts";
import { issueSections, issueWithMaterial } from "../agents/assignment.ts";
import {
  isShown,
  locateCalls,
  openProber,
  runClaim,
  unconfirmedText,
  type Prober,
} from "../agents/examining/probe-tool.ts";
import type { ReaderTask } from "../agents/reader.ts";
import { OutsideError } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import { allEnded } from "../verification/sandbox.ts";

export type ReaderResult = Pick<Description, "ranking" | "reading"> & {
  readonly outdated?: Outdated;
};

/** The decisions keep the words and numbers that they got with the first description. */
export const keptReading = (earlier?: Description): ReaderResult =>
  definedFields({ ranking: earlier?.ranking, reading: earlier?.reading });

/** @param tree the finished code; null if the patch no longer applies, and is about to change. */
export async function readDecisions(
  action: ActionOf<"describe">,
  tree: Tree | null,
  diffOfWork: () => string,
  context: ActionContext,
): Promise<ReaderResult> {
  const { run, agents, sandbox, trees } = context;
  const i = scopeOf(run, action.unit);
  if (!tree || !agents.readDecisions || !needsReader(run, i))
    return keptReading(latestDescriptionOf(run, i));
  const changes = run.started.backlog
    ? changesBetween(await trees.at(run, run.started.base.head), tree)
    : winnersIn(run, i).flatMap(({ code }) => code);
  const prober = openProber({
    today: tree,
    paths: changes.flatMap(({ path }) => (tree.has(path) && !isTestPath(path, tree) ? path : [])),
    isCallable: true,
    sandboxFor: usesSandbox(run) ? () => sandbox : null,
    onStep: undefined,
  });
  const notes = await gatherNotes(i, tree, prober, context);
  const sections = [
    ...issueSections(run),
    ["the change, without its tests", diffOfWork()] as const,
  ];
  const setupExample = prober.harness && claimRules(prober.harness).setupExample;
  const demands = [issueWithMaterial(run), ...notes.issues.map(({ text }) => text)].join("\n");
  const job: ReaderJob = {
    asked: readerQuestion(sections, notes, setupExample),
    run: (written) => runStatements(written, notes.decisions, tree, { prober, demands }),
  };
  const ask: Asking<ReaderAnswer> = (place, call) =>
    agents.readDecisions?.(job, { ...place, tree }, call);
  const answer = await askWithoutBlocking(action, context, ask, null, "decisions");
  return resultOf(answer.ok ? answer.value : noAnswer, notes, listedDecisions(run, i));
}

/** So few decisions of a small fix are all open, and its examiner has seen all of its code. */
const unreadMax = 3;

/** A list is read once, before it gets its numbers. From then on, correctors keep it true. */
function needsReader(run: Run, i: number | undefined): boolean {
  const [{ parent, backlog, followsUp }, earlier] = [run.started, latestDescriptionOf(run, i)];
  // People answer the decisions of a child run on its parent's pull request.
  if (parent || followsUp || earlier?.ranking || earlier?.reading) return false;
  // Those that an offer has shown keep their numbers, whatever the reader says.
  if (backlog) return !earlier && !hasBecomeReady(run);
  const isPublished = isFinalProposed(run) || run.units[i ?? (isSingle(run) ? 0 : -1)]?.pull;
  return !isPublished && (!isSmallChange(run, i) || listedDecisions(run, i).length > unreadMax);
}

// The notes.

/** Each is a job in the sandbox, and usually has all calls of its unit. */
const scriptsMax = 40;

/** For `catch`: a sandbox that fails costs only the results of these calls. */
const ifNotRun =
  <T>(value: T) =>
  (error: unknown): T => {
    if (error instanceof OutsideError) return value;
    throw error;
  };

/**
 * Units are voted on at the same time, so a later one can outdate what an earlier one has noted
 * without any agent seeing both. So their calls run again on the finished code.
 */
async function gatherNotes(
  i: number | undefined,
  tree: Tree,
  prober: Prober,
  { run, trees }: ActionContext,
): Promise<Notes> {
  const listed = listedDecisions(run, i);
  // The pull request lists nothing of earlier milestones.
  const issues = earlierIssuesOf(run).slice(run.started.milestone?.earlier.length);
  const faults = issues.slice(0, -1).flatMap((one) => one.faults ?? []);
  const guesses = listed.flatMap(({ says, call, answer }) =>
    answer === undefined && i === undefined && !isSingle(run) ? { id: says, says, call } : [],
  );
  const hasNoted = (state: UnitState, point: Point): boolean =>
    faults.includes(point)
      ? state.child?.issue === issueNumberOf(point)
      : decisionsOfUnit(state).some(({ says }) => says === point.says);
  function baseOf(point: Point) {
    const { phase } = run.units.find((state) => hasNoted(state, point)) ?? {};
    return phase?.kind === "merged" ? trees.at(run, phase.commit) : tree;
  }
  const points = [...guesses, ...faults];
  const results = await findChangedResults(points, { tree, baseOf }, prober, scriptsMax).catch(
    ifNotRun(new Map<string, string>()),
  );
  const last = run.units.findLast(({ child, skipped }) => child && !skipped)?.child?.view;
  return {
    decisions: listed.map((one) => {
      const [{ call }, result] = [one, results.get(one.says)];
      return call && result ? { ...one, call: { ...call, result }, isOutdated: true } : one;
    }),
    issues,
    faults: faults.flatMap(({ id, says, call }) => {
      const result = results.get(id);
      return call && result ? { id, says, quote: "", call: { ...call, result } } : [];
    }),
    limitations: run.started.backlog
      ? limitationsIn(run).filter((text) => !last?.limitations?.includes(text))
      : [],
  };
}

// The conversation.

const noAnswer: ReaderAnswer = { statements: [], rest: "" };

/** The reader runs nothing itself, so it is shown once what its own calls give. */
export function decisionsTaskFor(job: ReaderJob): ReaderTask<ReaderAnswer> {
  const given: { first?: ReaderAnswer } = {};
  return {
    key: "decisions",
    about: { task: decisionsTask, unit: null },
    asked: job.asked,
    memory: { given },
    earlier: () => given.first,
    async parse(body) {
      if (body === "") return ok({ value: given.first ?? noAnswer });
      const written = readClaims(body);
      const rest = readRanking(written.rest, new Map()) ? written.rest : given.first?.rest;
      if (rest === undefined) return no("No line begins with `open:`.");
      const { statements, rows } = await job.run(written);
      const value = { statements, rest };
      if (given.first || rows.length === 0) return ok({ value });
      given.first = value;
      return ok({ value, feedback: resultsFeedback(rows) });
    },
  };
}

/** A statement keeps the call, alternatives and quote of its note, unless it has its own. */
async function runStatements(
  written: WrittenClaims,
  notes: Notes["decisions"],
  tree: Tree,
  terms: { readonly prober: Prober; readonly demands: string },
) {
  const { prober } = terms;
  const locate = locateCalls(prober, written);
  const claims = written.claims.filter(({ kind }) => kind === "decision");
  const numbers = claims.map(({ point = "" }) => Number.parseInt(point, 10));
  let last = Math.max(notes.length, ...numbers.filter(Boolean));
  const running = claims.map(async (claim, n) => {
    const number = numbers[n] || (last += 1);
    const note = notes[number - 1];
    const others = claim.others[0] ? claim.others : (note?.others ?? []);
    if ((note && isFixed(note)) || others.length === 0) return [];
    const { says, quote, call } = await runClaim(claim, locate(claim), tree, terms).catch(
      ifNotRun({ says: claim.says, quote: "", call: null }),
    );
    const decision: Decision = {
      says,
      quote: quote || (note?.quote ?? ""),
      call: claim.call ? call : (note?.call ?? null),
      others,
      isDisputed: false,
    };
    return [[number, decision] as const];
  });
  const all = (await allEnded(running)).flat();
  return {
    statements: all.filter(([, one]) => isShown(one, prober)),
    rows: all.flatMap(([number, one]) =>
      prober.harness && one.call !== notes[number - 1]?.call
        ? `${number}: ${unconfirmedText(one)}`
        : [],
    ),
  };
}

// The record.

/** @param listed the notes as the run has them, with the results of their time. */
function resultOf(answer: ReaderAnswer, notes: Notes, listed: readonly Decision[]): ReaderResult {
  const verdicts = readVerdicts(answer.rest);
  const all = new Map<number, Decision>();
  for (const [n, note] of notes.decisions.entries()) {
    const { isOutdated: _changed, ...holding } = note;
    all.set(n + 1, note.answer === undefined && verdicts.holding.includes(n + 1) ? holding : note);
  }
  for (const [number, statement] of answer.statements) {
    // People's answers name a decision by its sentence.
    const isRepeated = [...all].some(([n, { says }]) => n !== number && says === statement.says);
    const hasRoom = all.has(number) || all.size < listed.length + decisionsMax;
    if (!isRepeated && hasRoom) all.set(number, statement);
  }
  const decisions = [...all.values()];
  const restated = listed.flatMap((note, n) => {
    const [before, now] = [restatementOf(note), restatementOf(decisions[n] ?? note)];
    const isSame = JSON.stringify(before) === JSON.stringify(now);
    return isSame ? [] : { key: resultKey(note), was: note.says, now };
  });
  const reading = { restated, added: decisions.slice(listed.length) };
  const ranking = readRanking(answer.rest, all);
  const outdated = outdatedBy(verdicts, notes, decisions);
  return {
    ...(ranking && { ranking: { ...ranking, givesNumbers: true } }),
    ...(restated.length + reading.added.length > 0 && { reading }),
    ...(outdated.points.length + outdated.limitations.length > 0 && { outdated }),
  };
}

/** A guess ends only by the words of a later issue, and a fault only if its result has changed. */
function outdatedBy(
  { settled, gone }: ReturnType<typeof readVerdicts>,
  { decisions: noted, issues, faults, limitations }: Notes,
  decisions: readonly Decision[],
): Outdated {
  const ended = settled.flatMap(({ number, quote }) => {
    const [note, now] = [noted[number - 1], decisions[number - 1]];
    // What has changed since it was noted stays, so that people can go back to the first reading.
    if (!note?.id || isFixed(note) || now?.isOutdated || now?.says !== note.says) return [];
    const later = issues.slice(issues.findIndex((one) => one.number === note.issue) + 1);
    return later.some(({ text }) => isQuoted(quote, text)) ? { id: note.id, quote } : [];
  });
  const changed = faults.map(({ id, call }, n) => ({
    id,
    quote: "",
    result: call?.result ?? "",
    ...(!gone.includes(`R${n + 1}`) && { stillHolds: true as const }),
  }));
  return {
    points: [...ended, ...changed],
    limitations: limitations.filter((_, n) => gone.includes(`L${n + 1}`)),
  };
}
