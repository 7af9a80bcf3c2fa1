// The conventions of a local run, from a git repository.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { git } from "../../../src/adapters/git/git.ts";
import { gitRepository } from "../../../src/adapters/git/repository.ts";
import { readHistoryTerms } from "../../../src/adapters/github/trigger/terms.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";

it("follows the history's titles and sign-offs, and names no co-author", async () => {
  const dir = mkdtempSync(join(tmpdir(), "quorum-history-"));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  await git(dir, ["init", "--bare"]);
  const tree = await git(dir, ["mktree"]);
  let head = "";
  for (const subject of ["fix(io): trim", "feat: add", "docs: explain"]) {
    const input = `${subject}\n\nSigned-off-by: Ann <ann@example.org>\n`;
    const args = ["commit-tree", tree, ...(head ? ["-p", head] : [])];
    head = await git(dir, args, { input, env: { GIT_AUTHOR_NAME: "Ann" } });
  }
  const base = { head: sha(head), tree: new Map(), config: defaultConfig };
  expect((await readHistoryTerms(gitRepository(dir), base, null)).conventions).toEqual({
    titles: expect.objectContaining({ form: "conventional", scopes: ["io"] }),
    signOff: "quorum[bot] <quorum[bot]@users.noreply.github.com>",
    docs: true,
    pastesTitles: false,
    local: true,
  });
});
