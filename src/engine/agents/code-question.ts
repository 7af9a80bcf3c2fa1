// What an author of code is asked and shown: the issue, its unit, the code, and what earlier work
// of its own or earlier failures have taught.
import { ownsPath, pathsOf, type Unit } from "../../core/brief/brief.ts";
import { fileAt, type Sources } from "../../core/context/file.ts";
import { parseRef, rangesOf } from "../../core/context/parts.ts";
import { repositoryOverview } from "../../core/context/overview-for-brief.ts";
import type { TaskOf } from "../../core/election/election.ts";
import { mentionsWorkflows } from "../../core/patch/workflow-and-generated-files.ts";
import { askCode, type Instruction } from "../../core/prompts/code.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { readsIssue, solvesWholeIssue, withIssueAsPlan } from "../../core/run/early-solutions.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Tree } from "../../core/tree.ts";
import {
  documentationInstructions,
  withNamedDocuments,
} from "../../features/conventions/engine.ts";
import { isAmendment } from "../../features/final-pull-request/run/begin.ts";
import { importSection, settingsSection } from "../../features/new-project/prompts.ts";
import { proofSection, refsWithTheorems, withProverChecks } from "../../features/proofs/engine.ts";
import { testDuties } from "../../features/specification/run.ts";
import { dutySections } from "../../features/whole-program/engine/checks.ts";
import {
  codeCharsFor,
  codeOf,
  evidenceSections,
  isLargeUnit,
  issueOf,
  issueWithMaterial,
  overviewChars,
  searchesItself,
  unitSections,
  unitWithRequirements,
  type AgentContext,
  type UnitContext,
} from "./assignment.ts";
import { filesLimitOf } from "./patching.ts";
import { checksSectionOf } from "./test-runs-in-tries.ts";
import { testSections } from "./tests.ts";

const prompts = openPrompts("src/engine/agents/code-question.yaml");

const earlySolutionCharsMax = 60_000;
/** The likeliest files, whose instructions and conventions an early solver is told. */
const likelyFilesMax = 3;

const overviewOf = (context: AgentContext, tree: Tree) =>
  context.read(tree, (sources) =>
    repositoryOverview(
      sources,
      issueWithMaterial(context.run),
      overviewChars(context, 20_000, true),
      {
        isForAuthor: true,
        hasShell: searchesItself(context),
        folder: context.run.started.project?.path,
      },
    ),
  );

/** What the author of an early solution knows, and what it is shown again when it goes on. */
export async function withoutBrief(context: AgentContext): Promise<UnitContext> {
  const { paths } = await overviewOf(context, context.tree);
  const { run, unit } = withIssueAsPlan(context.run, paths.slice(0, likelyFilesMax));
  return { ...context, run, index: 0, unit };
}

export async function codeQuestion(
  task: TaskOf<"code">,
  context: UnitContext,
): Promise<AgentQuestion> {
  const { run, unit, index, tree } = context;
  const withTests = task.withTests === true;
  const state = run.units[index];
  const earlier = state?.failed?.won ?? state?.pushedWon;
  const sections: readonly Section[] = [
    ...unitSections(context),
    importSection(run.plan),
    settingsSection(run.plan, context.tree),
    ...evidenceSections(context),
    ["the earlier change", earlier?.diff ?? ""],
    ...(await dutySections(context)),
    ["workflows", mentionsWorkflows(issueOf(run)) ? prompts("workflows") : ""],
    proofSection(context),
    withProverChecks(checksSectionOf(run), context),
    ["code", await codeFor(context, tree)],
    ...(withTests ? await testSections(context, tree) : []),
  ];
  return askCode(sections, task, {
    filesMax: filesLimitOf(context),
    duties: withTests ? testDuties(run, unit) : null,
    refactors: unit.duty?.kind === "refactoring",
    readsIssue: readsIssue(run, index),
    request: solvesWholeIssue(run, index) ? issueOf(run) : `${unit.title} ${unit.does}`,
    instructions: [
      ...documentationInstructions(context),
      ...(earlier ? [{ rule: prompts("startOver") }] : ownEarlySolution(task, context)),
    ],
  });
}

/** The code that the brief names, or without a brief what the issue's words lead to. */
async function codeFor(context: UnitContext, tree: Tree): Promise<string> {
  const { run, unit, index } = context;
  if (run.units[index] === undefined) return (await overviewOf(context, tree)).text;
  const wanted = !isLargeUnit(unit) ? 20_000 : searchesItself(context) ? 32_000 : 62_000;
  const named = refsWithTheorems(withNamedDocuments(unit, context.tree), context);
  return context.read(tree, (sources) => {
    const refs = solvesWholeIssue(run, index)
      ? { files: existingOf(named.files, sources), context: existingOf(named.context, sources) }
      : named;
    return codeOf(refs, sources, unitWithRequirements(context), codeCharsFor(context, wanted));
  });
}

/** Which files and symbols to create is the brief's design. A new symbol leaves only its file. */
const existingOf = (refs: readonly string[], sources: Sources): readonly string[] =>
  refs.flatMap((written) => {
    const ref = parseRef(written, sources.tree);
    const file = ref && fileAt(ref.path, sources);
    if (!file) return [];
    return rangesOf(file, ref).length > 0 ? written : ref.path;
  });

/** A file's changed mode is a part of its own, before its changed lines. */
const partStart = /\n(?=diff --git |--- (?:a\/|\/dev\/null).*\n\+\+\+ )/u;

const pathInDiff = (part: string): string =>
  /^(?:diff --git .* b|--- a|\+\+\+ b)\/(.*)/mu.exec(part)?.[1] ?? "";

/**
 * The units to which a file of an early solution belongs. Its author chose new files without the
 * plan, so one that no unit names goes to those that work in its folder, or else to the first.
 */
function unitsFor(path: string, units: readonly Unit[]): readonly Unit[] {
  const naming = units.filter((one) => ownsPath(pathsOf(one), path));
  if (naming.length > 0) return naming;
  const near = units.filter((one) => pathsOf(one).map(folderOf).includes(folderOf(path)));
  return near.length > 0 ? near : units.slice(0, 1);
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);

/**
 * The early solution with this solver's number, as far as it concerns the unit. No solver sees
 * another's, so votes stay independent.
 */
export function ownEarlySolution(
  task: TaskOf<"code">,
  { run, unit, index }: UnitContext,
): readonly Instruction[] {
  // An amendment changes code that has replaced the early solution.
  const isFirstWork = !unit.duty && !isAmendment(run, index);
  const { diff = "" } = (isFirstWork && run.drafts?.[task.n]) || {};
  const concerns = (part: string): boolean =>
    unitsFor(pathInDiff(part), run.plan.units).some(({ id }) => id === unit.id);
  const own = diff.split(partStart).filter(concerns).join("\n");
  if (own === "") return [];
  const section = ["your draft", clipText(own, earlySolutionCharsMax)] as const;
  return [{ rule: prompts("earlySolution"), section }];
}
