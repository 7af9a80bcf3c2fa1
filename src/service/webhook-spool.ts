// Two files in which deliveries are durable before they reach the inbox. The endpoint appends to
// one while the other is emptied, so that no response waits for a lock or a checkpoint of SQLite.
import {
  closeSync,
  fdatasyncSync,
  fstatSync,
  fsyncSync,
  openSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { readFile, truncate } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { jsonIn } from "../core/text/json.ts";
import type { IncomingDelivery } from "../engine/inbox.ts";

export const spoolFiles = (folder: string) =>
  [join(folder, "webhooks-0.spool"), join(folder, "webhooks-1.spool")] as const;

export const hasContent = (path: string): boolean =>
  (statSync(path, { throwIfNoEntry: false })?.size ?? 0) > 0;

/** Beyond this, the inbox has not taken anything for too long, and deliveries are refused. */
const bytesMax = 256 * 1024 * 1024;

interface Waiting {
  readonly line: string;
  readonly resolve: (kept: "new") => void;
  readonly reject: (error: unknown) => void;
}

/** The writing side. It blocks while the disk syncs, so it needs a thread of its own. */
export function openSpool(folder: string) {
  const open = (path: string) => ({ path, file: openSync(path, "a", 0o600) });
  const [first, second] = spoolFiles(folder);
  let [active, spare] = [open(first), open(second)];
  const directory = openSync(folder, "r");
  fsyncSync(directory);
  closeSync(directory);
  const waiting: Waiting[] = [];

  const sync = (): void => {
    const batch = waiting.splice(0);
    try {
      if (fstatSync(active.file).size > bytesMax) throw new Error(`${active.path} is full`);
      // The first line break ends whatever an interrupted write has left.
      writeFileSync(active.file, `\n${batch.map((one) => one.line).join("\n")}`);
      fdatasyncSync(active.file);
      for (const one of batch) one.resolve("new");
    } catch (error) {
      for (const one of batch) one.reject(error);
    }
  };

  return {
    /** Resolves when the delivery survives a power cut. Only the inbox recognizes duplicates. */
    put: (incoming: IncomingDelivery) =>
      new Promise<"new">((resolve, reject) => {
        const line = JSON.stringify(incoming);
        if (waiting.push({ line, resolve, reject }) === 1) setImmediate(sync);
      }),
    /** Continues in the other file. @returns the one to empty, or null if it holds nothing. */
    swap(): string | null {
      if (fstatSync(active.file).size + fstatSync(spare.file).size === 0) return null;
      if (fstatSync(spare.file).size === 0) [active, spare] = [spare, active];
      return spare.path;
    },
    close(): void {
      for (const { file } of [active, spare]) closeSync(file);
    },
  };
}

const incomingShape = z.object({
  delivery: z.string(),
  event: z.string(),
  semanticKey: z.string(),
  payload: z.string(),
  at: z.number(),
});

/** A line that was cut off was never acknowledged. */
const parseLine = (line: string) => incomingShape.safeParse(jsonIn(line)).data ?? [];

/**
 * Passes on all deliveries of files that nobody appends to, oldest first, and then empties them.
 * After a failure or a crash they are passed on again.
 */
export async function emptySpool(
  files: readonly string[],
  store: (incoming: IncomingDelivery) => Promise<unknown>,
): Promise<void> {
  const paths = files.filter(hasContent);
  const texts = await Promise.all(paths.map((one) => readFile(one, "utf8")));
  const all = texts.flatMap((text) => text.split("\n").filter(Boolean).flatMap(parseLine));
  await Promise.all(all.toSorted((a, b) => a.at - b.at).map(store));
  await Promise.all(paths.map((one) => truncate(one)));
}
