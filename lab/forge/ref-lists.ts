// Answers a repeated `ls-refs` without starting git, as long as no ref on disk has changed.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Repository } from "./store.ts";

const last = new WeakMap<Repository, { readonly key: string; readonly answer: Buffer }>();

/** @param ask runs git; a request for anything else always does. */
export async function unlessListed(
  repository: Repository,
  request: Buffer,
  ask: () => Promise<Buffer>,
): Promise<Buffer> {
  if (!request.subarray(4).toString("latin1", 0, 20).startsWith("command=ls-refs")) return ask();
  const key = keyOf(repository.dir, request);
  const known = last.get(repository);
  if (known?.key === key) return known.answer;
  const answer = await ask();
  if (key !== null && key === keyOf(repository.dir, request)) last.set(repository, { key, answer });
  return answer;
}

/** Null where git moved a ref while they were read. */
function keyOf(dir: string, request: Buffer): string | null {
  try {
    const loose = readdirSync(join(dir, "refs"), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name));
    const files = [join(dir, "HEAD"), join(dir, "packed-refs")].filter(existsSync).concat(loose);
    return [request, ...files.map((file) => `${file} ${readFileSync(file, "utf8")}`)].join("\n");
  } catch {
    return null;
  }
}
