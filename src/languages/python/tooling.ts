// The tools of Python repositories: how they are installed and tested, how a package is added, and
// how a new project starts.
import { no, ok, type Result } from "../../core/kernel.ts";
import { folderPrefixOf, type Tree } from "../../core/tree.ts";
import { field, hasFile, readText, readToml, shellWord, stringsOf } from "../manifests.ts";
import { lockedInToml, type Addition, type Package, type Packaging } from "../packages.ts";
import { foldersWith, type BuildCache } from "../testing.ts";
import type { Starter, Tooling } from "../tooling.ts";
import { hasMember, planPythonInstalls, registries } from "./install.ts";
import {
  hasOptionalRust,
  neededByTests,
  pythonNeed,
  requirementsOf,
  usesPython,
} from "./manifests.ts";
import { testCandidates } from "./test-commands.ts";

export const tooling: Tooling = {
  toolchains: (tree) => (usesPython(tree) ? [pythonNeed(tree)] : []),
  installs: (tree, options) => (usesPython(tree) ? planPythonInstalls(tree, options) : []),
  recipePrelude: { scriptsOff: "export PIP_ONLY_BINARY=:all: UV_NO_BUILD=1" },
  hasMember,
  optionalBuild: (tree) => (hasOptionalRust(tree) ? "the Rust extensions of setup.py" : null),
  testCandidates: (tree, hints) => (usesPython(tree) ? testCandidates(tree, hints) : []),
};

/** Adds a package with uv or Poetry, or to a requirements file. */
export const packaging: Packaging = {
  manifests: /(?:^|\/)pyproject\.toml$|requirements(?:[-_./]\w+)?\.txt$/u,
  firstManifest: (tree) =>
    usesPython(tree) && planPythonInstalls(tree, { scripts: false }).length === 0
      ? "requirements.txt"
      : null,
  names: /^[\w.-]+$/u,
  ecosystem: "pip",
  locked: lockedInToml,
  add(tree, wanted) {
    const foreign = ["Pipfile.lock", "pdm.lock", "pylock.toml"].find((one) => hasFile(tree, one));
    if (foreign) return no(`Quorum cannot update ${foreign}, so a person has to add packages`);
    const lock = ["uv.lock", "poetry.lock"].find((one) => hasFile(tree, one));
    if (wanted.manifest.endsWith(".toml")) return addToProject(tree, wanted, lock);
    return lock
      ? no(`packages come from ${lock}; name pyproject.toml`)
      : addToRequirements(tree, wanted);
  },
};

function addToRequirements(
  tree: Tree,
  { name, version, manifest }: Package,
): Result<Addition, string> {
  const text = readText(tree, manifest) ?? "";
  if (/--hash=|^#.*(?:generated|pip.compile)/imu.test(text)) {
    return no(`${manifest} is generated, so a person has to add packages`);
  }
  if (hasFile(tree, manifest) && !requirementsOf(tree).files.includes(manifest))
    return no(`tests do not use ${manifest}`);
  const pin = version === null ? "" : `==${version}`;
  const spelled = name.replace(/[-_.]+/gu, "[-_.]+");
  const old = new RegExp(String.raw`^(${spelled}(?![\w.-])(?:\[.*?\])?)(?: *[^\s;#])*`, "imu");
  if (old.test(text)) return ok({ text: pin ? text.replace(old, `$1${pin}`) : text });
  return ok({ text: `${text.replace(/(?<=.)$/u, "\n")}${name}${pin}\n` });
}

/** Starts a package manager, installing it if need be: a local checkout's environment has none. */
const managerCommand = (program: string): string =>
  `PATH=$PATH:/tmp/manager/bin && { command -v ${program} || { python3 -m venv /tmp/manager && ` +
  `/tmp/manager/bin/pip install -q --only-binary=:all: ${program}; }; } && ${program}`;

function addToProject(tree: Tree, wanted: Package, lock?: string): Result<Addition, string> {
  const { name, version, dev, manifest } = wanted;
  const [folder, project] = [folderPrefixOf(manifest), readToml(tree, manifest)];
  if (folder !== "" && lock !== "uv.lock") return no(`tests do not use ${manifest}`);
  const spec = version === null ? name : `${name}==${version}`;
  const option = (flag: string, ...keys: readonly string[]): string | undefined =>
    neededByTests(field(project, ...keys), []).map(([one]) => ` ${flag} ${shellWord(one)}`)[0];
  const rest = { registries, lockfiles: lock ? [lock] : [] };
  if (lock ? lock === "poetry.lock" : field(project, "tool", "poetry", "dependencies")) {
    const group = dev ? (option("--group", "tool", "poetry", "group") ?? " --group dev") : "";
    return ok({ ...rest, command: `${managerCommand("poetry")} add --lock -n${group} ${spec}` });
  }
  const table = field(project, "project");
  if (!table || stringsOf(field(table, "dynamic")).includes("dependencies")) {
    return no(`${manifest} does not list the dependencies, so a person has to add packages`);
  }
  const group =
    option("--group", "dependency-groups") ??
    option("--optional", "project", "optional-dependencies") ??
    " --dev";
  const how = lock ? `--no-sync --no-build-package ${name}` : "--frozen";
  const add = `add --directory ${shellWord(`./${folder}`)} --python python3 ${how}`;
  return ok({ ...rest, command: `${managerCommand("uv")} ${add}${dev ? group : ""} ${spec}` });
}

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
