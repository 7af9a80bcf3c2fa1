// The replies that samples have bought, over all processes of a world, and which were bought again.
import { keyOf, sampleKey } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { RunId } from "../../src/core/run/names.ts";
import type { Agents, CallModel, Workplace } from "../../src/engine/agents/agents.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { hash } from "./random.ts";

export interface Purchase {
  /** The run and the key of the action. */
  readonly sample: string;
  /** The number of replies before it in its conversation. */
  readonly turn: number;
}

/** In every fifth world some samples take many calls, and faults are aimed at them. */
export const hasLongSamples = (seed: number): boolean => seed % 5 === 4;

/** From this turn on, starting a sample again would cost more than a crash may. */
export const lateTurn = 5;

export const isOfEditor = ({ sample }: Purchase): boolean => sample.includes(" edit/");

/** A crash may cost this many calls of a sample, with the one that it interrupts. */
const callsAgainMax = 5;

/** The same agents, which report each reply that they get. */
export function reportingPurchases(agents: Agents, bought: (one: Purchase) => void): Agents {
  const reporting =
    ({ run }: Workplace, key: string, call: CallModel): CallModel =>
    async (prompt) => {
      const reply = await call(prompt);
      bought({ sample: `${run.started.run} ${key}`, turn: prompt.turns?.length ?? 0 });
      return reply;
    };
  const [edit, describe] = [agents.edit?.bind(agents), agents.describe?.bind(agents)];
  const { rank } = agents;
  return {
    ...agents,
    sample: (action, place, call) =>
      agents.sample(action, place, reporting(place, keyOf(action), call)),
    ...(describe && {
      // Another tree or another question begins another conversation.
      describe: (action, place, call) =>
        describe(action, place, (prompt) => {
          const key = `${keyOf(action)}/${treeDigest(place.tree)}/${hash(prompt.user)}`;
          return reporting(place, key, call)(prompt);
        }),
    }),
    ...(rank && {
      rank: (question, place, call) =>
        rank(question, place, reporting(place, `rank/${hash(JSON.stringify(question))}`, call)),
    }),
    ...(edit && {
      edit(editing, place, call) {
        const { unit } = editing;
        const key = `edit/${unit}/${place.run.units[unit]?.attempt}/${treeDigest(place.tree)}`;
        return edit(editing, place, reporting(place, key, call));
      },
    }),
  };
}

export type Purchases = ReturnType<typeof openPurchases>;

export function openPurchases(count: (kind: string) => void) {
  /** By sample: how many replies its conversation has, and how many it got in all. */
  const samples = new Map<string, { readonly length: number; readonly replies: number }>();
  const excesses: string[] = [];
  function add({ sample, turn }: Purchase, hasThrown: boolean): void {
    const { length = 0, replies = 0 } = samples.get(sample) ?? {};
    samples.set(sample, { length: turn + 1, replies: replies + 1 });
    if (turn >= length) return;
    count("reply bought again");
    if (hasThrown) excesses.push(`a reply of ${sample} was bought again after an exception`);
    const calls = length - turn + 1;
    if (calls > callsAgainMax) excesses.push(`${calls} calls of ${sample} were bought again`);
  }
  return {
    /** A crash may cost a few replies, but an exception within one process none. */
    ofProcess() {
      const thrown = new Set<string>();
      return {
        add: (one: Purchase) => add(one, thrown.has(one.sample)),
        threw: (action: string) => void thrown.add(action),
      };
    },
    /** The samples that went back further than a crash may take them. */
    excesses: (): readonly string[] => excesses,
    /** Each reply that an answer rests on is counted, and none is counted that was not bought. */
    miscounted(run: RunId, events: readonly Event[]): readonly string[] {
      let [used, bought] = [0, 0];
      for (const event of events) {
        if (event.kind !== "answered") continue;
        used += samples.get(`${run} ${sampleKey(event, event.sample)}`)?.length ?? 0;
      }
      for (const [sample, { replies }] of samples) {
        if (sample.startsWith(`${run} `)) bought += replies;
      }
      const counted = events.filter(({ kind }) => kind === "called").length;
      if (used <= counted && counted <= bought) return [];
      return [`${run} counts ${counted} calls, but used ${used} of the ${bought} that it bought`];
    },
  };
}
