// One run of the test command for a verification, and what its report says.
import type { Change, Tree } from "../../core/tree.ts";
import type { Ran } from "../../core/verify/control.ts";
import { readOutcome } from "../../core/verify/exit-code.ts";
import { withoutCases } from "../../core/verify/narrow.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { limitText } from "../../core/verify/trial.ts";
import type { Scope, Tested } from "./sandbox.ts";

/** Runs the test command on a tree, for the first time (1) or again. */
export type Tests = (tree: Tree, time: number, scope?: Scope) => Promise<Tested>;

/** The same tests without some of their files; null where none is deleted. */
export const without = (tests: Tests, deletions: readonly Change[] = []): Tests | null =>
  deletions.length === 0
    ? null
    : (tree, time) => tests(withoutCases(tree, deletions), time, "part");

export interface Attempt {
  readonly kind: "ran";
  readonly ran: Ran;
  readonly output: string;
}

type Attempted =
  | Attempt
  | { readonly kind: "limit"; readonly because: string }
  | Extract<SandboxOutcome, { readonly kind: "unavailable" }>;

export async function attempt(tests: Tests, tree: Tree, time: number): Promise<Attempted> {
  const outcome = await tests(tree, time);
  switch (outcome.kind) {
    case "unavailable":
      return outcome;
    case "limit":
      return { kind: "limit", because: limitText(outcome) };
    case "finished": {
      const ran = { ...readOutcome(outcome, outcome.byExitCode), code: outcome.code };
      return { kind: "ran", ran, output: outcome.output };
    }
  }
}
