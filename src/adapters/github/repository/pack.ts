// Unpacks a Git packfile in memory. Objects are named by their own hash, so none can be wrong.
import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { inflate } from "node:zlib";
import { z } from "zod";
import { makeByteReader, Malformed, type ByteReader } from "./byte-reader.ts";

interface GitObject {
  readonly type: "commit" | "tree" | "blob" | "tag";
  readonly bytes: Buffer;
}

export interface Pack {
  /** By object id. */
  readonly objects: Map<string, GitObject>;
  /** False when reading stopped at the size limit. */
  readonly isComplete: boolean;
}

const types = [null, "commit", "tree", "blob", "tag"] as const;
const deltaType = 7;
/** Memory for the id and the record of an object, however small it is. */
const recordBytes = 256;

/**
 * Reads a pack that was requested without `thin-pack` and `ofs-delta`, so every delta names a base
 * in the same pack. Throws Malformed, or the error of the stream or of zlib.
 * Source: Git documentation, gitformat-pack(5).
 * @param bytesMax limit on the sum of the unpacked objects, checked before each is unpacked.
 */
export async function readPack(chunks: AsyncIterable<Uint8Array>, bytesMax: number): Promise<Pack> {
  const reader = makeByteReader(chunks);
  const header = await reader.take(12);
  if (header.toString("latin1", 0, 8) !== "PACK\0\0\0\u0002") throw new Malformed("not a pack");
  const { objects, add, addDelta } = makeObjects();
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
    const type = types[code];
    if (base !== null) addDelta(base, bytes);
    else if (type) add({ type, bytes });
    else throw new Malformed(`an object of type ${code}`);
  }
  // The checksum adds nothing to the object ids. Reading to the end frees the connection.
  await reader.peek(21);
  return { objects, isComplete: true };
}

function makeObjects() {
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
const inflated = z.object({
  buffer: z.instanceof(Buffer),
  engine: z.object({ bytesWritten: z.number() }),
});
const cutOff = z.object({ code: z.literal("Z_BUF_ERROR") });

/** Runs off the event loop. A pack does not store compressed lengths, so this reads ahead. */
async function inflateNext(reader: ByteReader, size: number): Promise<Buffer> {
  const options = { info: true, maxOutputLength: size + 1, chunkSize: size + 64 };
  for (let ahead = Math.ceil(size * 1.01) + 64; ; ahead *= 2) {
    const input = await reader.peek(ahead);
    try {
      const { buffer, engine } = inflated.parse(await inflateAsync(input, options));
      if (buffer.length !== size) throw new Malformed("an object of another size than stated");
      await reader.take(engine.bytesWritten);
      return buffer;
    } catch (error) {
      if (!cutOff.safeParse(error).success || input.length < ahead) throw error;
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
