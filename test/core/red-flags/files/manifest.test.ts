// Which edits of manifests need a review and are verified, and which stay protected.
import { expect, it } from "vitest";
import { flagChange } from "../../../../src/core/red-flags/raise.ts";
import { restoreProtectedFiles } from "../../../../src/core/verify/forged-reports.ts";
import { treeOf } from "../../patch/trees.ts";
import { file } from "../examples.ts";
import { proposed } from "../reading.ts";

const files: Readonly<Record<string, string>> = {
  "package.json": '{"name": "a", "scripts": {"test": "jest"}§}\n',
  "test/package.json": '{"name": "a"§}\n',
  ".github/a/package.json": '{"name": "a"§}\n',
  "composer.json": '{"name": "a"§}\n',
  "pyproject.toml": '[project]\nname = "a"\n§\n[tool.pytest]\nx = 1\n',
  "setup.cfg": "[entry_points]\na.rules =\n  b = a:b\n§\n[tool:pytest]\naddopts = -q\n",
  "Cargo.toml": '[package]\nname = "a"\n§\n[[bin]]\nname = "z"\ntest = false\n',
  "b/Cargo.toml": '[[bin]]\nname = "z§"\nharness = false\n',
  ".gitignore": "*.log\n§\n",
  "src/.gitignore": "!kept.log§\n",
  "MANIFEST.in": "§\n",
};

/** @param text is put in the place of the file's `§`. */
function judge(path: string, text: string, more = {}) {
  const plain = Object.entries(files).map(([name, one]) => [name, one.replace("§", "")] as const);
  const base = {
    ...Object.fromEntries(plain),
    "src/a.py": "",
    "src/kept.log": "",
    "old.log": "",
    ...more,
  };
  const edited = files[path]?.replace("§", text) ?? text;
  const flags = flagChange(proposed(file(path, edited, { files: base })))
    .filter(({ id }) => id === "manifest" || id === "protected")
    .map(({ id, severity }) => `${id} ${severity}`);
  const after = treeOf({ ...base, [path]: edited });
  return { flags, restored: restoreProtectedFiles(treeOf(base), after, []).restored };
}

it.each([
  ["package.json", ', "exports": {"./b": "./b.js"}, "bin": "c.js", "files": ["a:b"]'],
  ["composer.json", ', "autoload": {"psr-4": {"A": "src"}}'],
  ["pyproject.toml", '[project.entry-points."a.rules"]\nb = "a.b:c"'],
  ["pyproject.toml", 'scripts.a = "a:main"\n[tool.setuptools.package-data]\na = ["*.json"]'],
  ["pyproject.toml", '[tool.hatch.build.targets.wheel]\npackages = ["a"]'],
  ["pyproject.toml", '[tool.poetry]\ndescription = "A"'],
  ["setup.cfg", "\n  # New.\n  c = a.c:check"],
  ["setup.cfg", "[options]\npackages = find:"],
  ["Cargo.toml", 'include = ["src"]\n[[bin]]\nname = "b"\npath = "b.rs"'],
  [".gitignore", "/out/"],
  ["docs/.gitignore", "*.py\n"],
  ["MANIFEST.in", "include a.json"],
])("verifies %s with %j, and asks for a review", (path, text) => {
  expect(judge(path, text)).toEqual({ flags: ["manifest person"], restored: [] });
});

it.each([
  ["package.json", ', "dependencies": {"b": "1"}'],
  ["package.json", ', "jest": {}'],
  ["package.json", ', "__proto__": {"a": 1}'],
  ["package.json", ', "scripts": {"test": "true"}, "scr\\u0069pts": {"test": "jest"}'],
  ["package.json", ', "bin": {"jest": "a.js"}'],
  ["package.json", ', "bin": {"../a": "a.js"}'],
  ["package.json", ', "bin": ["tools/node"]'],
  ["package.json", ', "exports": {"test": "./a.js", "default": "./b.js"}'],
  ["package.json", ","],
  ["new/package.json", '{"main": "a.js"}'],
  ["test/package.json", ', "main": "a.js"'],
  [".github/a/package.json", ', "main": "a.js"'],
  ["composer.json", ', "autoload": {"files": ["a.php"]}'],
  ["composer.json", String.raw`, "autoload": {"psr-4": {"PHPUnit\\": "a"}}`],
  ["pyproject.toml", 'scripts.cat = "a:b"'],
  ["pyproject.toml", 'dependencies = ["b"]'],
  ["pyproject.toml", 'entry-points.pytest11.a = "a"'],
  ["pyproject.toml", 'entry-points.a.b = "a\\n[pytest11]\\nc = a"'],
  ["pyproject.toml", 'scripts."python3.12" = "a:b"'],
  ["pyproject.toml", '[tool.poetry.plugins."distutils.commands"]\na = "a:b"'],
  ["pyproject.toml", "[tool.hatch.build.targets.wheel.hooks.custom]"],
  ["setup.cfg", "PyTest11 = a = a"],
  ["setup.cfg", "  [pytest11]\n  a = a"],
  ["setup.cfg", "[tool:pytest]\naddopts = -k none"],
  ["setup.cfg", "[options.package_data]\n  [options]\n  install_requires = b"],
  ["setup.cfg", "# a\f[flake8]"],
  ["setup.cfg", "[DEFAULT]\npytest11 = a = a"],
  ["Cargo.toml", "[lib]\nharness = false"],
  ["Cargo.toml", "autotests = false"],
  ["Cargo.toml", '[[test]]\nname = "a"'],
  ["b/Cargo.toml", "2"],
  [".gitignore", "*.py"],
  [".gitignore", "test/"],
  ["src/.gitignore", "2"],
])("refuses %s with %j", (path, text) => {
  expect(judge(path, text)).toEqual({ flags: ["protected spoil"], restored: [path] });
});

it("refuses a command that Yarn's lockfile would have to list", () => {
  const { flags } = judge("package.json", ', "bin": "a.js"', { "yarn.lock": "\n__metadata:\n" });
  expect(flags).toEqual(["protected spoil"]);
});

it.each([
  [{ main: "b.js" }, false],
  [{ exports: { types: "./b.d.ts", default: "./b.js" } }, false],
  [{ exports: { ".": "./a.js", "./b": { import: "./b.js", require: "./b.cjs" } } }, false],
  [{ exports: { ".": { development: "./b.js", default: "./a.js" } } }, true],
  [{ main: "b.js", module: "a.js" }, true],
])("holds %j as a build file, if old tests may load other code than users: %s", (now, isHeld) => {
  const base = { "package.json": '{"main": "a.js"}' };
  const flags = flagChange(proposed(file("package.json", JSON.stringify(now), { files: base })));
  expect(flags.map(({ id }) => id)).toEqual(isHeld ? ["build-file", "manifest"] : ["manifest"]);
});

it.each([
  ["./a.d.ts", ["manifest"]],
  ["./b.js", ["build-file", "manifest"]],
])("flags the types %s for an export with two formats as %j", (types, expected) => {
  const exports = { import: "./a.mjs", require: "./a.cjs" };
  const base = { "package.json": JSON.stringify({ exports }) };
  const now = JSON.stringify({ exports: { types, ...exports } });
  const flags = flagChange(proposed(file("package.json", now, { files: base })));
  expect(flags.map(({ id }) => id)).toEqual(expected);
});
