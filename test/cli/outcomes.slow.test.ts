// `odds --repo` on local runs: a kept folder, and a checkout in which a person merges and reverts.
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-outcomes-"));
afterAll(() => rmSync(folder, { recursive: true }));
const [repo, runs] = [join(folder, "halves"), join(folder, "runs")];
const identity = ["-c", "user.name=Ann", "-c", "user.email=ann@example.com"];
const git = (...args: string[]) =>
  execFileSync("git", [...identity, "-C", repo, ...args], { stdio: "pipe" });
const odds = async (): Promise<string> =>
  (await inProcess(["odds", "--repo", repo, "--journal", runs])).out;

it.skipIf(!isolates)(
  `finds a squash without trailers, and its revert${needsBubblewrap}`,
  async () => {
    mkdirSync(repo);
    halves.repository(repo, halves.configured);
    halves.write(repo, halves.installed);
    halves.write(folder, {
      "issue.md": halves.issue,
      "book.json": halves.book([halves.rightCode]),
    });
    const files = ["--issue", join(folder, "issue.md"), "--answers", join(folder, "book.json")];
    const ran = await inProcess(["run", "--repo", repo, ...files, "--keep", join(runs, "one")]);
    expect(ran.code, ran.out + ran.err).toBe(0);
    expect(await odds()).toContain("1 unit in 1 run: 0 merged");
    git(
      "fetch",
      globSync(join(runs, "one/forge/*/*.git")).join(),
      "refs/heads/quorum/*:refs/run/*",
    );
    git(
      "merge",
      "--squash",
      git("for-each-ref", "--format=%(refname)", "refs/run").toString().trim(),
    );
    git("commit", "--message=Round better");
    git("revert", "--no-edit", "HEAD");
    expect(await odds()).toMatch(/1 merged.*1 reverted.*reverted by \w{12} Revert "Round better"/s);
  },
);

it.each([
  [["--journal", "x"], "--journal goes with --repo", 2],
  [["--repo", ".", "--p", "0.9"], "--p does not go with --repo", 2],
  [["--repo", folder], "cannot be read as a git repository", 1],
])("refuses %j", async (args, message, code) => {
  expect(await inProcess(["odds", ...args])).toMatchObject({
    err: expect.stringContaining(message),
    code,
  });
});
