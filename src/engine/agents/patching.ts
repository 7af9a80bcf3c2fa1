// Answers that are edits: read, applied and checked for red flags before they are tried.
import { stemOf } from "../../core/context/file.ts";
import { exemptFiles, filesMaxOf, codePathsOf, pathsOf } from "../../core/brief/brief.ts";
import { unitText } from "../../core/brief/text.ts";
import { switchesOf, unitLinesMax } from "../../core/config/settings.ts";
import { lintWarning, type Answer, type Patch } from "../../core/election/election.ts";
import { withheldFlag } from "../../core/election/solutions.ts";
import { digest, without } from "../../core/kernel.ts";
import {
  applyEdits,
  movesIn,
  movesText,
  treeAfterEdits,
  withMoves,
} from "../../core/patch/apply.ts";
import { editsBetween } from "../../core/patch/between.ts";
import { changedLines, diffOf, exactDiffOf } from "../../core/patch/diff.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { readEdits } from "../../core/patch/format.ts";
import { copiedIn, type CopiedFile, type Generation } from "../../core/patch/generated-files.ts";
import { voteKey } from "../../core/patch/vote-key.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import {
  flaggedField,
  linesText,
  type ProposedChange,
  type RaisedFlag,
} from "../../core/red-flags/flag.ts";
import { flagWithGenerated } from "../../core/red-flags/raise.ts";
import { redFlags as allFlags } from "../../core/red-flags/table.ts";
import {
  isBuildFile,
  isProtectedPath,
  isSnapshot,
  isTestPath,
} from "../../core/red-flags/test-and-protected-paths.ts";
import { isUnwritten, isVendoredFile, manifest } from "../../core/red-flags/whole-files.ts";
import { solvesWholeIssue } from "../../core/run/early-solutions.ts";
import { isGated } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { requirementsOf } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { textAt, withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import { belongsToOthers } from "../../features/child-runs/run/parallel-parts.ts";
import { isDocumentation } from "../../core/conventions/model/documentation.ts";
import {
  lockEdits,
  refuseLockfileEdit,
  withoutLockfileTexts,
} from "../../features/dependency-changes/engine.ts";
import { standInsFor } from "../../features/dependency-changes/model.ts";
import { applyStyle, formattersOf, type StyleResult } from "../../features/formatting/model.ts";
import {
  nothingGenerated,
  regenerateEdits,
  showGenerated,
  withGeneratedTests,
} from "../../features/generated-files/engine.ts";
import { accountedFor, regeneratedIn } from "../../features/generated-files/model.ts";
import { preparedFiles, wasNamed } from "../../features/new-packages/run.ts";
import { proversOf } from "../../features/proofs/model/provers.ts";
import { proofRulesOf } from "../../features/proofs/model/verdict.ts";
import { unitSpecText } from "../../features/specification/run.ts";
import { mayAppendTo, specOf } from "../../features/specification/state.ts";
import { findCopies } from "../../features/third-party-files/engine.ts";
import { speaksOf } from "../../features/withheld-patches/model.ts";
import { isLeftToPerson } from "../../features/withheld-patches/run.ts";
import { changesBetween } from "../tree/merge.ts";
import { withoutPrepared } from "../tree/trees.ts";
import { allEnded, requireRan } from "../verification/sandbox.ts";
import {
  isRevision,
  issueWithMaterial,
  owesNewBehaviour,
  unitWithRequirements,
  type AgentAssignment,
  type UnitContext,
} from "./assignment.ts";
import { refuseMalformed, type CheckedAnswer } from "./conversation.ts";
import { diffCharsMax } from "./examining/version-diffs.ts";
import { readNames } from "./solving/outdated-tests.ts";
import { openDraft, unappliedText, type AgentDraft } from "./workspace.ts";

const prompts = openPrompts("src/engine/agents/patching.yaml");

const unchangedProblem =
  "the edits leave every file as it is (to make one executable, write `@@ path mode 755`)";

/** Spoils an answer that is sent back before its try, which `ANSWER as it is` still gets. */
export const untriedFlag = "untried";

/** An answer that failed its try. @param offer when the agent may let it stand as it is. */
export function failTry(answer: Answer, problem: string, offer?: string): CheckedAnswer {
  const further = prompts("furtherEdits");
  const next = offer ? `${further} ${offer}, reply \`ANSWER as it is\`.` : further;
  return { answer, feedback: { problem, next } };
}

/** The same where tests ran, whose failure may be chance. */
export function failTestRun(answer: Answer, problem: string, offer?: string): CheckedAnswer {
  const next = `${failTry(answer, problem, offer).feedback?.next} ${prompts("runAgain")}`;
  return { answer, feedback: { problem, next } };
}

/** What an author may edit. */
type Writes = "code" | "tests" | "both";

/** @param tests the other half of an answer that has both; `patch` is then its code. */
type Attempt = (patch: Patch, tests?: Patch, isPostponed?: boolean) => Promise<CheckedAnswer>;

/** Whether the try of this code and its tests is left for later, and with it the linters. */
type Postpones = (code: Patch) => boolean;

interface FlaggingContext extends UnitContext {
  /** The change that the author repairs or revises. Its size is not the author's. */
  readonly start: readonly Edit[];
  /** The protected files that the plan lacks, and that the author says must change. */
  readonly needed: readonly string[];
  /** The answer's other half. Code must not special-case its tests, and those may import it. */
  readonly beside?: readonly Edit[];
  /** The files of that half which generators wrote. */
  readonly generated?: readonly Path[];
}

/** The files that the plan names, and those that this author or an earlier one has needed. */
const plannedPaths = ({ unit, start, needed }: FlaggingContext): readonly string[] => [
  ...pathsOf(unit),
  ...(unit.packages ?? []).map(({ manifest }) => manifest),
  ...needed,
  ...start.flatMap(({ path }) => (isProtectedPath(path) ? path : [])),
];

/** An early solver has no plan yet, so its edits are held against that later. */
function isUnplanned(context: FlaggingContext, path: Path): boolean {
  const { run, index, tree } = context;
  if (!isProtectedPath(path, tree) || run.units[index] === undefined) return false;
  const isChosen = isBuildFile(path) && solvesWholeIssue(run, index);
  return !isChosen && !plannedPaths(context).includes(path);
}

/** The red flag that any edit of the path by this author would raise, and what it is told. */
function refusalOf(context: FlaggingContext, role: Writes, path: Path) {
  const { tree, run, unit, index } = context;
  const cause = `${path} is not yours to change.`;
  // A README that is the specification may grow at its end, which is checked apart.
  const isSpec = specOf(run)?.paths.includes(path) && !mayAppendTo(run, unit, path);
  if (isSpec || isLeftToPerson(run, path) || belongsToOthers(run, path, index))
    return { flag: "protected", cause };
  if (isUnplanned(context, path))
    return { flag: "protected", cause: prompts("unplanned", { path }) };
  const isOwn = role === "both" || isTestPath(path, tree) === (role === "tests");
  return isOwn ? null : { flag: "test-touched", cause };
}

/** A stray edit of such a file is only refused, so that it leaves no pull request incomplete. */
function withheldBy(draft: AgentDraft, context: FlaggingContext): string | null {
  const { run, unit } = context;
  const isCalledFor = (path: Path) =>
    plannedPaths(context).includes(path) ||
    speaksOf(`${issueWithMaterial(run)}\n${unitText(unit)}`, path);
  return draft.withheld((path) => isLeftToPerson(run, path) && isCalledFor(path));
}

/** The answer where the plan has nothing but such files, so that there is nothing to try. */
function answerOfPatchAlone(draft: AgentDraft, context: FlaggingContext): CheckedAnswer | null {
  const [paths, patch] = [codePathsOf(context.unit), withheldBy(draft, context)];
  const isAll = paths.length > 0 && paths.every((path) => isLeftToPerson(context.run, path));
  if (!isAll || !patch || isRevision(context) || draft.edits()[0]) return null;
  const cause = `Quorum may not push ${paths.join(", ")}, and nothing else has to change`;
  return { answer: { ...spoilSample(withheldFlag, cause), draft: patch, isRefused: true } };
}

/** An upgrade may need no more than the manifest that Quorum has prepared. */
const mayChangeNothing = (context: UnitContext): boolean =>
  isRevision(context) || preparedFiles(context.run, context.index).length > 0;

/** A prepared manifest needs a review if the plan says so, or if nobody has seen its packages. */
function preparedFlags({ run, index, unit }: UnitContext): readonly string[] {
  const isPlanned = preparedFiles(run, index).some(({ path }) => pathsOf(unit).includes(path));
  const isUnseen = !isGated(run) && unit.packages?.some((one) => wasNamed(run, one));
  return isPlanned || isUnseen ? [manifest.id] : [];
}

const neededLine = /^[-*` ]{0,4}needs file:(.*)\n?/gimu;

function refuseChangedSpec({ run, unit, tree }: UnitContext, after: Tree, path: Path) {
  if (!mayAppendTo(run, unit, path)) return null;
  const isKept = textAt(after, path)?.startsWith(textAt(tree, path)?.trimEnd() ?? "");
  return isKept ? null : `${path} is the specification, so only add to its end.`;
}

/**
 * The parts of an assignment whose answer is edits.
 * @param start edits that are applied before the agent's own.
 * @param attempt tries a patch that applies and carries no spoiling red flag.
 * @param knownFlags the red flags that an earlier agent has been told, and has kept.
 */
export function openPatching(
  given: UnitContext,
  role: Writes,
  start: readonly Edit[],
  attempt: Attempt,
  postpones: Postpones = () => false,
  knownFlags: readonly string[] = [],
): Required<Pick<AgentAssignment, "tree" | "check" | "draft" | "memory">> {
  const [{ tree, run }, needs] = [given, { paths: [] as readonly string[] }];
  const context = () => ({ ...given, start, needed: needs.paths });
  const forbidden = (path: Path, after?: Tree) =>
    refuseLockfileEdit(given, after, path) ??
    refusalOf(context(), role, path)?.cause ??
    refuseChangedSpec(given, after ?? tree, path);
  const draft = openDraft(treeAfterEdits(tree, start), forbidden);
  const attemptWith: Attempt = async (patch, tests, isPostponed) => {
    const withheld = withheldBy(draft, context());
    const checked = await attempt({ ...patch, ...(withheld && { withheld }) }, tests, isPostponed);
    const hasFailed = checked.answer.kind === "spoiled" && checked.answer.flag === "check";
    return hasFailed ? withLastTry(checked, patch, tests) : checked;
  };
  const latest = { tried: null as Answer | null, toolUses: 0 };
  return {
    draft,
    memory: { draft: draft.memory, latest, needs },
    tree: () => draft.tree(),
    async check({ body: whole, mode }) {
      const { paths, body } = readNeededFiles(whole, needs.paths);
      needs.paths = [...needs.paths, ...paths];
      const hasNewWork = draft.toolUses() > latest.toolUses;
      const hasEdits = draft.edits().length + start.length > 0;
      const stands = mode === "as it is" && (hasEdits || mayChangeNothing(given));
      if (stands && latest.tried !== null && !hasNewWork) return { answer: latest.tried };
      const read = readEdits(body, draft.tree());
      if (!read.ok) return refuseMalformed(read.error);
      const alone = read.value.length === 0 && answerOfPatchAlone(draft, context());
      if (alone) return alone;
      if (read.value.length === 0 && paths.some((path) => !isLeftToPerson(run, path)))
        return askForEdits(paths);
      const repeats = mode === "again" && hasEdits;
      if (repeats) given.sandbox?.forget("changes");
      if (read.value.length === 0 && !stands && !repeats && !hasNewWork)
        return refuseMalformed("The reply holds no edit.");
      if (mode === "anew" && read.value.length > 0) draft.clear();
      [latest.tried, latest.toolUses] = [null, draft.toolUses()];
      const fresh = withoutLockfileTexts(given, draft.tree(), read.value);
      const touched = [...draft.edits(), ...fresh];
      const errors = [...new Set([...draft.dropForbidden(), ...draft.apply(fresh)])];
      if (errors.length > 0) {
        const [flag] = touched.flatMap(({ path }) => refusalOf(context(), role, path)?.flag ?? []);
        return (
          answerOfPatchAlone(draft, context()) ?? refuseUnapplied(errors, flag, draft, context())
        );
      }
      const edits = [...start, ...draft.solution(issueWithMaterial(run), plannedPaths(context()))];
      const checked = await tryEdits(context(), role, edits, attemptWith, postpones);
      const isUntried = checked.answer.kind === "spoiled" && checked.answer.flag === untriedFlag;
      latest.tried = isUntried ? null : checked.answer;
      return stands ? checked : withFlagsTold(checked, knownFlags);
    },
  };
}

/** @returns the files that an answer's lines `needs file:` add to the known ones, and the rest. */
function readNeededFiles(text: string, known: readonly string[]) {
  const { names, rest: body } = readNames(text, neededLine);
  const paths = names.flatMap(
    (line) => /^[`* ]*([^\s,`]+?)[.:]?(?:[\s,`]|$)/u.exec(line)?.[1] ?? [],
  );
  return { paths: without(paths, known), body };
}

const askForEdits = (paths: readonly string[]): CheckedAnswer => ({
  answer: spoilSample(untriedFlag, "it names a file that it needs, and does not edit it"),
  feedback: { problem: `You may now change ${paths.join(", ")}.`, next: prompts("furtherEdits") },
});

/**
 * A spoiled answer may still be the best that the run gets, so its edits are kept.
 * @param patch no red flag may have spoiled it, nor `tests`, because both may be pushed.
 */
function withLastTry(checked: CheckedAnswer, patch: Patch, tests?: Patch): CheckedAnswer {
  const { answer } = checked;
  if (answer.kind !== "spoiled") return checked;
  const flags = [...new Set([...patch.flags, ...(tests?.flags ?? [])])];
  const lastTry = { code: patch.edits, tests: tests?.edits ?? [], flags, fault: answer.cause };
  return { ...checked, answer: { ...answer, lastTry } };
}

/** @param flag the red flag of a path that is not the agent's, if that is a cause. */
function refuseUnapplied(
  errors: readonly string[],
  flag: string | undefined,
  draft: AgentDraft,
  context: FlaggingContext,
) {
  const [withheld, hasEdits] = [withheldBy(draft, context), draft.edits().length > 0];
  const answer = spoilSample(flag ?? "format", errors[0]?.split("\n", 1)[0] ?? "");
  return failTry(
    { ...answer, ...(withheld && { draft: withheld }) },
    unappliedText(errors, hasEdits),
    flag && hasEdits ? "If the rest is complete" : undefined,
  );
}

/** A snapshot that a generator writes belongs to the code, whoever else has edited it. */
const withoutGenerated = (tests: readonly Edit[], generated: readonly string[]) =>
  tests.filter(({ path }) => !generated.includes(path));

/** Code and tests of one answer are flagged apart, as if each had its own author. */
async function tryEdits(
  context: FlaggingContext,
  role: Writes,
  edits: readonly Edit[],
  attempt: Attempt,
  postpones: Postpones,
): Promise<CheckedAnswer> {
  const isTest = (path: string): boolean => role === "both" && isTestPath(path, context.tree);
  const { main, tests } = splitEdits(context.tree, edits, isTest);
  if (
    main.length === 0 &&
    tests.length > 0 &&
    owesNewBehaviour(context) &&
    !context.unit.generate &&
    !context.unit.mayFixCode
  ) {
    const cause = "the edits change only tests, and the unit needs its code too";
    return failTry(spoilSample("format", cause), cause);
  }
  const mainRole = role === "tests" ? role : "code";
  const coding = { ...context, beside: tests };
  const patch = await patchOf(coding, mainRole, main);
  if ("answer" in patch) return patch;
  const written = withoutGenerated(tests, regeneratedIn(patch.generation));
  const own = { context: coding, role: mainRole, patch } as const;
  if (written.length === 0) {
    const style = await findStyle(own, undefined, false);
    return tryStyled(await withStyle(own, style), (styled) => attempt(styled));
  }
  const testing = { ...context, beside: patch.edits, generated: regeneratedIn(patch.generation) };
  const suite = await patchOf(testing, "tests", written);
  if ("answer" in suite) return patch.edits.length > 0 ? withLastTry(suite, patch) : suite;
  const isPostponed = postpones(patch);
  const style = await findStyle(own, suite, isPostponed);
  const ofTests = { context: testing, role: "tests", patch: suite } as const;
  const [styledCode, styledTests] = await allEnded([
    withStyle(own, style, (path) => !isTest(path)),
    withStyle(ofTests, style, isTest),
  ]);
  return tryStyled(styledCode, (code) =>
    tryStyled(styledTests, (styled) => attempt(code, styled, isPostponed)),
  );
}

/** Each half must apply alone, so a move between code and tests is a deletion and a new file. */
function splitEdits(tree: Tree, edits: readonly Edit[], isTest: (path: Path) => boolean) {
  const crosses = edits.some((one) => one.kind === "copy" && isTest(one.from) !== isTest(one.path));
  const half = (ofTests: boolean): readonly Edit[] => {
    const belongs = ({ path }: { readonly path: Path }) => isTest(path) === ofTests;
    if (!crosses) return edits.filter(belongs);
    const changes = changesBetween(tree, treeAfterEdits(tree, edits)).filter(belongs);
    return editsBetween(tree, withChanges(tree, changes));
  };
  return { main: half(false), tests: half(true) };
}

/**
 * Tells the author the red flags that it may be able to avoid: one more reply costs less than a
 * person's review. The answer counts in any case.
 */
function withFlagsTold(checked: CheckedAnswer, known: readonly string[]): CheckedAnswer {
  const { answer, feedback } = checked;
  if (feedback || !("flags" in answer)) return checked;
  const told = allFlags.filter(({ fix }) => fix !== undefined);
  const raised = [
    answer,
    ...(answer.kind === "code" && answer.suite ? [answer.suite] : []),
  ].flatMap(({ flags, flagged }) =>
    told
      .filter(({ id }) => flags.includes(id) && !known.includes(id))
      .map(({ id, rule, fix }) => `${id}: ${rule}. ${fix}${linesText(id, flagged)}`),
  );
  if (raised.length === 0) return checked;
  return failTry(
    answer,
    `These red flags would delay the merge:\n${raised.join("\n")}`,
    "If they are mistaken, or the issue needs just that",
  );
}

/** The code or the tests of an answer. */
interface Half {
  readonly context: FlaggingContext;
  readonly role: "code" | "tests";
  readonly patch: Patch;
}

/** One job formats and lints both halves, because a linter may read the whole project each time. */
async function findStyle(
  { context, role, patch }: Half,
  tests: Patch | undefined,
  onlyFormats: boolean,
): Promise<StyleResult> {
  const { sandbox, tree: base, run } = context;
  const { style = [] } = run.baseTests.findings ?? {};
  const tools = onlyFormats ? formattersOf(style) : style;
  if (!sandbox || tools.length === 0) return { edits: [], complaints: [] };
  const edits = [...(tests?.edits ?? []), ...patch.edits];
  const after = treeAfterEdits(base, edits);
  const paths = withoutGenerated(edits, accountedFor(patch.generation))
    .map(({ path }) => path)
    .filter((path) => !isVendoredFile(path, after.get(path)));
  const draft = { base, tree: after, paths, isAhead: role === "tests" };
  const styled = (isUnbuilt: boolean) =>
    applyStyle(
      tools,
      draft,
      async (tree, command, cache) =>
        requireRan(await sandbox.command({ tree, command, isUnbuilt, cache }, 1)).output,
    );
  // The tools were probed without the build, which is often slow. It may settle a complaint.
  const quick = await styled(true);
  return quick.complaints.length > 0 && run.baseTests.findings?.test.build ? styled(false) : quick;
}

interface StyledPatch extends Pick<StyleResult, "complaints"> {
  readonly patch: Patch | CheckedAnswer;
}

/** The formatted text is what is flagged, tried and recorded. */
async function withStyle(
  { context, role, patch: written }: Half,
  style: StyleResult,
  owns = (_path: string) => true,
): Promise<StyledPatch> {
  const edits = style.edits.filter(({ path }) => owns(path));
  const complaints = style.complaints.filter(({ place }) => owns(place?.path ?? ""));
  if (edits.length === 0) return { patch: written, complaints };
  const made = regeneratedIn(written.generation);
  const { own = [], generated = [] } = Object.groupBy(written.edits, ({ path }) =>
    made.includes(path) ? "generated" : "own",
  );
  const patch = await patchOf(context, role, [...own, ...edits, ...generated]);
  const count = Math.min(own.length, written.written ?? own.length);
  return { patch: { ...patch, written: count }, complaints };
}

/** Complaints never spoil an answer. */
async function tryStyled(
  { patch, complaints }: StyledPatch,
  attempt: (patch: Patch) => Promise<CheckedAnswer>,
): Promise<CheckedAnswer> {
  if ("answer" in patch) return patch;
  if (complaints.length === 0) return attempt(patch);
  const flagged = flaggedField(
    patch.flagged,
    complaints.flatMap(({ place }) => (place ? { id: lintWarning, ...place } : [])),
  );
  const { answer, feedback } = await attempt({
    ...patch,
    warned: [...patch.warned, lintWarning],
    ...flagged,
  });
  const said = complaints.slice(0, 12).map((one) => one.said);
  const listed = clipText(said.join("\n"), 4000);
  const problem = `New complaints of the linter (lines are quoted after formatting):\n${listed}`;
  if (!feedback) return failTry(answer, problem, "If they cannot be avoided");
  return { answer, feedback: { ...feedback, problem: `${feedback.problem}\n${problem}` } };
}

/** The edits with what package managers and generators add, unless a rule spoils them. */
async function patchOf(
  context: FlaggingContext,
  role: "code" | "tests",
  written: readonly Edit[],
): Promise<Patch | CheckedAnswer> {
  const applies = applyEdits(context.tree, written);
  if (!applies.ok) return failTry(spoilSample("format", applies.error), applies.error);
  const locking = await lockEdits(context, written, context.beside);
  if (!locking.ok)
    return failTry(spoilSample("check", locking.error.split("\n", 1)[0] ?? ""), locking.error);
  const { edits, locked } = locking.value;
  const withLocked = (known?: Generation) =>
    locked[0] ? { ...nothingGenerated, ...known, locked } : known;
  const { beside = [], generated, unit } = context;
  if (role === "tests" && !unit.onlyTests) {
    const generation = withLocked();
    const all = await withGeneratedTests(context, beside, edits, generated);
    return flagEdits(context, role, { edits: all, ...(generation && { generation }) });
  }
  const made = await regenerateEdits(context, edits);
  if (!made.ok) return failTry(made.error.answer, made.error.problem);
  const generation = withLocked(made.value.generation);
  const own = applies.value.filter(({ path }) => !regeneratedIn(generation).includes(path));
  const flagWith = (copied: readonly CopiedFile[]) =>
    flagEdits(context, role, {
      ...made.value,
      ...(generation && { generation }),
      ...(copied[0] && { generation: { ...nothingGenerated, ...generation, copied } }),
    });
  const copied = await findCopies(context, own);
  const patch = flagWith(copied);
  // A short copy looks like our own code, and must not be refused by the rules for that.
  const all = "answer" in patch ? await findCopies(context, own, true) : copied;
  return all.length > copied.length ? flagWith(all) : patch;
}

function byOrigin(changes: readonly Change[], generation?: Generation) {
  const [made, copied] = [new Set(regeneratedIn(generation)), new Set(copiedIn(generation))];
  return Object.groupBy(changes, ({ path }) => {
    if (generation?.locked?.includes(path)) return "locked";
    return copied.has(path) ? "copies" : made.has(path) ? "made" : "changes";
  });
}

function flagEdits(
  context: FlaggingContext,
  role: "code" | "tests",
  given: Pick<Patch, "edits" | "written" | "generation">,
): Patch | CheckedAnswer {
  const { edits, generation } = given;
  const { tree, syntax, unit, run } = context;
  const applied = applyEdits(tree, edits);
  if (!applied.ok) return failTry(spoilSample("format", applied.error), applied.error);
  const { changes = [], made = [], copies = [], locked = [] } = byOrigin(applied.value, generation);
  const moves = movesIn(edits, tree, withChanges(tree, changes));
  const { conventions } = run.started;
  const code = changes.filter(({ path }) => !conventions || !isDocumentation(conventions, path));
  const docs = exemptFiles(changes.length, changes.length - code.length);
  const mayBeEmpty =
    edits.length === 0 && (mayChangeNothing(context) || (unit.mayFixCode && context.beside?.[0]));
  if (applied.value.length === 0 && !mayBeEmpty) {
    return failTry(spoilSample("format", unchangedProblem), unchangedProblem);
  }
  const { byHand = [], built = [] } = Object.groupBy(changes, (one) =>
    isUnwritten(tree, one) ? "built" : "byHand",
  );
  const excess = findExcessFiles(context, byHand, moves.size + docs);
  if (excess) return failTry(spoilSample("format", excess), excess);
  const moved = withMoves(tree, moves);
  const ownDiff = movesText(moves) + diffOf(moved, byHand);
  const diff = clipText(ownDiff, diffCharsMax) + showGenerated(tree, made, built, generation);
  const lines = changedLines(moved, byHand);
  const stale = generation?.stale ?? [];
  const whole = treeAfterEdits(
    tree,
    withoutGenerated(context.beside ?? [], regeneratedIn(generation)),
  );
  const patchLinesMax = linesAllowed(context, byHand);
  const flagged = [...changes, ...standInsFor(tree, locked)];
  const change = { role, changes: flagged, moves, stale, patchLinesMax };
  const flags = flagWithGenerated(
    { ...proposedIn({ ...context, tree: whole }, change), base: tree },
    made,
    copies,
  );
  const spoiled = refuseFlagged(flags, withoutPrepared(tree), withChanges(whole, applied.value));
  if (spoiled) return spoiled;
  const ids = (shown: boolean) =>
    flags.filter((f) => (f.severity === "warn") === shown).map((f) => f.id);
  // The vote key leaves comments out; where they are what is asked for, each text counts for
  // itself.
  const read =
    unit.tests.length === 0 ||
    isRevision(context) ||
    requirementsOf(run, context.index).some((one) => one.read);
  const key = read
    ? digest(JSON.stringify(changes))
    : voteKey(tree, docs > 0 ? code : changes, syntax);
  return {
    key: copies[0] ? digest(key + JSON.stringify(generation?.copied)) : key,
    ...given,
    diff,
    lines,
    flags: [...new Set([...ids(false), ...(role === "code" ? preparedFlags(context) : [])])],
    warned: ids(true),
    ...flaggedField(...flags.map((one) => one.lines)),
  };
}

/** No branch gets what a red flag refuses, so the answer keeps all its work as a patch. */
function refuseFlagged(raised: readonly RaisedFlag[], base: Tree, after: Tree) {
  const flags = raised.filter(({ severity }) => severity === "spoil");
  if (!flags[0]) return null;
  const { id, detail } = flags[0];
  const secret = flags.flatMap((one) => (one.id === "secret" ? (one.lines ?? []) : []));
  const shown = changesBetween(base, after).filter(({ path }) =>
    secret.every((line) => line.path !== path),
  );
  const answer = spoilSample(id, `the red flag ${id} was raised: ${detail}`);
  return failTry(
    { ...answer, draft: exactDiffOf(base, shown), isRefused: true },
    flags.map((one) => `${one.id}: ${one.detail}${linesText(one.id, one.lines)}`).join("\n"),
  );
}

/** How many files an author may change; null unless the repository has set a limit. */
export function filesLimitOf({ run, unit }: UnitContext): number | null {
  const { filesPerUnitMax } = run.started.config.limits;
  return filesPerUnitMax === undefined ? null : filesMaxOf(unit, filesPerUnitMax);
}

/** @param exempt how many of the changes are free. @returns the problem, if there is one. */
function findExcessFiles(context: FlaggingContext, changes: readonly Change[], exempt: number) {
  const inherited = new Set(context.start.map(({ path }) => path));
  const files = changes.filter(({ path }) => !isSnapshot(path) && !inherited.has(path)).length;
  const filesMax = filesLimitOf(context);
  if (filesMax === null || files - exempt <= filesMax) return null;
  return `the edits change ${files} files, not 1 to ${filesMax}`;
}

/** The lines of a repaired change are free, unless it was too large itself. */
function linesAllowed({ run, tree, start }: FlaggingContext, changes: readonly Change[]): number {
  const linesMax = unitLinesMax(run.started.config);
  const started = treeAfterEdits(tree, start);
  const paths = new Set(changes.map(({ path }) => path));
  const inherited = changedLines(
    withMoves(tree, movesIn(start, tree, started)),
    changesBetween(tree, started).filter(({ path }) => paths.has(path)),
  );
  return inherited > linesMax ? linesMax : linesMax + inherited;
}

/** A change as the red flags see it. */
function proposedIn(
  context: FlaggingContext,
  change: Pick<ProposedChange, "role" | "changes" | "moves" | "stale" | "patchLinesMax">,
): ProposedChange {
  const { tree, syntax, unit, run, backlog } = context;
  const isNewProject = run.baseTests.withoutCode !== undefined;
  // Tests may import the files that the unit has yet to create.
  const paths = specOf(run) || isNewProject ? unit.files : [];
  const switches = {
    // A parser can be wrong, so it has the last word only where no compiler or test can run.
    ...(context.sandbox === null && { syntax: "spoil" as const }),
    ...switchesOf(run.started.config),
  };
  const issue = issueWithMaterial(run);
  const planned = [...paths, ...paths.map(stemOf)].join(" ");
  const unreleased = [
    ...(isNewProject ? codePathsOf(unit) : []),
    ...change.changes.flatMap(({ path }) => (backlog && !backlog.base?.has(path) ? path : [])),
  ];
  return {
    ...change,
    before: tree,
    syntax,
    task: unitText(unit),
    issue,
    words: `${issue}\n${unitWithRequirements(context)}\n${planned}\n${unitSpecText(run, unit)}`,
    outdated: unit.outdated,
    folder: run.started.project?.path,
    provers: proversOf(run.started.config).map(proofRulesOf),
    switches,
    planned: plannedPaths(context),
    choosesBuildFiles: solvesWholeIssue(run, context.index),
    testCommand: commandsOf(run).test,
    // Nobody calls what the base branch lacks, but the repository's own severity applies.
    unreleased: run.started.config.redFlags["api-broken"] ? [] : unreleased,
  };
}
