// A change as the agents who probe and judge it read it: with line numbers, and without the files
// that a program wrote.
import { isMinified } from "../context/code-index.ts";
import { diffOf } from "../patch/diff.ts";
import { isMarkedGenerated } from "../patch/generated-files.ts";
import { clipText } from "../text/clip.ts";
import type { Change, Path, Tree } from "../tree.ts";

const bundlePath = /^(?!(?:.*\/)?src\/)(?:.*\/)?dist\/|\.min\.\w+$|\.(?:[cm]?js|css)\.map$/u;

/**
 * Whether a changed file is bundled or minified. A path counts only if the base has it, so that an
 * author cannot hide new code by its name.
 */
export function isBundle(base: Tree, { path, entry }: Change): boolean {
  const content = (entry ?? base.get(path))?.content;
  const isCode = /\.(?:[cm]?js|css|map)$/u.test(path) && typeof content === "string";
  return (isCode && isMinified(content)) || (base.has(path) && bundlePath.test(path));
}

/** Whether it is a bundle, or the base marks it as generated. */
export const isBuildOutput = (base: Tree, change: Change): boolean =>
  isBundle(base, change) || isMarkedGenerated(base, change.path);

/** A unified diff whose kept and added lines begin with their numbers after the change. */
export function numberedDiff(base: Tree, changes: readonly Change[]): string {
  const lines = changes.flatMap((change) => {
    let next: number | null = null;
    return (diffOf(base, [change]).match(/[^\n]+/gu) ?? []).map((line) => {
      const start = /^@@ -\S+ \+(\d+)/u.exec(line)?.[1];
      if (start !== undefined) next = Number(start);
      if (start !== undefined || next === null) return line;
      if (!/^[ +]/u.test(line)) return `${" ".repeat(String(next).length)} ${line}`;
      next += 1;
      return `${next - 1} ${line}`;
    });
  });
  return lines.join("\n");
}

/** The line that stands in a diff for the files that it leaves out; empty for none. */
export const leftOutText = (paths: readonly Path[]): string =>
  paths.length === 0
    ? ""
    : `\nGenerated or minified, and not shown: ${clipText(paths.join(", "), 1000)}`;
