// Plans the virtual environment of a Python repository, which templates/install.py then builds.
import { packageText } from "../../core/package-files.ts";
import { fillTemplate } from "../../core/text/templates.ts";
import type { Tree } from "../../core/tree.ts";
import {
  entriesOf,
  field,
  hasFile,
  pathFrom,
  readText,
  readToml,
  shellWord,
  stringsOf,
} from "../manifests.ts";
import { offlineVariables, registriesOf, type Install, type InstallOptions } from "../tooling.ts";
import {
  extensionBuild,
  forDevelopment,
  forTests,
  hasOptionalRust,
  isPackage,
  neededByTests,
  requirementsOf,
  sessionsOf,
  sourceRoots,
  styleRequirements,
} from "./manifests.ts";
import { pytestSource } from "./test-commands.ts";

export const registries = registriesOf.python;
const manifests = ["pyproject.toml", "setup.py", "setup.cfg"];

const installer = fillTemplate(packageText("src/languages/python/templates/install.py"), {
  forTests: forTests.source,
  forDevelopment: forDevelopment.source,
});
const precompiler = packageText("src/languages/python/templates/precompile.py");
const buildSources = packageText("src/languages/python/templates/build_sources.py");

/** None if the repository declares nothing: its tests then use the host's packages. */
export function planPythonInstalls(
  tree: Tree,
  { scripts, python }: InstallOptions,
): readonly Install[] {
  const { lines, files, named } = requirementsOf(tree, python?.groups);
  const added = python?.packages ?? [];
  const manager = ["uv", "poetry"].find((name) => hasFile(tree, `${name}.lock`)) ?? "pip";
  if (manager === "pip" && lines.length + added.length === 0 && !isPackage(tree)) return [];
  const project = readToml(tree, "pyproject.toml");
  const lock = `${manager}.lock`;
  const local = manager === "pip" ? requiredFolders(tree) : localPackages(readToml(tree, lock));
  const folders = [...new Set([...(isPackage(tree) ? ["."] : []), ...local])];
  const sessions = sessionsOf(tree);
  const builders = stringsOf(field(project, "build-system", "requires") ?? "setuptools");
  const plan = {
    manager,
    scripts,
    folders,
    roots: [...sourceRoots(tree), "."],
    uv:
      stringsOf(field(project, "tool", "uv", "required-version"))[0]?.replace(/^(?=\d)/, "==") ??
      "<1",
    options: lockOptions(manager, project, named),
    extras: named,
    files,
    lines: manager === "pip" ? lines : [],
    additions: [
      ...added,
      ...(manager === "pip"
        ? []
        : sessions.flatMap((one) => one.requirements).filter((line) => /^\w[^{]*$/.test(line))),
      ...(pytestSource(tree) === undefined ? [] : ["pytest"]),
      ...(extensionBuild(tree) === null ? [] : ["pip", ...builders]),
    ],
    style: styleRequirements(tree),
    tools: [...new Set(sessions.map(({ source }) => (source === "noxfile.py" ? "nox" : "tox")))],
  };
  const sources = [lock, "Pipfile.lock", ...manifests, ...files].filter((name) =>
    hasFile(tree, name),
  );
  const inputs = new Set([
    ...sources,
    "uv.toml",
    ...folders.flatMap((folder) => manifests.map((name) => `${folder}/${name}`)),
  ]);
  const call = `python3 -I -c ${shellWord(installer)} ${shellWord(JSON.stringify(plan))}`;
  // The editable install would ask for crates to build what it then deletes.
  const noCrates = hasOptionalRust(tree) ? "CARGO_NET_OFFLINE=true " : "";
  return [
    {
      manager,
      source: manager === "pip" ? sources.join(", ") || (sessions[0]?.source ?? "") : lock,
      command: noCrates + call,
      ...(scripts === "offline" && { build: `python3 -I -c ${shellWord(buildSources)}` }),
      precompile: `timeout 120 .venv/bin/python -I -S -c ${shellWord(precompiler)}`,
      shown: manager === "uv" ? "uv sync --frozen" : "uv pip install",
      inputs: [...tree.keys()].filter((path) => inputs.has(path)),
      registries,
      programs: [".venv/bin", "~/.python-tools/bin"],
      env: {
        VIRTUAL_ENV: "/w/.venv",
        UV_PYTHON: "/w/.venv",
        ...offlineVariables.python,
      },
      skippedScripts: (output) =>
        output.match(/(?<=^Not installed, needs a build: )[\w.-]+$/gm) ?? [],
    },
  ];
}

/** A member of a uv workspace has no lockfile of its own. */
export const hasMember = (tree: Tree, folder: string): boolean =>
  localPackages(readToml(tree, "uv.lock")).includes(folder) && !hasFile(tree, `${folder}/uv.lock`);

/** Packages that requirements name by path. Left to pip, each would be a copy of the base. */
function requiredFolders(tree: Tree): readonly string[] {
  const { lines, files } = requirementsOf(tree);
  const text = [...lines, ...files.map((file) => readText(tree, file))].join("\n");
  return [...text.matchAll(/^(?:-e *|[\w.-]+ *@ *)?(?:file:)?([\w.-]+\/[\w./-]*)/gm)]
    .map(([, path = ""]) => pathFrom("", path))
    .filter((folder) => manifests.some((name) => hasFile(tree, `${folder}/${name}`)));
}

/** The folders of a lockfile's workspace members and path dependencies. */
const localPackages = (lock: unknown): readonly string[] =>
  entriesOf(field(lock, "package")).flatMap(([, one]) => {
    const source = field(one, "source");
    const keys = field(source, "type") === "directory" ? ["url"] : ["editable", "directory"];
    return keys.flatMap((key) => stringsOf(field(source, key)));
  });

/** Asks uv or Poetry for what it installs by default, and for the extras and groups of tests. */
function lockOptions(
  manager: string,
  project: unknown,
  named: readonly string[],
): readonly string[] {
  const options = (option: string, ...keys: readonly string[]) =>
    neededByTests(field(project, ...keys), named).map(([name]) => `${option}=${name}`);
  if (manager !== "poetry") {
    return [
      ...options("--extra", "project", "optional-dependencies"),
      ...options("--group", "dependency-groups"),
    ];
  }
  const poetry = field(project, "tool", "poetry");
  const groups = [
    ...entriesOf(field(poetry, "group")),
    ...entriesOf(field(project, "dependency-groups")),
  ];
  return [
    ...options("--extras", "project", "optional-dependencies"),
    ...options("--extras", "tool", "poetry", "extras"),
    ...options("--with", "tool", "poetry", "group"),
    ...groups.flatMap(([name]) =>
      field(poetry, "group", name, "optional") === true || /^docs?$/.test(name)
        ? []
        : `--with=${name}`,
    ),
    ...(entriesOf(field(poetry, "dev-dependencies")).length > 0 ? ["--with=dev"] : []),
  ];
}
