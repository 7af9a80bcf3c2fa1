// Reading the change in a checkout, and how `check` ends where there is nothing to run.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { commitMessages, findMergeBase, readSides } from "../../../src/cli/checkout/change.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { inProcess } from "../in-process.ts";
import { repositoryAfter } from "./repository.ts";

it("compares all of the work with the merge base, and writes nothing to the checkout", async () => {
  const path = repositoryAfter(`git branch work; echo 2 > later; save later; git checkout -q work
    echo 2 > a; save 'Edit a'; rm b; mkdir b; echo 3 > 'b/ü x.js'; ln -s /absent link
    git config core.autocrlf true; printf '4\\r\\n' > c.js; echo 5 > out; echo KEY=1 > .env`);
  const index = readFileSync(join(path, ".git/index"));
  const checkout = openCheckout(path);
  const { commit } = findMergeBase(checkout, null);
  const { base, head, notes } = await readSides(checkout, commit);
  const changes = changesBetween(base, head).map((one) => [one.path, one.entry?.content ?? null]);
  expect(Object.fromEntries(changes)).toEqual({
    a: "2\n",
    b: null,
    "b/ü x.js": "3\n",
    "c.js": "4\n",
    link: "/absent",
  });
  expect(notes).toEqual([expect.stringContaining(".env")]);
  expect(commitMessages(checkout, commit)).toBe("Edit a");
  expect(readFileSync(join(path, ".git/index"))).toEqual(index);
});

it.each(["git add inner", ":"])("gives each side its own submodule after `%s`", async (last) => {
  const path = repositoryAfter(`git init -q inner; cd inner; echo 1 > a; save one; cd ..
    save outer 2>/dev/null; cd inner; echo 2 > a; save two; cd ..; ${last}`);
  const checkout = openCheckout(path);
  const { base, head } = await readSides(checkout, checkout.head);
  const inner = [base, head].map((tree) => tree.get(pathAt("inner"))?.submodule?.get(pathAt("a")));
  expect(inner).toMatchObject([{ content: "1\n" }, { content: "2\n" }]);
});

it.each([
  [":", /add --base HEAD\.$/u],
  ["echo 2 > a; save second", /with --base\. With --base HEAD\^, only the last commit/u],
  ["git checkout -qb work; echo 2 > a; save second", /such as --base '?trunk'?\./u],
])("suggests a base that leaves no commit out unsaid, after `%s`", (script, advice) => {
  const checkout = openCheckout(repositoryAfter(`git branch -m trunk; ${script}`));
  expect(() => findMergeBase(checkout, null)).toThrow(advice);
});

it.runIf(isolates).each([
  [[], 0, "Nothing differs from the base"],
  [["--base", "nowhere", "--json"], 2, '"verdict":"unjudged","because":"--base nowhere is no'],
  [["--committed"], 2, "HEAD is its own base"],
  [["--model", "book"], 2, '--model is "none" or "openai"'],
])("ends check %j with %i", async (args, expected, text) => {
  const { code, out, err } = await inProcess(["check", "--repo", repositoryAfter(""), ...args]);
  expect([code, out + err]).toEqual([expected, expect.stringContaining(text)]);
});
