// An exercise as a whole local run: the brief is given, code comes from the kept answers, and the
// configured model writes the tests, scripts and ballots.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { z } from "zod";
import { git } from "../../src/adapters/git/git.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { gitHost, workLocally } from "../../src/cli/local-run.ts";
import type { ChosenModel } from "../../src/cli/model.ts";
import { Refusal } from "../../src/cli/verb.ts";
import type { Config } from "../../src/core/config/settings.ts";
import { digest } from "../../src/core/kernel.ts";
import type { Prompt, Sample } from "../../src/core/prompts/prompt.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import type { Model } from "../../src/engine/ports.ts";
import { check, type Tools } from "./check.ts";
import { noUsage, sampleOf, type Kept } from "./draw.ts";
import { filesOf, issueOf, type Exercise } from "./exercise.ts";
import { choiceOf, type Choice } from "./methods.ts";

interface Bench extends Tools {
  /** An exercise that has a result in it is not run again. */
  readonly folder: string;
  readonly chosen: Pick<ChosenModel, "model" | "models">;
  readonly config: Config;
  readonly stop: AbortSignal;
}

const result = z.object({
  terms: z.string(),
  outcome: z.enum(["solved", "wrong", "asked"]),
  calls: z.int(),
});

/** Throws Refusal if the folder holds a result for other answers, models or settings. */
export async function runExercise(
  exercise: Exercise,
  answers: readonly Kept[],
  bench: Bench,
): Promise<Choice> {
  const folder = join(bench.folder, `exercise-${exercise.name}`);
  const file = `${folder}.json`;
  const terms = digest(JSON.stringify([answers, bench.chosen.models, bench.config]));
  if (!existsSync(file)) {
    rmSync(folder, { recursive: true, force: true });
    const choice = await runIn(folder, exercise, answers, bench);
    writeFileSync(`${file}.new`, JSON.stringify({ terms, ...choice }));
    renameSync(`${file}.new`, file);
  }
  const kept = result.parse(JSON.parse(readFileSync(file, "utf8")));
  if (kept.terms === terms) return kept;
  throw new Refusal(`${file} is of other answers, models or settings. Choose another folder.`);
}

/** A result that waits for an answer or a review counts as asked. */
async function runIn(folder: string, exercise: Exercise, answers: readonly Kept[], bench: Bench) {
  const repo = join(folder, "repository");
  await commit(repo, { ...filesOf(exercise), ".github/quorum.yml": stringify(bench.config) });
  const meter = { calls: 0 };
  const failed = new AbortController();
  const { model, models } = bench.chosen;
  const { run, close } = await workLocally(
    {
      folder,
      model: standingIn(exercise, answers, counted(model, meter, failed), meter),
      models,
      sandbox: bench.sandbox,
      seed: "exercises",
      test: null,
      issue: issueOf(exercise),
      stop: AbortSignal.any([bench.stop, failed.signal]),
      say: () => undefined,
    },
    gitHost(folder, openCheckout(repo)),
  );
  await close();
  const won = run.phase.kind === "done" ? winnerOf(run.units[0]) : null;
  return choiceOf(won && (await check(exercise, won.code, [], bench)), meter.calls);
}

async function commit(repo: string, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(repo, name)), { recursive: true });
    writeFileSync(join(repo, name), text);
  }
  const dir = join(repo, ".git");
  mkdirSync(dir);
  for (const args of [["init"], ["add", "--all"], ["commit", "--message=Start"]]) {
    await git(dir, args, { env: { GIT_WORK_TREE: repo } });
  }
}

interface Meter {
  calls: number;
}

/** A server that fails ends the evaluation: the run that it blocks would count as asked. */
const counted = (model: Model, meter: Meter, failed: AbortController): Model => ({
  costMax: (prompt, draw) => model.costMax(prompt, draw),
  async sample(prompt, draw, ended) {
    const sample = await model.sample(prompt, draw, ended);
    if (sample.kind !== "failed") meter.calls += 1;
    else if (!ended?.aborted && !sample.tooLong && sample.retryAfterMs === null) {
      failed.abort(new Refusal(`A model call failed: ${sample.because}`));
    }
    return sample;
  },
});

function standingIn(
  exercise: Exercise,
  answers: readonly Kept[],
  model: Model,
  meter: Meter,
): Model {
  const said = (text: string): Sample => sampleOf({ text: `ANSWER\n${text}`, finish: "stop" });
  const given = ({ about: { task }, turns = [] }: Prompt): Sample | null => {
    if (task.role === "brief") return said(briefOf(exercise));
    if (task.role === "approval") return said("demand: the function => A:R1\napprove: A");
    if (task.role !== "code" && task.role !== "examine") return null;
    // A correction would be an eleventh answer, so nobody examines, and an answer is only repeated.
    const kept = task.role === "code" ? answers[task.n] : undefined;
    if (kept && turns.length === 0) meter.calls += 1;
    return kept ? sampleOf(kept) : { kind: "refused", text: "no further answer", usage: noUsage };
  };
  return {
    ...model,
    sample: async (prompt, draw, ended) => given(prompt) ?? model.sample(prompt, draw, ended),
    costMax: (prompt, draw) => model.costMax(prompt, draw),
  };
}

const briefOf = (exercise: Exercise): string => {
  const { name, path, task, example } = exercise;
  return [
    "kind: change",
    `setup: import { ${name} } from "./${path}";`,
    `unit: ${issueOf(exercise).title}`,
    `does: ${task}`,
    "lines: 5",
    `files: ${path}#${name}`,
    `tests: test/${name}.test.js`,
    `must: ${task}`,
    `quote: ${task}`,
    `call: ${example.call}`,
    `gives: ${example.expected}`,
  ].join("\n");
};
