// The tools of Python repositories: how they are installed and tested, and how a new one starts.
import type { Tree } from "../../core/tree.ts";
import { foldersWith, type BuildCache } from "../testing.ts";
import type { Starter, Tooling } from "../tooling.ts";
import { hasMember, planPythonInstalls } from "./install.ts";
import { hasOptionalRust, pythonNeed, usesPython } from "./manifests.ts";
import { testCandidates } from "./test-commands.ts";

export const tooling: Tooling = {
  toolchains: (tree) => (usesPython(tree) ? [pythonNeed(tree)] : []),
  installs: (tree, options) => (usesPython(tree) ? planPythonInstalls(tree, options) : []),
  recipePrelude: { scriptsOff: "export PIP_ONLY_BINARY=:all: UV_NO_BUILD=1" },
  hasMember,
  optionalBuild: (tree) => (hasOptionalRust(tree) ? "the Rust extensions of setup.py" : null),
  testCandidates: (tree, hints) => (usesPython(tree) ? testCandidates(tree, hints) : []),
};

const moduleOf = (name: string): string => name.replaceAll("-", "_");

export const starters: readonly Starter[] = [
  {
    id: "python",
    language: "Python",
    runner: "pytest",
    layout: (name) =>
      `code in src/${moduleOf(name)}/, public entry __init__.py there, tests in tests/test_*.py`,
    manifest: "pyproject.toml",
    packages: ["pytest", "setuptools"],
    toolchain: {
      name: "Python",
      command: "python3 --version",
      lineOf: (major, minor) => `${major}.${minor}`,
      // One ends each October, beginning with 3.11 in 2027.
      oldestIn: (year) => `3.${11 + Math.max(0, Math.ceil(year - 2027.75))}`,
    },
    test: {
      command:
        "PYTHONPATH=$PWD/src python3 -m pytest --continue-on-collection-errors " +
        "--junitxml=/tmp/pytest.xml; r=$?; cat /tmp/pytest.xml; exit $r",
      shown: "python3 -m pytest",
    },
    testPaths: /^tests\/(?:.+\/)?(?:test_\w+\.py)?$/u,
    files: (name, version) => ({
      "pyproject.toml": [
        "[project]",
        `name = "${name}"`,
        'version = "0.1.0"',
        `requires-python = ">=${version}"`,
        "dependencies = []",
        "",
        "[project.optional-dependencies]",
        "test = []",
        "",
        "[build-system]",
        'requires = ["setuptools"]',
        'build-backend = "setuptools.build_meta"',
      ],
      [`src/${moduleOf(name)}/__init__.py`]: [`"""The public interface of ${name}."""`],
      "tests/test_package.py": [
        `import ${moduleOf(name)}`,
        "",
        "",
        "def test_package_loads():",
        `    assert ${moduleOf(name)}.__file__.endswith("__init__.py")`,
      ],
    }),
    ignored: ["__pycache__/", "*.egg-info/", ".venv/", "dist/"],
    steps: [
      "- uses: actions/setup-python@v7",
      "  with:",
      "    python-version-file: pyproject.toml",
      "- run: pip install '.[test]'",
      "- run: python -m pytest",
    ],
  },
];

/** Below this size, compiling takes a job less than half a second. */
const compiledCharsMin = 1_000_000;

/** The bytecode of large packages. Python checks each file against the hash of its source. */
export function caches(tree: Tree): readonly BuildCache[] {
  const folders = foldersWith(tree, /^__init__\.py$/u)
    .filter(
      (one) => /^\w[\w/]*$/u.test(one) && !/\b(?:tests?|testing|docs?\w*|examples)\//u.test(one),
    )
    .slice(0, 500);
  const chars = [...tree]
    .filter(([path]) => path.endsWith(".py") && folders.includes(path.replace(/[^/]+$/u, "")))
    .reduce((sum, [, { content }]) => sum + content.length, 0);
  if (chars < compiledCharsMin) return [];
  const compile = "python3 -I -S -m compileall -qq -l --invalidation-mode=checked-hash";
  return [
    {
      paths: folders.map((one) => `${one}__pycache__`),
      fill: `${compile} ${folders.join(" ")}`,
      sources: /./u,
      // The folder of a deleted package would stay, and could still be imported.
      standalone: /(?<!__init__\.py)$/u,
      isOnlyWithoutBuild: true,
    },
  ];
}
