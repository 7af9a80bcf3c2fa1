// What authors of code are told about documentation, and its part of their try; and the check of
// commit messages before a push.
import { codePathsOf, type Unit } from "../../core/brief/brief.ts";
import { harnessFor } from "../../core/comparison/harness.ts";
import { isDocument } from "../../core/context/documents.ts";
import { digest } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import type { Edit } from "../../core/patch/edit.ts";
import type { Instruction } from "../../core/prompts/code.ts";
import { isAmendment } from "../../core/pull-request/state.ts";
import { isProtectedPath, isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { solvesWholeIssue } from "../../core/run/early-solutions.ts";
import type { Run } from "../../core/run/state.ts";
import { requirementsOf, usesSandbox } from "../../core/run/unit/terms.ts";
import { findPath, resolvePath, type Path, type Tree } from "../../core/tree.ts";
import { specOf } from "../../features/specification/state.ts";
import type { ActionContext, TreeContext } from "../actions/context.ts";
import type { UnitContext } from "../agents/assignment.ts";
import type { CheckedAnswer } from "../agents/conversation.ts";
import { failTry } from "../agents/patching.ts";
import { runProbe } from "../agents/examining/run-probes.ts";
import type { CommitDraft } from "../ports.ts";
import { changesBetween } from "./merge.ts";
import { supportAt } from "../../languages/table.ts";
import { belongsToOthers } from "../../features/child-runs/run/parallel-parts.ts";
import { entryFaultOn } from "../../core/conventions/model/changelog.ts";
import {
  assessDocumentation,
  exampleFaultsIn,
  examplesOnlyIn,
  expectedDocumentation,
  exportsOf,
  waivesReadme,
  type DocExample,
  type DocumentationContext,
  type ExampleFault,
} from "../../core/conventions/model/documentation.ts";
import { acceptedIn, lintCommandFor } from "../../core/conventions/model/message-rules.ts";
import { changeTypeOf } from "../../core/conventions/model/titles-and-scopes.ts";
import { documentationRule } from "../../core/conventions/prompts.ts";
import { allowedWordings, describeChange } from "../../core/conventions/run.ts";

const examplesMax = 8;

const isReadme = (path: string): boolean => /(?:^|\/)readme\b/iu.test(path);

/** Null where nothing is asked: a unit with a duty has checks of its own. */
function documentationContextOf({
  run,
  unit,
  index,
  tree,
  syntax,
}: UnitContext): DocumentationContext | null {
  const { conventions, issue, run: id } = run.started;
  if (!conventions || unit.duty) return null;
  // An early solution is written before its unit has a title.
  const { title } = solvesWholeIssue(run, index) ? issue : unit;
  const words = title.toLowerCase().match(/[a-z\d]+/gu) ?? [];
  const slug = [...words.slice(0, 4), digest(`${id}/${unit.id}`).slice(0, 6)].join("-");
  const isInternal = ["refactor", "test"].includes(changeTypeOf(describeChange(run, index)));
  const isKept = (path: string) => specOf(run)?.paths.some((one) => one === path) === true;
  const namesReadme = (one: Unit) => codePathsOf(one).some(isReadme);
  const isLeftToOthers = run.plan.units.slice(index + 1).some(namesReadme);
  const said = [unit.does, issue.body, ...requirementsOf(run, index).map(({ says }) => says)];
  return {
    // An amendment changes a pull request that has its entry already.
    conventions: isAmendment(run, index) ? { ...conventions, changelog: undefined } : conventions,
    tree,
    syntax,
    naming: { issue: conventions.local ? null : issue.number, slug, index },
    isVisible: !isInternal && requirementsOf(run, index).some(({ kind }) => kind === "must"),
    waivesReadme: !namesReadme(unit) && (isLeftToOthers || said.some(waivesReadme)),
    mayWrite: (path) =>
      !isProtectedPath(path) && !belongsToOthers(run, path, index) && !isKept(path),
  };
}

const plannedPaths = ({ tree, unit }: UnitContext): readonly Path[] =>
  codePathsOf(unit).flatMap((path) => resolvePath(tree, path) ?? []);

/** A brief may ask for an edit of a document in its words alone, and authors must see it too. */
export function withNamedDocuments(unit: Unit, tree: Tree): Unit {
  const words = unit.does.match(/[\w./-]{0,200}\w/gu) ?? [];
  const named = words
    .filter((word) => isDocument(word) && findPath(tree, word) !== null)
    .filter((path) => !isReadme(path) || !waivesReadme(unit.does));
  const planned = codePathsOf(unit);
  return { ...unit, files: [...unit.files, ...named.filter((path) => !planned.includes(path))] };
}

/** The documentation that the repository expects from an author of code, if any. */
export function documentationInstructions(context: UnitContext): readonly Instruction[] {
  const given = documentationContextOf(context);
  const expected = given ? expectedDocumentation(given, plannedPaths(context)) : [];
  if (expected.length === 0) return [];
  return [{ rule: documentationRule, section: ["documentation", expected.join("\n")] }];
}

/**
 * Continues the try of code. An answer with missing or wrong documentation counts, but its author
 * is told, and the pull request names the fault.
 * @param start the patch that the agent continues. Its author has declined what it lacks.
 */
export async function tryDocumentation(
  usual: CheckedAnswer,
  context: UnitContext,
  start: readonly Edit[],
): Promise<CheckedAnswer> {
  const { answer: patch, feedback } = usual;
  const given = documentationContextOf(context);
  if (!given || patch.kind !== "code") return usual;
  const assess = (edits: readonly Edit[]) => {
    const after = treeAfterEdits(context.tree, edits);
    const changed = changesBetween(context.tree, after).map(({ path }) => path);
    return { after, changed, ...assessDocumentation(given, after, changed) };
  };
  const { after, changed, docs, missing, malformed } = assess(patch.edits);
  const declined = new Set(assess(start).missing.map(([, demand]) => demand));
  const demands = missing.flatMap(([, demand]) => (declined.has(demand) ? [] : demand)).slice(0, 6);
  const runs = given.conventions.docs ? await runExamples(after, changed, context) : [];
  const texts = (kind: ExampleFault["kind"]) =>
    runs.flat().flatMap((one) => (one.kind === kind ? [one.text] : []));
  const told = feedback ? [feedback.problem] : [];
  const ran = runs.filter((faults) => faults.length === 0).length;
  const wrong = [...(malformed === "" ? [] : [malformed]), ...texts("wrong")];
  const parts = new Set(missing.map(([part]) => part));
  const open = [...parts, ...wrong, ...(texts("throws").length > 0 ? ["examples"] : [])];
  // Answers with the same key count as one, so an incomplete answer gets a key of its own.
  const key = open.length === 0 ? patch.key : digest([patch.key, ...open].join());
  const unrun = runs.filter((faults) => faults.some(({ kind }) => kind !== "wrong")).length;
  const answer = { ...patch, key, docs: { ...docs, ran, unrun, ...(wrong[0] && { wrong }) } };
  const faults = [...wrong, ...demands, ...texts("throws")];
  if (faults.length === 0) return { ...usual, answer };
  const problem = [...told, ...faults].join("\n");
  if (feedback) return { answer, feedback: { ...feedback, problem } };
  return failTry(
    answer,
    problem,
    wrong[0]
      ? "If the check is mistaken"
      : "If users need not be told of that change there, or the sandbox lacks something",
  );
}

/** A clean merge can make a right change wrong. Null unless moving it to another base has. */
export function explainBrokenConvention(
  run: Run,
  ...versions: readonly [was: readonly [Tree, Tree], is: readonly [Tree, Tree]]
): string | null {
  const changelog = run.started.conventions?.changelog;
  const [was, is] = versions.map(([base, after]) => {
    const changed = changesBetween(base, after).map(({ path }) => path);
    return changelog && entryFaultOn(changelog, base, after, changed);
  });
  return is && !was ? is : null;
}

/** The faults of each new or changed example. */
async function runExamples(after: Tree, changed: readonly Path[], context: UnitContext) {
  const { tree } = context;
  const run = (example: DocExample, on: Tree) => runExample(example, on, changed, context);
  const runs = examplesOnlyIn(after, tree, changed).map(async (example, n) => {
    const faults = n < examplesMax ? await run(example, after) : [notRun];
    if (faults.every(({ kind }) => kind === "unrunnable")) return faults;
    const replaced = examplesOnlyIn(tree, after, changed).slice(0, examplesMax);
    const old = (await Promise.all(replaced.map((one) => run(one, tree)))).flat();
    const again = await runExample(example, after, changed, context, 2);
    // What fails on today's code too, or differs between two runs, is not this answer's fault.
    const isOwn = ({ call, text }: ExampleFault): boolean =>
      !old.some((one) => one.call === call) && again.some((one) => one.text === text);
    return faults.map((fault): ExampleFault => {
      const text = `An example in ${example.path} fails: ${fault.text}`;
      return isOwn(fault) ? { ...fault, text } : notRun;
    });
  });
  return await Promise.all(runs);
}

const notRun: ExampleFault = { kind: "unrunnable", call: "", text: "" };

async function runExample(
  { path, code, support }: DocExample,
  tree: Tree,
  changed: readonly Path[],
  context: UnitContext,
  time = 1,
): Promise<readonly ExampleFault[]> {
  const { sandbox, syntax } = context;
  const files = [path, ...changed, ...plannedPaths(context)].filter(
    (one) => supportAt(one) === support && tree.has(one),
  );
  const namesIn = (one: Path) =>
    exportsOf(tree, one, syntax).flatMap(({ name }) => (name.includes(".") ? [] : [name]));
  const file =
    files.find((one) => one === path || namesIn(one).some((name) => code.includes(name))) ??
    files[0] ??
    [...tree.keys()].find((one) => supportAt(one) === support && isImportable(one, tree));
  const harness = file && harnessFor(tree, [file]);
  if (!sandbox || !harness || !support.examples) return [notRun];
  const about = { path: file, names: namesIn(file) };
  const { script, stated } = support.examples.scripted(code, harness, about);
  return exampleFaultsIn(
    await runProbe({ harness, script }, { tree, sandbox }, time),
    stated,
    support.examples,
  );
}

/** Files at the top are often programs, such as a build's settings. */
const isImportable = (path: Path, tree: Tree): boolean =>
  /^(?!\.|docs?\/|scripts\/).*\//u.test(path) && !isTestPath(path, tree);

/** A local run that is interrupted delivers its draft without a sandbox. */
type PushContext = TreeContext & Partial<Pick<ActionContext, "sandbox">>;

/** Pushes the draft, with each message in the first wording that the repository's rules accept. */
export async function commitByRules(draft: CommitDraft, context: PushContext) {
  const earlier = [];
  for (const one of draft.earlier ?? [])
    earlier.push({ ...one, message: await chooseWording(one.message, context) });
  const message = await chooseWording(draft.message, context);
  return await context.github.commit({ ...draft, message, ...(earlier[0] && { earlier }) });
}

/** Each costs a start of the repository's linter. */
const lintedMax = 16;

/** Where no wording is accepted, the message stays, and GitHub or CI tells a person why. */
async function chooseWording(message: string, { run, trees, sandbox }: PushContext) {
  const allowed = allowedWordings(run, message);
  // The linter and its rules are the base's, which no agent has touched.
  const tree = await trees.at(run, run.started.base.head);
  const command = usesSandbox(run) && lintCommandFor(tree, allowed.slice(0, lintedMax));
  const outcome = command && allowed[1] ? await sandbox?.step(command, tree, 1) : null;
  return allowed[outcome?.kind === "finished" ? acceptedIn(outcome.output) : 0] ?? message;
}
