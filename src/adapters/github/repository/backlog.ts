// Reads the parts of an issue: its sub-issues, the issues of its task list, and what blocks them.
import { isTrivialEdit } from "../../../core/brief/issue.ts";
import { no, ok } from "../../../core/kernel.ts";
import type { BacklogPort } from "../../../engine/ports.ts";
import {
  backlogIssuesMax,
  byTitles,
  openTasksIn,
  partName,
  titlesNeededFor,
  type BacklogIssue,
  type LeftOut,
} from "../../../features/backlog/model.ts";
import { readLastEdit } from "../action/read-commands-and-labels.ts";
import { findTrustedEditor } from "../action/read-issue-edits.ts";
import type { Api } from "../api/request.ts";
import { makeMayWrite } from "../api/user-access.ts";
import { readDiscussion } from "../trigger/start.ts";
import { findCode, type CodeReaders } from "./landed-code.ts";
import type { GraphqlClient } from "./pull-record.ts";
import {
  closingOf,
  isDone,
  isHere,
  partOf,
  readIssue,
  readRelated,
  type Issue,
} from "./related-issues.ts";

export const makeBacklog = (
  { api, ...readers }: CodeReaders,
  graph: GraphqlClient,
): BacklogPort => ({
  async list({ number, body }, hasLanded) {
    const text = body ?? (await readIssue(api, number))?.body ?? "";
    const { open, leftOut } = await listParts(api, number, text);
    return await toBacklog(api, graph, await withoutMetNeeds(api, open, hasLanded), leftOut);
  },
  async readPart({ issue: approved }, until, head) {
    const { number } = approved;
    const found = await readIssue(api, number);
    if (found?.number !== number) return no({ because: goneText, isClosed: true });
    if (head && isDone(found) && (await findCode({ api, ...readers }, number, head)) !== "landed")
      return no({ because: `it ${unlandedText}`, isClosed: true });
    if (found.state !== "open") return no(closingOf(found));
    const latest = textOf(found);
    const isFollowed =
      !isTrivialEdit(approved, latest) &&
      (await findTrustedEditor({ api, graph }, number, approved, latest)) !== null;
    const comments = await readDiscussion(api, { number, author: found.user }, until, Infinity);
    return ok({ ...(isFollowed ? latest : approved), ...(comments.length > 0 && { comments }) });
  },
});

const unlandedText = "was closed, but this run does not have its code";
const goneText = "it does not exist, or was moved";
const elsewhereText = "it belongs to another repository, and a run works in only one";

/** The journal holds no secret, and its text has to equal a later reading. */
const textOf = ({ number, title, body }: Issue) => ({
  number,
  title,
  body: body ?? "",
});

/** An earlier run opened it for a part of its own plan, which ended with that run. */
const isOwnIssue = ({ user, body }: Issue): boolean =>
  user?.type === "Bot" && (body ?? "").startsWith("<!-- quorum:child ");

interface OpenPart {
  readonly issue: Issue;
  /** What blocks it or a part above it, and its own open sub-issues. */
  readonly needs: readonly Issue[];
}

async function readTasks(api: Api, body: string) {
  const named: (Issue | null)[] = [];
  for (const number of titlesNeededFor(body)) named.push(await readIssue(api, number));
  return openTasksIn(body, byTitles(named.filter((one) => one !== null)));
}

/** Reads little more than the limit allows, however many parts there are. */
async function listParts(api: Api, parent: number, body: string) {
  const [open, leftOut]: [OpenPart[], LeftOut[]] = [[], []];
  const seen = new Set<LeftOut["part"]>([parent]);
  const isFull = (): boolean => open.length > backlogIssuesMax;

  async function visit(issue: Issue, above: readonly Issue[]): Promise<void> {
    const part = partOf(api, issue);
    if (seen.has(part) || isFull() || isOwnIssue(issue) || isDone(issue)) return;
    seen.add(part);
    if (issue.state !== "open")
      return void leftOut.push({ part, because: closingOf(issue).because, standing: "closed" });
    if (typeof part === "string") return void leftOut.push({ part, because: elsewhereText });
    const count = issue.issue_dependencies_summary?.total_blocked_by;
    const blockers = [...above, ...(await readRelated(api, "blockers", part, count))];
    const below = await readRelated(api, "sub-issues", part, issue.sub_issues_summary?.total);
    const inner = below.filter((one) => one.state === "open" && !isOwnIssue(one));
    const outer = blockers.filter((one) => !below.some(({ number }) => number === one.number));
    for (const one of below) await visit(one, outer);
    open.push({ issue, needs: [...blockers, ...inner] });
  }

  for (const one of await readRelated(api, "sub-issues", parent)) await visit(one, []);
  const others: LeftOut[] = [];
  for (const [n, { text, target }] of (await readTasks(api, body)).entries()) {
    if (!target) others.push({ part: text, because: "it is no issue" });
    else if (target.repository && !isHere(api, target.repository)) {
      const part = `${target.repository}#${target.number}`;
      if (!seen.has(part)) others.push({ part, because: elsewhereText });
    } else if (n >= 3 * backlogIssuesMax) {
      others.push({ part: target.number, because: "the task list is too long" });
    } else if (!seen.has(target.number) && !isFull()) {
      const [part, issue] = [target.number, await readIssue(api, target.number)];
      if (!issue) others.push({ part, because: goneText });
      else if (!issue.pull_request) await visit(issue, []);
      else if (issue.state === "open") others.push({ part, because: "it is a pull request" });
    }
  }
  // Tasks alone make no backlog: without an open issue among them, they are a checklist.
  return { open, leftOut: open.length > 0 ? [...leftOut, ...others] : leftOut };
}

/** The code of another repository cannot land here, so there the closing counts. */
async function withoutMetNeeds(
  api: Api,
  open: readonly OpenPart[],
  hasLanded?: (issue: number) => Promise<boolean>,
) {
  const done = open.flatMap(({ needs }) => needs.filter(isDone));
  const met = new Set(done.map((one) => partOf(api, one)));
  for (const part of met)
    if (typeof part === "number" && (await hasLanded?.(part)) === false) met.delete(part);
  return open.map(({ issue, needs }) => ({
    issue,
    needs: needs.filter((one) => !met.has(partOf(api, one))),
  }));
}

async function toBacklog(
  api: Api,
  graph: GraphqlClient,
  open: readonly OpenPart[],
  known: readonly LeftOut[],
) {
  const [issues, leftOut]: [BacklogIssue[], LeftOut[]] = [[], [...known]];
  const mayWrite = makeMayWrite(api);
  const listed = new Set<LeftOut["part"]>(open.map(({ issue }) => issue.number));
  for (const { issue, needs } of open) {
    const outside = needs.find((one) => !listed.has(partOf(api, one)));
    // A list past the limit is incomplete, and must stay long enough to be refused.
    if (outside && open.length <= backlogIssuesMax) {
      const closed = isDone(outside) ? unlandedText : "was closed unfinished";
      const why = outside.state === "open" ? "is no part of this run" : closed;
      const because = `it needs ${partName(partOf(api, outside))}, which ${why}`;
      leftOut.push({ part: issue.number, because });
      continue;
    }
    const { id = 0, login = "", type } = issue.user ?? {};
    const isWriter = type === "User" && (await mayWrite({ id, login }));
    const updatedAt = Date.parse(issue.updated_at);
    const editedAt = isWriter ? 0 : await readLastEdit({ api, graph }, issue.number);
    issues.push({
      issue: textOf(issue),
      needs: [...new Set(needs.map(({ number }) => number))].toSorted((a, b) => a - b),
      ...(!isWriter && { outsider: { id, login, updatedAt, editedAt: editedAt ?? updatedAt } }),
    });
  }
  return { issues, leftOut };
}
