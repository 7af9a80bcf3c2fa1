// What differs for the agents of a plan of modules: their bounds, red flags and tries.
import { isSlip } from "../../core/comparison/script-output.ts";
import { codePathsOf, ownsPath, type Unit } from "../../core/brief/brief.ts";
import { isDocument } from "../../core/context/documents.ts";
import type { Cell, Patch } from "../../core/election/election.ts";
import { parsedAt } from "../../core/patch/syntax-port.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import type { ProposedChange } from "../../core/red-flags/flag.ts";
import type { Run } from "../../core/run/state.ts";
import { isModular, verifiesWhole } from "../../core/run/unit/terms.ts";
import { blocksOf } from "../../core/text/sanitize.ts";
import { withChanges, type Change, type Tree } from "../../core/tree.ts";
import { languagesIn } from "../../core/verify/test-command-order.ts";
import type { AgentAssignment, AgentContext, UnitContext } from "../../engine/agents/assignment.ts";
import { supportAt } from "../../languages/table.ts";
import { plansIssues } from "../specification/state.ts";
import type { ModuleBounds } from "./model/brief.ts";
import { modulesIn } from "./model/interface.ts";
import { codeRule, objectionIn, testsRule } from "./prompts.ts";
import { isCreated, providedBy } from "./run.ts";

/** An issue with more prose than this may describe a whole program. */
const longIssueChars = 4000;

/** Undefined for an ordinary issue. */
export function moduleBounds({ run, tree, unit }: AgentContext): ModuleBounds | undefined {
  const continues = isModular(run) && (unit !== null || run.started.parent !== undefined);
  const prose = blocksOf(run.started.issue.body).filter(({ kind }) => kind === "prose");
  const isLong = prose.reduce((sum, { text }) => sum + text.length, 0) > longIssueChars;
  if (!isModular(run) && !plansIssues(run) && !isLong && languagesIn(tree).length > 0)
    return undefined;
  return {
    promised: modulesIn(providedBy(run, unit)),
    continues,
    needsEntry: unit === null && run.merged === 0 && verifiesWhole(run),
    tokensMax: run.started.config.limits.outputTokensMax,
    isNew: (path: string) =>
      isCreated(run, path) || ![...tree.keys()].some((p) => ownsPath([path], p)),
  };
}

/** Whether the unit can still get a new brief, so that its authors may object to this one. */
export const mayRebrief = ({ run, index }: UnitContext): boolean =>
  run.started.config.vote.replan && !run.units[index]?.rebriefed;

/** A module's author may object to an interface while a new brief is possible. */
export function asModuleAssignment(
  assignment: AgentAssignment,
  context: UnitContext,
): AgentAssignment {
  const { unit } = context;
  if (!unit.interface && !unit.creates) return assignment;
  const mayObject = assignment.task.role === "code" && mayRebrief(context);
  const tests = assignment.task.role === "code" && assignment.task.withTests && unit.interface;
  const rules = [codeRule(mayObject), tests ? `In tests: ${testsRule}` : []];
  const task = [assignment.asked.task, ...rules.flat()].join(" ");
  return {
    ...assignment,
    asked: { ...assignment.asked, task },
    check(reply) {
      const reason = mayObject ? objectionIn(reply.body) : null;
      if (reason === null) return assignment.check(reply);
      return {
        answer: { ...spoilSample("check", `an interface is wrong: ${reason}`), objects: true },
      };
    },
  };
}

/** What the plan allows. A severity that the repository sets still applies. */
export function allowancesOf(
  { run, unit }: UnitContext,
  role: ProposedChange["role"],
): Partial<ProposedChange> {
  if (!isModular(run)) return {};
  const { redFlags } = run.started.config;
  return {
    unreleased: redFlags["api-broken"] ? [] : codePathsOf(unit).filter((p) => isCreated(run, p)),
    ...(role === "tests" && { switches: redFlags }),
  };
}

/** Independent authors word errors differently. In new code, only tests compare the wording. */
export function comparableCells(cells: readonly Cell[], run: Run, unit: Unit): readonly Cell[] {
  // A refactoring changes only files of this run, also those that no plan of modules names.
  const isNew =
    unit.duty?.kind === "refactoring" || codePathsOf(unit).every((path) => isCreated(run, path));
  if (!isModular(run) || !isNew) return cells;
  return cells.map((cell) => {
    // The message of a crash tells ballots that the error was not intended.
    const thrown = /^throws (?!TypeError|AttributeError)[\w.:]+(?=: )/u.exec(cell.result ?? "");
    return thrown && !isSlip(thrown.input) ? { ...cell, result: thrown[0] } : cell;
  });
}

/**
 * For new files that declare only types: the tree with a type error in each, to show that the type
 * check reads them. Null for any other patch.
 */
export function typesControl({ edits }: Patch, after: Tree, { unit, syntax }: UnitContext) {
  const faults: Change[] = [];
  for (const { path } of edits.filter((edit) => !isDocument(edit.path))) {
    const check = supportAt(path)?.testing.typeCheck;
    const parsed = unit.creates?.includes(path) ? parsedAt(after, path, syntax) : null;
    if (!parsed || !check?.declaresOnlyTypes(parsed)) return null;
    faults.push({ path, entry: { mode: "100644", content: `${parsed.text}\n${check.mistake}\n` } });
  }
  return edits.every(({ path }) => isDocument(path)) ? null : withChanges(after, faults);
}
