// What a job's polls cost in a grown repository, and that they miss nothing there.
import { hash } from "node:crypto";
import { expect, it } from "vitest";
import { z } from "zod";
import { renderWorkflow, workflowPath } from "../../../../src/cli/init/workflow.ts";
import { decidingMind, toggle } from "../../../flows/deciding.ts";
import { oneUnit, scriptedAgents } from "../../../flows/mending.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { approveSlowCi, quickStage, schedule } from "./stage.ts";

/** Text that never repeats, and so deflates worse than prose. */
const textOf = (seed: number, characters: number): string =>
  Array.from({ length: characters / 50 }, (_, i) => hash("sha1", `${seed} ${i}`)).join(
    " and then ",
  );

const old = "2020-01-01T00:00:00Z";
const user = { id: 900, login: "stranger", type: "User" };
const many = (count: number, characters: number) =>
  Array.from({ length: count }, (_, i) => ({
    id: 5000 + i,
    user,
    body: textOf(i, characters),
    created_at: old,
    updated_at: old,
  }));

const comments = many(100, 12_000).map((one) => ({ ...one, issue_url: "issues/5000" }));
const issues = many(300, 4000).map((one) => ({
  ...one,
  number: one.id,
  title: "A change",
  state: "open",
  labels: [],
  pull_request: {},
}));
const events = issues.map((issue) => ({ ...issue, event: "subscribed", actor: user, issue }));
const links = `https://api.github.com/repos/${name}/`.repeat(140);

/** Each has about 16,000 characters, most of them in its two copies of the repository. */
function pullsAt(pushedAt: number) {
  const repo = { id: 1, links, pushed_at: new Date(pushedAt).toISOString() };
  const side = { ref: "theirs", sha: "a".repeat(40), repo };
  return issues.map((one) => ({ ...one, merged_at: null, head: side, base: side }));
}

/** Adds old entries to the forge's lists, and notes the requests that GitHub would count. */
function grow(pushedAt: () => number) {
  const counted: string[] = [];
  let writes = 0;
  const older: Record<string, () => readonly object[]> = {
    pulls: () => pullsAt(pushedAt()),
    issues: () => issues,
    "issues/comments": () => comments,
    "pulls/comments": () => comments,
    "issues/events": () => events,
  };
  const wrap =
    (forge: typeof fetch): typeof fetch =>
    async (input, init) => {
      const url = new URL(new Request(input).url);
      const [path, query] = [url.pathname.replace(`/repos/${name}/`, ""), url.searchParams];
      const added = init?.method === "GET" && !query.has("head") && older[path];
      if (!added) {
        const response = await forge(input, init);
        if (init?.method !== "GET" && path.includes("comments")) writes += 1;
        if (response.status !== 304) counted.push(path);
        return response;
      }
      const [size, page] = [Number(query.get("per_page")), Number(query.get("page") ?? 1)];
      const version = { pulls: pushedAt(), issues: writes, "issues/comments": writes }[path];
      const etag = `"${hash("sha1", url.href + version)}"`;
      const headers = new Headers(init.headers);
      const isKnown = headers.get("if-none-match") === etag;
      if (isKnown) return new Response(null, { status: 304 });
      counted.push(path);
      query.set("per_page", "100");
      query.set("page", "1");
      headers.delete("if-none-match");
      const own = await forge(url.href, { ...init, headers: Object.fromEntries(headers) });
      const all = [...z.array(z.unknown()).parse(await own.json()), ...added()];
      return Response.json(all.slice((page - 1) * size, page * size), { headers: { etag } });
    };
  return { counted, wrap };
}

it.each([
  ["nothing changes", Infinity],
  ["each save of the journal changes `pushed_at`", 18_000],
])("an idle hour of waiting for CI costs at most 50 requests if %s", async (_name, pushMs) => {
  const s = await quickStage({ plan: oneUnit });
  await s.labelled("quorum:auto");
  await s.job();
  await approveSlowCi(s);
  const { counted, wrap } = grow(() => Math.floor(s.clock.now() / pushMs) * 1000);
  const job = s.start(schedule, { wrap });
  await s.pass(minute);
  counted.length = 0;
  await s.pass(60 * minute);
  expect(await job.ended(0)).toBeUndefined();
  expect(counted.length).toBeLessThanOrEqual(50);
  job.cancel();
  expect(await job.ended()).toBe("cancelled");
});

it.each([19, 20, 110])("finds a tick and a command behind %i newer entries", async (count) => {
  const files = { [workflowPath]: renderWorkflow({ action: "octo/quorum@v1" }) };
  const { prompts: _, ...scene } = scriptedAgents(oneUnit, decidingMind);
  const s = await quickStage({ ...scene, files });
  const issue = await s.labelled("quorum:auto");
  await s.job();
  await toggle(s, 2, "1b");
  await s.admin.comment(name, "ann", issue, "/quorum ping");
  await s.pass(minute);
  for (let n = 0; n < count; n += 1) {
    const other = await s.admin.createIssue(name, "eve", { title: "Other", body: textOf(n, 4000) });
    await s.admin.comment(name, "eve", other, `@tom ${textOf(n, 12_000)}`);
  }
  expect(await s.job(schedule)).toBe("idle");
  expect((await s.admin.comments(name, 2)).join()).toContain("Understood: **1b**");
  expect((await s.admin.comments(name, issue)).join()).toContain("is running");
});
