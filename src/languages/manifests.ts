// Reads a repository's manifests. A missing or malformed file is null, never an error.
import { parse as parseToml } from "smol-toml";
import { parse as parseYaml } from "yaml";
import { decodeText } from "../core/text/encoding.ts";
import { parseStoredPath, type Tree } from "../core/tree.ts";

/** A regular file's text, without a byte order mark and with LF line ends. */
export function readText(tree: Tree, name: string): string | null {
  const path = parseStoredPath(name);
  const entry = path && tree.get(path);
  return entry?.mode === "100644" || entry?.mode === "100755" ? decodeText(entry.content) : null;
}

export function hasFile(tree: Tree, name: string): boolean {
  const path = parseStoredPath(name);
  return path !== null && tree.has(path);
}

const reader =
  (parse: (text: string) => unknown) =>
  (tree: Tree, name: string): unknown => {
    const text = readText(tree, name);
    try {
      return text === null ? null : parse(text);
    } catch {
      // The tool that owns the file reports what is wrong with it.
      return null;
    }
  };

export const readJson = reader((text) => JSON.parse(text));
export const readToml = reader((text) => parseToml(text));
export const readYaml = reader((text) => parseYaml(text, { logLevel: "error", uniqueKeys: false }));

/** The value below nested keys, or undefined. */
export const field = (value: unknown, ...keys: readonly string[]): unknown =>
  keys.reduce(
    (at, key) =>
      typeof at === "object" && at !== null && Object.hasOwn(at, key)
        ? Reflect.get(at, key)
        : undefined,
    value,
  );

/** The entries of a table or list; none for any other value. */
export const entriesOf = (value: unknown): readonly (readonly [string, unknown])[] =>
  typeof value === "object" && value !== null ? Object.entries(value) : [];

/** A string as a list of one, or the strings of a list. */
export const stringsOf = (value: unknown): readonly string[] =>
  [value].flat().filter((one) => typeof one === "string");

/** One word for `/bin/sh`, quoted only if it needs to be. */
export const shellWord = (word: string): string =>
  /^[\w./:@%+,=-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;

/** Resolves a path relative to a file, or to a folder that ends with a slash. */
export function pathFrom(from: string, relative: string): string {
  const parts = from.split("/").slice(0, -1);
  for (const part of relative.split("/")) {
    if (part === ".." && (parts.at(-1) ?? "..") !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return parts.join("/");
}
