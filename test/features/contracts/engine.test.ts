// What becomes of contracts that cannot run, with a sandbox that gives prepared results.
import { describe, expect, it } from "vitest";
import { contractQuestion } from "../../../src/core/election/breaches.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import type { RunSandbox } from "../../../src/engine/verification/sandbox.ts";
import { testVerdict } from "../../../src/engine/verification/suite-run.ts";
import { checkAllContracts, startContracts } from "../../../src/features/contracts/engine.ts";
import { contractResultMark } from "../../../src/features/contracts/model/job.ts";
import { treeOf } from "../../core/patch/trees.ts";
import {
  briefed,
  briefOf,
  fold,
  line,
  maintainer,
  planOf,
  plus,
  requirement,
  sandboxed,
  startedWith,
  unit,
} from "../../core/run/facts.ts";
import { agents } from "../../engine/agents/workplace.ts";
import { contracted, contractOf, roundText } from "./facts.ts";

const tree = treeOf({ "src/round.mjs": "export const round = Math.round;\n" });
const holds = { kind: "holds", library: "Hypothesis 6", seed: 1, tried: 9 };
const notRun = (cause: string) => ({ kind: "not run", cause, because: `A fault of ${cause}.` });

/** Gives one result for each `time` of a job. */
function giving(...results: readonly object[]) {
  const seen = { forgotten: false, jobs: 0 };
  const unused = () => Promise.reject(new Error("only contracts run"));
  const sandbox: RunSandbox = {
    tests: unused,
    prove: unused,
    async command(_job, time) {
      seen.jobs += 1;
      const output = `${contractResultMark}${JSON.stringify(results[time - 1])}`;
      return { kind: "finished", code: 0, output, ms: 0 };
    },
    shell: () => Promise.reject(new Error("unused")),
    generate: () => Promise.reject(new Error("unused")),
    release: () => Promise.resolve(),
    forget: () => void (seen.forgotten = true),
  };
  return { sandbox, seen };
}

describe("an outage of the library's registry", () => {
  it("is tried again", async () => {
    const { sandbox } = giving(notRun("registry"), holds);
    expect((await checkAllContracts(sandbox, tree, [contracted])).held).toHaveLength(1);
  });

  it("that lasts fails the action, and not the code", async () => {
    const { sandbox, seen } = giving(notRun("registry"), notRun("registry"));
    await expect(checkAllContracts(sandbox, tree, [contracted])).rejects.toThrow(OutsideError);
    expect(seen.forgotten).toBe(true);
  });
});

describe("a person's contract", () => {
  const plan = planOf({ ...unit("u1"), requirements: ["R1"] });
  const brief = briefed(briefOf(plan, [requirement("R1")]));
  const edit = { kind: "contractEdited", at: 0, by: maintainer, requirement: "R1" } as const;
  const having = (text: string) =>
    plus(fold(startedWith({ ...sandboxed, mode: "plan" }), brief), {
      ...edit,
      contract: contractOf(text),
    });
  const task = { role: "code", round: 0, n: 0, refused: [], scripts: [] } as const;
  const sample = (run: Run, result: object) =>
    agents.sample(
      { kind: "sample", unit: 0, attempt: 1, onto: line, task },
      { run, tree, sandbox: giving(result).sandbox },
      () => Promise.reject(new Error("a model was asked")),
    );

  it("with a typo becomes a question before a model is asked, once", async () => {
    const run = having(roundText);
    const answer = await sample(run, notRun("contract"));
    assert(answer.kind === "spoiled", "there is no code");
    const question = contractQuestion([answer], answer.cause, false)?.text ?? "";
    expect(question).toContain("A fault of contract.");
    const kept = { ...run, answeredQuestions: [{ by: "maintainer", question, answer: "Keep it" }] };
    await expect(sample(kept, notRun("contract"))).rejects.toThrow("a model was asked");
  });

  it("about a file that no unit writes is refused too", async () => {
    const answer = await sample(having(roundText.replace("src/", "scr/")), holds);
    expect(answer).toMatchObject({ breaches: [{ problem: "There is no file scr/round.mjs." }] });
  });

  it("that can run lets agents work", async () => {
    await expect(sample(having(roundText), holds)).rejects.toThrow("a model was asked");
  });
});

it.each([
  ["passed", "the contract of R1"],
  ["failed", "the tests"],
] as const)(
  "runs a contract beside tests that end as %s, and blames %s",
  async (verdict, cause) => {
    const { sandbox, seen } = giving(notRun("load"));
    const withContracts = startContracts(sandbox, tree, [contracted]);
    expect(seen.jobs).toBe(1);
    expect(await withContracts(testVerdict(verdict, "the tests", 3))).toMatchObject({
      verdict: "failed",
      because: expect.stringContaining(cause),
    });
  },
);
