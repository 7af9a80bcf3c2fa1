// The paper's million-step run: Towers of Hanoi with a simulated model, one move a step.
import type { ClassId } from "../../src/core/election/tally-and-margins.ts";
import { assert } from "../../src/core/kernel.ts";
import { hash } from "../simulate/random.ts";

/** The peg (0 to 2) of each disk, smallest first: "000" is three disks on the first peg. */
type Pegs = string;

/** What a microagent is told: the strategy is in the system prompt, this is the situation. */
export interface Situation {
  /** Disk of the move before, from 1; 0 before the first move. */
  readonly previous: number;
  readonly state: Pegs;
}

/** Only the first vote of a class needs to carry its text. */
export interface Vote {
  readonly n: number;
  readonly class: string;
  readonly text?: string | undefined;
}

/** The situation in a prompt or a journal. */
export const readSituation = (json: string): Situation => JSON.parse(json) as Situation;

/** The class of a vote as a tally takes it. */
export const readClass = (vote: Vote): ClassId => vote.class as ClassId;

export const startOf = (disks: number): Pegs => "0".repeat(disks);
export const goalOf = (disks: number): Pegs => "2".repeat(disks);
export const stepsOf = (disks: number): number => 2 ** disks - 1;

/**
 * The answer that the strategy asks for: smallest disk cyclically, then the only other legal
 * move.
 */
export function rightAnswer({ previous, state }: Situation): string {
  if (previous !== 1) {
    const from = Number(state[0]);
    const to = (from + (state.length % 2 === 0 ? 1 : 2)) % 3;
    return answer(1, from, to, state);
  }
  const [disk, from, to] = otherMove(state);
  return answer(disk, from, to, state);
}

/** Smallest movable disk that is not disk 1, and where it may go. */
function otherMove(state: Pegs): [number, number, number] {
  const small = state.charCodeAt(0) - 48;
  const a = (small + 1) % 3;
  const b = (small + 2) % 3;
  const topA = state.indexOf(String(a));
  const topB = state.indexOf(String(b));
  const useA = topB === -1 || (topA !== -1 && topA < topB);
  return useA ? [topA + 1, a, b] : [topB + 1, b, a];
}

function answer(disk: number, from: number, to: number, state: Pegs): string {
  const next = state.slice(0, disk - 1) + String(to) + state.slice(disk);
  return `{"move":[${disk},${from},${to}],"next_state":"${next}"}`;
}

/** A wrong answer that looks right: disk 1 goes to the other peg. All wrong ones collide. */
export function wrongAnswer({ previous, state }: Situation): string {
  const from = Number(state[0]);
  const right = (from + (state.length % 2 === 0 ? 1 : 2)) % 3;
  return answer(1, from, previous === 1 ? right : 3 - from - right, state);
}

/** The vote of the simulated model on a situation in JSON. */
export function voteOn(
  prompt: string,
  n: number,
  right: boolean,
): Vote & { readonly text: string } {
  const situation = readSituation(prompt);
  const text = readAnswer(right ? rightAnswer(situation) : wrongAnswer(situation));
  assert(text !== null, "the simulated model keeps to the form");
  return { n, class: (hash(text) >>> 0).toString(36), text };
}

/**
 * A uniform number from two integers (a mixing hash; no state, so that a crash changes
 * nothing).
 */
export function chance(seed: number, n: number): number {
  let h = Math.imul(seed ^ 0x9e3779b9, 0x85ebca6b) ^ n;
  h = Math.imul(h ^ (h >>> 16), 0x21f0aaad);
  h = Math.imul(h ^ (h >>> 15), 0x735a2d97);
  return ((h ^ (h >>> 15)) >>> 0) / 4294967296;
}

/** Strict: the exact two keys with well-formed values, as a winner's text; otherwise null. */
export function readAnswer(text: string): string | null {
  let read: unknown;
  try {
    read = JSON.parse(text);
  } catch {
    return null;
  }
  if (typeof read !== "object" || read === null || !("move" in read) || !("next_state" in read)) {
    return null;
  }
  if (!Array.isArray(read.move) || typeof read.next_state !== "string") return null;
  return `${String(read.move)}>${read.next_state}`;
}

/** A winner's text, "disk,from,to>state". */
export function readWinner(text: string): Situation {
  const [move, state] = text.split(">");
  assert(move !== undefined && state !== undefined, "a winner is a move and a state");
  return { previous: Number(move.slice(0, move.indexOf(","))), state };
}
