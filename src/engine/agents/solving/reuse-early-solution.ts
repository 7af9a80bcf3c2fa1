// A plan of several units, or a person's answer, sends solvers back to an empty workspace. They are
// shown their own early solution, and can take its files over without writing them again.
import { stackOf } from "../../../core/assembly-line/stack.ts";
import { ownsPath, pathsOf, type Unit } from "../../../core/brief/brief.ts";
import type { Solution, TaskOf } from "../../../core/election/election.ts";
import { applyEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { Instruction } from "../../../core/prompts/code.ts";
import { isAmendment } from "../../../core/pull-request/state.ts";
import { combineEdits } from "../../../core/red-flags/test-and-protected-paths.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import { folderPrefixOf } from "../../../core/tree.ts";
import type { UnitContext } from "../assignment.ts";
import type { Dialogue, ToolResult } from "../conversation.ts";
import type { AgentDraft } from "../workspace.ts";

const prompts = openPrompts("src/engine/agents/solving/reuse-early-solution.yaml");

const earlySolutionCharsMax = 60_000;
const sectionName = "your draft";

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
  const near = units.filter((one) =>
    pathsOf(one).map(folderPrefixOf).includes(folderPrefixOf(path)),
  );
  return near.length > 0 ? near : units.slice(0, 1);
}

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
  const { diff = "" } = (isFirstWork && run.briefing.earlySolutions?.[task.n]) || {};
  const concerns = (part: string): boolean =>
    unitsFor(
      pathInDiff(part),
      run.plan.units.filter(({ duty }) => !duty),
    ).some(({ id }) => id === unit.id);
  const own = diff.split(partStart).filter(concerns).join("\n");
  if (own === "") return [];
  const section = [sectionName, clipText(own, earlySolutionCharsMax)] as const;
  return [{ rule: prompts("earlySolution"), section }];
}

/** For a solver whose question shows its early solution. */
export function reuseTool(
  task: TaskOf<"code">,
  { run, index }: UnitContext,
  { asked, draft }: Required<Pick<Dialogue, "asked" | "draft">>,
): Pick<Dialogue, "tools"> {
  const early = run.briefing.earlySolutions?.[task.n]?.solution;
  const isShown = asked.sections.some(([name]) => name === sectionName);
  if (!early || !isShown) return {};
  const builtOn = run.units[index]?.ahead?.units ?? [];
  const won = run.units.flatMap((state, j) =>
    state.phase.kind === "merged" || builtOn.includes(j) ? (winnerOf(state) ?? []) : [],
  );
  // The early solution of a backlog's issue was itself written on the run's stack.
  const stack = stackOf(run, index);
  const stacked = stack && stack !== stackOf(run, null) ? stack.patches.flat() : [];
  const earlier = [...won.flatMap(({ code, tests }) => [...code, ...tests]), ...stacked];
  return { tools: { reuse: (text) => reuseFiles(text, early, draft, earlier) } };
}

/** @param text paths, one on each line or with spaces or commas between them. */
function reuseFiles(
  text: string,
  early: Solution,
  draft: AgentDraft,
  earlier: readonly Edit[],
): ToolResult {
  const edits = combineEdits(early.edits, early.suite?.edits ?? []);
  const known = new Set<string>(edits.map(({ path }) => path));
  const named = text
    .split("\n")
    .filter((line) => !line.startsWith("```"))
    .flatMap((line) => (known.has(line.trim()) ? line.trim() : (line.match(/[^\s,`]+/gu) ?? [])));
  const refuse = (cause: string) => ({ text: `Nothing was applied. ${cause}`, hasFailed: true });
  if (named.length === 0 || !named.every((path) => known.has(path)))
    return refuse(`Name files of your draft: ${[...known].join(", ")}`);
  // A move is a copy and a deletion, which belong together.
  const deleted = new Set(edits.flatMap(({ kind, path }) => (kind === "delete" ? path : [])));
  const moves = edits.flatMap((one) =>
    one.kind === "copy" && deleted.has(one.from) ? [[one.from, one.path]] : [],
  );
  named.push(...moves.filter((ends) => ends.some((path) => named.includes(path))).flat());
  // An insertion would apply a second time.
  const edited = new Set<string>([...earlier, ...draft.edits()].map(({ path }) => path));
  const { stale = [], fresh = [] } = Object.groupBy(new Set(named), (path) => {
    const ends = moves.find((some) => some.some((one) => one === path)) ?? [path];
    return ends.some((one) => edited.has(one)) ? "stale" : "fresh";
  });
  const left = stale.map((path) => `${path} has changed since your draft, so edit it yourself.`);
  if (fresh.length === 0) return refuse(left.join(" "));
  const changes = applyEdits(
    draft.tree(),
    edits.filter(({ path }) => fresh.includes(path)),
  );
  if (!changes.ok) return refuse(`The code has changed since your draft: ${changes.error}`);
  const undone = [...left, ...draft.adopt(changes.value)];
  return undone.length === 0
    ? { text: "Applied.", hasFailed: false }
    : { text: `Applied, except: ${undone.join(" ")}`, hasFailed: true };
}
