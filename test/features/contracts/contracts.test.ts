// Contracts in the life of a run: people's edits, whom they bind, the question, and the reports.
import { describe, expect, it } from "vitest";
import { parseCommands } from "../../../src/core/command/parse.ts";
import { assert } from "../../../src/core/kernel.ts";
import { commandRefusalOf } from "../../../src/core/report/command-replies.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { explainRun } from "../../../src/core/report/why.ts";
import { questionOf } from "../../../src/core/run/question.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { childView } from "../../../src/features/child-runs/report.ts";
import { contractsText } from "../../../src/features/contracts/report.ts";
import { withChildContracts } from "../../../src/features/contracts/run/edits.ts";
import {
  breachesCaughtIn,
  contractKey,
  contractsOf,
  requirementForChild,
} from "../../../src/features/contracts/run/record.ts";
import {
  described,
  answered,
  briefed,
  briefOf,
  commit,
  elect,
  fold,
  line,
  maintainer,
  merged,
  next,
  opened,
  planOf,
  plus,
  pulled,
  pushed,
  readyUnit,
  requirement,
  sandboxed,
  spoiled,
  startedWith,
  stateOf,
  unit,
  verified,
  votes,
} from "../../core/run/facts.ts";
import { breach, contracted, contractOf, refusedBy, roundText } from "./facts.ts";

const meeting = (id: string, ...requirements: string[]) => ({ ...unit(id), requirements });
const plan = planOf(meeting("u1", "R1", "R2"));
const asked = [contracted, requirement("R2")];
const waiting = fold(startedWith({ ...sandboxed, mode: "plan" }), briefed(briefOf(plan, asked)));
const working = opened(plan, sandboxed, asked);
const poll = { unit: 0, attempt: 1 };
const refusals = (one = breach()) =>
  [0, 1, 2, 3].map((n) => answered(poll, "code", n, refusedBy(one)));
const asking = plus(working, refusals());
const narrower = roundText.replace("-40", "1");

/** The run after a comment, and the reply if it is refused. */
function commented(run: Run, comment: string): { run: Run; reply: string | null } {
  const parsed = parseCommands(comment)[0] ?? ({ kind: "none" } as const);
  assert(parsed.kind === "command", "the comment has a command");
  const effect = parsed.command.effect(parsed.args, { at: 1, by: maintainer });
  if (effect.kind === "misused") return { run, reply: effect.problem };
  assert(effect.kind === "tell", "the command records an event");
  const event = effect.event.kind === "chosen" ? { ...effect.event, unit: 0 } : effect.event;
  return { run: plus(run, event), reply: commandRefusalOf(run, event) };
}

describe("before the approval", () => {
  it("the plan shows a contract so that it can be copied into a comment", () => {
    const [, shown] = /Contract:\n([^]*?```\n[^]*?```)/u.exec(statusComment(waiting)) ?? [];
    const { run } = commented(waiting, `/quorum contract R2\n${shown}`);
    expect(run.requirements[1]?.contract).toEqual(contracted.contract);
    expect(statusComment(run)).toContain("maintainer added the contract of R2");
  });

  it.each([
    `/quorum contract R1\n${narrower}`,
    `/quorum contract r1: ${narrower}`.replaceAll("\n", "\r\n"),
    `Hm.\n/quorum contract 1\nOnly positive ones:\n\`\`\`yaml\n${narrower}\n\`\`\`\nThanks!`,
  ])("a person changes it: %j", (comment) => {
    expect(commented(waiting, comment).run.requirements[0]?.contract).toEqual(contractOf(narrower));
  });

  it("a person removes it", () => {
    const { run } = commented(waiting, "/quorum contract R1 remove");
    expect(run.requirements[0]).not.toHaveProperty("contract");
    expect(run.phase.kind).toBe("approval");
  });

  it.each([
    ["R1", "it needs the id of a requirement"],
    [roundText, "it needs the id of a requirement"],
    ["R7 remove", "there is no requirement R7. The plan has R1, R2"],
    ["R2 remove", "R2 has no contract"],
    [`R1\n${roundText.replace("ensures", "ensurs")}`, /Line 4: .*Start it with `ensures:`/u],
    [`R1\n${roundText.replace(".mjs", ".go")}`, "not supported for src/round.go"],
    ["R1\n@everyone <img> #12", /^[^@<#]*(?:&#x\w+;[^@<#]*|<\/?code>[^@<#]*)*$/u],
  ])("a mistake is named and changes nothing: %j", (args, reply) => {
    const done = commented(waiting, `/quorum contract ${args}`);
    expect(done.reply?.replaceAll("&#", "&")).toMatch(reply);
    expect(done.run.requirements).toEqual(waiting.requirements);
  });

  it("a run without a sandbox takes none", () => {
    const run = fold(startedWith({ mode: "plan" }), briefed(plan));
    expect(commented(run, `/quorum contract R1\n${roundText}`).reply).toContain("need a sandbox");
  });
});

describe("after the approval", () => {
  it("a contract is frozen while agents work", () => {
    const { run, reply } = commented(working, "/quorum contract R1 remove");
    expect(reply).toContain("frozen with the approval");
    expect(run.requirements).toEqual(working.requirements);
  });

  it("it binds the last unit of its requirement and all later ones", () => {
    const three = planOf(meeting("u1", "R1"), meeting("u2", "R1"), meeting("u3", "R2"));
    const bound = (run: Run) => [0, 1, 2].map((i) => contractsOf(run, i).length);
    const land = (run: Run, i: number) =>
      plus(run, readyUnit(i, commit("a")), merged(i, commit("a"), commit("1")));
    const run = { ...opened(three, {}, asked), requirements: asked, plan: three };
    expect(bound(run)).toEqual([0, 0, 0]);
    expect(requirementForChild(run, 0, contracted)).not.toHaveProperty("contract");
    expect(bound(land(run, 0))).toEqual([0, 1, 0]);
    expect(bound(land(land(run, 0), 1))).toEqual([1, 1, 1]);
    expect(bound({ ...run, requirements: [{ ...contracted, kind: "stays" }] })).toEqual([1, 1, 0]);
  });
});

describe("a pushed unit is verified again", () => {
  const result = { kind: "holds", library: "fast-check 4.10.2", seed: 1, tried: 81 } as const;
  const contracts = { held: [{ contract: contractKey(contracted), result }] };
  const held = verified(0, "passed", { contracts });
  const due = (run: Run) =>
    next(described(run), 0).flatMap((one) => ("unit" in one && one.unit === 0 ? one.kind : []));

  it("if it comes from a child run, which may not have had the contract", () => {
    const part = planOf({ ...meeting("u1", "R1", "R2"), child: true });
    const before = opened(part, sandboxed, asked);
    const of = { at: 0, ...poll };
    const view = { ...childView(working), standing: "done", head: commit("a"), pull: 100 } as const;
    const run = plus(
      before,
      { kind: "childNamed", ...of, issue: 8, promised: { microUsd: 0, tokens: 0 } },
      { kind: "childStarted", ...of, run: working.started.run, base: line },
      { kind: "childSeen", ...of, view },
    );
    expect(due(run)).toEqual(["verify"]);
    expect(due(plus(run, held))).toContain("pollPull");
  });

  it("if its contract was changed for another unit", () => {
    const run = plus(working, elect(0), held, pushed(0, commit("a")), pulled(0));
    expect(due(run)).toContain("pollPull");
    const requirements = [{ ...contracted, contract: contractOf(narrower) }];
    expect(due({ ...run, requirements })).toEqual(["verify"]);
  });
});

describe("when no answer meets a contract", () => {
  it("a person is asked with the counter-example, and no new brief is made", () => {
    const run = plus(opened(plan, { ...sandboxed, vote: { replan: true } }, asked), refusals());
    expect(questionOf(run)?.question.text).toContain("`round(-0.5)` gives `-0`");
    expect(statusComment(run)).toContain("Remove the contract");
  });

  it("the question says so if it could not run", () => {
    const run = plus(working, refusals(breach({ ran: false, problem: "There is no file." })));
    expect(questionOf(run)?.question.text).toContain("could not be run: There is no");
    expect(breachesCaughtIn(run, 0)).toEqual([]);
  });

  it("it is not blamed for answers that fail otherwise", () => {
    const others = [1, 2, 3].map((n) => answered(poll, "code", n, spoiled()));
    const run = plus(working, answered(poll, "code", 0, refusedBy()), others);
    expect(stateOf(run, 0).phase).toMatchObject({ kind: "blocked", question: null });
  });

  it.each([
    ["choose A", contracted.contract],
    ["choose Mind negative numbers.", contracted.contract],
    ["choose B", undefined],
    [`choose\n${narrower}`, contractOf(narrower)],
    [`contract R1\n${narrower}`, contractOf(narrower)],
    ["contract R1 remove", undefined],
  ])("%j starts only that unit again", (command, contract) => {
    const { run, reply } = commented(asking, `/quorum ${command}`);
    expect(reply).toBeNull();
    expect(run.requirements.map((one) => one.contract)).toEqual([contract, undefined]);
    expect(stateOf(run, 0)).toMatchObject({ attempt: 2, phase: { kind: "voting" } });
    // What a wrong contract refused was not caught.
    expect(breachesCaughtIn(run, 0).length > 0).toBe(contract === contracted.contract);
  });

  it("a new contract with a mistake leaves the question open", () => {
    const { run, reply } = commented(asking, "/quorum choose function: src/round.mjs#round");
    expect(reply).toContain("The contract has no input");
    expect(questionOf(run)).toEqual(questionOf(asking));
  });

  it("a parent takes over what was decided in its child run", () => {
    const given = {
      run: working.started.run,
      issue: 6,
      unit: "u1",
      title: "",
      depth: 1,
      base: "main",
      taken: [],
    };
    const started = { ...asking.started, parent: { ...given, requirements: asked } };
    expect(childView({ ...asking, started })).not.toHaveProperty("contracts");
    const view = childView(commented({ ...asking, started }, "/quorum choose B").run);
    const parent = withChildContracts(working, { kind: "childSeen", at: 0, ...poll, view });
    expect(contractsOf(parent, 0)).toEqual([]);
  });
});

describe("the report", () => {
  const result = { kind: "holds", library: "fast-check 4.10.2", seed: 1, tried: 81 } as const;
  const checked = verified(0, "passed", {
    contracts: { held: [{ contract: contractKey(contracted), result }] },
  });
  const elected = plus(working, elect(0));

  it("says what was tried, and claims nothing before a verification", () => {
    const run = plus(elected, checked);
    const body = fullEvidence(run, 0);
    expect(body).toContain("Held for 81 inputs (fast-check 4.10.2, seed 1).");
    expect(body).not.toMatch(/\bpro(?:ved|of)/iu);
    expect(fullEvidence(elected, 0)).toContain("Not verified yet.");
  });

  it("shows a terminal, which has no plan, what the contract says", () => {
    expect(contractsText(plus(elected, checked)).join().split("\n").slice(1)).toEqual([
      "- R1 on round: Held for 81 inputs (fast-check 4.10.2, seed 1).",
      ...roundText.split("\n").map((line) => `    ${line}`),
    ]);
  });

  it("counts the refused answers that tests had passed", () => {
    const breaches = [breach(), breach({ key: "subtle" }), breach({ passedTests: false })];
    const [first, ...rest] = elect(0);
    assert(first?.kind === "answered" && first.sample.answer.kind === "code", "code comes first");
    const answer = { ...first.sample.answer, breaches };
    const events = [{ ...first, sample: { ...first.sample, answer } }, ...rest];
    const run = plus(working, events, checked);
    expect(explainRun(run, 0)).toContain(
      "Contracts refused 2 answers that had passed the existing",
    );
    expect(explainRun(plus(working, votes(0, ["a"])), 0)).not.toContain("Contracts");
  });
});
