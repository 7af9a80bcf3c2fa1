// The methods side by side, as a Markdown table.
import pLimit from "p-limit";
import type { Config } from "../../src/core/config/settings.ts";
import { assertionsIn, check, editsOf, type Checked, type Tools } from "./check.ts";
import { keptFor, type Kept } from "./draw.ts";
import type { Exercise } from "./exercise.ts";
import { bestByTests, countedByResults, majorityByText, oneAgent, type Choice } from "./methods.ts";

interface Row {
  readonly method: string;
  /** One for each exercise. */
  readonly choices: readonly Choice[];
}

/** Runs every answer, and lets each method that needs no model choose. */
export async function compare(
  exercises: readonly Exercise[],
  answers: readonly Kept[],
  config: Config,
  tools: Tools,
): Promise<{ readonly summary: string; readonly rows: readonly Row[] }> {
  const checked = await pLimit(2).map(exercises, (one) => checkAll(one, answers, tools));
  const methods = {
    "One agent": oneAgent,
    "Majority by text": majorityByText,
    "Best of 10 by its own tests": bestByTests,
    "Quorum's stop rule on results, no ballots": (all: (Checked | null)[]) =>
      countedByResults(all, config),
  };
  const rows = Object.entries(methods).map(([method, choose]) => ({
    method,
    choices: checked.map((all) => choose(all)),
  }));
  const all = checked.flat();
  const right = all.filter((one) => one?.isRight).length;
  const unusable = all.filter((one) => one === null).length;
  const solvable = checked.filter((one) => one.some((answer) => answer?.isRight)).length;
  const summary =
    `Of ${all.length} answers, ${right} are right and ${unusable} cannot be applied. ` +
    `${solvable} of ${exercises.length} exercises have a right answer.`;
  return { summary, rows };
}

async function checkAll(exercise: Exercise, answers: readonly Kept[], tools: Tools) {
  const own = assertionsIn(keptFor(answers, exercise, "tests"));
  const known = new Map<string, Checked | null>();
  const all: (Checked | null)[] = [];
  for (const kept of keptFor(answers, exercise, "code")) {
    const edits = editsOf(exercise, kept, tools.syntax);
    const text = JSON.stringify(edits);
    const checked = known.get(text) ?? (edits && (await check(exercise, edits, own, tools)));
    known.set(text, checked);
    all.push(checked);
  }
  return all;
}

export function reportText(summary: string, rows: readonly Row[]): string {
  const lines = rows.map(({ method, choices }) => {
    const times = (wanted: Choice["outcome"]) =>
      choices.filter(({ outcome }) => outcome === wanted).length;
    const calls = choices.reduce((sum, one) => sum + one.calls, 0) / choices.length;
    const cells = [method, times("solved"), times("wrong"), times("asked"), calls.toFixed(1)];
    return `| ${cells.join(" | ")} |`;
  });
  const head = "| Method | Solved | Wrong | Asked a person | Calls for each |";
  return [summary, "", head, "|---|--:|--:|--:|--:|", ...lines].join("\n");
}
