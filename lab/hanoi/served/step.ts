// The paper's step on three lists: the rules, the strategy, and the steps of a tower in order.
import { assert } from "../../../src/core/kernel.ts";

/** The disk, from 1 for the smallest; the peg that it leaves; the peg that it goes to. */
type Move = readonly [disk: number, from: number, to: number];

/** Three pegs, each with its disks from bottom to top. */
type State = readonly (readonly number[])[];

export interface Answer {
  readonly move: Move;
  readonly next: State;
}

export interface Question {
  readonly previous: Move | null;
  readonly state: State;
}

export interface Step extends Question {
  readonly disks: number;
  /** From 1 in each tower. */
  readonly number: number;
  readonly right: Answer;
}

/** @returns the state after a move, or null if the rules forbid it. */
export function moved(state: State, [disk, from, to]: Move): State | null {
  const target = state[to];
  if (state[from]?.at(-1) !== disk || !target || (target.at(-1) ?? Infinity) <= disk) return null;
  return state.map((peg, i) => (i === from ? peg.slice(0, -1) : i === to ? [...peg, disk] : peg));
}

/**
 * The paper's strategy: disk 1 goes one peg clockwise, then comes the only other legal move. A
 * tower with an even number of disks ends on peg 2, and one with an odd number on peg 1.
 */
export function solve({ previous, state }: Question): Answer {
  const small = state.findIndex((peg) => peg.includes(1));
  const [a, b] = [(small + 1) % 3, (small + 2) % 3];
  const top = (peg: number): number => state[peg]?.at(-1) ?? Infinity;
  const other: Move = top(a) < top(b) ? [top(a), a, b] : [top(b), b, a];
  const move: Move = previous?.[0] === 1 ? other : [1, small, a];
  const next = moved(state, move);
  assert(next !== null, "the strategy makes legal moves");
  return { move, next };
}

/** All steps of the towers from 3 disks up to `disksMax`, each from the right state. */
export function* stepsUpTo(disksMax: number): Generator<Step> {
  for (let disks = Math.min(3, disksMax); disks <= disksMax; disks += 1) {
    const tower = Array.from({ length: disks }, (_, i) => disks - i);
    let question: Question = { previous: null, state: [tower, [], []] };
    for (let number = 1; number < 2 ** disks; number += 1) {
      const right = solve(question);
      yield { ...question, disks, number, right };
      question = { previous: right.move, state: right.next };
    }
  }
}
