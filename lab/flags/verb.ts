// `flags`: how often each red flag spoiled or marked a sample in a journal's runs.
import { existsSync } from "node:fs";
import { openReader } from "../../src/adapters/sqlite/reader.ts";
import { Misuse, Refusal, textOf, type Verb } from "../../src/cli/verb.ts";
import { many } from "../../src/core/report/numbers.ts";
import { foldJournal, type EventVisitor } from "../../src/engine/journal/fold.ts";
import { noFlagging, samplesIn, winnerAfter, withSample, type Flagging } from "./count.ts";
import { flagRows, flagTable } from "./table.ts";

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
    const elections = new Map<string, { right: number; wrong: number }>();
    let hasOldVotes = false;
    const count: EventVisitor = (event, run) => {
      hasOldVotes ||= event.kind === "restored" && event.change?.of === "samples";
      const [name, won] = winnerAfter(event, run) ?? [];
      if (name && won)
        elections.set(name, { right: won.agreed.length, wrong: won.disagreed.length });
      for (const sample of samplesIn(event, run)) {
        all = withSample(all, sample);
        models.set(sample.model, withSample(models.get(sample.model) ?? noFlagging, sample));
      }
    };
    const runs = journal.all().filter((id) => foldJournal(journal, id, count).run !== null).length;
    const sum = (key: "right" | "wrong"): number | null =>
      hasOldVotes ? null : [...elections.values()].reduce((total, one) => total + one[key], 0);
    return { runs, all, models, right: sum("right"), wrong: sum("wrong") };
  } finally {
    journal.close();
  }
}

interface Gathered {
  readonly runs: number;
  readonly all: Flagging;
  /** By the model's name. */
  readonly models: ReadonlyMap<string, Flagging>;
  /**
   * Valid votes for what was elected, and for something else. Null where the journal has votes of
   * format 1, whose winners are no longer worked out.
   */
  readonly right: number | null;
  readonly wrong: number | null;
}

const text = ({ runs, all }: Gathered): string => `${many(runs, "run")}, ${flagTable(all)}`;

function told({ runs, all, models, right, wrong }: Gathered): object {
  const each = [...models].map(([model, of]) => ({ model, flags: flagRows(of) }));
  const { samples, valid } = all;
  return { runs, samples, valid, right, wrong, flags: flagRows(all), models: each };
}
