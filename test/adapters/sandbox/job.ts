// Trees and jobs from texts, for every suite of the sandbox.
import { assert, sha } from "../../../src/core/kernel.ts";
import { parsePath, type Entry, type Mode, type Path, type Tree } from "../../../src/core/tree.ts";
import type { SandboxJob, SandboxProject } from "../../../src/core/verify/sandbox-port.ts";

function path(text: string): Path {
  const parsed = parsePath(text);
  assert(parsed !== null, `${text} is no path`);
  return parsed;
}

export const file = (content: string | Uint8Array, mode: Mode = "100644"): Entry => ({
  mode,
  content,
});

export const treeOf = (files: Readonly<Record<string, string | Entry>>): Tree =>
  new Map(
    Object.entries(files).map(([name, entry]) => [
      path(name),
      typeof entry === "string" ? file(entry) : entry,
    ]),
  );

/** A project with this base, for which nothing is installed. */
export const projectWith = (tree: Tree): SandboxProject => ({
  id: "octo/library",
  base: { head: sha("a".repeat(40)), tree },
  manifests: tree,
  install: { enabled: false, scripts: false },
});

/** A job on an empty tree, unless said otherwise. */
export const job = (command: string, more: Partial<SandboxJob> = {}): SandboxJob => ({
  tree: treeOf({}),
  command,
  limitMs: 15_000,
  ...more,
});
