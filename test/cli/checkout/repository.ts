// A git repository that a shell script makes.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { bare } from "../quorum.ts";

/** It starts with the files a, b and c on main. `save MESSAGE` commits everything. */
export function repositoryAfter(script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-change-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const start = `save() { git add -A; git -c user.name=a -c user.email=a@b commit -qm "$1"; }
    git init -qb main; echo out > .gitignore; echo 1 > a; echo 1 > b; echo 1 > c; save first`;
  execFileSync("sh", ["-ec", `${start}\n${script}`], { cwd, env: bare });
  return cwd;
}
