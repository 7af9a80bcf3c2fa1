// What a brief fixes for all units of a large program: each module's exported declarations, and the
// design notes.
import type { DesignNote } from "../../../core/brief/brief.ts";
import type { Field } from "../../../core/brief/fields.ts";
import { parsedAt, type Syntax } from "../../../core/patch/syntax-port.ts";
import { codeOnly } from "../../../core/red-flags/changed-code.ts";
import { clipText } from "../../../core/text/clip.ts";
import { findPath, type Tree } from "../../../core/tree.ts";

export interface Module {
  readonly path: string;
  readonly code: string;
}

/** The form of `Unit.interface`. */
export const interfaceText = (modules: readonly Module[]): string =>
  modules.map(({ path, code }) => `${path}\n\`\`\`\n${code}\n\`\`\``).join("\n");

/** The inverse of interfaceText(). */
export const modulesIn = (text = ""): readonly Module[] =>
  [...text.matchAll(/^(.+)\n```\n([^]*?)\n```$/gmu)].map(([, path = "", code = ""]) => ({
    path,
    code,
  }));

const pathLine = /^(?:\/\/|#)?[ `]*(?:\.\/)?([\w@./-]+\.\w+)[`: ]*(?: \(.*\))?$/u;

/**
 * The modules in the values of `interface:` lines.
 * @param files those of the unit; code without a path belongs to the first.
 */
export function readModules(values: readonly string[], files: readonly string[]): Module[] {
  const found = new Map<string, string[]>();
  for (const value of values) {
    let path = files[0] ?? "";
    const lines = value.replace(/^(\S+) +(?=```)/u, "$1\n").split("\n");
    for (const [i, line] of lines.entries()) {
      const named = pathLine.exec(line.trim())?.[1];
      if (named !== undefined && (i === 0 || files.includes(named))) path = named;
      else if (!/^\s*```/u.test(line)) found.set(path, [...(found.get(path) ?? []), line]);
    }
  }
  return [...found]
    .map(([path, lines]) => ({ path, code: lines.join("\n").trim() }))
    .filter(({ path, code }) => path !== "" && code !== "");
}

/** A sentence of `does:` may begin with "Interface:", "Public:", "Design:" or "Contract:" too. */
export function withProseRestored(fields: readonly Field[]): readonly Field[] {
  const all: Field[] = [];
  for (const { key, value } of fields) {
    const last = all.at(-1);
    const isProse =
      key === "design"
        ? !value.includes("=>")
        : ["interface", "public", "revises", "contract"].includes(key) &&
          !value.includes("```") &&
          !pathLine.test(value.split(/[,\n]/u, 1)[0] ?? "");
    if (isProse && last?.key === "does") {
      all.splice(-1, 1, { ...last, value: `${last.value}\n${key}: ${value}` });
    } else all.push({ key, value });
  }
  return all;
}

/** The file paths in the values of a key. */
export const pathsIn = (values: readonly string[]): readonly string[] =>
  values.flatMap((value) =>
    (value.split("\n\n", 1)[0] ?? "")
      .split(/[,\s]+/u)
      .flatMap((word) => pathLine.exec(word.replace(/#.*/u, ""))?.[1] ?? []),
  );

/** Lists of exports, and imports in languages where they export too. */
const forwarding =
  /\bexports?\b(?: type)?[\s=]*(?:\{[^}]*|[.*].*)|^(?:from|pub use) [^(\n{]*(?:[({][^)}]*)?/gmu;

/**
 * The declared files, and names as `path#name`, that the tree lacks. Signatures are left to the
 * type check and the tests.
 */
export function missingExports(declared: string | undefined, tree: Tree, syntax: Syntax): string[] {
  return modulesIn(declared).flatMap(({ path, code }) => {
    const found = findPath(tree, path);
    if (found === null) return [path];
    const parsed = parsedAt(tree, found, syntax);
    if (parsed === null) return [];
    const lists = codeOnly(parsed, parsed.text, 0).match(forwarding)?.join(" ") ?? "";
    if (lists.includes("*")) return [];
    const exported = parsed.symbols.filter((one) => one.exported).map(({ name }) => name);
    const offered = new Set([...exported, ...lists.split(/[^\w$]+/u)]);
    const wanted = syntax.parse(parsed.language, code)?.symbols ?? [];
    // A signature without a body is no declaration in every grammar.
    const bodiless = code.match(/(?<=^export (?:async )?function |^def |^pub fn )[a-z][\w$]*/gimu);
    const names = wanted.filter((one) => one.exported).map(({ name }) => name);
    return [...new Set([...names, ...(bodiless ?? [])])]
      .filter((name) => !name.includes(".") && name !== "default" && !offered.has(name))
      .map((name) => `${path}#${name}`);
  });
}

/**
 * Reads the values of `design:` lines, and joins those on one topic. Without `topic =>`, the first
 * words are the topic.
 */
export function readDesign(values: readonly string[]): readonly DesignNote[] {
  const notes = values
    .flatMap((value) => value.split(/\n(?=[-* ]{0,20}\w[\w -]{0,79}=>)/u))
    .map((value) => value.replace(/^[-* ]+/u, "").trim())
    .filter((value) => value !== "")
    .map((value): DesignNote => {
      const [, topic = value.split(/\s+/u, 3).join(" "), says = value] =
        /^([^\n=]{1,80}?) *=> *([^]+)/u.exec(value) ?? [];
      return { topic: clipText(topic.toLowerCase(), 80), says };
    });
  return [...Map.groupBy(notes, ({ topic }) => topic)].map(([topic, same]) => ({
    topic,
    says: same.map(({ says }) => says).join("\n"),
  }));
}

/** The notes in force after later ones, each in the place where its topic first stood. */
export const mergeDesign = (
  earlier: readonly DesignNote[] = [],
  later: readonly DesignNote[] = [],
): readonly DesignNote[] => [
  ...new Map([...earlier, ...later].map((note) => [note.topic, note])).values(),
];
