// Histories written into a real repository.
import { execFileSync } from "node:child_process";
import { sha, type Sha } from "../../../src/core/kernel.ts";

export interface Written {
  readonly day: number;
  readonly message: string;
  /** Null deletes. */
  readonly files: Readonly<Record<string, string | null>>;
  /** Indexes of earlier commits; by default, the one before. */
  readonly parents?: readonly number[];
}

export const lines = (name: string, count: number): string =>
  Array.from({ length: count }, (_, n) => `${name}(${n});\n`).join("");

/** 400 changes of 1 to 40 lines. Those above 30 are fixed the next day, and so is every 13th. */
export const largeOnesFixed: readonly Written[] = Array.from({ length: 400 }, (_, n) => {
  const [size, path] = [1 + ((7 * n) % 40), `lib/f${n % 5}.js`];
  const text = lines(`f${n}`, size);
  const change = { day: 2 * n, message: "Add", files: { [path]: text } };
  const fix = { day: 2 * n + 1, message: "Fix", files: { [path]: text.replace("(0)", "(-1)") } };
  return size > 30 || n % 13 === 0 ? [change, fix] : [change];
}).flat();

const data = (text: string): string => `data ${Buffer.byteLength(text)}\n${text}\n`;

/** Appends to `main`. @param dir a git directory. @returns the new head. */
export function writeHistory(dir: string, commits: readonly Written[]): Sha {
  const git = (args: readonly string[], input = ""): string =>
    execFileSync("git", ["--git-dir", dir, ...args], { input, encoding: "utf8" }).trim();
  const start = git(["for-each-ref", "--format=%(objectname)", "refs/heads/main"]);
  const input = commits.flatMap(({ day, message, files, parents = [] }, n) => [
    `commit refs/heads/main\nmark :${n + 1}\n`,
    `committer Ann <ann@example.org> ${1_600_000_000 + day * 86_400} +0200\n${data(message)}`,
    n === 0 && start ? `from ${start}\n` : "",
    ...parents.map((parent, i) => `${i === 0 ? "from" : "merge"} :${parent + 1}\n`),
    ...Object.entries(files).map(([path, text]) =>
      text === null ? `D ${path}\n` : `M 100644 inline ${path}\n${data(text)}`,
    ),
  ]);
  git(["fast-import", "--quiet"], input.join(""));
  return sha(git(["rev-parse", "main"]));
}
