// Fetches objects with Git's smart HTTP protocol: one request, outside the API's rate limit.
import { ReadableStream } from "node:stream/web";
import { z } from "zod";
import { causeOf } from "../../../engine/log.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { short } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import { makeByteReader, Malformed } from "./byte-reader.ts";
import { readPack, type Pack } from "./pack.ts";

interface Fetch {
  /** What is being done, as a gerund, for messages. */
  readonly doing: string;
  /** Arguments of the `fetch` command, such as `want ID`. ASCII only. */
  readonly lines: readonly string[];
  readonly bytesMax: number;
  /** Ends the download. */
  readonly signal?: AbortSignal;
}

/** Where Git is served: api.github.com → github.com, HOST/api/v3 → HOST. */
export const gitUrl = (apiUrl: string): string =>
  apiUrl.endsWith("/api/v3") ? apiUrl.slice(0, -7) : apiUrl.replace("://api.", "://");

/**
 * Throws OutsideError. An unknown object is not a lasting failure, since a replica may lag.
 * Source: Git documentation, gitprotocol-v2(5), "fetch".
 */
export async function gitFetch(api: Api, url: string, fetch: Fetch): Promise<Pack> {
  const { doing, lines, bytesMax, signal } = fetch;
  const packets = [...lines, "no-progress", "done"].map(packet).join("");
  const data = `${packet("command=fetch")}0001${packets}0000`;
  const body = await api.want({
    route: `POST ${url}/{owner}/{repo}.git/git-upload-pack`,
    git: true,
    readOnly: true,
    raw: true,
    phase: "read",
    doing,
    parameters: { data },
    shape: z.instanceof(ReadableStream<Uint8Array>),
  });
  const chunks = body.values();
  try {
    return await readPack(packIn(chunks, signal), bytesMax);
  } catch (error) {
    throw new OutsideError(
      `While ${doing}, the download failed (${short(causeOf(error))}). ` +
        "Quorum retries automatically.",
      { outcome: "none", cause: error },
    );
  } finally {
    // Cancels the rest of the download. A stream that broke has reported that already.
    await chunks.return?.().catch(() => undefined);
  }
}

export const packet = (line: string): string =>
  `${(line.length + 5).toString(16).padStart(4, "0")}${line}\n`;

/** The pack inside a response. After the line `packfile`, band 1 is data and band 3 an error. */
async function* packIn(
  chunks: AsyncIterable<Uint8Array>,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const reader = makeByteReader(chunks);
  let hasBegun = false;
  while ((await reader.peek(1)).length > 0) {
    signal?.throwIfAborted();
    const length = (await reader.take(4)).toString("latin1");
    if (!/^[0-9a-f]{4}$/.test(length)) throw new Malformed("not a response of Git");
    const payload = await reader.take(Math.max(0, Number.parseInt(length, 16) - 4));
    if (hasBegun && payload[0] === 1) {
      yield payload.subarray(1);
      continue;
    }
    const line = payload.toString().trim();
    if (line.startsWith("ERR ")) throw new Malformed(line.slice(4));
    if (payload[0] === 3) throw new Malformed(line.slice(1));
    hasBegun ||= line === "packfile";
  }
}
