// Nothing that an examiner says is evidence. Quorum runs each of its calls before and after the
// correction, and keeps what that confirms.
import { stopsWorking } from "../../core/comparison/given-probe.ts";
import { setupFor } from "../../core/comparison/pasteable-calls.ts";
import { isDocument } from "../../core/context/documents.ts";
import type { Solution, TaskOf } from "../../core/election/election.ts";
import {
  decisionsMax,
  distinctClaims,
  isSameClaim,
  type Call,
  type Claim,
  type Decision,
  type Examination,
  type Fault,
  type Objection,
} from "../../core/election/examination.ts";
import { applyEdits, treeAfterEdits } from "../../core/patch/apply.ts";
import { editsBetween } from "../../core/patch/between.ts";
import type { Edit } from "../../core/patch/edit.ts";
import {
  examinationTexts,
  type WrittenClaim,
  type WrittenClaims,
} from "../../core/prompts/examine.ts";
import type { Tree } from "../../core/tree.ts";
import { decisionsBefore, overruledPatch } from "../../features/decisions/run/listed.ts";
import { combineEdits } from "../../features/generated-files/model.ts";
import { changesBetween } from "../tree/merge.ts";
import { searchesItself, type UnitContext } from "./assignment.ts";
import { comparePatch } from "./compare-patch.ts";
import { changedRowText, demandsText } from "./judged-unit.ts";
import {
  hasResult,
  isShown,
  locateCalls,
  runClaim,
  unconfirmedText,
  type Prober,
} from "./prober.ts";
import { runAuthorsTests } from "./tests.ts";

export interface Examining extends UnitContext {
  readonly task: TaskOf<"examine">;
  readonly prober: Prober;
  /** The version that the examiner started from. */
  readonly taken: Solution;
}

interface Confirming extends Examining {
  readonly before: Tree;
  readonly after: Tree;
  readonly isCorrected: boolean;
}

type RunClaim = Claim & Pick<WrittenClaim, "kind" | "others">;

/** Each kept probe runs again after every correction. */
const probesMax = 3;

/** The decisions of the patch so far, or of the pull request that it changes. */
export const knownDecisions = ({
  task,
  run,
  index,
}: UnitContext & Pick<Examining, "task">): readonly Decision[] =>
  task.versions[0]?.examination?.decisions ?? decisionsBefore(run, index);

/** @returns the examination, and what its author should hear about the rest of its answer. */
export async function confirmClaims(patch: Solution, written: WrittenClaims, examining: Examining) {
  const { task, prober, taken, tree } = examining;
  const treeOf = (edits: readonly Edit[]) =>
    applyEdits(tree, edits).ok ? treeAfterEdits(tree, edits) : tree;
  const wholeOf = ({ edits, suite }: Solution) => treeOf(combineEdits(edits, suite?.edits ?? []));
  const isCorrected = changesBetween(wholeOf(taken), wholeOf(patch)).length > 0;
  const confirming = {
    ...examining,
    before: treeOf(taken.edits),
    after: treeOf(patch.edits),
    isCorrected,
  };
  const locate = locateCalls(prober, written, task.objections);
  const terms = { prober, tree: confirming.after, demands: demandsText(examining) };
  const claims = await Promise.all(
    written.claims.map(async (one) => ({
      ...(await runClaim(one, locate(one), terms)),
      kind: one.kind,
      others: one.others,
    })),
  );
  const isSound = (one: RunClaim): boolean =>
    isShown(one, prober) && (one.kind !== "decision" || one.others.length > 0);
  const of = (kind: RunClaim["kind"]) => claims.filter((one) => one.kind === kind);
  const ofDecisions = knownDecisions(examining).flatMap(({ call }) => call?.script ?? []);
  const own = prober.memory.probes.map(({ script }) => script);
  const earlier =
    taken.examination ?? overruledPatch(examining.run, examining.index)?.won?.examined;
  const probes = [...new Set([...(earlier?.probes ?? ofDecisions), ...own])].slice(0, probesMax);
  const [{ faults, unshown, dismissed }, decisions, comparison] = await Promise.all([
    confirmFaults(of("fault"), confirming),
    confirmDecisions(of("decision").filter(isSound), confirming),
    comparePatch(patch, { ...examining, probes, claims }),
  ]);
  const examination: Examination = {
    taken: taken.key,
    isCorrected,
    faults,
    hasUnshownFault: unshown.length > 0,
    remote: of("remote").filter(isSound).map(bareClaim),
    dismissed,
    decisions: decisions.map((one) =>
      dismissed.some((other) => isSameClaim(one, other)) ? { ...one, isDisputed: true } : one,
    ),
    probes,
    comparison,
  };
  const list = (heading: string, some: readonly Claim[]) =>
    some.length > 0 ? [heading, ...some.map(unconfirmedText)] : [];
  const problems = [
    ...list("No steady result of these faults changes with your edits:", unshown),
    ...list(
      "These decisions lack a call that runs, or a line `or:`:",
      of("decision").filter((one) => !isSound(one)),
    ),
    ...(await findOmissions(patch, examination, confirming)),
  ];
  return { examination, problems };
}

const bareClaim = ({ says, quote, call }: Claim): Claim => ({ says, quote, call });

/** A fault is corrected if its call gives another result than before. So is an objection. */
async function confirmFaults(claimed: readonly Claim[], confirming: Confirming) {
  const { task, prober, taken, before, after, isCorrected } = confirming;
  const [faults, unshown, dismissed]: [Fault[], Claim[], Objection[]] = [[], [], []];
  async function asCorrected(claim: Claim): Promise<Fault | null> {
    if (!isCorrected || !isShown(claim, prober)) return null;
    const was = claim.call ? (await prober.run(claim.call, before, false)).result : "";
    return was === claim.call?.result ? null : { ...bareClaim(claim), before: was };
  }
  for (const claim of claimed) {
    const call = claim.call ?? (claimed.length === 1 ? await findCorrectedRow(confirming) : null);
    const fault = await asCorrected({ ...claim, call });
    if (fault) faults.push(fault);
    else unshown.push(claim);
  }
  const earlier = taken.examination?.dismissed ?? [];
  for (const objection of distinctClaims([...task.objections, ...earlier])) {
    const call = objection.call && (await prober.run(objection.call, after));
    // Without a call, only the corrector can say which objections it has met.
    const fault = call && (await asCorrected({ ...objection, call }));
    if (fault) faults.push(fault);
    else if (call || !isCorrected || earlier.includes(objection)) dismissed.push(objection);
  }
  return { faults: distinctClaims(faults), unshown, dismissed };
}

/** The only fault needs no call of its own, if a row of a probe shows the correction. */
async function findCorrectedRow({ prober, before, after }: Confirming): Promise<Call | null> {
  for (const { script } of prober.memory.probes) {
    const was = await prober.resultsOf(script, before, false);
    for (const [input, result] of await prober.resultsOf(script, after)) {
      const call = { input, result, script, setup: setupFor(input, script) };
      if (hasResult(call) && result !== was.get(input)) return call;
    }
  }
  return null;
}

/** Known decisions keep their places, and their calls run again. */
async function confirmDecisions(claimed: readonly RunClaim[], confirming: Confirming) {
  const { task, prober, after, tree, sandbox } = confirming;
  const known = knownDecisions(confirming).map(async (one): Promise<Decision> => {
    const call = one.call && sandbox && (await prober.run(one.call, after));
    const isOutdated = task.round === 0 && call !== null && call.result !== one.call?.result;
    return { ...one, call, ...(isOutdated && { isOutdated }) };
  });
  const rivals = task.versions.length > 1 ? task.versions : [];
  const fresh = (task.purpose === "revise" ? [] : claimed).map(async (one): Promise<Decision> => {
    const { call, others } = one;
    const runs = rivals.flatMap(({ edits }) =>
      call ? prober.run(call, treeAfterEdits(tree, edits), false) : [],
    );
    const results = (await Promise.all(runs)).filter(hasResult).map(({ result }) => result);
    return { ...bareClaim(one), others, isDisputed: new Set(results).size > 1 };
  });
  const [old, added] = await Promise.all([Promise.all(known), Promise.all(fresh)]);
  const isNew = (one: Decision) =>
    !old.some((other) => other.says === one.says || isSameClaim(one, other));
  return [...old, ...added.filter(isNew)].slice(0, decisionsMax);
}

/** A missing probe, a missing test, and failures that the examiner has not seen. */
async function findOmissions(patch: Solution, examination: Examination, confirming: Confirming) {
  const { task, prober, run, unit } = confirming;
  const { probes, comparison } = examination;
  const mustProbe =
    task.purpose === "compare" &&
    prober.harness !== null &&
    searchesItself(confirming) &&
    run.started.config.vote.scripts > 0 &&
    !patch.typesOnly &&
    unit.duty?.kind !== "readme";
  const failing = comparison.changed.filter(({ today, after }) => stopsWorking(today, after));
  const seen = await Promise.all(
    probes.map((one) => prober.resultsOf(one, confirming.before, false)),
  );
  const unseen = failing.filter(
    ({ input, after }) =>
      seen.some((rows) => stopsWorking(rows.get(input) ?? after, after)) &&
      !examination.faults.some(({ call }) => call?.input === input),
  );
  return [
    ...(mustProbe && probes.length === 0 ? [examinationTexts.unprobed] : []),
    ...(unseen.length > 0 ? [examinationTexts.newFailures(unseen.map(changedRowText))] : []),
    ...((await lacksTest(patch, examination, confirming)) ? [examinationTexts.unpinned] : []),
  ];
}

/** Whether the tests would not notice if a correction or a maintainer's answer were undone. */
async function lacksTest({ suite }: Solution, { faults }: Examination, confirming: Confirming) {
  const { task, sandbox, unit, tree, before, after } = confirming;
  const changesCode = changesBetween(before, after).some(({ path }) => !isDocument(path));
  const isOwed = changesCode && (faults.length > 0 || task.purpose === "revise");
  if (!isOwed || !task.withTests || sandbox === null) return false;
  if (!suite) return true;
  const { failed } = await runAuthorsTests(
    { ...confirming, sandbox },
    unit,
    editsBetween(tree, before),
    suite,
  );
  return failed.length === 0;
}
