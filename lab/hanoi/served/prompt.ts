// What the model is asked. Only the last message varies, so that a server can cache the rest.
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { solve, type Answer, type Question } from "./step.ts";

const system = `You make one move in Towers of Hanoi. The state lists pegs 0, 1 and 2, each from \
bottom to top. Disk 1 is the smallest. Only the last disk of a list can move, and never onto a \
smaller disk. A move is [disk, from peg, to peg].
If the previous move did not move disk 1, move disk 1 one peg clockwise (0 to 1, 1 to 2, 2 to 0).
If the previous move moved disk 1, make the only legal move that does not move disk 1.
Answer with three lines: a reason, move and next_state.`;

/** The largest disk is on the peg that it never visits, so no tower has one of these steps. */
// prettier-ignore
const examples: readonly [Question, ...Question[]] = [
  { previous: null, state: [[2, 1], [], [3]] },
  { previous: [1, 0, 1], state: [[3, 2], [4, 1], []] },
  { previous: [2, 0, 2], state: [[3], [4, 1], [2]] },
  { previous: [1, 1, 2], state: [[3], [4], [2, 1]] },
  { previous: [3, 0, 1], state: [[], [4, 3], [2, 1]] },
  { previous: [1, 2, 0], state: [[4, 1], [3], [5, 2]] },
];

const list = (value: unknown): string => JSON.stringify(value);

export const questionText = ({ previous, state }: Question): string =>
  `previous_move = ${previous ? list(previous) : "none"}\nstate = ${list(state)}`;

export const answerText = ({ move, next }: Answer): string =>
  `move = ${list(move)}\nnext_state = ${list(next)}`;

function workedText(example: Question): string {
  const { previous, state } = example;
  const answer = solve(example);
  const [disk, from, to] = answer.move;
  const last = previous ? `Disk ${previous[0]}` : "No disk";
  const moves = `disk ${disk} moves from ${list(state[from])} to ${list(state[to])}`;
  return `${last} moved last, so ${moves}.\n${answerText(answer)}`;
}

/** The output limit is the red flag for length: a right answer takes well under it. */
export function promptFor(question: Question): Prompt {
  return {
    about: { task: { role: "tests", round: 0, n: 0 }, unit: null, part: null, tree: new Map() },
    system,
    user: questionText(examples[0]),
    turns: examples.map((example, i) => ({
      reply: workedText(example),
      feedback: questionText(examples[i + 1] ?? question),
    })),
    outputTokensMax: 60 + 6 * question.state.flat().length,
  };
}
