// Evidence from a test command that names no tests: its exit code counts as one test.
import { memoizeWeakly } from "../memo.ts";
import { isTestPath, protectedPath } from "../red-flags/paths.ts";
import type { Report } from "../test-output/reader.ts";
import type { Tree } from "../tree.ts";
import { readReport } from "./test-report.ts";
import type { SandboxOutcome } from "./sandbox-port.ts";

/** The runner of such a report. */
export const exitCode = "exit code";

/** Every try of a unit is compared with one outcome of the base, which lists the whole suite. */
const reportOf = memoizeWeakly(({ output }: { readonly output: string }) => readReport(output));

/** What a run of the test command says, by the evidence that the base allowed. */
export function readOutcome(
  outcome: Exclude<SandboxOutcome, { readonly kind: "unavailable" }>,
  byExitCode = false,
): Report {
  if (!byExitCode) return reportOf(outcome);
  if (outcome.kind === "limit") return { runner: exitCode, tests: new Map(), complete: false };
  const status = outcome.code === 0 ? "passed" : "failed";
  return { runner: exitCode, tests: new Map([["the test command", status]]), complete: true };
}

/** A syntax error in every language. */
export const plantedFault = ") a planted fault (\n";

/**
 * The tree with a syntax error in place of all its code, on which a command that tests anything
 * must fail. Tests, build files and the files that the command names stay as they are.
 */
export function withPlantedFault(tree: Tree, command: string): Tree {
  const words = new Set(command.split(/[^\w.+-]+/u));
  const planted = new Map(tree);
  for (const [path, entry] of tree) {
    if (typeof entry.content !== "string" || entry.mode === "120000") continue;
    const isNamed = words.has(path.slice(path.lastIndexOf("/") + 1));
    if (isNamed || isTestPath(path, tree) || protectedPath(path)) continue;
    planted.set(path, { ...entry, content: plantedFault });
  }
  return planted;
}
