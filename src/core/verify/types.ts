// The type check of a try, for repositories whose tests do not compile their code anyway.
import type { Tree } from "../tree.ts";

/** The command that checks a tree's types with its own compiler; null where none is needed. */
export function typeCommand(tree: Tree, changed: readonly string[]): string | null {
  const typed = changed.some((path) => /\.[cm]?tsx?$/u.test(path));
  const configured = [...tree.keys()].some((path) => path === "tsconfig.json");
  const tsc = "node_modules/.bin/tsc";
  return typed && configured
    ? `[ ! -x ${tsc} ] || ${tsc} --noEmit --skipLibCheck --pretty false`
    : null;
}

/** The errors in an output that the base's output does not have, on whatever line. */
export function newTypeErrors(output: string, base: string): readonly string[] {
  const errors = (text: string) => text.split("\n").filter((line) => /\berror TS\d+/u.test(line));
  const anywhere = (line: string): string => line.replace(/\(\d+,\d+\)/u, "");
  const known = new Set(errors(base).map(anywhere));
  return errors(output).filter((line) => !known.has(anywhere(line)));
}
