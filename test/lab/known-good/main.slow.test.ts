// The benchmark of known-good changes, on a small repository with a good commit and a bad one.
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { gitText } from "../../../lab/known-good/commit.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";

const testOf = (title: string, call: string, result: number): string =>
  'import assert from "node:assert";\nimport test from "node:test";\n' +
  'import { round } from "../src/round.js";\n\n' +
  `test("${title}", () => {\n  assert.equal(${call}, ${result});\n});\n`;

function makeRepository(clone: string) {
  function commit(message: string, files: Record<string, string>): string {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(clone, path)), { recursive: true });
      writeFileSync(join(clone, path), text);
    }
    gitText(clone, "add", "-A");
    gitText(clone, "-c", "user.name=A", "-c", "user.email=a@example.com", "commit", "-m", message);
    return gitText(clone, "rev-parse", "HEAD");
  }
  mkdirSync(clone);
  gitText(clone, "init");
  commit("Start", {
    "package.json": JSON.stringify({ type: "module", scripts: { test: "node --test" } }),
    "notes.md": "Rounds numbers.\n",
    "src/round.js": "export const round = (x) => Math.round(x);\n",
    "test/half.test.js": testOf("rounds negative halves", "round(-2.5)", -2),
    "test/whole.test.js": testOf("keeps whole numbers", "round(3)", 3),
  });
  renameSync(join(clone, "notes.md"), join(clone, "about.md"));
  const good = commit("Round halves away from zero", {
    "src/round.js": "export const round = (x) => Math.sign(x) * Math.round(Math.abs(x));\n",
    "test/half.test.js": testOf("rounds negative halves", "round(-2.5)", -3),
  });
  const bad = commit("Round towards zero", {
    "src/round.js": "export const round = Math.trunc;\n",
  });
  return { good, bad };
}

it.skipIf(!isolates)(
  `delivers a good commit, skips one that fails by hand, and resumes${needsBubblewrap}`,
  () => {
    const folder = mkdtempSync(join(tmpdir(), "quorum-known-good-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    chmodSync(folder, 0o755);
    const commits = makeRepository(join(folder, "clone"));
    const entries = (["bad", "good"] as const).map((name) => ({
      name,
      clone: "clone",
      commit: commits[name],
      test: "node --test",
    }));
    writeFileSync(join(folder, "list.yaml"), JSON.stringify(entries));
    const options = ["--list", join(folder, "list.yaml"), "--out", join(folder, "out")];
    const measure = () =>
      spawnSync(process.execPath, ["lab/known-good/main.ts", ...options], { encoding: "utf8" });

    const { stdout, stderr } = measure();
    expect(stdout + stderr).toContain("bad: skipped, because it does not pass by hand");
    expect(stdout).toMatch(
      /good \w{8}: delivered\n {2}verified without a person\n {2}[1-9] runs? /u,
    );
    expect(stdout).toContain("delivered: 1 of 1 (bar: all; met)");
    const checkout = join(folder, "out/good/quorum/good");
    expect(gitText(checkout, "log", "--all", "--format=%s")).toBe("Start");
    expect(measure().stdout).toBe(stdout);
  },
  180_000,
);
