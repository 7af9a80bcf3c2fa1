// The demo's maintainer reads the decisions of the final pull request, and overrules the first.
import { pullRequestActions } from "../../src/core/pull-request/next.ts";
import { finalStandingOf } from "../../src/core/pull-request/record.ts";
import { reviewNotesText } from "../../src/core/report/review-notes.ts";
import type { Run } from "../../src/core/run/state.ts";
import { listedDecisions } from "../../src/core/decisions/run/listed.ts";
import type { Forge } from "../forge/forge.ts";

/** @returns a function that does so once, and says whether the run still works on it. */
export function openOverruling(
  { admin }: Forge,
  repository: string,
  login: string,
  say: (line: string) => void,
) {
  let hasCommented = false;
  return async (run: Run): Promise<boolean> => {
    const pull = run.final.number;
    if (run.phase.kind !== "review" || !pull) return false;
    if (hasCommented) return !run.commands || isGateDue(run) || finalStandingOf(run) === "waiting";
    if (listedDecisions(run).length === 0) return false;
    hasCommented = true;
    say(`pull request #${pull} says:\n\n${reviewNotesText(run).join("\n\n")}\n`);
    say("maintainer overrules decision 1 with the comment /quorum choose 1b");
    await admin.comment(repository, login, pull, "/quorum choose 1b");
    return true;
  };
}

const isGateDue = (run: Run): boolean =>
  pullRequestActions(run, "final").some(([{ kind }]) => kind === "gateFinal");
