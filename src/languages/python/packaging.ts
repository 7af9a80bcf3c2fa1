// The packages that a Python repository declares, and how they are added and locked: with uv, with
// Poetry, and in requirements files.
import { no, ok, type Result } from "../../core/kernel.ts";
import { fileNameOf, folderPrefixOf, type Tree } from "../../core/tree.ts";
import {
  entriesOf,
  field,
  hasFile,
  readText,
  readToml,
  shellWord,
  stringsOf,
  subtree,
} from "../manifests.ts";
import {
  fromUrl,
  inOwnFolder,
  lockedInToml,
  urlsIn,
  withTomlVersion,
  type Addition,
  type Dependency,
  type Lock,
  type Package,
  type Packaging,
} from "../packages.ts";
import { planPythonInstalls, registries } from "./install.ts";
import { neededByTests, requirementsOf, sessionsOf, usesPython } from "./manifests.ts";
import { compiledFrom, lockRequirements, managerCommand, normalName } from "./requirements.ts";

const requirementsFile = String.raw`(?:requirements|constraints)(?:[-_./][\w.-]+)?`;

export const packaging: Packaging = {
  manifests: /(?:^|\/)pyproject\.toml$|requirements(?:[-_./]\w+)?\.(?:txt|in)$/u,
  firstManifest: (tree) =>
    usesPython(tree) && planPythonInstalls(tree, { scripts: false }).length === 0
      ? "requirements.txt"
      : null,
  names: /^[\w.-]+$/u,
  ecosystem: "pip",
  registries,
  locked: (name) => [...lockedInToml(name), String.raw`^${name}==([\w.+]+)`],
  inputs: new RegExp(
    String.raw`(?:^|/)(?:(?:pyproject|uv|tox)\.toml|setup\.(?:py|cfg)|tox\.ini|noxfile\.py|` +
      String.raw`pip\.conf)$|${requirementsFile}\.(?:txt|in)$`,
    "u",
  ),
  declared,
  normalName,
  locks: new RegExp(String.raw`(?:^|/)(?:uv|poetry)\.lock$|${requirementsFile}\.txt$`, "u"),
  lock: (tree, path) => (path.endsWith(".txt") ? lockRequirements : inOwnFolder(lock))(tree, path),
  add(tree, wanted) {
    const foreign = ["Pipfile.lock", "pdm.lock", "pylock.toml"].find((one) => hasFile(tree, one));
    if (foreign) return no(`Quorum cannot update ${foreign}, so a person has to add packages`);
    const lockfile = ["uv.lock", "poetry.lock"].find((one) => hasFile(tree, one));
    if (wanted.manifest.endsWith(".toml")) return addToProject(tree, wanted, lockfile);
    return lockfile
      ? no(`packages come from ${lockfile}; name pyproject.toml`)
      : addToRequirements(tree, wanted);
  },
};

/** Matches a requirement's name with its extras. */
const spellingsOf = (name: string): string =>
  String.raw`${name.replace(/[-_.]+/gu, "[-_.]+")}(?![\w.-])(?: *\[[\w, .-]*\])?`;

const specifiers = String.raw`(?:[ ,(]*[<>=!~]+ *[\w.*+]+\)?)*`;

function addToRequirements(tree: Tree, wanted: Package): Result<Addition, string> {
  const { name, version, manifest } = wanted;
  const text = readText(tree, manifest) ?? "";
  const sources = compiledFrom(tree, manifest);
  if (sources) return no(`${manifest} is compiled; name ${sources.join(" or ")}`);
  if (/^#.*generated/imu.test(text)) {
    return no(`${manifest} is generated, so a person has to add packages`);
  }
  const used = requirementsOf(tree).files.flatMap((one) => [one, compiledFrom(tree, one) ?? []]);
  if (hasFile(tree, manifest) && !used.flat().includes(manifest))
    return no(`tests do not use ${manifest}`);
  const pin = version === null ? "" : `==${version}`;
  const old = new RegExp(`^(${spellingsOf(name)})${specifiers}`, "gimu");
  if (text.match(old)) return ok({ text: pin ? text.replace(old, `$1${pin}`) : text });
  return ok({ text: `${text.replace(/(?<=.)$/u, "\n")}${name}${pin}\n` });
}

function addToProject(tree: Tree, wanted: Package, lockfile?: string): Result<Addition, string> {
  const { name, version, dev, manifest } = wanted;
  const [folder, project] = [folderPrefixOf(manifest), readToml(tree, manifest)];
  if (folder !== "" && lockfile !== "uv.lock") return no(`tests do not use ${manifest}`);
  const upgraded = version && withVersion(readText(tree, manifest) ?? "", project, name, version);
  if (upgraded) return ok({ text: upgraded });
  const spec = version === null ? name : `${name}==${version}`;
  const option = (flag: string, ...keys: readonly string[]): string | undefined =>
    neededByTests(field(project, ...keys), []).map(([one]) => ` ${flag} ${shellWord(one)}`)[0];
  const lockfiles = lockfile ? [lockfile] : [];
  if (lockfile ? lockfile === "poetry.lock" : field(project, "tool", "poetry", "dependencies")) {
    const group = dev ? (option("--group", "tool", "poetry", "group") ?? " --group dev") : "";
    return ok({ lockfiles, command: `${poetryFor(tree)} add --lock -n${group} ${spec}` });
  }
  const table = field(project, "project");
  if (!table || stringsOf(field(table, "dynamic")).includes("dependencies")) {
    return no(`${manifest} does not list the dependencies, so a person has to add packages`);
  }
  const group =
    option("--group", "dependency-groups") ??
    option("--optional", "project", "optional-dependencies") ??
    " --dev";
  const how = lockfile ? `--no-sync --no-build-package ${name}` : "--frozen";
  const add = `add --directory ${shellWord(`./${folder}`)} --python python3 ${how}`;
  return ok({ lockfiles, command: `${managerCommand("uv")} ${add}${dev ? group : ""} ${spec}` });
}

/** The package keeps its groups, extras and markers. Null if the project does not list it. */
function withVersion(text: string, project: unknown, name: string, version: string) {
  const old = new RegExp(`^(${spellingsOf(name)})${specifiers}(?= *(?:;|$))`, "iu");
  const lines = requirementLines(project).filter((line) => old.test(line));
  if (lines.length === 0) return withTomlVersion(text, name, version);
  // The same word may also be a keyword, or the name of a module in a tool's settings.
  const strings = /^\[.+\]|^[\w-]+(?= *= *\[)|"(?:[^"\\\n]|\\.)*"|'[^'\n]*'/gmu;
  const place = { table: "", key: "" };
  return text.replace(strings, (found) => {
    if (!/^["']/u.test(found)) return (place[found.startsWith("[") ? "table" : "key"] = found);
    const isListed = /dependenc/u.test(place.table + place.key);
    const line = found.slice(1, -1);
    return isListed ? found.replace(line, () => line.replace(old, `$1==${version}`)) : found;
  });
}

/** Poetry 2 would raise the format of an older lockfile, which Poetry 1 then warns about. */
const usesPoetry1 = (tree: Tree): boolean =>
  /^lock-version = "(?:1\.|2\.0)/mu.test(readText(tree, "poetry.lock") ?? "");

const poetryFor = (tree: Tree): string => managerCommand("poetry", usesPoetry1(tree) ? "<2" : "");

function lock(tree: Tree, name: string): Lock | null {
  if (!hasFile(tree, "pyproject.toml")) return null;
  const projects = [...tree.keys()].filter((path) => fileNameOf(path) === "pyproject.toml").sort();
  const basis = projects.map((path) => {
    const project = readToml(tree, path);
    const at = (keys: string) => field(project, ...keys.split("."));
    const own =
      name === "uv.lock"
        ? "project.name project.version tool.uv build-system.build-backend"
        : "tool.poetry.dependencies tool.poetry.dev-dependencies tool.poetry.group " +
          "tool.poetry.source tool.poetry.extras";
    const shared = "project.requires-python project.dependencies project.optional-dependencies";
    return `${shared} dependency-groups ${own}`.split(" ").map(at);
  });
  if (name === "poetry.lock") {
    const command = `${poetryFor(tree)} lock -n${usesPoetry1(tree) ? " --no-update" : ""}`;
    return { basis, command };
  }
  const command = `${managerCommand("uv")} lock --python python3`;
  return { basis: [basis, readToml(tree, "uv.toml")], command, finish: inOldRevision };
}

/** A newer uv would add a time to the line of every file, and an older one take it out again. */
function inOldRevision(text: string, old: string): string {
  if (!old.includes("[[package]]")) return text;
  const revision = /^revision = .*\n/mu;
  const kept = text.replace(revision, revision.exec(old)?.[0] ?? "");
  return /upload.time/u.test(old) ? kept : kept.replace(/, upload-time = "[^"]*"/gu, "");
}

const valuesAt = (table: unknown, ...keys: readonly string[]) =>
  entriesOf(field(table, ...keys)).map(([, value]) => value);

function requirementLines(project: unknown): readonly string[] {
  const tool = field(project, "tool");
  return [
    field(project, "project", "dependencies"),
    field(tool, "uv", "dev-dependencies"),
    ...valuesAt(project, "project", "optional-dependencies"),
    ...valuesAt(project, "dependency-groups"),
    ...valuesAt(tool, "pdm", "dev-dependencies"),
    ...valuesAt(tool, "hatch", "envs").flatMap((one) => [
      field(one, "dependencies"),
      field(one, "extra-dependencies"),
    ]),
  ].flatMap(stringsOf);
}

function declared(tree: Tree, path: string): readonly Dependency[] {
  const [name, text] = [fileNameOf(path), readText(tree, path) ?? ""];
  if (/\.(?:txt|in)$/u.test(name)) return text.replaceAll("\\\n", " ").split("\n").flatMap(inLine);
  if (name === "uv.toml" || name === "pip.conf") return urlsIn(text);
  const sessions = sessionsOf(subtree(tree, folderPrefixOf(path).slice(0, -1)));
  const lines = sessions.flatMap(({ source, requirements }) =>
    source === name ? requirements : [],
  );
  if (name === "setup.py") {
    const lists = text.match(/(?<=require\w* *= *)(?:\[(?:[^[\]]|\[[^[\]]*\])*\]|\{[^{}]*\})/giu);
    const strings = (lists ?? []).join().matchAll(/(["'])(.*?)\1( *:)?/gu);
    lines.push(...[...strings].flatMap(([, , line = "", key]) => (key ? [] : line)));
  } else if (name === "setup.cfg") {
    const lists = [
      ...(text.match(/^(?:install|setup)_requires *=.*(?:\n[ \t].*)*/gmu) ?? []),
      ...(text.match(/^\[options\.extras_require\](?:\n(?!\[).*)*/gmu) ?? []),
    ].join("\n");
    lines.push(...lists.replace(/^[\w-]+ *=/gmu, "").split("\n"));
  }
  const listed = [
    ...lines.flatMap(inLine),
    ...(name === "pyproject.toml" ? inProject(tree, path) : []),
  ];
  // An extra can include others by the project's own name.
  const own = stringsOf(field(readToml(tree, path), "project", "name")).map(normalName);
  return listed.filter((one) => one.role || !own.includes(normalName(one.name)));
}

function inProject(tree: Tree, path: string): readonly Dependency[] {
  const project = readToml(tree, path);
  const [uv, poetry] = [field(project, "tool", "uv"), field(project, "tool", "poetry")];
  const tables = [
    field(poetry, "dependencies"),
    field(poetry, "dev-dependencies"),
    ...valuesAt(poetry, "group").map((one) => field(one, "dependencies")),
  ].flatMap(entriesOf);
  const sources = [...tables, ...entriesOf(field(uv, "sources"))];
  const isLocal = ({ name }: Dependency) =>
    sources.some(
      ([one, from]) => one === name && (field(from, "path") ?? field(from, "workspace")),
    );
  const builders = stringsOf(field(project, "build-system", "requires")).flatMap(inLine);
  return [
    ...requirementLines(project)
      .flatMap(inLine)
      .filter((one) => one.role || !isLocal(one)),
    ...tables.map(([name]) => ({ name })).filter((one) => one.name !== "python" && !isLocal(one)),
    // A project that names no builder gets these two.
    ...builders.filter(({ name }) => name !== "setuptools" && name !== "wheel"),
    ...stringsOf(field(uv, "override-dependencies"))
      .flatMap(inLine)
      .map((one) => ({ role: "an override", ...one })),
    ...urlsIn(JSON.stringify([uv, tables, field(poetry, "source")])),
  ];
}

/** What a line of a requirements file asks for; nothing for a path. */
function inLine(written: string): readonly Dependency[] {
  const line = written.replace(/(?:^|\s)#.*/u, "").trim();
  const name = /^\w[\w.-]*(?= *(?:[[(<>=!~;@]|--|$))/u.exec(line)?.[0];
  const url = /\b(?!file:)[a-z][a-z+]*:\/\/[^\s;]+/u.exec(line)?.[0];
  if (url) return [fromUrl(url, name)];
  return name && !line.includes("@") ? [{ name }] : [];
}
