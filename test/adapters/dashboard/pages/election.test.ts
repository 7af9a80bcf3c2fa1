// The page of an election shows its solutions, each examination, and the votes.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../../src/core/config/settings.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { play, type World } from "../../../core/election/world.ts";
import { claim, decision, fault, having, objects } from "../../../core/run/answers.ts";
import {
  briefed,
  journalOf,
  branchOpened,
  planOf,
  startedWith,
  unit,
} from "../../../core/run/facts.ts";
import { add, stage } from "../stage.ts";

/** @param arrived how many of the election's samples the journal has. */
function pageOf(world: World, arrived = Infinity) {
  const samples = play(world).election.samples.slice(0, arrived);
  const steps = journalOf([
    startedWith({ vote: defaultConfig.vote }),
    ...briefed(planOf(unit("u1"))),
    branchOpened,
    ...samples.map((sample): Event => ({ kind: "answered", at: 0, unit: 0, attempt: 1, sample })),
  ]);
  const { journal, get } = stage();
  const run = add(
    journal,
    steps.map(([event]) => event),
  );
  run.play();
  return get(`${run.path}/u1-1`);
}

it("follows an election through a voter's correction", async () => {
  const decisions = [decision("Zero stays.", { others: ["It throws."], isDisputed: true })];
  const world = { code: ["crash", "wrong"], repair: "new", found: { decisions } };
  expect((await pageOf(world, 2)).text).toMatch(
    /Waiting for 1 examination.* Version crash Written/,
  );
  const { text } = await pageOf(world);
  expect(text).toMatch(
    /Elected 1–0 .* A lead of 2 1 after .* A Version crash Taken .* B Version wrong Written/,
  );
  expect(text).toMatch(/First examination Left as it is .* Vote 1 Changed .* Corrected fault/);
  expect(text).toContain("Disputed decision: Zero stays. f(0) gives 0. b: It throws.");
  expect(text).toContain("Vote 2 Approves Red flags");
});

it("shows an objection that its voter could not correct, until another has", async () => {
  const answer: World["answer"] = ({ role, n }) =>
    role === "vote" && n === 0 ? objects("Odd.") : undefined;
  const { text } = await pageOf({ code: ["crash"], repair: "new", answer });
  expect(text).toMatch(/Vote 1 Objects No longer counts.* f\(0\) gives 0; expected 1\./);
});

it("does not call a patch elected that lost its vote", async () => {
  const { text } = await pageOf({ code: ["crash"] });
  expect(text).toMatch(/has a known fault.* Fault, not corrected: It gives crash/);
  expect(text).not.toMatch(/Elected|No longer counts/);
});

it("says why a small fix has no votes", async () => {
  expect((await pageOf({ code: ["new"] })).text).toMatch(
    /Elected without a vote.* Written by 2 agents.* needs none/,
  );
});

it("shows the revision after a maintainer's answer", async () => {
  const { journal, get } = stage();
  const run = add(journal, "overruled");
  run.play();
  expect((await get(`${run.path}/u3-1`)).text).toMatch(/None was needed.* Changed .* Approves/);
});

it("keeps the words of agents and the results of calls as text", async () => {
  const evil = "<img src=x>\u202e";
  const found = {
    findings: [
      ...having("rare", [{ ...claim(`${evil}.`), call: null }]),
      ...having("corrected", [{ ...fault(evil, evil, evil), before: evil, quote: evil }]),
    ],
    decisions: [decision(evil, { others: [evil] })],
  };
  const { body, text } = await pageOf({ code: ["new"], found });
  expect(text.match(/<img src=x>/g)).toHaveLength(8);
  expect(body).not.toMatch(/<img|\u202e/);
});
