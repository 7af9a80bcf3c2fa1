// Reads what a run left in its folder: the branch, the journal, and the logs of calls and jobs.
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { openReader } from "../../src/adapters/sqlite/reader.ts";
import { outcomeText } from "../../src/cli/ending.ts";
import type { Run } from "../../src/core/run/state.ts";
import { commandsOf } from "../../src/core/run/test-commands.ts";
import { foldJournal } from "../../src/engine/journal/fold.ts";
import { gitText, type Entry } from "./commit.ts";

export interface LoggedCall {
  readonly atMs: number;
  readonly role: string;
  /** What the agent was told against its last reply; empty if nothing. */
  readonly objection: string;
  readonly answer: string;
}

export interface LoggedJob {
  readonly atMs: number;
  readonly ms: number;
  readonly command: string;
  readonly setup: string | null;
  /** How many its output names. */
  readonly tests: number;
  /** Test files were left out. */
  readonly isNarrowed: boolean;
  /** The exit code, or the limit that it reached. */
  readonly ending: string;
  readonly tail: string;
}

export interface RunResult {
  readonly isDelivered: boolean;
  /** The files in which the nearest branch differs from the commit; null without a branch. */
  readonly differing: readonly string[] | null;
  /** Why a person is needed; null if the change is verified without one. */
  readonly reason: string | null;
  readonly refusals: readonly string[];
  readonly neededSetupAgent: boolean;
  readonly suiteRuns: number;
  readonly ms: number;
}

function linesOf(file: string): readonly unknown[] {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n").filter(Boolean) : [];
  return lines.map((line) => JSON.parse(line) as unknown);
}

function readJournal(file: string) {
  const spoiled: string[] = [];
  if (!existsSync(file)) return { run: null, spoiled };
  const reader = openReader(file);
  const id = reader.all().at(-1);
  const folded =
    id &&
    foldJournal(reader, id, (event) => {
      if (event.kind !== "answered" || event.sample.answer.kind !== "spoiled") return;
      spoiled.push(`${event.sample.role}, spoiled: ${event.sample.answer.cause}`);
    });
  reader.close();
  return { run: folded?.run ?? null, spoiled };
}

/** The paths of the rows of `git ls-tree` that only one of two listings has. */
function differences(a: ReadonlySet<string>, b: ReadonlySet<string>): readonly string[] {
  const rows = [...a, ...b].filter((row) => a.has(row) !== b.has(row));
  return [...new Set(rows.map((row) => row.replace(/.*\t/u, "")))];
}

/**
 * A branch that still has the parent's files delivers nothing. White space does not count, because
 * Quorum runs the repository's formatter, which an author may have skipped.
 */
function findDiffering({ clone, commit }: Entry, folder: string): readonly string[] | null {
  const rowsAt = (git: string, revision: string) =>
    new Set(gitText(git, "ls-tree", "-r", revision).split("\n"));
  const wordsAt = (git: string, revision: string, path: string): string => {
    const [mode, , blob] = gitText(git, "ls-tree", revision, "--", path).split(/\s/u);
    return blob ? `${mode} ${gitText(git, "cat-file", "blob", blob).replace(/\s/gu, "")}` : "";
  };
  const [wanted, parent] = [rowsAt(clone, commit), rowsAt(clone, `${commit}^`)];
  const branches = globSync(join(folder, "run/forge/*/*.git")).flatMap((git) =>
    gitText(git, "for-each-ref", "--format=%(refname)", "refs/heads/quorum")
      .split("\n")
      .flatMap((branch) => (branch === "" ? [] : [{ git, branch, rows: rowsAt(git, branch) }])),
  );
  const [nearest = null] = branches
    .filter(({ rows }) => differences(rows, parent).length > 0)
    .map(({ git, branch, rows }) =>
      differences(rows, wanted).filter(
        (path) => wordsAt(git, branch, path) !== wordsAt(clone, commit, path),
      ),
    )
    .sort((a, b) => a.length - b.length);
  return nearest;
}

/** A job runs the whole suite if it has all files, and names nearly as many tests as the base. */
function countSuiteRuns(all: readonly LoggedJob[], run: Run | null): number {
  const jobs = all.filter(({ isNarrowed }) => !isNarrowed);
  if (run?.baseTests.findings?.test.byExitCode) {
    return jobs.filter(({ command }) => command === commandsOf(run).test).length;
  }
  const { passed = Infinity, failed = 0 } = run?.baseTests.findings?.counts ?? {};
  return jobs.filter(({ tests }) => tests >= 0.9 * (passed + failed)).length;
}

/** @param ending why the process ended before the run did; null if it did not. */
export function readResult(
  entry: Entry,
  folder: string,
  { ms, ending }: { readonly ms: number; readonly ending: string | null },
): RunResult {
  const { run, spoiled } = readJournal(join(folder, "run/journal.db"));
  const calls = linesOf(join(folder, "calls.jsonl")) as readonly LoggedCall[];
  const differing = findDiffering(entry, folder);
  const told = calls.filter(({ objection }) => objection !== "");
  const lastWords = () => readFileSync(join(folder, "output.txt"), "utf8").trim().slice(-800);
  const isVerified = run?.phase.kind === "done" && differing !== null;
  return {
    isDelivered: differing?.length === 0,
    differing,
    reason: isVerified ? null : (ending ?? (run ? outcomeText(run).join(" ") : lastWords())),
    refusals: [...told.map(({ role, objection }) => `${role}: ${objection}`), ...spoiled],
    neededSetupAgent: calls.some(({ role }) => role === "setup"),
    suiteRuns: countSuiteRuns(linesOf(join(folder, "jobs.jsonl")) as readonly LoggedJob[], run),
    ms,
  };
}
