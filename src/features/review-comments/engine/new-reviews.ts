// The part of a poll that notices reviews. It reads more only when there is a new one.
import type { EventOf } from "../../../core/run/event.ts";
import type { PullState } from "../../../engine/ports.ts";
import type { GitHubContext } from "../../../engine/actions/context.ts";

/** Throws OutsideError when GitHub cannot be read. */
export async function newReviews(
  pull: number,
  { reviews = [] }: PullState,
  { run, github, now }: GitHubContext,
): Promise<EventOf<"reviewsSeen">[]> {
  const fresh = reviews.filter(({ id }) => !run.remarks?.seen.includes(id));
  if (fresh.length === 0 || !github.remarks) return [];
  const { remarks, mayLag } = await github.remarks.read(pull, fresh);
  const asks = remarks.length > 0 || mayLag;
  return [{ kind: "reviewsSeen", at: now(), pull, reviews: fresh.map(({ id }) => id), asks }];
}
