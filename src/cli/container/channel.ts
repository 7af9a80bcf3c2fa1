// The messages between the command on the host and the relay in its container, as lines of JSON on
// the engine's standard streams. These work alike in every engine, and nothing stores them.
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import type { Address } from "./arguments.ts";
import type { Host } from "./host.ts";

/** Bytes of a connection to the host's loopback, in base64; null once it is closed. */
interface Packet {
  readonly kind: "packet";
  readonly id: number;
  readonly bytes: string | null;
}

export interface Start {
  readonly kind: "start";
  readonly version: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly host: Host;
  readonly addresses: readonly Address[];
}

export type ToRelay =
  | Start
  | Packet
  | { readonly kind: "stdin"; readonly bytes: string | null }
  | { readonly kind: "signal"; readonly signal: NodeJS.Signals };

export type ToHost =
  | Packet
  | { readonly kind: "stdout" | "stderr"; readonly text: string }
  | { readonly kind: "reads" }
  /** `address` counts in those of the start, so the container can reach no other. */
  | { readonly kind: "connect"; readonly id: number; readonly address: number }
  | { readonly kind: "ended"; readonly code: number };

/** JSON leaves Unicode's line and paragraph separators as they are, and readline splits at them. */
const lineOf = (message: ToHost | ToRelay): string =>
  JSON.stringify(message).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");

export const sendTo =
  (output: Writable) =>
  (message: ToHost | ToRelay): void =>
    void output.write(`${lineOf(message)}\n`);

/** Lines that are no message, such as an engine's own words, are passed over. */
export async function* messagesIn<Message>(input: Readable): AsyncIterable<Message> {
  for await (const line of createInterface({ input })) {
    if (line.startsWith('{"kind":') && line.endsWith("}")) yield JSON.parse(line);
  }
}

/** One end of the connections that pass through the channel. */
export function openTunnel(send: (packet: Packet) => void) {
  const sockets = new Map<number, Socket>();
  return {
    add(id: number, socket: Socket): void {
      sockets.set(id, socket);
      socket.on("data", (bytes: Buffer) =>
        send({ kind: "packet", id, bytes: bytes.toString("base64") }),
      );
      // An error closes the socket, and the client reports that in its own words.
      socket.on("error", () => undefined);
      socket.on("close", () => {
        sockets.delete(id);
        send({ kind: "packet", id, bytes: null });
      });
    },
    take({ id, bytes }: Packet): void {
      if (bytes === null) sockets.get(id)?.end();
      else sockets.get(id)?.write(Buffer.from(bytes, "base64"));
    },
    close(): void {
      for (const socket of sockets.values()) socket.destroy();
    },
  };
}
