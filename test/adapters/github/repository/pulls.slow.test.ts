// Pull requests against single answers: adopted, refused, described, closed.
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { stampedBody } from "../../../../src/adapters/github/repository/pull-description-edits.ts";
import { makeGraphqlClient } from "../../../../src/adapters/github/repository/pull-record.ts";
import { makePulls } from "../../../../src/adapters/github/repository/pulls.ts";
import { nock } from "../../../nock.ts";
import { personalToken, random } from "../../../secrets.ts";
import { bench, host, R, repo, shaOf, tokensFor } from "../world.ts";
import { pullFrom } from "./pull.ts";

const head = shaOf("a");
const [unit, line] = ["quorum/7-abcd.u1-x", "quorum/7-abcd"];
const draft = { head: unit, base: line, title: "T", body: "B", draft: true };
const sent = { ...draft, body: stampedBody(draft) };
const exists = { message: "A pull request already exists for octo:x." };

beforeEach(() => {
  tokensFor(9);
});
afterEach(() => nock.cleanAll());

const pull = (more: object = {}) => pullFrom(draft.head, draft.base)({ body: sent.body, ...more });

function pulls() {
  const { api } = bench();
  const reviews = () => Promise.resolve({ changesRequestedBy: [], approvedBy: [] });
  return makePulls(api, reviews, makeGraphqlClient(api, `${host}/graphql`));
}

const lists = (list: readonly object[]) =>
  nock(host)
    .get(`${R}/pulls`)
    .query((q) => q["head"] === `octo:${draft.head}`)
    .reply(200, list);

describe("proposing", () => {
  it("opens a pull request where there is none", async () => {
    lists([]);
    nock(host).post(`${R}/pulls`, sent).reply(201, pull());
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 3 });
  });

  it("takes the one that is there, open before closed, the newest first", async () => {
    const state = "closed";
    lists([pull({ number: 9, state }), pull({ number: 4 }), pull({ number: 8, state })]);
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 4 });
  });

  it("reopens one that was closed, its words brought up to date", async () => {
    lists([pull({ number: 8, state: "closed" }), pull({ number: 7, state: "closed" })]);
    const { title, body } = sent;
    const patched = nock(host).patch(`${R}/pulls/8`, { state: "open", title, body });
    patched.reply(200, pull());
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 8 });
  });

  it("opens another where GitHub no longer reopens it", async () => {
    lists([pull({ number: 8, state: "closed" })]);
    nock(host).patch(`${R}/pulls/8`).reply(422, { message: "The branch was recreated." });
    nock(host)
      .post(`${R}/pulls`, sent)
      .reply(201, pull({ number: 9 }));
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 9 });
  });

  it("takes a merged one for what it is", async () => {
    const state = "closed";
    lists([pull({ number: 9, state }), pull({ number: 8, state, merged_at: "x" })]);
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 8 });
  });

  it("does not take a fork's pull request of the same name", async () => {
    lists([pull({ head: { ref: draft.head, sha: head, repo: { id: 666 } } })]);
    nock(host)
      .post(`${R}/pulls`)
      .reply(201, pull({ number: 4 }));
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 4 });
  });

  it("adopts the one whose opening was never answered", async () => {
    lists([]);
    nock(host).post(`${R}/pulls`).reply(422, exists);
    lists([pull()]);
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 3 });
  });

  it("waits where GitHub does not list it yet", async () => {
    lists([]);
    nock(host).post(`${R}/pulls`).reply(422, exists);
    lists([]);
    const want = { outcome: "none", retryAfterMs: 15_000 };
    await expect(pulls().propose(draft)).rejects.toMatchObject(want);
  });

  it("does not take a closed one for the one that exists", async () => {
    const closed = [pull({ number: 8, state: "closed" })];
    lists(closed);
    nock(host).patch(`${R}/pulls/8`).reply(422, exists);
    nock(host).post(`${R}/pulls`).reply(422, exists);
    lists(closed);
    await expect(pulls().propose(draft)).rejects.toMatchObject({ retryAfterMs: 15_000 });
  });

  it("says why GitHub refuses", async () => {
    lists([]);
    nock(host).post(`${R}/pulls`).reply(422, { message: "No commits between a and b" });
    const refused = await pulls().propose(draft);
    expect(refused).toMatchObject({ ok: false, error: { kind: "refused" } });
    expect(JSON.stringify(refused)).toContain("No commits between");
  });

  it("opens it ready where the plan has no drafts", async () => {
    lists([]);
    nock(host)
      .post(`${R}/pulls`, sent)
      .reply(422, { message: "Draft pull requests are not supported in this repository." });
    nock(host)
      .post(`${R}/pulls`, { ...sent, draft: false })
      .reply(201, pull());
    expect(await pulls().propose(draft)).toEqual({ ok: true, value: 3 });
  });

  it("from a branch that is not Quorum's is a bug", async () => {
    await expect(pulls().propose({ ...draft, head: "main" })).rejects.toThrow("A bug in Quorum");
  });
});

describe("describing", () => {
  it("rewrites title and body and takes it out of draft", async () => {
    nock(host)
      .get(`${R}/pulls/3`)
      .reply(200, pull({ draft: true }));
    const patched = nock(host)
      .patch(`${R}/pulls/3`, { title: "T2", body: stampedBody({ title: "T2", body: "B2" }) })
      .reply(200, {});
    const ready = nock(host)
      .post("/graphql", (body: { variables?: object }) => body.variables !== undefined)
      .reply(200, { data: {} });
    await pulls().describe(3, { ...draft, title: "T2", body: "B2", draft: false });
    expect(patched.isDone() && ready.isDone()).toBe(true);
  });

  const link = `https://staging.test/?token=${random("link", 20)}`;
  const mark = "ghp_[redacted]";

  it.each([
    ["added", `${mark}\n\n${link}`],
    ["put in place of a redacted value", personalToken],
  ])("keeps a token that a person %s, and redacts only its own", async (_, theirs) => {
    const body = stampedBody({ title: "T", body: `${personalToken}\n\nB` }).replace(mark, theirs);
    nock(host)
      .get(`${R}/pulls/3`)
      .times(3)
      .reply(200, pull({ title: link, body }));
    const patches: unknown[] = [];
    nock(host)
      .patch(`${R}/pulls/3`, (fields) => patches.push(fields) > 0)
      .times(2)
      .reply(200, {});
    const port = pulls();
    await port.describe(3, { ...draft, body: `${personalToken}\n\nB\n\nC ${personalToken}` });
    const merged: unknown = expect.stringContaining(`${theirs}\n\nB\n\nC ${mark}\n`);
    expect(patches.at(-1)).toEqual({ title: link, body: merged });
    await port.wording?.change(3, { addition: `D ${personalToken}` });
    expect(patches.at(-1)).toEqual({ body: `${body}\n\nD ${mark}` });
    const read = JSON.stringify(await port.wording?.read(3));
    expect(read).toContain(mark);
    expect([link, personalToken].filter((one) => read.includes(one))).toEqual([]);
  });

  it("writes nothing when nothing differs", async () => {
    nock(host).get(`${R}/pulls/3`).reply(200, pull());
    await pulls().describe(3, { ...draft, draft: false });
    expect(nock.pendingMocks().filter((one) => !one.includes("access_tokens"))).toEqual([]);
  });

  it("tells when GitHub keeps it in draft", async () => {
    nock(host)
      .get(`${R}/pulls/3`)
      .reply(200, pull({ draft: true }));
    nock(host)
      .post("/graphql")
      .reply(200, { errors: [{ message: "not allowed" }] });
    await expect(pulls().describe(3, { ...draft, draft: false })).rejects.toThrow("not allowed");
  });
});

describe("closing", () => {
  it("closes one that is open, and leaves alone what is closed or merged", async () => {
    nock(host).get(`${R}/pulls/3`).reply(200, pull());
    const patched = nock(host).patch(`${R}/pulls/3`, { state: "closed" }).reply(200, {});
    await pulls().close(3);
    expect(patched.isDone()).toBe(true);
    nock(host)
      .get(`${R}/pulls/3`)
      .reply(200, pull({ state: "closed" }));
    await pulls().close(3);
    expect(nock.pendingMocks().filter((one) => !one.includes("access_tokens"))).toEqual([]);
  });

  it("is for branches of ours alone", async () => {
    nock(host)
      .get(`${R}/pulls/3`)
      .reply(200, pull({ head: { ref: "feature", sha: head, repo: { id: repo.id } } }));
    await expect(pulls().close(3)).rejects.toThrow("feature");
  });
});
