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
  await expect(admin.reviewLines(repository, "odo", pull, outside)).rejects.toThrow("Path");
});

/** A pull request that changes the second and the last of twenty lines. */
async function twoHunks() {
  const lines = Array.from({ length: 20 }, (_, n) => `${n + 1}\n`);
  stage = await setStage({ files: { "a.txt": lines.join(""), "b.txt": "b\n" } });
  const changed = lines.with(1, "two\n").with(19, "twenty\n").join("");
  const sha = await commit(stage.app, "more", { "a.txt": changed });
  const pull = `${root}/pulls/${await propose(stage.app, "more")}`;
  await stage.names();
  return { pull, on: { commit_id: sha, path: "a.txt", body: "Why?" } };
}

it("takes comments on either side, on several lines, on a file, and in reply", async () => {
  const { pull, on } = await twoHunks();
  const comments = [{ line: 2, side: "LEFT" }, { start_line: 18, line: 20 }, { position: 3 }].map(
    (place) => ({ path: "a.txt", body: "Why?", ...place }),
  );
  await stage.app("POST", `${pull}/reviews`, { event: "COMMENT", comments });
  const first = await stage.app("POST", `${pull}/comments`, { ...on, subject_type: "file" });
  const id = number(first.body, "id");
  await stage.app("POST", `${pull}/comments`, { ...on, in_reply_to: id });
  expect((await stage.app("GET", `${pull}/comments`)).body).toMatchObject([
    { side: "LEFT", line: 2, diff_hunk: "@@ -1,5 +1,5 @@\n 1\n-2" },
    { side: "RIGHT", start_line: 18, line: 20, position: 12 },
    { side: "RIGHT", line: 2 },
    { subject_type: "file", id },
    { in_reply_to_id: id },
  ]);
  const [review, made] = ["pull_request_review.submitted", "pull_request_review_comment.created"];
  expect(await stage.names()).toEqual([review, made, made, made, review, made, review, made]);
});

it("refuses a place outside the diff, and keeps nothing of its review", async () => {
  const { pull, on } = await twoHunks();
  const places = [{ line: 10 }, { path: "b.txt", line: 1 }, { start_line: 2, line: 20 }, {}];
  for (const place of [...places, { start_line: 3, line: 2 }, { position: 99 }]) {
    const comments = [{ line: 2 }, place].map((one) => ({ path: "a.txt", body: "?", ...one }));
    const review = await stage.app("POST", `${pull}/reviews`, { event: "COMMENT", comments });
    const single = await stage.app("POST", `${pull}/comments`, { ...on, ...place });
    expect([place, review.status, single.status]).toEqual([place, 422, 422]);
  }
  const elsewhere = { ...on, line: 2, commit_id: "0".repeat(40) };
  expect((await stage.app("POST", `${pull}/comments`, elsewhere)).status).toBe(422);
  expect((await stage.app("GET", `${pull}/reviews`)).body).toEqual([]);
  expect(await stage.names()).toEqual([]);
});

it("refuses a field that it would otherwise drop", async () => {
  stage = await setStage();
  const refused = await stage.app("POST", `${root}/issues`, { title: "T", assignees: ["odo"] });
  expect([refused.status, at(refused.body, "message")]).toEqual([
    422,
    expect.stringContaining("assignees"),
  ]);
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
