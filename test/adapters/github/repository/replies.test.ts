// Replies that look like success or like "none", and are neither.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { z } from "zod";
import { makeCompare } from "../../../../src/adapters/github/repository/branches-and-pushes.ts";
import { makeIssueOpener } from "../../../../src/adapters/github/repository/comments.ts";
import { makeGraphqlClient } from "../../../../src/adapters/github/repository/pull-record.ts";
import { defaultLabels } from "../../../../src/adapters/github/webhook/payload.ts";
import { createLabels } from "../../../../src/adapters/github/welcome.ts";
import { nock } from "../../../nock.ts";
import { bench, host, R, shaOf, tokensFor } from "../world.ts";

beforeEach(() => void tokensFor(9));
afterEach(() => nock.cleanAll());

const identity = () => Promise.resolve({ appId: 1, login: "quorum[bot]" });
const gets = (path: string, body: object, status = 200) =>
  nock(host).get(`${R}/${path}`).query(true).reply(status, body);

describe("the link of an approved issue", () => {
  const made = {
    id: 20,
    number: 2,
    title: "Part",
    state: "open",
    updated_at: "2026-01-01T00:00:00Z",
    repository_url: `${host}${R}`,
    user: null,
  };

  function open(status: number, lists: readonly (readonly object[])[]) {
    gets("issues", []);
    nock(host).post(`${R}/issues`).reply(201, made);
    nock(host).post(`${R}/issues/1/sub_issues`).reply(status, { message: "No." });
    for (const list of lists) gets("issues/1/sub_issues", list);
    const draft = { title: "Part", body: "m", marker: "m", since: 0, parent: 1 };
    return makeIssueOpener(bench().api, identity)({ ...draft, isListed: true });
  }

  it.each([
    ["a refusal", 422, [[]]],
    ["a success", 201, [[], [], []]],
    ["a refusal beside a namesake", 422, [[{ ...made, repository_url: `${host}/repos/o/other` }]]],
  ])("is tried again if the parent lacks it after %s", async (_, status, lists) => {
    await expect(open(status, lists)).rejects.toMatchObject({ lasting: false, outcome: "none" });
  });

  it.each([
    ["in spite of a refusal", 422, [[made]]],
    ["after a while", 201, [[], [made]]],
  ])("is made if the parent lists it %s", async (_, status, lists) => {
    expect(await open(status, lists)).toBe(2);
  });
});

it("takes no list for empty whose second page is refused", async () => {
  gets(
    "rules/branches/main",
    Array.from({ length: 100 }, () => ({ type: "creation" })),
  );
  gets("rules/branches/main", { message: "Not Found" }, 404);
  const route = "GET /repos/{owner}/{repo}/rules/branches/main";
  const list = bench().api.listIfPermitted({ route, doing: "x", shape: z.array(z.unknown()) });
  await expect(list).rejects.toThrow("404");
});

it.each([
  [{ data: { repository: { issue: null } }, errors: [{ type: "INTERNAL", message: "Oops" }] }],
  [{ data: { repository: { issue: null } }, errors: [{ message: "Oops" }] }],
  [{ data: null, errors: [{ type: "SERVICE_UNAVAILABLE", message: "Oops" }] }],
])("takes no field that has failed for an absent one: %j", async (body) => {
  nock(host).post("/graphql").reply(200, body);
  const graph = makeGraphqlClient(bench().api, `${host}/graphql`);
  const fields = "issue(number: 1) { id }";
  const read = graph.read({ doing: "x", fields, variables: {}, shape: z.unknown() });
  await expect(read).rejects.toThrow("GitHub failed (Oops)");
});

describe("a label that is refused", () => {
  const others = [{ name: defaultLabels.auto }, { name: "quorum:check" }];

  function create(after: readonly object[]) {
    gets("labels", others);
    nock(host).post(`${R}/labels`).reply(422, { message: "Validation Failed" });
    gets("labels", after);
    return createLabels(bench().api, defaultLabels);
  }

  it("is reported if it is missing", async () => {
    await expect(create(others)).rejects.toThrow(`label ${defaultLabels.plan}`);
  });

  it("is accepted if somebody has just made it", async () => {
    await expect(create([...others, { name: defaultLabels.plan }])).resolves.toBeUndefined();
  });
});

describe("a comparison", () => {
  const commitBy = (login: string) => ({
    sha: shaOf("c"),
    author: { login },
    committer: { login },
    commit: { message: "Change", author: null, committer: null },
  });
  const page = (commits: readonly object[], files = 0) =>
    gets(`compare/${shaOf("a")}...${shaOf("b")}`, {
      merge_base_commit: { sha: shaOf("a") },
      commits,
      files: Array.from({ length: files }, (_, n) => ({ filename: `${n}.txt` })),
    });
  const compare = () => makeCompare(bench().api, identity)(shaOf("a"), shaOf("b"));

  it("finds a person's commit behind a hundred of Quorum's", async () => {
    page(Array(100).fill(commitBy("quorum[bot]")), 1);
    page([commitBy("ann")]);
    expect(await compare()).toMatchObject({ commits: [{ by: "ann" }], paths: ["0.txt"] });
  });

  it.each([
    [299, undefined],
    [300, true],
  ])("with %i files says whether its list may be cut", async (files, isCut) => {
    page([], files);
    expect((await compare()).isCut).toBe(isCut);
  });
});
