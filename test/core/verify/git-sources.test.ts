// Which repositories a commit names, and where its submodules are.
import { expect, it } from "vitest";
import {
  dependencyRepositoriesOf,
  namesOtherSources,
  readGitmodules,
  resolveSubmoduleUrl,
} from "../../../src/core/verify/git-sources.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";

const others = {
  "package.json": '{"dependencies":{"x":"1"}}',
  "test_a.py": "",
  "test/a_test.rb": "",
  "Cargo.toml": "",
};
const named = (path: string, text: string) =>
  dependencyRepositoriesOf(projectWith(treeOf({ ...others, [path]: text })));
const depending = (a: string): string => JSON.stringify({ devDependencies: { a } });

it.each([
  ["package.json", depending("ann/a.js#v1")],
  ["package.json", depending("github:ann/a.js")],
  ["package.json", depending("https://github.com/ann/a.js.git")],
  ["package.json", depending("https://github.com/ann/a.js/tarball/v1")],
  ["package.json", '{"dependencies":{"x":"1"},"overrides":{"x":{"a":"ann/a.js"}}}'],
  ["package-lock.json", '"resolved": "git+ssh://git@github.com/ann/a.js.git#1a"'],
  ["pnpm-lock.yaml", "resolution: {tarball: https://codeload.github.com/ann/a.js/tar.gz/1a}"],
  ["pnpm-lock.yaml", "resolution: {commit: 1a, repo: git@github.com:ann/a.js.git, type: git}"],
  ["yarn.lock", 'resolution: "a@https://github.com/ann/a.js.git#commit=1a"'],
  ["yarn.lock", 'resolved "https://github.com/ann/a.js#1a"'],
  ["requirements.txt", "-e git+https://github.com/ann/a.js@v1#egg=a"],
  ["requirements/test.txt", "a @ https://github.com/ann/a.js/archive/v1.zip"],
  ["test-requirements.txt", "https://github.com/ann/a.js/releases/download/v1/a-1-any.whl"],
  ["uv.lock", 'source = { git = "https://github.com/ann/a.js?tag=v1#1a" }'],
  ["poetry.lock", '[package.source]\ntype = "git"\nurl = "https://github.com/ann/a.js.git"'],
  ["Cargo.lock", 'source = "git+https://github.com/ann/a.js?rev=1a#1a"'],
])("%s names a repository with %s", (path, text) => {
  expect(named(path, text)).toEqual(["ann/a.js"]);
});

it.each([
  ["package.json", '{"dependencies":{"x":"1"},"repository":"git+https://github.com/ann/a.git"}'],
  ["package.json", depending("../a")],
  ["package.json", depending("git+https://github.com.example.org/ann/a")],
  ["package.json", depending("github:ann/..")],
  ["package-lock.json", '"funding": { "url": "https://github.com/ann/a?sponsor=1" }'],
  ["package-lock.json", '"deprecated": "See https://github.com/ann/a#readme"'],
  ["Cargo.toml", 'repository = "https://github.com/ann/a"'],
  ["test/fixture/package.json", depending("ann/a")],
  ["tests/fixtures/a/Cargo.toml", 'a = "git+https://github.com/ann/a"'],
  ["Gemfile", 'gem "a", git: "https://github.com/ann/a"'],
  ["README.md", "git+https://github.com/ann/a"],
])("%s names none with %s", (path, text) => {
  expect(named(path, text)).toEqual([]);
});

it("keeps a recipe from what pip would build with a network, unless scripts may use it", () => {
  const files = { "requirements.txt": "git+https://github.com/ann/b", "test_a.py": "" };
  const project = projectWith(treeOf({ ...files, "package.json": depending("ann/a") }));
  const recipe = { source: "the settings", install: { download: "make install", files: [] } };
  const namedWith = (scripts: true | "offline") =>
    dependencyRepositoriesOf({ ...project, recipe, install: { scripts } });
  expect([namedWith("offline"), namedWith(true)]).toEqual([["ann/a"], ["ann/a", "ann/b"]]);
});

it("tells whether a change names a repository that its base does not", () => {
  const project = projectWith(treeOf({ "package.json": depending("ann/a#v1") }));
  const changes = [
    { "package.json": depending("ann/a#v2") },
    { "package.json": depending("eve/a") },
    { ".gitmodules": '[submodule "a"]\npath = a\nurl = ../a' },
  ];
  expect(changes.map((one) => namesOtherSources(project, treeOf(one)))).toEqual([
    false,
    true,
    true,
  ]);
});

it("reads .gitmodules with quotes, comments and any case", () => {
  const text = `# A comment.
[submodule "one"]\r\n\tURL = ../one ; why\r\n\tpath = "a #1/"\r
[Submodule "two"]\n#\turl = old\n\tpath=b\n\turl=../two\n\tupdate = none
[submodule "three"]\n\tpath = c`;
  expect([...readGitmodules(treeOf({ ".gitmodules": text }))]).toEqual([
    ["a #1", { url: "../one", isOptional: false }],
    ["b", { url: "../two", isOptional: true }],
  ]);
});

it.each([
  ["../b.git", "https://github.com/ann/b.git"],
  ["../../eve/b/", "https://github.com/eve/b"],
  ["./b", "https://github.com/ann/a/b"],
  ["git@github.com:eve/b.git", "https://github.com/eve/b.git"],
  ["ssh://git@ssh.github.com:443/eve/b", "https://github.com/eve/b"],
  ["git://github.com/eve/b", "https://github.com/eve/b"],
  ["https://eve:password@example.org:8443/b", "https://example.org:8443/b"],
  ["../../../example.org/b", null],
  ["https://github.com/ann/../eve/b", null],
  ["ext::sh -c true", null],
  ["file:///srv/b", null],
  ["--upload-pack=true", null],
])("finds the submodule %s at %s", (url, expected) => {
  expect(resolveSubmoduleUrl(url, "https://github.com/ann/a")).toBe(expected);
});

it("finds no submodule with a relative URL in a repository without a remote", () => {
  expect(resolveSubmoduleUrl("../b", null)).toBeNull();
});
