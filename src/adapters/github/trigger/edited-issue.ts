// Tells a run what its issue says now: after an edit, and before an approval.
import type { RunId } from "../../../core/run/names.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { readMaterial } from "../../../features/linked-material/engine.ts";
import { atLeast } from "../api/user-access.ts";
import type { RepositoryPlace, WebhookIssue, WebhookOutcome } from "../webhook/payload.ts";
import type { TriggerContext } from "./start.ts";

/** An issue as a webhook carried it, at GitHub's time `at`. */
interface IssueInWebhook {
  readonly place: RepositoryPlace;
  readonly issue: WebhookIssue;
  readonly at: string;
}

/**
 * Throws OutsideError when it has to be tried again.
 * @returns what came of it, for the log.
 */
export async function handleIssueEdit(
  context: TriggerContext,
  edit: Extract<WebhookOutcome, { readonly kind: "edited" }>,
): Promise<string> {
  const { place, issue, editor } = edit;
  // Under the issue's lock, so that a run which is just starting from the old text hears of it.
  return await context.turns(`${place.repository.id}/${issue.number}`, async () => {
    const runs = context.runs.runsOf(place.repository.id, issue.number);
    const run = runs.find((one) => one.standing !== "over");
    if (run === undefined) return "no run";
    const level = editor === null ? "none" : await context.permission(place.repository, editor);
    await rereadIssue(context, run.id, edit, atLeast(level, "write"));
    return "compared";
  });
}

/**
 * Webhooks come late and reads lag, so the newer of the two counts. Throws OutsideError.
 * @param trusted somebody with write access caused this.
 */
export async function rereadIssue(
  context: TriggerContext,
  run: RunId,
  { place, issue, at }: IssueInWebhook,
  trusted: boolean,
): Promise<void> {
  if (issue.isPull) return;
  const now = await context.issue(place.repository, issue.number);
  if (now?.id !== issue.id) return;
  const carried = { ...issue, updatedAt: Date.parse(at) };
  const { title, body, updatedAt } = carried.updatedAt > now.updatedAt ? carried : now;
  const read = { at: context.clock.now(), title, body, updatedAt, trusted };
  const event = { kind: "issueEdited", ...read } as const;
  const edited = await retryUntilLoaded(() => context.runs.plansFrom(run, event));
  const { sources } = context.repository(place.repository);
  const trust = { author: issue.author, until: updatedAt };
  const material = edited && (await readMaterial(edited, sources, trust));
  await context.runs.tell(run, { ...event, ...material });
}
