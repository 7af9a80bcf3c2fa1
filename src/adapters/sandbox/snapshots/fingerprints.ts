// Tells whether the layers below a snapshot are still those that it was built on.
import { hash } from "node:crypto";
import { lstatSync, readFileSync } from "node:fs";
import { walk } from "../folders.ts";
import { once } from "../host/once.ts";
import type { Layer } from "../provision.ts";

const installed = /\/(?:node_modules|\.venv)\//u;

/** @param stage holds the copies of a checkout's own files, which each process makes anew. */
export function openFingerprints(stage: string) {
  const listings = once<string>();
  return async ({ tree }: Layer): Promise<string> =>
    tree.startsWith(`${stage}/`)
      ? listings(tree, () => digestFiles(tree))
      : // The time changes when an install is repeated.
        `${tree} ${Math.floor(lstatSync(tree).mtimeMs / 1000)}`;
}

/**
 * Packages are too large to read, so the sizes and times of their files count. Copies keep the
 * time, except for the few that this process rewrote.
 */
async function digestFiles(folder: string): Promise<string> {
  const lines: string[] = [];
  await walk(folder, (path) => {
    const [name, entry] = [path.toString().slice(folder.length), lstatSync(path)];
    if (!entry.isFile()) return;
    const isAsInstalled = installed.test(name) && entry.mtimeMs < performance.timeOrigin;
    const state = isAsInstalled ? [entry.size, entry.mtimeMs] : hash("sha256", readFileSync(path));
    lines.push(JSON.stringify([name, state]));
  });
  return hash("sha256", lines.sort().join("\n"));
}
