// The actions of an election: drawing a sample and observing a version of the code.
import { thinkingUsedUp } from "../../core/agent/reply.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { keyOf } from "../../core/run/action-table.ts";
import { replacementsFor } from "../../core/run/election/models.ts";
import { openRounds } from "../../core/run/mend/remarks.ts";
import { isAmendment } from "../../core/run/review/begin.ts";
import { dueIn } from "../../core/run/next.ts";
import { preparedFiles } from "../../core/run/unit/packages.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import type { ActionContext, Outcome } from "./context.ts";
import { dutyOf } from "../../core/run/whole/scope.ts";
import { drawFor } from "../agent/draws.ts";
import { needsRaisedLimit, withRaisedLimit } from "../agent/output-limit.ts";
import { call, mustWait } from "../budget/model-call.ts";
import { Aborted } from "../loop/abort.ts";
import { withFiles } from "../tree/prepared.ts";
import { OutsideError } from "../ports.ts";
import { withUnseenImages } from "../../core/run/election/samples.ts";

/**
 * Draws one sample. Throws Aborted where the run or the process stopped, and OutsideError when the
 * model said nothing, lasting when the run's money is used up. The conversation is saved until
 * the answer is recorded, so that a retry continues where the conversation was.
 */
export async function sample(
  action: ActionOf<"sample">,
  { run, loaded, ports, agents, trees, images, sandbox, spending, signal }: ActionContext,
): Outcome<"sample"> {
  const { unit, attempt, task } = action;
  const names = replacementsFor(loaded.run, agents.models);
  if (names) {
    // All samples that are due get here, and start again once the first has recorded it.
    if (!loaded.noted.some(({ kind }) => kind === "modelsReplaced"))
      spending.charge(loaded, { kind: "modelsReplaced", at: ports.clock.now(), names });
    return [];
  }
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
  const key = keyOf(action);
  const drawn = drawFor(loaded.run, action, agents.models);
  const windowTokens = ports.model.windowTokens?.(drawn.how) ?? null;
  const blind = new Set<string>();
  const onStep = (step: string): void => {
    if (loaded.steps.has(action)) loaded.steps.set(action, step);
  };
  const own = { windowTokens, saved: loaded.conversations.of(key), onStep };
  const answer = await agents.sample(action, { ...place, ...own }, async (prompt) => {
    signal.throwIfAborted();
    const sent = () => (loaded.raisedLimits.has(drawn.model) ? withRaisedLimit(prompt) : prompt);
    // Nothing is awaited between this check and the reservation in `call`.
    while (mustWait(sent(), drawn.how, unit, loaded, ports)) {
      await loaded.headroom.released(signal);
      signal.throwIfAborted();
    }
    if (!dueIn(loaded.run, unit ?? "run").some((one) => one.key === key)) throw new Aborted();
    const wasRaised = loaded.raisedLimits.has(drawn.model);
    const reply = await call(sent(), drawn, unit, loaded, ports, spending, signal);
    if (!wasRaised && needsRaisedLimit(prompt, reply)) {
      loaded.raisedLimits.add(drawn.model);
      const name = agents.models[drawn.how.model] ?? "the model";
      const cause = `${name}: ${thinkingUsedUp(prompt.outputTokensMax)}`;
      throw new OutsideError(`${cause}; it is now ${sent().outputTokensMax}`, { outcome: "none" });
    }
    if (reply.kind === "answered" && reply.imagesLeftOut)
      blind.add(agents.models[drawn.how.model] ?? "");
    return reply;
  });
  const sample = { role: task.role, round: task.round, n: task.n, model: drawn.model, answer };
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
