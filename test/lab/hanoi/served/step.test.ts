// The towers, the prompt and the red flags of the step that a served model is asked for.
import { expect, it } from "vitest";
import {
  ballotOf,
  checkedBallotOf,
  isRightUnflagged,
} from "../../../../lab/hanoi/served/ballot.ts";
import { promptFor, questionText } from "../../../../lab/hanoi/served/prompt.ts";
import { moved, stepsUpTo } from "../../../../lab/hanoi/served/step.ts";
import { assert } from "../../../../src/core/kernel.ts";
import { messagesOf } from "../../../../src/engine/budget/tokens.ts";

const steps = [...stepsUpTo(6)];

it("moves each tower to another peg in 2^N − 1 steps", () => {
  const towers = [...Map.groupBy(steps, (step) => step.disks).values()];
  expect(towers.map((one) => one.length)).toEqual([7, 15, 31, 63]);
  expect(towers.slice(0, 2).map((one) => one.at(-1)?.right.next)).toEqual([
    [[], [3, 2, 1], []],
    [[], [], [4, 3, 2, 1]],
  ]);
});

it.each([
  ["a covered disk", [3, 0, 2]],
  ["onto a smaller disk", [2, 0, 1]],
  ["onto its own peg", [1, 1, 1]],
  ["from an empty peg", [1, 2, 0]],
] as const)("the rules forbid moving %s", (_, move) => {
  expect(moved([[3, 2], [1], []], move)).toBeNull();
});

it("varies only the last message, and has no measured step among its examples", () => {
  const fixed = messagesOf(promptFor({ previous: null, state: [] })).slice(0, -1);
  for (const step of steps) {
    const messages = messagesOf(promptFor(step));
    expect(messages).toEqual([...fixed, { role: "user", content: questionText(step) }]);
    expect(JSON.stringify(fixed)).not.toContain(JSON.stringify(step.state));
  }
});

const right = "move = [1,0,1]\nnext_state = [[3,2],[1],[]]";

// The text; how it ended; its flag; its flag with the rule check; whether it is right unflagged.
it.each([
  [`Disk 1 moves.\n${right}\n`, "stop", null, null, true],
  ["move = [1, 0, 1]\nnext_state = [[3, 2], [1], []]", "stop", null, null, true],
  ["move = [1,0,2]\nnext_state = [[3,2],[],[1]]", "stop", null, null, false],
  ["move = [3,0,1]\nnext_state = [[2,1],[3],[]]", "stop", null, "rules", false],
  ["move = [1,0,1]\nnext_state = [[3,2],[],[1]]", "stop", null, "rules", false],
  [right, "length", "length", "length", true],
  [right, "filter", "form", "form", true],
  [`${right}\nDone.`, "stop", "form", "rules", true],
  ["move = [1,0,3]\nnext_state = [[3,2],[1],[]]", "stop", "form", "rules", false],
  ["move = [1,0,1]\nnext_state = [[3,2],[1]]", "stop", "form", "rules", false],
  ["move = [1,0,1]\nnext_state = [[3,2],[2],[]]", "stop", "form", "rules", false],
  ["move = [1,0,1]\nnext_state = [[3,2],[1],[4]]", "stop", "form", "rules", false],
  ["move = [1,0,1\nnext_state = [[3,2],[1],[]]", "stop", "form", "rules", false],
  ["", "stop", "form", "rules", false],
] as const)("reads %j, ended by %s", (text, finish, flag, checked, isRight) => {
  const [step] = steps;
  assert(step !== undefined, "a tower has a first step");
  const kept = { disks: 3, step: 1, n: 0, seconds: 0, finish, text };
  const ballot = (name: string | null) => (name ? { flags: [name] } : { kind: "valid" });
  expect(ballotOf(kept, step)).toMatchObject(ballot(flag));
  expect(checkedBallotOf(kept, step)).toMatchObject(ballot(checked));
  expect(isRightUnflagged(kept, step)).toBe(isRight);
});
