// The actions of an election: drawing a sample and observing a version of the code.
import type { ActionOf } from "../../core/run/action.ts";
import { openRounds } from "../../features/review-comments/run/remarks.ts";
import { isAmendment } from "../../features/final-pull-request/run/begin.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import type { ActionContext, Outcome } from "./context.ts";
import { openCalls, replacesModels } from "./calls.ts";
import { dutyOf } from "../../features/whole-program/run/scope.ts";
import { withFiles } from "../tree/prepared.ts";
import { withUnseenImages } from "../../core/run/samples.ts";

/**
 * Draws one sample. Throws Aborted where the run or the process stopped, and OutsideError when the
 * model said nothing, lasting when the run's money is used up. The conversation is saved until
 * the answer is recorded, so that a retry continues where the conversation was.
 */
export async function sample(
  action: ActionOf<"sample">,
  context: ActionContext,
): Outcome<"sample"> {
  const { run, ports, agents, trees, images, sandbox } = context;
  const { unit, attempt, task } = action;
  if (replacesModels(context)) return [];
  const isVoting = unit !== null && run.units[unit]?.phase.kind === "voting";
  const files = isVoting ? preparedFiles(run, unit) : [];
  const tree = withFiles(await trees.start(run, action.onto, unit), files);
  const base = await baseFor(unit, { run, trees });
  const { images: shown, lost } = await images(run);
  const place = {
    run: withUnseenImages(run, { models: [], lost }),
    tree,
    ...base,
    images: shown,
    sandbox: usesSandbox(run) ? sandbox : null,
  };
  const { call, model, blind, ...own } = openCalls(action, context);
  const answer = await agents.sample(action, { ...place, ...own }, call);
  const sample = { role: task.role, round: task.round, n: task.n, model, answer };
  const unseen = blind.size + lost.length > 0 && { unseenImages: { models: [...blind], lost } };
  return [{ kind: "answered", at: ports.clock.now(), unit, attempt, sample, ...unseen }];
}

async function baseFor(unit: number | null, { run, trees }: Pick<ActionContext, "run" | "trees">) {
  const hasDuty = unit !== null && dutyOf(run, run.plan.units[unit]) !== undefined;
  // Reviewers saw the whole pull request, as it differs from the base.
  const isReviewed = unit !== null && isAmendment(run, unit) && openRounds(run, unit).length > 0;
  if (isReviewed) {
    return { base: await trees.at(run, run.review?.base?.common ?? run.started.base.head) };
  }
  return hasDuty ? { base: await trees.at(run, run.started.base.head) } : {};
}

export async function observe(
  action: ActionOf<"observe">,
  { run, agents, trees, sandbox, now }: ActionContext,
): Outcome<"observe"> {
  const { unit, attempt, onto } = action;
  const tree = withFiles(await trees.start(run, onto, unit), preparedFiles(run, unit));
  const base = await baseFor(unit, { run, trees });
  const observation = await agents.observe(action, { run, tree, ...base, sandbox });
  return [{ kind: "observed", at: now(), unit, attempt, observation }];
}
