// Values in quorum.blob, by repository and SHA-256, in pieces that one statement carries easily.
import { hash } from "node:crypto";
import { deserialize, serialize } from "node:v8";
import type { Place } from "./queue.ts";

/** The hashes of a value's pieces, joined by commas. */
export type Ref = string;

export interface Stored<T> {
  readonly value: T;
  readonly bytes: number;
}

const pieceBytes = 4 * 1024 * 1024;
const piecesInBatch = 1000;
const keptMinutes = 60;
/** What `put` has stored or found outlasts every job that is sent within this time. */
export const trustedMs = (keptMinutes / 2) * 60_000;

const find = `
  with touched as (
    update quorum.blob set used = now()
    where repository = $1 and hash = any($2) and used < now() - interval '${keptMinutes / 4} min')
  select hash from quorum.blob where repository = $1 and hash = any($2)`;

const insert = `
  insert into quorum.blob (repository, hash, bytes)
  select $1, * from unnest($2::text[], $3::bytea[]) order by 2 on conflict do nothing`;

/** Stops after the piece that reaches the size, so no answer is much larger than two pieces. */
const select = `
  select hash, bytes from (
    select hash, bytes, sum(length(bytes)) over (order by hash) - length(bytes) as before
    from quorum.blob where repository = $1 and hash = any($2)) as sized
  where before < ${pieceBytes}`;

/** Deletes pieces that no job can need, however long it has waited. */
export const deleteUnusedBlobs = `
  delete from quorum.blob where (repository, hash) in (
    select repository, hash from quorum.blob as b
    where used < now() - interval '${keptMinutes} min' and not exists (
      select from quorum.job
      where repository = b.repository and sent < b.used + interval '${keptMinutes} min')
    limit 10000 for update skip locked)`;

/** Sends the pieces that the database lacks. Waits for it while the lease holds. */
export async function put(
  { db, member }: Place,
  repository: string,
  values: readonly unknown[],
): Promise<Ref[]> {
  const batch = new Map<string, Buffer>();
  let size = 0;
  async function flush(): Promise<void> {
    const found = await db.query<{ hash: string }>(find, [repository, [...batch.keys()]]);
    for (const row of found) batch.delete(row.hash);
    if (batch.size > 0)
      await db.query(insert, [repository, [...batch.keys()], [...batch.values()]]);
    batch.clear();
    size = 0;
  }
  const refs: Ref[] = [];
  for (const value of values) {
    const [bytes, hashes] = [serialize(value), new Array<string>()];
    for (let from = 0; from < bytes.length; from += pieceBytes) {
      const piece = bytes.subarray(from, from + pieceBytes);
      const digest = hash("sha256", piece, "base64url");
      hashes.push(digest);
      batch.set(digest, piece);
      size += piece.length;
      if (size >= pieceBytes || batch.size >= piecesInBatch) await member.persist(flush);
    }
    refs.push(hashes.join());
  }
  if (batch.size > 0) await member.persist(flush);
  return refs;
}

/** @returns null if a piece has been deleted. */
export async function get<T>(
  { db, member }: Place,
  repository: string,
  refs: readonly Ref[],
): Promise<Map<Ref, Stored<T>> | null> {
  const wanted = new Set(refs.flatMap((ref) => ref.split(",")));
  const pieces = new Map<string, Buffer>();
  while (wanted.size > 0) {
    const values = [repository, [...wanted].slice(0, piecesInBatch)];
    const rows = await member.persist(() =>
      db.query<{ hash: string; bytes: Buffer }>(select, values),
    );
    if (rows.length === 0) return null;
    for (const row of rows) {
      pieces.set(row.hash, row.bytes);
      wanted.delete(row.hash);
    }
  }
  return new Map(
    refs.map((ref) => {
      const bytes = Buffer.concat(ref.split(",").flatMap((one) => pieces.get(one) ?? []));
      const value: T = deserialize(bytes);
      return [ref, { value, bytes: bytes.length }];
    }),
  );
}
