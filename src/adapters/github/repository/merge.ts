// Merges exactly the head that a pass names: by fast-forward into Quorum's own branches, and
// elsewhere by the merge method or the merge queue that the branch's rules require. After a
// fast-forward, the branch stands at the verified commit itself, and the pull request can stay a
// draft.
import { z } from "zod";
import type { MergeMethod } from "../../../core/ci/branch-rules.ts";
import { assert, no, ok, type Result, type Sha } from "../../../core/kernel.ts";
import type { Pass } from "../../../core/pull-request/gate.ts";
import { plain } from "../../../core/report/markdown.ts";
import { isOwnBranch, requireOwnBranch } from "../../../core/run/names.ts";
import {
  lastingError,
  passingError,
  type OutsideError,
  type Repository,
} from "../../../engine/ports.ts";
import { retryError, shortMessage } from "../api/errors.ts";
import type { Api, ExpectedRefusal } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { fastForward, readHead } from "./branches-and-pushes.ts";
import {
  markPullReady,
  readMergeCommit,
  readPull,
  type GraphqlClient,
  type PullRecord,
} from "./pull-record.ts";
import { mergeStackMember, placeInStack } from "./stacks.ts";

type MergeResult = Awaited<ReturnType<Repository["merge"]>>;

interface Parts {
  readonly api: Api;
  readonly graph: GraphqlClient;
  readonly rules: Repository["rules"];
}

export function makeMerges(parts: Parts): Pick<Repository, "merge" | "mergeState" | "dequeue"> {
  const { api, graph } = parts;
  return {
    async merge(pass) {
      const pull = await readPull(api, pass.pull);
      const early = await findEarlyResult(api, pull, pass);
      if (early !== null) return early;
      const target = await readHead(api, pass.target);
      if (target === pass.head) return ok(target);
      const isBehind = target !== pass.onto;
      if (isOwnBranch(pass.target)) {
        // GitHub merges no draft, but marks one as merged when its head arrives in its base.
        const moved = isBehind ? no("head moved" as const) : await fastForward(api, pass);
        if (moved) return moved;
      }
      if (placeInStack(pull) === "upper") return no(inStack);
      const { mergeQueue, methods } = await parts.rules(pass.target);
      if (isBehind && !mergeQueue) return no("head moved");
      await markPullReady(graph, pull);
      return await (mergeQueue
        ? enqueue(parts, pull, pass)
        : mergeByAllowedMethod(parts, pull, pass, methods));
    },
    mergeState: (number) => readMergeState(graph, number),
    async dequeue(number) {
      const pull = await readPull(api, number);
      requireOwnBranch(pull.head.ref);
      const doing = `removing pull request #${number} from the merge queue`;
      const call = "dequeuePullRequest(input: {id: $id})";
      const done = await graph.mutate(doing, call, { id: pull.node_id });
      if (done.ok || (await readMergeState(graph, number)) !== "queued") return;
      const said = shortMessage(done.error);
      throw passingError(`While ${doing}, GitHub refused (${said}). Remove it yourself.`);
    },
  };
}

const inStack = {
  queued: false,
  isStacked: true,
  because: "it is in a stack, and GitHub would merge the pull requests below it too",
} as const;

/** The result where there is nothing to merge any more; null where the merge may be sent. */
async function findEarlyResult(
  api: Api,
  pull: PullRecord,
  pass: Pass,
): Promise<MergeResult | null> {
  requireOwnBranch(pull.head.ref);
  assert(pull.head.repo?.id === api.repository.id, "a pass for a fork's pull request");
  if (pull.state === "closed" && pull.merged_at === null) return no("closed");
  if (pull.base.ref !== pass.target)
    return no(pull.state === "open" && placeInStack(pull) === "upper" ? inStack : "retargeted");
  if (pull.head.sha !== pass.head) return no("head moved");
  if (pull.merged_at === null) return null;
  const commit = await readMergeCommit(api, pull);
  if (commit !== null) return ok(commit);
  throw passingError("GitHub does not name the merge commit yet");
}

async function mergeByAllowedMethod(
  parts: Parts,
  pull: PullRecord,
  pass: Pass,
  methods: readonly MergeMethod[],
): Promise<MergeResult> {
  for (const method of methods) {
    const answer = await sendMerge(parts.api, pull, pass, method);
    if (answer.ok) return answer.value === "queued" ? no(inQueue) : ok(answer.value);
    // An asynchronous merge has no status that tells of a moved head.
    const late =
      pull.stack && (await findEarlyResult(parts.api, await readPull(parts.api, pass.pull), pass));
    if (late) return late;
    const { status, message } = answer.error;
    if (status === 409 || /base branch was modified/i.test(message)) return no("head moved");
    // The rules that Quorum can read are not always all of them.
    if (!wrongMethodMessage.test(message)) return await deferOrFail(parts.graph, pass, message);
  }
  throw unmergeableError(pass.pull, "no merge method is allowed");
}

const wrongMethodMessage = /(?:commits|merges) are not allowed|not contain merge commits/i;

async function sendMerge(
  api: Api,
  { stack }: PullRecord,
  pass: Pass,
  method: MergeMethod,
): Promise<Result<Sha | "queued", ExpectedRefusal>> {
  const fields = {
    merge_method: method,
    // A unit's title is an agent's text: it must not close an issue or call somebody.
    ...(method === "rebase" ? {} : { commit_title: commitTitleOf(pass) }),
    ...(method !== "rebase" && pass.credits && { commit_message: pass.credits }),
  };
  if (stack) return await mergeStackMember(api, pass, { ...fields, merge_action: "direct_merge" });
  const answer = await api.call({
    route: "PUT /repos/{owner}/{repo}/pulls/{pull_number}/merge",
    phase: "merge",
    doing: `merging pull request #${pass.pull}`,
    parameters: { pull_number: pass.pull, sha: pass.head, ...fields },
    shape: answers.merged,
    expected: [405, 409, 422],
  });
  if (!answer.ok) return answer;
  const { value } = answer;
  return value.merged ? ok(value.sha) : no({ status: 405, message: value.message });
}

const inQueue = { queued: true, because: "it is in the merge queue" };

async function enqueue({ api, graph }: Parts, pull: PullRecord, pass: Pass): Promise<MergeResult> {
  if (pull.stack) {
    const sent = await mergeStackMember(api, pass, { merge_action: "merge_queue" });
    if (sent.ok) return sent.value === "queued" ? no(inQueue) : ok(sent.value);
    // GitHub may accept an App's request, and then refuse it. Source: github/gh-stack#497.
    if (/not authorized/i.test(sent.error.message))
      throw lastingError(
        `GitHub does not let Quorum queue pull request #${pass.pull}, which is in a stack. ` +
          "Add it to the merge queue yourself, then comment `/quorum retry`.",
      );
    return await explainUnqueued(graph, pass, sent.error.message);
  }
  const doing = `adding pull request #${pass.pull} to the merge queue`;
  const call = "enqueuePullRequest(input: {pullRequestId: $id, expectedHeadOid: $head})";
  const done = await graph.mutate(doing, call, { id: pull.node_id, head: pass.head });
  return done.ok ? no(inQueue) : await explainUnqueued(graph, pass, done.error);
}

const explainUnqueued: typeof deferOrFail = async (graph, pass, message) =>
  /conflict/i.test(message) ? no("head moved") : await deferOrFail(graph, pass, message);

/** A rule that people can satisfy on the pull request defers the merge; any other one fails it. */
async function deferOrFail(
  graph: GraphqlClient,
  pass: Pass,
  message: string,
): Promise<MergeResult> {
  const state = await readMergeState(graph, pass.pull);
  if (state === "queued") return no(inQueue);
  const because = shortMessage(message.replace(/^Repository rule violations found/, ""))
    .replace(/\s+/g, " ")
    .trim();
  if (state === "blocked") return no({ queued: false, because });
  throw unmergeableError(pass.pull, because);
}

const stateShape = z.object({
  pullRequest: z.object({
    closed: z.boolean(),
    isInMergeQueue: z.boolean(),
    mergeStateStatus: z.string(),
  }),
});

async function readMergeState(
  graph: GraphqlClient,
  number: number,
): ReturnType<Repository["mergeState"]> {
  const doing = `reading whether pull request #${number} can be merged`;
  const read = await graph.read({
    doing,
    fields: "pullRequest(number: $number) { closed isInMergeQueue mergeStateStatus }",
    variables: { number },
    shape: stateShape,
  });
  if (!read.ok) throw passingError(`While ${doing}, GitHub refused (${shortMessage(read.error)}).`);
  const { closed, isInMergeQueue, mergeStateStatus } = read.value.pullRequest;
  if (closed) return "closed";
  if (isInMergeQueue) return "queued";
  return ["BLOCKED", "UNKNOWN"].includes(mergeStateStatus) ? "blocked" : "free";
}

/** GitHub is still working out the merge, or the gate's check that was posted just before. */
const lagMessage = /not mergeable|required status check/i;

/** For a refusal although GitHub does not show the pull request as blocked. */
function unmergeableError(pull: number, words: string): OutsideError {
  const what = `GitHub does not merge pull request #${pull} (${words}).`;
  if (lagMessage.test(words)) return retryError(what);
  return lastingError(`${what} Satisfy the repository's rules, then comment \`/quorum retry\`.`);
}

/** The number in `fix(#7): …` or `[#7] …` closes nothing, so it stays whole. */
const commitTitleOf = ({ title, pull }: Pass): string =>
  `${plain(title).replace(/^(\w+\(|\[)# (?=\d+[)\]])/u, "$1#")} (#${pull})`;
