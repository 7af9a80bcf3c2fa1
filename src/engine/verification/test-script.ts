// Enforces the parts of a test script and of a build that the detected commands leave out.
import type { Change, Tree } from "../../core/tree.ts";
import { tailOf } from "../../core/verify/test-baseline.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { shortCommandText } from "../../core/verify/usable-test-command.ts";
import type { FoundCommand, TestScript } from "../../languages/tooling.ts";
import { changesBetween } from "../tree/merge.ts";
import { allEnded, requireRan } from "./sandbox.ts";

export interface ScriptCheck extends TestScript {
  /** Runs a command on a tree, for the first time (1) or again; see `RunSandbox.tests`. */
  readonly run: (command: string, tree: Tree, time: number, base?: Tree) => Promise<SandboxOutcome>;
}

const hasSucceeded = (outcome: SandboxOutcome): boolean =>
  outcome.kind === "finished" && outcome.code === 0;

/**
 * Throws OutsideError if the sandbox cannot run them.
 * @param isBaseRed the suite fails on the base, so the whole script probably does too.
 * @returns what passes on the base and fails with the change, or null.
 */
export async function findBrokenStep(
  script: ScriptCheck,
  base: Tree,
  tree: Tree,
  isBaseRed = false,
): Promise<string | null> {
  const { whole, builds, run } = script;
  // The whole script runs the suite, and cannot count against a change if it fails on the base.
  const isWholeUseless =
    isBaseRed && whole && !hasSucceeded(requireRan(await run(whole.command, base, 1)));
  const steps = buildsFor(script, changesBetween(base, tree));
  const [ofScript, ofBuild] = await allEnded([
    findFirstBroken(isWholeUseless ? { ...script, whole: null } : script, base, tree),
    builds ? findFirstBroken({ whole: builds.whole, steps, run }, base, tree) : null,
  ]);
  return ofScript ?? ofBuild;
}

/** Of the changed workspaces. Folders start at the project, which may lie below the top. */
export const buildsFor = ({ builds }: TestScript, changes: readonly Change[]) =>
  (builds?.steps ?? []).filter(({ folder }) =>
    changes.some(({ path }) => `/${path}`.includes(`/${folder}`)),
  );

/** The whole decides if it passes on either tree; otherwise each step does. */
export async function findFirstBroken({ whole, steps, run }: ScriptCheck, base: Tree, tree: Tree) {
  for (const step of whole ? [whole, ...steps] : steps) {
    const after = requireRan(await run(step.command, tree, 1));
    if (!hasSucceeded(after)) {
      if (!hasSucceeded(requireRan(await run(step.command, base, 1)))) continue;
      // The script includes the tests, of which one may be flaky.
      if (!hasSucceeded(await run(step.command, tree, 2, base).then(requireRan))) {
        const setupChars = after.kind === "finished" ? after.setupChars : 0;
        return brokenStepText(step, after.output.slice(setupChars) || after.output);
      }
    }
    if (step === whole) break;
  }
  return null;
}

const brokenStepText = (step: FoundCommand, output: string): string =>
  `\`${shortCommandText(step)}\` passes on the base ` +
  `and fails with the change\n${tailOf(output, 1200)}`;
