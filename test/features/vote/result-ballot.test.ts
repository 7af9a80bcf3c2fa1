// What a ballot on the results of candidates is shown, and what becomes of its answer.
import { describe, expect, it } from "vitest";
import type { Finding, TaskOf } from "../../../src/core/election/election.ts";
import { openResultBallot } from "../../../src/features/vote/engine/result-ballot.ts";
import { patch } from "../../core/run/answers.ts";
import { patchOf, right, swap, workplace } from "../../engine/agents/workplace.ts";

const versions = ["a", "b"].map((key) => patch(key));
const keys = versions.map(({ key }) => key);

const result = (input: string, today: string, after: string, script = 1): Finding => {
  const row = { row: input, script, input, today, result: after };
  return { kind: "result", id: `${input} ${after}`, versions: keys, required: true, ...row };
};
const review = (...findings: readonly Finding[]) =>
  ({ role: "review", round: 0, n: 0, versions, suites: [], scripts: [], findings }) as const;

const base = workplace({ files: { "src/old.mjs": "export const f = ({ digits }) => 1;" } }).tree;
const issue = "Add the option `halfMode` beside `digits`.";

function cast(task: TaskOf<"review">, ...replies: readonly string[]) {
  const ballot = openResultBallot(task, [], { base, issue });
  const checked = replies.map((body) => ballot.check({ kind: "answer", body, mode: null }));
  return {
    answer: checked.at(-1)?.answer,
    told: checked.flatMap(({ feedback }) => feedback?.problem ?? []),
    seen: ballot.asked.sections.flat().join("\n"),
  };
}

describe("a ballot", () => {
  it("judges a call once, however scripts spell it", () => {
    const task = review(result('f("a", 1)', "1", "2", 0), result("f('a',1)", "1", "2"));
    const { answer, seen } = cast(task, "breaks: 1 - it worked");
    expect(seen).not.toContain("f('a',1)");
    expect(answer).toEqual({
      kind: "review",
      marks: task.findings.map(({ id }) => ({ finding: id, verdict: "breaks", why: "it worked" })),
    });
  });

  it("cannot call a result as today asked for, and marks side effects on what works", () => {
    const task = review(
      result("a()", "1", "1"),
      result("b()", "1", "2"),
      result("c()", "throws E", "2"),
    );
    const { answer } = cast(task, "asked: 1\nfine: 2 3");
    expect(answer).toEqual({
      kind: "review",
      marks: [
        { finding: "a() 1", verdict: "fine", why: "" },
        { finding: "b() 2", verdict: "fine", why: "", isSideEffect: true },
        { finding: "c() 2", verdict: "fine", why: "" },
      ],
    });
  });

  it("takes a wrong result of a new option for a miss, and of no other", () => {
    const task = {
      ...review(result("f({ halfMode: 1 })", "1", "2"), result("f({ digits: 1 })", "1", "2")),
      versions: [{ ...patchOf(swap(right)), diff: "+use(halfMode, digits);" }],
    };
    const { answer, seen } = cast(task, "breaks: 1 2 - it is wrong");
    expect(answer).toMatchObject({ marks: [{ verdict: "misses" }, { verdict: "breaks" }] });
    expect(seen.match(/ignores the new option \w+/gu)).toEqual(["ignores the new option halfMode"]);
  });

  it("must say what it accepts that the issue does not ask for", () => {
    const task = review(result("f(1)", "throws E", "2"));
    const { answer, told } = cast(task, "choice: 1", "choice: 1 - it is sorted");
    expect(told).toEqual([expect.stringContaining("has to say what was chosen")]);
    expect(answer).toMatchObject({
      marks: [{ verdict: "fine", why: "it is sorted", isChoice: true }],
    });
  });

  it.each([
    ["fine: 1 2", "fine"],
    ["asked: 1 2", "asked"],
  ])("that asks for two results of one call is told so once, and says %j", (reply, verdict) => {
    const rivals = ["a", "b"].map((text, i) => ({
      ...result("f(1)", "1", text),
      versions: keys.slice(i, i + 1),
    }));
    const { answer, told } = cast(review(...rivals), "asked: 1 2", reply);
    expect(told).toEqual([expect.stringContaining("cannot ask for each: 1 and 2")]);
    expect(answer).toMatchObject({ marks: [{ verdict }, { verdict }] });
  });
});
