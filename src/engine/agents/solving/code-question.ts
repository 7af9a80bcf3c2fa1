// What an author of code is asked and shown: the issue, its unit, the code, and what earlier work
// of its own or earlier failures have taught.
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { centralFilesText } from "../../../core/context/central-files.ts";
import { codeExcerpts } from "../../../core/context/excerpts-for-solutions.ts";
import { fileAt, type Sources } from "../../../core/context/file.ts";
import { parseRef, rangesOf } from "../../../core/context/parts.ts";
import { repositoryOverview } from "../../../core/context/overview-for-brief.ts";
import type { TaskOf } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { askCode } from "../../../core/prompts/code.ts";
import type { AgentQuestion, Section } from "../../../core/prompts/question.ts";
import {
  readsIssue,
  solvesWholeIssue,
  withIssueAsPlan,
} from "../../../core/run/early-solutions.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import type { Tree } from "../../../core/tree.ts";
import { documentationInstructions, withNamedDocuments } from "../../tree/conventions.ts";
import { choosesLayout } from "../../../features/layout/engine.ts";
import { designRule } from "../../../features/layout/prompts.ts";
import { importSection, settingsSection } from "../../../features/new-project/prompts.ts";
import {
  proofSection,
  refsWithTheorems,
  withProverChecks,
} from "../../../features/proofs/engine.ts";
import { testDuties } from "../../../features/specification/run.ts";
import { isInFolder } from "../../../languages/manifests.ts";
import {
  codeCharsFor,
  evidenceSections,
  isLargeUnit,
  issueOf,
  searchWordsOf,
  overviewChars,
  searchesItself,
  unitSections,
  unitWithRequirements,
  type AgentContext,
  type UnitContext,
} from "../assignment.ts";
import { filesLimitOf } from "../patching.ts";
import { ownEarlySolution } from "./reuse-early-solution.ts";
import { checksSectionOf } from "./test-runs-in-tries.ts";
import { testSections } from "./tests.ts";

const prompts = openPrompts("src/engine/agents/solving/code-question.yaml");

/** The project's likeliest files, whose instructions and conventions an early solver is told. */
const likelyFilesMax = 3;

const overviewOf = (context: AgentContext, tree: Tree) =>
  context.read(tree, (sources) =>
    repositoryOverview(sources, searchWordsOf(context.run), overviewChars(context, 20_000, true), {
      isForAuthor: true,
      hasShell: searchesItself(context),
      folder: context.run.started.project?.path,
    }),
  );

/** What the author of an early solution knows, and what it is shown again when it goes on. */
export async function withoutBrief(context: AgentContext): Promise<UnitContext> {
  const { tree, run: whole } = context;
  const paths = whole.started.parent?.testsBlindly
    ? [...tree.keys()].filter((path) => isTestPath(path, tree))
    : (await overviewOf(context, tree)).paths;
  const folder = whole.started.project?.path ?? "";
  const own = paths.filter((path) => isInFolder(folder, path));
  const { run, unit } = withIssueAsPlan(whole, own.slice(0, likelyFilesMax));
  return { ...context, run, index: 0, unit };
}

/** @param start the edits that are in the author's workspace already. */
export async function codeQuestion(
  task: TaskOf<"code">,
  context: UnitContext,
  start: readonly Edit[],
): Promise<AgentQuestion> {
  const { run, unit, index } = context;
  const tree = start[0] ? treeAfterEdits(context.tree, start) : context.tree;
  const withTests = task.withTests === true;
  const state = run.units[index];
  const earlier = state?.failed?.won ?? state?.pushedWon;
  const code = await codeFor(context, tree);
  const sections: readonly Section[] = [
    ...unitSections(context),
    importSection(run.plan),
    settingsSection(run.plan, context.tree),
    ...evidenceSections(context),
    ["the earlier change", earlier?.diff ?? ""],
    proofSection(context),
    withProverChecks(checksSectionOf(run), context),
    ["code", code],
    ["small files that this code builds on", await centralFilesFor(context, tree, code)],
    ...(withTests ? await testSections(context, tree) : []),
  ];
  return askCode(sections, task, {
    filesMax: filesLimitOf(context),
    duties: withTests ? testDuties(run, unit) : null,
    refactors: unit.duty?.kind === "refactoring",
    readsIssue: readsIssue(run, index),
    request: solvesWholeIssue(run, index) ? issueOf(run) : `${unit.title} ${unit.does}`,
    instructions: [
      ...(choosesLayout(context) ? [designRule("solver")] : []),
      ...documentationInstructions(context),
      ...(earlier
        ? [{ rule: start[0] ? prompts("reviewed") : prompts("startOver") }]
        : ownEarlySolution(task, context)),
    ],
  });
}

/** The code that the brief names, or without a brief what the issue's words lead to. */
async function codeFor(context: UnitContext, tree: Tree): Promise<string> {
  const { run, unit, index } = context;
  if (run.units[index] === undefined) return (await overviewOf(context, tree)).text;
  const readsOn = isLargeUnit(unit) && searchesItself(context);
  const chars = codeCharsFor(context, readsOn ? 32_000 : isLargeUnit(unit) ? 62_000 : 20_000);
  const words = unitWithRequirements(context);
  const named = refsWithTheorems(withNamedDocuments(unit, context.tree), context);
  return context.read(tree, (sources) => {
    const refs = solvesWholeIssue(run, index)
      ? { files: existingOf(named.files, sources), context: existingOf(named.context, sources) }
      : named;
    return codeExcerpts(refs.files, sources, words, chars, refs.context, readsOn);
  });
}

const centralCharsMax = 12_000;

/** A later issue of a backlog must fit the code of earlier ones, which it could not name. */
async function centralFilesFor(context: UnitContext, tree: Tree, shown: string): Promise<string> {
  if (!context.earlier?.length) return "";
  const { paths } = await overviewOf(context, tree);
  const charsMax = Math.min(centralCharsMax, context.room / 8);
  return context.read(tree, (sources) => centralFilesText(sources, paths, shown, charsMax));
}

/** Which files and symbols to create is the brief's design. A new symbol leaves only its file. */
const existingOf = (refs: readonly string[], sources: Sources): readonly string[] =>
  refs.flatMap((written) => {
    const ref = parseRef(written, sources.tree);
    const file = ref && fileAt(ref.path, sources);
    if (!file) return [];
    return rangesOf(file, ref).length > 0 ? written : ref.path;
  });
