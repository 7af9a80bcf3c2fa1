// The packages that a brief may name, and the manifests that Quorum edits itself.
import { expect, it } from "vitest";
import { briefMistakes } from "../../../src/core/brief/checks-before-ballot.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import {
  additionOf,
  firstManifestsIn,
  packageMistake,
} from "../../../src/features/new-packages/model.ts";
import { formatPackage, parsePackage } from "../../../src/languages/packages.ts";
import { bounds } from "../../core/brief/bounds.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { wanted } from "../../core/run/answers.ts";

it.each([
  ["`@a/b.c@^1.2.0-rc.1` dev in a/package.json", "@a/b.c 1.2.0-rc.1 dev in a/package.json"],
  ["Py_YAML==6.0 in pyproject.toml", "Py_YAML 6.0 in pyproject.toml"],
  ["example.test/a/v2 v2.0.1 in go.mod", "example.test/a/v2 2.0.1 in go.mod"],
])("reads %s", (line, text) => {
  expect(formatPackage(wanted(line))).toBe(text);
});

it.each([
  "--global",
  "../a",
  "a;b",
  "$(a)",
  "https://a.test/b",
  "a@npm:b",
  "a.tgz",
  "a 1.tgz",
  "ä",
])("refuses the package %s", (text) =>
  expect(parsePackage(`${text} in package.json`).ok).toBe(false),
);

it.each([
  ["user/repo in package.json", { "package.json": "{}" }, "not a package name"],
  ["file:a in package.json", { "package.json": "{}" }, "not a package name"],
  ["a in package.json", { "package.json": '{"dependencies":{"a":"1"}}' }, "already names a"],
  ["a in package.json", { "package.json": "{}", "bun.lock": "" }, "cannot update bun.lock"],
  ["a in b/package.json", { "package.json": "{}", "b/package.json": "{}" }, "not in a workspace"],
  ["pyyaml 6 in requirements.txt", { "requirements.txt": "PyYAML==6\n" }, "already names"],
  ["pyyaml in pyproject.toml", { "pyproject.toml": 'project.dependencies=["PyYAML"]' }, "already"],
  ["a in requirements.txt", { "setup.py": "" }, "does not exist"],
  ["a in Cargo.toml", {}, "does not exist"],
  ["a:b 1 in build.gradle", { "build.gradle": "" }, "a person has to"],
  ["a:b in pom.xml", { "pom.xml": "" }, "needs a version"],
  [
    "a in requirements.txt",
    { "requirements.txt": "#    pip-compile\n", "requirements.in": "" },
    "name requirements.in",
  ],
  ["a.test/b in go.mod", { "go.mod": "", "vendor/modules.txt": "" }, "cannot update vendor"],
  ["a in Gemfile", { Gemfile: "gemspec" }, "gemspec"],
])("says why %s cannot be added to %j", (line, files, reason) => {
  expect(packageMistake(treeOf(files), wanted(line))).toContain(reason);
});

it("refuses packages in a run that cannot install them", () => {
  const brief = readBrief("unit: A\ndoes: B\nfiles: a.js\npackage: a in package.json", []);
  expect(brief.ok && briefMistakes(brief.value, bounds).join()).toContain(
    "no package can be added",
  );
});

function edited(line: string, text: string) {
  const addition = additionOf(treeOf({ [wanted(line).manifest]: text }), wanted(line));
  return addition.ok ? addition.value.text : addition.error;
}

it("adds a requirement, or changes only its version", () => {
  expect(edited("a 2 in requirements.txt", "ab")).toBe("ab\na==2\n");
  expect(edited("a-b 2 in requirements.txt", "A_B[c] >= 1 # why\n")).toBe("A_B[c]==2 # why\n");
});

it.each([
  [
    "pyproject.toml",
    `[project]\nkeywords = ["a"]\n[dependency-groups]\nx = ['a[b]@@; os_name=="c"', "ab"]`,
    [" >= 1, <2", "==2"],
  ],
  ["pyproject.toml", '[tool.poetry.group.x.dependencies]\na = { version = "@@" }', ["^1", "2"]],
  ["Cargo.toml", '[features]\na = "1"\n[workspace.dependencies.a]\nversion = "@@"', ["1", "2"]],
  ["Gemfile", 'gem "a", @@, require: false\ngem "ab"', ['"~> 1", ">= 1.2"', '"2"']],
  [
    "pom.xml",
    "<project><properties><v>@@</v></properties><dependency><groupId>g</groupId>" +
      "<artifactId>a</artifactId><version>${v}</version></dependency></project>",
    ["1", "2"],
  ],
])("upgrades a package where %s has it", (manifest, text, versions) => {
  const [old = "", now] = versions.map((version) => text.replace("@@", version));
  expect(edited(`${manifest === "pom.xml" ? "g:" : ""}a 2 in ${manifest}`, old)).toBe(now);
});

it.each(["", "<dependencies></dependencies>"])("adds to the POM's own list: %j", (own) => {
  const other = "<!--<dependencies>--><build><dependencies><x /></dependencies></build>";
  const text = edited("g:a 1 dev in pom.xml", `<project a="b/c">${other}${own}</project>`);
  expect(text?.replace(/\n */g, "")).toBe(
    `<project a="b/c">${other}<dependencies><dependency><groupId>g</groupId><artifactId>a` +
      "</artifactId><version>1</version><scope>test</scope></dependency></dependencies></project>",
  );
});

it("creates requirements.txt in a program without a manifest, if its install reads it", () => {
  const tree = treeOf({ "a.py": "", "test_a.py": "" });
  const withRecipe = (download: string) =>
    firstManifestsIn(tree, { source: "the settings", install: { download, files: [] } });
  expect(additionOf(tree, wanted("b in requirements.txt"))).toMatchObject({
    value: { text: "b\n" },
  });
  expect(firstManifestsIn(tree)).toEqual(["requirements.txt"]);
  expect(withRecipe("pip install pytest $(cat requirements.txt)")).toEqual(["requirements.txt"]);
  expect(withRecipe("pip install pytest")).toEqual([]);
  expect(firstManifestsIn(treeOf({ "a.js": "" }))).toEqual([]);
});
