// Receives PostgreSQL's notifications on one connection, which is replaced when it fails.
import type pg from "pg";

/**
 * Calls `hear` for each `pg_notify(channel, payload)`, and with null after each connection,
 * because notifications may have been missed. @returns a function that ends the calls.
 */
export type Listen = (channel: string, hear: Hear) => () => void;
type Hear = (payload: string | null) => void;

const checkMs = 1000;

export function openListener(newClient: () => pg.Client) {
  const channels = new Map<string, Set<Hear>>();
  const subscribed = new Set<string>();
  let client: pg.Client | null = null;
  let timer: NodeJS.Timeout | undefined;
  let turn = Promise.resolve();
  let isClosed = false;

  const tell = (channel: string, payload: string | null): void =>
    channels.get(channel)?.forEach((hear) => hear(payload));

  async function check(): Promise<void> {
    if (!client) {
      client = newClient().on("error", () => {});
      client.on("notification", ({ channel, payload = "" }) => tell(channel, payload));
      await client.connect();
    }
    for (const channel of channels.keys()) {
      if (subscribed.has(channel)) continue;
      await client.query(`listen ${client.escapeIdentifier(channel)}`);
      subscribed.add(channel);
      tell(channel, null);
    }
    await client.query("select");
  }

  function drop(): void {
    client?.connection.stream.destroy();
    client = null;
    subscribed.clear();
  }

  function schedule(): void {
    turn = turn.then(async () => {
      if (isClosed) return;
      await check().catch(drop);
      clearTimeout(timer);
      timer = setTimeout(schedule, checkMs).unref();
    });
  }

  const listen: Listen = (channel, hear) => {
    channels.set(channel, (channels.get(channel) ?? new Set<Hear>()).add(hear));
    schedule();
    return () => void channels.get(channel)?.delete(hear);
  };

  async function close(): Promise<void> {
    isClosed = true;
    await turn;
    clearTimeout(timer);
    drop();
  }

  return { listen, close };
}
