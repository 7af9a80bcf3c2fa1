// Why a unit is blocked, and what helps where CI or the final pull request is the cause.
import { fixablePulls } from "../../features/review-comments/run/rounds.ts";
import { isAmendment } from "../../features/final-pull-request/run/begin.ts";
import type { Problem } from "../../features/final-pull-request/run/state.ts";
import type { Run } from "../run/state.ts";
import { code } from "./prose.ts";

/** Journals keep causes as they were put together from sentences and the results of checks. */
export const readable = (cause: string): string =>
  cause
    .replace(/(?<=answers failed because )The(?:re)? /u, (word) => word.toLowerCase())
    .replace(/(?<=CI is red on #\d+ at \w+: ).*\n/u, "")
    .replace(/(?<=\S): failure (?=\S)/gu, " failed: ");

/** A blocked unit's words and ask; null where the usual ones say enough. */
export function stuckOnCi(run: Run, i: number, cause: string) {
  const { problem } = run;
  if (problem && isAmendment(run, i)) {
    return {
      words: `is blocked: ${problem.because}, and the agents found no fix (${readable(cause)})`,
      ask:
        `${problemRemedy(run, problem.kind)}; Quorum then continues by itself. ` +
        "Or say what to change with `/quorum fix`.",
    };
  }
  const isRed = /^attempt \d+ of \d+ failed: CI was red/u.test(cause);
  if (!isRed || !fixablePulls(run).some((pull) => pull === run.units[i]?.pull)) return null;
  return {
    words: `is blocked: ${readable(cause)}`,
    ask:
      "If the change is at fault, say how with `/quorum fix`. " +
      "Otherwise comment `/quorum retry` when CI works again.",
  };
}

/** What a person can do about a fault of the pull request, without a full stop. */
export function problemRemedy({ branch, started }: Run, kind: Problem["kind"]): string {
  const own = code(branch.name, 120);
  return {
    ci: `Push a fix to ${own} or run CI again`,
    sandbox: `Push a fix to ${own}`,
    base: `Merge ${code(started.base.branch, 120)} into ${own}`,
  }[kind];
}
