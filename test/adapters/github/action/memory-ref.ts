// The journal's ref in memory, for tests whose subject is not Git: a real save starts processes.
import type { JournalRef } from "../../../../src/adapters/github/action/journal-ref.ts";
import {
  buildCommit,
  type RefSnapshot,
} from "../../../../src/adapters/github/repository/git-push.ts";
import { no, ok, type Sha } from "../../../../src/core/kernel.ts";

/** @returns the ref as one job sees it, whose requests each wait for `sent` first. */
export function openMemoryRef(): (sent: () => Promise<void> | undefined) => JournalRef {
  const commits = new Map<Sha, RefSnapshot["files"]>();
  const blobs = new Map<string | undefined, string | null>();
  let head: Sha | undefined;
  return (sent) => ({
    async head() {
      await sent();
      return head ?? null;
    },
    list: async (commit) => ({ commit, files: commits.get(commit) ?? new Map() }),
    read: async (ids) => new Map(ids.map((id) => [id, blobs.get(id) ?? ""])),
    async write(addition) {
      await sent();
      const { commit, files } = buildCommit(addition, "Save the journal");
      if (head !== commit && head !== addition.parent?.commit) return no("moved");
      for (const [path, text] of addition.changed) blobs.set(files.get(path), text);
      commits.set(commit, files);
      head = commit;
      return ok({ commit, files });
    },
  });
}
