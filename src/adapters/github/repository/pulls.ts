// Pull requests: opened once per head and base, described, read and closed.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { ownBranch } from "../../../core/run/names.ts";
import { pullsSetting, usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import { OutsideError, type PullDraft, type Repository } from "../../../engine/ports.ts";
import { workflowLacks } from "../api/denials.ts";
import { short } from "../api/errors.ts";
import type { Api, Refusal } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { reworded, stamped } from "./description.ts";
import type { Graph } from "./graph.ts";
import { markReady, mergeCommitOf, readPull, type Pull } from "./pull-record.ts";
import type { Reviews } from "./reviews.ts";

type Pulls = Pick<Repository, "propose" | "pull" | "describe" | "close" | "openPulls">;

export function makePulls(api: Api, reviews: Reviews, graph: Graph): Pulls {
  /** Every repository on github.com has drafts, but a server that refuses them still gets work. */
  let hasDrafts = true;

  const open = async (draft: PullDraft): Promise<Result<number, Refusal>> => {
    const isDraft = draft.draft && hasDrafts;
    const answer = await post(api, { ...draft, body: stamped(draft), draft: isDraft });
    if (answer.ok || !isDraft || !noDrafts.test(answer.error.message)) return answer;
    hasDrafts = false;
    return await open(draft);
  };

  return {
    async propose(draft) {
      ownBranch(draft.head);
      const there = await find(api, draft);
      if (there !== null && (isWanted(there) || (await reopen(api, there, draft)))) {
        return ok(there.number);
      }
      const opened = await open(draft);
      if (opened.ok) return opened;
      if (/already exists/i.test(opened.error.message)) return await findAgain(api, draft);
      return no({
        kind: "refused",
        because: because(opened.error),
        mayLag: lags.test(opened.error.message),
      });
    },
    async pull(number) {
      const pull = await readPull(api, number);
      const state = pull.merged_at === null ? pull.state : "merged";
      const mergeCommit = await mergeCommitOf(api, pull);
      const blocksMerge = ["behind", "dirty"].includes(pull.mergeable_state ?? "");
      const against = { base: pull.base.ref, blocksMerge };
      return {
        state,
        head: pull.head.sha,
        mergeCommit,
        ...against,
        ...(await reviews(number, pull.head.sha, pull.review_comments !== 0)),
      };
    },
    async describe(number, draft) {
      const pull = await readPull(api, number);
      ownBranch(pull.head.ref);
      const words = wordsFor(pull, draft);
      if (pull.title !== words.title || pull.body !== words.body) {
        await rewrite(api, number, { ...draft, ...words });
      }
      if (!draft.draft && pull.state === "open") await markReady(graph, pull);
    },
    async close(number) {
      const pull = await readPull(api, number);
      ownBranch(pull.head.ref);
      if (pull.state === "open") await shut(api, number);
    },
    async openPulls(base) {
      const found = await api.list({
        route: "GET /repos/{owner}/{repo}/pulls",
        phase: "read",
        doing: `listing the pull requests into ${base}`,
        parameters: { state: "open", base },
        shape: answers.pulls,
      });
      return found.map(({ number, head }) => ({ number, head: head.sha }));
    },
  };
}

const wordsFor = ({ title, body }: Pull, draft: PullDraft) =>
  reworded({ title, body: body ?? "" }, draft);

const noDrafts = /draft pull requests are not supported/i;

/** What GitHub says for some seconds after a branch was created or moved. */
const lags = /"code":"invalid"|no commits between|sha can't be blank|ref must be a branch/i;

/** The open pull request from head to base, or a merged or else the newest closed one. */
async function find(api: Api, draft: PullDraft): Promise<Pull | null> {
  const found = await api.list({
    route: "GET /repos/{owner}/{repo}/pulls",
    phase: "read",
    doing: `looking for the pull request of ${draft.head}`,
    parameters: { state: "all", head: `${api.repository.owner}:${draft.head}`, base: draft.base },
    shape: answers.pulls,
  });
  const ours = found
    .filter((one) => one.head.ref === draft.head && one.base.ref === draft.base)
    .filter((one) => one.head.repo?.id === api.repository.id)
    .toSorted((a, b) => b.number - a.number);
  return ours.find((one) => one.state === "open") ?? ours.find(isWanted) ?? ours[0] ?? null;
}

const isWanted = (pull: Pull): boolean => pull.state === "open" || pull.merged_at !== null;

/** @returns false where GitHub cannot reopen it because its branch was recreated. */
async function reopen(api: Api, pull: Pull, draft: PullDraft): Promise<boolean> {
  const { number } = pull;
  const done = await api.call({
    route: "PATCH /repos/{owner}/{repo}/pulls/{pull_number}",
    phase: "talk",
    doing: `reopening pull request #${number}`,
    parameters: { pull_number: number, state: "open", ...wordsFor(pull, draft) },
    shape: answers.anything,
    expected: [422],
  });
  return done.ok;
}

async function findAgain(api: Api, draft: PullDraft): Promise<Result<number, never>> {
  const there = await find(api, draft);
  if (there !== null) return ok(there.number);
  throw new OutsideError(
    `GitHub says that a pull request of ${draft.head} exists, but does not list it yet. ` +
      "Quorum retries automatically.",
    { outcome: "none", retryAfterMs: 15_000 },
  );
}

async function post(api: Api, draft: PullDraft): Promise<Result<number, Refusal>> {
  const answer = await api.call({
    route: "POST /repos/{owner}/{repo}/pulls",
    phase: "talk",
    doing: `opening the pull request of ${draft.head}`,
    parameters: { ...draft },
    shape: answers.pull,
    expected: usesWorkflowToken(api.repository) ? [403, 422] : [422],
  });
  if (answer.ok) return ok(answer.value.number);
  if (answer.error.status === 403) throw forbidden(answer.error.message);
  return answer;
}

/** It stops the whole run, so that no other unit spends money meanwhile. */
function forbidden(message: string): OutsideError {
  const why = /not permitted to create/i.test(message)
    ? `, because "${pullsSetting}" is off.`
    : ` (${short(message)}). ${workflowLacks("pull_requests=write")}`;
  return new OutsideError(`GitHub refused the pull request${why}`, {
    outcome: "none",
    lasting: true,
  });
}

const rewrite = (api: Api, number: number, draft: PullDraft) =>
  api.want({
    route: "PATCH /repos/{owner}/{repo}/pulls/{pull_number}",
    phase: "talk",
    doing: `describing pull request #${number}`,
    parameters: { pull_number: number, title: draft.title, body: draft.body },
    shape: answers.anything,
  });

const shut = (api: Api, number: number) =>
  api.want({
    route: "PATCH /repos/{owner}/{repo}/pulls/{pull_number}",
    phase: "talk",
    doing: `closing pull request #${number}`,
    parameters: { pull_number: number, state: "closed" },
    shape: answers.anything,
  });

const because = (refusal: Refusal): string =>
  `GitHub refused the pull request (${refusal.message.slice(0, 300)})`;
