// The suite runs once on a commit, for all tries, units and runs that start from it. They also
// share the repeat of a failing test.
import { expect, it } from "vitest";
import type { Run } from "../../../src/core/run/state.ts";
import { textAt } from "../../../src/core/tree.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { ask, coding, source, swap, workplace } from "../agents/workplace.ts";

/** Every change fails, which makes its try ask for a second run of the base. */
function counting() {
  const count = { base: 0, repeats: 0 };
  const benches = openRunSandboxes({
    run({ tree, isExclusive }) {
      const isBase = textAt(tree, pathAt(source))?.includes("Math.round(x)") === true;
      if (isBase) count[isExclusive ? "repeats" : "base"] += 1;
      const output = `TAP version 13\n${isBase ? "" : "not "}ok 1 - a\n1..1\n`;
      return Promise.resolve({ kind: "finished", code: isBase ? 0 : 1, ms: 0, output });
    },
  });
  const tried = (n: number) =>
    ask(workplace({ benches }), coding, swap(`x + ${n}`), "ANSWER as it is");
  const { run, tree } = workplace();
  const inRepository = (id: number) => {
    const repository = { installation: 1, id, owner: "o", name: "n" };
    const other: Run = { ...run, started: { ...run.started, repository } };
    return benches(other, () => {});
  };
  return { count, tried, inRepository, tree, own: run.started.repository?.id ?? 0 };
}

it("is run once for tries at the same time and after each other", async () => {
  const { count, tried } = counting();
  await Promise.all([1, 2, 3].map(tried));
  expect((await tried(4)).answer.kind).toBe("spoiled");
  expect(count).toEqual({ base: 1, repeats: 1 });
});

it("is not run again after hundreds of other jobs, or another repository's retry", async () => {
  const { count, tried, inRepository, own } = counting();
  await tried(1);
  const other = inRepository(own + 1);
  for (let n = 0; n < 300; n += 1) await other.tests(new Map(), n);
  other.forget();
  await tried(2);
  expect(count.base).toBe(1);
});

it("is run again when its own repository retries an inconclusive verification", async () => {
  const { count, tried, inRepository, own, tree } = counting();
  await tried(1);
  inRepository(own).forget();
  await inRepository(own).tests(tree, 1, "base");
  expect(count.base).toBe(2);
});
