// A limitation that any agent states reaches the pull request and the terminal.
import { expect, it } from "vitest";
import { emptyElection, type Solution } from "../../../src/core/election/election.ts";
import { winnerFrom } from "../../../src/core/election/winner.ts";
import { assert } from "../../../src/core/kernel.ts";
import { readClaims } from "../../../src/core/prompts/examine.ts";
import { readLimitations } from "../../../src/core/prompts/limitations.ts";
import { withFinal } from "../../../src/core/pull-request/state.ts";
import { finalPull, unitPull } from "../../../src/core/report/pull-request.ts";
import { endingText } from "../../../src/cli/ending.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { electedPhase, winnerOf } from "../../../src/core/run/unit/state.ts";
import { finished, told } from "../report/story.ts";
import {
  ask,
  coding,
  examining,
  patchOf,
  right,
  swap,
  votingOn,
  workplace,
} from "../../engine/agents/workplace.ts";
import { eventsOf } from "../../golden/golden.ts";

const winnerOfPatch = (patch: Solution) =>
  winnerFrom(emptyElection, { patch, findings: [] }, { observes: false });

it.each([
  ["limitation: No weeks.", ["No days.", "No weeks."]],
  ["**Limitations:**\n- No weeks.\n- no days\n- choice: other", ["No days.", "No weeks."]],
  ["limitation: none", ["No days."]],
  ["lifted: `no days`", []],
  ["lifted:", ["No days."]],
  ["@@ a.yml append\nlimitation: of the file", ["No days."]],
])("reads %j", (body, expected) => {
  expect(readLimitations(body, ["No days."]).limitations).toEqual(expected);
});

it("gives a limitation's quote to no claim", () => {
  const { claims } = readClaims("fault: Wrong.\ncall: f()\nlimitation: No weeks.\nquote: weeks");
  expect(claims).toMatchObject([{ call: "f()", quote: "" }]);
});

it("gathers those of the solver, the examiner and a voter in the winner", async () => {
  const answerOf = async (task: Parameters<typeof ask>[1], reply: string) =>
    (await ask(workplace(), task, `ANSWER\n${reply}`)).answer;
  const solved = await answerOf(
    coding,
    `limitation: No days.\nlimitation: No weeks.\n${swap(right)}`,
  );
  assert(solved.kind === "code", "the solution counts");
  const patch = await answerOf(examining(solved), "lifted: No days.\nlimitation: No months.");
  assert(patch.kind === "code", "the examination counts");
  const answer = await answerOf(votingOn(patch), "approve\nlimitation: No years.");
  assert(answer.kind === "code", "the vote counts");
  expect(winnerOfPatch(answer).limitations).toEqual(["No weeks.", "No months.", "No years."]);
});

it("passes a solver's doubts through the examiner to the voters", async () => {
  const { answer: solved } = await ask(
    workplace(),
    coding,
    `ANSWER\ndoubts: NaN.\ndoubts: Minus zero.\n${swap(right)}`,
  );
  assert(solved.kind === "code", "the solution counts");
  const { answer: patch } = await ask(workplace(), examining(solved), "ANSWER as it is");
  assert(patch.kind === "code", "the examination counts");
  const { seen } = await ask(workplace(), votingOn(patch), "ANSWER\napprove");
  expect(seen[0]).toContain("doubts: NaN. Minus zero.");
});

it("shows them unfolded in both pull requests, and in the terminal", () => {
  const run = eventsOf("limitations").reduce<Run | null>(
    (before, one) => evolve(before, one),
    null,
  );
  assert(run !== null, "the journal has events");
  const place = { repo: "r", git: "g", journal: "j", seed: "1", folder: "f", kept: true };
  for (const text of [unitPull(run, 0).body, finalPull(run).body, endingText(run, place)]) {
    expect(text.split("<details")[0]).toMatch(/Limits:?\s+- Weeks are still refused\.\n/u);
  }
});

it("lets a later commit lift an earlier limitation", async () => {
  const [place, done] = [workplace(), told(finished)];
  const [[first], [own]] = [done.units, place.run.units];
  const won = winnerOf(first);
  assert(first !== undefined && own !== undefined && won !== null, "a unit is elected");
  const limited = {
    ...first,
    phase: electedPhase({ ...won, limitations: ["No days.", "No weeks."] }),
  };
  const run = withFinal(
    { ...place.run, units: [own, limited] },
    { amendments: { from: 0, attempts: 0 } },
  );
  const reply = `ANSWER\nlifted: No days.\n${swap(right)}`;
  const { answer, prompts } = await ask({ ...place, run }, coding, reply);
  expect(prompts[0]?.user).toContain("limitation: No days.");
  assert(answer.kind === "code", "the correction counts");
  const phase = electedPhase(winnerOfPatch(answer));
  const { body } = finalPull({
    ...done,
    final: { ...done.final, amendments: { from: 1, attempts: 0 } },
    units: [limited, { ...first, phase }],
  });
  expect(body).toMatch(/### Limits\n\n- No weeks\.\n\n/u);
});

it("gives them to a voter as leads, who can lift one", async () => {
  const patch = { ...patchOf(swap(right)), limitations: ["No weeks."] };
  const reply = "ANSWER\napprove\nlifted: No weeks.";
  const { answer, prompts } = await ask(workplace(), votingOn(patch), reply);
  expect(prompts[0]?.user).toMatch(/^<limitations.*\nNo weeks\.\n<\//mu);
  expect(answer).toMatchObject({ limitations: [], examination: { isCorrected: false } });
});

const later = { ...patchOf(swap(right)), summary: "Apply the answers." };

it.each([
  ["what your edit changes", examining(later)],
  ["the whole commit", votingOn(later)],
])("asks an agent of a later commit for a summary of %s", async (asked, task) => {
  const place = workplace();
  const run = withFinal(place.run, { amendments: { from: 0, attempts: 0 } });
  const { prompts } = await ask({ ...place, run }, task, "ANSWER as it is");
  expect(JSON.stringify(prompts[0])).toContain(asked);
});
