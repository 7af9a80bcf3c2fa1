// Reads, writes and compares branches and commits. This is the only place that writes branches, and
// it writes only Quorum's own.
import { hash } from "node:crypto";
import { z } from "zod";
import { storedContent } from "../../../core/text/file-content.ts";
import * as answers from "../api/responses.ts";
import { assert, no, ok, sha, shortSha, type Result, type Sha } from "../../../core/kernel.ts";
import type { Pass } from "../../../core/pull-request/gate.ts";
import { requireOwnBranch, trailersOf } from "../../../core/run/names.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { Change } from "../../../core/tree.ts";
import {
  lastingError,
  OutsideError,
  WorkflowRefused,
  type CommitDraft,
  type Repository,
} from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import { retryError, shortMessage } from "../api/errors.ts";
import { perPage, type Api, type ExpectedRefusal } from "../api/request.ts";
import { earlierBots, type BotIdentity } from "./comments.ts";

type Refs = Pick<Repository, "head" | "createBranch" | "commit">;

/** The blobs that a series has uploaded, by their content, which its later trees repeat. */
type Blobs = Map<string, Sha>;

export function makeRefs(api: Api): Refs {
  const head = (branch: string) => readHead(api, branch);
  return {
    head,
    async createBranch(branch, at) {
      const current = await head(requireOwnBranch(branch));
      if (current !== null) return current === at ? ok(at) : no("moved");
      return await putBranch(api, branch, at, null);
    },
    async commit(draft) {
      requireOwnBranch(draft.branch);
      const { expected } = draft;
      const keeps = expected === null || draft.parents.includes(expected);
      assert(keeps, "a commit that drops its branch");
      const current = await head(draft.branch);
      if (current === null && expected !== null) return no("moved");
      if (current !== null && current !== expected) return await adoptCommit(api, draft, current);
      let { parents } = draft;
      const blobs: Blobs = new Map();
      for (const one of draft.earlier ?? [])
        parents = [await writeCommit(api, { ...draft, ...one, parents }, blobs)];
      const made = await writeCommit(api, { ...draft, parents }, blobs);
      return await putBranch(api, draft.branch, made, expected);
    },
  };
}

export async function readHead(api: Api, branch: string): Promise<Sha | null> {
  const answer = await api.call({
    route: "GET /repos/{owner}/{repo}/git/ref/{ref}",
    doing: `reading the branch ${branch}`,
    parameters: { ref: `heads/${branch}` },
    shape: answers.reference,
    expected: [404, 409],
  });
  if (answer.ok) return answer.value.object.sha;
  // A 409 also means that the repository is unavailable for the moment.
  const { status, message } = answer.error;
  if (status === 409 && !/empty/i.test(message)) {
    const said = shortMessage(message);
    throw retryError(`While reading the branch ${branch}, GitHub answered 409 (${said}).`);
  }
  await requireRepository(api);
  return null;
}

/** A missing branch and a missing repository look alike: throws OutsideError for the second. */
async function requireRepository(api: Api): Promise<void> {
  const found = await api.call({
    route: "GET /repos/{owner}/{repo}",
    doing: "looking for the repository",
    shape: answers.anything,
    expected: [404],
  });
  if (found.ok) return;
  throw lastingError(
    "The repository is gone, or the app was removed from it. Quorum stopped working on it; " +
      "install the app there again, then comment `/quorum retry`.",
  );
}

/** Moves a branch of ours to the head that a pass names. Null where a rule forbids pushing. */
export async function fastForward(api: Api, { target: branch, head, onto }: Pass) {
  const moved = await moveBranch(api, requireOwnBranch(branch), head, onto);
  if (moved.ok) return moved;
  if (moved.error === "moved") return no("head moved" as const);
  if (ruleMessage.test(moved.error.message)) return null;
  throw branchRefusedError(branch, moved.error);
}

/** Leaves a branch that has moved on from `head`, and one that a rule protects. */
export async function deleteBranch(api: Api, branch: string, head: Sha): Promise<void> {
  if ((await readHead(api, requireOwnBranch(branch))) !== head) return;
  await api.call({
    route: "DELETE /repos/{owner}/{repo}/git/refs/{ref}",
    phase: "refs",
    doing: `deleting the branch ${branch}`,
    parameters: { ref: `heads/${branch}` },
    shape: answers.anything,
    expected: [403, 404, 422],
  });
}

async function putBranch(
  api: Api,
  branch: string,
  to: Sha,
  from: Sha | null,
): Promise<Result<Sha, "moved">> {
  const moved = await moveBranch(api, branch, to, from);
  if (moved.ok) return moved;
  if (moved.error === "moved") return no("moved");
  throw branchRefusedError(branch, moved.error);
}

/**
 * Creates or moves the branch, never by force. After a refusal the branch is read again, because an
 * earlier attempt may have moved it already.
 */
async function moveBranch(
  api: Api,
  branch: string,
  to: Sha,
  from: Sha | null,
): Promise<Result<Sha, "moved" | ExpectedRefusal>> {
  const answer = await api.call({
    route:
      from === null
        ? "POST /repos/{owner}/{repo}/git/refs"
        : "PATCH /repos/{owner}/{repo}/git/refs/{ref}",
    phase: "refs",
    doing: from === null ? `creating the branch ${branch}` : `moving the branch ${branch}`,
    parameters:
      from === null
        ? { ref: `refs/heads/${branch}`, sha: to }
        : { ref: `heads/${branch}`, sha: to, force: false },
    shape: answers.reference,
    expected: [403, 404, 409, 422],
  });
  if (answer.ok) return ok(to);
  const current = await readHead(api, branch);
  if (current === to) return ok(to);
  return current === from ? answer : no("moved");
}

const ruleMessage = /rule violation|protected (?:branch|ref)/i;

/** The refusal contradicts what was just read, so one of the two lags. */
const lagMessage = /does not exist|already exists|not a fast.forward|not found/i;

function branchRefusedError(branch: string, { status, message }: ExpectedRefusal): OutsideError {
  const words = shortMessage(message).replace(/\s+/g, " ").trim();
  const what = `While writing the branch ${branch}, GitHub refused (${words}).`;
  if (lagMessage.test(message) || (status === 409 && !ruleMessage.test(message))) {
    return retryError(what);
  }
  // The token has `contents: write`, or GitHub would not have issued it.
  const isWorkflow = !ruleMessage.test(message) && (status === 403 || /workflow/i.test(message));
  const remedy = isWorkflow
    ? "The commit has a changed or an outdated workflow file, and Quorum has no permission to " +
      `push workflows. Merge the base branch into ${branch}`
    : /commit message/i.test(message)
      ? "No wording that Quorum knows meets that rule. If it wants a ticket, name one in the " +
        "issue's title; or else exclude Quorum's branches from the rule"
      : "Let Quorum bypass that rule, or exclude its branches from it";
  const lasting = { outcome: "none", lasting: true } as const;
  const Refused = isWorkflow ? WorkflowRefused : OutsideError;
  return new Refused(`${what} ${remedy}, then comment \`/quorum retry\`.`, lasting);
}

/** Takes the branch's head for ours when its trailers, parents and tree are the draft's. */
async function adoptCommit(
  api: Api,
  draft: CommitDraft,
  current: Sha,
): Promise<Result<Sha, "moved">> {
  const found = await readCommit(api, current);
  const parents = found.parents.map((one) => one.sha).join(" ");
  const trailers = trailersOf(redact(draft.message));
  const same = parents === draft.parents.join(" ") && trailersOf(found.message) === trailers;
  if (!same) return no("moved");
  return found.tree.sha === (await writeTree(api, draft, new Map())) ? ok(current) : no("moved");
}

const readCommit = (api: Api, at: Sha) =>
  api.want({
    route: "GET /repos/{owner}/{repo}/git/commits/{commit_sha}",
    doing: `reading the commit ${shortSha(at)}`,
    parameters: { commit_sha: at },
    shape: answers.commit,
  });

async function writeCommit(api: Api, draft: CommitDraft, blobs: Blobs): Promise<Sha> {
  const { message, parents } = draft;
  const made = await api.want({
    route: "POST /repos/{owner}/{repo}/git/commits",
    phase: "refs",
    doing: `committing to ${draft.branch}`,
    parameters: { message, tree: await writeTree(api, draft, blobs), parents },
    shape: answers.commit,
  });
  return made.sha;
}

/** Writes the tree with the contents inline: one request, however many text files change. */
async function writeTree(api: Api, draft: CommitDraft, blobs: Blobs): Promise<Sha> {
  const onto = await readCommit(api, draft.onto);
  if (draft.changes.length === 0) return onto.tree.sha;
  const tree = [];
  for (const change of draft.changes) tree.push(await prepareTreeEntry(api, change, blobs));
  const made = await api.want({
    route: "POST /repos/{owner}/{repo}/git/trees",
    phase: "refs",
    doing: `writing the files of ${draft.branch}`,
    parameters: { base_tree: onto.tree.sha, tree },
    shape: answers.object,
  });
  return made.sha;
}

async function prepareTreeEntry(api: Api, { path, entry }: Change, blobs: Blobs): Promise<object> {
  if (entry === null) return { path, mode: "100644", type: "blob", sha: null };
  const [{ mode }, content] = [entry, storedContent(entry)];
  if (mode === "160000") return { path, mode, type: "commit", sha: sha(String(content)) };
  if (typeof content === "string") return { path, mode, type: "blob", content };
  const key = hash("sha256", content);
  if (!blobs.has(key)) blobs.set(key, await writeBlob(api, content));
  return { path, mode, type: "blob", sha: blobs.get(key) };
}

async function writeBlob(api: Api, content: Uint8Array): Promise<Sha> {
  const made = await api.want({
    route: "POST /repos/{owner}/{repo}/git/blobs",
    phase: "refs",
    doing: "writing a file",
    parameters: { content: Buffer.from(content).toString("base64"), encoding: "base64" },
    shape: answers.object,
  });
  return made.sha;
}

const accountShape = z.object({ login: z.string().optional() }).nullable();
const signatureShape = z.object({ name: z.string().optional() }).nullable();
const comparisonShape = z.object({
  merge_base_commit: answers.object,
  commits: z.array(
    answers.object.extend({
      author: accountShape,
      committer: accountShape,
      commit: z.object({ message: z.string(), author: signatureShape, committer: signatureShape }),
    }),
  ),
  files: z
    .array(z.object({ filename: z.string(), previous_filename: z.string().optional() }))
    .default([]),
});

/** GitHub compares no more files. */
const listedFilesMax = 300;

/**
 * Compares two commits: their merge base, the changed paths, and the commits of others. Those are
 * read up to the first page that has one. The function throws OutsideError when GitHub fails.
 */
export function makeCompare(api: Api, identity: () => Promise<BotIdentity>): Repository["compare"] {
  return async (target, head) => {
    const read = (page: number) =>
      api.want({
        route: "GET /repos/{owner}/{repo}/compare/{basehead}",
        doing: `comparing ${shortSha(head)} with ${shortSha(target)}`,
        parameters: {
          basehead: `${target}...${head}`,
          per_page: perPage,
          ...(page > 1 && { page }),
        },
        shape: comparisonShape,
      });
    const [first, self] = [await read(1), await identity()];
    const { files, merge_base_commit: base } = first;
    let listed = first.commits;
    for (let page = 2; listed.length === perPage && !commitsOfOthers(listed, self)[0]; page += 1)
      listed = (await read(page)).commits;
    return {
      base: base.sha,
      commits: commitsOfOthers(listed, self),
      paths: files.flatMap((one) => [one.filename].concat(one.previous_filename ?? [])),
      ...(files.length >= listedFilesMax && { isCut: true }),
    };
  };
}

/** GitHub itself is the committer of what an app commits through the API. */
function commitsOfOthers(all: z.output<typeof comparisonShape>["commits"], self: BotIdentity) {
  return all.flatMap(({ sha, author, committer, commit }) => {
    // Every workflow commits as the same account, so only the trailer tells Quorum's apart.
    const hasTrailer = /^Quorum-Run: /m.test(commit.message);
    const own = [self.login, "web-flow", "GitHub"].filter((name) => name !== actionsApp.login);
    if (hasTrailer) own.push(actionsApp.login, ...earlierBots(self));
    const by = [
      author?.login ?? commit.author?.name,
      committer?.login ?? commit.committer?.name,
    ].find((name) => name !== undefined && !own.includes(name));
    const subject = commit.message.split("\n", 1).join("").slice(0, 100);
    return by === undefined ? [] : [{ sha, by: by.slice(0, 60), subject }];
  });
}
