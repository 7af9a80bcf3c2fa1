// `replay`: prints a journal's events and the resulting status of each run.
import { existsSync } from "node:fs";
import { parseRunId, type RunId } from "../../core/run/names.ts";
import { storedLine } from "../../core/report/terminal/replay.ts";
import { statusLine } from "../../core/report/headline.ts";
import { capital } from "../../core/report/numbers.ts";
import { fold } from "../../engine/journal/fold.ts";
import { openReader, type JournalReader } from "../../sqlite/reader.ts";
import { textOf } from "../numbers.ts";
import { Misuse, Refusal, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- replay --journal FILE [--run ID]\n\n" +
    "The file is only read, so the app can keep running.",
  options: {
    journal: { type: "string", value: "FILE", help: "the journal, `journal.db` in its folder" },
    run: { type: "string", value: "ID", help: "one run, such as 1007/1-k3fa; all by default" },
  },
  async run(values) {
    const file = textOf(values, "journal");
    if (file === null) throw new Misuse("Which journal? Give --journal FILE.");
    if (!existsSync(file)) throw new Refusal(`There is no file ${file}. Nothing was read.`);
    const ids = wantedOf(textOf(values, "run"));
    const journal = openReader(file);
    try {
      const found = ids ?? journal.all();
      if (found.length === 0) throw new Refusal(`There is no run in ${file}.`);
      for (const id of [...found].reverse()) tell(journal, id, file);
      return 0;
    } finally {
      journal.close();
    }
  },
};

/** @returns the run that is asked for, or null for all. Throws Misuse. */
function wantedOf(text: string | null): readonly RunId[] | null {
  if (text === null) return null;
  const id = parseRunId(text);
  if (id === null) throw new Misuse(`--run is an id such as 1007/1-k3fa, not "${text}".`);
  return [id];
}

function tell(journal: JournalReader, id: RunId, file: string): void {
  const { run, unreadable } = fold(journal, id, (event, after) => {
    const line = storedLine(event, after);
    if (line !== null) console.log(`${new Date(event.at).toISOString()} ${line}`);
  });
  if (unreadable !== null) throw new Refusal(`${capital(unreadable)}.`);
  if (run === null) throw new Refusal(`There is no run ${id} in ${file}.`);
  console.log(statusLine(run));
}
