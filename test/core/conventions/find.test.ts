// What Quorum reads from a repository's history and files.
import { describe, expect, it } from "vitest";
import { entryFaultOn, expectedEntryFor } from "../../../src/core/conventions/model/changelog.ts";
import { conventionsIn, noreplyAddress } from "../../../src/core/conventions/model/find.ts";
import {
  conventionsShape,
  formatTitle,
} from "../../../src/core/conventions/model/titles-and-scopes.ts";
import { treeOf } from "../patch/trees.ts";

type Files = Readonly<Record<string, string>>;

const commits = (messages: readonly string[], author = "Ann") =>
  messages.map((message) => ({ message, author, isMerge: false }));
const found = (files: Files, messages: readonly string[] = []) =>
  conventionsShape.parse(conventionsIn(treeOf(files), commits(messages)).found);

function title(history: readonly string[], subject: string, refs: string, files: Files = {}) {
  const form = found(files, history).titles;
  return (
    form && formatTitle(form, subject, { titles: [subject], refs: refs.split(" "), adds: false })
  );
}

const typed = ["fix(parser): trim (#3)", "feat: add a flag", "chore(withBase): tidy", "Oops"];
const areas = ["net/http: trim", "all: update", "cache: expire"];

describe("a title", () => {
  it.each([
    [typed, "Keep empty fields.", "src/parser/read.ts", "fix(parser): keep empty fields"],
    [typed, "Add a limit", "src/parser/a.ts src/cli.ts", "feat: add a limit"],
    [typed, "Fix false prefixes", "src/url.ts#withBase README.md", "fix(withBase): false prefixes"],
    [typed, "URL is cut", "a.ts", "fix: URL is cut"],
    [typed, "Feature request: Dark mode", "a.ts", "feat: dark mode"],
    [typed, "feat!: drop it", "a.ts", "feat: drop it"],
    [typed, "Add a guide", "docs/guide.md", "docs: add a guide"],
    [["Fix: Trim it", "Feat: Add it", "Fix: Keep it"], "add more", "a.ts", "Feat: Add more"],
    [["fix(a): x", "fix(b): x", "fix(c): x"], "Trim", "packages/io/src/a1.ts", "fix(io): trim"],
    [areas, "Close the body", "net/http/client.go", "net/http: close the body"],
    [areas, "Close the body", "store/disk.go", "store: close the body"],
    [["fix: a", "fix: b", "fix: c", "Add", "Trim", "Keep"], "Trim", "a.ts", undefined],
  ])("after %j makes of %j in %s %j", (history, subject, refs, expected) => {
    expect(title(history, subject, refs)).toBe(expected);
  });

  it("does not follow bots", () => {
    const history = commits(["chore: a", "chore: b", "chore: c"], "renovate[bot]");
    expect(conventionsIn(treeOf({}), history).found.titles).toBeUndefined();
  });

  it("follows commitlint's rules without a history", () => {
    const config = `export default { rules: {
      'type-enum': [2, 'always', ['feature', 'bugfix']],
      'scope-enum': [2, 'always', ['core']],
      'header-max-length': [2, 'always', 30] } };`;
    const files = { "commitlint.config.js": config };
    expect(title([], "Keep all of the empty fields", "core/a.js", files)).toBe(
      "bugfix(core): keep all of the…",
    );
  });
});

it.each([
  [{ ".github/workflows/a.yml": "steps:\n  - uses: some/dco-check@v1" }, [], true],
  [{ "CONTRIBUTING.md": "Use `git commit -s`." }, [], true],
  [{}, ["a", "b", "c"].map((one) => `${one}\n\nSigned-off-by: Ann <a@b.c>`), true],
  [{ "CONTRIBUTING.md": "Sign the CLA." }, ["a\n\nSigned-off-by: Ann <a@b.c>", "b", "c"], false],
])("with %j and %j, a sign-off is needed: %s", (files, history, expected) => {
  expect(conventionsIn(treeOf(files), commits(history)).needsSignOff).toBe(expected);
});

it.each([
  ["https://github.com/o/r", "github.com"],
  ["https://git.example.org:8443/o/r", "git.example.org"],
  ["https://octo.ghe.com/o/r", "ghe.com"],
])("an account at %s has its address at %s", (url, host) => {
  expect(noreplyAddress({ id: 5, login: "ann" }, url)).toBe(`ann <5+ann@users.noreply.${host}>`);
});

const log = { "CHANGELOG.md": "# Log\n\n## [Unreleased]\n\n## 1.0.0\n- a\n" };

it.each([
  [{ ".changeset/config.json": "{}", ...log }, { kind: "changesets" }],
  [
    { "pyproject.toml": '[tool.towncrier]\ndirectory = "news/"\nfilename = "NEWS.md"' },
    { folder: "news", types: expect.arrayContaining(["bugfix"]), extension: ".md" },
  ],
  [{ "changelog.d/ann.rst": "a" }, { folder: "changelog.d", types: [] }],
  [log, { kind: "unreleased", path: "CHANGELOG.md" }],
  [{ "CHANGES.rst": "Unreleased\n----------\n" }, { path: "CHANGES.rst" }],
])("finds the changelog of %j", (files, expected) => {
  expect(found(files).changelog).toMatchObject(expected);
});

it.each([
  { ...log, "release-please-config.json": "{}" },
  { ...log, "CONTRIBUTING.md": "Do not edit the changelog." },
  { "CHANGELOG.md": "## 2.0.0\n\n## 1.0.0 (unreleased)\n" },
])("asks for no changelog entry in %j", (files) => {
  expect(found(files).changelog).toBeUndefined();
});

it.each([true, false])("a changeset names the changed package (private root: %s)", (isPrivate) => {
  const tree = treeOf({
    "package.json": JSON.stringify({ name: "root", private: isPrivate, workspaces: ["cart"] }),
    "cart/package.json": '{ "name": "cart" }',
  });
  const naming = { issue: 7, slug: "a", index: 0 };
  const entry = expectedEntryFor({ kind: "changesets", ignored: [] }, tree, ["cart/a.js"], naming);
  expect(entry?.told).toContain('"cart": patch');
});

it.each([
  [
    "under the next release",
    "## Unreleased\n\n## 1.1\n- a\n",
    "## Unreleased\n- b\n\n## 1.1\n- a\n",
    false,
  ],
  [
    "under a new release",
    "## Unreleased\n\n## 1.1\n- a\n",
    "## Unreleased\n\n## 1.1\n- a\n- b\n",
    true,
  ],
  ["under a renamed heading", "## 1.1\n- a\n", "## 1.1\n- a\n- b\n", true],
  ["left out", "## 1.1\n- a\n", "## 1.1\n- a\n", false],
])("an entry that is %s on another base", (_, before, now, isWrong) => {
  const [base, after] = [treeOf({ "NEWS.md": before }), treeOf({ "NEWS.md": now })];
  const fault = entryFaultOn({ kind: "unreleased", path: "NEWS.md" }, base, after, []);
  expect(fault.includes("NEWS.md")).toBe(isWrong);
});
