// What is detected from the manifests of Python repositories.
import { describe, expect, it } from "vitest";
import { requirementsOf } from "../../../src/languages/python/manifests.ts";
import { tooling } from "../../../src/languages/python/tooling.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";

type Files = Record<string, string>;
const repository = (files: Files) => treeOf({ "tests/test_a.py": "import unittest", ...files });
const candidates = (files: Files) => tooling.testCandidates?.(repository(files), []) ?? [];
const install = (files: Files) => tooling.installs?.(repository(files), { scripts: false })[0];
const tox = (text: string) => ({ "tox.ini": `[testenv]\n${text}\n[testenv:lint]\ndeps = ruff` });
const toml = (...lines: string[]) => ({ "pyproject.toml": lines.join("\n") });
const nox = (call: string) => ({
  "noxfile.py": `def lint(s):\n  s.install("ruff")\ndef tests(s):\n  s.${call}`,
});

describe("the test command", () => {
  it.each<[Files, string]>([
    [{}, "unittest discover -s tests -v"],
    [{ "tests/__init__.py": "" }, "unittest discover -v"],
    [{ "tests/test_a.py": "def test_a(): pass" }, "pytest"],
    [toml("\ufeff[tool.pytest]"), "pytest"],
    [tox("commands = {envpython} -m pytest --cov a \\\n  -x {posargs:unit}"), "pytest unit"],
    [tox('commands = pytest -m "not slow" --basetemp {envtmpdir}'), "pytest -m 'not slow'"],
    [tox("commands =\n  pytest a\n  pytest b"), "pytest"],
    [toml("[tool.tox.env_run_base]", 'commands = [["python", "-m", "unittest"]]'), "unittest -v"],
    [nox('run("pytest", "-n", cpus(), "unit", *s.posargs, env={"A": "b"})'), "pytest unit"],
  ])("of %j is %s", (files, shown) => {
    expect(candidates(files)[0]?.shown).toBe(`python3 -m ${shown}`);
  });

  it("has src on the path and the variables of tox", () => {
    const [first] = candidates({ "src/a.py": "", ...tox("setenv = A = b c\ncommands = pytest") });
    expect(first?.command).toMatch(/^PYTHONPATH=\$PWD\/src A='b c' python3/);
  });

  it("overrides an early stop and a coverage threshold", () => {
    const [first] = candidates({ "pytest.ini": "[pytest]\naddopts = -x\n  --cov=a" });
    expect(first?.command).toContain("--maxfail=0 --no-cov");
  });

  it.each([
    ["\n  # coverage:\n\n  --cov=a", true],
    ["-q\n  # --cov=a\n", false],
    ["-q # why\n\nother = --cov=a", false],
  ])("reads past the comments in the options %j", (options, isOff) => {
    const [first] = candidates({ "setup.cfg": `[tool:pytest]\naddopts = ${options}` });
    expect(first?.command.includes("--no-cov")).toBe(isOff);
  });

  it("follows a hint that runs tests", () => {
    const hints = ["pip install pytest", "uv run pytest -q unit | tee log"].map((command) => ({
      command,
      source: "ci",
    }));
    const found = tooling
      .testCandidates?.(repository({}), hints)
      .filter(({ kind }) => kind === "hint");
    expect(found?.map(({ shown }) => shown)).toEqual(["python3 -m pytest unit"]);
  });

  it("compiles extension modules first", () => {
    expect(
      candidates({ "setup.py": "setup(ext_modules=[a])", "a.c": "" })[0]?.build?.command,
    ).toContain("--force");
  });

  it.each([
    ['ext_modules=[Extension("a")]', [true, false]],
    ['rust_extensions=[RustExtension("a", optional=False)]', [true, false]],
    ['rust_extensions=[RustExtension("a", optional=is_optional)]', [false, true]],
  ])("is tried with and without the build of %s in the order %j", (extensions, order) => {
    const found = candidates({ "setup.py": `setup(${extensions})`, "a.rs": "" }).slice(0, 2);
    expect(found.map(({ build }) => build !== null)).toEqual(order);
    expect(found[0]?.command).toBe(found[1]?.command);
  });
});

describe("pytest's workers", () => {
  const declared = toml("[dependency-groups]", 'dev = ["pytest", "pytest-xdist>=3"]');
  const make = (command: string) => ({ Makefile: `test:\n\t${command}\n` });
  const shown = (files: Files) => candidates(files).map((one) => one.shown?.slice(11));

  it.each<[Files, string]>([
    [make("uv run pytest -n auto"), "-n auto --maxprocesses=8"],
    [make("pytest --numprocesses=4 --dist loadfile"), "-n auto --maxprocesses=4 --dist=loadfile"],
    [make("pytest -n 16"), "-n auto --maxprocesses=8"],
    [tox("commands = pytest -nauto"), "-n auto --maxprocesses=8"],
  ])("are tried first where the repository uses them in %j", (files, options) => {
    expect(shown({ ...declared, ...files })).toEqual([`pytest ${options}`, "pytest"]);
  });

  it.each<Files>([
    declared,
    { ...declared, ...make("pytest -n 0") },
    { ...declared, ...make("pytest | tail -n 20") },
    { ...toml("[tool.pytest]"), ...make("pytest -n auto") },
  ])("are not used in %j", (files) => {
    expect(shown(files)).toEqual(["pytest"]);
  });
});

describe("the install", () => {
  it.each<[Files, string[]]>([
    [toml("[project.optional-dependencies]", 'tests = ["a"]', 'dev = ["b"]'), ["a"]],
    [
      toml(
        "[dependency-groups]",
        'dev = [{include-group = "x"}]',
        'x = ["a", {include-group = "dev"}]',
      ),
      ["a"],
    ],
    [
      toml("[tool.poetry.dependencies]", 'python = "^3.9"', 'a = "^0.2.1"', 'b = "*"'),
      ["a>=0.2.1,==0.2.*", "b"],
    ],
    [{ "requirements/test.txt": "", "docs/requirements.txt": "" }, ["-r requirements/test.txt"]],
    [tox("deps =\n  a # why\n  old: b\n  -r{toxinidir}/c.txt\ncommands = x"), ["a", "-r ./c.txt"]],
    [tox("deps =\n  -rc.txt\n  -c pins.txt\ncommands = x"), ["-r c.txt", "-c pins.txt"]],
    [nox('install("a", "--config-settings", "b=c"); s.run("pytest")'), ["a"]],
    [nox('install("-U", "-e", ".[x]", "pytest"); s.run("pytest")'), ["-e .[x]", "pytest"]],
  ])("of %j has %j", (files, lines) => {
    expect(requirementsOf(repository(files)).lines).toEqual(lines);
  });

  it.each([
    [["poetry install --all-extras; poetry run pytest"], ["laws", "gpu"]],
    [["pip install -e '.[laws,unknown]'; pytest"], ["laws"]],
    [["uv run --extra laws pytest", "uv sync --all-extras; pytest"], ["laws"]],
    [["poetry install --all-extras; pip install pytest; mkdocs build"], []],
  ])("takes from the jobs %j the extras %j", (scripts, extras) => {
    const jobs = Object.fromEntries(scripts.map((run, i) => [`j${i}`, { steps: [{ run }] }]));
    const files = {
      ...toml("[tool.poetry.extras]", "laws = []", "gpu = []", "docs = []"),
      "poetry.lock": "",
      ".github/workflows/ci.yml": JSON.stringify({ jobs }),
    };
    expect(install(files)?.command.match(/(?<=--extras=)\w+/gu) ?? []).toEqual(extras);
  });

  it("depends on included files", () => {
    const files = { "tests/requirements.txt": "-c ../pins.txt", "pins.txt": "a==1" };
    expect(install(files)?.inputs).toEqual(Object.keys(files));
  });

  it.each(["uv", "poetry"])("follows %s.lock", (manager) => {
    expect(install({ [`${manager}.lock`]: "" })).toMatchObject({
      manager,
      source: `${manager}.lock`,
    });
  });

  it("is left out if nothing is declared, or if Python only builds the documentation", () => {
    expect(install({})).toBeUndefined();
    expect(
      tooling.installs?.(treeOf({ "requirements.txt": "mkdocs" }), { scripts: false }),
    ).toEqual([]);
  });
});

it("keeps the manifest's oldest Python beside a version file", () => {
  const files = {
    ".python-version": "3.13.3",
    ...toml("[project]", 'requires-python = ">=3.13.3"'),
  };
  expect(tooling.toolchains?.(repository(files))).toMatchObject([
    { version: { range: "3.13" }, required: { range: ">=3.13.3" } },
  ]);
});

it.each<[Files, string]>([
  [{ ".python-version": "3.12.4\n" }, "3.12"],
  [toml("[project]", 'requires-python = ">=3.8, !=3.9.0, <4"'), ">=3.8 <4"],
  [{ "setup.py": 'setup(python_requires="~=3.9")' }, "^3.9"],
])("%j asks for Python %s", (files, range) => {
  expect(tooling.toolchains?.(repository(files))[0]?.version?.range).toBe(range);
});

it("does not try a guide's example of a single test", () => {
  const hint = { command: "pytest tests/test_a.py::test_one", source: "CONTRIBUTING.md" };
  expect(tooling.testCandidates?.(repository({}), [hint])).toEqual(candidates({}));
});

it("adds a recipe's groups and packages to the detected install", () => {
  const tree = repository({
    "pyproject.toml": '[project]\nname = "a"\n[dependency-groups]\nlint = ["pylint"]\n',
    "requirements-lint.txt": "djlint\n",
  });
  const commandWith = (python = {}) =>
    tooling.installs?.(tree, { scripts: false, python })[0]?.command;
  const added = /"pylint".*-r requirements-lint\.txt.*"pyright==1\.1"/u;
  expect(commandWith({ groups: ["lint"], packages: ["pyright==1.1"] })).toMatch(added);
  expect(commandWith()).not.toMatch(/"pylint"|-r requirements-lint|pyright/u);
});
