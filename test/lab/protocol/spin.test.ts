// What counts as the result of a search.
import { expect, it } from "vitest";
import { readSearch } from "../../../lab/protocol/spin.ts";
import { parseTrail } from "../../../lab/protocol/trail.ts";

const summary = (errors: number): string =>
  `State-vector 108 byte, depth reached 740, errors: ${errors}\n   163586 states, stored\n`;
const read = (output: string) => readSearch(output, () => []);

it("a complete search without errors holds", () => {
  expect(read(summary(0))).toEqual({ kind: "holds", states: 163_586 });
});

it.each([
  ["no output", ""],
  ["no count of states", "errors: 0"],
  ["a depth limit", `error: max search depth too small\n${summary(0)}`],
  ["a memory limit", `pan: reached -DMEMLIM bound\n${summary(0)}`],
  ["an interrupt", `Warning: Search not completed\n${summary(0)}`],
  ["an error of the model", `pan:1: block in d_step seq\npan: wrote run.pml.trail\n${summary(1)}`],
])("a search with %s is incomplete", (_, output) => {
  expect(read(output).kind).toBe("incomplete");
});

it.each(["assertion violated  !(fault) (at depth 4)", "acceptance cycle (at depth 4)"])(
  "%s is a counter-example",
  (error) => {
    expect(read(`pan:1: ${error}\npan: wrote run.pml.trail\n${summary(1)}`).kind).toBe("violated");
  },
);

it("a trail leaves out SPIN's own lines and a step that was cut off", () => {
  const step = "step unit=1 name=vote action=0 detail=forA fault=0\nrun known=1\n";
  const trail = parseTrail(`pan: ltl formula\n${step}MSC: x=3\nunit0 due=sample\n${step}`);
  const after = { "run.known": "1", "unit0.due": "sample" };
  expect(trail).toEqual([
    { name: "vote", unit: 1, action: "0", detail: "forA", fault: "0", after },
  ]);
});
