// Reads what jobs have saved in the journal's ref.
import { openRunFiles } from "../../src/adapters/github/action/journal-files.ts";
import { journalRef } from "../../src/adapters/github/action/journal-ref.ts";
import { sha } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import { foldJournal } from "../../src/engine/journal/fold.ts";
import { readBlob } from "../forge/objects.ts";
import { readRef } from "../forge/refs.ts";
import { listTree } from "../forge/trees.ts";

/** @returns a function that resolves to every run, newest first. */
export function followJournal(dir: string, repository: number) {
  const texts = new Map<string, string>();
  const read = async (ids: readonly string[]) => {
    for (const id of ids) texts.set(id, texts.get(id) ?? String(await readBlob(dir, id)));
    return texts;
  };
  let known = { commit: "", runs: new Array<Run>() };
  return async (): Promise<readonly Run[]> => {
    const commit = await readRef(dir, journalRef);
    if (commit === null || commit === known.commit) return known.runs;
    const entries = (await listTree(dir, commit, true)) ?? [];
    const files = new Map(entries.map((one) => [one.path, one.sha]));
    const { journal, load } = openRunFiles({ read }, { commit: sha(commit), files }, repository);
    await load(() => true);
    const runs = journal.all().flatMap((id) => foldJournal(journal, id).run ?? []);
    known = { commit, runs };
    return runs;
  };
}
