// `quorum check`: what the working tree changes for callers, shown by running it beside its base.
import { randomBytes } from "node:crypto";
import { resolve } from "node:path";
import { machineClock } from "../../adapters/clock.ts";
import { openSyntax } from "../../adapters/syntax/open.ts";
import { projectHolding } from "../../core/config/monorepo-projects.ts";
import type { Config } from "../../core/config/settings.ts";
import { sha, shortSha } from "../../core/kernel.ts";
import { flat } from "../../core/report/markdown.ts";
import { setupCostText } from "../../core/report/numbers.ts";
import { redactShapes } from "../../core/text/redact.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { OutsideError } from "../../engine/ports.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { baseProject } from "../../engine/verification/sandbox.ts";
import { checkChange } from "../../features/check/engine/check.ts";
import { sortChanges, type CheckAgent } from "../../features/check/engine/context.ts";
import { emptyResult, type CheckResult } from "../../features/check/model.ts";
import { checkSarif, checkText } from "../../features/check/report.ts";
import { hasSpentShare } from "../../features/setup-agent/engine/agent.ts";
import { commitMessages, dayAfterOldCommit, findMergeBase, readSides } from "../checkout/change.ts";
import { openCheckout, settingsOf, type Checkout } from "../checkout/checkout.ts";
import { provisionsOf } from "../checkout/packages-and-generated-files.ts";
import {
  chooseScope,
  localRef,
  openLocalSandbox,
  requireLinux,
  stoppableSandbox,
} from "../checkout/project.ts";
import { rememberSideJobs } from "../checkout/side-jobs.ts";
import { Interrupted, runInterruptibly } from "../interrupt.ts";
import { chooseModel, namesServer, type ChosenModel } from "../model.ts";
import { openSteps } from "../progress.ts";
import { environment } from "../secrets.ts";
import { openCacheFile, withSetupMeans } from "../setup-agent.ts";
import { drawFor, paidCall, type Spent } from "../spending.ts";
import { callersFolder } from "../terminal.ts";
import { Misuse, numberOf, Refusal, textOf, type OptionValues, type Verb } from "../verb.ts";
import { requireGit } from "../versions.ts";

const exitCodes = { passed: 0, regression: 1, unjudged: 2 } as const;

export const verb: Verb = {
  options: {
    repo: { type: "string", value: "PATH", help: "the git checkout (default: the current folder)" },
    base: {
      type: "string",
      value: "REF",
      help: "compare with the merge base of this and HEAD (default: the main branch)",
    },
    model: {
      type: "string",
      value: "KIND",
      help: "none or openai (default: openai if a key or server is set)",
    },
    description: {
      type: "string",
      value: "TEXT",
      help: "what the change is meant to do, besides its commit messages",
    },
    test: { type: "string", value: "COMMAND", help: "the test command (default: detected)" },
    "all-tests": {
      type: "boolean",
      help: "run the whole suite, not only the tests near the change",
    },
    project: { type: "string", value: "NAME", help: "the project of a monorepo" },
    budget: { type: "string", value: "USD", help: "the most to spend (default: budget.runUsd)" },
    json: { type: "boolean", help: "print the result as one JSON object" },
    sarif: { type: "boolean", help: "print the result as SARIF 2.1.0, for code scanning" },
  },
  usage:
    "npm run quorum -- check --repo ~/project\n" +
    "npm run quorum -- check --repo ~/project --base HEAD^ --model none --json",

  async run(values, terminal) {
    if (values["json"] && values["sarif"]) throw new Misuse("Give --json or --sarif, not both.");
    const spent = { microUsd: 0, tokens: 0, calls: 0 };
    const result = await runInterruptibly((interrupt) => {
      interrupt.next("Your checkout is unchanged, and finished installs are kept.");
      return checkCheckout(values, spent, interrupt.signal);
    }).catch((error: unknown): CheckResult => {
      if (error instanceof Misuse || error instanceof Interrupted) throw error;
      // Exit code 1 means a regression, so no failure of the command itself may end with it.
      if (!(error instanceof Refusal || error instanceof OutsideError)) terminal.unexpected(error);
      const because = error instanceof Error ? error.message : String(error);
      return { ...emptyResult, verdict: "unjudged", because };
    });
    if (spent.calls > 0) printStep(`model: ${setupCostText(spent)}`);
    const hide = (_: string, one: unknown) => (typeof one === "string" ? redactShapes(one) : one);
    if (values["sarif"]) console.log(JSON.stringify(checkSarif(result), hide));
    else if (values["json"]) console.log(JSON.stringify({ ...result, spent }, hide));
    else console.log(`\n${checkText(result)}`);
    return exitCodes[result.verdict];
  },
};

const printStep = (step: string): void => console.error(flat(step));

/** Throws Refusal. @param observed wraps the sandbox. */
export async function checkCheckout(
  values: OptionValues,
  spent: Spent,
  stop: AbortSignal,
  observed = (sandbox: Sandbox): Sandbox => sandbox,
): Promise<CheckResult> {
  const model = textOf(values, "model") ?? (namesServer(environment()) ? "openai" : "none");
  if (model !== "none" && model !== "openai") {
    throw new Misuse(`--model is "none" or "openai", not "${model}".`);
  }
  requireLinux();
  requireGit();
  const checkout = openCheckout(resolve(callersFolder(), textOf(values, "repo") ?? "."));
  const { notes, ...change } = await readChange(checkout, values);
  if (sortChanges(change).all.length === 0) {
    const hint = "Nothing differs from the base. To check the last commit, add --base HEAD^.";
    return { ...emptyResult, notes: [...notes, hint] };
  }

  const config = change.settings;
  const opened = await openLocalSandbox(provisionsOf(checkout));
  let chosen: ChosenModel | null = null;
  try {
    // The first real call shows whether the model works, so no self-check is paid for.
    chosen = model === "none" ? null : await chooseModel({ model }, "", null, stop, true);
    const sandbox = stoppableSandbox(observed(opened), stop);
    const agent = chosen && openAgent(chosen, config, spent, stop);
    const steps = openSteps(machineClock, printStep);
    const tried = openCacheFile(checkout, ".check-jobs.json", { isQuiet: true });
    const sideJobs = rememberSideJobs(sandbox, tried);
    const means = { sandbox, syntax: await openSyntax(), agent, sideJobs, ...steps.listeners };
    const onStep = (step: string) => means.onStep(`setup agent: ${step}`);
    const doctor = { checkout, config, sandbox, stop, onStep, onCost: onStep, total: spent };
    const result = await withSetupMeans({ ...doctor, hasModel: chosen !== null }, (setup) =>
      steps.during(() => checkChange(change, { ...means, setup })),
    );
    return { ...result, notes: [...notes, ...result.notes] };
  } finally {
    chosen?.close();
    await opened.close();
  }
}

/** The settings are those of the base, because the branch may be a stranger's. */
async function readChange(checkout: Checkout, values: OptionValues) {
  const { name, commit } = findMergeBase(checkout, textOf(values, "base"));
  const stated = settingsOf({ ...checkout, head: commit });
  const runUsd = numberOf(values, "budget", { min: 0.01, max: 10_000 }, stated.budget.runUsd);
  printStep(`comparing the working tree with ${shortSha(commit)} (${name})`);
  const { base: tree, head, notes } = await readSides(checkout, commit);
  const paths = changesBetween(tree, head).map(({ path }) => path);
  const named = textOf(values, "project") ?? projectHolding(stated, tree, paths)?.name ?? null;
  const { config, project } = chooseScope(stated, tree, { project: named });
  const test = textOf(values, "test");
  return {
    project: baseProject(localRef(checkout), { head: sha(commit), tree }, stated, project?.path),
    settings: {
      ...config,
      project,
      budget: { ...config.budget, runUsd },
      ...(test !== null && { test, testSource: "--test" }),
    },
    head,
    description: [textOf(values, "description"), commitMessages(checkout, commit)]
      .join("\n")
      .trim(),
    trustsManifests: true,
    writtenBy: dayAfterOldCommit(checkout, machineClock.now()),
    runsAllTests: values["all-tests"] === true,
    notes,
  };
}

function openAgent(chosen: ChosenModel, config: Config, spent: Spent, stop: AbortSignal) {
  const { model, models } = chosen;
  let conversations = 0;
  const agent: CheckAgent = {
    call() {
      const draw = drawFor(config, models, config.roles?.review, conversations++);
      return paidCall(
        { who: "The check", option: "--budget", model, draw, stop },
        config.budget,
        spent,
      );
    },
    seed: randomBytes(16).toString("hex"),
    windowTokens: model.windowTokens?.(drawFor(config, models, config.roles?.review)) ?? null,
    isShortOfMoney: () => hasSpentShare(spent, config.budget),
    isLasting: (error) => error instanceof Refusal && !stop.aborted,
  };
  return agent;
}
