// `exercises`: ways to choose among a model's kept answers, judged by tests that nobody saw.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import pLimit from "p-limit";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { openLocalSandbox } from "../../src/cli/checkout/project.ts";
import { runInterruptibly } from "../../src/cli/interrupt.ts";
import { chooseModel } from "../../src/cli/model.ts";
import {
  Misuse,
  numberOf,
  Refusal,
  textOf,
  type OptionValues,
  type Verb,
} from "../../src/cli/verb.ts";
import { parseConfig } from "../../src/core/config/parse.ts";
import type { Config } from "../../src/core/config/settings.ts";
import { packageFile } from "../../src/core/package-files.ts";
import type { Tools } from "./check.ts";
import { draw, keptFor, readKept, wanted, type Kept } from "./draw.ts";
import { readExercises, type Exercise } from "./exercise.ts";
import { compare, reportText } from "./report.ts";
import { runExercise } from "./run.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- exercises [--answers FILE]\n" +
    "npm run quorum -- exercises --answers FILE --draw\n" +
    "npm run quorum -- exercises --judge [--keep FOLDER] [--settings FILE]\n\n" +
    "Only --draw and --judge call your model server.",
  options: {
    answers: { type: "string", value: "FILE", help: "kept answers; those of SmolLM2 by default" },
    draw: { type: "boolean", help: "ask the model for the answers that the file lacks" },
    judge: { type: "boolean", help: "add whole runs, with the model's tests, scripts and ballots" },
    settings: { type: "string", value: "FILE", help: "a quorum.yml for the votes and the runs" },
    keep: { type: "string", value: "FOLDER", help: "keep the runs; the same command continues" },
    first: { type: "string", value: "N", help: "only the first N exercises" },
  },
  run: (values) =>
    runInterruptibly(async ({ signal: stop, next }) => {
      next("The same command continues with what --answers and --keep hold.");
      const all = readExercises();
      const first = numberOf(values, "first", { min: 1, max: all.length, whole: true }, all.length);
      const [exercises, config] = [all.slice(0, first), configOf(values)];
      const answers = await answersOf(exercises, values, stop);
      const tools = { syntax: await openSyntax(), sandbox: await openLocalSandbox() };
      try {
        const { rows, summary } = await compare(exercises, answers, config, tools);
        const bench = { ...tools, config, stop };
        const runs =
          values["judge"] === true ? await judged(exercises, answers, bench, values) : [];
        console.log(reportText(summary, [...rows, ...runs]));
        return 0;
      } finally {
        await tools.sandbox.end();
      }
    }),
};

/** Whatever the file says, a run can use no more answers than are kept, and no second brief. */
function configOf(values: OptionValues): Config {
  const file = textOf(values, "settings");
  if (file !== null && !existsSync(file)) throw new Misuse(`${file} does not exist.`);
  const read = parseConfig(file === null ? "" : readFileSync(file, "utf8"));
  if (!read.ok) throw new Refusal(`${file} cannot be used:\n${read.error.join("\n")}`);
  const { vote } = read.value;
  const [samplesMax, votesMax] = [wanted.code, Math.min(vote.votesMax, wanted.code)];
  const limited = { ...vote, samplesMax, votesMax, proposals: 1, replan: false };
  return { ...read.value, shortPrompts: true, vote: limited };
}

async function answersOf(exercises: readonly Exercise[], values: OptionValues, stop: AbortSignal) {
  const given = textOf(values, "answers");
  const file = given ?? packageFile("sample/exercises/smollm2.jsonl");
  if (values["draw"] === true) {
    if (given === null) throw new Misuse("--draw needs --answers FILE, to keep what it draws.");
    const { model, close } = await server(stop);
    await draw(exercises, file, { model, stop, say: console.error }).finally(close);
  }
  const answers = readKept(file);
  const lacks = (one: Exercise, role: Kept["role"]) =>
    keptFor(answers, one, role).length !== wanted[role];
  const open = exercises.find((one) => lacks(one, "code") || lacks(one, "tests"));
  if (open) throw new Refusal(`${file} lacks answers to ${open.name}. Add them with --draw.`);
  return answers;
}

/** Without the self-check: how well a model follows the format is part of what is measured. */
const server = (stop: AbortSignal) => chooseModel({ model: "openai" }, "", null, stop, true);

async function judged(
  exercises: readonly Exercise[],
  answers: readonly Kept[],
  bench: Tools & { readonly config: Config; readonly stop: AbortSignal },
  values: OptionValues,
) {
  const chosen = await server(bench.stop);
  const keep = textOf(values, "keep");
  const folder = keep === null ? mkdtempSync(join(tmpdir(), "quorum-exercises-")) : resolve(keep);
  try {
    const choices = await pLimit(4).map(exercises, async (one) => {
      const own = keptFor(answers, one, "code");
      const choice = await runExercise(one, own, { ...bench, folder, chosen });
      console.error(`${one.name}: ${choice.outcome}, ${choice.calls} calls`);
      return choice;
    });
    return [{ method: `Quorum, judged by ${chosen.models.join(", ")}`, choices }];
  } finally {
    chosen.close();
    if (keep === null) rmSync(folder, { recursive: true, force: true });
  }
}
