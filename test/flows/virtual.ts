// The whole app and the forge under a virtual clock, which stands still while either is at work.
import { onTestFinished } from "vitest";
import { openVirtualTime } from "../../lab/simulate/virtual.ts";
import { stage, type Scene, type Stage } from "./stage.ts";

export const minute = 60_000;

export interface VirtualStage extends Stage {
  /** Lets so much time pass. */
  pass(ms: number): Promise<void>;
  /** Lets time pass until something is so. Throws if that takes longer than `limitMs`. */
  within(limitMs: number, so: () => boolean | Promise<boolean>): Promise<void>;
  /** Every request that the app has sent, as its method and path. */
  sent(): readonly string[];
}

let closeLast = (): void => undefined;

/**
 * Replaces an earlier virtual clock of the same test. It begins at the last midnight, so that no
 * test depends on the real time of day. A later start would make the sandbox take other tests'
 * installs in the shared cache for abandoned.
 * @param delivered resolves when the forge has done all that a request set off.
 */
export function virtualTime(delivered: () => Promise<void>) {
  closeLast();
  const start = Date.now() - (Date.now() % (24 * 60 * minute));
  const { clock, send, pass, within, close } = openVirtualTime(delivered, start);
  closeLast = close;
  onTestFinished(close);
  return { clock, send, pass, within };
}

export async function virtualStage(scene: Scene = {}): Promise<VirtualStage> {
  let delivered = (): Promise<void> => Promise.resolve();
  const { clock, send, ...time } = virtualTime(() => delivered());
  const s = await stage({ ...scene, time: { clock, send } });
  const { admin } = s.forge;
  delivered = () => admin.settled();
  const sent: string[] = [];
  let seen = 0;
  return {
    ...s,
    ...time,
    sent() {
      for (const { by, method, path } of admin.requests().slice(seen)) {
        if (by === "quorum") sent.push(`${method} ${path}`);
        seen += 1;
      }
      return [...sent];
    },
  };
}
