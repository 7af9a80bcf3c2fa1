// Tells code in this process of every event, whichever apps are installed.
import { payloadOf } from "./deliveries.ts";
import type { JsonObject } from "./json.ts";
import type { Event, World } from "./world.ts";

export interface Emitted {
  /** The webhook's name, such as `issue_comment`. */
  readonly name: string;
  /** `owner/name`. */
  readonly repository: string;
  /** The webhook's payload, without `installation`. */
  readonly payload: JsonObject;
  readonly byWorkflowToken: boolean;
}

export interface Listeners {
  /**
   * A listener is called during the write that causes the event, so it must not throw, and what it
   * writes to that repository waits until then. @returns a function that unsubscribes.
   */
  readonly subscribe: (listener: (emitted: Emitted) => void) => () => void;
  tell(world: World, event: Event): void;
}

export function makeListeners(): Listeners {
  const listeners = new Set<(emitted: Emitted) => void>();
  return {
    subscribe(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    tell(world, event) {
      const { name, repository, actor } = event;
      if (repository === null || listeners.size === 0) return;
      const emitted = {
        name,
        repository: `${repository.owner.login}/${repository.name}`,
        payload: payloadOf(world, null, event),
        byWorkflowToken: actor.workflow === true,
      };
      for (const listener of listeners) listener(emitted);
    },
  };
}
