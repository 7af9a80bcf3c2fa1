// Carries out a button of Quorum's check, or "Re-run", as the command that it stands for.
import { notPermittedReply } from "../../../core/command/replies.ts";
import { commandOf } from "../../../core/command/table.ts";
import { assert } from "../../../core/kernel.ts";
import { issueOf, runOfCheck } from "../../../core/run/names.ts";
import { atLeast } from "../api/permission.ts";
import type { OwnChecks } from "../repository/checks.ts";
import type { Outcome } from "../webhook/outcome.ts";
import { reply } from "./reply.ts";
import type { TriggerContext } from "./start.ts";
import { requestCheck } from "./check.ts";
import { loading } from "../../../engine/journal/not-loaded.ts";

type Pressed = Extract<Outcome, { readonly kind: "pressed" }>;

/**
 * Only a refusal gets a comment: the gate itself shows a success. "Re-run" is a retry where that
 * applies, and otherwise only a poll. Throws OutsideError when it has to be tried again.
 * @param key identifies the delivery by its signed body.
 * @returns what came of it, for the log.
 */
export async function press(
  context: TriggerContext,
  checks: OwnChecks,
  { place, head, sender, button, externalId }: Pressed,
  key: string,
): Promise<string> {
  const { runs, clock } = context;
  const repositoryId = place.repository.id;
  const isRerun = button === "rerun";
  const restated = isRerun ? await checks.restate(head, clock.now()) : [];
  const [run] = (externalId === null ? restated : [externalId]).flatMap(
    (id) => runOfCheck(id) ?? [],
  );
  if (!run || !runs.runsOf(repositoryId, issueOf(run)).some(({ id }) => id === run))
    return "no run";
  const level = sender ? await context.permission(place.repository, sender) : "none";
  if (!sender || !atLeast(level, "triage")) return "not permitted";
  const refuse = async (words: string): Promise<string> => {
    const issue = { number: issueOf(run) };
    await reply(context, { place, issue }, `<!-- quorum:answer ${key} -->`, words);
    return "refused";
  };
  const command = commandOf(isRerun ? "retry" : button);
  assert(command !== null, `the button ${button} has no command`);
  if (!atLeast(level, command.needs)) return await refuse(notPermittedReply(command));
  if (isRerun && (await loading(() => runs.read(run)))?.started.check) {
    const again = { place, number: issueOf(run), sender, key, seen: head };
    const started = await requestCheck(context, again);
    return started.ok ? started.value : await refuse(started.error);
  }
  const effect = command.effect("", { at: clock.now(), by: sender, key });
  assert(effect.kind === "tell", `the button ${button} records nothing`);
  const { event } = effect;
  const told = await runs.tell(run, event.kind === "approved" ? { ...event, head } : event);
  if (isRerun || button === "approve") runs.wake({ repositoryId, head });
  if (told.ok) return event.kind;
  return isRerun ? "polled" : await refuse(told.error);
}
