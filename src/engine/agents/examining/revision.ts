// The agents of a revision: what its corrector and its voters are shown, and what its answer owes.
import { isBundle, leftOutText, numberedDiff } from "../../../core/comparison/readable-diff.ts";
import { codeExcerpts } from "../../../core/context/excerpts-for-solutions.ts";
import type { Solution } from "../../../core/election/election.ts";
import { solutionOf, type Revision } from "../../../core/election/revision.ts";
import { without } from "../../../core/kernel.ts";
import { lostLinesOf, omitsEdits, refitEdits, rejectedText } from "../../../core/patch/refit.ts";
import type { Instruction } from "../../../core/prompts/code.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { amendedMergeOf } from "../../../core/pull-request/state.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { changesAssertion } from "../../../core/red-flags/weakened-tests.ts";
import { isFollowUp } from "../../../core/run/unit/revision.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { fileNameOf, type Tree } from "../../../core/tree.ts";
import { regeneratedIn } from "../../../features/generated-files/model.ts";
import { remarksText } from "../../../core/review-comments/prompts.ts";
import { openRounds } from "../../../core/review-comments/run/remarks.ts";
import { changesBetween } from "../../tree/merge.ts";
import {
  codeCharsFor,
  searchesItself,
  type AgentAssignment,
  type UnitContext,
} from "../assignment.ts";
import { failTestRun, failTry } from "../patching.ts";
import { correctionSection, wholeTreeOf } from "./version-diffs.ts";

const prompts = openPrompts("src/engine/agents/examining/revision.yaml");

/** A longer patch is shown only in the files that the cause names, to an agent with a shell. */
const wholePatchCharsMax = 4000;

/** The patch as far as it fits the branch, which may have moved, and the edits that do not. */
export function startOf(revision: Revision, { tree }: UnitContext) {
  const { suite, ...patch } = solutionOf(revision);
  const [code, tests] = [refitEdits(tree, patch.edits), refitEdits(tree, suite?.edits ?? [])];
  const version: Solution = {
    ...patch,
    edits: code.kept,
    ...(suite && { suite: { ...suite, edits: tests.kept } }),
  };
  // The try runs the generators again.
  const generated = regeneratedIn(patch.generation);
  const rejected = [...code.rejected, ...tests.rejected].filter(
    ({ path }) => !generated.includes(path),
  );
  return { version, rejected };
}

/** Why the patch is changed. `withRemarks` adds what reviewers wrote. */
function causeSections(revision: Revision, context: UnitContext): readonly Section[] {
  const {
    evidence = [],
    ciEvidence = [],
    ciLog = "",
    failed,
  } = context.run.units[context.index] ?? {};
  const failure = failed?.displacedBy ?? ((revision.purpose === "repair" && evidence.at(-1)) || "");
  const rejected = rejectedText(startOf(revision, context).rejected);
  return [
    ["the failure", failure],
    ["log of the failed CI jobs", failure === "" || ciEvidence.includes(failure) ? ciLog : ""],
    ["edits that no longer apply", clipText(rejected, codeCharsFor(context, 60_000))],
  ];
}

/** @param version what the corrector's workspace holds. */
export async function correctorSections(
  revision: Revision,
  version: Solution,
  context: UnitContext,
): Promise<readonly Section[]> {
  const { run, index, tree } = context;
  const whole = wholeTreeOf(tree, version);
  const cause = causeSections(revision, context);
  const remarks = openRounds(run, index).flatMap((one) => one.remarks);
  const findings = run.started.corrects ? run.started.issue.body : "";
  const words = [findings, ...cause.map(([, text]) => text), remarksText(remarks, false)].join(
    "\n",
  );
  const failures = run.units
    .slice(isFollowUp(run, index) ? 0 : index, index + 1)
    .flatMap(({ evidence }) => evidence)
    .filter((one) => !words.includes(one));
  const { conflicts = [] } = run.units[index] ?? {};
  const rejected = startOf(revision, context).rejected.map(({ path }) => path);
  const refs = [...new Set([...conflicts, ...rejected])];
  const code =
    refs[0] &&
    (await context.read(whole, (sources) =>
      codeExcerpts(refs, sources, words, codeCharsFor(context, 12_000)),
    ));
  return [
    ["the patch", patchText(whole, words, context)],
    ["code", code ?? ""],
    [
      "earlier failures, which must not come back",
      failures.map((one) => clipText(one, 1500)).join("\n"),
    ],
    ...cause,
  ];
}

function patchText(whole: Tree, cause: string, context: UnitContext): string {
  const { run, index, tree, base = tree } = context;
  const before = isFollowUp(run, index) || run.started.corrects ? base : tree;
  const files = changesBetween(before, whole).map((one) => ({
    path: one.path,
    diff: isBundle(before, one) ? leftOutText([one.path]) : numberedDiff(before, [one]),
  }));
  // Tools that run in a package's folder print shorter paths.
  const hasPaths = files.some(({ path }) => cause.includes(path));
  const isNamed = ({ path }: { readonly path: string }) =>
    cause.includes(hasPaths ? path : fileNameOf(path));
  const isLong = files.reduce((sum, { diff }) => sum + diff.length, 0) > wholePatchCharsMax;
  const shown = isLong && searchesItself(context) ? files.filter(isNamed) : files;
  const diffs = shown
    .toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)))
    .map(({ diff }) => diff);
  const paths = without(files, shown)
    .map(({ path }) => path)
    .join(", ");
  return [
    clipText(diffs.join("\n"), codeCharsFor(context, 40_000)),
    paths && prompts("partOfPatch", { paths: clipText(paths, 4000) }),
  ]
    .join("\n")
    .trim();
}

function isOfCi({ run, index }: UnitContext): boolean {
  const { evidence = [], ciEvidence = [] } = run.units[index] ?? {};
  return ciEvidence.includes(evidence.at(-1) ?? "");
}

const isDisplaced = ({ run, index }: UnitContext): boolean =>
  run.units[index]?.failed?.displacedBy !== undefined;

export const correctorInstructions = (
  revision: Revision,
  context: UnitContext,
): readonly Instruction[] => [
  ...(startOf(revision, context).rejected.length > 0 ? [{ rule: prompts("conflicts") }] : []),
  ...(isDisplaced(context) ? [{ rule: prompts("displaced") }] : []),
];

/** A failure needs a change, unless the corrector calls it chance. */
export function requireChange(
  assignment: AgentAssignment,
  revision: Revision,
  context: UnitContext,
): AgentAssignment {
  const { version, rejected } = startOf(revision, context);
  const before = wholeTreeOf(context.tree, version);
  const failure = { isChance: false };
  return {
    ...assignment,
    memory: { ...assignment.memory, failure },
    async check(reply) {
      failure.isChance ||= reply.mode === "again";
      const checked = await assignment.check(reply);
      const { answer } = checked;
      if (answer.kind !== "code" || !answer.examination) return checked;
      const changes = changesBetween(before, wholeTreeOf(context.tree, answer));
      const mayRepeat = revision.won !== null || (isOfCi(context) && !amendedMergeOf(context.run));
      const isEmpty =
        answer.edits.length === 0 && !answer.suite && !(mayRepeat && failure.isChance);
      const isUnchanged = changes.length === 0 && !(mayRepeat && failure.isChance);
      const needsChange =
        (revision.purpose === "repair" && !isDisplaced(context)) || rejected.length > 0;
      if ((needsChange && isUnchanged) || (isEmpty && revision.mayStartOver)) {
        // CI also judges what is in no file, so there a corrector who insists is believed.
        failure.isChance ||= isOfCi(context);
        const spoiled = spoilSample("check", "the correction changes nothing");
        return (mayRepeat ? failTestRun : failTry)(spoiled, prompts("unchanged"));
      }
      return checked;
    },
  };
}

/** Giving up a part of the patch is no small change, though it takes few lines or none. */
export function markDroppedWork(
  assignment: AgentAssignment,
  revision: Revision,
  context: UnitContext,
): AgentAssignment {
  const { tree, syntax, lostInMerge = [] } = context;
  const { version, rejected } = startOf(revision, context);
  const before = wholeTreeOf(tree, version);
  function dropsWork(after: Tree): boolean {
    const changes = changesBetween(before, after);
    if (omitsEdits(before, changes, rejected.map(lostLinesOf))) return true;
    if (omitsEdits(tree, changesBetween(tree, after), lostInMerge)) return true;
    return (
      revision.purpose === "repair" &&
      changes.some(
        ({ path }) => isTestPath(path, tree) && changesAssertion(before, after, path, syntax),
      )
    );
  }
  return {
    ...assignment,
    async check(reply) {
      const checked = await assignment.check(reply);
      const { answer } = checked;
      if (answer.kind !== "code" || !answer.examination) return checked;
      if (!dropsWork(wholeTreeOf(tree, answer))) return checked;
      const examination = { ...answer.examination, dropsWork: true } as const;
      return { ...checked, answer: { ...answer, examination } };
    },
  };
}

/** What a voter must know of a revision. @param onlyChecks it judges only the correction. */
export function revisionSections(
  revision: Revision,
  patch: Solution,
  onlyChecks: boolean,
  context: UnitContext,
): readonly Section[] {
  const before = wholeTreeOf(context.tree, startOf(revision, context).version);
  return [
    ["the patch", !onlyChecks && revision.won ? "" : patchText(before, "", context)],
    ...causeSections(revision, context),
    correctionSection(before, patch, context.tree),
  ];
}

/** Earlier voters have seen the patch's tests, and the results that it had then. */
export function withoutApprovedFacts(patch: Solution, { won }: Revision): Solution {
  const { suite, examination } = patch;
  if (!examination) return patch;
  const changed = examination.comparison.changed.filter(
    ({ input, after }) => !won?.changed.some((one) => one.input === input && one.after === after),
  );
  const comparison = { ...examination.comparison, changed, unreached: [] };
  return {
    ...patch,
    ...(suite && { suite: { ...suite, diff: "" } }),
    examination: { ...examination, comparison },
  };
}
