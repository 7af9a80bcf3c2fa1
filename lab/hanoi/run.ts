// One election a move, by the product's tally and stop rule, with every vote in the journal.
import { statSync } from "node:fs";
import {
  castVote,
  emptyTally,
  standingOfTally,
} from "../../src/core/election/tally-and-margins.ts";
import { stepOdds } from "../odds/step.ts";
import { pFull } from "../odds/whole-run.ts";
import { hash } from "../simulate/random.ts";
import {
  openSegment,
  pollOf,
  segmentId,
  stepsPerSegment,
  type Segment,
  type Store,
} from "./journal.ts";
import {
  chance,
  goalOf,
  readClass,
  readWinner,
  startOf,
  stepsOf,
  voteOn,
  type Situation,
  type Vote,
} from "./puzzle.ts";

export interface HanoiOptions {
  readonly disks: number;
  readonly p: number;
  readonly k: number;
  readonly seed: number;
}

export interface HanoiReport {
  readonly steps: number;
  readonly errors: number;
  readonly votes: number;
  readonly seconds: number;
  readonly stepsPerSecond: number;
  readonly votesPerSecond: number;
  readonly bytesPerVote: number | null;
  /** The most memory that the process ever held, in MiB. */
  readonly rssMb: number;
  readonly limitStepsPerSecond: number;
  readonly ratio: number;
  /** Steps that an earlier process had journalled already. */
  readonly resumedSteps: number;
}

/** Runs to the goal, from the newest segment that the journal has. Throws OutsideError. */
export async function runHanoi(
  o: HanoiOptions,
  journal: Store,
  file: string | null,
): Promise<HanoiReport> {
  const began = performance.now();
  const sums = { steps: 0, errors: 0, votes: 0 };
  const total = stepsOf(o.disks);
  const [known, live] = [new Set(journal.all()), journal.live()];
  let index = 0;
  while (known.has(segmentId(o.disks, index + 1))) index += 1;
  let resumedSteps = index * stepsPerSegment;
  let situation: Situation | null = { previous: 0, state: startOf(o.disks) };
  for (; situation !== null && index * stepsPerSegment < total; index += 1) {
    const id = segmentId(o.disks, index);
    const segment = openSegment(journal, id, { situation, seed: `${o.seed}.${index}`, k: o.k });
    const moves = Math.min(stepsPerSegment, total - index * stepsPerSegment);
    // One that has ended is read only for where it leads.
    const ended = known.has(id) && !live.includes(id);
    if (ended) resumedSteps += moves;
    situation = play(o, segment, moves, ended ? { ...sums } : sums);
    if (situation !== null) journal.end(id);
    await journal.flush();
  }
  const seconds = (performance.now() - began) / 1000;
  const atGoal = situation?.state === goalOf(o.disks);
  const rssMb = process.resourceUsage().maxRSS / 1024;
  const limit = limitStepsPerSecond(o, Math.min(total, 262_143));
  const stepsPerSecond = sums.steps / seconds;
  return {
    steps: sums.steps,
    errors: atGoal ? sums.errors : Math.max(1, sums.errors),
    votes: sums.votes,
    seconds,
    stepsPerSecond,
    votesPerSecond: sums.votes / seconds,
    bytesPerVote: file === null || known.size > 0 ? null : sizeOf(file) / sums.votes,
    rssMb,
    limitStepsPerSecond: limit,
    ratio: stepsPerSecond / limit,
    resumedSteps,
  };
}

/** What the model says of the whole run: 1 − p_full, the chance that some step goes wrong. */
export const failureOdds = (o: HanoiOptions): number =>
  1 - pFull(stepOdds(o.p, { unanimous: o.k, lead: o.k }).wrong, stepsOf(o.disks));

const sizeOf = (file: string): number =>
  [file, `${file}-wal`].reduce(
    (sum, f) => sum + (statSync(f, { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

/** Adds a segment's moves to the sums. @returns where they lead; null where one had no winner. */
function play(
  o: HanoiOptions,
  segment: Segment,
  moves: number,
  sums: Record<"steps" | "errors" | "votes", number>,
): Situation | null {
  let { situation } = segment;
  for (let step = 0; step < moves; step += 1) {
    const prompt = JSON.stringify(situation);
    const { winner, drawn } = elect(o, segment, step, prompt);
    if (drawn.length > 0) segment.append(step, drawn);
    sums.votes += drawn.length;
    if (winner === undefined) return null;
    sums.steps += 1;
    if (winner !== voteOn(prompt, 0, true).text) sums.errors += 1;
    situation = readWinner(winner);
  }
  return situation;
}

/** The paper's rule, first to be ahead by k. A vote that is stored is not drawn again. */
function elect(o: HanoiOptions, { k, seed, stored }: Segment, step: number, prompt: string) {
  const rule = { unanimous: k, lead: k, capVotes: 500, samplesMax: 1000, strataMin: 1 };
  const known = stored.get(step) ?? [];
  const drawn: Vote[] = [];
  const poll = pollOf(step);
  const textOf = (name: string) =>
    [...known, ...drawn].find((one) => one.class === name && one.text)?.text;
  function draw(n: number): Vote {
    const luck = chance(o.seed, hash(`${seed}:${poll.unit * 1009 + poll.step}:${n}`));
    const vote = voteOn(prompt, n, luck < o.p);
    drawn.push(textOf(vote.class) ? { n, class: vote.class } : vote);
    return vote;
  }
  let tally = emptyTally;
  for (let n = 0; ; n += 1) {
    const vote = known.find((one) => one.n === n) ?? draw(n);
    tally = castVote(tally, n, 0, { kind: "valid", class: readClass(vote) });
    const now = standingOfTally(tally, rule);
    if (now.kind === "open") continue;
    return { winner: now.kind === "elected" ? textOf(now.class) : undefined, drawn };
  }
}

/**
 * Steps per second of a plain loop in memory with the same JSON answers: no tally and no
 * journal. The ratio to it says what durability and generality cost.
 */
function limitStepsPerSecond(o: HanoiOptions, steps: number): number {
  const began = performance.now();
  let situation = { previous: 0, state: startOf(o.disks) };
  for (let step = 0; step < steps; step += 1) {
    const prompt = JSON.stringify(situation);
    const votes = new Map<string, number>();
    let winner: string | null = null;
    for (let n = 0; winner === null; n += 1) {
      const right = chance(o.seed, step * 64 + n) < o.p;
      const vote = voteOn(prompt, n, right);
      const count = (votes.get(vote.text) ?? 0) + 1;
      votes.set(vote.text, count);
      const rival = Math.max(0, ...[...votes].filter(([t]) => t !== vote.text).map(([, c]) => c));
      if (count - rival >= o.k) winner = vote.text;
    }
    situation = readWinner(winner);
  }
  return (steps * 1000) / (performance.now() - began);
}
