// `--choose` after a kept run's result was merged. Each follow-up is a run in a folder of its own,
// inside the kept one, and the same command goes on with the newest.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { openJournal } from "../adapters/sqlite/journal.ts";
import { answerProblem } from "../core/command/table.ts";
import { shortSha } from "../core/kernel.ts";
import { runBranch } from "../core/run/names.ts";
import type { FollowUp } from "../core/run/started.ts";
import type { Run } from "../core/run/state.ts";
import { foldJournal } from "../engine/journal/fold.ts";
import { announceFollowUp } from "../core/decisions/report/understood.ts";
import { followUpOf } from "../core/decisions/run/follow-up.ts";
import { listedDecisions } from "../core/decisions/run/listed.ts";
import type { Checkout } from "./checkout/checkout.ts";
import { gitFields, isAncestor } from "./checkout/git.ts";
import { localRef } from "./checkout/project.ts";
import { copyIn } from "./local-run.ts";
import { choiceEvent, readInputs } from "./resume.ts";
import { Refusal } from "./verb.ts";

const nthFolder = (keep: string, n: number): string =>
  n === 0 ? keep : join(keep, `follow-up-${n}`);

/** Null where a process was killed before it recorded one. */
function runIn(folder: string): Run | null {
  const file = join(folder, "journal.db");
  if (!existsSync(file)) return null;
  const journal = openJournal(file);
  try {
    const id = journal.all().at(-1);
    return id ? foldJournal(journal, id).run : null;
  } finally {
    journal.close();
  }
}

/**
 * The folder to work in and, if a follow-up is to start there, the folder of the merged run.
 * Throws Refusal for an answer that starts none.
 */
export function findKeptRun(
  keep: string,
  checkout: Checkout,
  choice: string | null,
): { readonly folder: string; readonly merged?: string; readonly followsUp?: FollowUp } {
  const folders = [keep];
  while (runIn(nthFolder(keep, folders.length))) folders.unshift(nthFolder(keep, folders.length));
  const inputs = folders.map(readInputs);
  const same = folders.find((_, i) => inputs[i]?.head === checkout.head);
  if (same || choice === null || inputs[0]?.repo !== checkout.path)
    return { folder: same ?? folders[0] ?? keep };
  for (const merged of folders) {
    const run = runIn(merged);
    if (!run || !isMerged(run, copyIn(merged, localRef(checkout)), checkout)) continue;
    if (listedDecisions(run).length === 0)
      throw new Refusal("--choose was not used: the run has listed no decision.");
    const [problem, read] = [answerProblem(choice), followUpOf(run, [], choiceEvent(run, choice))];
    if (problem === null && read.ok)
      return {
        folder: nthFolder(keep, folders.length),
        merged,
        followsUp: announceFollowUp(read.value),
      };
    throw new Refusal(`--choose was not used: ${problem ?? (read.ok ? "" : read.error)}.`);
  }
  throw new Refusal(
    `--choose was not used: HEAD has moved, and lacks the latest result of the run in ${keep}. ` +
      `Merge that first, or check out ${shortSha(inputs[0].head)}, where the run began.`,
  );
}

/** A squash or a rebase makes other commits, so then the lines tell. */
function isMerged({ phase, merged, started, branch }: Run, copy: string, checkout: Checkout) {
  if (phase.kind !== "done" || merged === 0) return false;
  const name = started.config.merge.into === "base" ? branch.name : runBranch(started);
  const [result] = gitFields(copy, "rev-parse", "--verify", `refs/heads/${name}`);
  if (result === undefined) return false;
  // The last commit may carry out an answer, and be newer than what was merged.
  const hasLines = (from: string) => hasMostOf(copy, from, result, checkout);
  return (
    isAncestor(checkout.path, result, checkout.head) ||
    [started.base.head, `${result}^`].every(hasLines)
  );
}

/** Whether the checkout has most lines of a change. Later commits may have rewritten some. */
function hasMostOf(copy: string, from: string, to: string, { path, head }: Checkout): boolean {
  const files = gitFields(copy, "diff-tree", "-r", "-z", "--name-only", from, to);
  const matches = files.flatMap((file) => {
    const linesAt = (repository: string, commit: string) =>
      new Set(
        gitFields(repository, "cat-file", "blob", `${commit}:${file}`).map((one) => one.trim()),
      );
    const [before, after, now] = [linesAt(copy, from), linesAt(copy, to), linesAt(path, head)];
    return [...before, ...after]
      .filter((line) => before.has(line) !== after.has(line))
      .map((line) => now.has(line) === after.has(line));
  });
  return 2 * matches.filter(Boolean).length > matches.length;
}
