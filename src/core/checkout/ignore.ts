// Which untracked files git ignores. Source: gitignore(5).
import { compilePattern } from "./pattern.ts";

export interface IgnoreRule {
  readonly isNegated: boolean;
  readonly matches: (path: string, isFolder: boolean) => boolean;
}

const lineCharsMax = 1024;

/** @param folder where the file lies: empty, or a path that ends with a slash. */
export function parseIgnoreRules(text: string, folder = ""): readonly IgnoreRule[] {
  return text.split(/\r?\n/u).flatMap((written) => {
    if (written.length > lineCharsMax) return [];
    const line = withoutTrailingSpaces(written.replace(/^\uFEFF/u, ""));
    const pattern = line.replace(/^!/u, "").replace(/\/$/u, "");
    if (pattern === "" || line.startsWith("#")) return [];
    const test = compilePattern(pattern);
    // Most rules fail on this test, which is much cheaper.
    const [literal = ""] = /[\w.-]+/u.exec(pattern.replace(/\[.*/su, "")) ?? [];
    const matches = (path: string, isFolder: boolean): boolean =>
      (isFolder || !line.endsWith("/")) &&
      path.includes(literal) &&
      test(path.slice(folder.length));
    return { isNegated: line.startsWith("!"), matches };
  });
}

function withoutTrailingSpaces(line: string): string {
  let end = line.length;
  while (line[end - 1] === " " && line[end - 2] !== "\\") end -= 1;
  return line.slice(0, end);
}

/**
 * Says nothing about the folders above the path: all that lies in an ignored folder is ignored.
 * @param rules those of the folders above the path, from the top down.
 */
export const isIgnored = (rules: readonly IgnoreRule[], path: string, isFolder: boolean): boolean =>
  rules.findLast((rule) => rule.matches(path, isFolder))?.isNegated === false;
