// What it means that a unit's branch or pull request is not as Quorum left it.
import { assert, type Instant, type Sha } from "../../core/kernel.ts";
import { branchOf } from "../../core/run/children/parent.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import type { GitHubContext } from "./context.ts";
import { OutsideError, type PullState } from "../ports.ts";

/** What was found, as far as nothing larger explains it. */
type Found = Pick<EventOf<"displaced">, "because" | "detail">;

/**
 * Looks for the cause behind what was found: the line is gone, the unit's branch is gone, or a
 * person did exactly that. Throws OutsideError when GitHub cannot say.
 */
export async function displaced(
  unit: number,
  found: Found,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"displaced" | "lineMoved">> {
  const line = await github.head(run.branch.name);
  if (line === null) return missingBranch(run, now());
  const state = run.units[unit];
  assert(state !== undefined, `unit ${unit} is not in the plan`);
  const branch = branchOf(run, unit);
  const head = await github.head(branch);
  const what = { kind: "displaced", at: now(), unit, attempt: state.attempt, head } as const;
  if (head !== null) return { ...what, ...found };
  const detail = `somebody deleted ${branch}; \`/quorum retry\` pushes it again`;
  return { ...what, because: "branch gone", detail };
}

/** The unit's pull request shows a head that Quorum did not push. */
export function pushedTo(
  unit: number,
  attempt: number,
  head: Sha,
  now: Instant,
): EventOf<"displaced"> {
  const detail = `somebody pushed ${head.slice(0, 12)}; \`/quorum retry\` builds on top of it`;
  return { kind: "displaced", at: now, unit, attempt, because: "branch moved", detail, head };
}

/**
 * Where somebody else moved the line, or that it is gone; null: as far as GitHub shows, it stands
 * at the head that is known, for a read that lags behind may show an older one.
 */
export async function branchElsewhere({
  run,
  github,
  now,
}: GitHubContext): Promise<EventOf<"lineMoved"> | null> {
  const line = await github.head(run.branch.name);
  if (line === null) return missingBranch(run, now());
  return run.branch.heads.includes(line) ? null : { kind: "lineMoved", at: now(), head: line };
}

/** GitHub shows no line: it is gone, unless it was opened so lately that reads may lag behind. */
export function missingBranch(run: Run, now: Instant): EventOf<"lineMoved"> {
  if (now < run.branch.openedAt + run.started.pace.quietMs) {
    throw new OutsideError("GitHub does not show the line yet", { outcome: "none" });
  }
  return { kind: "lineMoved", at: now, head: null };
}

/** Records a merge that a person made, or an earlier request whose response was lost. */
export async function adopted(
  unit: number,
  pull: PullState,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"merged" | "lineMoved">[]> {
  const commit = pull.mergeCommit;
  if (commit === null) {
    throw new OutsideError("GitHub does not name the merge commit yet", { outcome: "none" });
  }
  const seen = await github.head(run.branch.name);
  if (seen === null) return [missingBranch(run, now())];
  const { heads } = run.branch;
  if (seen !== commit && heads.includes(seen) && heads.indexOf(seen) >= heads.indexOf(commit)) {
    throw new OutsideError("GitHub still shows an older head of the target branch", {
      outcome: "none",
    });
  }
  return [{ kind: "merged", at: now(), unit, head: pull.head, commit, line: seen }];
}
