// Reads what a Python repository declares: its layout, its interpreter, its requirements, its tox
// and nox sessions, and its formatters and linters.
import type { Tree } from "../../core/tree.ts";
import {
  commandsByJob,
  entriesOf,
  field,
  hasFile,
  hooksIn,
  pathFrom,
  readJson,
  readText,
  readToml,
  stringsOf,
} from "../manifests.ts";
import { fileLike, fileWith, isCall, linesAsCommands, usedTools, type StyleRow } from "../style.ts";
import type { FoundCommand, ToolchainNeed } from "../tooling.ts";
import { matchIn, pinnedVersionOf } from "../versions.ts";

const foreignFolder =
  /(?:^|\/)(?:\.[^/]+|node_modules|vendor|third_party|site-packages|fixtures|testdata)\//;

export const testFilesOf = (tree: Tree): readonly string[] =>
  [...tree.keys()].filter(
    (path) => /(?:^|\/)(?:test[^/]*|[^/]*_tests?)\.py$/.test(path) && !foreignFolder.test(path),
  );

/** Whether the top of the tree is meant to be built and installed. */
export function isPackage(tree: Tree): boolean {
  const project = readToml(tree, "pyproject.toml");
  const declared =
    field(project, "tool", "uv", "package") ?? field(project, "tool", "poetry", "package-mode");
  if (typeof declared === "boolean") return declared;
  if (hasFile(tree, "setup.py") || field(project, "build-system") !== undefined) return true;
  return field(project, "project") !== undefined && !hasFile(tree, "uv.lock");
}

/** False for a repository of another language that only has a few Python tools. */
export function usesPython(tree: Tree): boolean {
  if (isPackage(tree) || ["uv.lock", "poetry.lock"].some((name) => hasFile(tree, name)))
    return true;
  const hasSettings = [
    "pyproject.toml",
    "requirements.txt",
    "tox.ini",
    "pytest.ini",
    "manage.py",
  ].some((name) => hasFile(tree, name));
  const isCommon = [...tree.keys()].filter((path) => path.endsWith(".py")).length >= tree.size / 5;
  return testFilesOf(tree).length > 0 && (hasSettings || isCommon);
}

/** The folders that hold importable code, besides the top of the tree. */
export function sourceRoots(tree: Tree): readonly string[] {
  const tool = field(readToml(tree, "pyproject.toml"), "tool");
  const named = [
    "src",
    field(tool, "setuptools", "package-dir", ""),
    field(tool, "setuptools", "packages", "find", "where"),
    ...entriesOf(field(tool, "poetry", "packages")).map(([, one]) => field(one, "from")),
    /package_dir\s*=\s*\{\s*["']{2}: *["']([\w/]+)/.exec(readText(tree, "setup.py") ?? "")?.[1],
    /^package_dir\s*=\s*= *([\w/]+)/m.exec(readText(tree, "setup.cfg") ?? "")?.[1],
  ].flatMap(stringsOf);
  const sources = [...tree.keys()].filter((path) => path.endsWith(".py"));
  return [...new Set(named)].filter(
    (root) =>
      !hasFile(tree, `${root}/__init__.py`) && sources.some((path) => path.startsWith(`${root}/`)),
  );
}

/** Compiles the package's own extension modules, so that tests never load those of the base. */
export function extensionBuild(tree: Tree): FoundCommand | null {
  if (![...tree.keys()].some((path) => /\.(?:c|cc|cpp|cxx|pyx|rs)$/.test(path))) return null;
  if (/(?:ext|cffi)_modules|rust_extensions/.test(readText(tree, "setup.py") ?? "")) {
    return { command: "python3 setup.py -q build_ext --inplace --force", source: "setup.py" };
  }
  const compiles = /^build-backend.*(?:maturin|mesonpy|scikit_build)|ext-modules/m;
  if (!compiles.test(readText(tree, "pyproject.toml") ?? "")) return null;
  const command = "python3 -m pip install -q --no-index --no-deps --no-build-isolation -e .";
  return { command, source: "pyproject.toml" };
}

/** Whether the package declares that it works without its Rust extensions, which build slowly. */
export const hasOptionalRust = (tree: Tree): boolean =>
  /RustExtension\([^()]*\boptional *= *(?!False)\w/.test(readText(tree, "setup.py") ?? "");

/** Files that pin a version come before the ranges that the package supports. */
export function pythonNeed(tree: Tree): ToolchainNeed {
  const firstOf = (named: readonly (readonly [string, unknown])[]) => {
    const [source, text] = named.find(([, one]) => typeof one === "string") ?? [];
    if (source === undefined || typeof text !== "string") return null;
    return { range: text.split(/\|+/).map(rangeOf).join(" || "), source };
  };
  const project = readToml(tree, "pyproject.toml");
  const pinned = firstOf([
    matchIn(tree, ".python-version", /^(3\.\d+)/m),
    pinnedVersionOf(tree, ["python"], /^(3\.\d+)/),
  ]);
  const required = firstOf([
    ["pyproject.toml", field(project, "project", "requires-python")],
    ["pyproject.toml", field(project, "tool", "poetry", "dependencies", "python")],
    matchIn(tree, "setup.cfg", /^python_requires *= *(.+)/m),
    matchIn(tree, "setup.py", /python_requires *= *["']([^"']+)/),
  ]);
  return { program: "python3", version: pinned ?? required, ...(required && { required }) };
}

/** A PEP 440 or Poetry specifier as a semver range. Semver has no exclusions: they are left out. */
const rangeOf = (specifier: string): string =>
  [...specifier.matchAll(/([<>=!~^]*) *(\d+(?:\.\d+){0,2})\w*/g)]
    .flatMap(([, operator = "", version = ""]) => {
      const isShort = version.split(".").length === 2;
      if (operator === "!=") return [];
      if (operator === "~=") return (isShort ? "^" : "~") + version;
      return operator.replace(/^=+/, "") + version + (operator === ">" && isShort ? ".0" : "");
    })
    .join(" ") || "*";

// The packages that a Python repository declares for running and testing its code.

/** Names of extras, groups and files for tests; those for development count if there is none. */
export const forTests = /^(?:unit[-_]?|py)?test(?:s|ing)?$/;
export const forDevelopment = /^(?:dev|devel|develop|development|default|ci)$/;

interface Requirements {
  /** Lines as a requirements file has them. */
  readonly lines: readonly string[];
  /** The requirements files that those include, directly or not. */
  readonly files: readonly string[];
  /** The extras and groups that tox, nox or the workflows name. */
  readonly named: readonly string[];
}

/** The entries of a table of extras or groups that tests need. */
export function neededByTests(table: unknown, named: readonly string[]) {
  const all = entriesOf(table);
  const wanted = all.some(([name]) => forTests.test(name)) ? forTests : forDevelopment;
  return all.filter(([name]) => wanted.test(name) || named.includes(name));
}

/** @param more the names of further extras, groups and files. */
export function requirementsOf(tree: Tree, more: readonly string[] = []): Requirements {
  const project = readToml(tree, "pyproject.toml");
  const tool = field(project, "tool");
  const sessions = sessionsOf(tree);
  const named = [
    ...sessions.flatMap(({ groups }) => groups),
    ...extrasInWorkflows(tree, project),
    ...more,
  ];
  const values = (table: unknown) => neededByTests(table, named).map(([, value]) => value);
  const files = [...tree.keys()].flatMap((path) => {
    const purpose = purposeOf(path);
    return purpose === null ? [] : [{ purpose, line: `-r ${path}` }];
  });
  const purposes = Object.fromEntries(files.map(({ purpose }) => [purpose, purpose]));
  const wanted = ["", "base", ...values(purposes)];
  const pipfile = readJson(tree, "Pipfile.lock");
  const lines = [
    ...[
      field(project, "project", "dependencies"),
      field(tool, "uv", "dev-dependencies"),
      field(tool, "hatch", "envs", "hatch-test", "extra-dependencies"),
      ...values(field(project, "project", "optional-dependencies")),
      ...values(field(tool, "pdm", "dev-dependencies")),
      ...values(field(tool, "hatch", "envs")).map((one) => field(one, "dependencies")),
    ].flatMap(stringsOf),
    ...groupLines(field(project, "dependency-groups"), named),
    ...[
      field(tool, "poetry", "dependencies"),
      field(tool, "poetry", "dev-dependencies"),
      ...values(field(tool, "poetry", "group")).map((one) => field(one, "dependencies")),
      field(pipfile, "default"),
      field(pipfile, "develop"),
    ].flatMap(tableLines),
    ...files.flatMap(({ purpose, line }) => (wanted.includes(purpose) ? line : [])),
    ...sessions.flatMap(({ requirements }) => requirements.map(withOptionSpace)),
  ].filter((line) => !/[{\n]/.test(line));
  return { lines: [...new Set(lines)], files: includedFiles(tree, lines), named };
}

/** The extras that every job which runs pytest installs. Others may be huge, or in conflict. */
function extrasInWorkflows(tree: Tree, project: unknown): readonly string[] {
  const offered = [
    ...entriesOf(field(project, "project", "optional-dependencies")),
    ...entriesOf(field(project, "tool", "poetry", "extras")),
  ].flatMap(([name]) => (/^docs?$/.test(name) ? [] : name));
  if (offered.length === 0) return [];
  const extrasOf = (command: string): readonly string[] => {
    if (!/\b(?:(?:poetry|pip3?) install|(?:poetry|uv) sync|uv run) /.test(command)) return [];
    if (command.includes("--all-extras")) return command.includes("--no-extra") ? [] : offered;
    const lists = command.match(/(?<= (?:-E|--extras?)[ =])(?:"[^"]*"|\S+)|(?<=\.\[)[^\]]*/g);
    return lists?.join().match(/[\w.-]+/g) ?? [];
  };
  const jobs = commandsByJob(tree)
    .filter((commands) => commands.some((one) => /^(?!.*\binstall\b).*\bpytest\b/.test(one)))
    .map((commands) => commands.map(extrasOf).find(({ length }) => length > 0) ?? []);
  return offered.filter((name) => jobs.length > 0 && jobs.every((one) => one.includes(name)));
}

/** tox and pip take `-rFILE`, which uv refuses. */
const withOptionSpace = (line: string): string => line.replace(/^-[rce](?=[^\s=])/, "$& ");

/** `test` for requirements/test.txt or test-requirements.txt; null for other kinds of file. */
function purposeOf(path: string): string | null {
  const found = /^(?:(\w+)[-_./])?requirements(?:[-_./](\w+))?\.txt$/.exec(path);
  return found && (found[1] ?? found[2] ?? "");
}

/** Dependency groups can include each other (PEP 735). */
function groupLines(groups: unknown, named: readonly string[]): readonly string[] {
  const names = new Set(neededByTests(groups, named).map(([name]) => name));
  for (const name of names) {
    for (const [, item] of entriesOf(field(groups, name))) {
      for (const other of stringsOf(field(item, "include-group"))) names.add(other);
    }
  }
  return [...names].flatMap((name) => stringsOf(field(groups, name)));
}

/** Poetry's and Pipenv's tables. An entry without a version is not from a registry. */
const tableLines = (table: unknown): readonly string[] =>
  entriesOf(table).flatMap(([name, value]) => {
    if (name === "python" || field(value, "optional") === true) return [];
    if (Array.isArray(value)) return name;
    const extras = stringsOf(field(value, "extras")).join(",");
    const markers = stringsOf(field(value, "markers"))
      .map((one) => `; ${one}`)
      .join("");
    return stringsOf(field(value, "version") ?? value).map(
      (version) => name + (extras && `[${extras}]`) + specifierOf(version) + markers,
    );
  });

function specifierOf(constraint: string): string {
  const newest = constraint.split("|").at(-1) ?? "";
  return [...newest.matchAll(/([<>=!~^]*) *(\d[\w.*+]*)/g)]
    .map(([, operator = "", version = ""]) => {
      if (operator !== "^" && operator !== "~") return operator.replace(/^=?$/, "==") + version;
      const parts = /^\d+(?:\.\d+)*/.exec(version)?.[0].split(".") ?? [];
      const fixed = operator === "~" ? 2 : parts.findIndex((part) => part !== "0") + 1;
      return `>=${version},==${parts.slice(0, fixed || undefined).join(".")}.*`;
    })
    .join(",");
}

function includedFiles(tree: Tree, lines: readonly string[]): readonly string[] {
  const references = (text: string, from: string): readonly string[] =>
    [...text.matchAll(/^(?:-[rc]|--requirement|--constraint)[ =]*(\S+)/gm)].map(([, name = ""]) =>
      pathFrom(from, name),
    );
  const files = new Set(references(lines.join("\n"), ""));
  for (const file of files) {
    for (const other of references(readText(tree, file) ?? "", file)) files.add(other);
  }
  return [...files];
}

// What the test environments of tox and nox install and run, read without running either.

interface Session {
  readonly source: string;
  /** Lines as a requirements file has them. */
  readonly requirements: readonly string[];
  /** Names of extras and dependency groups. */
  readonly groups: readonly string[];
  /** Each as its words. Braces mark a value that is only known at run time. */
  readonly commands: readonly (readonly string[])[];
  /** `NAME=value`. */
  readonly variables: readonly string[];
}

export const sessionsOf = (tree: Tree): readonly Session[] =>
  [
    readToxIni(readText(tree, "tox.ini") ?? "", "tox.ini"),
    readToxIni(readText(tree, "setup.cfg") ?? "", "setup.cfg"),
    readToxToml(readToml(tree, "tox.toml"), "tox.toml"),
    readToxToml(field(readToml(tree, "pyproject.toml"), "tool", "tox"), "pyproject.toml"),
    readNoxfile(readText(tree, "noxfile.py") ?? ""),
  ].filter(({ commands }) => commands.length > 0);

/**
 * A command line's words, without their quotes. Of the libraries, `shell-quote` drops `$NAME`, and
 * `shlex` throws on a lone apostrophe.
 */
export const wordsOf = (line: string): readonly string[] =>
  (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"),
  );

/**
 * The lines of a value in an INI file. Underscores in keys are ignored, as tox allows both. The
 * package `ini` takes each further line of a value for a key.
 */
function iniLines(text: string, section: string, key: string): readonly string[] {
  const body = text.split(/^(?=\[)/m).find((part) => part.startsWith(`[${section}]`)) ?? "";
  const entries = body.replace(/(?:^|[ \t])#.*|^[ \t]*;.*|\\\n/gm, "").split(/^(?=\S)/m);
  const name = (entry: string) => /^\w+/.exec(entry)?.[0].replaceAll("_", "");
  const value = entries.find((entry) => name(entry) === name(key))?.replace(/^\w+\s*[=:]/, "");
  return (value ?? "").split("\n").flatMap((line) => line.trim() || []);
}

const substituteToxValues = (text: string): string =>
  text
    .replaceAll("{/}", "/")
    .replace(/\{(?:toxinidir|tox_root)\}/g, ".")
    .replace(/\{(?:env:\w+:|tty:[^{}:]*:?)([^{}]*)\}/g, "$1")
    .replace(/\{posargs:?([^{}]*)\}|(?<= )\[\]/g, "$1");

/** Of lines that depend on an environment's name, those for one that is called `tests` stay. */
function lineIfApplies(line: string): readonly string[] {
  const [, condition, rest = ""] = /^([\w!{][\w.!{}, -]*): +(.*)$/.exec(line) ?? [];
  if (condition === undefined) return [line];
  const holds = (factors: string) => factors.split("-").every((one) => /^(?:!|tests?$)/.test(one));
  return condition.split(/, */).some(holds) ? [rest] : [];
}

function readToxIni(text: string, source: string): Session {
  const lines = (key: string): readonly string[] =>
    (
      ["testenv:tests", "testenv:test", "testenv"]
        .map((section) => iniLines(text, section, key))
        .find(({ length }) => length > 0) ?? []
    )
      .flatMap((line) => {
        const [, section, other = ""] = /^\{\[(.+)\](\w+)\}$/.exec(line) ?? [];
        return section === undefined ? line : iniLines(text, section, other);
      })
      .map(substituteToxValues)
      .flatMap(lineIfApplies);
  return {
    source,
    requirements: lines("deps"),
    groups: [...lines("extras"), ...lines("dependency_groups")].flatMap((one) => one.split(/, */)),
    commands: lines("commands").map(wordsOf),
    variables: lines("set_env").map((line) => line.replace(/ *= */, "=")),
  };
}

function readToxToml(settings: unknown, source: string): Session {
  const list = (key: string): readonly unknown[] =>
    [field(settings, "env_run_base", key) ?? []].flat();
  const legacy = field(settings, "legacy_tox_ini");
  if (typeof legacy === "string") {
    const indent = /^[ \t]*(?=\[)/m.exec(legacy)?.[0] ?? "";
    return readToxIni(`\n${legacy}`.replaceAll(`\n${indent}`, "\n"), source);
  }
  const words = (command: unknown): readonly string[] =>
    [command]
      .flat()
      .flatMap((word) => stringsOf(field(word, "default") ?? word))
      .flatMap((word) => substituteToxValues(word) || []);
  return {
    source,
    requirements: words(list("deps")),
    groups: stringsOf([...list("extras"), ...list("dependency_groups")]),
    commands: list("commands").map(words),
    variables: list("set_env")
      .flatMap(entriesOf)
      .flatMap(([name, value]) => words(value).map((one) => `${name}=${one}`)),
  };
}

/** Options of pip and uv, whose value is the next word and so no requirement. */
const takesValue = /^(?:--(?:group|only|no-bin|config|index|extra-index|find)[^=]*|-[Cif])$/;

function readNoxfile(text: string): Session {
  const running = text.split(/^def /m).filter((one) => /["'](?:pytest|unittest)["']/.test(one));
  const body = running.find((one) => /^tests?\(/.test(one)) ?? running[0] ?? "";
  const calls = (method: string): readonly (readonly string[])[] =>
    [...body.matchAll(new RegExp(`\\.${method}\\(((?:[^()]|\\([^()]*\\))*)\\)`, "g"))].map(
      ([, list = ""]) =>
        (list.match(/(?:"[^"]*"|'[^']*'|\([^()]*\)|[^,])+/g) ?? []).flatMap((argument) => {
          const literal = /^f?(["'])(.*)\1$/.exec(argument.trim())?.[2];
          return literal ?? (/^\s*(?:\*|\w+=|$)/.test(argument) ? [] : "{}");
        }),
    );
  const installed = calls("install").flatMap((words) =>
    words
      .join("\n")
      .replace(/^(-[rce])\n/gm, "$1 ")
      .split("\n"),
  );
  return {
    source: "noxfile.py",
    requirements: installed.filter(
      (line, i) => !takesValue.test(installed[i - 1] ?? "") && !/^-[^rce]/.test(line),
    ),
    groups: installed.filter((_, i) => installed[i - 1] === "--group"),
    commands: calls("run"),
    variables: [],
  };
}

// The formatters and linters of Python.

const extensions = "py pyi";
const projectFiles = ["pyproject.toml"];
const sharedSettings = ["setup.cfg", "tox.ini"];

/** In tox.ini, a name without arguments is a dependency. */
const toxCommands = (tree: Tree) =>
  linesAsCommands(tree, "tox.ini", /(?<=^commands ?=|^[ \t]) *\w[\w.-]* [\w{.-].*/gmu);

const styleTools: readonly StyleRow[] = [
  {
    name: "isort",
    extensions,
    options: /(?:--profile|--line-length|-l)[ =]\S+/u,
    configuredIn: (tree) =>
      fileLike(tree, /^\.isort\.cfg$/u) ??
      fileWith(tree, [...projectFiles, ...sharedSettings], /^\[(?:tool[.:])?isort\]/mu),
    commands: (options) => ({
      format: `isort${options} --filter-files "$@"`,
      probe: "isort --version",
    }),
  },
  {
    name: "black",
    extensions,
    call: /^black(?:-jupyter)?(?= |$)/u,
    options: /-[SC]\b|--(?:skip-[\w-]+|preview)|(?:-[lt]|--line-length|--target-version)[ =]\S+/u,
    configuredIn: (tree) => fileWith(tree, projectFiles, /^\[tool\.black\]/mu),
    commands: (options) => ({ format: `black${options} "$@"`, probe: "black --version" }),
  },
  {
    name: "ruff format",
    extensions,
    call: /^ruff[ -]format\b/u,
    options: /--preview|--(?:config|line-length)[ =]\S+/u,
    configuredIn: (tree) =>
      fileWith(
        tree,
        [...projectFiles, "ruff.toml", ".ruff.toml"],
        /^\[(?:tool\.ruff\.)?format\]/mu,
      ),
    commands: (options) => ({
      format: `ruff format${options} --force-exclude "$@"`,
      probe: "ruff --version",
    }),
  },
  {
    name: "ruff check",
    extensions,
    call: /^ruff(?:-check)?(?= (?!format)|$)/u,
    options: /--preview|--(?:config|line-length|(?:extend-)?select|ignore)[ =]\S+/u,
    configuredIn: (tree) =>
      fileLike(tree, /^\.?ruff\.toml$/u) ?? fileWith(tree, projectFiles, /^\[tool\.ruff[\].]/mu),
    commands: (options) => ({
      lint: `ruff check${options} --force-exclude --output-format=pylint "$@"`,
      fix: `ruff check${options} --force-exclude --fix --output-format=pylint "$@"`,
      probe: "ruff --version",
    }),
  },
  {
    name: "flake8",
    extensions: "py",
    options: /--(?:config|max-line-length|(?:extend-)?(?:select|ignore))[ =]\S+/u,
    configuredIn: (tree) => fileWith(tree, [".flake8", ...sharedSettings], /^\[flake8\]/mu),
    commands: (options) => ({
      lint: `flake8${options} --jobs=1 --format=default "$@"`,
      probe: "flake8 --version",
    }),
  },
  {
    name: "mypy",
    extensions,
    // It checks what the repository names, since other files, such as tests, often have no types.
    call: /^mypy (?:.* )?[\w.]/u,
    options: /(?!--install-types|--non-interactive)[\w./=,-]+/u,
    configuredIn: (tree) => fileWith(tree, ["mypy.ini", ...projectFiles], /mypy\][^[]*\nfiles ?=/u),
    commands: (options) => ({
      lint: `timeout 90 mypy${options} --no-pretty --python-executable=python3 | sed /:.note:/d`,
      probe: "mypy --version",
      cache: ".mypy_cache",
    }),
  },
];

export const style = styleTools.map((row): StyleRow => ({ ...row, scripts: toxCommands }));

/** The tools as requirements, at the versions that pre-commit or a project's file pins. */
export function styleRequirements(tree: Tree): readonly string[] {
  const hooks = hooksIn(tree);
  const texts = [...tree.keys()]
    .filter((path) =>
      /^(?:(?:uv|poetry)\.lock|pyproject\.toml|tox\.ini)$|requirements.*\.txt$/u.test(path),
    )
    .map((path) => readText(tree, path) ?? "");
  const all = usedTools(style, tree).map(({ row }) => {
    const [name = ""] = row.name.split(" ");
    const pin = new RegExp(String.raw`(?<![\w-])${name}(?: ?== ?|"\nversion = ")(\d[\w.*]*)`, "u");
    const version =
      hooks.find(({ command }) => isCall(row, command))?.version ?? pin.exec(texts.join("\n"))?.[1];
    return version ? `${name}==${version}` : name;
  });
  return [...new Set(all)];
}
