// How metrics and traces are attached to the engine and to the requests to GitHub.
import type { Watcher } from "../../engine/log.ts";
import type { Ports } from "../../engine/ports.ts";

/** It changes no result. */
export interface Observer {
  readonly watch: Watcher;
  /** @param models their names, by the index that a draw has. */
  readonly ports: (ports: Ports, models: readonly string[]) => Ports;
  readonly fetch: (send: typeof fetch) => typeof fetch;
}

export function both(outer: Observer, inner: Observer | null): Observer {
  if (inner === null) return outer;
  return {
    watch(...all) {
      outer.watch(...all);
      inner.watch(...all);
    },
    ports: (ports, models) => outer.ports(inner.ports(ports, models), models),
    fetch: (send) => outer.fetch(inner.fetch(send)),
  };
}
