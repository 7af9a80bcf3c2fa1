// Reads tsconfig.json and jsconfig.json as TypeScript does. The repository's own compiler cannot be
// asked: it may have none, and from version 7 on there is no interface for JavaScript.
import type { ParseError } from "jsonc-parser";

const fs: typeof import("node:fs") = require("node:fs");
const { createRequire }: typeof import("node:module") = require("node:module");
const path: typeof import("node:path") = require("node:path");
// It is supplied beside this file, and must be loaded before Yarn's Plug'n'Play is set up.
const jsonc: typeof import("jsonc-parser") = require("./node_modules/jsonc-parser");

export interface CompilerOptions {
  readonly baseUrl?: string | null;
  readonly paths?: Readonly<Record<string, readonly string[]>> | null;
  readonly target?: string;
  readonly jsx?: string;
  readonly [other: string]: unknown;
}

const lists = ["files", "include", "exclude"] as const;

/** A file of settings together with those that it extends. Its lists and `baseUrl` are absolute. */
interface Settings extends Partial<Record<(typeof lists)[number], readonly string[]>> {
  readonly options: CompilerOptions;
  /** The folder of the file that has set `paths`. */
  readonly pathsFolder?: string;
  /** What could not be read. As in TypeScript, the rest still counts. */
  readonly problems: readonly string[];
}

interface Project extends Settings {
  readonly folder: string;
}

const isFile = (file: string) => fs.existsSync(file) && fs.statSync(file).isFile();
const listOf = (value: unknown): string[] =>
  [value].flat().filter((one) => typeof one === "string");

function parse(file: string) {
  const errors: ParseError[] = [];
  const text = fs.readFileSync(file, "utf8").replace(/^\uFEFF/, "");
  const fields = jsonc.parse(text, errors, { allowTrailingComma: true, allowEmptyContent: true });
  const problems = errors.slice(0, 1).map(({ offset }) => {
    return `${file} is malformed in line ${text.slice(0, offset).split("\n").length}`;
  });
  return { fields: Object(fields), problems };
}

/** The file that `extends` names: a path, a file of a package, or a package's own settings. */
function findExtended(name: string, from: string): string | undefined {
  if (/^\.{0,2}\//.test(name)) {
    return [name, `${name}.json`].map((one) => path.resolve(from, "..", one)).find(isFile);
  }
  const resolve = (one: string): string[] => {
    try {
      return [createRequire(from).resolve(one)].filter((file) => !/\.[cm]?js$/.test(file));
    } catch {
      return [];
    }
  };
  const named = resolve(`${name}/package.json`).flatMap((manifest) =>
    listOf(parse(manifest).fields.tsconfig).map((one) => path.resolve(manifest, "..", one)),
  );
  return [...named, ...[name, `${name}.json`, `${name}/tsconfig.json`].flatMap(resolve)].find(
    isFile,
  );
}

/** @param top the folder of the project's own file, for which `${configDir}` stands. */
function readSettings(file: string, top: string, extending: readonly string[] = []): Settings {
  if (extending.includes(file)) return { options: {}, problems: [`${file} extends itself`] };
  const { fields, problems } = parse(file);
  const absolute = (one: string) => path.resolve(file, "..", one.replace("${configDir}", top));
  const options: CompilerOptions = Object(fields.compilerOptions);
  const own: Settings = {
    ...Object.fromEntries(
      lists.filter((key) => fields[key]).map((key) => [key, listOf(fields[key]).map(absolute)]),
    ),
    options: {
      ...options,
      ...(typeof options.baseUrl === "string" && { baseUrl: absolute(options.baseUrl) }),
    },
    ...(options.paths && { pathsFolder: path.dirname(file) }),
    problems,
  };
  const extended = listOf(fields.extends).map((name): Settings => {
    const found = findExtended(name, file);
    return found
      ? readSettings(found, top, [...extending, file])
      : { options: {}, problems: [`${file} extends ${name}, which is missing`] };
  });
  return [...extended, own].reduce((earlier, later) => ({
    ...earlier,
    ...later,
    options: { ...earlier.options, ...later.options },
    problems: [...earlier.problems, ...later.problems],
  }));
}

/** The project of a file of settings, followed by those that it refers to. */
function readProjects(file: string, seen = new Set<string>()): readonly Project[] {
  if (seen.has(file) || !isFile(file)) return [];
  seen.add(file);
  const folder = path.dirname(file);
  const referred = [parse(file).fields.references]
    .flat()
    .flatMap((one) => listOf(one?.path))
    .map((one) => path.resolve(folder, one.endsWith(".json") ? one : `${one}/tsconfig.json`));
  return [
    { ...readSettings(file, folder), folder },
    ...referred.flatMap((one) => readProjects(one, seen)),
  ];
}

function includes(project: Project, source: string): boolean {
  const { files, include = files ? [] : [project.folder], exclude = [] } = project;
  const matches = (pattern: string) =>
    path.matchesGlob(source, pattern) || path.matchesGlob(source, `${pattern}/**`);
  return files?.includes(source) || (include.some(matches) && !exclude.some(matches));
}

const known = new Map<string, readonly Project[]>();

/** The projects of the nearest settings in a folder or above it. */
function projectsAbove(folder: string): readonly Project[] {
  if (!known.has(folder)) {
    const file = ["ts", "js"].map((one) => path.join(folder, `${one}config.json`)).find(isFile);
    const above = path.dirname(folder);
    known.set(folder, file ? readProjects(file) : above === folder ? [] : projectsAbove(above));
  }
  return known.get(folder) ?? [];
}

/** Those that include the source come first. A probe is in none, and imports what any of them can. */
function projectsOf(source: string): readonly Project[] {
  const all = projectsAbove(path.dirname(source));
  const own = all.length > 1 ? all.filter((one) => includes(one, source)) : [];
  return [...new Set([...own, ...all])];
}

/** Where a name may be, without its ending. Of `paths`, the pattern with the longest start counts. */
function placesOf(name: string, { options, pathsFolder, folder }: Project): readonly string[] {
  const [best] = Object.entries(options.paths ?? {})
    .flatMap(([pattern, targets]) => {
      const [start = "", end] = pattern.split("*");
      if (end === undefined) return name === pattern ? { rank: Infinity, star: "", targets } : [];
      const rest = name.slice(start.length);
      if (!name.startsWith(start) || !rest.endsWith(end)) return [];
      return { rank: start.length, star: rest.slice(0, rest.length - end.length), targets };
    })
    .toSorted((a, b) => b.rank - a.rank);
  const targets = listOf(best?.targets).map((one) =>
    one.replace("${configDir}", folder).replace("*", () => best?.star ?? ""),
  );
  const base = options.baseUrl ?? pathsFolder ?? folder;
  return [...targets, name].map((one) => path.resolve(base, one));
}

const api = { placesOf, projectsOf };
export type TsConfig = typeof api;
module.exports = api;
