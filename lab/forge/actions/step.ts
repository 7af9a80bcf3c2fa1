// One step of a job: a JavaScript action from a folder on this machine, with its inputs.
// Sources: GitHub docs, "Metadata syntax reference" and "Variables reference".
import { randomUUID } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { expand, expandAll, type Contexts } from "./expressions.ts";
import type { JobLog } from "./log.ts";
import { runScript, type Endings } from "./process.ts";
import type { Step } from "./workflow.ts";

/** What the steps of a job share. */
export interface Machine {
  readonly workspace: string;
  /** Where the files of workflow commands are made. */
  readonly commands: string;
  /** The machine's own variables, which a workflow can override. */
  readonly base: Variables;
  /** GITHUB_* and RUNNER_*, which it cannot. */
  readonly fixed: Variables;
  /** `env:` of workflow and job, expanded. */
  readonly env: Variables;
  readonly contexts: Contexts;
  readonly log: JobLog;
  readonly endings: Endings;
  /** Can replace inputs, to stand in for a service that the action would call. */
  readonly adjust: (inputs: Variables) => Variables;
}

type Variables = Readonly<Record<string, string>>;

/** Many others would let a workflow file run its own code on this machine, outside the sandbox. */
const allowed = /^(?:QUORUM|OPENAI|GITHUB)_/;

const metadata = z.object({
  inputs: z.record(z.string(), z.object({ default: z.coerce.string().default("") })).default({}),
  runs: z.strictObject({ using: z.literal("node24"), main: z.string() }),
});

/**
 * @param folder holds the action's action.yml.
 * @returns the exit code or null, and the step's summary. Throws for invalid metadata.
 */
export async function runStep(step: Step, folder: string, machine: Machine) {
  const action = metadata.parse(parse(await readFile(join(folder, "action.yml"), "utf8")));
  const own = { ...machine.env, ...expandAll(step.env, { ...machine.contexts, env: machine.env }) };
  const refused = Object.keys(own).find((name) => !allowed.test(name));
  if (refused) throw new Error(`On the forge, a workflow cannot set ${refused}.`);
  const contexts = { ...machine.contexts, env: own };
  const inputs = expandAll(step.with, contexts);
  for (const name of Object.keys(inputs).filter((one) => !(one in action.inputs))) {
    machine.log.add(`warning: The action has no input "${name}".`);
  }
  // A default cannot read secrets.
  const github = { github: machine.contexts["github"] ?? null };
  for (const [name, input] of Object.entries(action.inputs)) {
    inputs[name] ??= expand(input.default, github);
  }
  const [repository = "", ref = ""] = (step.uses ?? "").split("@");
  const files = await commandFiles(machine.commands);
  const env = {
    ...machine.base,
    ...own,
    ...Object.fromEntries(
      Object.entries(machine.adjust(inputs)).map(([name, value]) => [inputName(name), value]),
    ),
    ...machine.fixed,
    ...files,
    GITHUB_ACTION: step.id ?? `__${repository.replace("/", "_")}`,
    GITHUB_ACTION_REPOSITORY: repository,
    GITHUB_ACTION_REF: ref,
  };
  const script = join(folder, action.runs.main);
  const where = { cwd: machine.workspace, env };
  const code = await runScript(script, where, machine.endings, machine.log.add);
  return { code, summary: machine.log.masked(await readFile(files.GITHUB_STEP_SUMMARY, "utf8")) };
}

/** Hyphens stay. */
const inputName = (name: string): string => `INPUT_${name.replaceAll(" ", "_").toUpperCase()}`;

async function commandFiles(folder: string) {
  const empty = async (name: string): Promise<string> => {
    const file = join(folder, `${name}_${randomUUID()}`);
    await writeFile(file, "");
    return file;
  };
  return {
    GITHUB_ENV: await empty("set_env"),
    GITHUB_OUTPUT: await empty("set_output"),
    GITHUB_PATH: await empty("add_path"),
    GITHUB_STATE: await empty("save_state"),
    GITHUB_STEP_SUMMARY: await empty("step_summary"),
  };
}
