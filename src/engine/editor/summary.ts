// Asks an author of code for a summary, choices and limitations, and keeps them with the answer.
import { beginsRevision, type Patch } from "../../core/election/election.ts";
import { readLimitations, withLimitationNotes } from "../../core/prompts/limitations.ts";
import type { Section } from "../../core/prompts/question.ts";
import type { Run } from "../../core/run/state.ts";
import { isFollowUp } from "../../core/run/unit/revision.ts";
import type { AgentAssignment, UnitContext } from "../agents/assignment.ts";
import {
  accountOf,
  accountText,
  breaksRule,
  commitRule,
  doubtsRule,
  followUpSummary,
  keepAccountRule,
  readAccount,
  summaryFields,
} from "../../core/summary/prompts.ts";
import { limitationsIn, summariesOf } from "../../core/summary/report.ts";
import { marksBreakingChanges, withBreak } from "./breaking-change.ts";

const pullSection = (run: Run): Section => [
  "what the pull request says",
  accountText({
    limitations: limitationsIn(run).slice(0, 40),
    summary: summariesOf(run).join(" "),
  }),
];

const limitSection = (limitations: readonly string[]): Section => [
  "limitations of earlier issues, which stay listed unless lifted",
  accountText({ limitations }),
];

/** A correction starts from the account of its patch. */
export function withSummary(
  assignment: AgentAssignment,
  context: UnitContext,
  corrected?: Patch,
): AgentAssignment {
  const { run, index, backlog } = context;
  const { asked, task } = assignment;
  const account = { ...accountOf(corrected ?? {}) };
  const makesCommit = task.role === "examine" && beginsRevision(task);
  if (makesCommit && account.stated) {
    const { commit: _ofEarlierCommit, ...stated } = account.stated;
    account.stated = stated;
  }
  const known = accountText(account);
  const isLater = isFollowUp(run, index);
  const isWritten = account.summary !== undefined && (task.role === "vote" || task.round > 0);
  const summary = isLater ? followUpSummary(isWritten) : summaryFields.summary;
  const earlier = isLater ? limitationsIn(run) : (backlog?.limits ?? []);
  const shown = isLater ? [pullSection(run)] : earlier[0] ? [limitSection(earlier)] : [];
  const sections = [...asked.sections, ...shown];
  const names = [...Object.keys(summaryFields), "commit", "doubts", "breaks"];
  const form = [
    "First, for the pull request:",
    `summary: ${summary}`,
    // An examiner lists decisions in place of choices.
    ...(corrected ? [] : [`choice: ${summaryFields.choice}`]),
    ...(known === "" || isLater ? [] : [keepAccountRule]),
    asked.form,
  ].join("\n");
  const formNotes = [
    ...(asked.formNotes ?? []),
    ...(makesCommit ? [commitRule] : []),
    ...(corrected ? [] : [doubtsRule]),
    ...(marksBreakingChanges(run) ? [breaksRule] : []),
  ];
  return {
    ...assignment,
    memory: { ...assignment.memory, account },
    asked: withLimitationNotes({ ...asked, form, formNotes, sections }, corrected !== undefined),
    async check(reply) {
      const { body } = reply;
      const { limitations, rest } = readLimitations(body, account.limitations);
      if (account.limitations || limitations[0]) account.limitations = limitations;
      const { limitations: kept } = readLimitations(body, earlier, Infinity);
      const lifted = earlier.filter((one) => !kept.includes(one) || account.lifted?.includes(one));
      if (lifted[0]) account.lifted = lifted;
      const read = readAccount(rest, names);
      const stated = read.account.stated && { ...account.stated, ...read.account.stated };
      Object.assign(account, read.account, stated && { stated });
      const checked = await assignment.check({ ...reply, body: read.rest });
      const { answer } = checked;
      if (answer.kind !== "code") return checked;
      return { ...checked, answer: withBreak({ ...answer, ...account }, context) };
    },
  };
}
