// `quorum check` as a step of the user's own job. It keeps no journal and writes nothing to GitHub,
// so it needs only `contents: read`, and reports through the runner.
import { appendFileSync } from "node:fs";
import { resolve } from "node:path";
import { Interrupted } from "../cli/interrupt.ts";
import { runJudgment } from "../cli/judging.ts";
import { guardSecrets } from "../cli/secrets.ts";
import { openTerminal } from "../cli/terminal.ts";
import { Refusal, type OptionValues } from "../cli/verb.ts";
import { checkCheckout } from "../cli/verbs/check.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { fenced } from "../core/report/markdown.ts";
import { redactShapes } from "../core/text/redact.ts";
import { shortList } from "../core/verify/compare-reports.ts";
import { needsAttention, type CheckResult } from "../features/check/model.ts";
import {
  annotationsOf,
  checkMarkdown,
  checkText,
  checkTitle,
} from "../features/check/report/result.ts";
import type { Environment } from "../service/settings.ts";
import { inWorkflowWords, readActionInput } from "./inputs.ts";
import { openJobLog, openOutput, type Annotation } from "./log-and-summary.ts";
import { prepareRunner } from "./sandbox.ts";

/**
 * Fails for a regression, and where the check itself could not run, so that a step which checks
 * nothing is noticed. A change that could not be judged passes with a warning.
 * @returns the exit code.
 */
export async function runCheckStep(given: Environment): Promise<number> {
  const env = { ...given };
  useModelOfInputs(env);
  guardSecrets();
  // The runner reads the two streams in any order, so a second one could outrun `stop-commands`.
  process.stderr.write = process.stdout.write.bind(process.stdout);
  const output = openOutput(env);
  const checked = await check(env);
  if (!checked.ok) {
    const title = "Quorum could not run the check";
    const message = checked.error.split("\n").map(inWorkflowWords).join("\n");
    output.report([{ level: "error", title, message }], `### ${title}\n\n${fenced(message, 4000)}`);
    return 1;
  }
  const result = checked.value;
  console.log(`\n${checkText(result)}`);
  const summary = `### Quorum: ${checkTitle(result)}\n\n${checkMarkdown(result)}`;
  output.report(annotationsFor(result), redactShapes(summary));
  if (env["GITHUB_OUTPUT"]) appendFileSync(env["GITHUB_OUTPUT"], `verdict=${result.verdict}\n`);
  return result.verdict === "regression" ? 1 : 0;
}

/** The job may set these variables for its own tests, so only the inputs choose key and server. */
function useModelOfInputs(env: Environment): void {
  const key = readActionInput(env, "model-key");
  if (key === "") return;
  Object.assign(process.env, {
    OPENAI_API_KEY: key,
    OPENAI_BASE_URL: readActionInput(env, "base-url"),
    QUORUM_MODEL: readActionInput(env, "model") || (env["QUORUM_MODEL"] ?? ""),
    ANTHROPIC_API_KEY: "",
    // Under these names, the job's own keys still count as secrets that tests must not see.
    JOB_OPENAI_API_KEY: env["OPENAI_API_KEY"] ?? "",
    JOB_ANTHROPIC_API_KEY: env["ANTHROPIC_API_KEY"] ?? "",
  });
}

/** @returns the result, or why the check could not run. */
async function check(env: Environment): Promise<Result<CheckResult, string>> {
  if (env["GITHUB_EVENT_NAME"] === "pull_request_target") return no(unsafeEventText);
  const values: OptionValues = {
    repo: resolve(env["GITHUB_WORKSPACE"] ?? "", readActionInput(env, "path")),
    base: readActionInput(env, "base") || undefined,
    test: readActionInput(env, "test") || undefined,
    // Earlier steps leave reports and even credentials in the workspace.
    committed: true,
    // A fork's or Dependabot's job gets an empty secret, and is checked without a model.
    model: readActionInput(env, "model-key") === "" ? "none" : "openai",
  };
  try {
    const { result } = await runJudgment<Result<CheckResult, string>>(
      openTerminal(["check"]),
      no,
      async (spent, stop) => {
        const refusal = await prepareRunner(env, openJobLog("info").log);
        if (refusal !== null) return no(`No sandbox: ${refusal.because} ${refusal.remedy}`);
        return ok(await checkCheckout(values, { spent, stop }));
      },
    );
    return result;
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return no(error instanceof Interrupted ? "The job was cancelled." : error.message);
  }
}

const unsafeEventText =
  "With `pull_request_target`, a job either lacks the pull request's code, or runs it beside " +
  "your secrets. Use `on: pull_request`, which also works for forks.";

const levels = { passed: "notice", unjudged: "warning", regression: "error" } as const;

/** The verdict is first, because GitHub shows only the first ten annotations of each level. */
function annotationsFor(result: CheckResult): readonly Annotation[] {
  const { verdict, because, brokenTests, findings } = result;
  const message = [
    because,
    brokenTests.length > 0 && `These tests fail with the change: ${shortList(brokenTests)}.`,
    "The job's summary says what was compared.",
  ];
  return [
    {
      level: verdict === "passed" && findings.some(needsAttention) ? "warning" : levels[verdict],
      title: `Quorum: ${checkTitle(result)}`,
      message: redactShapes(message.filter(Boolean).join("\n")),
    },
    ...annotationsOf(result).map(({ level, path, ...rest }): Annotation => ({
      ...rest,
      level: level === "failure" ? "error" : level,
      file: path,
    })),
  ];
}
