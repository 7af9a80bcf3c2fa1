// Admits a candidate to a vote: it has to change code and to build. The existing tests run on its
// code as they are, so that no candidate passes by rewriting one.
import type { Patch, Solution, SuiteRun } from "../../../core/election/election.ts";
import { editsBetween } from "../../../core/patch/between.ts";
import { changedLines, diffOf } from "../../../core/patch/diff.ts";
import { parsedAt } from "../../../core/patch/syntax-port.ts";
import { voteKey } from "../../../core/patch/vote-key.ts";
import { withChanges, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { leavesIn } from "../../../engine/agents/solving/test-runs-in-tries.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { shareJobs } from "../../../engine/verification/job-outcomes.ts";
import type { Inspection } from "../../../engine/verification/try-test-commands.ts";
import { findFlags } from "../../check/engine/check.ts";
import {
  openCheckContext,
  sortChanges,
  type CheckContext,
  type CheckedChange,
  type CheckMeans,
} from "../../check/engine/context.ts";
import {
  findBaseTests,
  findSuites,
  firstTestsOf,
  installChange,
} from "../../check/engine/suites.ts";
import { testChange } from "../../check/engine/tests.ts";
import { findScratch } from "../model/scratch.ts";
import type { Column } from "../model/standings.ts";
import type { Entrant, LeftOut } from "./poll.ts";

interface TestedCode {
  /** The existing tests that it breaks. */
  readonly broken: SuiteRun["failed"];
  readonly passed: ReadonlySet<string>;
  /** The test files that ran together with a broken test. */
  readonly suspectFiles: readonly Path[];
  readonly notes: readonly string[];
}

export interface Contender extends TestedCode {
  readonly name: string;
  /** That of a check of its whole change. */
  readonly context: CheckContext;
  /** The base with its code, and without its tests. */
  readonly code: Tree;
  readonly solution: Solution;
  /** Runs the nearest of the existing tests, these files, and others while there is time. */
  test(files: readonly Path[], timeMs: number): Promise<TestedCode>;
}

/** The candidates of a vote, after their admission. */
export interface Field {
  readonly columns: readonly Column[];
  readonly contenders: readonly Contender[];
  /** One for each code. */
  readonly versions: readonly [Contender, ...Contender[]];
}

export const notesOn = ({ name, notes, context }: Contender): readonly string[] => [
  ...notes.map((text) => `${name}: ${text}`),
  ...context.doubts,
];

export function patchOf(changes: readonly Change[], { base, syntax }: CheckContext): Patch {
  return {
    key: voteKey(base.tree, changes, syntax),
    edits: editsBetween(base.tree, withChanges(base.tree, changes)),
    diff: diffOf(base.tree, changes),
    lines: changedLines(base.tree, changes),
    flags: [],
    warned: [],
  };
}

export type Admit = ReturnType<typeof openAdmission>;

/** The same contender after more of the existing tests, and these files in any case. */
export async function testWidely(one: Contender, files: readonly Path[]): Promise<Contender> {
  one.context.onStep?.(`running more of the existing tests on ${one.name}`);
  const tested = await one.test(files, wideMs);
  const more = tested.broken.filter(({ name }) => !one.broken.some((old) => old.name === name));
  return { ...one, ...tested, broken: [...one.broken, ...more] };
}

/** The test files that a change edits, or else those nearest to it. */
export function ownTestFiles(context: CheckContext): readonly Path[] {
  const { head, project, changes } = context;
  const edited = suiteFilesIn(head.tree, project.folder).filter((path) =>
    changes.tests.some((one) => one.path === path),
  );
  return edited.length > 0 ? edited : firstTestsOf({ ...context, head: head.tree });
}

/** All run the same test files, which are those nearest to any of them. */
export function openAdmission(
  terms: Omit<CheckedChange, "head" | "trustsManifests">,
  entrants: readonly Entrant[],
  means: CheckMeans,
  dropsScratch = true,
) {
  const base = terms.project.base.tree;
  function readChange({ tree, isForeign }: Extract<Entrant, { tree: Tree }>) {
    const scratch = dropsScratch
      ? findScratch(base, changesBetween(base, tree), terms.description)
      : [];
    const deletions = scratch.map((path) => ({ path, entry: null }));
    return {
      scratch,
      change: { ...terms, trustsManifests: !isForeign, head: withChanges(tree, deletions) },
    };
  }
  const nearest = entrants.flatMap((one) =>
    "tree" in one ? firstTestsOf(readChange(one).change) : [],
  );
  const firstTests = [...new Set(nearest)].filter((path) => base.has(path));
  const share = shareJobs();
  let search: Promise<Inspection> | undefined;
  const stepMeans = (): CheckMeans => ({ ...means, sandbox: share(means.sandbox) });
  const baseTests = (change: CheckedChange) => (search ??= findBaseTests(change, means));

  return async (entrant: Entrant): Promise<Contender | LeftOut> => {
    if (!("tree" in entrant)) return entrant;
    const { scratch, change } = readChange(entrant);
    const admitted = await admit(entrant.name, { ...change, firstTests }, stepMeans, baseTests);
    if (!("solution" in admitted) || scratch.length === 0) return admitted;
    const note = `These look like experiments, and were not run or read: ${shortList(scratch)}.`;
    const whole = findFlags({ ...change, head: entrant.tree }, means);
    const flags = new Set([...admitted.solution.flags, ...whole.map(({ id }) => id)]);
    const solution = { ...admitted.solution, flags: [...flags] };
    return { ...admitted, solution, notes: [note, ...admitted.notes] };
  };
}

/** A person waits for the tests of all candidates before these. */
const wideMs = 20_000;

/** @param means gives those of one step. */
async function admit(
  name: string,
  change: CheckedChange & { readonly firstTests: readonly Path[] },
  means: () => CheckMeans,
  baseTests: (change: CheckedChange) => Promise<Inspection>,
): Promise<Contender | LeftOut> {
  const { others } = sortChanges(change);
  if (others.length === 0) return { name, because: "it changes no code" };
  const suites = await findSuites(change, means(), await baseTests(change));
  if (suites.base && !suites.head) {
    return { name, because: `its tests do not run: ${suites.problem}` };
  }
  const context = openCheckContext(change, means(), suites);
  const lack = await installChange(context);
  if (lack !== null && change.trustsManifests) return { name, because: lack };
  const code = withChanges(context.base.tree, others);
  async function test(more: readonly Path[], timeMs: number) {
    const alone = openCheckContext({ ...change, head: code }, means(), suites);
    const tried = await testChange(alone, [...change.firstTests, ...more], timeMs);
    const { failures, lost = [], passed, suspectFiles = [], breaksBuild } = tried;
    const gone = lost.map((one) => ({ name: one, error: "It no longer runs." }));
    const notes = [...alone.notes, ...alone.doubts, ...(lack ? [lack] : [])];
    const broken = leavesIn([...failures, ...gone]);
    return { broken, passed: new Set(passed), suspectFiles, notes, breaksBuild };
  }
  const { breaksBuild, ...tested } = await test([], 0);
  if (breaksBuild) return { name, because: `it does not build. ${tested.notes[0]}` };
  // A parser may not know the newest syntax, so its word counts only beside a broken test.
  const mistake = tested.broken.length > 0 && findSyntaxError(context);
  if (mistake) return { name, because: `it does not build: ${mistake}` };
  const flags = [...new Set(findFlags(change, context).map(({ id }) => id))];
  const solution = { ...patchOf(others, context), flags };
  return { name, context, code, solution, ...tested, test };
}

function findSyntaxError({ base, head, changes, syntax }: CheckContext): string | undefined {
  const errorIn = (tree: Tree, path: Path) => parsedAt(tree, path, syntax)?.errors[0];
  return changes.source.flatMap(({ path }) => {
    const error = errorIn(head.tree, path);
    return error && !errorIn(base.tree, path) ? `${path}: ${error}` : [];
  })[0];
}
