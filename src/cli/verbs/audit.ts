// `audit`: writes the evidence of one run as files that a person and a program can read.
import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeFolder } from "../../adapters/make-folder.ts";
import { digest } from "../../core/kernel.ts";
import { auditFiles, type AuditStep } from "../../core/report/audit.ts";
import { capitalize } from "../../core/report/numbers.ts";
import { eventLine } from "../../core/report/terminal/live.ts";
import { parseRecord } from "../../engine/journal/archive.ts";
import type { StoredRun } from "../../engine/journal/chain.ts";
import {
  chainLines,
  changedJournalText,
  examineStoredRun,
  expectedHash,
  hashOption,
  hashProblem,
  isoTime,
  journalOption,
  lastHashOf,
  runOption,
  withStoredRuns,
} from "../stored-runs.ts";
import { Misuse, option, Refusal, textOf, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- audit [--journal FILE] --run ID --out DIR [--hash HASH]\n\n" +
    "The journal is only read, so the app can keep running.",
  options: {
    journal: journalOption,
    run: option("ID", "the run, such as 1007/1-k3fa"),
    out: option("DIR", "a new or empty folder for the files"),
    hash: hashOption,
  },
  async run(values) {
    const [id, out, hash] = [runOption(values), textOf(values, "out"), expectedHash(values)];
    if (id === null || out === null) throw new Misuse("Give --run ID and --out DIR.");
    if (existsSync(out) && (!statSync(out).isDirectory() || readdirSync(out).length > 0)) {
      throw new Refusal(`${out} is not an empty folder. Nothing was written.`);
    }
    const files = await withStoredRuns(values, async (runs, name) => {
      const stored = await runs.stored(id);
      if (stored === null) throw new Refusal(`There is no run ${id} in ${name}.`);
      return evidenceFiles(stored, hash);
    });
    const sums = [...files].map(([name, content]) => `${digest(content)}  ${name}\n`).join("");
    // The files quote the repository's code.
    makeFolder(out, 0o700);
    for (const [name, content] of files) writeFileSync(join(out, name), content);
    writeFileSync(join(out, "SHA256SUMS"), sums);
    console.log(`Wrote ${files.size + 1} files to ${out}. Start with report.md.`);
    return 0;
  },
};

function evidenceFiles(stored: StoredRun, hash: string | null): ReadonlyMap<string, string> {
  const [id, steps]: [StoredRun["run"], AuditStep[]] = [stored.run, []];
  const { verdict, run, unreadable } = examineStoredRun(stored, (event, after) => {
    steps.push({ time: isoTime(event.at), line: eventLine(event, after) });
  });
  const refusal = (words: string) => new Refusal(`${words} Nothing was written.`);
  if (verdict.kind === "changed") throw refusal(changedJournalText(id, verdict));
  const problem = hashProblem(id, verdict, hash);
  if (problem !== null) throw refusal(problem);
  if (unreadable !== null) throw new Refusal(`${capitalize(unreadable)}.`);
  const details =
    verdict.kind === "forgotten"
      ? { events: verdict.version, forgottenAt: isoTime(verdict.at) }
      : {
          events: stored.version,
          chainedTo: verdict.chainedTo,
          chainedLate: verdict.late.map((note) => ({ ...note, at: isoTime(note.at) })),
          records: verdict.hashes,
        };
  const chain = { run: id, lastHash: lastHashOf(verdict), ...details };
  const files = new Map(
    run === null
      ? []
      : auditFiles(
          run,
          steps,
          stored.records.flatMap(({ body }) => parseRecord(body)),
        ),
  );
  const report = files.get("report.md") ?? `# Run ${id}\n`;
  return files
    .set("report.md", `${report}\n## Hash chain\n\n${chainLines(id, verdict).join("\n\n")}\n`)
    .set("chain.json", `${JSON.stringify(chain, null, 2)}\n`);
}
