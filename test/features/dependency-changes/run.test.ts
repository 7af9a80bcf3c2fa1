// The names and sources in a change that need a person.
import { expect, it } from "vitest";
import { evolve } from "../../../src/core/run/evolve.ts";
import { approvedManifestsFor } from "../../../src/engine/tree/installed-trees.ts";
import { unapprovedDependencies } from "../../../src/features/dependency-changes/run.ts";
import { withApprovedPackages } from "../../../src/features/new-packages/run.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { line, startedWith } from "../../core/run/facts.ts";

const started = startedWith();
const run = withApprovedPackages(
  evolve(null, {
    ...started,
    issue: { ...started.issue, body: "Use Py.YAML, and https://github.com/ann/fork." },
    issueAuthor: { login: "ann", mayWrite: true },
  }),
  [{ text: "approved 1.0 dev in package.json", by: "ann" }],
);

const npm = (fields: object) => ({ "package.json": JSON.stringify(fields) });
const needs = (dependencies: object, more = {}) => npm({ dependencies, ...more });
const project = (lines: string) => ({ "pyproject.toml": `[project]\nname = "own"\n${lines}` });
const pom = (group: string) => ({
  "pom.xml": `<project><artifactId>own</artifactId><dependencies><dependency><groupId>${group}</groupId><artifactId>a</artifactId></dependency></dependencies></project>`,
});
const member = { "m/package.json": '{"name":"m","version":"1.0.0"}' };
const base = {
  ...needs({ a: "1" }),
  ...project('dependencies = ["a_b>=1"]'),
  ...pom("g"),
  "go.mod": "module m\nrequire x.test/a v1.0.0\n",
  "Cargo.toml": '[dependencies]\na = "1"\n',
  Gemfile: 'source "https://rubygems.org"\ngem "a"\n',
};

it.each([
  [npm({ devDependencies: { a: "^2", approved: "1", own: "file:own" } }), []],
  [needs({ b: "1" }), ["b"]],
  [needs({ a: "npm:b@1" }), ["b"]],
  [needs({ a: "eve/a#main" }), ["eve/a"]],
  [needs({ a: "git+https://github.com/ann/fork.git#v2" }), []],
  [needs({ a: "1" }, { overrides: { a: { "@s/b@1": "2" } } }), ["@s/b"]],
  [{ ...needs({ m: "^1" }, { workspaces: ["m"] }), ...member }, []],
  [{ ...needs({ m: "^2" }, { workspaces: ["m"] }), ...member }, ["m"]],
  [{ "pnpm-workspace.yaml": "packages: [m]\ncatalog:\n  b: ^1\n" }, ["b"]],
  [{ ".npmrc": "# https://a.test\nregistry=https://b.test/\n" }, ["b.test"]],
  [project('[dependency-groups]\nx = ["A-B[c]==2; os_name", "py-yaml", "own[x]", "c"]'), ["c"]],
  [project('dependencies = ["a_b @ https://b.test/a.zip"]'), ["b.test/a.zip"]],
  [project('dependencies = ["m"]\n[tool.uv.sources]\nm = { workspace = true }'), []],
  [project('[[tool.uv.index]]\nurl = "https://b.test"'), ["b.test"]],
  [project('[tool.poetry.group.x.dependencies]\npython = "3"\nb = "1"'), ["b"]],
  [{ "requirements.txt": "-e .\n./m\n-i https://b.test\nc==1 \\\n --hash=x" }, ["b.test", "c"]],
  [{ "setup.py": 'setup(install_requires=["b[c]"], extras_require={"x": ["d"]})' }, ["b", "d"]],
  [{ "setup.cfg": "[options]\ninstall_requires =\n  b>=1\nzip_safe = no\n" }, ["b"]],
  [{ "tox.ini": "[testenv]\ndeps = b\ncommands = pytest\n" }, ["b"]],
  [{ "go.mod": "require (\n\tx.test/b v1.0.0 // indirect\n)\n" }, ["x.test/b"]],
  [{ "go.mod": "require x.test/b v1.0.0 // indirect\n", "go.sum": "x.test/b v1.0.0 h1:\n" }, []],
  [{ "go.mod": "replace x.test/a => x.test/b v1.0.0\n" }, ["x.test/b"]],
  [{ "go.mod": "require x.test/m v1.0.0\nreplace x.test/m => ./m\n" }, []],
  [{ "Cargo.toml": '[dev-dependencies]\na = { package = "b" }\nm = { path = "m" }' }, ["b"]],
  [{ "Cargo.toml": '[patch.crates-io]\na = { git = "https://b.test/a" }' }, ["b.test/a"]],
  [{ Gemfile: 'gem "a", github: "eve/a"\ngem "b"\ngem "m", path: "m"\n' }, ["eve/a", "b"]],
  [pom("h"), ["h:a"]],
])("finds in %j the unapproved %j", (files, names) => {
  const found = unapprovedDependencies(run, [treeOf(base)], treeOf({ ...base, ...files }));
  expect(found.map(({ name }) => name)).toEqual(names);
});

it("installs no unapproved name, unless a commit of the run has it", async () => {
  const allowed = { ...base, ".npmrc": "fund=false\n" };
  const [before, after] = [treeOf(base), treeOf({ ...allowed, ...needs({ b: "1" }) })];
  const branched = { ...run, branch: { ...run.branch, head: line } };
  const installed = (head: typeof before) =>
    approvedManifestsFor(branched, { at: async () => head }, before, after);
  expect(await installed(before)).toEqual(treeOf(allowed));
  expect(await installed(after)).toEqual(after);
});
