// Reads a stream of chunks in pieces of any length.

/** The bytes are not what the protocol or the file format allows. */
export class Malformed extends Error {
  override readonly name = "Malformed";
}

export interface ByteReader {
  /** At least `length` bytes without consuming them; fewer only at the end of the stream. */
  peek(length: number): Promise<Buffer>;
  /** Consumes exactly `length` bytes. Throws Malformed if the stream ends first. */
  take(length: number): Promise<Buffer>;
}

export function makeByteReader(chunks: AsyncIterable<Uint8Array>): ByteReader {
  const source = chunks[Symbol.asyncIterator]();
  let held: Buffer = Buffer.alloc(0);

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
    async take(length) {
      const bytes = await peek(length);
      if (bytes.length < length) throw new Malformed("the response ended early");
      held = bytes.subarray(length);
      return bytes.subarray(0, length);
    },
  };
}
