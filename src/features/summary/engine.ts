// Asks an author of code for a summary, choices and limitations, and keeps them with the answer.
import type { Patch } from "../../core/election/election.ts";
import { readLimitations, withLimitationNotes } from "../../core/prompts/limitations.ts";
import type { AgentAssignment, UnitContext } from "../../engine/agents/assignment.ts";
import { features } from "../table.ts";
import { accountOf, accountText, keepAccountRule, readAccount } from "./prompts.ts";

/** A correction starts from the account of its patch. */
export function withSummary(
  assignment: AgentAssignment,
  { run }: UnitContext,
  corrected?: Patch,
): AgentAssignment {
  const { asked } = assignment;
  const account = { ...accountOf(corrected ?? {}) };
  const known = accountText(account);
  const fields = features.flatMap((feature) => feature.authorFields?.(run) ?? []);
  const names = fields.map(({ name }) => name);
  const form = [
    "First, for the pull request:",
    // An examiner lists decisions in place of choices.
    ...fields
      .filter(({ name }) => !corrected || name !== "choice")
      .map(({ name, instruction }) => `${name}: ${instruction}`),
    ...(known === "" ? [] : [keepAccountRule]),
    asked.form,
  ].join("\n");
  return {
    ...assignment,
    memory: { ...assignment.memory, account },
    asked: { ...withLimitationNotes(asked, corrected !== undefined), form },
    async check(reply) {
      const { limitations, rest } = readLimitations(reply.body, account.limitations);
      if (account.limitations || limitations[0]) account.limitations = limitations;
      const read = readAccount(rest, names);
      const stated = read.account.stated && { ...account.stated, ...read.account.stated };
      Object.assign(account, read.account, stated && { stated });
      const checked = await assignment.check({ ...reply, body: read.rest });
      const { answer } = checked;
      return answer.kind === "code" ? { ...checked, answer: { ...answer, ...account } } : checked;
    },
  };
}
