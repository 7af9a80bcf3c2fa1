// Carries out a command from a comment and answers it in one comment of its own.
import { parseCommand } from "../../core/command/parse.ts";
import type { Command, Effect, Level } from "../../core/command/command.ts";
import {
  helpReply,
  misusedReply,
  notPermittedReply,
  unknownReply,
} from "../../core/command/replies.ts";
import { unreachable } from "../../core/kernel.ts";
import type { Outcome } from "../webhook/outcome.ts";
import { atLeast } from "../api/permission.ts";
import { ageMsMax, reply, trigger, type TriggerContext } from "./start.ts";
import { reread } from "./edited.ts";

type Commented = Extract<Outcome, { readonly kind: "comment" }>;

/** Bounds the replies of deliveries that were given up. */
const unsentMax = 1000;

/**
 * People below triage are not answered: on a public repository anybody may comment, and every
 * answer costs the installation's writes. Throws OutsideError when it has to be tried again.
 * @param unsent replies not written yet, by comment id. A retry only writes the reply: a command
 * that found no open run is in no journal, and must not reach a run that started since.
 * @returns what came of it, for the log.
 */
export async function answer(
  context: TriggerContext,
  comment: Commented,
  unsent: Map<number, string>,
): Promise<string> {
  const id = comment.commentId;
  const words = unsent.get(id);
  const done = words === undefined ? await execute(context, comment) : { words };
  if ("result" in done) return done.result;
  unsent.set(id, done.words);
  const [oldest = id] = unsent.keys();
  if (unsent.size > unsentMax) unsent.delete(oldest);
  const replied = await reply(context, comment, `<!-- quorum:answer ${id} -->`, done.words);
  unsent.delete(id);
  return replied ? "answered" : "reply limit reached";
}

async function execute(context: TriggerContext, comment: Commented): Promise<Done> {
  const parsed = parseCommand(comment.body);
  if (parsed.kind === "none") return { result: "no command" };
  if (context.clock.now() - Date.parse(comment.at) > ageMsMax) return { result: "too old" };
  const level = await context.permission(comment.place.repository, comment.sender);
  if (!atLeast(level, "triage")) return { result: "not permitted" };
  if (comment.isEdited) return { words: edited };
  return parsed.kind === "unknown"
    ? { words: unknownReply(parsed.word, parsed.near) }
    : await carryOut(context, comment, parsed.command, parsed.args, level);
}

/** Words to answer with, or, where somebody else has answered, what came of it for the log. */
type Done = { readonly words: string } | { readonly result: string };

async function carryOut(
  context: TriggerContext,
  comment: Commented,
  command: Command,
  args: string,
  level: Level,
): Promise<Done> {
  if (!atLeast(level, command.needs)) return { words: notPermittedReply(command) };
  const sent = { at: context.clock.now(), by: comment.sender, key: `comment:${comment.commentId}` };
  const effect = command.effect(args, sent);
  if (effect.kind === "misused") return { words: misusedReply(command, effect.problem) };
  return await perform(context, comment, effect);
}

async function perform(context: TriggerContext, comment: Commented, effect: Effect): Promise<Done> {
  switch (effect.kind) {
    case "help":
      return { words: helpReply(effect.verb) };
    case "start": {
      if (comment.issue.isPull) return { words: onPull };
      const result = await trigger(context, {
        place: comment.place,
        issue: comment.issue,
        sender: comment.sender,
        mode: effect.mode,
        cause: `comment:${comment.commentId}`,
        at: Date.parse(comment.at),
      });
      return { result };
    }
    case "report":
    case "tell": {
      const runs = context.runs.runsOf(comment.place.repository.id, comment.issue.number);
      const run = runs.find((one) => one.standing !== "over") ?? runs[0];
      if (run === undefined) return { words: nothingHere(comment) };
      if (effect.kind === "report") return { words: context.runs.words(run.id, effect.about) };
      if (effect.event.kind === "approved") await reread(context, run.id, comment, true);
      const event = { ...effect.event, writtenAt: Date.parse(comment.at) };
      const told = await context.runs.tell(run.id, event);
      return { words: told.ok ? "Done. See the status comment for progress." : told.error };
    }
    default:
      return unreachable(effect);
  }
}

const edited =
  "This command was edited before Quorum read it, so nothing was done. Write it in a new comment.";

const onPull = "Quorum works on issues: write the command on the issue that the run belongs to.";

const nothingHere = ({ issue }: Commented): string =>
  issue.isPull
    ? onPull
    : "No run is in progress on this issue, so nothing was done. `/quorum run` starts one.";
