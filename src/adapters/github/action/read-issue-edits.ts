// Finds edits of the issues that have a run. No list shows them, and older workflows start
// no job for one, so a job compares each issue with what its run knows.
import { isTrivialEdit } from "../../../core/brief/issue.ts";
import { isPartOfPlan, type Actor } from "../../../core/run/started.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { knownIssueOf } from "../../../core/messages/run/state.ts";
import { isBeforeApproval } from "../../../core/plan-edits/run/rejections-and-edits.ts";
import type { Api } from "../api/request.ts";
import { makeMayWrite } from "../api/user-access.ts";
import { readEditHistory } from "../repository/edit-history.ts";
import type { GraphqlClient } from "../repository/pull-record.ts";
import { handleIssueEdit } from "../trigger/edited-issue.ts";
import type { TriggerContext } from "../trigger/start.ts";
import type { IssueNow, RepositoryPlace } from "../webhook/payload.ts";
import { readRenames } from "./read-commands-and-labels.ts";

interface Parts {
  readonly api: Api;
  readonly graph: GraphqlClient;
}

/** Throws OutsideError. */
export async function followIssueEdit(
  parts: Parts & { readonly place: RepositoryPlace },
  context: TriggerContext,
  run: Run,
) {
  const { started, phase } = run;
  if (started.check || isPartOfPlan(started) || isOver(run) || phase.kind === "stopped") return;
  if (started.wait) return;
  const [{ place }, before] = [parts, knownIssueOf(run)];
  const now = await context.issue(place.repository, started.issue.number);
  if (now?.state !== "open" || (isTrivialEdit(before, now) && !run.briefing.unreadEdit)) return;
  const { number } = started.issue;
  const editor = await findTrustedEditor(parts, number, before, now);
  // An approval reads the issue again, so until then a stranger's edit need not cost a new plan.
  if (editor === null && isBeforeApproval(run)) return;
  const issue = { ...now, number, author: null, open: true, isPull: false };
  const at = new Date(now.updatedAt).toISOString();
  await handleIssueEdit(context, { kind: "edited", place, issue, editor, at, before });
}

type IssueText = Pick<IssueNow, "title" | "body">;

/**
 * One of those who made `now` out of `before`; null unless all of them may write. A job sees only
 * the sum of the edits, and a writer's must not make a stranger's count.
 */
export async function findTrustedEditor(
  parts: Parts,
  number: number,
  before: IssueText,
  now: IssueText,
) {
  const editors = await readEditors(parts, number, before.body, now.body);
  editors.push(...(await readRenamers(parts, number, before.title, now.title)));
  const mayWrite = makeMayWrite(parts.api);
  for (const editor of editors) if (!(await mayWrite(editor))) return null;
  return editors[0] ? { id: editors[0].id, login: editors[0].login } : null;
}

/** Newest first. Null stands for renames that GitHub does not show. */
async function readRenamers({ api }: Parts, number: number, before: string, now: string) {
  if (before === now) return [];
  const renames = await readRenames(api, number);
  const first = renames.findLastIndex(({ rename }) => rename?.from === before);
  if (first < 0 || renames.at(-1)?.rename?.to !== now) return [null];
  return renames
    .slice(first)
    .map(({ actor }) => actor)
    .toReversed();
}

/** Newest first. Null stands for a bot, and for edits that GitHub does not show. */
async function readEditors(
  { graph }: Parts,
  number: number,
  before: string,
  now: string,
): Promise<(Actor | null)[]> {
  if (before === now) return [];
  const versions = (await readEditHistory(graph, "issue", number)).toReversed();
  const placeOf = (body: string): number =>
    versions.findIndex(
      (one) => !one.isDeleted && isTrivialEdit({ title: "", body }, { title: "", body: one.body }),
    );
  if (placeOf(now) !== 0 || placeOf(before) < 0) return [null];
  return versions.slice(0, placeOf(before)).map(({ by }) => by);
}
