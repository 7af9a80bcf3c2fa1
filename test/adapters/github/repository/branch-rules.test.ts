// Branch rules where GitHub does not tell all of them.
import { afterEach, expect, it } from "vitest";
import { makeRules } from "../../../../src/adapters/github/repository/branch-rules.ts";
import { makeGraphqlClient } from "../../../../src/adapters/github/repository/pull-record.ts";
import { noRules } from "../../../../src/core/ci/branch-rules.ts";
import { nock } from "../../../nock.ts";
import { bench, host, R, tokensFor } from "../world.ts";

afterEach(() => nock.cleanAll());

function rules(rulesets: readonly [number, object], graphql: object) {
  tokensFor(9);
  nock(host)
    .get(`${R}/rules/branches/main`)
    .query(true)
    .reply(...rulesets);
  nock(host).post("/graphql").reply(200, graphql);
  const { api } = bench();
  return makeRules(api, makeGraphqlClient(api, `${host}/graphql`))("main");
}

it("finds none on a plan without rulesets and a server without merge queues", async () => {
  const message = "Upgrade to GitHub Pro or make this repository public to enable this feature.";
  const errors = [{ message: "Field 'mergeQueue' doesn't exist on type 'Repository'" }];
  expect(await rules([403, { message }], { errors })).toEqual(noRules);
});

it("keeps what it may read when one field is forbidden, and ignores unknown rules", async () => {
  const repository = {
    mergeCommitAllowed: false,
    squashMergeAllowed: true,
    rebaseMergeAllowed: false,
    mergeQueue: null,
    ref: { refUpdateRule: null },
  };
  const path = ["repository", "mergeQueue"];
  const errors = [{ type: "FORBIDDEN", message: "Resource not accessible by integration", path }];
  const listed = [{ type: "merge_queue" }, { type: "constructor", parameters: { a: 1 } }];
  expect(await rules([200, listed], { data: { repository }, errors })).toEqual({
    ...noRules,
    methods: ["squash"],
    mergeQueue: true,
  });
});

it("does not take merge settings that are all hidden for a ban on every method", async () => {
  const off = { mergeCommitAllowed: false, squashMergeAllowed: false, rebaseMergeAllowed: false };
  const repository = { ...off, mergeQueue: null, ref: null };
  expect(await rules([200, []], { data: { repository } })).toEqual(noRules);
});
