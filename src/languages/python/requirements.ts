// The packages that a Python repository declares for running and testing its code.
import {
  entriesOf,
  field,
  pathFrom,
  readJson,
  readText,
  readToml,
  stringsOf,
} from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";
import { sessionsOf } from "./sessions.ts";

/** Names of extras, groups and files for tests; those for development count if there is none. */
export const forTests = /^(?:unit[-_]?|py)?test(?:s|ing)?$/;
export const forDevelopment = /^(?:dev|devel|develop|development|default|ci)$/;

interface Requirements {
  /** Lines as a requirements file has them. */
  readonly lines: readonly string[];
  /** The requirements files that those include, directly or not. */
  readonly files: readonly string[];
  /** The extras and groups that tox or nox name. */
  readonly named: readonly string[];
}

/** The entries of a table of extras or groups that tests need. */
export function selected(table: unknown, named: readonly string[]) {
  const all = entriesOf(table);
  const wanted = all.some(([name]) => forTests.test(name)) ? forTests : forDevelopment;
  return all.filter(([name]) => wanted.test(name) || named.includes(name));
}

export function requirementsOf(tree: Tree): Requirements {
  const project = readToml(tree, "pyproject.toml");
  const tool = field(project, "tool");
  const sessions = sessionsOf(tree);
  const named = sessions.flatMap(({ groups }) => groups);
  const values = (table: unknown) => selected(table, named).map(([, value]) => value);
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
    ...sessions.flatMap(({ requirements }) => requirements.map(spaced)),
  ].filter((line) => !/[{\n]/.test(line));
  return { lines: [...new Set(lines)], files: included(tree, lines), named };
}

/** tox and pip take `-rFILE`, which uv refuses. */
const spaced = (line: string): string => line.replace(/^-[rce](?=[^\s=])/, "$& ");

/** `test` for requirements/test.txt or test-requirements.txt; null for other kinds of file. */
function purposeOf(path: string): string | null {
  const found = /^(?:(\w+)[-_./])?requirements(?:[-_./](\w+))?\.txt$/.exec(path);
  return found && (found[1] ?? found[2] ?? "");
}

/** Dependency groups can include each other (PEP 735). */
function groupLines(groups: unknown, named: readonly string[]): readonly string[] {
  const names = new Set(selected(groups, named).map(([name]) => name));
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

function included(tree: Tree, lines: readonly string[]): readonly string[] {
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
