// Verification and measures in the sandbox: which trees an action means.
import { readMeasure, type Reading } from "../../core/brief/measured.ts";
import { isTestPath } from "../../core/redflag/paths.ts";
import { measuresOf, type Measuring } from "../../core/run/unit/acceptance.ts";
import type { ActionOf } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { branchMeasures } from "../../core/run/branch/measures.ts";
import type { Manual } from "../../core/run/unit/manual.ts";
import type { ElectedPhase, Run } from "../../core/run/state.ts";
import type { Change, Path, Tree } from "../../core/tree.ts";
import { protect } from "../../core/verify/protect.ts";
import type { SandboxOutcome } from "../../core/verify/sandboxing.ts";
import { noSandbox, runJob, type RunSandbox } from "../verification/sandbox.ts";
import { judge, judgeBase, said, type Judged } from "../verification/judge.ts";
import { OutsideError, type Ports } from "../ports.ts";
import { treeDigest, type Trees } from "../tree/trees.ts";

type Verify = ActionOf<"verify">;
type Measure = ActionOf<"measure">;
type MeasureLine = ActionOf<"measureBranch">;

/** What the sandbox is asked for. All of them throw OutsideError where there is none. */
export interface Verifier {
  /** Judges a unit's elected code and tests on the commit that the action names. */
  verify(action: Verify, run: Run, sandbox: RunSandbox): Promise<Judged>;
  /** Runs the settings' commands for the numbers that the unit must show, on its protected tree. */
  measure(
    action: Measure,
    run: Run,
    signal: AbortSignal,
  ): Promise<Pick<EventOf<"measured">, "tree" | "found">>;
  /** The same on the finished line as it stands; a tree that a unit showed is not run again. */
  measureLine(action: MeasureLine, run: Run, signal: AbortSignal): Promise<readonly Reading[]>;
  /** Whether the test command names its tests on the base, and what to set where it does not. */
  rehearse(run: Run, sandbox: RunSandbox): Promise<Pick<EventOf<"rehearsed">, "because" | "tests">>;
}

/** The verifier over the sandbox of these ports. */
export function openVerifier(ports: Ports, trees: Trees): Verifier {
  async function measure({ unit: i, onto }: Measure, run: Run, signal: AbortSignal) {
    const state = run.units[i];
    if (state?.phase.kind !== "elected") return { found: [] };
    const built = await trees.built(run, i, onto);
    if (!built.ok) return { found: [] };
    const base = await trees.at(run, onto);
    const paths = electedTests(state.phase, built.value.changes, base, state.manual);
    const { tree } = protect(base, built.value.tree, paths);
    const found = await readings(run, tree, measuresOf(run, i), signal);
    return { tree: treeDigest(tree), found };
  }

  async function measureLine({ head }: MeasureLine, run: Run, signal: AbortSignal) {
    const tree = await trees.at(run, head);
    const digest = treeDigest(tree);
    const known = run.units.flatMap(({ phase }) =>
      phase.kind === "merged" && phase.measured?.tree === digest ? phase.measured.found : [],
    );
    const isKnown = ({ requirement }: Pick<Reading, "requirement">): boolean =>
      known.some((one) => one.requirement === requirement);
    const wanted = branchMeasures(run);
    const found = await readings(
      run,
      tree,
      wanted.filter((one) => !isKnown(one)),
      signal,
    );
    return [...known, ...found];
  }

  /** Runs each command on the tree and reads the number that it printed. */
  async function readings(run: Run, tree: Tree, of: readonly Measuring[], signal: AbortSignal) {
    const { sandbox } = ports;
    if (of.length === 0) return [];
    if (sandbox === null) throw noSandbox();
    const { setup, limits } = run.started.config;
    const limitMs = limits.testSeconds * 1000;
    const list: Reading[] = [];
    for (const { requirement, measure: wanted, command } of of) {
      const outcome = await runJob(sandbox, { tree, command, setup, limitMs, signal });
      if (outcome.kind === "unavailable")
        throw new OutsideError(outcome.because, { outcome: "none" });
      list.push({ requirement, ...readingOf(outcome, wanted.metric) });
    }
    return list;
  }

  async function verify({ unit, onto }: Verify, run: Run, sandbox: RunSandbox): Promise<Judged> {
    const { phase, manual } = run.units[unit] ?? {};
    if (phase?.kind !== "elected") return said("inconclusive", "the unit is not elected", 0);
    const built = await trees.built(run, unit, onto);
    if (!built.ok) return said("failed", `the edits no longer apply: ${built.error}`, 0);
    const { tree, changes } = built.value;
    const base = await trees.at(run, onto);
    const paths = electedTests(phase, changes, base, manual);
    const elected = { paths, names: phase.won?.cases ?? [] };
    const outdated = run.plan.units[unit]?.outdated ?? [];
    // A rebuilt unit's tests were run often enough where it was first verified.
    const runs = phase.proof === null && phase.won ? run.started.config.limits.testRuns : 1;
    const judged = await judge({ base, tree, elected, outdated, runs }, sandbox.tests);
    if (judged.verdict === "inconclusive") sandbox.forget();
    return judged;
  }

  return {
    verify,
    measure,
    measureLine,
    async rehearse(run, sandbox) {
      const base = await trees.at(run, run.started.base.head);
      const result = await judgeBase(base, sandbox.tests);
      switch (result.kind) {
        case "named":
          return { because: null, tests: result.tests };
        case "unusable":
          return { because: result.because, tests: 0 };
        case "unavailable":
          throw new OutsideError(result.because, { outcome: "none" });
      }
    },
  };
}

/** The test files that a unit's test author, its child run or a person wrote. */
export const electedTests = (
  { won }: ElectedPhase,
  changes: readonly Change[],
  base: Tree,
  manual?: Manual,
): readonly Path[] =>
  won && !manual
    ? won.tests.map(({ path }) => path)
    : changes.map(({ path }) => path).filter((path) => isTestPath(path, base));

/** The number that a command printed, where it came to its end with exit code 0. */
function readingOf(
  outcome: Exclude<SandboxOutcome, { readonly kind: "unavailable" }>,
  metric: string,
): Pick<Reading, "value" | "because"> {
  if (outcome.kind === "limit") {
    return { value: null, because: `the command was stopped at its ${outcome.which} limit` };
  }
  if (outcome.code !== 0) {
    return { value: null, because: `the command ended with exit code ${outcome.code}` };
  }
  const read = readMeasure(outcome.output, metric);
  return "value" in read ? { ...read, because: "" } : { value: null, ...read };
}
