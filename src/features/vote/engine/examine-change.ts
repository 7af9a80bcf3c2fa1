// A check with a model: the election on one patch that nobody may change, and then, if it is asked
// for, the one that corrects it.
import type { Probe } from "../../../core/comparison/changed-and-slow-calls.ts";
import { unreachedText } from "../../../core/comparison/coverage.ts";
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { callKey } from "../../../core/comparison/pasteable-calls.ts";
import { pasteableRow } from "../../../core/comparison/row-code.ts";
import { decideUnchanged, smallFixLinesMax } from "../../../core/election/decide.ts";
import type { Answer, Election, TaskOf } from "../../../core/election/election.ts";
import {
  claimLine,
  distinctClaims,
  isSameClaim,
  type Claim,
  type Objection,
  type Vote,
} from "../../../core/election/examination.ts";
import { hasLostVote } from "../../../core/election/winner.ts";
import { assert } from "../../../core/kernel.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { withChanges } from "../../../core/tree.ts";
import type { Hearing } from "../../../engine/agents/hearing.ts";
import type { KnownRow, Prober } from "../../../engine/agents/prober.ts";
import { changedRowText } from "../../../engine/agents/version-diffs.ts";
import { voterAssignment } from "../../../engine/agents/voter.ts";
import { checkChange, selectDistinct } from "../../check/engine/check.ts";
import type { CheckContext, CheckedChange, CheckMeans } from "../../check/engine/context.ts";
import type { CheckRuling, Judge, SeenDifference } from "../../check/engine/observe.ts";
import { observeProbe } from "../../check/engine/probes.ts";
import { failsNow } from "../../check/engine/regressions-and-causes.ts";
import type { CheckResult } from "../../check/model.ts";
import type { HeldVote } from "../model/result.ts";
import { askInCheck } from "../prompts.ts";
import { openAdmission, patchOf, type Contender } from "./admit.ts";
import { versionOf } from "./correction.ts";
import { electAmong, fixOf } from "./election.ts";
import {
  hear,
  holdElection,
  openHearing,
  showClaim,
  showDecisions,
  sidesOf,
  votingRulesOf,
} from "./hearing.ts";

/** Agents judge no more differences than these. Fixed rules judge the others. */
const shownMax = 60;

/** What the election of a check has come to so far. */
interface Sitting {
  readonly heard: Pick<Contender, "context" | "code">;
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

/** Throws OutsideError where the model or the sandbox fails. */
export async function examineChange(
  change: CheckedChange,
  means: CheckMeans,
  mayFix = false,
): Promise<CheckResult & Pick<HeldVote, "commits">> {
  const found = { objections: [] as readonly Objection[], known: [] as readonly KnownRow[] };
  const judge: Judge = async (context, known) => {
    const sitting = openSitting(context, known);
    const { objections, ...judged } = await judgeByVotes(sitting);
    Object.assign(found, { objections, known: sitting.seen.map(rowOf) });
    return judged;
  };
  const result = await checkChange(change, means, means.agent ? judge : undefined);
  const { agent } = means;
  if (!mayFix || !agent) return result;
  const without = (why: string) => ({
    ...result,
    notes: [...result.notes, `No fix is offered: ${why}.`],
  });
  if (found.objections.length + result.brokenTests.length === 0)
    return without("no fault is confirmed");
  const entrant = { name: "the change", tree: change.head, isForeign: !change.trustsManifests };
  const fixer = { ...agent, call: (name: string) => agent.call(`fix: ${name}`) };
  const admit = openAdmission(change, [entrant], { ...means, agent: fixer }, false);
  const own = await admit(entrant);
  if (!("solution" in own)) return without(own.because);
  const elected = await electAmong({ versions: [own], admit, found });
  if (elected.kind === "blocked") return without(elected.cause);
  const { objections } = elected.won;
  const offered = fixOf(elected);
  if (!offered)
    return without(hasLostVote(elected.won) ? "none won its vote" : "the examiner changed nothing");
  const { commits, ...fix } = offered;
  const left = objections.map((one) => `The fix leaves this: ${one}`);
  return { ...result, fix, commits, notes: [...result.notes, ...left] };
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
  const usual = openHearing(context, [heard], shown.map(rowOf));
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
    [
      "what the calls rely on",
      clipText([...new Set(shown.map(({ setup }) => setup))].join("\n"), 6000),
    ],
    ["calls that now give something else", rows.join("\n")],
    ["changed lines that no compared call has run", uncomparedIn(context)],
    ["faults that are reported already; do not repeat them", faults.map(claimLine).join("\n")],
  ];
  const hearing: Hearing = {
    ...usual,
    sections: (versions) => [...usual.sections(versions), ...facts],
    openProber: () => ({ ...prober, probe }),
  };
  const [examines, before] = [votes.length === 0, seen.length];
  const assignment = voterAssignment(task, hearing, askInCheck(examines, !!context.issue));
  const given = await hear(assignment, context, [heard], examines);
  await observeAll(prober.memory.probes);
  if (given.kind !== "vote") return given;
  await observeAll(
    [...given.objections, ...(given.accepted ?? [])].flatMap(({ call }) => call ?? []),
  );
  for (const one of [...shown, ...seen.slice(before)])
    readers.set(one, (readers.get(one) ?? 0) + 1);
  const isRegression = (one: Objection): boolean => {
    const own = seen[differenceOf(one, sitting)];
    return !!own && (one.isRegression || !context.issue || stopsWorking(own.before, own.after));
  };
  if (context.issue)
    faults.push(...given.objections.filter((one) => one.call && !isRegression(one)));
  const vote = { ...given, objections: given.objections.filter(isRegression) };
  votes.push(vote);
  return vote;
}

async function judgeByVotes(sitting: Sitting) {
  const { heard, seen, votes, observed } = sitting;
  const { context } = heard;
  const patch = versionOf({ context, solution: patchOf(context.changes.others, context) });
  const rules = votingRulesOf(context.settings);
  function decide(election: Election) {
    // Effort follows evidence: with nothing to judge, the examiner's word is enough.
    const hasMatter =
      seen.length + sitting.faults.length > 0 || (context.issue && patch.lines > smallFixLinesMax);
    return decideUnchanged(
      election,
      patch,
      hasMatter ? rules : { ...rules, rule: { lead: 1, capVotes: 1 } },
    );
  }
  const { outcome } = await holdElection(decide, (task) => {
    assert(task.role === "vote", "nobody corrects the patch of a check");
    return castVote(task, sitting);
  });
  if (outcome.kind === "blocked")
    context.doubts.push(`The model came to no verdict: ${outcome.cause}.`);
  const hearing = openHearing(context, [heard], seen.map(rowOf));
  const faults = distinctClaims(sitting.faults);
  const shown = faults.map(async (one) => ({
    ...(await showClaim(one, hearing)),
    should: redactShapes(one.should),
  }));
  const regressions =
    outcome.kind === "refused" ? votes.flatMap(({ objections }) => objections) : [];
  const decisions = (votes[0]?.decisions ?? []).filter(
    (one) => !faults.some((it) => isSameClaim(one, it)),
  );
  return {
    calls: [...observed.values()].reduce((sum, calls) => sum + calls, 0),
    seen,
    rulings: outcome.kind === "blocked" ? [] : rulingsOf(sitting, outcome.kind === "refused"),
    objections: distinctClaims([...regressions, ...faults]),
    ...(context.issue &&
      votes[0] && {
        faults: await Promise.all(shown),
        decisions: await showDecisions(decisions, hearing),
      }),
  };
}

function rulingsOf(sitting: Sitting, isRefused: boolean): readonly CheckRuling[] {
  const { seen, votes, readers, faults } = sitting;
  const left = new Set(seen.keys());
  const ruleOn = (claim: Claim, kind: CheckRuling["kind"]): readonly CheckRuling[] => {
    const index = differenceOf(claim, sitting);
    return left.delete(index) ? [{ kind, about: [index], reason: claim.says }] : [];
  };
  // An objection that is outvoted is still shown to people.
  const objected = votes
    .flatMap(({ objections }) => objections)
    .flatMap((one) => ruleOn(one, isRefused ? "regression" : "difference"));
  for (const [i, one] of seen.entries()) {
    // One agent alone never accepts that a call which returned now fails.
    const needed = stopsWorking(one.before, one.after) ? 2 : 1;
    if ((readers.get(one) ?? 0) < needed) left.delete(i);
  }
  const accepted = votes
    .flatMap((one) => one.accepted ?? [])
    .flatMap((one) => ruleOn(one, one.kind));
  // After an objection, silence on a call may only mean that it has the same cause.
  const reason =
    isRefused || faults[0] ? "No agent objected to this call by itself." : "No agent objected.";
  const rest = [...left].filter((i) => !isRefused || !seen[i] || !failsNow(seen[i]));
  return [...objected, ...accepted, { kind: "asked", about: rest, reason }];
}
