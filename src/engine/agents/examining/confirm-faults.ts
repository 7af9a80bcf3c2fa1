// Gives each fault that an agent names, or was given, its status. An agent's word never makes a
// fault corrected: where a call can run, its result must have changed, and be the right one. What
// Quorum cannot compare is left to the next voter.
import { stopsWorking, succeeds } from "../../../core/comparison/given-probe.ts";
import { callKey, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import {
  isSlip,
  matchesSteady,
  notReached,
  reportsError,
} from "../../../core/comparison/script-output.ts";
import { contradicts, isAsStated } from "../../../core/election/departures.ts";
import { beginsRevision, isVote, type Review } from "../../../core/election/election.ts";
import {
  bareClaim,
  claimKey,
  claimLine,
  distinctClaims,
  withoutClaims,
  type Call,
  type Claim,
  type Finding,
  type Objection,
} from "../../../core/election/examination.ts";
import { asBlocking, asDoubt, withStatus } from "../../../core/election/findings.ts";
import { parsedAt } from "../../../core/patch/syntax-port.ts";
import { canonicalOf } from "../../../core/patch/vote-key.ts";
import { isSmallFix, type WrittenClaim } from "../../../core/prompts/examine.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { isComment } from "../../../languages/syntax.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { ExaminedWork, ReviewSession } from "./examined-work.ts";
import { asksForError } from "./marks.ts";
import { hasResult, isShown, unconfirmedText, type Prober } from "./probe-tool.ts";

/** A written claim, with its call's result on the agent's patch. */
export type RunClaim = Claim & Pick<WrittenClaim, "kind" | "others" | "should" | "isRare">;

/** The code of a patch before and after an agent's answer. */
export interface Correction {
  readonly before: Tree;
  readonly after: Tree;
  /** The agent has changed code or tests. */
  readonly isCorrected: boolean;
  /** What the agent withdraws, each by its `claimKey`: its call, or without one its sentence. */
  readonly lifted: readonly string[];
  /** Today's code ignores an option that the patch brings, so no caller relies on that result. */
  usesNewOption(call: Pick<Call, "input" | "script">): boolean;
}

interface Probing
  extends Pick<ExaminedWork, "tree" | "brief">, Partial<Pick<Correction, "usesNewOption">> {
  readonly prober: Prober;
  /** Absent in `quorum check`. */
  readonly task?: Review;
}

type FaultContext = ReviewSession & Correction;

/** What Quorum makes of one claim or earlier finding. Without any field, nothing changes. */
interface Verdict {
  readonly finding?: Finding;
  /** An earlier finding that no longer holds. */
  readonly withdrawn?: Claim;
  /** For the agent: its claim shows nothing, or its edit misses the result that it expects. */
  readonly unconfirmed?: string;
  readonly stillWrong?: string;
}

const allOf = <K extends keyof Verdict>(key: K, verdicts: readonly Verdict[]) =>
  verdicts.flatMap((one) => one[key] ?? []) as NonNullable<Verdict[K]>[];

export interface ConfirmedFaults {
  readonly findings: readonly Finding[];
  /** The findings that this agent leaves uncorrected, and that did not block before. */
  readonly left: readonly Finding[];
  /** Earlier findings that no longer hold. */
  readonly withdrawn: readonly Claim[];
  /** Earlier corrections that this agent has reversed, each with the other reading. */
  readonly undone: readonly (Claim & { readonly others: readonly string[] })[];
  /** Lines for the agent: claims that show nothing, and edits that miss the expected result. */
  readonly unconfirmed: readonly string[];
  readonly stillWrong: readonly string[];
}

/** @param earlier the blocking faults of the last examination, also in an earlier election. */
export async function confirmFaults(
  claims: readonly RunClaim[],
  earlier: readonly Objection[],
  context: FaultContext,
): Promise<ConfirmedFaults> {
  const { task } = context;
  const given = [
    ...task.objections,
    ...(beginsRevision(task) || task.purpose === "compare" ? earlier : []),
  ];
  const listed = beginsRevision(task)
    ? []
    : withStatus(task.findings ?? [], "doubted", "rare", "old");
  const claimed = claims.filter(({ kind }) => kind === "fault" || kind === "remote");
  const notes = claims.filter(({ kind, call }) => kind === "old" || (kind === "mark" && call));

  const ofClaims = await Promise.all(
    claimed.map((one) => judgeClaimedFault(one, claimed.length === 1, context)),
  );
  const ofEarlier = await Promise.all([
    ...distinctClaims(given).map((one) => judgeBlockingFault(one, context)),
    ...listed.map((one) => judgeListedFinding(one, context)),
  ]);
  const { undone, broken } = await findUndone(context);
  const regressions = [...broken, ...(await findRegressions(claims, context))];
  const ofNotes = await Promise.all(notes.map((one) => judgeNote(one, context)));

  const stillBlocking = withStatus(allOf("finding", ofEarlier), "blocking");
  const all = [
    // A corrector who lists an earlier fault as its own does not get around the next voter.
    ...withStatus(allOf("finding", ofEarlier), "corrected").filter(({ wanted }) => wanted),
    ...allOf("finding", ofClaims),
    ...regressions.map((one) => ({ ...one, status: "blocking" }) as const),
    ...allOf("finding", ofEarlier),
    ...claims.flatMap(asLeftover),
    ...ofNotes,
  ];
  const rarity = keepsCode(context) && ({ isRare: true } as const);
  // A call that several claims are about gets the first of these statuses.
  const findings = distinctClaims<Finding>([
    ...stillBlocking,
    ...withStatus(all, "blocking"),
    ...withStatus(all, "rare"),
    ...withoutClaims(withStatus(all, "corrected"), undone).map((one) => ({ ...one, ...rarity })),
    ...withStatus(all, "doubted", "old"),
  ]);
  return {
    findings,
    left: withoutClaims(findings, stillBlocking).filter(({ status }) => status !== "corrected"),
    withdrawn: allOf("withdrawn", ofEarlier),
    unconfirmed: allOf("unconfirmed", ofClaims),
    stillWrong: allOf("stillWrong", ofClaims),
    undone,
  };
}

const leftoverLabels: Partial<Record<RunClaim["kind"], string>> = {
  undone: "Left undone",
  silenced: "A check says less",
};

/** No call can show these, so they block on the agent's word, until another one lifts them. */
function asLeftover({ kind, says, quote }: RunClaim): Finding | [] {
  const label = leftoverLabels[kind];
  const claim = { says: `${label}: ${says}`, quote, call: null };
  return label ? asBlocking({ ...claim, should: "", isRegression: false }) : [];
}

/** @param isOnly the answer has no other fault. */
async function judgeClaimedFault(
  claim: RunClaim,
  isOnly: boolean,
  context: FaultContext,
): Promise<Verdict> {
  const { task, isCorrected } = context;
  const isRare = claim.isRare === true || claim.kind === "remote";
  // An examiner's fault that shows no correction may be one of a version that it did not take.
  const isLeft = claim.kind === "remote" || claim.should !== "" || (isVote(task) && !isCorrected);
  const call = claim.call ?? (isOnly && !isLeft ? await findCorrectedRow(context) : null);
  const corrected = call || !isLeft ? await asCorrected({ ...claim, call }, context) : null;
  // The agent's own edit may have made the result wrong, so another result is not enough.
  const isRight = claim.should === "" || isAsStated(call?.result ?? "", claim.should);
  const endsCrash = call && corrected && stopsWorking(call.result, corrected.before);
  if (corrected && (isRight || (endsCrash && (await isAsToday(call, context)))))
    return { finding: { ...corrected, ...(isRare && { isRare }) } };
  const verdict = isLeft
    ? await judgeLeftFault(claim, isRare, context)
    : { unconfirmed: unconfirmedText(claim) };
  return corrected ? { ...verdict, stillWrong: unconfirmedText(claim) } : verdict;
}

async function judgeLeftFault(
  claim: RunClaim,
  isRare: boolean,
  context: FaultContext,
): Promise<Verdict> {
  const { prober, task } = context;
  const { objection, problem } = await confirmObjection(claim, claim.should, context);
  const accepted = withStatus(task.findings ?? [], "doubted", "rare");
  // That only an odd value breaks needs a second agent's word, and a small fix may get no voter.
  const breaks = objection.isRegression && withoutClaims([claim], accepted).length > 0;
  if (problem === null && isRare && breaks && !isSmallFix(task)) return { finding: asDoubt(claim) };
  if (problem === null && (!isRare || breaks))
    return { finding: { ...objection, status: "blocking" } };
  if (isRare && isShown(claim, prober)) return { finding: { ...bareClaim(claim), status: "rare" } };
  if (claim.kind === "remote") return {};
  return {
    unconfirmed: [unconfirmedText(claim), problem ?? []].flat().join("\n  "),
    ...(problem === unquoted && { finding: asDoubt(claim) }),
  };
}

/** Agents may state the right result in words, which no result equals. */
async function isAsToday(call: Call, { prober }: FaultContext): Promise<boolean> {
  return matchesSteady((await prober.run(call, prober.today, "once")).result, call.result);
}

/** A fault that blocked before stays so, until its call shows the correction. */
async function judgeBlockingFault(fault: Objection, context: FaultContext): Promise<Verdict> {
  const { prober, after, isCorrected, lifted } = context;
  const call = fault.call && (await prober.run(fault.call, after));
  const isLifted = lifted.includes(claimKey(fault));
  // Without a call, only an agent can say that a fault is gone.
  const isRight =
    call !== null &&
    (isExpected(call.result, fault.should) ||
      (fault.isRegression && (await isAsToday(call, context))));
  const isMet = call ? isRight || mayMeet(fault, call) : isLifted;
  const corrected = isMet && (await asCorrected({ ...fault, call }, context));
  if (corrected) return { finding: { ...corrected, ...(!isRight && { wanted: fault.should }) } };
  if (isLifted && !call) return { withdrawn: bareClaim(fault) };
  // A correction can make a call pointless, as by removing what it names. A voter checks that.
  const isPointless = isCorrected && !fault.isRegression && call?.result !== fault.call?.result;
  if (isLifted && isPointless) {
    const says = fault.should ? `${fault.says} Its finder wanted: ${fault.should}.` : fault.says;
    return { withdrawn: bareClaim(fault), finding: asDoubt({ ...fault, says, call }) };
  }
  return { finding: { ...fault, call, status: "blocking" } };
}

/** An edit may correct a rare fault, a doubt or an old bug in passing, or make it crash. */
async function judgeListedFinding(listed: Claim, context: FaultContext): Promise<Verdict> {
  const { prober, after, isCorrected, lifted } = context;
  if (lifted.includes(claimKey(listed))) return { withdrawn: bareClaim(listed) };
  if (!listed.call || !isCorrected) return {};
  const call = await prober.run(listed.call, after);
  if (stopsWorking(listed.call.result, call.result))
    return { finding: asDoubt({ ...listed, call }) };
  const corrected = await asCorrected({ ...listed, call }, context);
  return corrected ? { finding: { ...corrected, isRare: true, wanted: "" } } : {};
}

/** A bug is old only if today's code gives the same result. Otherwise it is a doubt. */
async function judgeNote(claim: RunClaim, { task, prober }: FaultContext): Promise<Finding> {
  // A doubt that no call shows can only be settled in words.
  const settlesDoubt = withStatus(task.findings ?? [], "doubted").some(({ call }) => !call);
  const today = claim.call && (await prober.run(claim.call, prober.today, "once")).result;
  const isOld =
    claim.kind === "old" &&
    (isShown(claim, prober) || (settlesDoubt && !claim.call)) &&
    (today === null || matchesSteady(today, claim.call?.result));
  return isOld ? { ...bareClaim(claim), status: "old" } : asDoubt(claim);
}

/** A fault is corrected if its call gives another result than before. */
async function asCorrected(claim: Claim, { prober, before, isCorrected }: FaultContext) {
  if (!isCorrected || !isShown(claim, prober)) return null;
  const was = claim.call ? (await prober.run(claim.call, before, "once")).result : "";
  if (matchesSteady(was, claim.call?.result)) return null;
  return { ...bareClaim(claim), before: was, status: "corrected" } as const;
}

/** No caller has met a fault that a change of comments alone corrects. */
function keepsCode({ before, after, syntax }: FaultContext): boolean {
  const changes = changesBetween(before, after);
  const codeIn = (tree: Tree, path: Path) => {
    const parsed = parsedAt(tree, path, syntax);
    const form =
      parsed && canonicalOf([parsed.root], parsed, (one) => (isComment(one) ? "" : null));
    return form && `${tree.get(path)?.mode} ${form}`;
  };
  return (
    changes.length > 0 &&
    changes.every(({ path }) => (codeIn(before, path) ?? "") === codeIn(after, path))
  );
}

/**
 * Whether another result can be the correction. It must be the value that the finder has named, if
 * any. A crash is none, unless the finder has asked for an error. A call that worked must give its
 * old result, or at least work again.
 */
function mayMeet({ call, should, isRegression }: Objection, { result }: Call): boolean {
  const was = call?.result ?? "";
  if (contradicts(result, should)) return false;
  if (stopsWorking(was, result)) return asksForError(should);
  return !isRegression || should === "" || isAsStated(result, should) || stopsWorking(result, was);
}

/** The only fault needs no call of its own, if a row of a probe shows the correction. */
async function findCorrectedRow({ prober, before, after }: FaultContext): Promise<Call | null> {
  for (const { script } of prober.memory.probes) {
    const was = await prober.resultsOf(script, before, "once");
    for (const [input, result] of await prober.resultsOf(script, after)) {
      const call = { input, result, script, setup: setupFor(input, script) };
      if (
        hasResult(call) &&
        !matchesSteady(was.get(input) ?? "", result) &&
        !result.startsWith("throws TypeError")
      )
        return call;
    }
  }
  return null;
}

/** Each is a job in the sandbox. One usually has all the calls of an agent. */
const scriptsMax = 4;

/**
 * The earlier corrections that a voter reverses, as decisions between the two results. Those that
 * had restored today's result are `broken` again.
 */
async function findUndone(context: FaultContext) {
  const { task, prober, before, after, isCorrected } = context;
  const broken: Objection[] = [];
  const mayUndo = isVote(task) && isCorrected && prober.canRun;
  const earlier = mayUndo ? withStatus(task.findings ?? [], "corrected") : [];
  const scripts = [...new Set(earlier.flatMap(({ call }) => call?.script ?? []))].slice(
    -scriptsMax,
  );
  const undone: (Claim & { readonly others: readonly string[] })[] = [];
  for (const { says, call: known, quote, before: wrong } of earlier) {
    if (!known || !scripts.includes(known.script)) continue;
    const call = await prober.run(known, after, "once");
    if (call.result !== wrong || (await prober.run(known, before, "once")).result === wrong)
      continue;
    const reading = (one: Call) => `${claimLine({ says: "One reading", quote, call: one })}.`;
    const { objection } = await confirmObjection({ says, quote, call }, known.result, context);
    if (objection.isRegression) broken.push(objection);
    else undone.push({ says: reading(call), quote, call, others: [reading(known)] });
  }
  return { undone, broken };
}

/**
 * A change of a working call that no words demand is a regression, also if it is listed as a
 * surprise, a decision or a corrected fault. What a review has asked for needs no quote.
 */
async function findRegressions(claims: readonly RunClaim[], context: FaultContext) {
  const { task, prober, brief } = context;
  if (!brief || task.purpose === "review" || task.purpose === "revise") return [];
  const regressions: Objection[] = [];
  for (const claim of claims.filter((one) => one.quote === "" && isShown(one, prober))) {
    const { kind, call } = claim;
    if (kind !== "surprise" && (!["decision", "fault"].includes(kind) || !call)) continue;
    if (call && context.usesNewOption(call)) continue;
    const today = call ? (await prober.run(call, prober.today, "once")).result : "";
    const worked = succeeds(today) && !reportsError(today);
    const breaks =
      kind === "surprise"
        ? !call || (worked && !matchesSteady(today, call.result))
        : worked && stopsWorking(today, call?.result ?? "");
    if (breaks) regressions.push({ ...bareClaim(claim), should: today, isRegression: true });
  }
  return regressions;
}

/**
 * @param isTold the agent has seen what its call gives.
 * @returns the claim as an objection, and why it does not count, if so.
 */
export async function confirmObjection(
  claim: Claim,
  wanted: string,
  probing: Probing,
  isTold = false,
) {
  const { call, quote } = claim;
  const onBase = call && (await probing.prober.run(call, probing.prober.today));
  const today = onBase?.result ?? notReached;
  const should = /(?:^|, |\()(?:(?:the )?same )?as (?:today|before)\)?\.?$/iu.test(wanted)
    ? today
    : wanted;
  const changes =
    onBase !== null &&
    hasResult(onBase) &&
    today !== call?.result &&
    !probing.usesNewOption?.(onBase);
  const isRegression =
    changes && (should === today || isAsStated(today, should) || (succeeds(today) && quote === ""));
  const objection = { ...bareClaim(claim), should, isRegression };
  const problem = whyUnreproduced(objection, today, probing.prober, isTold);
  // No words of an issue forbid every bug. In a large patch, a judge can overrule such a claim.
  const needsQuote = !probing.task || isSmallFix(probing.task);
  return { objection, problem: problem === unquoted && !needsQuote ? null : problem };
}

/** Types and nesting count, unlike in the brief's examples. An error may lack its message. */
const isExpected = (result: string, should: string): boolean =>
  (should !== "" && callKey(result) === callKey(should)) ||
  (should.startsWith("throws") && result.startsWith(should));

const unquoted = "It breaks nothing, and quotes no words of the issue.";

/** Null for a call that breaks what works today, newly crashes, or is held against a quote. */
function whyUnreproduced(objection: Objection, today: string, prober: Prober, isTold: boolean) {
  const { call, should, quote, isRegression } = objection;
  if (call === null) return prober.harness ? "An objection needs one." : null;
  if (isExpected(call.result, should)) return "That is what you expect.";
  if (isRegression) return null;
  // A name that the issue demands may really be missing.
  const isInsisted = isTold && isSlip(call.result) && quote !== "";
  if (!hasResult(call) && !isInsisted) return "The call or its setup may be wrong.";
  const crashes = !succeeds(call.result) && call.result !== today;
  return crashes || quote !== "" ? null : unquoted;
}
