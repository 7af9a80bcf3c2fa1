// Reading the change in a checkout, and how `check` ends where there is nothing to run.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { commitMessages, findMergeBase, readSides } from "../../../src/cli/checkout/change.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { inProcess } from "../in-process.ts";
import { bare } from "../quorum.ts";

function repositoryAfter(script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-change-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const start = `save() { git add -A; git -c user.name=a -c user.email=a@b commit -qm "$1"; }
    git init -qb main; echo out > .gitignore; echo 1 > a; echo 1 > b; echo 1 > c; save first`;
  execFileSync("sh", ["-ec", `${start}\n${script}`], { cwd, env: bare });
  return cwd;
}

it("compares all of the work with the merge base, and writes nothing to the checkout", async () => {
  const path = repositoryAfter(`git branch work; echo 2 > later; save later; git checkout -q work
    echo 2 > a; save 'Edit a'; rm b; mkdir b; echo 3 > 'b/ü x'; ln -s /absent link
    git config core.autocrlf true; printf '4\\r\\n' > c; echo 5 > out; echo KEY=1 > .env`);
  const index = readFileSync(join(path, ".git/index"));
  const checkout = openCheckout(path);
  const { commit } = findMergeBase(checkout, null);
  const { base, head, notes } = await readSides(checkout, commit);
  const changes = changesBetween(base, head).map((one) => [one.path, one.entry?.content ?? null]);
  expect(Object.fromEntries(changes)).toEqual({
    a: "2\n",
    b: null,
    "b/ü x": "3\n",
    c: "4\n",
    link: "/absent",
  });
  expect(notes).toEqual([expect.stringContaining(".env")]);
  expect(commitMessages(checkout, commit)).toBe("Edit a");
  expect(readFileSync(join(path, ".git/index"))).toEqual(index);
});

it.runIf(process.platform === "linux").each([
  [[], 0, "Nothing differs from the base"],
  [["--base", "nowhere", "--json"], 2, '"verdict":"unjudged","because":"--base nowhere is no'],
  [["--model", "book"], 2, '--model is "none" or "openai"'],
])("ends check %j with %i", async (args, expected, text) => {
  const { code, out, err } = await inProcess(["check", "--repo", repositoryAfter(""), ...args]);
  expect([code, out + err]).toEqual([expected, expect.stringContaining(text)]);
});
