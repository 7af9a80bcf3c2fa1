// What a label of Quorum's leads to: a run and a reaction, or one comment that says why not.
import { quoted } from "../../../core/command/replies.ts";
import type { Outcome } from "../webhook/outcome.ts";
import { react, reply } from "./reply.ts";
import { request, runOfRequest, type TriggerContext } from "./start.ts";

type Labelled = Extract<Outcome, { readonly kind: "trigger" }>;

/**
 * A label that no maintainer added is answered in one comment per issue, so that no bot can keep
 * Quorum writing. Throws OutsideError when it has to be tried again.
 * @returns what came of it, for the log.
 */
export async function labelled(context: TriggerContext, label: Labelled): Promise<string> {
  const { place, issue, sender } = label;
  const cause = `label:${issue.id}:${label.label}:${label.at}`;
  const wish = { ...label, cause, at: Date.parse(label.at) };
  const refuse = async (words: string, isNotice: boolean): Promise<string> => {
    const name = isNotice ? `${place.repository.id}/${issue.number}` : runOfRequest(wish);
    const marker = `<!-- quorum:trigger ${name} -->`;
    const replied = await reply(context, label, marker, words, isNotice ? "notice" : "reply");
    return replied ? "refused" : "refused; reply limit reached";
  };
  const started = await request(context, wish);
  if (!started.ok) return await refuse(started.error, label.isBot === true);
  // Only an issue template adds a label for somebody who may not triage.
  if (started.value === "not permitted" && sender.id === issue.author?.id) {
    return await refuse(byTemplate(label.label), true);
  }
  if (started.value === "started") {
    context.replying?.();
    await react(context, label, { kind: "issue", id: issue.number }, "eyes");
  }
  return started.value;
}

const byTemplate = (label: string): string =>
  `The label ${quoted(label)} came with the issue, so no run was started. Someone with write ` +
  "access can start one by commenting `/quorum run`.";
