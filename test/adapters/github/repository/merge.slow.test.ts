// Merging into a base branch, against single answers: at one head only.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { withoutBranchRules } from "../../../../src/adapters/git/repository.ts";
import { makeMerges } from "../../../../src/adapters/github/repository/merge.ts";
import { makeGraphqlClient } from "../../../../src/adapters/github/repository/pull-record.ts";
import type { Pass } from "../../../../src/core/pull-request/gate.ts";
import { passFor } from "../../../core/pull-request/passing.ts";
import { nock } from "../../../nock.ts";
import { bench, host, R, repo, shaOf, tokensFor } from "../world.ts";
import { pullFrom } from "./pull.ts";

const [head, onto, merge] = [shaOf("a"), shaOf("b"), shaOf("c")];
const draft = { head: "quorum/7-abcd.u1-x", base: "main" };

beforeEach(() => {
  tokensFor(9);
});
afterEach(() => nock.cleanAll());

const pull = pullFrom(draft.head, draft.base);

function merges() {
  const { api } = bench();
  return makeMerges({
    api,
    graph: makeGraphqlClient(api, `${host}/graphql`),
    rules: withoutBranchRules.rules,
  });
}

const pass = (): Pass => passFor(3, head, { target: draft.base, onto, title: "Add x" });

describe("merging", () => {
  const looks = (more: object = {}, target = onto) => {
    nock(host).get(`${R}/pulls/3`).reply(200, pull(more));
    nock(host)
      .get(`${R}/git/ref/heads%2Fmain`)
      .optionally()
      .reply(200, { object: { sha: target, type: "commit" } });
  };
  const puts = (status: number, message: string) =>
    nock(host).put(`${R}/pulls/3/merge`).reply(status, { message });

  const moved = { ok: false, error: "head moved" };
  const merged = { merged_at: "x" };
  const elsewhere = { head: { ref: draft.head, sha: merge, repo: { id: repo.id } } };

  it("sends the exact head that the pass names", async () => {
    looks();
    nock(host)
      .put(`${R}/pulls/3/merge`, { sha: head, merge_method: "merge", commit_title: "Add x (#3)" })
      .reply(200, { sha: merge, merged: true });
    expect(await merges().merge(pass())).toEqual({ ok: true, value: merge });
  });

  it("does not take a success that says `merged: false` for a merge", async () => {
    looks();
    const message = "Base branch was modified";
    nock(host).put(`${R}/pulls/3/merge`).reply(200, { sha: merge, merged: false, message });
    expect(await merges().merge(pass())).toEqual(moved);
  });

  it("writes a title in which nothing acts once the line is merged into the base", async () => {
    looks();
    const sent = nock(host)
      .put(`${R}/pulls/3/merge`, /"commit_title":"Fixes # 1, cc @ octocat \[ skip ci\] \(#3\)"/)
      .reply(200, { sha: merge, merged: true });
    await merges().merge({ ...pass(), title: "Fixes #1, cc @octocat [skip ci]" });
    expect(sent.isDone()).toBe(true);
  });

  it.each([
    ["merged already at this head", merged, onto, { ok: true, value: merge }],
    ["merged at another head", { ...merged, ...elsewhere }, onto, moved],
    ["closed by a person", { state: "closed" }, onto, { ok: false, error: "closed" }],
    ["pushed to by a person", elsewhere, onto, moved],
    ["behind a line that moved", {}, merge, moved],
  ])("a pull request that was %s sends nothing", async (_name, more, target, want) => {
    looks(more, target);
    const events = [{ event: "merged", commit_id: merge }];
    nock(host).get(`${R}/issues/3/events`).query(true).optionally().reply(200, events);
    expect(await merges().merge(pass())).toEqual(want);
  });

  it.each([
    [405, "Base branch was modified. Review and try the merge again.", "head moved"],
    [409, "Head branch was modified. Review and try the merge again.", "head moved"],
  ])("%i %s", async (status, message, error) => {
    looks();
    puts(status, message);
    expect(await merges().merge(pass())).toEqual({ ok: false, error });
  });

  it.each([
    [405, "Pull Request is not mergeable", false, "retries automatically"],
    [405, "At least 1 approving review is required", true, "`/quorum retry`"],
    [422, "Changes must be made through the merge queue", true, "Satisfy the"],
    [405, "Required status check quorum/gate is expected", false, "retries automatically"],
  ])("fails on %i %s in GitHub's words", async (status, message, lasting, words) => {
    looks();
    puts(status, message);
    const pullRequest = { closed: false, isInMergeQueue: false, mergeStateStatus: "CLEAN" };
    nock(host)
      .post("/graphql")
      .reply(200, { data: { repository: { pullRequest } } });
    const want = { lasting, outcome: "none", message: expect.stringContaining(message) };
    const tried = merges().merge(pass());
    await expect(tried).rejects.toMatchObject(want);
    await expect(tried).rejects.toThrow(words);
  });

  it("squashes where a rule that it cannot read forbids merge commits", async () => {
    looks();
    puts(405, "Merge commits are not allowed on this repository.");
    nock(host)
      .put(`${R}/pulls/3/merge`, /"merge_method":"squash"/)
      .reply(200, { sha: merge, merged: true });
    expect(await merges().merge(pass())).toEqual({ ok: true, value: merge });
  });

  it("whose answer is lost fails as unknown and is not sent again", async () => {
    looks();
    puts(502, "");
    await expect(merges().merge(pass())).rejects.toMatchObject({ outcome: "unknown" });
  });
});
