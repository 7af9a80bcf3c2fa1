// Fetches objects with Git's smart HTTP protocol, in one request and outside the API's rate limit,
// unpacks them in memory, and lists the files of a commit from them.
import { createHash } from "node:crypto";
import { ReadableStream } from "node:stream/web";
import { promisify } from "node:util";
import { inflate } from "node:zlib";
import { z } from "zod";
import { parseStoredPath, type Mode, type Path } from "../../../core/tree.ts";
import { causeOf } from "../../../engine/log.ts";
import { lastingError, OutsideError } from "../../../engine/ports.ts";
import { treeTooLargeError, type TreeLimits } from "../../../engine/tree/size-limits.ts";
import { retryError, shortMessage } from "../api/errors.ts";
import type { Api } from "../api/request.ts";

interface FetchRequest {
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
export async function gitFetch(api: Api, url: string, fetch: FetchRequest): Promise<GitPack> {
  const { doing, lines, bytesMax, signal } = fetch;
  const packets = [...lines, "no-progress", "done"].map(packetLine).join("");
  const data = `${packetLine("command=fetch")}0001${packets}0000`;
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
    return await readPack(extractPack(chunks, signal), bytesMax);
  } catch (error) {
    throw new OutsideError(
      `While ${doing}, the download failed (${shortMessage(causeOf(error))}). ` +
        "Quorum retries automatically.",
      { outcome: "none", cause: error },
    );
  } finally {
    // Cancels the rest of the download. A stream that broke has reported that already.
    await chunks.return?.().catch(() => undefined);
  }
}

const wantsMax = 500;

/** The text of each blob, by its id. Throws OutsideError. */
export async function fetchTexts(
  ids: readonly string[],
  fetch: (lines: readonly string[], bytesRead: number) => Promise<GitPack>,
) {
  const texts = new Map<string, string>();
  for (let [from, bytesRead] = [0, 0]; from < ids.length; from += wantsMax) {
    const some = ids.slice(from, from + wantsMax);
    const wants = some.map((id) => `want ${id}`);
    const { objects } = await fetch(wants, bytesRead);
    for (const id of some) {
      const bytes = objects.get(id)?.bytes;
      if (!bytes) throw objectNotSentError(id);
      bytesRead += bytes.length;
      texts.set(id, bytes.toString());
    }
  }
  return texts;
}

export const packetLine = (line: string): string =>
  `${(line.length + 5).toString(16).padStart(4, "0")}${line}\n`;

/** The pack inside a response. After the line `packfile`, band 1 is data and band 3 an error. */
async function* extractPack(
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

// Unpacks a Git packfile in memory. Objects are named by their own hash, so none can be wrong.

interface GitObject {
  readonly type: "commit" | "tree" | "blob" | "tag";
  readonly bytes: Buffer;
}

export interface GitPack {
  /** By object id. */
  readonly objects: Map<string, GitObject>;
  /** False when reading stopped at the size limit. */
  readonly isComplete: boolean;
}

const objectTypes = [null, "commit", "tree", "blob", "tag"] as const;
const deltaType = 7;
/** Memory for the id and the record of an object, however small it is. */
const recordBytes = 256;

/**
 * Reads a pack that was requested without `thin-pack` and `ofs-delta`, so every delta names a base
 * in the same pack. Throws Malformed, or the error of the stream or of zlib.
 * Source: Git documentation, gitformat-pack(5).
 * @param bytesMax limit on the sum of the unpacked objects, checked before each is unpacked.
 */
export async function readPack(
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
): Promise<GitPack> {
  const reader = makeByteReader(chunks);
  const header = await reader.take(12);
  if (header.toString("latin1", 0, 8) !== "PACK\0\0\0\u0002") throw new Malformed("not a pack");
  const { objects, add, addDelta } = makeObjectStore();
  let room = bytesMax;
  for (let left = header.readUInt32BE(8); left > 0; left -= 1) {
    const start = await reader.peek(10);
    const code = (start.readUInt8(0) >> 4) & 7;
    const { value: size, end } = readSize(start, 0, 4);
    await reader.take(end);
    const base = code === deltaType ? (await reader.take(20)).toString("hex") : null;
    if (size > room) return { objects, isComplete: false };
    const bytes = await inflateNext(reader, size);
    room -= recordBytes + (base === null ? size : Math.max(size, resultSize(bytes).value));
    if (room < 0) return { objects, isComplete: false };
    const type = objectTypes[code];
    if (base !== null) addDelta(base, bytes);
    else if (type) add({ type, bytes });
    else throw new Malformed(`an object of type ${code}`);
  }
  // The checksum adds nothing to the object ids. Reading to the end frees the connection.
  await reader.peek(21);
  return { objects, isComplete: true };
}

function makeObjectStore() {
  const objects = new Map<string, GitObject>();
  /** Deltas that came before their base, by the id of the base. */
  const early = new Map<string, Buffer[]>();
  const add = (first: GitObject): void => {
    const ready = [first];
    for (const object of ready) {
      const { type, bytes } = object;
      const id = createHash("sha1").update(`${type} ${bytes.length}\0`).update(bytes).digest("hex");
      objects.set(id, object);
      for (const delta of early.get(id) ?? []) ready.push(applyDelta(object, delta));
      early.delete(id);
    }
  };
  const addDelta = (id: string, delta: Buffer): void => {
    const base = objects.get(id);
    if (base) return add(applyDelta(base, delta));
    const waiting = early.get(id) ?? [];
    waiting.push(delta);
    early.set(id, waiting);
  };
  return { objects, add, addDelta };
}

/** Least significant bits first; the top bit of a byte says that another follows. */
function readSize(bytes: Buffer, start: number, firstBits = 7) {
  let value = bytes.readUInt8(start) % 2 ** firstBits;
  let end = start + 1;
  for (let shift = firstBits; bytes.readUInt8(end - 1) >= 128; shift += 7, end += 1) {
    if (shift > 46) throw new Malformed("a size that is too long");
    value += (bytes.readUInt8(end) % 128) * 2 ** shift;
  }
  return { value, end };
}

const inflateAsync = promisify(inflate);
const inflatedShape = z.object({
  buffer: z.instanceof(Buffer),
  engine: z.object({ bytesWritten: z.number() }),
});
const cutOffError = z.object({ code: z.literal("Z_BUF_ERROR") });

/** Runs off the event loop. A pack does not store compressed lengths, so this reads ahead. */
async function inflateNext(reader: ByteReader, size: number): Promise<Buffer> {
  const options = { info: true, maxOutputLength: size + 1, chunkSize: size + 64 };
  for (let ahead = Math.ceil(size * 1.01) + 64; ; ahead *= 2) {
    const input = await reader.peek(ahead);
    try {
      const { buffer, engine } = inflatedShape.parse(await inflateAsync(input, options));
      if (buffer.length !== size) throw new Malformed("an object of another size than stated");
      await reader.take(engine.bytesWritten);
      return buffer;
    } catch (error) {
      if (!cutOffError.safeParse(error).success || input.length < ahead) throw error;
    }
  }
}

/** A delta starts with the sizes of its base and of its result. */
const resultSize = (delta: Buffer) => readSize(delta, readSize(delta, 0).end);

function applyDelta(base: GitObject, delta: Buffer): GitObject {
  const { value: size, end } = resultSize(delta);
  const bytes = Buffer.alloc(size);
  let [at, filled] = [end, 0];
  /** A number of which only the bytes with a flag are stored. */
  const sparse = (flags: number): number => {
    let value = 0;
    for (let n = 0; n < 4; n += 1) if ((flags >> n) & 1) value += delta.readUInt8(at++) * 256 ** n;
    return value;
  };
  while (at < delta.length) {
    const instruction = delta.readUInt8(at++);
    if (instruction < 128) {
      filled += delta.copy(bytes, filled, at, at + instruction);
      at += instruction;
    } else {
      const from = sparse(instruction & 15);
      const length = sparse((instruction >> 4) & 7) || 0x1_00_00;
      filled += base.bytes.copy(bytes, filled, from, from + length);
    }
  }
  if (filled !== size) throw new Malformed("a delta of another size than stated");
  return { type: base.type, bytes };
}

// Reads a stream of chunks in pieces of any length.

/** The bytes are not what the protocol or the file format allows. */
class Malformed extends Error {
  override readonly name = "Malformed";
}

type ByteReader = ReturnType<typeof makeByteReader>;

function makeByteReader(chunks: AsyncIterable<Uint8Array>) {
  const source = chunks[Symbol.asyncIterator]();
  let held: Buffer = Buffer.alloc(0);

  /** At least `length` bytes without consuming them; fewer only at the end of the stream. */
  const peek = async (length: number): Promise<Buffer> => {
    const parts: Uint8Array[] = [held];
    for (let size = held.length; size < length;) {
      const next = await source.next();
      if (next.done) break;
      parts.push(next.value);
      size += next.value.length;
    }
    if (parts.length > 1) held = Buffer.concat(parts);
    return held;
  };

  return {
    peek,
    /** Consumes exactly `length` bytes. Throws Malformed if the stream ends first. */
    async take(length: number) {
      const bytes = await peek(length);
      if (bytes.length < length) throw new Malformed("the response ended early");
      held = bytes.subarray(length);
      return bytes.subarray(0, length);
    },
  };
}

// Lists the files of a commit from Git's own commit and tree objects.

export interface ListedFile {
  readonly path: Path;
  readonly mode: Mode;
  readonly id: string;
}

/** Linux's PATH_MAX: git cannot check out a longer path. */
export const pathCharsMax = 4096;
/** A few tree objects that repeat each other can describe billions of entries. */
const entriesPerFileMax = 20;

/**
 * In git's order, without paths that git would refuse to check out. Throws OutsideError: lasting
 * when there are too many files, and not when an object is missing.
 * Source: Pro Git, "Git Objects".
 */
export function listPackedFiles(
  { objects }: GitPack,
  commit: string,
  limits: TreeLimits,
): ListedFile[] {
  const files: ListedFile[] = [];
  let entriesLeft = limits.entriesMax * entriesPerFileMax;
  const read = (id: string, type: "commit" | "tree"): Buffer => {
    const object = objects.get(id);
    if (object?.type === type) return object.bytes;
    throw objectNotSentError(id);
  };
  const walk = (tree: string, folder: string): void => {
    for (const { bits, name, id } of treeEntriesOf(read(tree, "tree"))) {
      if ((entriesLeft -= 1) < 0) throw treeTooLargeError("too many folders", limits);
      const text = folder + name;
      const path = text.length > pathCharsMax ? null : parseStoredPath(text);
      if (path === null) continue;
      const mode = modeOfBits(bits);
      if (mode === "folder") walk(id, `${path}/`);
      else if (files.push({ path, mode, id }) > limits.entriesMax) {
        throw treeTooLargeError(`more than ${limits.entriesMax} files`, limits);
      }
    }
  };
  walk(read(commit, "commit").toString("latin1", "tree ".length, "tree ".length + 40), "");
  return files;
}

export const objectNotSentError = (id: string): OutsideError =>
  retryError(
    `While reading the repository's files, GitHub did not send the object ${id.slice(0, 12)}.`,
  );

/** Each entry is an octal mode, a space, a name, a zero byte and an id of 20 bytes. */
export function* treeEntriesOf(tree: Buffer) {
  for (let at = 0; at < tree.length;) {
    const space = tree.indexOf(32, at);
    const zero = tree.indexOf(0, at);
    if (space === -1 || zero < space || zero + 21 > tree.length) {
      throw lastingError("The repository has a damaged tree object: check it with `git fsck`.");
    }
    const bits = Number.parseInt(tree.toString("latin1", at, space), 8);
    at = zero + 21;
    yield {
      bits,
      name: tree.toString("utf8", space + 1, zero),
      id: tree.toString("hex", zero + 1, at),
    };
  }
}

/** As git reads modes: old repositories have others, such as 100664. */
export function modeOfBits(bits: number): Mode | "folder" {
  switch (bits & 0o17_0000) {
    case 0o4_0000:
      return "folder";
    case 0o10_0000:
      return bits & 0o100 ? "100755" : "100644";
    case 0o12_0000:
      return "120000";
    default:
      return "160000";
  }
}
