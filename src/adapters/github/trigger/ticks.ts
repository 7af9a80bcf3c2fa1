// Carries out the ticks in a pull request's description. They are read from its history of edits,
// which says who ticked what, also where a delivery is late or Quorum has written over a tick.
import { isDeepStrictEqual } from "node:util";
import type { Instant } from "../../../core/kernel.ts";
import { isOver } from "../../../core/run/state.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { boxesIn } from "../../../core/decisions/run/boxes.ts";
import { runForAnswers } from "../../../core/decisions/run/follow-up.ts";
import { decisionsOnPull } from "../../../core/decisions/run/listed.ts";
import {
  changesBoxes,
  readTicks,
  seriesIn,
  type BoxEdit,
  type TickSeries,
} from "../../../core/decisions/run/ticks.ts";
import { makeMayWrite } from "../api/user-access.ts";
import type { WebhookOutcome } from "../webhook/payload.ts";
import { pause, readCurrentRuns, tellChoice } from "./answers.ts";
import { postReply } from "./reply.ts";
import { ageMsMax, type TriggerContext } from "./start.ts";

type Ticked = Extract<WebhookOutcome, { readonly kind: "ticked" }>;

/** With GitHub's pace, ticks count once their editor has paused for 30 seconds. */
const pausePolls = 0.25;
/** The time of an edit in its webhook and in the history may differ by this much. */
const sameMs = 2000;

/**
 * Answers each series of ticks once. Throws OutsideError when it has to be tried again.
 * @param memory for a caller that comes upon the same ticks again. Neither a reply, which can be
 * deleted, nor a run that is over keeps a refusal.
 * @returns what came of it, for the log.
 */
export async function handleTicks(
  context: TriggerContext,
  ticked: Ticked,
  memory?: { readonly handled: Record<string, Instant> },
): Promise<string> {
  const { place, pull } = ticked;
  const run = await retryUntilLoaded(() => context.runs.read(ticked.run));
  if (!run) return "no run";
  const pauseMs = Math.ceil(pausePolls * run.started.pace.pollMs);
  let [seen, all] = ["", await readSeries(context, ticked, pauseMs)];
  if (all.length === 0) return "no tick by somebody with write access";
  context.replying?.();
  for (let last = all.at(-1); last && last.key !== seen; last = all.at(-1)) {
    if (last.at < context.clock.now() - 2 * pauseMs) break;
    await pause(context, pauseMs);
    [seen, all] = [last.key, await readSeries(context, ticked, pauseMs)];
  }
  await context.turns(`ticks ${place.repository.id}/${pull}`, async () => {
    const comments = await context.threads(place.repository).read(pull);
    for (const series of all) {
      const key = `ticks:${pull}:${series.key}`;
      if (memory && Object.hasOwn(memory.handled, key)) continue;
      const marker = `<!-- quorum:answer ${key} -->`;
      const isAnswered = comments.some(({ isOwn, body }) => isOwn && body.includes(marker));
      const words = isAnswered ? "" : await carryOut(context, ticked, series, key);
      if (words !== "") {
        await postReply(context, { place, issue: { number: pull } }, marker, words).catch(
          (error: unknown) => rethrowOnceListed(context, error, run.started.pace.quietMs),
        );
      }
      if (memory) memory.handled[key] = series.at;
    }
  });
  return "answered";
}

/**
 * Several deliveries can stand for one series. If its reply may have been written, the next of them
 * must not get its turn before GitHub lists that reply.
 */
async function rethrowOnceListed(context: TriggerContext, error: unknown, quietMs: number) {
  if (!(error instanceof OutsideError) || error.outcome !== "unknown") throw error;
  await pause(context, quietMs);
  throw new OutsideError(error.message, { outcome: "none", retryAfterMs: error.retryAfterMs });
}

async function readSeries(
  context: TriggerContext,
  { place, pull, since, edit }: Ticked,
  pauseMs: number,
) {
  const versions = await context.threads(place.repository).descriptions(pull);
  const listed = versions.slice(1).map(({ by, at, body }, i): BoxEdit => {
    return { by, at, before: boxesIn(versions[i]?.body ?? ""), after: boxesIn(body) };
  });
  const isListed = listed.some(
    ({ at, before, after }) =>
      edit &&
      Math.abs(at - edit.at) <= sameMs &&
      isDeepStrictEqual([before, after], [edit.before, edit.after]),
  );
  const mayWrite = makeMayWrite(context.api(place.repository));
  const edits: BoxEdit[] = [];
  for (const one of [...listed, ...(edit && !isListed ? [edit] : [])]) {
    const isRecent = one.at > context.clock.now() - ageMsMax;
    const counts = isRecent && changesBoxes(one) && (await mayWrite(one.by));
    edits.push(counts ? one : { ...one, by: null });
  }
  // GitHub's times are whole seconds.
  return seriesIn(edits, Math.max(1000, pauseMs)).filter(({ at }) => at >= since - sameMs);
}

/** @returns the reply; empty where the ticks ask for nothing new. */
async function carryOut(context: TriggerContext, ticked: Ticked, series: TickSeries, key: string) {
  const { place, pull, run: id } = ticked;
  const all = await readCurrentRuns(context, place, id);
  const [own, found] = [
    all.find(({ started }) => started.run === id),
    runForAnswers(all, id, pull),
  ];
  if (!own || !found) return "";
  const standing = decisionsOnPull(found.run, found.pull, !isOver(found.run));
  const { text, questions } = readTicks(series, decisionsOnPull(own, pull), standing);
  // After a crash, the answer may be recorded and its reply missing.
  const isRecorded = all.some(({ commands }) => commands?.some((one) => one.key === key));
  if (text === "" && !isRecorded) return questions.join("\n\n");
  const sent = { at: context.clock.now(), by: series.by, key, writtenAt: series.at };
  const choice = { kind: "chosen", ...sent, unit: null, text, pull } as const;
  const told = await tellChoice(context, place, id, choice);
  return [told.ok ? told.value : told.error, ...questions].join("\n\n");
}
