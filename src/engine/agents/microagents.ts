// The agents of a real run: each task becomes a job, and each job a conversation with a model.
import { nonceOf } from "../../core/prompts/nonce.ts";
import type { Task } from "../../core/election/task.ts";
import { conversationTokens } from "../../core/prompts/window.ts";
import { digest } from "../../core/digest.ts";
import { assert } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/syntax.ts";
import { isTestPath } from "../../core/red-flags/paths.ts";
import { keyOf } from "../../core/run/action-table.ts";
import { variantOf } from "../../core/run/sample-origin.ts";
import { affectedTests } from "../../core/verify/affected-tests.ts";
import { changesBetween } from "../tree/trees.ts";
import type { Agents } from "./agents.ts";
import { mayStartProject } from "../../features/new-project/run.ts";
import { starterJob } from "../../features/new-project/engine.ts";
import { openIndexes, type Indexes } from "../tree/indexes.ts";
import { isBranchVersion } from "../../features/whole-program/model/round.ts";
import { observeBranch } from "../../features/whole-program/engine/checks.ts";
import { conformanceJob } from "../../features/whole-program/engine/conformance.ts";
import { inTurns, type Turns } from "../tree/turns.ts";
import { observe, reviewJob, scriptJob } from "./behaviour.ts";
import { approvalJob, briefJob } from "./brief.ts";
import { codeJob } from "./code.ts";
import { converse, inShrinkingRoom } from "./conversation.ts";
import { refusedUnasked } from "../../features/contracts/engine/contracts.ts";
import type { Context, Job } from "./assignment.ts";
import { withEnvironmentComplaint } from "./environment.ts";
import { flagManual } from "../../features/manual-commits/engine/manual.ts";
import { withRemarks } from "../../features/review-comments/engine/revision.ts";
import { shortened } from "../../features/short-prompts/engine.ts";
import { testsJob } from "./tests.ts";
import { readingJob } from "../../features/specification/engine/reading.ts";
import { measureStrength } from "../../features/contracts/engine/strength.ts";
import { checkChange } from "../../features/check/engine/check.ts";
import type { Checker } from "../../features/check/engine/checker.ts";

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
