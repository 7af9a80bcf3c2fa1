// The operator's kill switch: paused installations get no work, and their webhooks wait.
import type { RunId } from "../../core/run/names.ts";
import { parkedUntil, type Inbox } from "../../engine/inbox.ts";
import { foldJournal } from "../../engine/journal/fold.ts";
import type { Journal } from "../../engine/ports.ts";
import { parsePayload } from "./webhook/payload.ts";

/** Everything, or the ids of installations. */
export type Paused = "all" | readonly number[];

/** @param installation null for what belongs to the app as a whole. */
export const isPaused = (paused: Paused | undefined, installation: number | null): boolean =>
  paused === "all" || (installation !== null && (paused?.includes(installation) ?? false));

/** The journal without the live runs that are paused, so that the engine does not resume them. */
export function pausedJournal(journal: Journal, paused: Paused | undefined): Journal {
  if (paused === undefined) return journal;
  const installationOf = (id: RunId): number | null =>
    (journal.snapshots?.read(id) ?? foldJournal(journal, id).run?.started)?.repository
      ?.installation ?? null;
  // A worker asks again for each shard that it gains, and folding takes long.
  let known = new Map<RunId, boolean>();
  return {
    ...journal,
    live() {
      const isHeld = (id: RunId): boolean => known.get(id) ?? isPaused(paused, installationOf(id));
      known = new Map(journal.live().map((id) => [id, isHeld(id)]));
      return [...known].flatMap(([id, held]) => (held ? [] : id));
    },
  };
}

/** An inbox that stores every delivery, and keeps the paused ones until it is opened again. */
export function pausedInbox(inbox: Inbox, paused: Paused | undefined): Inbox {
  if (paused === undefined) return inbox;
  if (paused === "all") return { ...inbox, claim: () => null, dueAt: () => null };
  return {
    ...inbox,
    claim(now) {
      for (let one = inbox.claim(now); one !== null; one = inbox.claim(now)) {
        const { installation } = parsePayload(JSON.parse(one.payload));
        if (!isPaused(paused, installation?.id ?? null)) return one;
        inbox.failed(one.delivery, "its installation is paused", parkedUntil);
      }
      return null;
    },
  };
}
