// The programs that Quorum needs beside itself: which version is there, and whether it will do.
import { execFileSync, execSync } from "node:child_process";
import type { DoctorFinding } from "../core/report/terminal/doctor.ts";
import { Refusal } from "./verb.ts";

interface Program {
  readonly name: Extract<DoctorFinding["name"], "node" | "npm" | "git" | "bubblewrap">;
  readonly command: string;
  /** Major and minor version, the oldest that will do. */
  readonly least: readonly [number, number];
  readonly because: string;
  readonly remedy: string;
}

export const programs: readonly Program[] = [
  {
    name: "node",
    command: process.execPath,
    least: [26, 0],
    because: "it runs TypeScript directly",
    remedy: "run it through npm after `npm ci`, which installs Node 26, or install a newer one",
  },
  {
    name: "npm",
    command: "npm",
    least: [10, 0],
    because: "it installs Quorum and runs tests in the sandbox",
    remedy: "`npm install -g npm@latest`, or install Node with its npm",
  },
  {
    name: "git",
    command: "git",
    least: [2, 38],
    because: "demo and run merge with `git merge-tree --write-tree`",
    remedy: "install git from your system's packages or backports",
  },
  {
    name: "bubblewrap",
    command: "bwrap",
    least: [0, 8],
    because: "the sandbox is built with it; only Linux has it",
    remedy: "`apt-get install bubblewrap` or `dnf install bubblewrap`; or use Docker or Podman",
  },
];

/** @param said what the program prints for `--version`; null when it is not there. */
export function versionFinding(program: Program, said: string | null): DoctorFinding {
  const { name, least, because, remedy } = program;
  const wanted = `${least.join(".")} or newer is needed: ${because}`;
  if (said === null) return { name, state: "bad", lines: [`not installed; ${wanted}`, remedy] };
  const [, major = "", minor = ""] = /(\d+)\.(\d+)/.exec(said) ?? [];
  const [seen] = said.trim().split("\n");
  const newer = Number(major) - least[0] || Number(minor) - least[1];
  return major !== "" && newer >= 0
    ? { name, state: "good", lines: [seen ?? ""] }
    : { name, state: "bad", lines: [`${seen ?? ""}: ${wanted}`, remedy] };
}

/** Asks every program for its version. */
export const checkVersions = (): readonly DoctorFinding[] =>
  programs.map((program) => versionFinding(program, versionOf(program.command)));

/**
 * Refuses an old git at the start, instead of failing at the first merge.
 * Throws Refusal when git is missing or too old.
 */
export function requireGit(): void {
  const git = programs.find(({ name }) => name === "git");
  const found = git && versionFinding(git, versionOf(git.command));
  if (found?.state === "bad")
    throw new Refusal(`git: ${found.lines.join("; ")}. Nothing was started.`);
}

function versionOf(command: string): string | null {
  try {
    const stdio = ["ignore", "pipe", "ignore"] as const;
    // On Windows, npm is a script that only a shell can start.
    if (command === "npm" && process.platform === "win32")
      return execSync("npm --version").toString();
    return execFileSync(command, ["--version"], { encoding: "utf8", stdio: [...stdio] });
  } catch {
    return null; // Not there, or it cannot even name itself: both mean that it must be installed.
  }
}
