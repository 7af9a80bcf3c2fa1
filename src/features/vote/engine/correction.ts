// An examiner's edits of somebody's patch, and their try: it is admitted like a candidate, and no
// test may fail.
import type { Solution } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { readLimitations } from "../../../core/prompts/limitations.ts";
import { spoilSample, type HandedAnswer } from "../../../core/prompts/tools.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { flat } from "../../../core/report/markdown.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { isOutdated } from "../../../core/verify/test-baseline.ts";
import { commandLimitMs } from "../../../core/verify/time-limits.ts";
import { causeIn, namesWith } from "../../../core/verify/usable-test-command.ts";
import type { AgentAssignment } from "../../../engine/agents/assignment.ts";
import type { CheckedAnswer } from "../../../engine/agents/conversation.ts";
import { outdatedOffer, readOutdated } from "../../../engine/agents/solving/outdated-tests.ts";
import { failuresText, leavesIn } from "../../../engine/agents/solving/test-runs-in-tries.ts";
import { generatedSection, protectedSection } from "../../../engine/agents/working-conditions.ts";
import { openDraft } from "../../../engine/agents/workspace.ts";
import { treeDigest } from "../../../engine/tree/digest.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import { findFlags } from "../../check/engine/check.ts";
import type { CheckContext } from "../../check/engine/context.ts";
import { failuresOf, runTestFiles } from "../../check/engine/tests.ts";
import { applyStyle, probeStyle, type ExecuteStyleCommand } from "../../formatting/model.ts";
import { regenerate, type GeneratorContext } from "../../generated-files/model.ts";
import { readAccount } from "../../../core/summary/prompts.ts";
import { allCases } from "../model/standings.ts";
import { voteTexts } from "../prompts.ts";
import { ownTestFiles, patchOf, testWidely, type Admit, type Contender } from "./admit.ts";
import type { LeftOut } from "./poll.ts";

export type Tries = ReturnType<typeof openCorrectionTries>;

/** The code of a contender with its tests. */
export function versionOf({
  solution,
  context,
}: Pick<Contender, "solution" | "context">): Solution {
  const { tests } = context.changes;
  if (tests.length === 0) return solution;
  return {
    ...solution,
    suite: { ...patchOf(tests, context), kind: "tests", red: true, cases: [] },
  };
}

/** The failures of a contender's own test files on some code, but for those that fail today. */
export async function runOwnTests({ context, suspectFiles }: Contender, code: Tree) {
  const { base, changes } = context;
  const files = [...ownTestFiles(context), ...suspectFiles];
  const trial = await runTestFiles("head", withChanges(code, changes.tests), files, context);
  const skipped = trial ? namesWith(trial.report, "skipped") : [];
  if (!trial || (trial.problem === null && trial.counts.failed + skipped.length === 0))
    return { failed: [] };
  const today = await runTestFiles("base", base.tree, files, context);
  const names = namesWith(trial.report, "failed").filter(
    (name) => today?.report.tests.get(name) !== "failed",
  );
  const isUnrun = trial.problem !== null && trial.counts.failed === 0;
  const unrun = isUnrun ? [{ name: allCases, error: causeIn(trial.outcome.output) }] : [];
  return {
    failed: [...leavesIn(failuresOf(trial, names)), ...unrun],
    skipped: skipped.filter((name) => !today?.report.tests.has(name)),
  };
}

/** Remembers each tree that was tried, beginning with the candidates. */
export function openCorrectionTries(contenders: readonly Contender[], admit: Admit) {
  const tried = new Map<string, Contender>();
  const find = (tree: Tree): Contender | undefined =>
    tried.get(treeDigest(tree)) ??
    contenders.find(({ context }) => changesBetween(context.head.tree, tree).length === 0);
  return {
    find,
    all: () => [...tried.values()],
    /** Runs more of the existing tests than an admission does. */
    async widely(tree: Tree, start: Contender): Promise<Contender | LeftOut> {
      const isForeign = !start.context.trustsManifests;
      const own = find(tree) ?? (await admit({ name: start.name, tree, isForeign }));
      if (tried.has(treeDigest(tree)) || !("solution" in own)) return own;
      const tested = await testWidely(own, start.suspectFiles);
      tried.set(treeDigest(tree), tested);
      return tested;
    },
  };
}

export function openCandidateTry(
  version: Solution,
  question: Pick<AgentAssignment, "task" | "asked">,
  start: Contender,
  tries: Tries,
): AgentAssignment {
  const { head, description } = start.context;
  const draft = openDraft(head.tree, (path) =>
    isProtectedPath(path, head.tree) && !isTestPath(path, head.tree)
      ? `${path} is a protected file, which a correction leaves alone.`
      : null,
  );
  const said = {
    summary: "",
    outdated: version.outdated ?? [],
    isUnsolved: false,
    limitations: version.limitations ?? [],
  };
  async function check({ body, mode }: HandedAnswer): Promise<CheckedAnswer> {
    const { limitations, rest: others } = readLimitations(body, said.limitations);
    said.limitations = limitations;
    const { names, rest } = readOutdated(others.replace(unsolvedLine, ""));
    const { account, rest: text } = readAccount(rest, ["summary"]);
    said.summary = account.summary ?? said.summary;
    said.outdated = [...new Set([...said.outdated, ...names])];
    said.isUnsolved = unsolvedLine.test(body) || (said.isUnsolved && !account.summary);
    if (mode === "anew") draft.clear();
    const unapplied = /^\s*@@\s/mu.test(text) ? draft.applyText(text) : null;
    if (unapplied) return refuse(unapplied);
    const edits = draft.solution(description, []);
    const { tree, complaints } = await formatAndGenerate(
      treeAfterEdits(head.tree, edits),
      start.context,
    );
    const tried = await tries.widely(tree, start);
    if (!("solution" in tried)) return refuse(`With your edits, ${tried.because}`);
    const { summary, outdated, isUnsolved } = said;
    const answer = {
      ...versionOf(tried),
      kind: "code",
      ...(summary && { summary }),
      ...(limitations[0] && { limitations }),
      ...(outdated[0] && { outdated }),
      ...(isUnsolved && { stated: { unsolved: "yes" } }),
    } as const;
    const problem = await findProblem(tried, start, outdated);
    if (problem === null) {
      if (complaints.length === 0 || mode === "as it is") return { answer };
      return { ...refuse(voteTexts.complaints(complaints.slice(0, 12))), answer };
    }
    // A candidate may be the best although it fails a test. A correction may fail none.
    if (edits.length > 0) return refuse(problem);
    return mode === "as it is" ? { answer } : { ...refuse(problem), answer };
  }
  const sections = [
    ...question.asked.sections,
    protectedSection(draft.protectedPaths()),
    generatedSection,
  ];
  const asked = { ...question.asked, sections };
  return {
    ...question,
    asked,
    draft,
    effort: 1,
    memory: { draft: draft.memory, said },
    check,
  };
}

const unsolvedLine = /^`?unsolved(?:: yes)?`?$/imu;

const refuse = (problem: string): CheckedAnswer => ({
  answer: spoilSample("check", flat(problem, 200)),
  feedback: { problem, next: voteTexts.nextTry },
});

async function findProblem(tried: Contender, start: Contender, outdated: readonly string[]) {
  const broken = tried.broken.filter(({ name }) => !isOutdated(name, outdated));
  if (broken.length > 0) return `Existing tests fail:\n${failuresText(broken)}\n${outdatedOffer}`;
  const flags = findFlags(
    { ...tried.context, head: tried.context.head.tree },
    tried.context,
    outdated,
  ).filter(({ id }) => !start.solution.flags.includes(id));
  if (flags[0])
    return `Red flags:\n${flags.map((one) => `${one.id} in ${one.path}: ${one.text}`).join("\n")}`;
  const hasTests = tried.context.changes.tests.length + tried.broken.length > 0;
  const failed = hasTests ? (await runOwnTests(tried, tried.code)).failed : [];
  return failed[0] ? `Its own tests fail:\n${failuresText(failed)}` : null;
}

/**
 * Runs the repository's formatters, linters and build on a correction, as a run does on its
 * answers. What the patch's own author left unformatted stays as it is.
 * @param written the patch with the corrector's edits.
 */
async function formatAndGenerate(written: Tree, { base, head, settings, sandbox }: CheckContext) {
  const paths = changesBetween(head.tree, written).map(({ path }) => path);
  if (paths.length === 0) return { tree: written, complaints: [] };
  const terms = { ...head.terms, limitMs: commandLimitMs(settings.limits) + 2 * head.buildMs };
  const execute: ExecuteStyleCommand = async (tree, command) =>
    requireRan(await sandbox.run({ ...terms, setup: null, tree, command })).output;
  const { tools } = await probeStyle(base.tree, settings, execute, causeIn);
  const draft = { base: head.tree, tree: written, paths, isAhead: false };
  const { edits, complaints: found } = await applyStyle(tools, draft, execute);
  const complaints = found.map(({ said }) => said);
  const styled = treeAfterEdits(written, edits);
  if (!terms.setup) return { tree: styled, complaints };
  const building: GeneratorContext = {
    base: head.tree,
    generators: [{ command: terms.setup, setup: null, origin: "build", isImprovised: false }],
    planned: [],
    isProtected: () => false,
    execute: async ({ isBase: _base, time: _time, ...job }) =>
      requireRan(await sandbox.run({ ...terms, ...job, workspace: { name: null } })),
  };
  // The tests report a build that fails.
  const built = await regenerate(building, styled, false);
  return { tree: built.ok ? built.value.tree : styled, complaints };
}
