// `eval`: the election rules beside three baselines, on simulated issues with correlated errors.
import { Misuse, numberOf, textOf, type OptionValues, type Verb } from "../../src/cli/verb.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { evaluate, issuesPerSeed } from "./evaluation.ts";
import { reportText } from "./report.ts";
import { defaultWorld } from "./world.ts";

const accuracies = [0.4, 0.5, 0.6, 0.7, 0.8, 0.9];

export const verb: Verb = {
  usage: "npm run eval [-- --seeds 12 --from 1 --p .6,.8 --json]",
  options: {
    seeds: { type: "string", value: "N", help: `seeds, of ${issuesPerSeed} issues each; 12` },
    from: { type: "string", value: "N", help: "the first seed; 1" },
    p: { type: "string", value: "LIST", help: "mean accuracies of one answer; .4 to .9" },
    forms: {
      type: "string",
      value: "NAME",
      help: "texts of a right answer: `one` or `several`; several",
    },
    json: { type: "boolean", help: "print the result as JSON" },
  },
  retiredOptions: ["tasks", "language", "split", "model", "measure"],
  async run(values) {
    const forms = textOf(values, "forms") ?? "several";
    if (forms !== "one" && forms !== "several") {
      throw new Misuse(`--forms is "one" or "several", not "${forms}".`);
    }
    const world = forms === "one" ? { ...defaultWorld, texts: 1, harmless: 0 } : defaultWorld;
    const whole = { min: 1, max: 10_000, whole: true };
    const seeds = numberOf(values, "seeds", whole, 12);
    const from = numberOf(values, "from", whole, 1);
    const options = { from, seeds, world, config: defaultConfig };
    const at = accuraciesOf(values).map((p) => evaluate(p, options));
    const json = { tasks: issuesPerSeed, forms, from, seeds, world, at };
    console.log(values["json"] ? JSON.stringify(json) : reportText(at));
    return 0;
  },
};

function accuraciesOf(values: OptionValues): readonly number[] {
  const list = textOf(values, "p");
  if (list === null) return accuracies;
  return list.split(",").map((text) => {
    const p = Number(text);
    if (p >= 0.05 && p <= 0.99) return p;
    throw new Misuse(`--p takes numbers from .05 to .99 between commas, not "${text}".`);
  });
}
