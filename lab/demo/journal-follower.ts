// Reads what jobs have saved in the journal's ref, and tells each event once in the demo's words.
import { storedLine } from "../../src/core/report/terminal/replay.ts";
import { sha } from "../../src/core/kernel.ts";
import type { RunId } from "../../src/core/run/names.ts";
import type { Run } from "../../src/core/run/state.ts";
import { fold } from "../../src/engine/journal/fold.ts";
import { journalRef } from "../../src/github/journal/ref.ts";
import { openRunFiles } from "../../src/github/journal/run-files.ts";
import { readBlob } from "../forge/objects.ts";
import { readRef } from "../forge/refs.ts";
import { listTree } from "../forge/trees.ts";

/** @returns what tells the new events, and resolves to every run, newest first. Not reentrant. */
export function followJournal(dir: string, repository: number, say: (line: string) => void) {
  const told = new Map<RunId, number>();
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
    const runs = journal.all().flatMap((id) => {
      let seen = told.get(id) ?? 0;
      const { run, version } = fold(journal, id, (event, after) => {
        const line = seen-- > 0 ? null : storedLine(event, after);
        if (line !== null) say(line);
      });
      told.set(id, version);
      return run ?? [];
    });
    known = { commit, runs };
    return runs;
  };
}
