// Nothing that an examiner or a voter says is evidence. Quorum runs each of its calls before and
// after the correction, and keeps what that confirms.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { isScene } from "../../../core/comparison/harness.ts";
import {
  explainsItself,
  openNewOptions,
  setupFor,
} from "../../../core/comparison/pasteable-calls.ts";
import { leftOutLines, sortPictures, takesPictures } from "../../../core/comparison/scene.ts";
import { clipResult, isSlip, matchesSteady } from "../../../core/comparison/script-output.ts";
import { isDocument } from "../../../core/context/documents.ts";
import {
  numberedFindings,
  type Patch,
  type Review,
  type Solution,
} from "../../../core/election/election.ts";
import {
  bareClaim,
  decisionsMax,
  distinctClaims,
  isSameClaim,
  isWorthShowing,
  withoutClaims,
  type Claim,
  type Decision,
  type Examination,
  type Fault,
  type Surprise,
} from "../../../core/election/examination.ts";
import {
  blockingIn,
  storeFindings,
  withStatus,
  type Finding,
} from "../../../core/election/findings.ts";
import { applyEdits, treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { examinationTexts, type WrittenClaims } from "../../../core/prompts/examine.ts";
import { combineEdits } from "../../../core/red-flags/test-and-protected-paths.ts";
import type { Tree } from "../../../core/tree.ts";
import { applicationTexts } from "../../../features/application/prompts.ts";
import { changesBetween } from "../../tree/merge.ts";
import { allEnded } from "../../verification/sandbox.ts";
import { comparePatch, markPatch } from "./compare-patch.ts";
import { confirmFaults, type Correction, type RunClaim } from "./confirm-faults.ts";
import type { ExaminedWork } from "./examined-work.ts";
import type { Marks } from "./marks.ts";
import {
  hasResult,
  isShown,
  locateCalls,
  runClaim,
  unconfirmedText,
  type Prober,
} from "./probe-tool.ts";
import { runProbe } from "./run-probes.ts";
import { changedRowText } from "./version-diffs.ts";

export interface Reviewing extends ExaminedWork {
  readonly task: Review;
  readonly prober: Prober;
}

export interface Examining extends Reviewing {
  /** The version that the examiner started from. */
  readonly taken: Solution;
  readonly marks: Marks;
}

type Confirming = Examining & Correction;

/** Each kept probe runs again after every correction. */
const probesMax = 3;

/** The decisions of the patch so far, or of the pull request that it changes. */
export const knownDecisions = ({
  task,
  shown,
}: Pick<Examining, "task" | "shown">): readonly Decision[] =>
  task.versions[0]?.examination?.decisions ?? shown?.decisions ?? [];

function probesOf(examining: Examining): readonly string[] {
  const ofDecisions = knownDecisions(examining).flatMap(({ call }) => call?.script ?? []);
  const all = examining.prober.memory.probes.map(({ script }) => script);
  // Each run of a scene starts the application and a browser, so only the latest is repeated.
  const scene = all.findLast(isScene);
  const own = all.filter((one) => !isScene(one) || one === scene).slice(-2 * probesMax);
  return [...new Set([...(earlierOf(examining)?.probes ?? ofDecisions), ...own])];
}

/** Runs side by side what the steps of `confirmClaims` need. Callers may start it early. */
export async function runCalls(patch: Patch, written: WrittenClaims, examining: Examining) {
  const { task, prober, tree } = examining;
  const locate = locateCalls(prober, written, numberedFindings(task));
  const calls = [...written.claims.map(locate), ...numberedFindings(task).map(({ call }) => call)];
  const scripts = new Set([
    ...calls.flatMap((call) => call?.script ?? []),
    ...(prober.harness ? probesOf(examining) : []),
  ]);
  const after = treeOf(tree, patch.edits);
  markPatch(patch, examining, prober);
  await allEnded(
    [...scripts].flatMap((one) => [
      prober.resultsOf(one, after),
      prober.resultsOf(one, tree, false),
    ]),
  );
}

/** @returns the examination, and what its author should hear about the rest of its answer. */
export async function confirmClaims(patch: Solution, written: WrittenClaims, examining: Examining) {
  const { prober, taken, marks } = examining;
  const [confirming, probes] = [withTrees(patch, written, examining), probesOf(examining)];
  await runCalls(patch, written, examining);
  const claims = await runClaims(written, confirming);
  const isSound = (one: RunClaim): boolean =>
    isShown(one, prober) && (one.kind !== "decision" || one.others.length > 0);
  const of = (kind: RunClaim["kind"]) => claims.filter((one) => one.kind === kind && isSound(one));
  const found = await confirmFaults(claims, blockingIn(earlierOf(confirming)), confirming);
  const { left, unshown, withdrawn, undone } = found;
  const faults = withStatus(found.findings, "corrected");
  const blocking = withStatus(found.findings, "blocking");
  // The agent's next answer cannot take back what it leaves.
  marks.keep(left);
  const listed = [...found.findings, ...of("decision"), ...of("surprise")];
  const findings = [...found.findings, ...(await marks.leftIn(confirming.after, listed))];
  const accepted = withoutClaims(of("surprise"), withStatus(left, "blocking"));
  const { surprises, outdated } = await confirmSurprises(accepted, confirming);
  // The next voters see what the calls of all faults give now.
  const called = [
    ...faults.map((one) => ({ ...one, kind: "fault" }) as const),
    ...[...withStatus(findings, "blocking", "rare", "old"), ...outdated].map(
      (one) => ({ ...one, kind: "also" }) as const,
    ),
  ];
  const decided = [...of("decision"), ...withoutClaims(undone, of("decision"))];
  const [{ pictured, problems: unseen }, isUnpinned, decisions, tasks, comparison] = await allEnded(
    [
      confirmPictures(confirming),
      lacksTest(patch, faults, confirming),
      confirmDecisions(decided, [...blocking, ...undone], confirming),
      confirmTasks(claims, confirming),
      comparePatch(patch, { ...confirming, probes, claims: [...claims, ...called] }),
    ],
  );
  const [worse, [example]] = [of("worse").map(bareClaim), of("asked")];
  const hasRows = comparison.changed.length + comparison.unchanged > 0;
  const examination: Examination = {
    taken: taken.key,
    isCorrected: confirming.isCorrected,
    ...storeFindings(findings),
    ...(surprises.length > 0 && { surprises }),
    hasUnshownFault: unshown.length > 0,
    ...(withdrawn.length > 0 && { lifted: withdrawn }),
    ...(worse.length > 0 && { faultsOfRivals: worse }),
    ...(example && { example: bareClaim(example) }),
    ...(tasks.length > 0 && { tasks }),
    ...(pictured && { pictured }),
    ...((probes.some(isScene) || earlierOf(confirming)?.usedPage) && { usedPage: true }),
    decisions,
    probes: probes.slice(0, probesMax),
    ...(!hasRows && mustProbe(patch, confirming) && { isUncompared: true }),
    comparison,
  };
  const problems = [
    ...problemsOfFaults(found, [...of("decision"), ...surprises], confirming),
    ...listClaims(
      "These decisions lack a call that runs, or a line `or:`:",
      claims.filter((one) => one.kind === "decision" && !isSound(one)),
    ),
    ...(await findOmissions(patch, { ...examination, probes }, confirming)),
    ...unseen,
    ...(isUnpinned ? [examinationTexts.unpinned(correctedCode(confirming))] : []),
  ];
  return { examination, problems };
}

/** An ordinary fault that the agent leaves on purpose is no problem: a corrector gets it. */
function problemsOfFaults(
  found: Awaited<ReturnType<typeof confirmFaults>>,
  excused: readonly Claim[],
  { task }: Confirming,
): readonly string[] {
  const { findings, left, withdrawn, undone, unshown, stillWrong } = found;
  const regressions = withStatus(left, "blocking").filter(({ isRegression }) => isRegression);
  const unworded = withoutClaims(undone, excused);
  const settled = [...withStatus(findings, "corrected"), ...left, ...withdrawn, ...excused];
  const owed = task.purpose === "correct" ? "blocking" : "doubted";
  const open = numberedFindings(task).flatMap((one, i) =>
    one.status === owed && !settled.some((it) => isSameClaim(one, it))
      ? `F${i + 1}: ${one.says}${missedText(one, findings)}`
      : [],
  );
  return [
    ...(unshown[0] ? [examinationTexts.unshown(unshown)] : []),
    ...(stillWrong[0] ? [examinationTexts.stillWrong(stillWrong)] : []),
    ...(regressions[0] ? [examinationTexts.left(regressions.map(unconfirmedText))] : []),
    ...(unworded[0] ? [examinationTexts.undone(unworded.map(({ says }) => says))] : []),
    ...(open[0] ? [examinationTexts.unsettled(open)] : []),
  ];
}

/** Tells a corrector whose edit has changed a fault's result that this is still wrong. */
function missedText(given: Claim, findings: readonly Finding[]): string {
  const { call, should } =
    withStatus(findings, "blocking").find((one) => isSameClaim(one, given)) ?? {};
  const isMissed = call && should && call.result !== given.call?.result;
  return isMissed ? ` It now gives ${clipResult(call.result)}, but should give ${should}.` : "";
}

function runClaims(written: WrittenClaims, { task, prober, after, demands }: Confirming) {
  const numbered = numberedFindings(task);
  const locate = locateCalls(prober, written, numbered);
  return Promise.all(
    written.claims.map(async (one): Promise<RunClaim> => ({
      ...one,
      ...(await runClaim(one, locate(one), after, { prober, demands, numbered })),
    })),
  );
}

const tasksMax = 12;

/** The users' tasks so far. One whose call has another result now may no longer be true. */
async function confirmTasks(claims: readonly RunClaim[], confirming: Confirming) {
  const { prober, after } = confirming;
  const earlier = await allEnded(
    (earlierOf(confirming)?.tasks ?? []).map(async (one) => {
      const now = one.call && prober.canRun && (await prober.run(one.call, after, false));
      return !now || now.result === one.call?.result ? [one] : [];
    }),
  );
  const own = claims
    .filter(({ kind }) => kind === "task")
    .map((one) => ({ ...bareClaim(one), ...(!isShown(one, prober) && { call: null }) }));
  return distinctClaims([...earlier.flat(), ...own]).slice(0, tasksMax);
}

/** The latest scene with pictures counts. Its author hears if that gives none on its patch. */
async function confirmPictures(confirming: Confirming) {
  const { prober, page, task, tree, after } = confirming;
  const own = prober.memory.probes.map(({ script }) => script).findLast(takesPictures);
  const pictured = own ?? earlierOf(confirming)?.pictured;
  if (!page?.owesPictures(task)) return { pictured, problems: [] };
  const shotsOn = async (one: Tree) =>
    pictured ? (await runProbe(prober.probeOf(pictured), prober.sideOf(one))).shots : [];
  const shots = await allEnded([shotsOn(tree), shotsOn(after)]);
  if (sortPictures(...shots).pairs[0]) return { pictured, problems: [] };
  return { pictured, problems: [applicationTexts.noPictures, ...leftOutLines(...shots)] };
}

const treeOf = (tree: Tree, edits: readonly Edit[]): Tree =>
  applyEdits(tree, edits).ok ? treeAfterEdits(tree, edits) : tree;

function withTrees(
  patch: Solution,
  { lifted = [] }: WrittenClaims,
  examining: Examining,
): Confirming {
  const { taken, tree } = examining;
  const wholeOf = ({ edits, suite }: Solution) =>
    treeOf(tree, combineEdits(edits, suite?.edits ?? []));
  const isCorrected = changesBetween(wholeOf(taken), wholeOf(patch)).length > 0;
  const [before, after] = [treeOf(tree, taken.edits), treeOf(tree, patch.edits)];
  const newOptionIn = openNewOptions(tree, examining.demands, patch.diff);
  const usesNewOption: Correction["usesNewOption"] = ({ input, script }) =>
    newOptionIn([...setupFor(input, script), input].join("\n")) !== undefined;
  return { ...examining, before, after, isCorrected, lifted, usesNewOption };
}

/** What the last examination of this patch left, also where that was in an earlier election. */
const earlierOf = ({ taken, shown }: Examining) => taken.examination ?? shown?.examined;

const listClaims = (heading: string, some: readonly Claim[]): readonly string[] =>
  some.length > 0 ? [heading, ...some.map(unconfirmedText)] : [];

/**
 * A surprise holds if its call gives another result today. Earlier ones run again: where the result
 * has changed since, the sentence is `outdated`, and only the comparison reports the call.
 */
async function confirmSurprises(claimed: readonly RunClaim[], confirming: Confirming) {
  const { prober, tree, after, lifted } = confirming;
  const [surprises, outdated]: [Surprise[], Claim[]] = [[], []];
  for (const claim of claimed) {
    const before = claim.call ? (await prober.run(claim.call, tree, false)).result : "";
    const holds = !claim.call || (!isSlip(before) && !matchesSteady(before, claim.call.result));
    const { isRare } = claim;
    if (holds) surprises.push({ ...bareClaim(claim), before, ...(isRare && { isRare }) });
  }
  for (const known of earlierOf(confirming)?.surprises ?? []) {
    if (lifted.includes(known.says)) continue;
    const call = known.call && prober.canRun ? await prober.run(known.call, after) : known.call;
    if (call?.result === known.call?.result) surprises.push(known);
    else outdated.push({ ...known, call });
  }
  return { surprises: distinctClaims(surprises), outdated };
}

/**
 * The calls of known decisions run again. Those that people have seen keep their places. Until
 * then, a corrector's come first, and one whose result it has changed needs a new sentence.
 */
async function confirmDecisions(
  claimed: readonly Pick<Decision, keyof Claim | "others" | "point">[],
  objections: readonly Claim[],
  confirming: Confirming,
) {
  const { task, prober, after, tree, shown } = confirming;
  const known = knownDecisions(confirming).map(async (one): Promise<Decision> => {
    const call = one.call && prober.canRun ? await prober.run(one.call, after) : null;
    const isOutdated = call !== null && call.result !== one.call?.result;
    return { ...one, call, ...(isOutdated && { isOutdated }) };
  });
  const rivals = task.versions.length > 1 ? task.versions : [];
  const fresh = (task.purpose === "revise" ? [] : claimed).map(async (one): Promise<Decision> => {
    const { call, others } = one;
    const runs = rivals.flatMap(({ edits }) =>
      call ? prober.run(call, treeAfterEdits(tree, edits), false) : [],
    );
    const results = (await Promise.all(runs))
      .filter(hasResult)
      .map(({ result }) => (matchesSteady(result, call?.result) ? call?.result : result));
    // A point that people have seen in the list keeps its sentence.
    const point = one.point && !shown?.isPublished && { point: one.point };
    return { ...bareClaim(one), others, ...point, isDisputed: new Set(results).size > 1 };
  });
  const [old, given] = await Promise.all([Promise.all(known), Promise.all(fresh)]);
  const added = withoutKnownPoints(given, old);
  const without = (some: readonly Decision[], others: readonly Decision[]) =>
    some.filter((one) => !others.some((it) => it.says === one.says || isSameClaim(one, it)));
  const all = shown?.decisions.length
    ? [...old, ...without(added, old)]
    : [...added, ...without(old, added).filter(({ isOutdated }) => !isOutdated)];
  const disputed = [...objections, ...old.filter(({ isDisputed }) => isDisputed)];
  return all
    .toSorted((a, b) => Number(isWorthShowing(b)) - Number(isWorthShowing(a)))
    .slice(0, Math.max(decisionsMax, old.length))
    .map((one) =>
      disputed.some((it) => isSameClaim(one, it)) ? { ...one, isDisputed: true } : one,
    );
}

/** A point of the plan has one decision, which stands until its call gives another result. */
function withoutKnownPoints(added: readonly Decision[], old: readonly Decision[]) {
  const numberOf = ({ point = "" }: Decision) => Number.parseInt(point, 10);
  const standing = [...old.filter(({ isOutdated }) => !isOutdated), ...added];
  return added.filter(
    (one) => (standing.find((it) => numberOf(it) === numberOf(one)) ?? one) === one,
  );
}

/** A missing probe, and failures that the examiner has not seen. */
async function findOmissions(patch: Solution, examination: Examination, confirming: Confirming) {
  const { prober } = confirming;
  const { probes, comparison } = examination;
  const failing = comparison.changed.filter(
    (one) => !one.isNew && stopsWorking(one.today, one.after),
  );
  const seen = await Promise.all(
    (failing[0] ? probes : []).map((one) => prober.resultsOf(one, confirming.before, false)),
  );
  const unseen = failing.filter(
    ({ input, after }) =>
      seen.some((rows) => stopsWorking(rows.get(input) ?? after, after)) &&
      !confirming.shown?.answers.some(({ call }) => call === input) &&
      !examination.faults.some(({ call }) => call?.input === input),
  );
  const obscure = failing.filter(
    (row) => row.setup && !unseen.includes(row) && !explainsItself({ ...row, result: "" }),
  );
  const isFirst = confirming.task.purpose === "compare";
  const owesSentence = isFirst && confirming.brief && obscure.length > 0 && !examination.surprises;
  return [
    ...(owesSentence
      ? [examinationTexts.unexplained(obscure.slice(0, 5).map(changedRowText))]
      : []),
    ...(mustProbe(patch, confirming) && probes.length === 0 ? [examinationTexts.unprobed] : []),
    ...(unseen.length > 0 ? [examinationTexts.newFailures(unseen.map(changedRowText))] : []),
    ...listClaims(
      "These were overruled, but their calls give the same:",
      unmetAnswers(examination, confirming),
    ),
  ];
}

const correctedCode = ({ before, after }: Confirming): readonly string[] =>
  changesBetween(before, after).flatMap(({ path }) => (isDocument(path) ? [] : path));

/** Whether the tests would not notice if a correction or a maintainer's answer were undone. */
async function lacksTest({ suite }: Solution, faults: readonly Fault[], confirming: Confirming) {
  const { task, runTests, taken, before } = confirming;
  const changesCode = correctedCode(confirming).length > 0;
  const hasAnswers =
    task.purpose === "revise" || (task.purpose === "review" && !!confirming.shown?.answers[0]);
  const isOwed = changesCode && (faults.length > 0 || hasAnswers);
  if (!isOwed || !task.withTests || runTests === null) return false;
  if (!suite) return true;
  const { failed, skipped = [] } = (await runTests(suite, before)) ?? {};
  // The examiner's test may be one that only the repository's CI can run.
  const mayBeSkipped = skipped.length > 0 && suite.diff !== taken.suite?.diff;
  return failed?.length === 0 && !mayBeSkipped;
}

const mustProbe = (patch: Solution, { task, prober, needsProbe }: Confirming): boolean =>
  task.purpose === "compare" && prober.harness !== null && needsProbe && !patch.typesOnly;

function unmetAnswers({ decisions }: Examination, { shown }: Confirming): readonly Decision[] {
  const { answers = [] } = shown ?? {};
  return decisions.filter(({ says, call, isOutdated }) => {
    const { answer = says } = answers.findLast(({ decision }) => decision === says) ?? {};
    return answer !== says && call !== null && !isOutdated;
  });
}
