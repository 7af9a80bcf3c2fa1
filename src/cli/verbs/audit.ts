// `audit`: writes the evidence of one run as files that a person and a program can read.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { auditFiles, type Step } from "../../core/report/audit.ts";
import { capital } from "../../core/report/numbers.ts";
import { storedLine } from "../../core/report/terminal/replay.ts";
import { parseRunId, type RunId } from "../../core/run/names.ts";
import { fold } from "../../engine/journal/fold.ts";
import { makeFolder } from "../../make-folder.ts";
import { openReader } from "../../sqlite/reader.ts";
import { textOf } from "../numbers.ts";
import { Misuse, Refusal, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- audit --journal FILE --run ID --out DIR\n\n" +
    "The journal is only read, so the app can keep running.",
  options: {
    journal: { type: "string", value: "FILE", help: "the journal, `journal.db` in its folder" },
    run: { type: "string", value: "ID", help: "the run, such as 1007/1-k3fa" },
    out: { type: "string", value: "DIR", help: "a new or empty folder for the files" },
  },
  async run(values) {
    const [file, text, out] = ["journal", "run", "out"].map((name) => textOf(values, name));
    if (!file || !text || !out) throw new Misuse("Give --journal FILE, --run ID and --out DIR.");
    const id = parseRunId(text);
    if (id === null) throw new Misuse(`--run is an id such as 1007/1-k3fa, not "${text}".`);
    if (!existsSync(file)) throw new Refusal(`There is no file ${file}. Nothing was read.`);
    if (existsSync(out) && (!statSync(out).isDirectory() || readdirSync(out).length > 0)) {
      throw new Refusal(`${out} is not an empty folder. Nothing was written.`);
    }
    const files = evidence(file, id);
    const sums = [...files].map(([name, content]) => `${sha256(content)}  ${name}\n`).join("");
    // The files quote the repository's code.
    makeFolder(out, 0o700);
    for (const [name, content] of files) writeFileSync(join(out, name), content);
    writeFileSync(join(out, "SHA256SUMS"), sums);
    console.log(`Wrote ${files.size + 1} files to ${out}. Start with report.md.`);
    return 0;
  },
};

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

function evidence(file: string, id: RunId): ReadonlyMap<string, string> {
  const journal = openReader(file);
  try {
    const steps: Step[] = [];
    const { run, unreadable } = fold(journal, id, (event, after) => {
      steps.push({ event, time: new Date(event.at).toISOString(), line: storedLine(event, after) });
    });
    if (unreadable !== null) throw new Refusal(`${capital(unreadable)}.`);
    if (run === null) throw new Refusal(`There is no run ${id} in ${file}.`);
    return auditFiles(run, steps);
  } finally {
    journal.close();
  }
}
