// Which of the faults that agents name are corrected, and which are left. Only the results of their
// calls decide that, whatever an agent has called them.
import { stopsWorking, succeeds } from "../../../core/comparison/given-probe.ts";
import { callKey, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import {
  isSlip,
  matchesSteady,
  notReached,
  reportsError,
} from "../../../core/comparison/script-output.ts";
import { isAsStated } from "../../../core/election/departures.ts";
import { beginsRevision, isVote, type Review } from "../../../core/election/election.ts";
import {
  bareClaim,
  claimKey,
  claimLine,
  distinctClaims,
  withoutClaims,
  type Call,
  type Claim,
  type Fault,
  type Lead,
  type Objection,
} from "../../../core/election/examination.ts";
import { parsedAt } from "../../../core/patch/syntax-port.ts";
import { canonicalOf } from "../../../core/patch/vote-key.ts";
import { isSmallFix, type WrittenClaim } from "../../../core/prompts/examine.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { isComment } from "../../../languages/syntax.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { ExaminedWork } from "./examined-work.ts";
import { asksForError, asMark } from "./marks.ts";
import { hasResult, isShown, unconfirmedText, type Prober } from "./probe-tool.ts";

/** A written claim, with its call's result on the agent's patch. */
export type RunClaim = Claim & Pick<WrittenClaim, "kind" | "others" | "should" | "isRare">;

/** The code of a patch before and after an agent's answer. */
export interface Correction {
  readonly before: Tree;
  readonly after: Tree;
  /** The agent has changed code or tests. */
  readonly isCorrected: boolean;
  /** The keys of the leads that the agent withdraws. */
  readonly lifted: readonly string[];
  /** Today's code ignores an option that the patch brings, so no caller relies on that result. */
  usesNewOption(call: Pick<Call, "input" | "script">): boolean;
}

interface Probing
  extends Pick<ExaminedWork, "tree" | "brief">, Partial<Pick<Correction, "usesNewOption">> {
  readonly prober: Prober;
}

type Confirming = Probing & Pick<ExaminedWork, "syntax"> & Correction & { readonly task: Review };

/**
 * @param earlier the objections that the last agent left, also in an earlier election.
 * @returns `left` has the objections that are new, `dismissed` all that are not corrected, and
 * `unshown` what the agent is told of each claim that shows nothing.
 */
export async function confirmFaults(
  claims: readonly RunClaim[],
  earlier: readonly Objection[],
  confirming: Confirming,
) {
  const own = await confirmOwnFaults(claims, confirming);
  const leads = await confirmLeads(own.faults, earlier, confirming);
  const { undone, broken } = await findUndone(confirming);
  const left = [...own.left, ...broken, ...(await findRegressions(claims, confirming))];
  const rare = keepsCode(confirming) && ({ isRare: true } as const);
  return {
    ...own,
    faults: withoutClaims(leads.faults, [...undone, ...left, ...own.remote]).map((one) => ({
      ...one,
      ...rare,
    })),
    remote: [...own.remote, ...leads.doubted, ...(await confirmNotes(claims, confirming))],
    lifted: leads.gone,
    left: withoutClaims(left, leads.open),
    dismissed: distinctClaims([...leads.open, ...left]),
    undone,
  };
}

/** No caller has met a fault that a change of comments alone corrects. */
function keepsCode({ before, after, syntax }: Confirming): boolean {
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

/** A bug is old only if today's code gives the same result. Otherwise the next voter judges it. */
async function confirmNotes(claims: readonly RunClaim[], { task, prober, tree }: Confirming) {
  const notes: Lead[] = [];
  // A mark that no call shows would otherwise go from voter to voter.
  const hasUnrunMark = (task.remote ?? []).some(({ isMarked, call }) => isMarked && !call);
  for (const claim of claims.filter(
    (one) => one.kind === "old" || (one.kind === "mark" && one.call),
  )) {
    const today = claim.call && (await prober.run(claim.call, tree, false)).result;
    const isOld =
      claim.kind === "old" &&
      (isShown(claim, prober) || (hasUnrunMark && !claim.call)) &&
      (today === null || matchesSteady(today, claim.call?.result));
    notes.push({ ...bareClaim(claim), ...(isOld ? { isOld } : { isMarked: true }) });
  }
  return notes;
}

/** A fault is corrected if its call gives another result than before. */
async function asCorrected(claim: Claim, { prober, before, isCorrected }: Confirming) {
  if (!isCorrected || !isShown(claim, prober)) return null;
  const was = claim.call ? (await prober.run(claim.call, before, false)).result : "";
  return matchesSteady(was, claim.call?.result) ? null : { ...bareClaim(claim), before: was };
}

async function confirmOwnFaults(claims: readonly RunClaim[], confirming: Confirming) {
  const { task, prober, isCorrected } = confirming;
  const claimed = claims.filter(({ kind }) => kind === "fault" || kind === "remote");
  const [faults, left]: [Fault[], Objection[]] = [[], []];
  const [remote, unshown]: [Lead[], string[]] = [[], []];
  for (const claim of claimed) {
    const isRare = claim.isRare === true || claim.kind === "remote";
    // An examiner's fault that shows no correction may be one of a version that it did not take.
    const isLeft = claim.kind === "remote" || claim.should !== "" || (isVote(task) && !isCorrected);
    const isOnly = claimed.length === 1 && !isLeft;
    const call = claim.call ?? (isOnly ? await findCorrectedRow(confirming) : null);
    // Another result is no correction if the agent still lists the call as a rare fault.
    const isStillWrong =
      isRare && claim.should !== "" && !isAsStated(call?.result ?? "", claim.should);
    const fault =
      (call ?? !isLeft) && !isStillWrong && (await asCorrected({ ...claim, call }, confirming));
    if (fault) {
      faults.push({ ...fault, ...(isRare && { isRare }) });
      continue;
    }
    const { objection, problem } = await confirmObjection(claim, claim.should, confirming);
    // No words of an issue forbid every bug. In a large patch, a judge can overrule such a claim.
    const holds = problem === null || (problem === unquoted && !isSmallFix(task));
    if (isLeft && holds && (!isRare || objection.isRegression)) left.push(objection);
    else if (isLeft && isRare && isShown(claim, prober)) remote.push(bareClaim(claim));
    else if (claim.kind === "fault") {
      unshown.push([unconfirmedText(claim), (isLeft && problem) || []].flat().join("\n  "));
      if (isLeft && problem === unquoted) remote.push(asMark(claim));
    }
  }
  return { faults, left, remote, unshown };
}

/** Runs the calls of what earlier agents have left. @returns also the agent's `own` faults. */
async function confirmLeads(
  own: readonly Fault[],
  earlier: readonly Objection[],
  confirming: Confirming,
) {
  const { task, prober, after, isCorrected, lifted } = confirming;
  const [faults, open, gone]: [Fault[], Objection[], Claim[]] = [[...own], [], []];
  const doubted: Lead[] = [];
  for (const lead of distinctClaims([
    ...task.objections,
    ...(beginsRevision(task) || task.purpose === "compare" ? earlier : []),
  ])) {
    const call = lead.call && (await prober.run(lead.call, after));
    const isLifted = lifted.includes(claimKey(lead));
    // Without a call, only an agent can say that a fault is gone.
    const isMet = call ? meets(lead, call) : isLifted;
    const fault = isMet && (await asCorrected({ ...lead, call }, confirming));
    // A correction can make a call pointless, as by removing what it names. A voter checks that.
    const isPointless = isCorrected && !lead.isRegression && call?.result !== lead.call?.result;
    if (fault) faults.push(fault);
    else if (isLifted && (!call || isPointless)) {
      gone.push(bareClaim(lead));
      if (call) doubted.push(asMark({ ...lead, call }));
    } else open.push({ ...lead, call });
  }
  for (const lead of task.remote ?? []) {
    const call = lead.call && isCorrected ? await prober.run(lead.call, after) : null;
    const crashes = stopsWorking(lead.call?.result ?? "", call?.result ?? "");
    const fault = call && !crashes && (await asCorrected({ ...lead, call }, confirming));
    if (lifted.includes(claimKey(lead))) gone.push(bareClaim(lead));
    else if (fault) faults.push({ ...fault, isRare: true });
  }
  return { faults, open, gone, doubted };
}

/**
 * Whether another result can be the correction. A crash is none, unless the finder has asked for an
 * error. A call that worked must give its old result, or at least work again.
 */
function meets({ call, should, isRegression }: Objection, { result }: Call): boolean {
  const was = call?.result ?? "";
  if (stopsWorking(was, result)) return asksForError(should);
  return !isRegression || should === "" || isAsStated(result, should) || stopsWorking(result, was);
}

/** The only fault needs no call of its own, if a row of a probe shows the correction. */
async function findCorrectedRow({ prober, before, after }: Confirming): Promise<Call | null> {
  for (const { script } of prober.memory.probes) {
    const was = await prober.resultsOf(script, before, false);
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
async function findUndone(confirming: Confirming) {
  const { task, prober, before, after, isCorrected } = confirming;
  const broken: Objection[] = [];
  const earlier = isVote(task) && isCorrected && prober.canRun ? (task.past?.corrected ?? []) : [];
  const scripts = [...new Set(earlier.flatMap(({ call }) => call?.script ?? []))].slice(
    -scriptsMax,
  );
  const undone: (Claim & { readonly others: readonly string[] })[] = [];
  for (const { says, call: known, quote, before: wrong } of earlier) {
    if (!known || !scripts.includes(known.script)) continue;
    const call = await prober.run(known, after, false);
    if (call.result !== wrong || (await prober.run(known, before, false)).result === wrong)
      continue;
    const reading = (one: Call) => `${claimLine({ says: "One reading", quote, call: one })}.`;
    const { objection } = await confirmObjection({ says, quote, call }, known.result, confirming);
    if (objection.isRegression) broken.push(objection);
    else undone.push({ says: reading(call), quote, call, others: [reading(known)] });
  }
  return { undone, broken };
}

/**
 * A change of a working call that no words demand is a regression, also if it is listed as a
 * surprise, a decision or a corrected fault. What a review has asked for needs no quote.
 */
async function findRegressions(claims: readonly RunClaim[], confirming: Confirming) {
  const { task, prober, tree, brief } = confirming;
  if (!brief || task.purpose === "review" || task.purpose === "revise") return [];
  const regressions: Objection[] = [];
  for (const claim of claims.filter((one) => one.quote === "" && isShown(one, prober))) {
    const { kind, call } = claim;
    if (kind !== "surprise" && (!["decision", "fault"].includes(kind) || !call)) continue;
    if (call && confirming.usesNewOption(call)) continue;
    const today = call ? (await prober.run(call, tree, false)).result : "";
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
  const before = call && (await probing.prober.run(call, probing.tree));
  const today = before?.result ?? notReached;
  const should = /(?:^|, |\()(?:(?:the )?same )?as (?:today|before)\)?\.?$/iu.test(wanted)
    ? today
    : wanted;
  const changes =
    before !== null &&
    hasResult(before) &&
    today !== call?.result &&
    !probing.usesNewOption?.(before);
  const isRegression =
    changes && (should === today || isAsStated(today, should) || (succeeds(today) && quote === ""));
  const objection = { ...bareClaim(claim), should, isRegression };
  return { objection, problem: whyUnreproduced(objection, today, probing.prober, isTold) };
}

/** Types and nesting count, unlike in the brief's examples. An error may lack its message. */
const isExpected = (result: string, should: string): boolean =>
  callKey(result) === callKey(should) || (should.startsWith("throws") && result.startsWith(should));

const unquoted = "It breaks nothing, and quotes no words of the issue.";

/** Null for a call that breaks what works today, newly crashes, or is held against a quote. */
function whyUnreproduced(objection: Objection, today: string, prober: Prober, isTold: boolean) {
  const { call, should, quote, isRegression } = objection;
  if (call === null) return prober.harness ? "An objection needs one." : null;
  if (should !== "" && isExpected(call.result, should)) return "That is what you expect.";
  if (isRegression) return null;
  // A name that the issue demands may really be missing.
  const isInsisted = isTold && isSlip(call.result) && quote !== "";
  if (!hasResult(call) && !isInsisted) return "The call or its setup may be wrong.";
  const crashes = !succeeds(call.result) && call.result !== today;
  return crashes || quote !== "" ? null : unquoted;
}
