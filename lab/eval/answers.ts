// Simulated samples for the election of a unit, in the forms that its rules read.
import type { Answer, Patch, Suite, Task } from "../../src/core/election/election.ts";
import { assert } from "../../src/core/kernel.ts";
import { reviewOf } from "../../src/engine/agents/examining/voter.ts";
import { draft, tried, writeTests, type Agent } from "./agent.ts";
import type { Proposal } from "./ballots.ts";
import { examine } from "./examining.ts";
import type { Results } from "./world.ts";

/** What each patch does or expects, by its key. The rules never see it. */
export type Truth = Map<string, Results>;

/** What the patch with this key does; asserts that it was written. */
export function truthOf(truth: Truth, key: string): Results {
  const results = truth.get(key);
  assert(results !== undefined, `no simulated agent wrote ${key}`);
  return results;
}

/** An agent's answer to a task of a unit's election; new patches are added to `truth`. */
export function answerTo(task: Task, agent: Agent, brief: Proposal, truth: Truth): Answer {
  const patch = (key: string, results: Results): Patch => {
    truth.set(key, results);
    const lines = agent.random.between(5, 50);
    return { key, edits: [], diff: key, lines, flags: [], warned: [] };
  };
  const suite = (): Suite => {
    const tests = writeTests(agent);
    const cases = Object.keys(tests);
    return { kind: "tests", red: true, cases, ...patch(`${task.role} tests ${task.n}`, tests) };
  };
  switch (task.role) {
    case "tests":
      return suite();
    case "code": {
      if (brief.omitsOutdated) {
        agent.replies();
        return failed("an outdated test fails");
      }
      const code = tried(agent, draft(agent));
      if (!code) return failed("a test fails");
      const tests = task.withTests && { suite: suite() };
      return { kind: "code", ...patch(code.key, code.results), ...tests };
    }
    default: {
      assert(task.role === "examine" || task.role === "vote", `${task.role} is no role here`);
      const review = task.role === "vote" ? reviewOf(task) : task;
      const examined = examine(review, agent, (key) => truthOf(truth, key), task.role === "vote");
      if (!examined) return failed("a test fails");
      truth.set(examined.patch.key, examined.results);
      return { ...examined.patch, kind: "code" };
    }
  }
}

const failed = (cause: string): Answer => ({ kind: "spoiled", flag: "check", cause });
