// A vote without a model. It names a winner only where tests or crashes prove wrong all that behave
// differently.
import { editsBetween } from "../../../core/patch/between.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { namesWith } from "../../../core/verify/usable-test-command.ts";
import { changesBetween, mergeTrees } from "../../../engine/tree/merge.ts";
import { runTestFiles } from "../../check/engine/tests.ts";
import { allRefused, type HeldVote, type VoteResult } from "../model/result.ts";
import { findDividingRow, findLeaders, shortestFirst, standingsOf } from "../model/standings.ts";
import { notesOn, testWidely, type Contender, type Field } from "./admit.ts";
import { offeredDiff } from "./election.ts";
import { brokenRows, broughtRows, callRows, shareSuites, type SharedSuite } from "./evidence.ts";

const unshown =
  "No test and no call shows that the best candidate changes anything. " +
  "A test that fails today would help, as would calls that reach the change (`--probe FILE`).";
const unproved =
  "No test or crash decides between the best candidates. Judge them by the table, or let a model " +
  "read the issue.";

/** @param failure why the model's election has no result. Tests then name no winner either. */
export async function voteByTests(field: Field, failure: string | null): Promise<HeldVote> {
  const { onStep } = field.versions[0].context;
  onStep?.("running everybody's tests on everybody's code");
  const shared = await shareSuites(field.contenders, field.versions);
  onStep?.("comparing the candidates with today's code");
  const calls = await callRows(field.versions);
  // An old test is outdated if a rewritten form of it passes.
  const isRewritten = (name: string, key: string): boolean =>
    shared.some(
      ({ runs, today }) => !today?.passed.includes(name) && runs.get(key)?.passed.includes(name),
    );
  function count(versions: readonly Contender[]) {
    const brought = shared.flatMap((one) => broughtRows(versions, one));
    const rows = shortestFirst([...calls, ...brokenRows(versions, isRewritten), ...brought]);
    const found = findLeaders(
      versions.map(({ solution }) => solution.key),
      rows,
    );
    const [best] = versions
      .filter(({ solution }) => found.leaders.includes(solution.key))
      .toSorted(
        ({ solution: a }, { solution: b }) => a.flags.length - b.flags.length || a.lines - b.lines,
      );
    return { ...found, rows, best, versions, dividing: findDividingRow(found.leaders, rows) };
  }
  const first = count(field.versions);
  const isClear = !first.dividing && failure === null;
  const counted = isClear && first.best ? count(await testBest(first.best, field.versions)) : first;
  const { rows, best, leaders, sound, versions, dividing } = counted;
  // Patches tie only if the same test or call shows what all of them change.
  const isShown =
    shared.some(
      ({ suite, runs }) => suite.red && leaders.every((key) => runs.get(key)?.failed.length === 0),
    ) ||
    calls.some(({ today, results }) =>
      leaders.every((key) => (results.get(key)?.text ?? today) !== today),
    );
  const doubt = dividing ? unproved : isShown ? null : unshown;
  const because = failure ?? (best ? doubt : allRefused);
  const winner = because === null ? best : undefined;
  const { offer = null, commits } = (winner && (await addTests(winner, shared))) ?? {};
  const asked = dividing?.test
    ? `Is ${dividing.call} right?`
    : `What should \`${dividing?.call}\` give?`;
  const result: VoteResult = {
    verdict: winner ? "elected" : because === allRefused ? "refused" : "undecided",
    because,
    question: dividing ? asked : null,
    ...standingsOf(field.columns, dividing ? [dividing, ...rows] : rows, {
      winner: winner?.name ?? null,
      leaders,
      sound,
    }),
    evidence: { tests: best?.passed.size ?? 0, isJudged: false },
    offer,
    notes: [...(winner ? tieNotes(winner, versions, leaders) : []), ...versions.flatMap(notesOn)],
  };
  return { result, ...(commits && { commits }) };
}

function tieNotes(winner: Contender, versions: readonly Contender[], leaders: readonly string[]) {
  const tied = versions.flatMap(({ name, solution }) =>
    name !== winner.name && leaders.includes(solution.key) ? name : [],
  );
  if (tied.length === 0) return [];
  return [
    `${winner.name} ties with ${tied.join(" and ")}: no test or call tells them apart. ` +
      "A tie goes to the fewest red flags, then the fewest lines, then the first that was named.",
  ];
}

/** Runs more of the existing tests on the best version, and on all if it breaks one of those. */
async function testBest(best: Contender, versions: readonly Contender[]) {
  const tested = await testWidely(best, []);
  const breaksMore = tested.broken.length > best.broken.length;
  const all: Contender[] = [];
  for (const one of versions) {
    all.push(one === best ? tested : breaksMore ? await testWidely(one, tested.suspectFiles) : one);
  }
  return all;
}

/**
 * Adds each rival's tests that pass on `best` and show something, because today's code or another
 * candidate fails them. Those with a red flag, or that clash with the tests so far, are left out.
 */
async function addTests(best: Contender, shared: readonly SharedSuite[]) {
  const { context, solution } = best;
  let tree: Tree = context.head.tree;
  const authors: string[] = [];
  for (const { author, suite, files, runs } of shared) {
    const showsFault = suite.red || [...runs.values()].some(({ failed }) => failed.length > 0);
    if (author.name === best.name || !showsFault || runs.get(solution.key)?.failed.length !== 0)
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
    const trial = isMixed ? await runTestFiles("head", merged.tree, files, context) : null;
    const passed = trial ? namesWith(trial.report, "passed") : suite.cases;
    if (!suite.cases.every((name) => passed.includes(name))) continue;
    tree = merged.tree;
    authors.push(author.name);
  }
  if (authors.length === 0) return null;
  const [from, message] = [context.head.tree, `Add the tests of ${authors.join(" and ")}`];
  const offer = { on: best.name, repairs: [], testsOf: authors, diff: offeredDiff(from, tree) };
  return { offer, commits: [{ message, edits: editsBetween(from, tree) }] };
}
