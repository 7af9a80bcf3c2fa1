// Learns from the history of the base branch. No failure of this reaches the run.
import { learn, unavailable, type Risk } from "./model.ts";
import type { Instant } from "../../core/kernel.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { dayOf } from "../../engine/stores.ts";
import { Aborted } from "../../engine/loop/abort.ts";
import type { Ports } from "../../engine/ports.ts";
import { mine, unlessAborted } from "./engine/mine.ts";
import type { ActionContext, Outcome } from "../../engine/actions/context.ts";

interface Memory {
  /** By repository and branch. */
  readonly known: Map<string, { readonly risk: Risk; readonly until: Instant }>;
  /** An engine mines one history at a time, which bounds its memory. */
  queue: Promise<unknown>;
}

const memories = new WeakMap<Ports, Memory>();
const keptMs = 24 * 3_600_000;

export async function learnRisk(
  _action: ActionOf<"learnRisk">,
  context: ActionContext,
): Outcome<"learnRisk"> {
  const { ports, signal, now } = context;
  const memory = memories.get(ports) ?? { known: new Map(), queue: Promise.resolve() };
  memories.set(ports, memory);
  // Histories are arbitrary input, so any error means that this one cannot be read.
  const turn = memory.queue.then(() => learned(memory, context)).catch(() => unavailable);
  memory.queue = turn;
  const risk = await unlessAborted(signal, () => turn);
  if (risk === null) throw new Aborted();
  return [{ kind: "riskLearned", at: now(), risk }];
}

async function learned({ known }: Memory, context: ActionContext): Promise<Risk> {
  const { run, github, ports, signal, now } = context;
  const { repository, base } = run.started;
  for (const [key, { until }] of known) if (until <= now()) known.delete(key);
  const key = `${repository?.id}/${base.branch}`;
  const kept = known.get(key);
  if (kept) return kept.risk;
  if (!github.past) return unavailable;
  const mined = await mine(github.past, base.head, { clock: ports.clock, stop: signal });
  const risk = learn(mined, dayOf);
  known.set(key, { risk, until: now() + keptMs });
  return risk;
}
