// Reads which blockers still hold an issue up. A closed one does until its code is in the base.
import type { Sha } from "../../../core/kernel.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { backlogIssuesMax, listedNumbers } from "../../../features/backlog/model.ts";
import type { Blocker, BlockerWait } from "../../../features/blockers/model.ts";
import type { Api } from "../api/request.ts";
import { findCode } from "../repository/landed-code.ts";
import { isDone, partOf, readRelated, type Issue } from "../repository/related-issues.ts";
import type { Runs } from "../runs-port.ts";
import type { WebhookIssue } from "../webhook/payload.ts";
import type { ReplyContext } from "./reply.ts";

export interface BlockerContext extends Pick<ReplyContext, "repository" | "threads"> {
  readonly runs: Runs;
  readonly load?: (issue: number) => Promise<void>;
  api(ref: RepositoryRef): Api;
}

/** Reads each issue's relationships once, so use it for one look only. Throws OutsideError. */
export function openBlockers(context: BlockerContext, ref: RepositoryRef) {
  const api = context.api(ref);
  const lists = new Map<number, readonly Issue[]>();

  async function list(number: number, count?: number): Promise<readonly Issue[]> {
    const found = lists.get(number) ?? (await readRelated(api, "blockers", number, count));
    lists.set(number, found);
    return found;
  }

  /** The issues through which `from` waits for one of `own`; null if it does not. */
  async function findCycle(from: number, own: readonly number[]) {
    const paths = new Map<number, readonly number[]>([[from, []]]);
    for (const [at, path] of paths) {
      for (const one of await list(at)) {
        const next = partOf(api, one);
        if (one.state !== "open" || typeof next === "string" || paths.has(next)) continue;
        if (own.includes(next)) return path;
        if (paths.size < backlogIssuesMax) paths.set(next, [...path, next]);
      }
    }
    return null;
  }

  /** @param head that of the base branch. */
  async function read(number: number, head: Sha, { parts, blockers: known }: BlockerWait) {
    const found: Blocker[] = [];
    for (const one of await list(number, known.length || undefined)) {
      const issue = partOf(api, one);
      // Its own run works on these.
      if (parts.some((part) => part === issue)) continue;
      // A doubt about an issue that was completed before the label is no news to the labeller.
      const wasAwaited = known.some((other) => other.issue === issue);
      if (one.state !== "open" && !isDone(one)) found.push({ issue, standing: "abandoned" });
      else if (typeof issue === "string") {
        if (one.state === "open" || wasAwaited) found.push({ issue, standing: "elsewhere" });
      } else if (one.state === "open") {
        const through = await findCycle(issue, [number, ...parts]);
        found.push(through ? { issue, standing: "cycle", through } : { issue, standing: "open" });
      } else {
        const standing = await findBlockerCode(context, ref, issue, head);
        if (standing === "unmerged" || (standing === "unsolved" && wasAwaited))
          found.push({ issue, standing });
      }
    }
    return found;
  }

  /** For a new run; null if it need not wait. */
  async function findWait(issue: WebhookIssue, head: Sha): Promise<BlockerWait | null> {
    if ((await list(issue.number)).length === 0) return null;
    const parts = listedNumbers(await context.repository(ref).backlog?.list(issue));
    const wait = { author: issue.author, labels: issue.labels ?? [], parts, blockers: [] };
    const blockers = await read(issue.number, head, wait);
    return blockers.length > 0 ? { ...wait, blockers } : null;
  }

  return { read, findWait };
}

export function findBlockerCode(
  context: BlockerContext,
  ref: RepositoryRef,
  issue: number,
  head: Sha,
) {
  const [api, github, threads] = [context.api(ref), context.repository(ref), context.threads(ref)];
  const readRun = () => readTopRun(context, ref, issue);
  return findCode({ api, github, threads, readRun }, issue, head);
}

/** The run that holds Quorum's work on an issue. GitHub links no pull request into its branch. */
async function readTopRun({ runs, load }: BlockerContext, { id }: RepositoryRef, issue: number) {
  await load?.(issue);
  const [newest] = runs.runsOf(id, issue);
  const run = newest && (await retryUntilLoaded(() => runs.read(newest.id)));
  const parent = run?.started.parent;
  return parent ? await retryUntilLoaded(() => runs.read(parent.top?.run ?? parent.run)) : run;
}
