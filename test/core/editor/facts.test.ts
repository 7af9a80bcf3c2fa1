// Which findings the editor gets, and which of them reach the description.
import { expect, it } from "vitest";
import type { Winner } from "../../../src/core/election/outcome.ts";
import { assert } from "../../../src/core/kernel.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { factsIn } from "../../../src/core/report/review-notes.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { electedPhase, winnerOf } from "../../../src/core/run/unit/state.ts";
import { readDescription } from "../../../src/core/editor/model/description.ts";
import { describeAction, recordDescription } from "../../../src/core/editor/run.ts";
import { claim, fault, having } from "../run/answers.ts";
import { single } from "../decisions/facts.ts";

function withFindings(found: Partial<Winner["examined"]>, changed: Winner["changed"] = []): Run {
  const run = single({});
  const [state] = run.units;
  const won = winnerOf(state);
  assert(!!state && !!won?.examined, "the unit is elected");
  const phase = electedPhase({ ...won, changed, examined: { ...won.examined, ...found } });
  return { ...run, units: [{ ...state, phase }] };
}

function described(run: Run, answer: string): Run {
  const action = describeAction(run, 0);
  assert(action?.kind === "describe", "a description is due");
  const description = { ...readDescription(answer, factsIn(run)).text, work: action.work };
  return recordDescription(run, { kind: "described", at: 0, unit: 0, description });
}

const bodyOf = (run: Run): string => unitPull(run, 0).body;
const bugsIn = (text: string) => text.match(/Bug \d+/gu) ?? [];

const bugs = Array.from({ length: 12 }, (_, n) => claim(`Bug ${n + 1}.`, `g(${n + 1})`));
const withOldBugs = withFindings({ findings: having("old", bugs) });

it.each([
  ["keep: F5", ["Bug 5"]],
  ["same: F7 F2\nkeep: F2, F7 and F9", ["Bug 7", "Bug 9"]],
  ["keep: none", []],
  ["", ["Bug 1", "Bug 2", "Bug 3"]],
])("folds only a few old bugs after %j", (lines, shown) => {
  expect(bugsIn(bodyOf(described(withOldBugs, `It is new.\n${lines}`)))).toEqual(shown);
});

it("counts all old bugs above the few that it shows", () => {
  const body = bodyOf(described(withOldBugs, "It is new.\nkeep: F5"));
  expect(body).toMatch(/12 bugs that the base has too[^]*Bug 5[^]*lists 11 more/u);
});

it("has each cause once in the full evidence, with all its calls", () => {
  const evidence = fullEvidence(described(withOldBugs, "It is new.\nsame: F7 F2\nkeep: none"));
  expect(bugsIn(evidence)).toHaveLength(11);
  expect(evidence).toContain("- Bug 7. `g(7)` gives `0`. `g(2)` gives `0`.");
});

it("counts the patch's own rare faults, even if the editor keeps none", () => {
  const body = bodyOf(
    described(withFindings({ findings: having("rare", bugs) }), "It is new.\nkeep: none"),
  );
  expect([body.includes("12 rare faults not corrected"), bugsIn(body)]).toEqual([true, []]);
});

it("names a few rare faults, because a fold that only counts them says nothing", () => {
  const run = withFindings({ findings: having("rare", bugs.slice(0, 2)) });
  expect(bugsIn(bodyOf(described(run, "It is new.\nkeep: none")))).toEqual(["Bug 1", "Bug 2"]);
});

const row = (input: string) => ({ input, today: "1", after: "2", kind: "asked", why: "" }) as const;
const comma = { ...fault("A comma split a tag.", 'tag("a,b")', "2"), isRare: true } as const;
const tasks = [claim("Tag a bill.", 'tag("food")', "1"), claim("Remove a tag.", "untag()")];

it("gives the editor today's result of a rare fault beside the new one", () => {
  const run = withFindings({ findings: [{ ...claim("It breaks.", "f()", "2"), status: "rare" }] }, [
    row("f()"),
  ]);
  expect(factsIn(run)).toMatchObject([{ kind: "rare", call: { before: "1", after: "2" } }]);
});

it("takes no example from a corrected rare fault", () => {
  const run = withFindings({ findings: [{ ...comma, status: "corrected" }], tasks: [comma] }, [
    row('tag("a,b")'),
  ]);
  expect([factsIn(run), bodyOf(run).includes("a,b")]).toEqual([[], false]);
});

it("shows the most typical task unless the editor has, and all tasks in the full evidence", () => {
  const run = withFindings({ tasks }, [row("edge()")]);
  const example = '### Example\n\nTag a bill. `tag("food")` gives `1`.\n';
  expect(bodyOf(run)).toContain(example);
  expect(bodyOf(run)).not.toContain("edge()");
  expect(readDescription("It is new.", factsIn(run)).flaws.missing).toEqual([1]);
  expect(bodyOf(described(run, "It is new."))).toContain(example);
  expect(bodyOf(described(run, "Bills have tags [F1]."))).not.toContain("Example");
  expect(fullEvidence(run)).toMatch(/Tag a bill[^]*Remove a tag/u);
});

it("leaves a change that no real caller notices to the full evidence", () => {
  const surprise = {
    ...fault("An empty name is refused.", 'tag("")', "throws Error"),
    before: "1",
  };
  const refused = { ...row('tag("")'), after: "throws Error" };
  const [ordinary, rare] = [surprise, { ...surprise, isRare: true } as const].map((one) =>
    withFindings({ surprises: [one] }, [refused]),
  ) as [Run, Run];
  expect(bodyOf(ordinary)).toContain(surprise.says);
  expect(bodyOf(rare)).not.toMatch(/An empty name|tag\(""\)/u);
  expect(fullEvidence(rare)).toContain(surprise.says);
});
