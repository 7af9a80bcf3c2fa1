// Tells a run what its issue says now: after an edit, and before an approval.
import { issueText, isTrivialEdit } from "../../../core/brief/issue.ts";
import { digest } from "../../../core/kernel.ts";
import { compareLines } from "../../../core/patch/diff.ts";
import type { RunId } from "../../../core/run/names.ts";
import { isPartOfPlan } from "../../../core/run/started.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { redact } from "../../../engine/secrets.ts";
import { listedNumbers } from "../../../features/backlog/model.ts";
import { readMaterial } from "../../../features/linked-material/engine.ts";
import { knownIssueOf } from "../../../core/messages/run/state.ts";
import { isBeforeApproval } from "../../../core/plan-edits/run/rejections-and-edits.ts";
import { atLeast } from "../api/user-access.ts";
import type { RepositoryPlace, WebhookIssue, WebhookOutcome } from "../webhook/payload.ts";
import { rereadBacklog } from "./backlog.ts";
import { postReply } from "./reply.ts";
import type { TriggerContext } from "./start.ts";

type IssueEdit = Extract<WebhookOutcome, { readonly kind: "edited" }>;

/** An issue as a webhook carried it, at GitHub's time `at`. */
interface IssueInWebhook {
  readonly place: RepositoryPlace;
  readonly issue: WebhookIssue;
  readonly at: string;
  readonly editor?: IssueEdit["editor"];
}

/**
 * Throws OutsideError when it has to be tried again.
 * @returns what came of it, for the log.
 */
export async function handleIssueEdit(context: TriggerContext, edit: IssueEdit): Promise<string> {
  const { place, issue, editor } = edit;
  // Under the issue's lock, so that a run which is just starting from the old text hears of it.
  const told = await context.turns(`${place.repository.id}/${issue.number}`, async () => {
    const runs = context.runs.runsOf(place.repository.id, issue.number);
    const run = runs.find((one) => one.standing !== "over");
    if (run === undefined) return null;
    const level = editor === null ? "none" : await context.permission(place.repository, editor);
    const refusal = atLeast(level, "write") ? await tellLateEdit(context, run.id, edit) : null;
    await rereadIssue(context, run.id, edit, atLeast(level, "write"));
    return { refusal };
  });
  if (told?.refusal)
    await postReply(context, edit, `<!-- quorum:edit ${digest(issue.body)} -->`, told.refusal);
  return told ? "compared" : "no run";
}

/**
 * After the approval, a writer's edit is a message. It has only the lines that they changed, so an
 * earlier edit by a stranger stays out. @returns why the run refused it; null if it did not.
 */
async function tellLateEdit({ runs, clock }: TriggerContext, id: RunId, edit: IssueEdit) {
  const {
    issue: { number: on, title, body },
    before,
    editor: by,
  } = edit;
  const [issue, run] = [{ title, body }, await retryUntilLoaded(() => runs.read(id))];
  if (!run || !by || !before || isPartOfPlan(run.started) || isBeforeApproval(run)) return null;
  // A run that waits for its blockers reads the issue when it begins.
  if (run.started.wait) return null;
  if (isTrivialEdit(before, issue) || isTrivialEdit(knownIssueOf(run), issue)) return null;
  const linesIn = (one: typeof issue) =>
    issueText({ title: one.title, body: one.body }).split("\n");
  const rows = compareLines(linesIn(before), linesIn(issue)).filter(({ sign }) => sign !== " ");
  const text = redact(rows.map((row) => `${row.sign} ${row.text}`).join("\n"));
  const whole = isTrivialEdit(knownIssueOf(run), before) && { issue };
  const words = { text, on, isAddressed: true, source: "issueEdit", ...whole } as const;
  const key = `edit:${digest(edit.at + text)}`;
  const told = await runs.tell(id, { kind: "messageHeard", at: clock.now(), by, key, words });
  return told.ok ? null : told.error;
}

/**
 * Webhooks come late and reads lag, so the newer of the two counts. Throws OutsideError.
 * @param trusted somebody with write access caused this.
 */
export async function rereadIssue(
  context: TriggerContext,
  run: RunId,
  { place, issue, at, editor }: IssueInWebhook,
  trusted: boolean,
): Promise<void> {
  if (issue.isPull) return;
  const now = await context.issue(place.repository, issue.number);
  if (now?.id !== issue.id) return;
  const carried = { ...issue, updatedAt: Date.parse(at) };
  const newest = carried.updatedAt > now.updatedAt ? carried : now;
  const state = await retryUntilLoaded(() => context.runs.read(run));
  if (!state || state.started.wait) return;
  const [known, { updatedAt }] = [knownIssueOf(state), newest];
  const { title, body } = isTrivialEdit(known, newest) ? known : newest;
  const isByStarter = editor?.id === state.started.by.id && isTrivialEdit(issue, newest);
  const read = { at: context.clock.now(), title, body, updatedAt, trusted };
  const event = { kind: "issueEdited", ...read, ...(isByStarter && { isByStarter }) } as const;
  const edited = await retryUntilLoaded(() => context.runs.plansFrom(run, event));
  const github = context.repository(place.repository);
  const trust = { author: issue.author, until: updatedAt };
  const parts = listedNumbers(state.started.backlog);
  const material = edited && (await readMaterial(edited, github.sources, trust, parts));
  if (trusted) await rereadBacklog(context, place.repository, state, edited ?? state.started.issue);
  await context.runs.tell(run, { ...event, ...material });
}
