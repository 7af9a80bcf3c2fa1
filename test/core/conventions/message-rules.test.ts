// The wordings of a commit message, and how a repository's rules choose among them.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { conventionsIn } from "../../../src/core/conventions/model/find.ts";
import {
  acceptedIn,
  lintCommandFor,
  wordingsOf,
} from "../../../src/core/conventions/model/message-rules.ts";
import { formatTitle, usualForm } from "../../../src/core/conventions/model/titles-and-scopes.ts";
import { meetsPattern } from "../../../src/core/ci/branch-rules.ts";
import { treeOf } from "../patch/trees.ts";

const trailers = "Quorum-Run: 1/7-a";
const message = `Add it's $(twice)\n\nIt doubles \`x\`.\n\n${trailers}`;
const wordings = wordingsOf(message, "feat: add twice", ["#7", "SHOP-12"]);

it("offers the message itself first, and keeps the trailers last", () => {
  expect(wordings[0]).toBe(message);
  expect(wordings.filter((one) => !one.endsWith(`\n\n${trailers}`))).toEqual([]);
});

it.each([
  ["regex", "^(feat|fix)\\(SHOP-\\d+\\): ", false, "feat(SHOP-12): add twice"],
  ["regex", "(?i)^shop-[0-9]+ ", false, "SHOP-12 Add it's $(twice)"],
  ["starts_with", "[#", false, "[#7] Add it's $(twice)"],
  ["contains", "$(", true, "feat: add twice"],
  ["regex", "(unreadable", false, "Add it's $(twice)"],
] as const)("finds a wording for the rule %s %s", (operator, pattern, negate, subject) => {
  const found = wordings.find((one) => meetsPattern(one, { operator, pattern, negate }));
  expect(found?.split("\n")[0]).toBe(subject);
});

it("gives the repository's linter each message as text, until it accepts one", () => {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-lint-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const command = lintCommandFor(treeOf({ ".commitlintrc.json": "{}" }), wordings) ?? "";
  const run = () =>
    acceptedIn(execFileSync("sh", ["-c", `(${command}); true`], { cwd }).toString());
  expect(run()).toBe(0);
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  const linter = `#!/bin/sh\ngrep -qF "it's \\$(twice) (#7)"`;
  writeFileSync(join(cwd, "node_modules/.bin/commitlint"), linter, { mode: 0o755 });
  expect(wordings[run()]).toBe(message.replace("\n", " (#7)\n"));
  expect(lintCommandFor(treeOf({}), wordings)).toBeNull();
});

it("names the issue where commitlint's rules want a reference", () => {
  const tree = treeOf({ ".commitlintrc.json": '{"rules": {"references-empty": [2, "never"]}}' });
  expect(conventionsIn(tree, []).found.issueMark).toBe(" (#N)");
});

it.each([
  ["Cover zero", "test/twice.test.js", "test: cover zero"],
  ["fix: cover zero", "test/twice.test.js", "test: cover zero"],
  ["Explain zero", "README.md", "docs: explain zero"],
  ["style: sort the imports", "src/twice.js", "style: sort the imports"],
  ["test: refuse text", "src/twice.js", "fix: refuse text"],
])("gives %j, which changes %s, the type that it has", (title, path, subject) => {
  expect(formatTitle(usualForm, title, { titles: [title], refs: [path], adds: false })).toBe(
    subject,
  );
});
