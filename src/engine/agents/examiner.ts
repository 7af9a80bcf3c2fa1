// The assignment of an examiner: it takes one version and corrects it. Its answer is tried like a
// solver's, and then Quorum confirms what it claims.
import { letterOf } from "../../core/brief/brief.ts";
import { lintWarning, type Solution, type TaskOf } from "../../core/election/election.ts";
import { claimLine } from "../../core/election/examination.ts";
import { assert } from "../../core/kernel.ts";
import { applyEdits, treeAfterEdits } from "../../core/patch/apply.ts";
import { readEdits } from "../../core/patch/format.ts";
import { testLimitsOf } from "../../core/prompts/code.ts";
import {
  askExamination,
  examinationTexts,
  readClaims,
  type WrittenClaims,
} from "../../core/prompts/examine.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { shownTestCommand } from "../../core/run/test-commands.ts";
import { clipText } from "../../core/text/clip.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { combineEdits } from "../../features/generated-files/model.ts";
import { isRevision } from "../../features/review-comments/engine.ts";
import { testDuties } from "../../features/specification/run.ts";
import { withSummary } from "../../features/summary/engine.ts";
import { accountText } from "../../features/summary/prompts.ts";
import { dutySections } from "../../features/whole-program/engine/checks.ts";
import { changesBetween } from "../tree/merge.ts";
import {
  evidenceSections,
  searchesItself,
  type AgentAssignment,
  type UnitContext,
} from "./assignment.ts";
import { openTries } from "./code.ts";
import { confirmClaims, knownDecisions, type Examining } from "./confirm-claims.ts";
import { refuseMalformed, type CheckedAnswer, type ToolResult } from "./conversation.ts";
import { judgedSections, testFilesText } from "./judged-unit.ts";
import { withOutdatedTests } from "./outdated-tests.ts";
import { failTestRun, failTry } from "./patching.ts";
import { openProber, type Prober } from "./prober.ts";
import { failuresText } from "./test-runs-in-tries.ts";
import { runAuthorsTests } from "./tests.ts";
import type { AgentDraft } from "./workspace.ts";

/** One version, with the examiner's edits of it. */
interface Correction extends AgentAssignment {
  readonly version: Solution;
  readonly draft: AgentDraft;
}

/** What is saved with the conversation. */
interface Progress {
  /** The index of the version in the workspace. */
  taken: number;
  written: WrittenClaims;
  /** It has heard what Quorum could not confirm, which it does only once. */
  isTold: boolean;
}

export async function examinerAssignment(
  task: TaskOf<"examine">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const prober = openProber(context, task.versions);
  const asked = await questionFor(task, context, prober);
  const all = await Promise.all(
    task.versions.map((one) => openCorrection(one, { task, asked }, context)),
  );
  const progress: Progress = { taken: 0, written: { setup: [], claims: [] }, isTold: false };
  function current(): Correction {
    const correction = all[progress.taken];
    assert(correction !== undefined, "an examiner has no version");
    return correction;
  }
  function take(text: string): ToolResult {
    const letters = all.map((_, i) => letterOf(i));
    const index = letters.indexOf(/\b[a-z]\b/iu.exec(text)?.[0].toUpperCase() ?? "");
    if (index < 0) return { text: `The versions are ${letters.join(", ")}.`, hasFailed: true };
    progress.taken = index;
    return { text: `Your workspace is version ${letterOf(index)}.`, hasFailed: false };
  }
  const probe = (text: string) => prober.probe(text, treesOf(task, current(), context));
  const drafts = all.flatMap(({ memory = {} }, i) =>
    Object.entries(memory).map(([name, part]) => [`${name} ${i}`, part] as const),
  );
  return {
    task,
    asked: current().asked,
    effort: 1,
    draft: switchingDraft(context.tree, () => current().draft),
    tree: () => current().draft.tree(),
    memory: { ...Object.fromEntries(drafts), progress, probes: prober.memory },
    tools: { ...(prober.harness && { probe }), ...(all.length > 1 && { take }) },
    finish: (answer) => current().finish?.(answer) ?? answer,
    async check(reply) {
      const read = readClaims(reply.body);
      const taken = read.take === null || all.length === 1 ? null : take(read.take);
      if (taken?.hasFailed) return refuseMalformed(taken.text);
      const isInForm = read.take !== null || read.kinds.length > 0 || formLine.test(reply.body);
      if (!isInForm && reply.mode === null && current().draft.edits().length === 0) {
        return refuseMalformed("The reply has no line of the form, not even `summary:`.");
      }
      const kept = progress.written.claims.filter(({ kind }) => !read.kinds.includes(kind));
      const setup = read.setup.length > 0 ? read.setup : progress.written.setup;
      progress.written = { setup, claims: [...kept, ...read.claims] };
      const tried = await current().check({ ...reply, body: read.rest });
      const checked = await requirePassingTests(tried, task, context);
      return withExamination(checked, progress, {
        ...context,
        task,
        prober,
        taken: current().version,
      });
    },
  };
}

const formLine = /^[-* ]{0,4}(?:summary\b|setup:|outdated:|COMMENT \d|@@ )/imu;

async function questionFor(task: TaskOf<"examine">, context: UnitContext, { harness }: Prober) {
  const { run, unit, room } = context;
  // In a small window, it reads the rest of a version in its workspace.
  const diffCharsMax = Math.floor(room / 2 / task.versions.length);
  const about = task.versions.flatMap((version, i): Section[] => {
    const { suite, flags, flagged = [], docs } = version;
    const lines = [
      accountText(version),
      suite && `tests: ${testFilesText(version)}`,
      flags.length > 0 && `red flags that a person would have to approve: ${flags.join(", ")}`,
      ...flagged.flatMap(({ id, path, text }) =>
        flags.includes(id) ? `  ${id} in ${path}: ${text}` : [],
      ),
      version.warned.includes(lintWarning) && "The linter has complaints.",
      ...(docs?.lacks ?? []).map((part) => `lacks documentation: ${part}`),
      ...(docs?.wrong ?? []),
    ];
    // With a shell, the start and the end of the tests show how to add one.
    const { diff = "" } = suite ?? {};
    const isCut = searchesItself(context) && diff.length > 3000;
    const tests = isCut ? `${diff.slice(0, 1500)}\n[…]\n${diff.slice(-1000)}`.toWellFormed() : diff;
    return [
      [`about ${letterOf(i)}`, lines.filter(Boolean).join("\n")],
      [`tests of ${letterOf(i)}`, tests],
    ];
  });
  const sections: readonly Section[] = [
    ...judgedSections(context, task.versions).map(([name, text]): Section => [
      name,
      name.startsWith("version ") ? clipText(text, diffCharsMax) : text,
    ]),
    ...about,
    ["tests by other authors", task.suites.map(({ diff }) => diff).join("\n")],
    [
      "decisions that are listed already",
      knownDecisions({ ...context, task })
        .map(claimLine)
        .join("\n"),
    ],
    ...evidenceSections(context),
    ...(await dutySections(context)),
    ["test command", shownTestCommand(run)],
  ];
  const duties = task.withTests ? testDuties(run, unit) : null;
  const instructions = [...testLimitsOf(unit, task.withTests), ...(duties ? [duties] : [])];
  return askExamination(sections, task, harness, instructions);
}

async function openCorrection(
  version: Solution,
  question: { readonly task: TaskOf<"examine">; readonly asked: AgentQuestion },
  context: UnitContext,
): Promise<Correction> {
  const { withTests, purpose } = question.task;
  const edits = combineEdits(version.edits, version.suite?.edits ?? []);
  // The branch may have moved under a patch that is revised.
  const start = applyEdits(context.tree, edits).ok ? edits : [];
  const outdated = version.suite?.outdated ?? version.outdated ?? [];
  const assignment = await withOutdatedTests({ withTests, outdated }, context, async (own) => {
    const tries = openTries(own, start, withTests);
    const check: AgentAssignment["check"] = async (reply) => {
      const read = readEdits(reply.body, tries.tree());
      if (!read.ok || read.value.length > 0) return tries.check(reply);
      // A solution has passed its try already, and its breaches of contracts are counted.
      const isTried = tries.draft.edits().length === 0 && purpose !== "revise";
      if (isTried && reply.mode !== "again")
        return { answer: { ...version, kind: "code", breaches: [] } };
      const checked = await tries.check(reply);
      return checked.malformed ? tries.check({ ...reply, mode: "as it is" }) : checked;
    };
    return withSummary({ ...question, effort: 1, ...tries, check }, own, version);
  });
  assert(assignment.draft !== undefined, "a correction has a draft");
  return { ...assignment, draft: assignment.draft, version };
}

/** One workspace serves all versions, and starts from the build of today's code. */
const switchingDraft = (first: Tree, current: () => AgentDraft): AgentDraft => ({
  first,
  memory: {},
  tree: () => current().tree(),
  edits: () => current().edits(),
  solution: (issue, planned) => current().solution(issue, planned),
  clear: () => current().clear(),
  adopt: (changes) => current().adopt(changes),
  apply: (edits) => current().apply(edits),
  applyText: (text) => current().applyText(text),
  withheld: () => current().withheld(),
  toolUses: () => current().toolUses(),
});

/** Versions are probed without their tests, so that later runs find these results and builds. */
function treesOf({ versions }: TaskOf<"examine">, { draft }: Correction, { tree }: UnitContext) {
  const code = changesBetween(tree, draft.tree()).filter(({ path }) => !isTestPath(path, tree));
  return [
    ...versions.map(({ edits }, i) => ({ name: letterOf(i), tree: treeAfterEdits(tree, edits) })),
    ...(draft.edits().length > 0 ? [{ name: "yours", tree: withChanges(tree, code) }] : []),
  ];
}

/** A solution counts even with tests that fail on it. The patch that may be merged does not. */
async function requirePassingTests(
  checked: CheckedAnswer,
  { withTests, purpose }: TaskOf<"examine">,
  context: UnitContext,
): Promise<CheckedAnswer> {
  const [{ answer, feedback }, { sandbox, unit }] = [checked, context];
  if (answer.kind !== "code") return checked;
  const { suite, edits, diff: draft } = answer;
  if (!suite && withTests && purpose !== "revise" && !isRevision(context) && !unit.onlyTests) {
    const cause = "the patch has no usable tests";
    return failTry({ ...spoilSample("check", cause), draft }, feedback?.problem ?? cause);
  }
  if (!suite || !sandbox) return checked;
  const { passed, failed } = await runAuthorsTests({ ...context, sandbox }, unit, edits, suite);
  // Failing on today's code, cases may have had other names, or none.
  if (failed.length === 0)
    return { ...checked, answer: { ...answer, suite: { ...suite, cases: passed } } };
  const cause = `tests fail on the patch: ${shortList(failed.map(({ name }) => name))}`;
  return failTestRun(
    { ...spoilSample("check", cause), draft },
    `These tests fail. The issue decides whether test or code is wrong:\n${failuresText(failed)}`,
  );
}

async function withExamination(
  checked: CheckedAnswer,
  progress: Progress,
  examining: Examining,
): Promise<CheckedAnswer> {
  const { answer: patch, feedback } = checked;
  if (patch.kind !== "code") return checked;
  const { examination, problems } = await confirmClaims(patch, progress.written, examining);
  const { notes } = examining.taken;
  const answer = { ...patch, ...(notes && { notes }), examination };
  if (problems.length === 0 || progress.isTold) return { ...checked, answer };
  progress.isTold = true;
  const problem = [feedback?.problem ?? [], problems].flat().join("\n");
  return { answer, feedback: { problem, next: examinationTexts.nextExamination } };
}
