// One client for each repository that is in use, and each repository's current name. A client
// remembers its writes, which GitHub's lists may not show yet, and makes them one after another; so
// there are never two for one repository.
import type { RepositoryRef } from "../../../core/run/names.ts";
import type { Clock } from "../../../engine/ports.ts";

/** This many clients are kept, however long ago they were used. */
const keptMin = 200;
/** After this long, GitHub shows all that a client has written. */
const lagMs = 60_000;

/**
 * @returns a function that finds the client of a key, or makes it. The client must call `markUsed`
 * with each request.
 */
export function keepClients<Client extends object>(clock: Pick<Clock, "now">) {
  /** Least recently used first. */
  const recent = new Map<string, { readonly client: Client; readonly at: number }>();
  /** A long action may hold a client that has left `recent`. */
  const held = new Map<string, WeakRef<Client>>();
  const collected = new FinalizationRegistry<string>((key) => {
    if (!held.get(key)?.deref()) held.delete(key);
  });

  function keep(key: string, client: Client): Client {
    const now = clock.now();
    recent.delete(key);
    recent.set(key, { client, at: now });
    for (const [oldest, { at }] of recent) {
      if (recent.size <= keptMin || at > now - lagMs) break;
      recent.delete(oldest);
    }
    return client;
  }

  return (key: string, make: (markUsed: () => void) => Client): Client => {
    const known = held.get(key)?.deref();
    if (known) return keep(key, known);
    const client: Client = make(() => keep(key, client));
    held.set(key, new WeakRef(client));
    collected.register(client, key);
    return keep(key, client);
  };
}

/** Each repository's current name and installation, by its id. */
export type RepositoryAddresses = ReturnType<typeof makeRepositoryAddresses>;

/** A run keeps the name that its repository had when it began; GitHub redirects it for a while. */
export function makeRepositoryAddresses() {
  const known = new Map<number, RepositoryRef>();
  const gone = new Set<number>();
  return {
    learn(ref: RepositoryRef) {
      // A delivery that is retried may name an installation that another has replaced since.
      const installation = known.get(ref.id)?.installation ?? ref.installation;
      if (installation === ref.installation || !gone.has(ref.installation)) known.set(ref.id, ref);
    },
    /** An installation was removed or suspended, or is back. */
    markGone: (installation: number, isGone: boolean) => {
      if (isGone) gone.add(installation);
      else gone.delete(installation);
    },
    /** The same repository under its newest name and installation, as far as is known. */
    current: (ref: RepositoryRef) => known.get(ref.id) ?? ref,
    /** Ids of the repositories that were last seen in an installation. */
    under: (installation: number) =>
      [...known.values()].filter((one) => one.installation === installation).map((one) => one.id),
  };
}
