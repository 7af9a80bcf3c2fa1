// One step of a series in the sandbox.
import { afterAll, describe, expect, it } from "vitest";
import { explainFailedStep } from "../../../src/features/editor/engine/test-steps.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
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
    return explainFailedStep(changesBetween(tree, after), bench);
  }

  it("passes only if the import follows the file", async () => {
    expect(await explain(to)).toBeNull();
    expect(await explain(from)).toContain(from);
  });
});
