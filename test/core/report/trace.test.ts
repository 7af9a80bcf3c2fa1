// The table from requirement to result: tests, numbers, and what people saw.
import { describe, expect, it } from "vitest";
import * as facts from "../run/facts.ts";
import { withFinal } from "../../../src/core/pull-request/state.ts";
import { traceTable } from "../../../src/core/report/brief.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";

const requirements = [
  facts.requirement("R1"),
  facts.requirement("R2", { measure: { metric: "p99_ms", op: "<=", value: 200 } }),
  facts.requirement("R3", { kind: "stays", read: true }),
];
const plan = facts.planOf(
  { ...facts.unit("u1"), requirements: ["R1", "R2", "R3"] },
  { ...facts.unit("u2", ["u1"]), requirements: [] },
);

/** No later gate asks about a unit, so its own does. */
const merge = { into: "base" } as const;

/** The brief and the first unit are elected; then come the events. */
function told(events: readonly Event[], config: object = { measures: { p99_ms: "bench" } }): Run {
  const settings = { sandboxed: true, config: { test: "npm test", merge, ...config } };
  const run = facts.opened(plan, settings, requirements);
  return facts.described(facts.plus(run, facts.elect(0), events));
}

const passed = (names: readonly string[]): Event =>
  facts.verified(0, "passed", { own: { names, runs: 3 } });
const measured = (value: number): Event => {
  const found = [{ requirement: "R2", value, because: "" }];
  return { kind: "measured", at: 0, unit: 0, attempt: 1, onto: facts.line, tree: "tree", found };
};
const head = facts.commit("a");
const merged: readonly Event[] = [
  facts.pushed(0, head),
  facts.pulled(0),
  facts.merged(0, head, facts.commit("b")),
];
const table = (run: Run): string => traceTable(run, run.requirements);

describe("the table from requirement to result", () => {
  it("names each requirement, its unit, and what came of it", () => {
    const run = told([passed(["adds"]), measured(12)]);
    expect(table(run)).toMatchInlineSnapshot(`
      "| requirement | units | result |
      |---|---|---|
      | R1 (must) | u1 | tests passed |
      | R2 (must) | u1 | p99\\_ms &lt;= 200: measured 12 |
      | R3 (stays) | u1 | awaiting review |

      New tests: 1. Every required behavior has a result."
    `);
  });

  it("says what a must still lacks, and nothing of what stays", () => {
    expect(table(told([]))).toMatch(/No result yet for: R1, R2\.$/);
    const missed = table(told([passed(["adds"]), measured(312)]));
    expect(missed).toContain("p99\\_ms &lt;= 200: measured 312, missed");
    expect(missed).toMatch(/No result yet for: R2\.$/);
  });

  it("says that a person accepted what was merged all the same", () => {
    const shown = table(told([passed(["adds"]), measured(312), ...merged]));
    expect(shown.match(/accepted by a person when its unit was merged/g)).toHaveLength(2);
    expect(shown).toMatch(/Every required behavior has a result\.$/);
  });

  it("leaves what no command measures to a person, and with a single unit to the review", () => {
    const unnamed = table(told([passed([])], { measures: {} }));
    expect(unnamed.match(/awaiting review/g)).toHaveLength(2);
    const single = table(withFinal(told([passed([])], { measures: {} }), { isOfOnlyUnit: true }));
    expect(single.match(/check during review/g)).toHaveLength(2);
  });

  it("says of no requirement that tests passed where only a build ran", () => {
    const shown = table(facts.withoutTests(told([passed([])])));
    expect(shown).toContain("| R1 (must) | u1 | awaiting review |");
  });

  it("tells in the status who must look, and at which pull request", () => {
    const open = (value: number): string =>
      statusComment(
        told([
          passed(["adds"]),
          measured(value),
          facts.pushed(0, head),
          facts.pulled(0),
          facts.pullPolled(0, head, "green"),
        ]),
      );
    expect(open(12)).toContain("please check it: R3 holds. Review #100, then approve");
    expect(open(312)).toContain("measured 312. Approve #100 to accept the result");
  });

  it("stays within its size", () => {
    const run = told([]);
    const crowd = Array.from({ length: 300 }, (_, i) => facts.requirement(`R${i + 1}`));
    const wide = traceTable(run, crowd);
    expect(wide.length).toBeLessThan(4000);
    expect(wide).toContain("more lines");
    expect(wide).toContain("and 280 more");
  });

  it("has no line for requirements that are not asked for", () => {
    expect(traceTable(told([]), requirements.slice(2, 3))).not.toContain("R1");
    expect(traceTable(told([]), [])).toBe("There are no requirements.");
  });
});
