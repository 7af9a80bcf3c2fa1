// Reads the parts of an issue: its sub-issues, the issues of its task list, what blocks them,
// and who else works on them.
import { isTrivialEdit } from "../../../core/brief/issue.ts";
import { no, ok } from "../../../core/kernel.ts";
import { isOwnBranch } from "../../../core/run/names.ts";
import type { BacklogPort, BacklogWork } from "../../../engine/ports.ts";
import {
  backlogIssuesMax,
  byTitles,
  openTasksIn,
  partName,
  statedNeeds,
  titlesNeededFor,
  type BacklogIssue,
  type LeftOut,
} from "../../../features/backlog/model.ts";
import { readLastEdit } from "../action/read-commands-and-labels.ts";
import { findTrustedEditor } from "../action/read-issue-edits.ts";
import type { Api } from "../api/request.ts";
import { makeMayWrite } from "../api/user-access.ts";
import { readDiscussion } from "../trigger/start.ts";
import { listOpenClosingPulls } from "./command-threads.ts";
import { findCode, isWritersPull, type CodeReaders } from "./landed-code.ts";
import { readPullNow, type GraphqlClient, type PullNow } from "./pull-record.ts";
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
    const { open, leftOut } = await listParts(api, { number, body });
    const parts = await withoutMetNeeds(api, open, async (one) => hasLanded?.(one.number) ?? true);
    const listed = open.map(({ issue }) => issue.number);
    const found = await toBacklog(api, graph, { open: parts, leftOut }, listed);
    return { ...found, issues: await withOutsiders(api, graph, found.issues, open) };
  },
  async reread(number, work) {
    const [parent, { planned, head, since }] = [await readIssue(api, number), work];
    if (parent?.number !== number) return null;
    const { open, leftOut } = await listParts(api, parent, work);
    if (open.length > backlogIssuesMax) return null;
    const hasLanded = async (one: Issue): Promise<boolean> =>
      !planned.includes(one.number) &&
      (!head ||
        Date.parse(one.closed_at ?? "") < since ||
        (await findCode({ api, ...readers }, one.number, head)) === "landed");
    const parts = await withoutMetNeeds(api, open, hasLanded);
    return await toBacklog(api, graph, { open: parts, leftOut }, planned);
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

async function readTasks(api: Api, body: string, planned: readonly number[] = []) {
  const named: (Issue | null)[] = [];
  for (const number of titlesNeededFor(body)) named.push(await readIssue(api, number));
  return openTasksIn(body, byTitles(named.filter((one) => one !== null)), planned);
}

type Parent = Pick<Issue, "number" | "body" | "sub_issues_summary">;

const statedNeedsMax = 20;

/** What the part's texts say that it needs. Of its comments, only those of writers count. */
async function readStatedNeeds(api: Api, issue: Issue, parent: Parent, work?: BacklogWork) {
  const { number, title, body } = textOf(issue);
  const mayHaveComments = issue.comments !== 0 && (work?.unfinished.includes(number) ?? true);
  const comments = mayHaveComments
    ? await readDiscussion(api, { number, author: null }, Infinity)
    : [];
  const texts = {
    own: [title, body, ...comments.map((one) => one.body)],
    parent: parent.body ?? "",
  };
  const needs: Issue[] = [];
  for (const need of statedNeeds(number, texts, (one) => isHere(api, one)).slice(
    0,
    statedNeedsMax,
  )) {
    const found = await readIssue(api, need);
    if (found && !(found.pull_request && found.state !== "open")) needs.push(found);
  }
  return needs;
}

/** Reads little more than the limit allows, however many parts there are. */
async function listParts(api: Api, parent: Parent, work?: BacklogWork) {
  const [open, leftOut]: [OpenPart[], LeftOut[]] = [[], []];
  const seen = new Set<LeftOut["part"]>([parent.number]);
  const isFull = (): boolean => open.length > backlogIssuesMax;

  async function visit(
    issue: Issue,
    above: readonly Issue[],
    path = [parent.number],
  ): Promise<void> {
    const part = partOf(api, issue);
    if (seen.has(part) || isFull() || isOwnIssue(issue) || isDone(issue)) return;
    seen.add(part);
    if (issue.state !== "open")
      return void leftOut.push({ part, because: closingOf(issue).because, standing: "closed" });
    if (typeof part === "string") return void leftOut.push({ part, because: elsewhereText });
    const count = issue.issue_dependencies_summary?.total_blocked_by;
    const stated = await readStatedNeeds(api, issue, parent, work);
    const blockers = [
      ...above,
      ...(await readRelated(api, "blockers", part, count)),
      // The issues above it wait for this one, whatever it says.
      ...stated.filter(({ number }) => !path.includes(number)),
    ];
    const below = await readRelated(api, "sub-issues", part, issue.sub_issues_summary?.total);
    const inner = below.filter((one) => one.state === "open" && !isOwnIssue(one));
    const outer = blockers.filter((one) => !below.some(({ number }) => number === one.number));
    for (const one of below) await visit(one, outer, [...path, part]);
    open.push({ issue, needs: [...blockers, ...inner] });
  }

  const total = parent.sub_issues_summary?.total;
  for (const one of await readRelated(api, "sub-issues", parent.number, total))
    await visit(one, []);
  const others: LeftOut[] = [];
  const tasks = await readTasks(api, parent.body ?? "", work?.planned);
  for (const [n, { text, target }] of tasks.entries()) {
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
  hasLanded: (issue: Issue) => Promise<boolean>,
) {
  const done = open.flatMap(({ needs }) => needs.filter(isDone));
  const met = new Map(done.map((one) => [partOf(api, one), one]));
  for (const [part, one] of met)
    if (typeof part === "number" && !(await hasLanded(one))) met.delete(part);
  return open.map(({ issue, needs }) => ({
    issue,
    needs: needs.filter((one) => !met.has(partOf(api, one))),
  }));
}

/** For each issue, an open pull request that is not Quorum's. That of a writer comes first. */
async function findRivals(api: Api, graph: GraphqlClient, issues: readonly number[]) {
  const [linked, mayWrite] = [await listOpenClosingPulls(api, graph, issues), makeMayWrite(api)];
  const rivals = new Map<number, NonNullable<BacklogIssue["rival"]>>();
  const known = new Map<number, PullNow>();
  for (const { issue, number, place } of [...linked.values()].flat()) {
    const pull = place ? null : (known.get(number) ?? (await readPullNow(api, number)));
    if (pull) known.set(number, pull);
    if (isOwnBranch(pull?.branch ?? "") || rivals.get(issue)?.isByWriter) continue;
    const isByWriter = !!pull && (await isWritersPull(pull, mayWrite));
    rivals.set(issue, { pull: `${place}#${number}`, isByWriter });
  }
  return rivals;
}

/** @param listed the issues that the run works on. */
async function toBacklog(
  api: Api,
  graph: GraphqlClient,
  {
    open,
    leftOut: known,
  }: { readonly open: readonly OpenPart[]; readonly leftOut: readonly LeftOut[] },
  listed: readonly LeftOut["part"][],
) {
  const [issues, leftOut]: [BacklogIssue[], LeftOut[]] = [[], [...known]];
  const rivals = await findRivals(
    api,
    graph,
    open.map(({ issue }) => issue.number),
  );
  for (const { issue, needs } of open) {
    const outside = needs.find((one) => !listed.includes(partOf(api, one)));
    // A list past the limit is incomplete, and must stay long enough to be refused.
    if (outside && open.length <= backlogIssuesMax) {
      const closed = isDone(outside) ? unlandedText : "was closed unfinished";
      const why = outside.state === "open" ? "is no part of this run" : closed;
      const because = `it needs ${partName(partOf(api, outside))}, which ${why}`;
      leftOut.push({ part: issue.number, because });
      continue;
    }
    const rival = rivals.get(issue.number);
    const labels = issue.labels.map(({ name }) => name).filter((one) => /^\s*project/iu.test(one));
    issues.push({
      issue: textOf(issue),
      needs: [...new Set(needs.map(({ number }) => number))].toSorted((a, b) => a - b),
      ...(labels[0] && { labels }),
      ...(rival && { rival }),
    });
  }
  return { issues, leftOut };
}

async function withOutsiders(
  api: Api,
  graph: GraphqlClient,
  parts: readonly BacklogIssue[],
  open: readonly OpenPart[],
) {
  const [issues, mayWrite] = [[] as BacklogIssue[], makeMayWrite(api)];
  for (const { issue } of open) {
    const part = parts.find((one) => one.issue.number === issue.number);
    if (!part) continue;
    const { id = 0, login = "", type } = issue.user ?? {};
    const isWriter = type === "User" && (await mayWrite({ id, login }));
    const updatedAt = Date.parse(issue.updated_at);
    const editedAt = isWriter ? 0 : await readLastEdit({ api, graph }, issue.number);
    const outsider = { id, login, updatedAt, editedAt: editedAt ?? updatedAt };
    issues.push(isWriter ? part : { ...part, outsider });
  }
  return issues;
}
