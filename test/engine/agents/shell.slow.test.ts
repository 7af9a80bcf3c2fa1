// The repository's own commands in an agent's shell.
import { describe, expect, it } from "vitest";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { openDraft, runCommand } from "../../../src/engine/agents/workspace.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { isolates, opened } from "../../adapters/sandbox/opened.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { source, workplace } from "./workplace.ts";

const crashing = "test/crash.test.mjs";
const test = { command: "node --test", source: "", build: null, setAside: [pathAt(crashing)] };

async function runInShell(command: string) {
  const { run, tree } = workplace({ files: { [crashing]: "process.exit(1);\n" } });
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const findings = { test, counts, red: [], lines: [], warnings: [] };
  const real = await opened();
  const sandbox = openRunSandboxes(real)(withBaseFindings(run, findings), () => {});
  const workspace = { name: "a", draft: openDraft(tree), sandbox, limitSeconds: 60 };
  const result = await runCommand(workspace, command, { charsMax: 4000, hasRun: false }).finally(
    () => real.close(),
  );
  return { ...result, edits: workspace.draft.edits() };
}

describe.skipIf(!isolates)("an agent's shell", () => {
  it("runs the test command without the files that are set aside", async () => {
    expect(await runInShell(test.command)).toMatchObject({ hasFailed: false, edits: [] });
  });

  it("does not replace such a file with what a command appends", async () => {
    const { text, edits } = await runInShell(`echo new >> ${crashing}`);
    expect([text, edits]).toEqual([expect.stringContaining("it is set aside"), []]);
  });

  it("points out that the agent's own build has rewritten a committed file", async () => {
    const { text } = await runInShell(`make() { echo >> ${source}; }; make build`);
    expect(text).toContain("Keep what follows from your edits");
  });
});
