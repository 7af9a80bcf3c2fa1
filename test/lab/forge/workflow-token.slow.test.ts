// The token of a workflow's job: who it is, what it reaches, and how its events are marked.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Emitted } from "../../../lab/forge/listeners.ts";
import { at, commit, head, repository, root, setStage, type Stage } from "./stage.ts";

let s: Stage;
beforeAll(async () => {
  s = await setStage();
  await s.forge.admin.createIssue(repository, "mira", { title: "Sow" });
});
afterAll(async () => {
  await s.close();
  expect(s.problems).toEqual([]);
});

const job = async (permissions: Record<string, string>, name = repository) =>
  s.as(await s.forge.admin.createWorkflowToken(name, permissions));
const comments = `${root}/issues/1/comments`;

it("acts as GitHub Actions, and marks the events that it causes", async () => {
  const heard: Emitted[] = [];
  const unsubscribe = s.forge.subscribe((one) => heard.push(one));
  const made = await (await job({ issues: "write" }))("POST", comments, { body: "By a job" });
  await s.app("POST", comments, { body: "By an app" });
  unsubscribe();
  await s.app("POST", comments, { body: "Unheard" });
  expect(made.body).toMatchObject({
    user: { login: "github-actions[bot]" },
    performed_via_github_app: { id: 15368, slug: "github-actions" },
  });
  expect(heard).toMatchObject([
    { name: "issue_comment", repository, byWorkflowToken: true, payload: { action: "created" } },
    { byWorkflowToken: false, payload: { sender: { login: "sower[bot]" } } },
  ]);
  expect(heard[1]?.payload).not.toHaveProperty("installation");
});

it("has only the permissions that are named, in one repository, until it is revoked", async () => {
  const { admin } = s.forge;
  await admin.createRepository({ owner: "mira", name: "shed", defaultBranch: "main" });
  const token = await admin.createWorkflowToken(repository, { "pull-requests": "read" });
  const paths = [`${root}/pulls`, comments, "/repos/mira/shed", "/app"];
  const replies = await Promise.all(paths.map((path) => s.as(token)("GET", path)));
  expect(replies.map((one) => one.status)).toEqual([200, 403, 404, 401]);
  await admin.revokeToken(token);
  expect((await s.as(token)("GET", `${root}/pulls`)).status).toBe(401);
});

it("cannot change workflow files, or be given the permission to", async () => {
  const call = await job({ contents: "write" });
  const plain = await commit(call, "beans", { "a.txt": "a" });
  await commit(call, "beans", { ".github/workflows/a.yml": "on: push" });
  expect(await head(call, "beans")).toBe(plain);
  await expect(job({ workflows: "write" })).rejects.toThrow("cannot have the permission");
});

it("shares 1,000 requests an hour with the other tokens of its repository only", async () => {
  await s.forge.admin.createRepository({ owner: "mira", name: "pond", defaultBranch: "main" });
  await (
    await job({})
  )("GET", root);
  await (
    await job({}, "mira/pond")
  )("GET", "/repos/mira/pond");
  const rate = await (await job({}, "mira/pond"))("GET", "/rate_limit");
  expect(at(rate.body, "resources.core")).toMatchObject({ limit: 1000, used: 1 });
});
