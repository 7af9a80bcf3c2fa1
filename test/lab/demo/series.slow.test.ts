// The demo whose patch is too large for one commit.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { packageFile } from "../../../src/core/package-files.ts";

const commits = [
  ["Split a query into tokens", "src/tokens.js test/tokens.test.js"],
  ["Parse a query into a tree", "src/parse.js test/parse.test.js"],
  [
    "Pick the rows that meet a query",
    "README.md src/index.js src/pattern.js src/query.js test/pattern.test.js test/query.test.js",
  ],
] as const;

it("prints the tested commits, and pushes each with its files", { timeout: 300_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-series-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const options = { env: { ...process.env, TMPDIR: folder }, encoding: "utf8" } as const;
  const args = [packageFile("bin/quorum.js"), "demo", "--series"];
  const story = execFileSync(process.execPath, args, options);
  const listed = commits.map(([subject], n) => ` ${n + 1}. ${subject}\n`).join("");
  expect(story.replace(/ +/gu, " ")).toContain(`u1 is ordered into 3 tested commits\n${listed}`);
  const summary: unknown = JSON.parse(story.trim().split("\n").at(-1) ?? "");
  expect(summary).toMatchObject({ run: "done", pullRequests: [2], wrongMerged: 0 });

  const [, git = "", branch = ""] = /^The commits: git -C (.+) log (\S+)$/mu.exec(story) ?? [];
  const log = ["-C", git, "log", "--reverse", "--format=%s", "--name-only", `main..${branch}`];
  const pushed = execFileSync("git", log, options).trim().replace(/\s+/gu, " ");
  expect(pushed).toBe(commits.flat().join(" "));
});

it("refuses --action, whose maintainer expects several units", () => {
  const args = [packageFile("bin/quorum.js"), "demo", "--series", "--action"];
  expect(spawnSync(process.execPath, args, { encoding: "utf8" })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("one or the other"),
  });
});
