// Reads an issue, a pull request or a comment that an issue refers to, as far as it is trusted.
import { z } from "zod";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { CommentAnchor } from "../../features/linked-material/model/references.ts";
import type { Thread, Trust } from "../../engine/sources.ts";
import type { Api } from "./api/request.ts";
import { isBareCommand, wasSeen } from "./trigger/discussion.ts";

const post = z.object({
  id: z.number(),
  body: z.string().nullish(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
  author_association: z.string().optional(),
  created_at: z.string().optional(),
  updated_at: z.string().optional(),
  /** A review has this in place of the other two times. */
  submitted_at: z.string().nullish(),
  path: z.string().optional(),
  diff_hunk: z.string().optional(),
});
type Post = z.output<typeof post>;

const issueShape = post.extend({
  title: z.string(),
  state: z.string(),
  repository_url: z.string(),
  pull_request: z.object({ merged_at: z.string().nullish() }).nullish(),
});

/** Whether the author of a post has write access. Throws OutsideError when GitHub cannot say. */
export type HasWriteAccess = (post: Post) => Promise<boolean>;

const lists = {
  issuecomment: "GET /repos/{owner}/{repo}/issues/{issue_number}/comments",
  discussion_r: "GET /repos/{owner}/{repo}/pulls/{pull_number}/comments",
  pullrequestreview: "GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews",
} as const;

export const noSuchThread = "GitHub shows no such issue or pull request";
const untrusted = "written by somebody without write access";
const late = "written or edited after the run was asked for";

/** Throws OutsideError when GitHub fails. */
export async function readThread(
  api: Api,
  hasWriteAccess: HasWriteAccess,
  { number, comment }: { readonly number: number; readonly comment: CommentAnchor | null },
  { author, until }: Trust,
): Promise<Result<Thread, string>> {
  const issue = await readIssue(api, number);
  if (!issue.ok) return issue;
  const { title, state, pull_request: pull } = issue.value;

  /** @returns null if the text counts, or else why not. */
  const objectionTo = async (one: Post): Promise<string | null> => {
    if (one.user?.type === "Bot") return "written by a bot";
    const isAuthor = author !== null && one.user?.id === author.id;
    // An issue's time also moves with labels and comments, so it is held only against outsiders.
    if (one === issue.value && (await hasWriteAccess(one))) return null;
    if (!isAuthor && !(await hasWriteAccess(one))) return untrusted;
    const created = one.created_at ?? one.submitted_at ?? "";
    return wasSeen(created, one.updated_at ?? created, until) ? null : late;
  };

  const kind = comment?.kind ?? "issuecomment";
  const comments = pull || kind === "issuecomment" ? await listPosts(api, kind, number) : [];
  if (comment) {
    const one = comments.find(({ id }) => id === comment.id);
    if (!one?.body) return no("there is no such comment, or it has no text");
    const objection = await objectionTo(one);
    if (objection !== null) return no(objection);
    // The lines under review, and their file's name, are the words of whoever proposed them.
    const because = one.path && !pull?.merged_at ? await objectionTo(issue.value) : null;
    const posts = [shown(because === null ? one : { ...one, path: undefined })];
    const withheld = because === null ? [] : [{ part: "the reviewed lines", because }];
    return ok({ what: "on its own", posts, diff: "", withheld });
  }
  const objection = await objectionTo(issue.value);
  const heading = `Title: ${title}\nBy ${issue.value.user?.login}:`;
  const posts = objection === null ? [{ heading, body: issue.value.body ?? "" }] : [];
  const leftOut: string[] = [];
  for (const one of comments) {
    if (!one.body || one.user?.type === "Bot" || isBareCommand(one.body)) continue;
    const because = await objectionTo(one);
    if (because === null) posts.push(shown(one));
    else leftOut.push(because);
  }
  // Merged changes are the repository's own code, whoever proposed them.
  const diff = pull && (objection === null || pull.merged_at) ? await readDiff(api, number) : null;
  if (objection !== null && posts.length === 0 && diff === null) return no(objection);
  const withheld = [
    ...(objection === null ? [] : [{ part: "the title and text", because: objection }]),
    ...(pull && diff === null ? [{ part: "the changes", because: objection ?? "" }] : []),
    ...(diff?.isWhole === false ? [{ part: "some changes", because: "too many, or no text" }] : []),
    ...[...Map.groupBy(leftOut, (because) => because)].map(([because, { length }]) => ({
      part: length === 1 ? "1 comment" : `${length} comments`,
      because,
    })),
  ];
  const what = `${pull?.merged_at ? "merged" : state} ${pull ? "pull request" : "issue"}`;
  return ok({ what, posts, diff: diff?.text ?? "", withheld });
}

async function readIssue(api: Api, number: number) {
  const issue = await api.call({
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}",
    phase: "read",
    doing: `reading #${number}`,
    parameters: { issue_number: number },
    shape: issueShape,
    expected: [301, 404, 410],
  });
  if (!issue.ok) return no(noSuchThread);
  // GitHub redirects to an issue that was transferred.
  const { owner, name } = api.repository;
  const isHere = issue.value.repository_url
    .toLowerCase()
    .endsWith(`/${owner}/${name}`.toLowerCase());
  return isHere ? issue : no("it was moved to another repository");
}

const listPosts = (api: Api, kind: CommentAnchor["kind"], number: number) =>
  api.list({
    route: lists[kind],
    phase: "read",
    doing: `reading the comments on #${number}`,
    parameters: kind === "issuecomment" ? { issue_number: number } : { pull_number: number },
    shape: z.array(post),
  });

function shown({ user, body, path, diff_hunk: hunk }: Post): Thread["posts"][number] {
  const place = path === undefined ? "" : `, on these lines of ${path}:\n${hunk ?? ""}\nIt says`;
  return { heading: `Comment by ${user?.login}${place}:`, body: body ?? "" };
}

const filesMax = 100;

async function readDiff(api: Api, number: number) {
  const files = await api.want({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/files",
    phase: "read",
    doing: `reading the changes of #${number}`,
    parameters: { pull_number: number, per_page: filesMax },
    shape: z.array(
      z.object({ filename: z.string(), status: z.string(), patch: z.string().optional() }),
    ),
  });
  return {
    text: files.map((one) => `${one.filename} (${one.status})\n${one.patch ?? ""}`).join("\n"),
    isWhole: files.length < filesMax && files.every((one) => one.patch || one.status === "renamed"),
  };
}
