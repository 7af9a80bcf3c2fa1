// Carries out a command from a comment and answers it in one comment of its own.
import { parseCommand } from "../../core/command/parse.ts";
import type { Command, Effect, Level } from "../../core/command/command.ts";
import {
  helpWords,
  misusedWords,
  notPermittedWords,
  unknownWords,
} from "../../core/command/words.ts";
import { unreachable } from "../../core/kernel.ts";
import type { Event } from "../../core/run/event.ts";
import type { RunSeen } from "../runs.ts";
import type { Outcome } from "../webhook/outcome.ts";
import { atLeast } from "../api/permission.ts";
import { ageMsMax, reply, trigger, type TriggerContext } from "./start.ts";

type Commented = Extract<Outcome, { readonly kind: "comment" }>;

/** Bounds the replies of deliveries that were given up. */
const unsentMax = 1000;

/**
 * People below triage are not answered: on a public repository anybody may comment, and every
 * answer costs the installation's writes. Throws OutsideError when it has to be tried again.
 * @param unsent replies not written yet, by comment id. A retry only writes the reply: running the
 * command again could undo a later one, such as a stop.
 * @returns what came of it, for the log.
 */
export async function answer(
  door: TriggerContext,
  comment: Commented,
  unsent: Map<number, string>,
): Promise<string> {
  const id = comment.commentId;
  const words = unsent.get(id);
  const done = words === undefined ? await execute(door, comment) : { words };
  if ("result" in done) return done.result;
  unsent.set(id, done.words);
  const [oldest = id] = unsent.keys();
  if (unsent.size > unsentMax) unsent.delete(oldest);
  await reply(door, comment, `<!-- quorum:answer ${id} -->`, done.words);
  unsent.delete(id);
  return "answered";
}

async function execute(door: TriggerContext, comment: Commented): Promise<Done> {
  const parsed = parseCommand(comment.body);
  if (parsed.kind === "none") return { result: "no command" };
  if (door.clock.now() - Date.parse(comment.at) > ageMsMax) return { result: "too old" };
  const level = await door.permission(comment.place.repository, comment.sender);
  if (!atLeast(level, "triage")) return { result: "not permitted" };
  return parsed.kind === "unknown"
    ? { words: unknownWords(parsed.word, parsed.near) }
    : await carryOut(door, comment, parsed.command, parsed.args, level);
}

/** Words to answer with, or, where somebody else has answered, what came of it for the log. */
type Done = { readonly words: string } | { readonly result: string };

async function carryOut(
  door: TriggerContext,
  comment: Commented,
  command: Command,
  args: string,
  level: Level,
): Promise<Done> {
  if (!atLeast(level, command.needs)) return { words: notPermittedWords(command) };
  const effect = command.effect(args, comment.sender, door.clock.now());
  if (effect.kind === "misused") return { words: misusedWords(command, effect.problem) };
  return await perform(door, comment, effect);
}

async function perform(door: TriggerContext, comment: Commented, effect: Effect): Promise<Done> {
  switch (effect.kind) {
    case "help":
      return { words: helpWords(effect.verb) };
    case "start": {
      if (comment.issue.isPull) return { words: onPull };
      const result = await trigger(door, {
        place: comment.place,
        issue: comment.issue,
        sender: comment.sender,
        mode: effect.mode,
        cause: `comment:${comment.commentId}`,
        at: Date.parse(comment.at),
      });
      return { result };
    }
    case "words": {
      const runs = runsHere(door, comment);
      const run = runs.find(isOpen) ?? runs[0];
      if (run === undefined) return { words: nothingHere(comment) };
      return { words: door.runs.words(run.id, effect.about) };
    }
    case "tell":
      return await tell(door, comment, runsHere(door, comment).find(isOpen), effect.event);
    case "choose":
    case "budget": {
      // A run that is over still knows a comment that is delivered again.
      const runs = runsHere(door, comment);
      const from = {
        at: door.clock.now(),
        by: comment.sender,
        key: `comment:${comment.commentId}`,
      };
      const event: Event =
        effect.kind === "choose"
          ? { kind: "chosen", ...from, unit: null, text: effect.text }
          : { ...effect, ...from, kind: "budgetRaised" };
      return await tell(door, comment, runs.find(isOpen) ?? runs[0], event);
    }
    default:
      return unreachable(effect);
  }
}

async function tell(
  door: TriggerContext,
  comment: Commented,
  run: RunSeen | undefined,
  event: Event,
) {
  if (run === undefined) return { words: nothingHere(comment) };
  const told = await door.runs.tell(run.id, event);
  return { words: told.ok ? "Done; the status comment shows how it goes on." : told.error };
}

const runsHere = (door: TriggerContext, { place, issue }: Commented) =>
  door.runs.runsOf(place.repository.id, issue.number);

const isOpen = (run: RunSeen): boolean => run.standing !== "over";

const onPull = "Quorum works on issues: write the command on the issue that the run belongs to.";

const nothingHere = ({ issue }: Commented): string =>
  issue.isPull
    ? onPull
    : "No run is under way on this issue, so nothing was done. `/quorum run` starts one.";
