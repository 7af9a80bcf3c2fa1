// Brings an answer to the run that can carry it out. After a merge, that is a follow-up.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { finalNumberOf, isSingle } from "../../../core/pull-request/state.ts";
import { earlierOutcomeOf } from "../../../core/run/commands.ts";
import type { EventOf } from "../../../core/run/event.ts";
import { issueOf, type RunId } from "../../../core/run/names.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { passingError } from "../../../engine/ports.ts";
import { wait } from "../../../engine/wait.ts";
import { announceFollowUp } from "../../../core/decisions/report/understood.ts";
import {
  cancelsFollowUp,
  followUpOf,
  mergedPulls,
  runForAnswers,
} from "../../../core/decisions/run/follow-up.ts";
import { listedDecisions } from "../../../core/decisions/run/listed.ts";
import { readPull } from "../repository/pull-record.ts";
import type { RepositoryPlace } from "../webhook/payload.ts";
import { startFollowUp, type TriggerContext } from "./start.ts";

/**
 * Like `runs.tell`, for a sender with write access. Throws OutsideError when it has to be tried
 * again.
 * @param id the run on whose issue or pull request the answer was given.
 */
export const tellChoice = (
  context: TriggerContext,
  place: RepositoryPlace,
  id: RunId,
  event: EventOf<"chosen">,
): Promise<Result<string | undefined, string>> =>
  context.turns(`answers ${place.repository.id}/${issueOf(id)}`, async () => {
    const all = await readCurrentRuns(context, place, id);
    const found = runForAnswers(all, id, event.pull);
    if (!found || all.some((one) => earlierOutcomeOf(one, event)))
      return await context.runs.tell(id, event);
    const { run, pull } = found;
    const choice = { ...event, ...(pull !== undefined && { pull }) };
    if (cancelsFollowUp(run, choice))
      return await context.runs.tell(run.started.run, stopFor(event));
    const merged = mergedPulls(run).filter((one) => one === (pull ?? one));
    if (merged.length === 0 || (!isOver(run) && pull === undefined))
      return await context.runs.tell(run.started.run, choice);
    const followsUp = followUpOf(run, merged, choice);
    if (!followsUp.ok) return no(`Nothing was done: ${followsUp.error}.`);
    const announced = announceFollowUp(followsUp.value);
    const started = await startFollowUp(context, place, run.started, announced);
    return started.ok ? ok(announced.choice.understood) : started;
  });

const stopFor = ({ at, by, key }: EventOf<"chosen">): EventOf<"stopped"> => ({
  kind: "stopped",
  at,
  by,
  ...(key && { key }),
  because: "the answers were taken back",
  closesPulls: true,
  understood: "Understood: the merged code stays as it is, so the follow-up is closed.",
});

/** Throws OutsideError when the process or job ends first, which leaves the work to the next. */
export async function pause({ clock, ended }: TriggerContext, ms: number): Promise<void> {
  if (!ended?.aborted) await wait(clock, ms, ended);
  if (ended?.aborted) throw passingError("Quorum is stopping.");
}

const pollsMax = 30;

/**
 * The runs of an issue, newest first. An answer may overtake the news of a merge, so a run whose
 * pull request is merged gets time to end. Throws OutsideError.
 */
export async function readCurrentRuns(
  context: TriggerContext,
  { repository }: RepositoryPlace,
  id: RunId,
): Promise<readonly Run[]> {
  const [{ runs }, issue] = [context, issueOf(id)];
  await context.load?.(issue);
  const read = () =>
    retryUntilLoaded(() =>
      runs.runsOf(repository.id, issue).flatMap((one) => runs.read(one.id) ?? []),
    );
  const open = (await read()).find((run) => !isOver(run) && listedDecisions(run).length > 0);
  const pull = open && (finalNumberOf(open) ?? (isSingle(open) ? open.units[0]?.pull : null));
  if (!open || !pull || (await readPull(context.api(repository), pull)).merged_at === null)
    return await read();
  context.replying?.();
  runs.wake({ repositoryId: repository.id, issue });
  for (let looks = 0; looks < pollsMax; looks += 1) {
    await pause(context, Math.ceil(open.started.pace.quietMs / pollsMax));
    const all = await read();
    if (all.some((run) => run.started.run === open.started.run && isOver(run))) return all;
  }
  throw passingError(`The run has not seen the merge of #${pull} yet.`);
}
