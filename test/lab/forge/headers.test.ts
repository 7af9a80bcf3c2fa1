// The request headers that the forge honours: If-None-Match and the API version.
import { afterEach, expect, it } from "vitest";
import type { ForgeOptions } from "../../../lab/forge/forge.ts";
import { repository, root, setStage, type Stage } from "./stage.ts";

let stage: Stage;
afterEach(() => stage.close());

async function reader(options: Omit<ForgeOptions, "dir"> = {}) {
  stage = await setStage(options);
  const issue = await stage.forge.admin.createIssue(repository, "mira", { title: "One" });
  const authorization = `token ${await stage.token()}`;
  const url = `${stage.forge.url}${root}/issues/${issue}`;
  const read = (headers: Record<string, string>) =>
    fetch(url, { headers: { authorization, ...headers } });
  return { issue, read };
}

it("answers 304 until something changes, and does not count it", async () => {
  const { issue, read } = await reader();
  const first = await read({});
  const condition = { "if-none-match": first.headers.get("etag") ?? "" };
  const same = await read(condition);
  expect(same.status).toBe(304);
  expect(same.headers.get("x-ratelimit-used")).toBe(first.headers.get("x-ratelimit-used"));
  await stage.forge.admin.editIssue(repository, "mira", issue, { title: "Two" });
  expect((await read(condition)).status).toBe(200);
});

it("serves the version that a request names, and refuses an unknown one", async () => {
  const { read } = await reader();
  const named = (version: string) => read({ "x-github-api-version": version });
  expect(await (await named("2022-11-28")).json()).toHaveProperty("assignee");
  expect(await (await named("2026-03-10")).json()).not.toHaveProperty("assignee");
  expect((await named("2021-01-01")).status).toBe(400);
});

it("can serve the newest version whatever is named", async () => {
  const { read } = await reader({ apiVersion: "2026-03-10" });
  const response = await read({ "x-github-api-version": "2022-11-28" });
  expect(await response.json()).not.toHaveProperty("assignee");
});
