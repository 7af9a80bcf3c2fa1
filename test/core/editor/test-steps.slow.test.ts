// One step of a series in the sandbox, and which steps are tested.
import { afterAll, describe, expect, it } from "vitest";
import { explainFailedStep, testSeries } from "../../../src/engine/editor/test-steps.ts";
import { numberLines } from "../../../src/core/editor/model/numbered-patch.ts";
import type { TestStep } from "../../../src/core/editor/model/series.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { pathAt, treeOf } from "../patch/trees.ts";
import { imports, suite, testCase, together, workplace } from "../../engine/agents/workplace.ts";

const real = isolates ? await opened() : null;
afterAll(() => real?.close());
const sandboxOf = openRunSandboxes(real);

const helper = "export const half = 0.5;\n";
const suiteWith = (file: string): string =>
  `${imports}import "../${file}";\n${testCase("rounds halves up", 2.5, 3)}`;

describe.skipIf(!isolates).each([
  ["src/half.mjs", "test/half.mjs"],
  ["test/half.mjs", "src/half.mjs"],
])(`a step that moves %s to %s${needsBubblewrap}`, (from, to) => {
  function explain(imported: string) {
    const files = { [from]: helper, [suite]: suiteWith(from) };
    const { run, tree } = workplace({ files, config: { test: together } });
    const after = new Map([...tree, ...treeOf({ [to]: helper, [suite]: suiteWith(imported) })]);
    after.delete(pathAt(from));
    const bench = {
      run,
      tree,
      sandbox: sandboxOf(run, () => {}),
      affected: undefined,
      outdated: [],
    };
    const changes = changesBetween(tree, after);
    return explainFailedStep({ changes, added: changes.map(({ path }) => path), of: 1 }, bench);
  }

  it("passes only if the import follows the file", async () => {
    expect(await explain(to)).toBeNull();
    expect(await explain(from)).toContain(from);
  });
});

describe("a series", () => {
  const parts = ["a.js", "b.js", "c.js", "d.js", "e.js"];
  const files = treeOf(Object.fromEntries(parts.map((name) => [name, "line\n".repeat(250)])));
  const patch = numberLines(new Map(), changesBetween(new Map(), files), []);
  const planned = parts.map((subject, i) => ({
    subject,
    body: "",
    lines: [[250 * i + 1, 250 * i + 250] as const],
  }));

  it.each([
    [false, ["a.js", "b.js", "c.js", "b.js,c.js", "d.js"]],
    [true, ["a.js", "b.js", "c.js"]],
  ])("tests what is new since the last good step; stops early: %s", async (stops, wanted) => {
    const tested = new Set<string>();
    const test: TestStep = ({ changes, added }) => {
      tested.add(added.join());
      return Promise.resolve(changes.length === 2 ? "it fails" : null);
    };
    const { failures } = await testSeries(patch, planned, test, stops);
    expect(failures).toEqual([{ subject: "b.js", failure: "it fails" }]);
    expect(tested).toEqual(new Set(wanted));
  });
});
