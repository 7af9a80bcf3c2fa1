// Starts no run beyond the repository's `trigger` limits, or beside an open pull request that
// closes the issue.
import { quoteWord } from "../../../core/command/replies.ts";
import type { Config } from "../../../core/config/settings.ts";
import type { Actor } from "../../../core/run/started.ts";
import type { Clock } from "../../../engine/ports.ts";
import type { Threads } from "../repository/command-threads.ts";
import type { Runs, RunStanding } from "../runs-port.ts";
import type { RepositoryPlace } from "../webhook/payload.ts";
import { isOwnBranch } from "../../../core/run/names.ts";

const pullsShownMax = 5;

interface StartRequest {
  readonly place: RepositoryPlace;
  readonly issue: { readonly number: number };
  readonly sender: Actor;
  readonly mode: "plan" | "auto";
  readonly isConfirmed?: true;
}

/**
 * The question to ask before a second solution is written; null if the issue has no open pull
 * request, or the sender knows. Throws OutsideError.
 */
export async function openPullQuestion(
  threads: Threads,
  { issue, mode, isConfirmed }: StartRequest,
  earlier: readonly RunStanding[],
): Promise<string | null> {
  if (isConfirmed) return null;
  // GitHub links only pull requests into the default branch, and no unit's.
  const own = earlier.length > 0 ? await threads.ownPulls(issue.number) : [];
  const all = [...new Set([...(await threads.closing(issue.number)), ...own])];
  if (all.length === 0) return null;
  const pulls = all.length === 1 ? "an open pull request" : `${all.length} open pull requests`;
  const command = `/quorum run ${mode === "auto" ? "auto " : ""}anyway`;
  return (
    `This issue already has ${pulls} (${all.slice(0, pullsShownMax).join(", ")}), so no run was ` +
    `started. To have Quorum write another solution, comment \`${command}\`.`
  );
}

const defaultLimits = { runsAtOnceMax: 50, runsPerPersonHourMax: 60 };
const hourMs = 3_600_000;

/** Null unless as many runs work as the repository allows. */
export function busyRefusal(runs: Runs, config: Config, repository: number): string | null {
  const atOnceMax = config.trigger?.runsAtOnceMax ?? defaultLimits.runsAtOnceMax;
  const working = runs
    .live(repository)
    .filter((one) => one.isWorking)
    .filter((one) => !isOwnBranch(one.base));
  if (working.length < atOnceMax) return null;
  const issues = working.slice(0, pullsShownMax).map((one) => `#${one.issue}`);
  return (
    `No run was started: this repository has reached its limit of ${atOnceMax} working at once ` +
    `(\`trigger.runsAtOnceMax\`), with ${issues.join(", ")}. When one is finished, is stopped ` +
    "or waits for approval, comment `/quorum run`."
  );
}

/** Why the repository's limits allow no further run now; null if they do. */
export function limitRefusal(
  { runs, clock }: { readonly runs: Runs; readonly clock: Clock },
  config: Config,
  wish: Pick<StartRequest, "place" | "sender">,
): string | null {
  const [repository, by, now] = [wish.place.repository.id, wish.sender, clock.now()];
  const busy = busyRefusal(runs, config, repository);
  if (busy !== null) return busy;
  const hourMax = config.trigger?.runsPerPersonHourMax ?? defaultLimits.runsPerPersonHourMax;
  const oldest = runs.startedBy(repository, by.id, now - hourMs).at(hourMax - 1);
  if (oldest === undefined) return null;
  return (
    `No run was started: ${quoteWord(by.login)} has ` +
    `reached the limit of ${hourMax} started in an ` +
    `hour (\`trigger.runsPerPersonHourMax\`). Comment \`/quorum run\` in ` +
    `${Math.ceil((oldest + hourMs - now) / 60_000)} min.`
  );
}
