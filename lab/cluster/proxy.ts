// A TCP proxy between one process and a server on this machine, which can drop all traffic.
import { connect, createServer, type Socket } from "node:net";
import { listen } from "./ports.ts";

/** @param overhear is called for each connection; what it returns gets the client's bytes. */
export async function openProxy(target: number, overhear?: () => (chunk: Buffer) => void) {
  const sockets = new Set<Socket>();
  /** What was held back during a cut; null while there is none. */
  let held: (() => void)[] | null = null;
  let bytes = 0;
  const pass = (step: () => void): void => (held ? void held.push(step) : step());
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from);
    from.on("error", () => {});
    from.on("data", (chunk: Buffer) => {
      bytes += chunk.length;
      pass(() => to.write(chunk));
    });
    from.on("close", () => {
      sockets.delete(from);
      pass(() => to.end());
    });
  };
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: target, host: "127.0.0.1", noDelay: true });
    if (overhear) client.on("data", overhear());
    forward(client, upstream);
    forward(upstream, client);
  });
  return {
    port: await listen(server),
    /** In both directions. */
    bytes: () => bytes,
    /** Whether the server's connection from this port is one of the proxy's. */
    has: (port: number | undefined): boolean => [...sockets].some((one) => one.localPort === port),
    /** Neither side gets data or an error. */
    cut: (): void => void (held ??= []),
    /** What was sent meanwhile arrives late, as it does when TCP retransmits. */
    mend(): void {
      const steps = held ?? [];
      held = null;
      for (const step of steps) step();
    },
    close(): void {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/**
 * Reads a client's side of PostgreSQL's protocol, and calls `count` for each Query and Execute.
 * Source: PostgreSQL manual, "Message Formats"; only the first message has no type byte.
 */
export function countStatements(count: () => void): (chunk: Buffer) => void {
  let rest = Buffer.from(" ");
  return (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 5 && rest.length > rest.readUInt32BE(1)) {
      if ("QE".includes(rest.toString("latin1", 0, 1))) count();
      rest = rest.subarray(1 + rest.readUInt32BE(1));
    }
  };
}
