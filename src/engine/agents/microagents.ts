// The agents of a real run: each task becomes a job, and each job a conversation with a model.
import type { Role, Task } from "../../core/election/election.ts";
import { assert, digest } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/edit.ts";
import { conversationTokens, nonceOf } from "../../core/prompts/question.ts";
import { spoiled } from "../../core/prompts/tools.ts";
import { isTestPath } from "../../core/red-flags/paths.ts";
import { keyOf } from "../../core/run/action.ts";
import { variantOf } from "../../core/run/sample-origin.ts";
import { clipped } from "../../core/text/clip.ts";
import { affectedTests } from "../../core/verify/affected-tests.ts";
import { checkChange } from "../../features/check/engine/check.ts";
import type { Checker } from "../../features/check/engine/context.ts";
import { measureStrength, refusedUnasked } from "../../features/contracts/engine.ts";
import { flagManual } from "../../features/manual-commits/engine.ts";
import { starterJob } from "../../features/new-project/engine.ts";
import { mayStartProject } from "../../features/new-project/run.ts";
import { withRemarks } from "../../features/review-comments/engine.ts";
import { shortened } from "../../features/short-prompts/engine.ts";
import { readingJob } from "../../features/specification/engine.ts";
import { observeBranch } from "../../features/whole-program/engine/checks.ts";
import { conformanceJob } from "../../features/whole-program/engine/conformance.ts";
import { isBranchVersion } from "../../features/whole-program/model/round.ts";
import { inTurns, openIndexes, type Indexes, type Turns } from "../tree/indexes.ts";
import { changesBetween } from "../tree/trees.ts";
import type { Agents } from "./agents.ts";
import type { Context, Job } from "./assignment.ts";
import { observe, reviewJob, scriptJob } from "./behaviour.ts";
import { approvalJob, briefJob } from "./brief.ts";
import { codeJob } from "./code.ts";
import { converse, inShrinkingRoom } from "./conversation.ts";
import { testsJob } from "./tests.ts";

/**
 * @param turns when others have theirs while code is read.
 * @param models names of the configured models, at least one, in the order of their indices.
 */
export function openAgents(
  syntax: Syntax,
  turns: Turns,
  models: readonly string[],
  indexes: Indexes = openIndexes(syntax, turns),
): Agents & Checker {
  const read: Context["read"] = async (tree, make) => {
    const index = await indexes.of(tree);
    const isTest = (path: string): boolean => isTestPath(path, tree);
    return inTurns(syntax, turns, (reading) => make({ tree, syntax: reading, index, isTest }));
  };
  return {
    models,
    observe: (action, place) =>
      isBranchVersion(action.observing.version?.key ?? "")
        ? observeBranch(action.observing, { ...place, read })
        : observe(action, { ...place, syntax }),
    async affected(base, tree) {
      const changed = changesBetween(base, tree).map(({ path }) => path);
      return affectedTests(await indexes.of(base), tree, changed);
    },
    check: (change, means) => checkChange(change, { ...means, syntax }),
    flag: flagManual(syntax),
    strength: (sandbox, tree, contract) => measureStrength(sandbox, syntax, tree, contract),
    async sample(action, place, call) {
      const { started, plan } = place.run;
      const { task } = action;
      const index = action.unit ?? place.run.planning?.split?.unit ?? null;
      const unit = index === null ? null : (plan.units[index] ?? null);
      const terms = {
        // One marker for all samples of a question, so that their prompts begin alike.
        nonce: nonceOf(started.seed, keyOf({ ...action, task: { ...task, n: 0 } })),
        variant: variantOf(started, task.n),
        workspace: digest(`${started.seed} ${started.run} ${keyOf(action)}`),
      };
      const tokens = conversationTokens(started.config, place.windowTokens ?? null);
      return inShrinkingRoom(tokens, call, async (room, measured) => {
        const context = { ...place, index, unit, syntax, read, room };
        const own = index !== null && unit ? { ...context, index, unit } : null;
        const refused = own && task.role === "code" ? await refusedUnasked(own) : null;
        if (refused) return refused;
        const usual = await jobOf(task, context);
        if (usual === null) return { kind: "script", text: "" };
        const job = withEnvironmentComplaint(own ? withRemarks(usual, own) : usual, context);
        const answer = await converse(job, context, terms, measured);
        return job.finish?.(answer) ?? answer;
      });
    },
  };
}

function jobOf(task: Task, context: Context): Job | Promise<Job | null> {
  if (task.role === "reading") return readingJob(task, context);
  const { index, unit } = context;
  const own = index !== null && unit !== null ? { ...context, index, unit } : null;
  if (own?.unit.duty?.kind === "conformance") return conformanceJob(task, own);
  if (task.role === "brief")
    return (mayStartProject(context.run) && !context.unit ? starterJob : briefJob)(task, context);
  if (task.role === "approval") return approvalJob(task, context);
  assert(own !== null, `${task.role} is asked for without a unit`);
  switch (task.role) {
    case "code":
    case "repair":
      return codeJob(task, own).then((job) => shortened(job, task, own));
    case "tests":
    case "amend":
      return testsJob(task, own);
    case "script":
      return scriptJob(task, own);
    case "review":
      return reviewJob(task, own);
  }
}

// § Lets an author say that the test command or the environment is wrong, in place of its answer.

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
function withEnvironmentComplaint(job: Job, { sandbox }: Context): Job {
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
