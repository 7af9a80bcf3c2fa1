// The repository-wide lists of comments and events, edits of issues, and dispatched events.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Emitted } from "../../../lab/forge/listeners.ts";
import { at, list, repository, root, setStage, type Stage } from "./stage.ts";

let s: Stage;
let now = Math.floor(Date.now() / 1000) * 1000;
const later = (): string => new Date((now += 2000)).toISOString().replace(".000", "");
beforeAll(async () => {
  s = await setStage({ now: () => now });
  for (const title of ["Sow", "Reap"])
    await s.forge.admin.createIssue(repository, "mira", { title });
});
afterAll(async () => {
  await s.close();
  expect(s.problems).toEqual([]);
});

it("lists the comments of all issues by id, or as asked, and counts no 304", async () => {
  const { admin } = s.forge;
  const first = await admin.comment(repository, "odo", 2, "a");
  later();
  await admin.comment(repository, "odo", 1, "b");
  const since = later();
  await admin.comment(repository, "odo", 2, "c");
  later();
  await admin.editComment(repository, "odo", first, "A");
  const bodies = async (query: string): Promise<string> => {
    const { body } = await s.app("GET", `${root}/issues/comments?${query}`);
    return list(body)
      .map((one) => at(one, "body"))
      .join("");
  };
  expect(await bodies("direction=desc")).toBe("Abc");
  expect(await bodies("sort=created&direction=desc")).toBe("cbA");
  expect(await bodies(`sort=updated&direction=asc&since=${since}`)).toBe("cA");
  expect(await bodies("per_page=2&page=2")).toBe("c");

  const authorization = `token ${await admin.createWorkflowToken(repository, { issues: "read" })}`;
  const get = (more = {}) =>
    fetch(`${s.forge.url}${root}/issues/comments`, { headers: { authorization, ...more } });
  const again = await get({ "if-none-match": (await get()).headers.get("etag") });
  expect([again.status, again.headers.get("x-ratelimit-remaining")]).toEqual([304, "999"]);
});

it("lists the events of all issues newest first, each with its issue as it is now", async () => {
  const { admin } = s.forge;
  await admin.labelIssue(repository, "odo", 1, "soon");
  await admin.closeIssue(repository, "mira", 2);
  await admin.unlabelIssue(repository, "odo", 1, "soon");
  await admin.reopenIssue(repository, "mira", 2);
  await admin.editIssue(repository, "mira", 1, { title: "Sow beans" });
  expect((await s.app("GET", `${root}/issues/events`)).body).toMatchObject([
    { event: "renamed", rename: { from: "Sow", to: "Sow beans" } },
    { event: "reopened" },
    { event: "unlabeled" },
    { event: "closed", issue: { number: 2, state: "open" } },
    { event: "labeled", actor: { login: "odo" }, label: { name: "soon" }, issue: { labels: [] } },
  ]);
});

it("tells when the body of an issue was last edited", async () => {
  const query = `query($owner: String!, $name: String!, $number: Int!) {
    repository(owner: $owner, name: $name) { issue(number: $number) { lastEditedAt } } }`;
  const variables = { owner: "mira", name: "garden", number: 2 };
  const edited = async (): Promise<unknown> => {
    const { body } = await s.app("POST", "/graphql", { query, variables });
    return at(body, "data.repository.issue.lastEditedAt");
  };
  expect(await edited()).toBeNull();
  const then = later();
  await s.forge.admin.editIssue(repository, "mira", 2, { body: "In autumn" });
  later();
  await s.forge.admin.comment(repository, "odo", 2, "Agreed");
  expect(await edited()).toBe(then);
});

it("dispatches an event for a token that may write contents", async () => {
  const heard: Emitted[] = [];
  s.forge.subscribe((one) => heard.push(one));
  const send = async (contents: string): Promise<number> => {
    const call = s.as(await s.forge.admin.createWorkflowToken(repository, { contents }));
    const body = { event_type: "water", client_payload: { bed: 3 } };
    return (await call("POST", `${root}/dispatches`, body)).status;
  };
  expect([await send("read"), await send("write")]).toEqual([403, 204]);
  const payload = { action: "water", branch: "main", client_payload: { bed: 3 } };
  expect(heard).toMatchObject([{ name: "repository_dispatch", byWorkflowToken: true, payload }]);
});
