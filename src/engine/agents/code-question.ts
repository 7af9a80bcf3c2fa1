// What an author of code is asked and shown: the issue, its unit, the code, and what earlier work
// of its own or earlier failures have taught.
import { pathsOf } from "../../core/brief/brief.ts";
import { parseRef } from "../../core/context/parts.ts";
import { repositoryOverview } from "../../core/context/overview-for-brief.ts";
import type { TaskOf } from "../../core/election/election.ts";
import { moveForm } from "../../core/patch/apply.ts";
import { mentionsWorkflows } from "../../core/patch/workflow-and-generated-files.ts";
import { askCode } from "../../core/prompts/code.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { readsIssue, solvesWholeIssue, withIssueAsPlan } from "../../core/run/drafts.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Tree } from "../../core/tree.ts";
import { withDocumentation, withNamedDocuments } from "../../features/conventions/engine.ts";
import { importSection, settingsSection } from "../../features/new-project/prompts.ts";
import { proofSection, refsWithTheorems } from "../../features/proofs/engine.ts";
import { testDuties } from "../../features/specification/run.ts";
import { dutySections } from "../../features/whole-program/engine/checks.ts";
import {
  codeCharsFor,
  codeOf,
  evidenceSections,
  isLargeUnit,
  issueOf,
  issueWithMaterial,
  searchesItself,
  unitSections,
  unitWithRequirements,
  type AgentContext,
  type UnitContext,
} from "./assignment.ts";
import { filesLimitOf } from "./patching.ts";
import { checksSectionOf } from "./test-runs-in-tries.ts";
import { testSections } from "./tests.ts";

const prompts = openPrompts("src/engine/agents/code.yaml");

const draftCharsMax = 60_000;
/** The likeliest files, whose instructions and conventions the author of a draft is told. */
const likelyFilesMax = 3;

const overviewOf = (context: AgentContext, tree: Tree) =>
  context.read(tree, (sources) =>
    repositoryOverview(sources, issueWithMaterial(context.run), codeCharsFor(context, 20_000), {
      folder: context.run.started.project?.path,
    }),
  );

/** What the author of a draft knows, and what it is shown again when it goes on. */
export async function withoutBrief(context: AgentContext): Promise<UnitContext> {
  const { paths } = await overviewOf(context, context.tree);
  const { run, unit } = withIssueAsPlan(context.run, paths.slice(0, likelyFilesMax));
  return { ...context, run, index: 0, unit };
}

/**
 * @param tree with the edits that the author starts from.
 * @param isEdited whether there are any.
 */
export async function codeQuestion(
  task: TaskOf<"code" | "repair">,
  context: UnitContext,
  { tree, isEdited }: { readonly tree: Tree; readonly isEdited: boolean },
): Promise<AgentQuestion> {
  const { run, unit, index } = context;
  const withTests = task.role === "code" && task.withTests === true;
  const state = run.units[index];
  const red = state?.ciLog ? (state.pushedWon?.diff ?? "") : "";
  const { attempt, diff = "" } = (task.role === "code" && state?.missed) || {};
  const missed = attempt === state?.attempt ? diff : "";
  const sections: readonly Section[] = [
    ...unitSections(context),
    importSection(run.plan),
    settingsSection(run.plan, context.tree),
    ...evidenceSections(context),
    ["the change that CI ran on", red],
    ["the change that failed", missed],
    ...(await dutySections(context)),
    ["workflows", mentionsWorkflows(issueOf(run)) ? prompts("workflows") : ""],
    proofSection(context),
    checksSectionOf(run),
    ["code", await codeFor(context, tree)],
    ...(withTests ? await testSections(context, tree) : []),
  ];
  const terms = {
    filesMax: filesLimitOf(context),
    duties: withTests ? testDuties(run, unit) : null,
    refactors: unit.duty?.kind === "refactoring",
    readsIssue: readsIssue(run, index),
  };
  const asked = withDocumentation(askCode(sections, task, terms), context);
  const lost = missed ? prompts("failedInSuite") : red && prompts("failedInCi");
  const told = lost && !isEdited ? `${asked.task} ${lost}` : asked.task;
  const work = solvesWholeIssue(run, index) ? issueOf(run) : `${unit.title} ${unit.does}`;
  const question = { ...asked, task: told, form: asked.form + moveForm(work) };
  return isEdited || lost || state?.pushedWon ? question : withOwnDraft(question, task, context);
}

/** The code that the brief names, or without a brief what the issue's words lead to. */
async function codeFor(context: UnitContext, tree: Tree): Promise<string> {
  const { run, unit, index } = context;
  if (run.units[index] === undefined) return (await overviewOf(context, tree)).text;
  const wanted = !isLargeUnit(unit) ? 20_000 : searchesItself(context) ? 32_000 : 62_000;
  const named = refsWithTheorems(withNamedDocuments(unit, context.tree), context);
  // Which files to create is the brief's design.
  const exists = (ref: string) => [...tree.keys()].some((path) => path === parseRef(ref)?.path);
  const refs = solvesWholeIssue(run, index)
    ? { ...named, files: named.files.filter(exists) }
    : named;
  return context.read(tree, (sources) =>
    codeOf(refs, sources, unitWithRequirements(context), codeCharsFor(context, wanted)),
  );
}

/**
 * Adds the draft with this solver's number, as far as it concerns the unit. No solver sees
 * another's draft, so votes stay independent.
 */
export function withOwnDraft(
  asked: AgentQuestion,
  task: TaskOf<"code" | "repair">,
  { run, unit, index }: UnitContext,
): AgentQuestion {
  const { diff = "" } = (task.role === "code" && !unit.duty && run.drafts?.[task.n]) || {};
  const paths = pathsOf(unit);
  const concerns = (file: string): boolean =>
    solvesWholeIssue(run, index) || paths.some((path) => file.split("\n", 2).join().includes(path));
  const own = diff
    .split(/\n(?=--- (?:a\/|\/dev\/null).*\n\+\+\+ )/u)
    .filter(concerns)
    .join("\n");
  if (own === "") return asked;
  const sections = [...asked.sections, ["your draft", clipText(own, draftCharsMax)] as const];
  return { ...asked, task: `${asked.task} ${prompts("draft")}`, sections };
}
