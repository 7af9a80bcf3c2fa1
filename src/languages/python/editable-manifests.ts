// What agents may edit in pyproject.toml and setup.cfg, and how their entry points are installed.
import { parse, stringify } from "smol-toml";
import { packageText } from "../../core/package-files.ts";
import {
  isFreeCommand,
  undoScript,
  type ManifestEdit,
  type ManifestFormat,
} from "../editable-manifests.ts";
import { entriesOf, field, shellWord, stringsOf } from "../manifests.ts";
import { wordSet } from "../red-flags.ts";

/** Takes only what setuptools and pytest, which have different parsers, read in the same way. */
function parseIni(text: string): unknown {
  if (/(?![\n\t])[\p{Cc}\p{Zl}\p{Zp}]/u.test(text)) throw new Error("it has a control character");
  const sections = new Map<string, Map<string, string[]>>();
  let section: Map<string, string[]> | undefined;
  let value: string[] | undefined;
  for (const [n, line] of text.split("\n").entries()) {
    if (/^[ \t]*(?:[#;]|$)/u.test(line)) continue;
    const name = /^\[([^\]#;]+)\][ \t]*(?:[#;][^\]]*)?$/u.exec(line)?.[1];
    const [, key, first = ""] = /^([^\s[=:][^=:]*)[=:](.*)$/u.exec(line) ?? [];
    if (value && /^[ \t]/u.test(line)) value.push(line.trim());
    else if (name && !sections.has(name)) {
      sections.set(name, (section = new Map()));
      value = undefined;
    } else if (key && section && !section.has(key.trim())) {
      section.set(key.trim(), (value = first.trim() ? [first.trim()] : []));
    } else throw new Error(`line ${n + 1} is malformed, or repeats a name`);
  }
  return Object.fromEntries([...sections].map(([name, keys]) => [name, Object.fromEntries(keys)]));
}

/** Each as its group and the line `name = target`. */
function entryPointsIn(manifest: unknown): readonly (readonly [string, string])[] {
  const [project, poetry] = [field(manifest, "project"), field(manifest, "tool", "poetry")];
  const groups: readonly (readonly [string, unknown])[] = [
    ["console_scripts", field(project, "scripts")],
    ["console_scripts", field(poetry, "scripts")],
    ["gui_scripts", field(project, "gui-scripts")],
    ...[field(project, "entry-points"), field(poetry, "plugins")].flatMap(entriesOf),
    ...["entry_points", "options.entry_points"].flatMap((key) => entriesOf(field(manifest, key))),
  ];
  return groups.flatMap(([group, entries]) =>
    entriesOf(typeof entries === "string" ? [entries] : entries).map(([name, target]) => {
      const text = typeof target === "string" ? target : JSON.stringify(target);
      return [group, Array.isArray(entries) ? text : `${name} = ${text}`] as const;
    }),
  );
}

/** They run, check or build the tests, and load each plugin that is installed. */
const tools = wordSet([
  "python py.test pytest nose nosetests stestr tox nox coverage hypothesis flake pylint mypy ruff",
  "pip uv virtualenv setuptools distutils egg pbr hatch poetry pdm black isort",
]);

function isOrdinary([group, line]: readonly [string, string]): boolean {
  // Other characters could start another group in the file that a build writes.
  const name = /^([\w.][\w.:/+-]*) *= *[\w.]+(?: *: *[\w.]+)?(?: *\[[\w, -]+\])?$/u.exec(line)?.[1];
  if (name === undefined || !/^\w[\w.-]*$/u.test(group)) return false;
  if (/^(?:console|gui)[-_]scripts$/iu.test(group)) return isFreeCommand(name, tools);
  return !tools.has(group.toLowerCase().replace(/[^a-z].*/u, ""));
}

const exceptions = (manifest: unknown): readonly string[] =>
  entryPointsIn(manifest).flatMap((one) => (isOrdinary(one) ? [] : one.join(" ")));

const registrar = packageText("src/languages/python/templates/entry_points.py");

function activate({ folder, installed, edited }: ManifestEdit): string | null {
  const onlyIn = (one: unknown, other: unknown) => {
    const known = new Set(entryPointsIn(other).map(String));
    return entryPointsIn(one).filter((entry) => isOrdinary(entry) && !known.has(String(entry)));
  };
  const [removed, added] = [onlyIn(installed, edited), onlyIn(edited, installed)];
  if (removed.length + added.length === 0) return null;
  const names = [["project"], ["tool", "poetry"], ["metadata"]].flatMap((table) =>
    stringsOf(field(installed, ...table, "name")),
  );
  const plan = JSON.stringify({ folder, names, removed, added, undo: undoScript });
  return `python3 -I -c ${shellWord(registrar)} ${shellWord(plan)}`;
}

const keysOf = (table: string, keys: string): string => keys.replace(/\S+/gu, `${table}/$&`);

export const editableManifests: readonly ManifestFormat[] = [
  {
    file: "pyproject.toml",
    parse,
    write: stringify,
    editable: wordSet([
      keysOf("project", "scripts gui-scripts entry-points description keywords classifiers"),
      keysOf("tool/setuptools", "packages py-modules package-data"),
      keysOf("tool/setuptools", "include-package-data exclude-package-data"),
      keysOf("tool/poetry", "scripts plugins packages include exclude"),
      keysOf("tool/poetry", "description keywords classifiers"),
      keysOf("tool/hatch/build", "packages include exclude"),
      keysOf("tool/hatch/build/targets/*", "packages include only-include exclude"),
      "tool/flit/sdist tool/pdm/build/includes tool/pdm/build/excludes",
    ]),
    exceptions,
    activate,
  },
  {
    file: "setup.cfg",
    parse: parseIni,
    editable: wordSet([
      "options.entry_points options.packages.find options.package_data",
      "options.exclude_package_data entry_points files/packages",
      keysOf("options", "packages py_modules include_package_data"),
      keysOf("metadata", "description summary keywords classifiers"),
    ]),
    exceptions,
    activate,
  },
];
