// The job of a brief's author in a repository without code: the usual brief, and a starter.
import { spoiled } from "../../core/prompts/reply.ts";
import { starterRule } from "./prompts.ts";
import { isChild, pathsOf, type Unit } from "../../core/brief/plan.ts";
import { afterSetup, readSetup, starterMissing, withoutStarterLines } from "./model.ts";
import type { TaskOf } from "../../core/election/task.ts";
import { languageOf } from "../../languages/table.ts";
import { mayUseCiAlone } from "../../core/run/test-commands.ts";
import { briefJob } from "../../engine/agents/brief.ts";
import type { Checked, Context, Job } from "../../engine/agents/assignment.ts";

export async function starterJob(task: TaskOf<"brief">, context: Context): Promise<Job> {
  // There is nothing to run examples or tests on.
  const job = await briefJob(task, { ...context, sandbox: null });
  const starter = { setup: readSetup("") };
  return {
    ...job,
    memory: { ...job.memory, starter },
    asked: { ...job.asked, form: `${job.asked.form}\n${starterRule}` },
    async check(reply) {
      if (reply.mode !== "as it is") starter.setup = readSetup(reply.body);
      const { setup } = starter;
      const checked = await job.check({ ...reply, body: withoutStarterLines(reply.body) });
      const { answer } = checked;
      if (answer.kind !== "brief" || answer.brief.kind !== "change") return checked;
      const { brief } = answer;
      if (!setup.ok) return refused(setup.error);
      if (setup.value === null) {
        const isUnverified = brief.units.some(isProgram) && !mayUseCiAlone(context.run.started);
        return isUnverified ? refused(starterMissing) : checked;
      }
      const units = afterSetup(setup.value, brief.units);
      if (!units.ok) return refused(units.error);
      return { ...checked, answer: { ...answer, brief: { ...brief, units: units.value } } };
    },
  };
}

const isProgram = (unit: Unit): boolean =>
  isChild(unit) || pathsOf(unit).some((path) => languageOf(path) !== null);

const refused = (problem: string): Checked => ({
  answer: spoiled("format", problem),
  feedback: { problem, next: "Send the corrected brief, whole." },
});
