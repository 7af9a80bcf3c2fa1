// Voters who correct a patch, and the checks that each correction is seen, recorded and delivered.
// The checks count the journal's answers themselves, and use none of the election's rules.
import type { DrawnSample, Solution } from "../../src/core/election/election.ts";
import { correctedIn } from "../../src/core/election/findings.ts";
import type { Claim } from "../../src/core/election/examination.ts";
import { hasLostVote, type Winner } from "../../src/core/election/outcome.ts";
import type { Sha } from "../../src/core/kernel.ts";
import type { Edit } from "../../src/core/patch/edit.ts";
import { keyOf } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { electionPhaseOf } from "../../src/core/run/unit/state.ts";
import { textAt } from "../../src/core/tree.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { isRight } from "./behaviour.ts";
import type { Hub } from "./hub.ts";
import { random } from "./random.ts";

interface World {
  readonly seed: number;
  flag(what: string): void;
}

/** In every nineteenth world, most voters find a fault. */
const findingChanceOf = (seed: number): number => (seed % 19 === 7 ? 0.8 : 0.12);

/** The same agents, whose voters also find faults that solvers and examiner could not see. */
export const withSearchingVoters = (agents: Agents, world: World): Agents => ({
  ...agents,
  async sample(action, place, call) {
    const [{ task, unit }, { run }] = [action, place];
    if (task.role !== "vote" || unit === null) return agents.sample(action, place, call);
    if (!hasLastCorrection(task.patch, run, unit))
      world.flag(`a voter of ${run.started.run} was shown a patch without its last correction`);
    const answer = await agents.sample(action, place, call);
    if (answer.kind === "code") return { ...withDecisionsRunAgain(answer), kind: "code" };
    const chance = random(`${world.seed}/${run.started.run}/${keyOf(action)}`);
    const approves = answer.kind === "vote" && answer.objections.length === 0;
    if (
      task.onlyChecks ||
      !approves ||
      !isRight(task.patch.key) ||
      !chance.chance(findingChanceOf(world.seed))
    )
      return answer;
    return { ...correct(task.patch, task.n, chance.chance(0.4)), kind: "code" };
  },
});

/** Quorum runs each decision's call on a corrected patch. The old result would undo the fault. */
function withDecisionsRunAgain(patch: Solution): Solution {
  const { examination } = patch;
  if (!examination) return patch;
  const decisions = examination.decisions.map((one) => {
    const fault = correctedIn(examination).find(({ call }) => call?.input === one.call?.input);
    return fault && one.call?.result === fault.before ? { ...one, call: fault.call } : one;
  });
  return { ...patch, examination: { ...examination, decisions } };
}

/** Exchanges the two right words, so that the tree shows whether it has the correction. */
function correct(patch: Solution, n: number, isRare: boolean): Solution {
  const { key: before, examination } = patch;
  if (!examination) return patch;
  const key = before === "right" ? "reworded" : "right";
  const edits = patch.edits.map((edit): Edit => {
    if (writtenBy(edit) !== before) return edit;
    if (edit.kind === "create") return { ...edit, text: key };
    return edit.kind === "replace" ? { ...edit, new: key } : edit;
  });
  const call = { input: `say(${n})`, setup: [], script: "probe", result: key };
  const fault = { says: `Case ${n} is missed.`, quote: "right", call, before };
  const findings = [{ ...fault, ...(isRare && { isRare }), status: "corrected" } as const];
  const corrected = { ...examination, taken: before, isCorrected: true, findings };
  return { ...patch, key, edits, diff: `+${key}`, examination: corrected };
}

const writtenBy = (edit: Edit): string | null =>
  edit.kind === "create" ? edit.text : edit.kind === "replace" ? edit.new : null;

const areSame = (a: readonly Edit[], b: readonly Edit[]): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

export const isOfCorrector = ({ role, round }: DrawnSample): boolean =>
  role === "examine" && round > 0;

const isOfVote = (sample: DrawnSample): boolean => sample.role === "vote" || isOfCorrector(sample);

export const isCorrection = (sample: DrawnSample): boolean =>
  isOfVote(sample) &&
  sample.answer.kind === "code" &&
  sample.answer.examination?.isCorrected === true;

/** At default settings, one voter who finds nothing ends the vote after a fault. */
const leadAfterFault = ({ rule, started }: Run): number =>
  started.config.vote.repeatLead || rule.lead > 2 || (started.config.vote.ballots ?? 0) > 1
    ? rule.lead
    : 1;

function hasLastCorrection(patch: Solution, run: Run, unit: number): boolean {
  const phase = electionPhaseOf(run.units[unit]);
  const last = phase?.kind === "voting" && phase.election.samples.findLast(isCorrection);
  return !last || last.answer.kind !== "code" || areSame(last.answer.edits, patch.edits);
}

/** @param votes the usable ones of its election, in their order. */
function faultsOfWinner(won: Winner, votes: readonly DrawnSample[], lead: number): string[] {
  const faultsIn = ({ answer }: DrawnSample) =>
    answer.kind === "code" ? correctedIn(answer.examination) : [];
  const objects = ({ answer }: DrawnSample) => answer.kind === "vote" && !!answer.objections[0];
  const last = votes.findLastIndex(isCorrection);
  const patch = votes[last]?.answer;
  const restart = votes.findLastIndex((one) => faultsIn(one).some(({ isRare }) => !isRare));
  const ahead = votes
    .slice(restart + 1)
    .filter(({ role }) => role === "vote")
    .reduce((sum, one) => sum + (objects(one) ? -1 : 1), 0);
  // An objection can become a decision that people see, if a later voter accepts that.
  const isDecided = ({ call }: Claim): boolean =>
    votes.at(-1)?.role === "vote" &&
    !votes.slice(-1).some(objects) &&
    (won.examined?.decisions ?? []).some((one) => one.call?.input === call?.input);
  const staysOpen = ({ answer }: DrawnSample) =>
    answer.kind === "vote" && !answer.objections.every(isDecided);
  const recorded = correctedIn(won.examined).map(({ call }) => call?.input);
  const isHeld = hasLostVote(won);
  const faults = {
    "lacks the last correction of its voters":
      patch?.kind === "code" &&
      !(areSame(won.code, patch.edits) && areSame(won.tests, patch.suite?.edits ?? [])),
    "has a last correction that nobody else has checked":
      last >= 0 && last === votes.length - 1 && !isHeld,
    "lacks its lead since the last ordinary fault": restart >= 0 && ahead < lead && !isHeld,
    "does not name a fault that a voter corrected": votes
      .flatMap(faultsIn)
      .some(({ call }) => !recorded.includes(call?.input)),
    "hides a voter's objection":
      votes.slice(last + 1).some(staysOpen) && !(isHeld && won.objections.length > 0),
  };
  return Object.entries(faults).flatMap(([what, is]) => (is ? what : []));
}

function isDelivered(hub: Hub, head: Sha, { code, tests }: Winner): boolean {
  const tree = hub.commits.get(head)?.tree ?? new Map();
  return [...code, ...tests].every((edit) => textAt(tree, edit.path) === writtenBy(edit));
}

/** Each winner is what its voters left, and each push has its unit's latest winner. */
export function lostCorrections(run: Run, events: readonly Event[], hub: Hub): readonly string[] {
  const found: string[] = [];
  const [votes, winners] = [new Map<string, DrawnSample[]>(), new Map<number, Winner>()];
  for (const event of events) {
    if (event.kind === "answered" && isOfVote(event.sample)) {
      const election = `${event.unit}/${event.attempt}`;
      if (event.sample.answer.kind !== "spoiled")
        votes.set(election, [...(votes.get(election) ?? []), event.sample]);
    } else if (event.kind === "decided" && event.of === "code") {
      const { unit, attempt, outcome } = event;
      if (outcome.kind !== "elected") continue;
      winners.set(unit, outcome.won);
      const faults = faultsOfWinner(
        outcome.won,
        votes.get(`${unit}/${attempt}`) ?? [],
        leadAfterFault(run),
      );
      found.push(...faults.map((what) => `a winner of ${run.started.run} ${what}`));
    } else if (event.kind === "manualCommitsRead") winners.delete(event.unit);
    else if ((event.kind === "pushed" || event.kind === "finalPushed") && event.unit !== null) {
      const won = winners.get(event.unit);
      if (won && !isDelivered(hub, event.head, won))
        found.push(`${run.started.run} pushed another patch than unit ${event.unit} elected`);
    }
  }
  return found;
}
