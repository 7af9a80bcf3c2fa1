// Tells whether the code of an issue that was closed as completed is in a commit.
import { z } from "zod";
import { parseSha, type Sha } from "../../../core/kernel.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { ifLasting, type Repository } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import { makeMayWrite } from "../api/user-access.ts";
import type { Threads } from "./command-threads.ts";
import { readMergeCommit, readPull, readPullNow, type PullNow } from "./pull-record.ts";
import { listIssueEvents } from "./related-issues.ts";

export interface CodeReaders {
  readonly api: Api;
  readonly github: Pick<Repository, "compare">;
  readonly threads: Threads;
  readonly readRun?: () => Promise<Run | null | undefined>;
}

const eventShape = z.object({
  event: z.string(),
  commit_id: z.string().nullish(),
  actor: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
});

/** Anybody can open a pull request that claims to fix an issue. */
export const isWritersPull = async (
  { author, branch }: PullNow,
  mayWrite: ReturnType<typeof makeMayWrite>,
): Promise<boolean> => (author?.login.endsWith("[bot]") ? branch !== null : await mayWrite(author));

/** If nothing shows any code, the word of the closer counts. Throws OutsideError. */
export async function findCode(
  { api, github, threads, readRun }: CodeReaders,
  issue: number,
  head: Sha,
) {
  const events = await listIssueEvents(api, issue, `reading what closed #${issue}`, eventShape);
  const { actor = null, commit_id: closer } = events.findLast((e) => e.event === "closed") ?? {};
  const pulls = (await threads.linkedPulls(issue)).filter(({ place }) => !place);
  const commits = closer ? [parseSha(closer)] : [];
  for (const { number } of pulls.filter(({ state }) => state === "MERGED"))
    commits.push(await readMergeCommit(api, await readPull(api, number)));
  const isInBase = async (commit: Sha | null): Promise<boolean> =>
    !!commit && (await github.compare(head, commit).catch(ifLasting(() => null)))?.base === commit;
  if (commits.length > 0) {
    // Once code has landed, a pull request that is still open is a rival solution.
    return (await Promise.all(commits.map(isInBase))).includes(true) ? "landed" : "unmerged";
  }
  const mayWrite = makeMayWrite(api);
  const states: string[] = [];
  for (const { number, state } of pulls)
    if (await isWritersPull(await readPullNow(api, number), mayWrite)) states.push(state);
  if (states.includes("OPEN")) return "unmerged";
  const run = await readRun?.();
  if (run && !isOver(run) && run.units.length > 0)
    return run.phase.kind === "stopped" ? "unsolved" : "unmerged";
  if (states.length > 0) return "unsolved";
  return actor?.type === "Bot" || (await mayWrite(actor)) ? "landed" : "unsolved";
}
