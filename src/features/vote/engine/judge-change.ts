// The election of a check: agents vote on one patch that nobody may change.
import type { Probe } from "../../../core/comparison/changed-and-slow-calls.ts";
import { unreachedText } from "../../../core/comparison/coverage.ts";
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { callKey } from "../../../core/comparison/pasteable-calls.ts";
import { pasteableRow } from "../../../core/comparison/row-code.ts";
import { sharedSetupText } from "../../../core/comparison/shared-setup.ts";
import { decideUnchanged } from "../../../core/election/decide.ts";
import { smallFixLinesMax } from "../../../core/election/revision.ts";
import type { Answer, Election, TaskOf } from "../../../core/election/election.ts";
import {
  claimLine,
  isSameClaim,
  type Claim,
  type Objection,
  type Vote,
} from "../../../core/election/examination.ts";
import { assert } from "../../../core/kernel.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { clipText } from "../../../core/text/clip.ts";
import { distinctSentences } from "../../../core/text/sentences.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { withChanges } from "../../../core/tree.ts";
import type { AgentAssignment } from "../../../engine/agents/assignment.ts";
import { openCheckingVoter } from "../../../engine/agents/examining/checking-voter.ts";
import type { ExaminedWork } from "../../../engine/agents/examining/examined-work.ts";
import type { KnownRow, Prober } from "../../../engine/agents/examining/probe-tool.ts";
import { changedRowText } from "../../../engine/agents/examining/version-diffs.ts";
import { factsAbout } from "../../../engine/agents/examining/voter.ts";
import { selectDistinct } from "../../check/engine/check.ts";
import type { CheckContext } from "../../check/engine/context.ts";
import type { CheckRuling, Judged, SeenDifference } from "../../check/engine/observe.ts";
import { observeProbe } from "../../check/engine/probes.ts";
import { failsNow, usesNewOption } from "../../check/engine/regressions-and-causes.ts";
import { askInCheck } from "../prompts.ts";
import { limitationNote } from "../report/words.ts";
import { patchOf } from "./admit.ts";
import { versionOf } from "./correction.ts";
import {
  hear,
  holdElection,
  openExaminedWork,
  showClaim,
  showDecisions,
  sidesOf,
  votingRulesOf,
  type Heard,
} from "./examined-patches.ts";

/** Agents judge no more differences than these. Fixed rules judge the others. */
const shownMax = 60;

/** What the election of a check has come to so far. */
interface Sitting {
  readonly heard: Heard;
  readonly known: readonly KnownRow[];
  readonly seen: SeenDifference[];
  /** The number of compared calls, by their script. */
  readonly observed: Map<string, number>;
  /** How many voters had each difference before them. */
  readonly readers: Map<SeenDifference, number>;
  /** Their objections are all regressions. */
  readonly votes: Vote[];
  readonly faults: Objection[];
}

/** How agents see a call, and cite it. */
const inputOf = ({ call }: SeenDifference): string =>
  clipText(call.replace(/\s*\n\s*/gu, " "), 300);

const rowOf = (one: SeenDifference): KnownRow => ({
  ...one,
  input: inputOf(one),
  setup: one.setup ? [one.setup] : [],
});

function openSitting(context: CheckContext, known: readonly SeenDifference[]): Sitting {
  const heard = { context, code: withChanges(context.base.tree, context.changes.others) };
  const empty = { observed: new Map(), readers: new Map(), votes: [], faults: [] };
  return { heard, known: known.map(rowOf), seen: [...known], ...empty };
}

/** Adds the differences of an agent's script, and counts the lines that it compares. */
async function observe(probe: Probe, { heard, known, seen, observed }: Sitting): Promise<void> {
  if (observed.has(probe.script) || known.some((one) => one.probe === probe)) return;
  const own = await observeProbe(probe, { ...heard.context, ...sidesOf(heard) });
  observed.set(probe.script, own.calls);
  seen.push(...selectDistinct([...seen, ...own.seen]).filter((one) => !seen.includes(one)));
}

/** The index of the difference that a claim is about; -1 if its call shows none. */
function differenceOf({ call }: Claim, { seen }: Sitting): number {
  if (call === null) return -1;
  const names = [call.input, pasteableRow(call.input, call.script).call].map(callKey);
  return seen.findIndex(
    (one) =>
      (one.after === call.result || one.probe.script === call.script) &&
      [one.call, one.label, inputOf(one)].some((name) => names.includes(callKey(name))),
  );
}

const uncomparedIn = ({ coverage }: CheckContext): string =>
  clipText(coverage.sum()?.uncompared.map(unreachedText).join("\n") ?? "", 1500);

async function castVote(task: TaskOf<"vote">, sitting: Sitting): Promise<Answer> {
  const { heard, seen, votes, faults, readers } = sitting;
  const { context } = heard;
  const disputed = votes.flatMap(({ objections }) =>
    objections.flatMap((one) => seen[differenceOf(one, sitting)] ?? []),
  );
  const shown = selectDistinct(
    [...new Set([...disputed, ...selectDistinct(seen)])].slice(0, shownMax),
  );
  const usual = openExaminedWork(context, [heard], shown.map(rowOf));
  const prober = usual.openProber([]);
  const observeAll = async (calls: readonly { readonly script: string }[]) => {
    for (const { script } of calls) await observe(prober.probeOf(script), sitting);
  };
  const probe: Prober["probe"] = async (...given) => {
    const result = await prober.probe(...given);
    await observeAll(prober.memory.probes);
    const left = !result.hasFailed && !context.issue && uncomparedIn(context);
    return left ? { ...result, text: `${result.text}\n# Lines not compared yet\n${left}` } : result;
  };
  const rows = shown.map((one) =>
    changedRowText({ ...one, input: inputOf(one), today: one.before }),
  );
  const facts: readonly Section[] = [
    ["what the calls rely on", clipText(sharedSetupText(shown.map(rowOf)), 6000)],
    ["calls that now give something else", rows.join("\n")],
    ["changed lines that no compared call has run", uncomparedIn(context)],
    [
      "faults that are reported already; repeat one only if it should be `as today`",
      faults.map(claimLine).join("\n"),
    ],
  ];
  const work: ExaminedWork = {
    ...usual,
    sections: (versions) => [...usual.sections(versions), ...facts],
    openProber: () => ({ ...prober, probe }),
  };
  const [examines, before] = [votes.length === 0, seen.length];
  const assignment = checkVoterAssignment(task, work, { examines, hasIssue: !!context.issue });
  const given = await hear(assignment, context, [heard], examines);
  await observeAll(prober.memory.probes);
  if (given.kind !== "vote") return given;
  await observeAll(
    [...given.objections, ...(given.accepted ?? [])].flatMap(({ call }) => call ?? []),
  );
  for (const one of [...shown, ...seen.slice(before)])
    readers.set(one, (readers.get(one) ?? 0) + 1);
  return recordVote(given, sitting);
}

/** Only regressions count against a change. Its other faults are reported. */
function recordVote(given: Vote, sitting: Sitting): Vote {
  const { heard, seen, faults, votes } = sitting;
  const { issue, doubts } = heard.context;
  const objections: Objection[] = [];
  for (const one of given.objections) {
    const own = seen[differenceOf(one, sitting)];
    if (own && issue && usesNewOption(heard.context)(own)) faults.push(one);
    else if (own && (one.isRegression || !issue || stopsWorking(own.before, own.after)))
      objections.push(one);
    else if (one.isRegression)
      doubts.push(`An agent objects, and no vote could be held on it: ${claimLine(one)}.`);
    else if (issue && one.call) faults.push(one);
  }
  votes.push({ ...given, objections });
  return { ...given, objections };
}

/** One agent alone never accepts a new kind of failure of a call that returned. */
function isReadEnough(one: SeenDifference, { readers }: Sitting): boolean {
  const kindOf = ({ after }: SeenDifference): string => after.slice(0, 40);
  const isKnown = [...readers].some(([other, times]) => times > 1 && kindOf(other) === kindOf(one));
  return readers.has(one) && (isKnown || !stopsWorking(one.before, one.after));
}

async function holdVotes(sitting: Sitting) {
  const { heard, seen, faults } = sitting;
  const { context } = heard;
  const patch = versionOf({ context, solution: patchOf(context.changes.others, context) });
  const rules = votingRulesOf(context.settings);
  let more = 0;
  function decide(election: Election): ReturnType<typeof decideUnchanged> {
    // Effort follows evidence: with nothing to judge, the examiner's word is enough.
    const hasMatter =
      seen.length + faults.length > 0 || (context.issue && patch.lines > smallFixLinesMax);
    const rule = {
      lead: hasMatter ? rules.rule.lead + more : 1,
      capVotes: rules.rule.capVotes + more,
    };
    const outcome = decideUnchanged(election, patch, { ...rules, rule });
    const isUnread = seen.some(
      (one) => stopsWorking(one.before, one.after) && !isReadEnough(one, sitting),
    );
    if (outcome.kind !== "approved" || more > 0 || !isUnread) return outcome;
    more = 1;
    return decide(election);
  }
  const { outcome } = await holdElection(decide, (task) => {
    assert(task.role === "vote", "nobody corrects the patch of a check");
    return castVote(task, sitting);
  });
  if (outcome.kind === "blocked")
    context.doubts.push(`The model came to no verdict: ${outcome.cause}.`);
  return outcome.kind;
}

/** After another set-up, the same call may show another point. */
const isSamePoint = (a: Claim, b: Claim): boolean =>
  isSameClaim(a, b) && a.call?.result === b.call?.result;

/** @returns what the check reports, and what a correction starts from. */
export async function judgeByVotes(context: CheckContext, known: readonly SeenDifference[]) {
  const sitting = openSitting(context, known);
  const outcome = await holdVotes(sitting);
  const { heard, seen, votes, observed } = sitting;
  const work = openExaminedWork(context, [heard], seen.map(rowOf));
  const faults = sitting.faults.filter(
    (one, i, all) => all.findIndex((it) => isSamePoint(one, it)) === i,
  );
  const shown = faults.map(async (one) => ({
    ...(await showClaim(one, work)),
    should: redactShapes(one.should),
  }));
  const decisions = (votes[0]?.decisions ?? []).filter(
    (one) => !faults.some((it) => isSamePoint(one, it)),
  );
  const limitations = distinctSentences(votes.flatMap((one) => one.limitations ?? []));
  context.notes.push(...limitations.map(limitationNote));
  const rulings = rulingsOf(sitting, outcome);
  const judged: Judged = {
    calls: [...observed.values()].reduce((sum, calls) => sum + calls, 0),
    seen,
    rulings,
    ...(context.issue &&
      votes[0] && {
        faults: await Promise.all(shown),
        decisions: await showDecisions(decisions, work),
      }),
  };
  const regressions = seen.flatMap((one, i): Objection[] => {
    const { kind, reason: says = "" } =
      rulings.find(({ about }) => about.includes(i)) ?? one.byRule ?? {};
    const { input, setup, probe } = rowOf(one);
    const call = { input, setup, script: probe.script, result: one.after };
    return kind === "regression"
      ? [{ says, quote: "", call, should: one.before, isRegression: true }]
      : [];
  });
  return { judged, found: { objections: [...regressions, ...faults], known: seen.map(rowOf) } };
}

function rulingsOf(
  sitting: Sitting,
  outcome: "approved" | "refused" | "blocked",
): readonly CheckRuling[] {
  const { seen, votes, faults } = sitting;
  const left = new Set(seen.keys());
  const leaveToRules = (which: (one: SeenDifference) => boolean): void =>
    seen.forEach((one, i) => which(one) && left.delete(i));
  const ruleOn = (claim: Claim, kind: CheckRuling["kind"]): readonly CheckRuling[] => {
    const index = differenceOf(claim, sitting);
    const own = seen[index];
    if (!own || !left.delete(index)) return [];
    // Calls that now fail with the same error are one finding.
    const gathers = kind === "regression" && failsNow(own);
    const alike = [...left].filter(
      (i) => gathers && seen[i]?.after === own.after && left.delete(i),
    );
    return [{ kind, about: [index, ...alike], reason: claim.says }];
  };
  if (outcome === "blocked") leaveToRules(({ byRule }) => byRule?.kind === "regression");
  // An objection that did not prevail is still shown to people.
  const objected = [
    ...votes
      .flatMap(({ objections }) => objections)
      .flatMap((one) => ruleOn(one, outcome === "refused" ? "regression" : "difference")),
    ...faults.flatMap((one) => ruleOn(one, "difference")),
  ];
  leaveToRules((one) => outcome === "blocked" || !isReadEnough(one, sitting));
  const accepted = votes
    .flatMap((one) => one.accepted ?? [])
    .flatMap((one) => ruleOn(one, one.kind));
  // After an objection, silence on a call may only mean that it has the same cause.
  if (outcome === "refused") leaveToRules(failsNow);
  const reason = objected[0] ? "No agent objected to this call by itself." : "No agent objected.";
  return [...objected, ...accepted, { kind: "asked", about: [...left], reason }];
}

/** A voter in a check, who may change nothing: it approves, or objects with a call. */
function checkVoterAssignment(
  task: TaskOf<"vote">,
  context: ExaminedWork,
  terms: Parameters<typeof askInCheck>[3],
): AgentAssignment {
  const { patch } = task;
  const prober = context.openProber([patch]);
  const sections = [...context.sections([patch]), ...factsAbout(patch, context)];
  const asked = askInCheck(sections, task, prober.harness, terms);
  return openCheckingVoter(task, asked, { ...context, prober });
}
