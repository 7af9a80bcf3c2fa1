// A small checkout and Quorum's copy of it, removed when the test ends.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { createCopy } from "../../../src/adapters/git/copy.ts";
import { gitRepository } from "../../../src/adapters/git/repository.ts";
import { sha } from "../../../src/core/kernel.ts";

export async function smallCopy() {
  const folder = mkdtempSync(join(tmpdir(), "quorum-git-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const options = ["-C", folder, "-c", "user.name=Ann", "-c", "user.email=ann@example.com"];
  const git = (...args: string[]) => execFileSync("git", [...options, ...args]).toString();
  writeFileSync(join(folder, "README.md"), "hi\n");
  writeFileSync(join(folder, ".gitattributes"), "* filter=mark\n");
  git("init", "-q");
  git("add", ".");
  git("commit", "-qm", "One");
  const base = sha(git("rev-parse", "HEAD").trim());
  const dir = join(folder, "copy.git");
  await createCopy(dir, folder, base);
  return { dir, base, repository: gitRepository(dir) };
}
