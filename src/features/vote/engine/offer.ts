// What a vote offers on top of its best candidate: a repair if every candidate has a fault, and the
// tests of the others. Both are tried like a candidate first.
import { bestOf, candidatesOf, type Candidate } from "../model/classes-and-ties.ts";
import type { Judgment } from "../model/judgment.ts";
import { editsBetween } from "../../../core/patch/between.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { clipText } from "../../../core/text/clip.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { namesWith } from "../../../core/verify/usable-test-command.ts";
import { changesBetween, mergeTrees } from "../../../engine/tree/merge.ts";
import { runTestFiles } from "../../check/engine/tests.ts";
import type { Offer, OfferedCommit, VoteResult } from "../model/result.ts";
import { gravestOf, reasonOf } from "../model/standings.ts";
import type { Contender, openAdmission } from "./admit.ts";
import { askForRepair } from "./agents.ts";
import type { openElection } from "./election.ts";
import type { Evidence, SharedSuite } from "./evidence.ts";

interface HeldElection extends Judgment {
  readonly candidates: readonly Candidate[];
  /** A model has cast the ballots. */
  readonly isJudged: boolean;
  readonly contenders: readonly Contender[];
  readonly versions: readonly Contender[];
  readonly evidence: Evidence;
  readonly examine: ReturnType<typeof openElection>;
  readonly admit: ReturnType<typeof openAdmission>;
}

const diffCharsMax = 20_000;

export async function makeOffer(
  { verdict, winner }: VoteResult,
  election: HeldElection,
): Promise<{ offer?: Offer; commits?: readonly OfferedCommit[]; note?: string }> {
  const { contenders, versions, candidates, evidence, isJudged } = election;
  const key = verdict === "refused" ? bestOf(candidates)?.patch.key : undefined;
  const start =
    versions.find(({ name, solution }) => name === winner || solution.key === key) ??
    contenders.find(({ name }) => name === winner);
  const candidate = candidates.find(({ patch }) => patch.key === start?.solution.key);
  if (!start || !candidate) return {};
  const mayRepair = isJudged && start.suites.base !== null && candidate.refused.length > 0;
  const repaired = mayRepair ? await repair(start, candidate, election) : null;
  const note = mayRepair && !repaired ? { note: `A repair of ${start.name} did not succeed.` } : {};
  if (!repaired && winner === null) return note;

  const best = repaired ?? start;
  const { tree, authors } = await addTests(best, start, evidence.shared);
  if (!repaired && authors.length === 0) return note;
  const [{ head }, mended] = [start.context, best.context.head.tree];
  const commits = [
    { message: "Repair the faults that a vote found", edits: editsBetween(head.tree, mended) },
    { message: `Add the tests of ${authors.join(" and ")}`, edits: editsBetween(mended, tree) },
  ].filter(({ edits }) => edits.length > 0);
  const offer = {
    on: start.name,
    repairs: repaired ? gravestOf(candidate).map(reasonOf) : [],
    testsOf: authors,
    diff: clipText(diffOf(head.tree, changesBetween(head.tree, tree)), diffCharsMax),
  };
  return { offer, commits, ...note };
}

/** @returns the repaired candidate, if the election refuses nothing of it. */
async function repair(
  start: Contender,
  { refused }: Candidate,
  { scripts, versions, evidence, examine, admit }: HeldElection,
): Promise<Contender | null> {
  const { context } = start;
  if (!context.agent || context.agent.isShortOfMoney()) return null;
  context.onStep?.(`asking the model to repair ${start.name}`);
  const task = {
    role: "repair",
    round: 0,
    n: 0,
    version: start.solution,
    refused,
    scripts,
  } as const;
  const code = await askForRepair(task, start, context.agent);
  const tree = code && withChanges(code, context.changes.tests);
  const admitted =
    tree &&
    (await admit({
      name: `the repair of ${start.name}`,
      tree,
      isForeign: !context.trustsManifests,
    }));
  if (!admitted || !("solution" in admitted)) return null;
  const known = versions.find(({ solution }) => solution.key === admitted.solution.key);
  const isFlagged = admitted.solution.flags.some((id) => !start.solution.flags.includes(id));
  if (known || isFlagged) return null;
  const repaired = { ...admitted, ...(await admitted.testWidely(start.suspectFiles)) };
  const examined = await examine([...versions, repaired]);
  if (examined.kind === "blocked") return null;
  const [own] = candidatesOf([evidence.solutionOf(repaired)], examined.ruled);
  // A test of the candidate's own may pin the fault, and would make the branch red.
  const brought = evidence.shared.find(({ author }) => author.name === start.name);
  const isGreen = !brought?.runs.get(repaired.solution.key)?.failed.length;
  const breaksMore = repaired.broken.some(
    ({ name }) => !start.broken.some((one) => one.name === name),
  );
  return own?.refused.length === 0 && isGreen && !breaksMore ? repaired : null;
}

/**
 * Adds each rival's tests that pass on `best` and show something, because today's code or another
 * candidate fails them. Those with a red flag, or that clash with the tests so far, are left out.
 */
async function addTests(best: Contender, start: Contender, shared: readonly SharedSuite[]) {
  const { context, suites, solution } = best;
  let tree: Tree = context.head.tree;
  const authors: string[] = [];
  for (const { author, suite, files, runs } of shared) {
    const showsFault = suite.red || [...runs.values()].some(({ failed }) => failed.length > 0);
    if (author.name === start.name || !showsFault || runs.get(solution.key)?.failed.length !== 0)
      continue;
    const { tests } = author.context.changes;
    if (author.solution.flags.length > 0 || tests.some(({ entry }) => entry === null)) continue;
    const withTests = withChanges(context.base.tree, tests);
    const merged = mergeTrees(context.base.tree, withTests, tree);
    if (merged.conflicts.length > 0 || changesBetween(tree, merged.tree).length === 0) continue;
    // Tests that were merged into one file have not run together yet.
    const isMixed = tests.some(
      ({ path }) => merged.tree.get(path)?.content !== withTests.get(path)?.content,
    );
    const trial = isMixed ? await runTestFiles("head", suites, merged.tree, files, context) : null;
    const passed = trial ? namesWith(trial.report, "passed") : suite.cases;
    if (!suite.cases.every((name) => passed.includes(name))) continue;
    tree = merged.tree;
    authors.push(author.name);
  }
  return { tree, authors };
}
