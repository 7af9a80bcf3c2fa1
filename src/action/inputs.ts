// The action's inputs and the runner's variables, as the settings of one job.
import { resolve } from "node:path";
import { jobTimes, speedUpTimes, type JobTimes } from "../adapters/github/action/retry.ts";
import type { JobSettings } from "../adapters/github/action/workflow-or-app-token.ts";
import { privateKeyProblem, readCommonSettings } from "../adapters/github/settings.ts";
import { readEventFile } from "../cli/ci/job.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import type { Pace } from "../core/run/started.ts";
import { registerSecrets } from "../engine/secrets.ts";
import { githubPace } from "../service/runs.ts";
import type { Environment } from "../service/settings.ts";

export interface ActionSettings {
  readonly github: JobSettings;
  /** The workflow run and its attempt. */
  readonly job: string;
  readonly limitMs: number;
  readonly times: JobTimes;
  readonly pace: Pace;
  /** The path of an answer book that replaces the model. */
  readonly book: string | null;
  /** The variables, with the inputs that stand for some of them. */
  readonly env: Environment;
}

/** A job's token expires after 24 hours. */
const minutesMax = 1400;

/** Empty for an input that was not given, or whose secret does not exist. */
export const readActionInput = (env: Environment, name: string): string =>
  env[`INPUT_${name.toUpperCase()}`]?.trim() ?? "";

/** @returns the settings, or one sentence for each mistake. Model settings are read later. */
export function readActionSettings(env: Environment): Result<ActionSettings, readonly string[]> {
  const [owner, name] = env["GITHUB_REPOSITORY"]?.split("/") ?? [];
  const event = readEvent(env);
  if (!owner || !name || !event) return no([notInWorkflowText]);
  const [token, minutes] = [
    readActionInput(env, "workflow-token"),
    readActionInput(env, "minutes") || "330",
  ];
  registerSecrets([token]);
  const [common, app] = [readCommonSettings(env), readApp(env)];
  const mistakes = [common, app].flatMap((read) => (read.ok ? [] : read.error));
  // Quorum finds its comments by the workflow's login, so with a person's it would repeat them.
  if (token === "" || /^(?:gh[pou]|github_pat)_/.test(token)) {
    mistakes.push(
      "The input `workflow-token` is not the workflow's token. Remove it from `with:`.",
    );
  }
  if (!/^\d+$/.test(minutes) || Number(minutes) < 5 || Number(minutes) > minutesMax) {
    mistakes.push(`The input \`minutes\` must be a whole number from 5 to ${minutesMax}.`);
  }
  if (!common.ok || !app.ok || mistakes.length > 0) return no(mistakes);
  const speed = speedOf(env, common.value.apiUrl);
  const { pacing } = common.value;
  const paced = {
    ...pacing,
    spacingMs: pacing.spacingMs / speed,
    writesPerMinuteMax: pacing.writesPerMinuteMax * speed,
  };
  const book = readActionInput(env, "book");
  const variables = Object.entries(inputOfVariable).filter(
    ([, from]) => readActionInput(env, from) !== "",
  );
  return ok({
    github: { ...common.value, pacing: paced, token, app: app.value, owner, name, event },
    job: `${env["GITHUB_RUN_ID"]}.${env["GITHUB_RUN_ATTEMPT"]}`,
    limitMs: (Number(minutes) * 60_000) / speed,
    times: { ...speedUpTimes(jobTimes, speed), stopMs: jobTimes.stopMs },
    pace: speedUpTimes(githubPace, speed),
    book: book === "" ? null : resolve(env["GITHUB_WORKSPACE"] ?? "", book),
    env: {
      ...env,
      ...Object.fromEntries(variables.map(([to, from]) => [to, readActionInput(env, from)])),
    },
  });
}

const inputOfVariable = {
  OPENAI_API_KEY: "model-key",
  QUORUM_MODEL: "model",
  OPENAI_BASE_URL: "base-url",
};

/** The inputs that messages name in place of variables, unless the workflow sets the variable. */
export const inputNames = (env: Environment): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(inputOfVariable)
      .filter(([variable, name]) => readActionInput(env, name) !== "" || !env[variable]?.trim())
      .map(([variable, name]) => [variable, `the input \`${name}\``]),
  );

export const isMissingKey = (mistake: string): boolean =>
  mistake.startsWith("OPENAI_API_KEY is missing");

/** A sentence about a variable, in the words of the workflow file. */
export function inWorkflowWords(mistake: string): string {
  if (isMissingKey(mistake)) {
    return (
      "The input `model-key` is empty. Add the model's key as the secret that the workflow file " +
      "names, under Settings > Secrets and variables > Actions."
    );
  }
  const found = Object.entries(inputOfVariable).find(([name]) => mistake.startsWith(`${name} `));
  return found ? mistake.replace(found[0], `The input \`${found[1]}\``) : mistake;
}

const notInWorkflowText =
  "This is Quorum's GitHub Action, and it runs only in a workflow: GITHUB_REPOSITORY, " +
  "GITHUB_EVENT_NAME or the file GITHUB_EVENT_PATH is missing.";

function readEvent(env: Environment): JobSettings["event"] | null {
  const [name, payload] = [env["GITHUB_EVENT_NAME"], readEventFile(env)];
  return name && payload !== null ? { name, payload } : null;
}

function readApp(env: Environment): Result<JobSettings["app"], readonly string[]> {
  const id = readActionInput(env, "app-id");
  const privateKey = readActionInput(env, "private-key").replaceAll("\\n", "\n");
  registerSecrets([privateKey]);
  if (id === "" && privateKey === "") return ok(null);
  if (id === "" || privateKey === "") {
    return no([
      "The inputs `app-id` and `private-key` go together. Check that both secrets exist.",
    ]);
  }
  if (!/^\d{1,12}$/.test(id)) return no(["The input `app-id` must be the App ID, a number."]);
  const wrong = privateKeyProblem(privateKey);
  return wrong
    ? no([`The input \`private-key\` ${wrong}.`])
    : ok({ appId: Number(id), privateKey });
}

/** The local forge shortens all waits. GitHub never can: the lease depends on them. */
function speedOf(env: Environment, apiUrl: string): number {
  const speed = Math.floor(Number(env["QUORUM_FORGE_SPEED"]));
  return URL.parse(apiUrl)?.hostname === "127.0.0.1" && speed > 1 ? speed : 1;
}
