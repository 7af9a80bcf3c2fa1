// A git repository that a shell script makes.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { bare } from "../quorum.ts";

/** Makes a repository with the files a, b and c on main. */
export const start =
  "git init -qb main; echo out > .gitignore; echo 1 > a; echo 1 > b; echo 1 > c; save first";

/** In a script, `save MESSAGE` commits everything. @returns what it prints. */
export function runScript(cwd: string, script: string): string {
  const save = 'save() { git add -A; git -c user.name=a -c user.email=a@b commit -qm "$1"; }';
  return execFileSync("sh", ["-ec", `${save}\n${script}`], {
    cwd,
    env: bare,
    encoding: "utf8",
  }).trim();
}

/** The script follows `start`. */
export function repositoryAfter(script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-change-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  runScript(cwd, `${start}\n${script}`);
  return cwd;
}
