// The job of a unit whose work is tests. They are elected like code, and must pass on today's code.
import { askOnlyTests } from "../../core/prompts/only-tests.ts";
import { spoiled } from "../../core/prompts/reply.ts";
import { testExcerpts } from "../../core/context/excerpts.ts";
import type { Patch } from "../../core/election/election.ts";
import type { TaskOf } from "../../core/election/task.ts";
import { shownTestCommand } from "../../core/run/test-commands.ts";
import { withChanges } from "../../core/tree.ts";
import { plantedFault } from "../../core/verify/exit-code.ts";
import type { RunSandbox } from "../verification/sandbox.ts";
import { listed } from "../../core/verify/verdict.ts";
import { codeOf, evidenceSections, share, unitSections, wordsOf } from "./assignment.ts";
import type { Checked, Job, UnitContext } from "./assignment.ts";
import { failed, patching } from "./patching.ts";
import { reviewedEdits } from "../../features/review-comments/engine/revision.ts";
import { checksOf, failuresIn, failuresText, reportOf, tryTests } from "./suites.ts";
import { withSummary } from "../../features/summary/engine.ts";

export async function onlyTestsJob(
  task: TaskOf<"code" | "repair">,
  context: UnitContext,
): Promise<Job> {
  const { unit, run, read } = context;
  const start = task.role === "repair" ? task.version.edits : reviewedEdits(context, "tests");
  const patches = patching(context, "tests", start, (patch) => tryOnToday(patch, context));
  const [words, chars] = [wordsOf(context), share(context, 10_000)];
  const shown = await read(
    patches.tree(),
    (sources) =>
      [
        ["code", codeOf({ files: unit.context, context: [] }, sources, words, chars)],
        ["test files", testExcerpts(unit.files, sources, words, chars)],
      ] as const,
  );
  const sections = [
    ...unitSections(context),
    ...evidenceSections(context),
    ["test command", shownTestCommand(run)],
    checksOf(run),
    ...shown,
  ] as const;
  const asked = askOnlyTests(sections, task);
  return withSummary({ task, asked, effort: 2 / 3, ...patches }, context);
}

async function tryOnToday(patch: Patch, context: UnitContext): Promise<Checked> {
  const { sandbox, unit, tree } = context;
  if (sandbox === null) return { answer: { kind: "code", ...patch, newCases: [] } };
  const refuse = (cause: string, problem: string) =>
    failed({ ...spoiled("check", cause), draft: patch.diff }, problem);
  const tried = await tryTests({ ...context, sandbox }, unit, [], patch.edits);
  const failures = failuresIn(tried);
  if (failures.length > 0) {
    return refuse(
      tried.broken ?? `tests fail on today's code: ${listed(failures.map(({ name }) => name))}`,
      `With your edits, these fail on today's code:\n${failuresText(failures)}`,
    );
  }
  const areNew = patch.edits.every(({ path }) => !tree.has(path));
  if (
    tried.fresh.length === 0 &&
    areNew &&
    !(await showsInExitCode(patch, { ...context, sandbox }))
  ) {
    const cause = "the test command runs no new case";
    return refuse(cause, `With your edits, ${cause}. Name and place tests like the existing ones.`);
  }
  return { answer: { kind: "code", ...patch, newCases: tried.fresh } };
}

/** An exit code names no cases, but the command fails if a file that it runs is broken. */
async function showsInExitCode(
  { edits }: Patch,
  { run, tree, sandbox }: UnitContext & { readonly sandbox: RunSandbox },
): Promise<boolean> {
  if (!run.findings?.test.byExitCode) return false;
  // Nothing runs them here, so they are read, and a person reviews them.
  if (run.findings.test.isBuildOnly) return true;
  const entry = { mode: "100755", content: plantedFault } as const;
  const broken = withChanges(
    tree,
    edits.map(({ path }) => ({ path, entry })),
  );
  return (await reportOf(sandbox, broken, 1, "part", tree)).code !== 0;
}
