// Review threads, job logs and re-runs on the forge.
import { afterEach, expect, it } from "vitest";
import { at, commit, number, propose, repository, root, setStage, type Stage } from "./stage.ts";

let stage: Stage;
afterEach(async () => {
  await stage.close();
  expect(stage.problems).toEqual([]);
});

it("puts comments and replies into reviews, and outdates them with their line", async () => {
  stage = await setStage();
  const { admin } = stage.forge;
  await commit(stage.app, "more", { "src/plot.js": "export const plots = 4;\n" });
  const pull = await propose(stage.app, "more");
  await stage.names();
  const comments = [{ path: "src/plot.js", body: "Why four?" }];
  const [id] = await admin.reviewLines(repository, "odo", pull, { comments });
  const replies = (to: unknown) => `${root}/pulls/${pull}/comments/${Number(to)}/replies`;
  const reply = await stage.app("POST", replies(id), { body: "It fits." });
  const both = ["pull_request_review.submitted", "pull_request_review_comment.created"];
  expect(await stage.names()).toEqual([...both, ...both]);
  expect((await stage.app("POST", replies(at(reply.body, "id")), { body: "x" })).status).toBe(404);
  const listed = async () => (await stage.app("GET", `${root}/pulls/${pull}/comments`)).body;
  const hunk = "@@ -1 +1 @@\n-export const plots = 3;\n+export const plots = 4;";
  expect(await listed()).toMatchObject([{ line: 1, diff_hunk: hunk }, { in_reply_to_id: id }]);
  await commit(stage.app, "more", { "src/plot.js": "export const plots = 5;\n" });
  expect(at(await listed(), "0")).toMatchObject({ original_line: 1 });
  expect(at(await listed(), "0.line")).toBeUndefined();
  const outside = { comments: [{ path: "README.md", line: 1, body: "?" }] };
  await expect(admin.reviewLines(repository, "odo", pull, outside)).rejects.toThrow("Line");
});

it("serves logs from another origin, and re-runs failed jobs on the same commit", async () => {
  const jobs = "{a: {steps: [{run: check}]}, b: {needs: a, steps: [{run: check}]}}";
  const files = { ".github/workflows/ci.yml": `on: push\njobs: ${jobs}\n` };
  stage = await setStage({
    files,
    ci: { run: async () => ({ conclusion: "success", output: "" }) },
  });
  const { admin } = stage.forge;
  await admin.disturbCi(repository, ({ attempt }) =>
    attempt === 1 ? { conclusion: "failure", output: "not ok 3" } : null,
  );
  const sha = await commit(stage.app, "beans", { "a.txt": "1\n" });
  const checks = async () => {
    await admin.settled();
    return at((await stage.app("GET", `${root}/commits/${sha}/check-runs`)).body, "check_runs");
  };
  const url = `${stage.forge.url}${root}/actions/jobs/${number(await checks(), "1.id")}/logs`;
  const headers = { authorization: `Bearer ${await admin.createUserToken("odo")}` };
  const link = (await fetch(url, { headers, redirect: "manual" })).headers.get("location") ?? "";
  expect(new URL(link).origin).not.toBe(stage.forge.url);
  expect(await (await fetch(link)).text()).toMatch(/Z not ok 3\n\S+Z ##\[error\]Process/u);
  expect((await fetch(link, { headers })).status).toBe(403);
  await admin.expireLogs(repository);
  expect((await fetch(url, { headers })).status).toBe(410);
  expect(await admin.rerunFailedJobs(repository, "odo", sha)).toBe(1);
  expect(await checks()).toMatchObject([{ conclusion: "success" }, { conclusion: "success" }]);
  expect(await admin.rerunFailedJobs(repository, "odo", sha)).toBe(0);
});
