// `flags`: how often each red flag spoiled or marked a sample in a journal's runs.
import { existsSync } from "node:fs";
import { noFlagging, samplesIn, withSample, type Flagging } from "./count.ts";
import { flagRows, flagTable } from "./table.ts";
import { many } from "../../src/core/report/numbers.ts";
import { fold, type Visitor } from "../../src/engine/journal/fold.ts";
import { openReader } from "../../src/sqlite/reader.ts";
import { textOf } from "../../src/cli/numbers.ts";
import { Misuse, Refusal, type Verb } from "../../src/cli/verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- flags --journal FILE [--json]\n\n" +
    "The file is only read, so the app can keep running. A spoiled sample does not\n" +
    "count, a marked one does. `redFlags` in .github/quorum.yml changes what a flag does.",
  options: {
    journal: { type: "string", value: "FILE", help: "the journal, `journal.db` in its folder" },
    json: { type: "boolean", help: "print JSON, each model by itself too" },
  },
  run(values) {
    const file = textOf(values, "journal");
    if (file === null) throw new Misuse("Which journal? Give --journal FILE.");
    if (!existsSync(file)) throw new Refusal(`There is no file ${file}. Nothing was read.`);
    const found = gathered(file);
    console.log(values["json"] === true ? JSON.stringify(told(found), null, 2) : text(found));
    return Promise.resolve(0);
  },
};

/** A run that cannot be read to its end tells what could be read. */
function gathered(file: string): Gathered {
  const journal = openReader(file);
  try {
    let all = noFlagging;
    const models = new Map<string, Flagging>();
    const count: Visitor = (event, run) => {
      for (const sample of samplesIn(event, run)) {
        all = withSample(all, sample);
        models.set(sample.model, withSample(models.get(sample.model) ?? noFlagging, sample));
      }
    };
    const runs = journal.all().filter((id) => fold(journal, id, count).run !== null).length;
    return { runs, all, models };
  } finally {
    journal.close();
  }
}

interface Gathered {
  readonly runs: number;
  readonly all: Flagging;
  /** By the model's name. */
  readonly models: ReadonlyMap<string, Flagging>;
}

const text = ({ runs, all }: Gathered): string => `${many(runs, "run")}, ${flagTable(all)}`;

function told({ runs, all, models }: Gathered): object {
  const each = [...models].map(([model, of]) => ({ model, flags: flagRows(of) }));
  return { runs, samples: all.samples, valid: all.valid, flags: flagRows(all), models: each };
}
