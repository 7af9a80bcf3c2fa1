// The assignment of writing code, for a small model: a short prompt, and the same checks as for any
// other.
import { parseRef } from "../../core/context/parts.ts";
import { writeEdits } from "../../core/patch/format.ts";
import { parsedAt } from "../../core/patch/syntax-port.ts";
import { requirementsOf } from "../../core/run/unit/terms.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Tree } from "../../core/tree.ts";
import {
  evidenceSections,
  isRevision,
  type AgentAssignment,
  type UnitContext,
} from "../../engine/agents/assignment.ts";
import { refuseMalformed } from "../../engine/agents/conversation.ts";
import { planAnswersIn } from "../../core/open-points/run.ts";
import { declarationEdits, declarationsIn } from "./model.ts";
import { codeIn, shortForm, shortOpening, shortWanted } from "./prompts.ts";

/** Changes nothing unless `shortPrompts` is set and the unit rewrites declarations of one file. */
export function withShortPrompt(
  assignment: AgentAssignment,
  context: UnitContext,
): AgentAssignment {
  const { run, unit, index, syntax } = context;
  if (run.started.config.shortPrompts !== true || isRevision(context)) return assignment;
  const target = targetOf(context, assignment.tree?.() ?? context.tree);
  if (target === null) return assignment;
  const musts = requirementsOf(run, index).filter(({ kind }) => kind === "must");
  const failures = evidenceSections(context).map(([, text]) => text);
  const known = clipText(failures.filter((text) => text !== "").join("\n"), 1000);
  const answers = planAnswersIn(run).map((one) => `\n${one.question} ${one.answer}`);
  const question = {
    code: target.wanted.map(({ text }) => text).join("\n\n"),
    extension: target.path.split(".").at(-1) ?? "",
    wanted:
      shortWanted(unit.does, musts) +
      answers.join("") +
      (known && `\nAvoid these failures:\n${known}`),
  };
  if (question.code.length + question.wanted.length > context.room / 2) return assignment;
  return {
    ...assignment,
    asked: { ...assignment.asked, form: shortForm },
    opening: (variant) => shortOpening(question, variant),
    async check({ body }) {
      const edits = declarationEdits(codeIn(body), target, target.wanted, syntax);
      if (!edits.ok) return refuseMalformed(edits.error);
      const checked = await assignment.check({
        kind: "answer",
        body: writeEdits(edits.value),
        mode: "anew",
      });
      const { feedback } = checked;
      const next = `Correct the code. ${shortForm}`;
      return feedback ? { ...checked, feedback: { ...feedback, next } } : checked;
    },
  };
}

function targetOf({ unit, syntax }: UnitContext, tree: Tree) {
  if (unit.onlyTests) return null;
  const refs = unit.files.map((one) => parseRef(one, tree));
  const path = refs[0]?.path;
  const parsed = path && refs.every((ref) => ref?.path === path) && parsedAt(tree, path, syntax);
  if (!path || !parsed) return null;
  const all = declarationsIn(parsed);
  const names = refs.map((ref) => ref?.symbol ?? null);
  const isKnown = (name: string | null) => name === null || all.some((one) => one.name === name);
  const wanted = all.filter(({ name }) => names.includes(null) || names.includes(name));
  return wanted.length > 0 && names.every(isKnown) ? { tree, path, parsed, wanted } : null;
}
