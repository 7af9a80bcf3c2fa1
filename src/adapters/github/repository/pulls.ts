// Pull requests: opened once per head and base, read, closed, and cleared away with their branches
// after a run.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { isOwnBranch, requireOwnBranch, runOfBranch } from "../../../core/run/names.ts";
import { pullsSetting, usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import {
  lastingError,
  type Leftovers,
  type OutsideError,
  type PullDraft,
  type Repository,
  type WordingPort,
} from "../../../engine/ports.ts";
import { redact, redactWritten } from "../../../engine/secrets.ts";
import { retryError, shortMessage, workflowLacks } from "../api/errors.ts";
import type { Api, ExpectedRefusal } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import type { ReviewReader } from "./approving-reviews.ts";
import { deleteBranch } from "./branches-and-pushes.ts";
import { isWrittenBy, type BotIdentity } from "./comments.ts";
import {
  dropBoxes,
  hasOwnTitle,
  mergeDescriptions,
  stampedBody,
} from "./pull-description-edits.ts";
import {
  listPulls,
  markPullReady,
  readMergeCommit,
  readPull,
  type GraphqlClient,
  type PullRecord,
} from "./pull-record.ts";
import { placeInStack } from "./stacks.ts";

type Pulls = Pick<Repository, "propose" | "pull" | "describe" | "close" | "openPulls" | "wording">;

export function makePulls(api: Api, reviews: ReviewReader, graph: GraphqlClient): Pulls {
  /** Every repository on github.com has drafts, but a server that refuses them still gets work. */
  let hasDrafts = true;

  const open = async (draft: PullDraft): Promise<Result<number, ExpectedRefusal>> => {
    const isDraft = draft.draft && hasDrafts;
    const answer = await postPull(api, { ...draft, body: stampedBody(draft), draft: isDraft });
    if (answer.ok || !isDraft || !noDraftsMessage.test(answer.error.message)) return answer;
    hasDrafts = false;
    return await open(draft);
  };

  return {
    wording: makeWording(api),
    async propose(draft) {
      requireOwnBranch(draft.head);
      const there = await findPull(api, draft);
      if (there !== null && (isOpenOrMerged(there) || (await reopenPull(api, there, draft)))) {
        return ok(there.number);
      }
      const opened = await open(draft);
      if (opened.ok) return opened;
      if (/already exists/i.test(opened.error.message)) return await findExistingPull(api, draft);
      return no({
        kind: "refused",
        because: `GitHub refused the pull request (${opened.error.message.slice(0, 300)})`,
        mayLag: lagMessage.test(opened.error.message),
      });
    },
    async pull(number) {
      const pull = await readPull(api, number);
      const state = pull.merged_at === null ? pull.state : "merged";
      const mergeCommit = await readMergeCommit(api, pull);
      const blocksMerge = ["behind", "dirty"].includes(pull.mergeable_state ?? "");
      const stack = placeInStack(pull);
      const conflicts = pull.mergeable_state === "dirty" && ({ conflicts: true } as const);
      const against = { base: pull.base.ref, blocksMerge, ...conflicts, ...(stack && { stack }) };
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
      requireOwnBranch(pull.head.ref);
      const words = descriptionFor(pull, draft);
      if (pull.title !== words.title || pull.body !== words.body) {
        await api.want(pullUpdate(number, "describing", words));
      }
      if (!draft.draft && pull.state === "open") await markPullReady(graph, pull);
    },
    async close(number) {
      const pull = await readPull(api, number);
      requireOwnBranch(pull.head.ref);
      if (pull.state === "open") await api.want(pullUpdate(number, "closing", { state: "closed" }));
    },
    async openPulls(base) {
      const doing = `listing the pull requests into ${base}`;
      const found = await listPulls(api, doing, { state: "open", base });
      return found.map(({ number, head }) => ({ number, head: head.sha }));
    },
  };
}

const makeWording = (api: Api): WordingPort => ({
  async read(number) {
    const pull = await readPull(api, number);
    const [title, body] = [pull.title, pull.body ?? ""];
    const isOwnTitle = hasOwnTitle({ title, body });
    return { title: redactWritten(title), body: redactWritten(body), isOwnTitle };
  },
  async change(number, { dropsBoxes, ...own }) {
    const [title, addition] = [redact(own.title ?? ""), redact(own.addition ?? "")];
    const pull = await readPull(api, number);
    requireOwnBranch(pull.head.ref);
    const body = dropsBoxes ? dropBoxes(pull.body ?? "") : (pull.body ?? "");
    const isThere = body.replaceAll("\r\n", "\n").includes(addition);
    const fields = {
      ...(title && title !== pull.title && { title }),
      ...(dropsBoxes && body !== pull.body && { body }),
      ...(!isThere && { body: `${body}\n\n${addition}` }),
    };
    if (Object.keys(fields).length > 0) await api.want(pullUpdate(number, "rewording", fields));
  },
});

const descriptionFor = ({ title, body }: PullRecord, draft: PullDraft) =>
  mergeDescriptions({ title, body: body ?? "" }, draft);

const noDraftsMessage = /draft pull requests are not supported/i;

/** What GitHub says for some seconds after a branch was created or moved. */
const lagMessage = /"code":"invalid"|no commits between|sha can't be blank|ref must be a branch/i;

/** The open pull request from head to base, or a merged or else the newest closed one. */
async function findPull(api: Api, draft: PullDraft): Promise<PullRecord | null> {
  const doing = `looking for the pull request of ${draft.head}`;
  const head = `${api.repository.owner}:${draft.head}`;
  const found = await listPulls(api, doing, { state: "all", head, base: draft.base });
  const ours = found
    .filter((one) => one.head.ref === draft.head && one.base.ref === draft.base)
    .filter((one) => one.head.repo?.id === api.repository.id)
    .toSorted((a, b) => b.number - a.number);
  return ours.find((one) => one.state === "open") ?? ours.find(isOpenOrMerged) ?? ours[0] ?? null;
}

const isOpenOrMerged = (pull: PullRecord): boolean =>
  pull.state === "open" || pull.merged_at !== null;

/** @returns false where GitHub cannot reopen it because its branch was recreated. */
async function reopenPull(api: Api, pull: PullRecord, draft: PullDraft): Promise<boolean> {
  const fields = { state: "open", ...descriptionFor(pull, draft) };
  return (await api.call({ ...pullUpdate(pull.number, "reopening", fields), expected: [422] })).ok;
}

async function findExistingPull(api: Api, draft: PullDraft): Promise<Result<number, never>> {
  const there = await findPull(api, draft);
  // A closed one is not the one that GitHub means.
  if (there !== null && isOpenOrMerged(there)) return ok(there.number);
  const what = `GitHub says that a pull request of ${draft.head} exists, but does not list it yet.`;
  throw retryError(what, 15_000);
}

async function postPull(api: Api, draft: PullDraft): Promise<Result<number, ExpectedRefusal>> {
  const answer = await api.call({
    route: "POST /repos/{owner}/{repo}/pulls",
    phase: "talk",
    doing: `opening the pull request of ${draft.head}`,
    parameters: { ...draft },
    shape: answers.pull,
    expected: usesWorkflowToken(api.repository) ? [403, 422] : [422],
  });
  if (answer.ok) return ok(answer.value.number);
  if (answer.error.status === 403) throw forbiddenError(answer.error.message);
  return answer;
}

/** This error stops the whole run, so that no other unit spends money meanwhile. */
function forbiddenError(message: string): OutsideError {
  const why = /not permitted to create/i.test(message)
    ? `, because "${pullsSetting}" is off.`
    : ` (${shortMessage(message)}). ${workflowLacks("pull_requests=write")}`;
  return lastingError(`GitHub refused the pull request${why}`);
}

const pullUpdate = (number: number, doing: string, fields: object) =>
  ({
    route: "PATCH /repos/{owner}/{repo}/pulls/{pull_number}",
    phase: "talk",
    doing: `${doing} pull request #${number}`,
    parameters: { pull_number: number, ...fields },
    shape: answers.anything,
  }) as const;

/** Finds the open pull requests of a run, and deletes its merged branches. */
export function makeLeftovers(api: Api, identity: () => Promise<BotIdentity>): Leftovers {
  const { id } = api.repository;
  const listOpen = () => listPulls(api, "listing the open pull requests", { state: "open" });
  return {
    async openPulls(run) {
      const self = await identity();
      // A person may open one of their own from Quorum's branch, such as a backport.
      return (await listOpen())
        .filter(({ head }) => head.repo?.id === id && isOwnBranch(head.ref))
        .filter(({ head }) => runOfBranch(id, head.ref) === run)
        .filter(({ user = null }) => isWrittenBy(self, { user }))
        .map(({ number }) => number);
    },
    async deleteBranches(branches) {
      const self = await identity();
      // Deleting a branch closes the pull requests from it and into it.
      const used = (await listOpen())
        .filter(({ user = null }) => !isWrittenBy(self, { user }))
        .flatMap(({ head, base }) => (head.repo?.id === id ? [head.ref, base.ref] : base.ref));
      for (const { name, head } of branches) {
        if (!used.includes(name)) await deleteBranch(api, name, head);
      }
    },
  };
}
