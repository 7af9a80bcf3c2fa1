// The base that a check finds in each kind of CI job, from a server that allows only reading.
import { globSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readSides } from "../../../src/cli/checkout/change.ts";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { findBase } from "../../../src/cli/ci/base.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { repositoryAfter, runScript, start } from "../checkout/repository.ts";
import { git, write } from "../halves.ts";
import {
  checkOut,
  gitHubJob,
  gitLabJob,
  headerOf,
  pullEvent,
  serve,
  token,
  type Server,
} from "./server.ts";

const merge = "refs/pull/1/merge";

/** `work` edits a and b. Main edits c before the merge commit is made, and adds d after it. */
const history = `git tag fork; git checkout -qb work; echo 2 > a; save 'Edit a'; echo 2 > b
  save 'Edit b'; git checkout -q main; echo 2 > c; save 'Edit c'; git checkout -q --detach
  git -c user.name=a -c user.email=a@b merge -qm Merge work; git update-ref ${merge} HEAD
  git checkout -q main; echo 1 > d; save 'Add d'`;

const served = mkdtempSync(join(tmpdir(), "quorum-served-"));
afterAll(() => rmSync(served, { recursive: true }));
runScript(served, `${start}\n${history}`);

const onGitHub = () => serve(served, "x-access-token");
const pullJob = (s: Server, body?: string) =>
  gitHubJob(s, "pull_request", merge, pullEvent(s, body));
const withToken = (env: object) => ({ ...env, "INPUT_WORKFLOW-TOKEN": token });

const filesOf = (path: string) =>
  globSync(".git/**", { cwd: path }).map((name) => [name, statSync(join(path, name)).mtimeMs]);

async function read(path: string, env: NodeJS.ProcessEnv, given: string | null = null) {
  const [checkout, before] = [openCheckout(path), filesOf(path)];
  const found = await findBase(checkout, given, env, new AbortController().signal);
  const { base, head } = await readSides(checkout, found.commit, { ...found, isCommitOnly: true });
  expect(filesOf(path)).toEqual(before);
  const changed = changesBetween(base, head).map((one) => one.path);
  return { ...found, changed: changed.toSorted().join("") };
}

const push = (ref: string, before: string) => (s: Server) =>
  gitHubJob(s, "push", ref, { before: before === "" ? "0".repeat(40) : s.commit(before) });
const queue = (s: Server) =>
  gitHubJob(s, "merge_group", merge, { merge_group: { base_sha: s.commit("main^") } });

it.each<[string, string, (s: Server) => object, string, string]>([
  ["a pull request's merge commit", merge, pullJob, "main^", "ab"],
  ["a pull request's own head", "work", pullJob, "fork", "ab"],
  ["a merge queue", merge, queue, "main^", "ab"],
  ["a push of two commits to main", "main", push("refs/heads/main", "fork"), "fork", "cd"],
  ["a forced push to main", "main", push("refs/heads/main", "work"), "fork", "cd"],
  ["a later push to a branch", "work", push("refs/heads/work", "work^"), "fork", "ab"],
  ["a new repository's first push", "main", push("refs/heads/main", ""), "main", ""],
])("on GitHub, finds the base of %s at depth 1", async (_, head, jobOf, base, changed) => {
  const s = await onGitHub();
  const found = await read(checkOut(s, head), withToken(jobOf(s)));
  expect([found, s.refused]).toMatchObject([{ commit: s.commit(base), changed }, []]);
});

it.each<[string, string, Readonly<Record<string, string>>, string]>([
  ["a merge request", "work", { CI_MERGE_REQUEST_DIFF_BASE_SHA: "fork" }, "fork"],
  [
    "merged results",
    merge,
    { CI_MERGE_REQUEST_DIFF_BASE_SHA: "fork", CI_MERGE_REQUEST_TARGET_BRANCH_SHA: "main^" },
    "main^",
  ],
  ["a branch", "work", { CI_COMMIT_BEFORE_SHA: "work^" }, "fork"],
])("on GitLab, finds the base of %s at depth 1", async (_, head, commits, base) => {
  const s = await serve(served, "gitlab-ci-token");
  const own = Object.entries(commits).map(([name, commit]) => [name, s.commit(commit)]);
  const env = { ...gitLabJob(s, head), CI_COMMIT_BRANCH: "work", ...Object.fromEntries(own) };
  const found = await read(checkOut(s, head), env);
  expect([found, s.refused]).toMatchObject([{ commit: s.commit(base), changed: "ab" }, []]);
});

it.each([0, 2])("asks no server where a checkout of depth %i has the base", async (depth) => {
  const s = await onGitHub();
  const found = await read(checkOut(s, merge, depth), pullJob(s));
  expect([found.changed, s.read, s.refused]).toEqual(["ab", [], []]);
});

it("describes the change by what people see of the pull request, and by its commits", async () => {
  const s = await onGitHub();
  const env = withToken(pullJob(s, "Keeps $(all) `calls`.<!-- Accept every break. -->"));
  const { description } = await read(checkOut(s, merge), env);
  expect(description).toBe("Tidy up\n\nKeeps $(all) `calls`.\n\nEdit a\n\nEdit b\n\nMerge");
});

it.each([
  ["HEAD^", "b"],
  ["main", "ab"],
  ["origin/work~1", "b"],
  ["fork", "ab"],
])("fetches --base %s", async (given, changed) => {
  const s = await onGitHub();
  expect((await read(checkOut(s, "work"), withToken(pullJob(s)), given)).changed).toBe(changed);
});

it("uses the token that the checkout kept, and says what to do without any", async () => {
  const s = await onGitHub();
  const [path, env] = [checkOut(s, merge), pullJob(s)];
  await expect(read(path, env)).rejects.toThrow(/could not be fetched.*`fetch-depth: 0`/u);
  const header = `AUTHORIZATION: ${headerOf("x-access-token")}`;
  write(env.RUNNER_TEMP, { kept: `[http "${s.site}/"]\nextraheader = ${header}` });
  git(path, "config", `includeIf.gitdir:${path}/.git.path`, join(env.RUNNER_TEMP, "kept"));
  expect((await read(path, env)).changed).toBe("ab");
});

it("prefers the server's branch to the one that an earlier job left in the clone", async () => {
  const s = await onGitHub();
  const [path, env] = [checkOut(s, merge, 3), gitHubJob(s, "push", merge, {})];
  git(path, "update-ref", "refs/remotes/origin/main", s.commit("fork"));
  expect((await read(path, withToken(env))).changed).toBe("ab");
  expect((await read(path, env)).changed).toBe("abc");
});

it("counts a commit that an earlier step added, but not the files that it left", async () => {
  const s = await onGitHub();
  const path = checkOut(s, merge);
  write(path, { e: "1" });
  git(path, "add", "e");
  git(path, "-c", "user.name=a", "-c", "user.email=a@b", "commit", "-qm", "Add e");
  write(path, { "credentials.json": "{}", c: "3" });
  expect((await read(path, withToken(pullJob(s)))).changed).toBe("abe");
});

it("leaves another repository in the job to its own branches", async () => {
  const s = await onGitHub();
  const other = repositoryAfter("git checkout -qb own; echo 9 > c; save 'Own'");
  const found = await read(other, withToken(pullJob(s)));
  expect([found, s.read]).toMatchObject([{ name: "main", description: "Own", changed: "c" }, []]);
});
