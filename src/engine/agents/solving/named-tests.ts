// An agent names the command that runs the tests of its change, in a line of its answer.
import { testTermsOf } from "../../../core/run/base-tests.ts";
import { openPrompts } from "../../../core/text/templates.ts";
import type { AgentAssignment, AgentContext } from "../assignment.ts";
import { readNames } from "./outdated-tests.ts";

const prompts = openPrompts("src/engine/agents/solving/named-tests.yaml");

export const commandOffer = prompts("nameAnother");

const commandLine = /^[-* ]{0,4}run tests:(.*)\n?/gimu;
const commandCharsMax = 2000;

/** @returns the last command that the answer names, and the answer without such lines. */
export function readTestCommand(body: string) {
  const { names, rest } = readNames(body, commandLine, commandCharsMax);
  return { command: names.at(-1), rest };
}

/** Asks for that line, if the answer is edits that are tried. Short prompts have no room for it. */
export function withTestCommandRule(
  assignment: AgentAssignment,
  { run, sandbox }: AgentContext,
): AgentAssignment {
  const { asked, task, draft, opening } = assignment;
  const isTried = draft !== undefined && ["code", "tests", "examine", "vote"].includes(task.role);
  if (!isTried || opening || !sandbox || testTermsOf(run)?.test.isBuildOnly) return assignment;
  return { ...assignment, asked: { ...asked, form: `${asked.form}\n${prompts("nameCommand")}` } };
}
