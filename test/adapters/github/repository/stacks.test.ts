// Merging the lowest member of a stack, against the documented bodies of asynchronous merges.
import { afterEach, expect, it } from "vitest";
import { withoutBranchRules } from "../../../../src/adapters/git/repository.ts";
import { makeMerges } from "../../../../src/adapters/github/repository/merge.ts";
import { makeGraphqlClient } from "../../../../src/adapters/github/repository/pull-record.ts";
import { passFor } from "../../../core/pull-request/passing.ts";
import { nock } from "../../../nock.ts";
import { bench, host, R, shaOf, tokensFor } from "../world.ts";
import { pullFrom } from "./pull.ts";

afterEach(() => nock.cleanAll());

const [head, onto, commit] = [shaOf("a"), shaOf("b"), shaOf("c")];
const uuid = "11111111-2222-4333-8444-555555555555";
const asked = { uuid, merge_method: "squash", merge_action: "default" };
const pending = (sha = head) => ({
  status: "pending",
  details: { message: "A request exists.", ...asked, expected_head_sha: sha },
});
const failed = (message: string) => ({ status: "failed", details: { message } });
const merged = { status: "merged", details: { message: "Merged.", sha: commit } };

function merge(status: number, body: object, polled: object = merged, mergeQueue = false) {
  tokensFor(9);
  const pull = pullFrom("quorum/7-abcd.u1-x", "main")({ stack: { base: { ref: "main" } } });
  const pullRequest = { closed: false, isInMergeQueue: false, mergeStateStatus: "CLEAN" };
  nock(host).get(`${R}/pulls/3`).times(2).reply(200, pull);
  nock(host)
    .get(`${R}/git/ref/heads%2Fmain`)
    .reply(200, { object: { sha: onto, type: "commit" } });
  nock(host).put(`${R}/pulls/3/merge-async`).reply(status, body);
  nock(host).get(`${R}/pulls/3/merge-async/${uuid}`).reply(200, polled);
  nock(host)
    .post("/graphql")
    .reply(200, { data: { repository: { pullRequest } } });
  const { api } = bench();
  return makeMerges({
    api,
    graph: makeGraphqlClient(api, `${host}/graphql`),
    rules: async () => ({ ...(await withoutBranchRules.rules()), mergeQueue }),
  }).merge(passFor(3, head, { target: "main", onto, title: "Add x" }));
}

it.each([
  [400, failed("It is a draft.")],
  [422, { message: "It is a draft." }],
])("gives the reason in a %i in GitHub's words", async (status, body) => {
  await expect(merge(status, body)).rejects.toThrow("pull request #3 (It is a draft.)");
});

it("follows the earlier request that a 409 names", async () => {
  expect(await merge(409, pending())).toEqual({ ok: true, value: commit });
});

it.each([
  ["is for another head", pending(shaOf("d"))],
  ["is not named", { message: "Conflict" }],
])("leaves the outcome open if the earlier request %s", async (_name, body) => {
  await expect(merge(409, body)).rejects.toMatchObject({ outcome: "unknown" });
});

it("asks a person to queue a stack that Quorum may not queue", async () => {
  const refusal = failed("Enqueuer is not authorized to merge");
  await expect(merge(202, pending(), refusal, true)).rejects.toMatchObject({
    lasting: true,
    message: expect.stringContaining("Add it to the merge queue yourself"),
  });
});
