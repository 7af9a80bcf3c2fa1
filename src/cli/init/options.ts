// The workflow's labels, inputs and variables, from flags, the environment and the settings.
import type { Config } from "../../core/config/config.ts";
import { complaintsOn } from "../../core/config/variables.ts";
import { readLabels, variables as githubVariables } from "../../adapters/github/settings.ts";
import { parseSettings, variables as modelVariables } from "../../adapters/models/settings.ts";
import type { Environment } from "../../service/settings.ts";
import { textOf } from "../numbers.ts";
import { Misuse, type Values } from "../verb.ts";
import { isWritable } from "./workflow.ts";

/** Each flag replaces a variable. */
const flags = new Map([
  ["QUORUM_LABEL", "label"],
  ["QUORUM_LABEL_AUTO", "label-auto"],
  ["QUORUM_MODEL", "model"],
  ["OPENAI_BASE_URL", "base-url"],
]);

/** Prices and limits. The key is never written to a file. */
const carried = Object.keys(modelVariables).filter(
  (name) => name.startsWith("QUORUM_") && !flags.has(name),
);

/** Checks each value as the job will. Throws Misuse with one line for each mistake. */
export function readOptions(values: Values, env: Environment, config: Config) {
  const flagOf = (name: string) => textOf(values, flags.get(name) ?? "");
  const given: Record<string, string> = {
    // A run may only use models that the workflow names.
    ...(config.models.length > 0 && { QUORUM_MODEL: config.models.join(",") }),
  };
  for (const name of [...flags.keys(), ...carried]) {
    const text = (flagOf(name) ?? env[name])?.trim();
    if (text) given[name] = text;
  }
  const { mistakes, complain } = complaintsOn(githubVariables);
  const labels = readLabels(given, complain);
  const models = parseSettings({ ...given, OPENAI_API_KEY: "from-the-repository-secret" });
  const all = [
    ...Object.entries(given)
      .filter(([, text]) => !isWritable(text))
      .map(
        ([name]) => `${name} contains a control character or \${{, which a workflow cannot hold`,
      ),
    ...mistakes,
    ...(models.ok ? [] : models.error),
  ];
  if (all.length > 0) {
    const asTyped = (name: string) => (flagOf(name) === null ? name : `--${flags.get(name)}`);
    const lines = all.map((line) => line.replace(/^\w+/, asTyped));
    throw new Misuse(`${lines.join("\n")}\nNothing was written.`);
  }
  const { QUORUM_MODEL: model, OPENAI_BASE_URL: baseUrl } = given;
  return {
    labels,
    inputs: { ...(model && { model }), ...(baseUrl && { "base-url": baseUrl }) },
    env: Object.fromEntries(Object.entries(given).filter(([name]) => carried.includes(name))),
  };
}
