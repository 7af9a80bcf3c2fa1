// `replay`: prints the events and the status of each run, and checks its hash chain.
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { isPullApproved } from "../../adapters/git/repository.ts";
import { statusLine } from "../../core/report/headline.ts";
import { flat } from "../../core/report/markdown.ts";
import { capitalize } from "../../core/report/numbers.ts";
import { awaitedReviewsOf } from "../ending.ts";
import { eventLine } from "../../core/report/terminal/live.ts";
import { parseRunId } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import type { StoredRun } from "../../engine/journal/chain.ts";
import { copyIn } from "../local-run.ts";
import {
  chainLines,
  changedJournalText,
  examineStoredRun,
  expectedHash,
  hashOption,
  hashProblem,
  journalOption,
  runOption,
  withStoredRuns,
} from "../stored-runs.ts";
import { flag, Misuse, option, Refusal, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- replay [--journal FILE] [--run ID [--hash HASH]] [--check]\n\n" +
    "The journal is only read, so the app can keep running. The exit code is 1 if it was changed.",
  options: {
    journal: journalOption,
    run: option("ID", "one run, such as 1007/1-k3fa; all by default"),
    hash: hashOption,
    check: flag("print only the result of checking the hash chain"),
  },
  async run(values) {
    const [wanted, hash] = [runOption(values), expectedHash(values)];
    if (hash !== null && wanted === null) throw new Misuse("--hash needs --run ID.");
    return await withStoredRuns(values, async (runs, name) => {
      const ids = wanted === null ? await runs.ids() : [wanted];
      if (ids.length === 0) throw new Refusal(`There is no run in ${name}.`);
      const problems: string[] = [];
      for (const text of ids) {
        const id = parseRunId(text);
        const stored = id && (await runs.stored(id));
        const problem = stored
          ? replayRun(stored, hash, values["check"] === true, name)
          : wanted
            ? `There is no run ${wanted} in ${name}.`
            : `The journal was changed: it lists "${flat(text, 60)}", which is no run.`;
        if (problem !== null) problems.push(problem);
      }
      if (problems.length > 0) throw new Refusal(problems.join("\n"));
      return 0;
    });
  },
};

/** @returns what is wrong with the run, or null. */
function replayRun(
  stored: StoredRun,
  hash: string | null,
  isQuiet: boolean,
  file: string,
): string | null {
  const { verdict, run, unreadable } = examineStoredRun(stored, (event, after) => {
    const line = isQuiet ? null : eventLine(event, after);
    if (line !== null) console.log(`${new Date(event.at).toISOString()} ${line}`);
  });
  if (verdict.kind === "changed") return changedJournalText(stored.run, verdict);
  for (const line of chainLines(stored.run, verdict)) console.log(line);
  // Scripts read the status from the last line, so its first parts stay as they are.
  if (run !== null && unreadable === null && !isQuiet)
    console.log(
      statusLine(run) + (awaitsReview(run, file) ? " · still waits for your review" : ""),
    );
  const problem = hashProblem(stored.run, verdict, hash);
  return problem ?? (unreadable === null ? null : `${capitalize(unreadable)}.`);
}

/** A local run has no installation. Its last review is kept in the copy beside its journal. */
function awaitsReview(run: Run, file: string): boolean {
  const { repository } = run.started;
  if (repository?.installation !== 0 || run.phase.kind !== "done") return false;
  const copy = copyIn(dirname(file), repository);
  return awaitedReviewsOf(run, () => null).some(
    ({ pull, head }) => !existsSync(copy) || !isPullApproved(copy, pull, head),
  );
}
