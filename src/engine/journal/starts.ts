// Who started runs lately, read from the first events of the newest journals.
import type { Instant } from "../../core/kernel.ts";
import type { RunId } from "../../core/run/names.ts";
import { OutsideError, type Journal } from "../ports.ts";
import { NotLoaded } from "./not-loaded.ts";

/** When a person started runs after an instant, newest first. Child runs do not count. */
export function startedBy(
  journal: Pick<Journal, "all" | "read">,
  repositoryId: number,
  actorId: number,
  since: Instant,
): readonly Instant[] {
  const times: Instant[] = [];
  for (const id of journal.all({ repositoryId })) {
    const first = id.startsWith(`${repositoryId}/`) ? firstEvent(journal, id) : undefined;
    if (first?.kind !== "started") continue;
    if (first.at <= since) break;
    if (first.by.id === actorId && !first.parent) times.push(first.at);
  }
  return times;
}

/** A damaged journal must not keep other runs from starting. */
function firstEvent(journal: Pick<Journal, "read">, id: RunId) {
  try {
    const [events] = journal.read(id);
    return events?.[0];
  } catch (error) {
    if (error instanceof OutsideError && !(error instanceof NotLoaded)) return undefined;
    throw error;
  }
}
