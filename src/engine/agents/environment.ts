// Lets an author say that the test command or the environment is wrong, in place of its answer.
import { spoiled } from "../../core/prompts/reply.ts";
import { clipped } from "../../core/text/clip.ts";
import type { Role } from "../../core/election/election.ts";
import type { Context, Job } from "./assignment.ts";

const roles: readonly Role[] = ["brief", "code", "tests"];
const wordsCharsMax = 500;

const form =
  "Only if no right work could pass, because the test command is wrong or the environment lacks " +
  "something, answer with just one line: `wrong environment: what you saw, and what must change`.";

/** The words of an answer that consists of such a line. */
function complaintIn(body: string): string | null {
  const words = /^[`* ]*wrong (?:environment|test command):[`* ]*(\S[^]*)/iu.exec(body.trim())?.[1];
  if (words === undefined || /^@@ /mu.test(body)) return null;
  return clipped(words.replace(/\s+/gu, " "), wordsCharsMax);
}

/** A ballot checks a brief that says so; of a unit's authors of code, it takes two. */
export function withEnvironmentComplaint(job: Job, { sandbox }: Context): Job {
  if (sandbox === null || job.opening || !roles.includes(job.task.role)) return job;
  return {
    ...job,
    asked: { ...job.asked, form: `${job.asked.form}\n${form}` },
    check(reply) {
      const text = complaintIn(reply.body);
      if (text === null) return job.check(reply);
      if (job.task.role !== "brief")
        return { answer: { ...spoiled("declined", text), blamesEnvironment: true } };
      const question = { text, options: [] };
      return {
        answer: { kind: "brief", brief: { kind: "question", question, blamesEnvironment: true } },
      };
    },
  };
}
