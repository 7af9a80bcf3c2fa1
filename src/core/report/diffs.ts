// Diffs that a person has to read. Each is shown whole, or named as one to read elsewhere.
import type { FileDiff } from "../run/shown-diffs.ts";
import type { Run } from "../run/state.ts";
import { redactShapes } from "../text/redact.ts";
import { bytesAtMost, code, exact, fenced, fitLines, visible } from "./markdown.ts";

/** Paths within a sentence. */
export const pathList = (paths: readonly string[]): string =>
  fitLines(
    paths.map((path) => code(path)),
    1500,
    (left) => `and ${left} more`,
  ).join(", ");

const pathsOf = (files: readonly FileDiff[]): string => pathList(files.map(({ path }) => path));

/**
 * A block for each diff that fits, in their order.
 * @returns also the files that are not shown whole: too long, binary, or with a masked secret.
 */
export function fitDiffs(files: readonly FileDiff[], bytesMax: number) {
  const [blocks, unshown]: [string[], FileDiff[]] = [[], []];
  let room = bytesMax;
  for (const file of files) {
    const { diff } = file;
    if (diff === null) continue;
    const block = diff.length > room ? null : fenced(diff, Infinity, "diff");
    const fits = block !== null && bytesAtMost(block) <= room;
    if (fits) blocks.push(block);
    if (fits) room -= bytesAtMost(block) + 2;
    if (!fits || redactShapes(diff) !== diff || /^Binary file /mu.test(diff)) unshown.push(file);
  }
  return { blocks, unshown };
}

/** @param where completes "Read them", without a full stop. */
export function diffBlocks(files: readonly FileDiff[], bytesMax: number, where: string): string[] {
  const { blocks, unshown } = fitDiffs(files, bytesMax);
  const note = `**Not shown whole here:** ${pathsOf(unshown)}. Read the rest ${where}.`;
  return [
    ...(unshown[0] ? [note] : []),
    ...maskNote(files.map(({ diff }) => diff ?? "")),
    ...blocks,
  ];
}

export const maskNote = (diffs: readonly string[]): readonly string[] =>
  diffs.some((diff) => redactShapes(diff) !== diff)
    ? ["A value that looks like a secret is shown as `[redacted]`."]
    : [];

/** Where a change can be read that is on no branch. */
export const unpushedPlace = (url?: string): string =>
  url ? `in [the whole patch](${url})` : "in the run's journal, which `quorum audit` exports";

// The protected files of a pull request.

const why =
  "these files decide how the project is installed, checked or run, so passing tests cannot " +
  "show that their change is right.";

function protectedNotes(files: readonly FileDiff[]): readonly string[] {
  const unplanned = files.filter(({ isUnplanned }) => isUnplanned);
  const named = files.filter(({ diff }) => diff === null);
  return [
    ...(unplanned[0] ? [`The plan did not name ${pathsOf(unplanned)}.`] : []),
    ...(named[0] ? [`The package manager wrote ${pathsOf(named)}.`] : []),
  ];
}

/** What a description and a gate lead with. */
export function protectedBlocks({ shown, plan }: Run, bytesMax = 24_000): readonly string[] {
  const files = shown?.protectedFiles ?? [];
  if (files.length === 0) return [];
  const test = plan.units.findLast((one) => one.test)?.test;
  const command = test ? [`The change was tested with the plan's command ${code(test, 400)}.`] : [];
  return [
    [`**Read this first:** ${why}`, ...protectedNotes(files), ...command].join(" "),
    ...diffBlocks(files, bytesMax, "among the changed files, before you approve"),
  ];
}

/** The same for a terminal, where all fits. */
export function protectedText({ shown }: Run): readonly string[] {
  const files = shown?.protectedFiles ?? [];
  const lines = files.flatMap(({ path, diff, isUnplanned }) => [
    ...(isUnplanned ? [`The plan did not name ${exact(path)}.`] : []),
    diff === null ? `The package manager wrote ${exact(path)}.` : visible(diff),
  ]);
  return files.length === 0 ? [] : [[`Read this first: ${why}`, ...lines].join("\n")];
}
