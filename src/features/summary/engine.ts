// Asks an author of code for a summary and its choices, and keeps them with the answer.
import type { Job, UnitContext } from "../../engine/agents/assignment.ts";
import { openRounds } from "../review-comments/run/remarks.ts";
import { accountOf, accountText, readAccount, summaryForm } from "./prompts.ts";

const revised =
  "The summary so far stays unless you write a new one, and so do the choices; " +
  "`choice: none` removes them.";

/** A repair and an answer to a review start from the account of the change that they continue. */
export function withSummary(job: Job, { run, index }: UnitContext): Job {
  const { task, asked } = job;
  const before = task.role === "repair" ? task.version : openRounds(run, index)[0]?.before?.won;
  const account = { ...accountOf(before ?? {}) };
  const known = accountText(account);
  return {
    ...job,
    memory: { ...job.memory, account },
    asked: {
      ...asked,
      form: [summaryForm, ...(known === "" ? [] : [revised]), asked.form].join("\n"),
      sections: [...asked.sections, ["summary so far", known]],
    },
    async check(reply) {
      const read = readAccount(reply.body);
      Object.assign(account, read.account);
      const checked = await job.check({ ...reply, body: read.rest });
      const { answer } = checked;
      return answer.kind === "code" ? { ...checked, answer: { ...answer, ...account } } : checked;
    },
  };
}
