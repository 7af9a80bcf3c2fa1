// What `check` and `vote` share: their options, a checkout's settings, the sandbox and the model.
import { randomBytes } from "node:crypto";
import { machineClock } from "../adapters/clock.ts";
import type { OpenSandbox } from "../adapters/sandbox/sandbox.ts";
import { openSyntax } from "../adapters/syntax/open.ts";
import { chooseEffort } from "../core/config/effort.ts";
import { projectHolding } from "../core/config/monorepo-projects.ts";
import { selectModels, type Config } from "../core/config/settings.ts";
import { sha } from "../core/kernel.ts";
import { flat } from "../core/report/markdown.ts";
import { setupCostText } from "../core/report/numbers.ts";
import { redactShapes } from "../core/text/redact.ts";
import type { Change, Tree } from "../core/tree.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import { OutsideError } from "../engine/ports.ts";
import { treeDigest } from "../engine/tree/digest.ts";
import { baseProject } from "../engine/verification/sandbox.ts";
import { openJobOutcomes } from "../engine/verification/job-outcomes.ts";
import type { CheckAgent, CheckMeans, Suites } from "../features/check/engine/context.ts";
import { modelOfConversation } from "../features/check/model.ts";
import { hasSpentShare } from "../features/setup-agent/engine/agent.ts";
import type { Checkout } from "./checkout/checkout.ts";
import { settingsIn } from "./checkout/settings.ts";
import type { Provisions } from "./checkout/packages-and-generated-files.ts";
import {
  chooseScope,
  localRef,
  openLocalSandbox,
  requireLinux,
  stoppableSandbox,
} from "./checkout/project.ts";
import { rememberSideJobs } from "./checkout/side-jobs.ts";
import { provisionsForCheck } from "./ci/sandbox.ts";
import { Interrupted, runInterruptibly } from "./interrupt.ts";
import { chooseModel, namesServer, type ChosenModel } from "./model.ts";
import { openSteps } from "./progress.ts";
import { environment } from "./secrets.ts";
import { openCacheFile, withSetupMeans } from "./setup-agent.ts";
import { drawsFor, paidCall, type Spent } from "./spending.ts";
import type { Terminal } from "./terminal.ts";
import { flag, Misuse, numberOf, option, Refusal, textOf, type OptionValues } from "./verb.ts";
import { requireGit } from "./versions.ts";

export const sharedOptions = {
  repo: option("PATH", "the git checkout (default: the current folder)"),
  model: option("KIND", "none or openai (default: openai if a key or server is set)"),
  probe: option("FILE", "calls of your own to compare; - reads them from standard input"),
  test: option("COMMAND", "the test command (default: detected)"),
  project: option("NAME", "the project of a monorepo"),
  budget: option("USD", "the most to spend (default: budget.runUsd)"),
  json: flag("print the result as one JSON object"),
} as const;

export const printStep = (step: string): void => console.error(flat(step));

export const printJson = (value: unknown): void =>
  console.log(
    JSON.stringify(value, (_, one: unknown) => (typeof one === "string" ? redactShapes(one) : one)),
  );

/** Exit code 1 is a verdict, so a failure of the command itself becomes a result without one. */
export async function runJudgment<Result>(
  terminal: Terminal,
  failedFor: (because: string) => Result,
  judge: (spent: Spent, stop: AbortSignal) => Promise<Result>,
) {
  const spent = { microUsd: 0, tokens: 0, calls: 0 };
  const result = await runInterruptibly((interrupt) => {
    interrupt.next("Your checkout is unchanged, and finished installs are kept.");
    if (terminal.obstacle) throw terminal.obstacle;
    return judge(spent, interrupt.signal);
  }).catch((error: unknown) => {
    if (error instanceof Misuse || error instanceof Interrupted) throw error;
    if (!(error instanceof Refusal || error instanceof OutsideError)) terminal.unexpected(error);
    return failedFor(error instanceof Error ? error.message : String(error));
  });
  if (spent.calls > 0) printStep(`model: ${setupCostText(spent)}`);
  return { result, spent };
}

/** Throws Refusal, also if this machine cannot run a repository's code. */
export function modelKindOf(values: OptionValues): "none" | "openai" {
  const model = textOf(values, "model") ?? (namesServer(environment()) ? "openai" : "none");
  if (model !== "none" && model !== "openai") {
    throw new Misuse(`--model is "none" or "openai", not "${model}".`);
  }
  requireLinux();
  requireGit();
  return model;
}

/** The settings are those of the base, because a change may be a stranger's. */
export function readTerms(
  checkout: Checkout,
  values: OptionValues,
  { commit, tree }: { readonly commit: string; readonly tree: Tree },
  changes: readonly Change[],
) {
  const stated = settingsIn(tree);
  const runUsd = numberOf(values, "budget", { min: 0.01, max: 10_000 }, stated.budget.runUsd);
  const paths = changes.map(({ path }) => path);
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
  };
}

/** What a process that stays keeps between the probes of its caller. */
export function openWarmth() {
  let last: { readonly key: string; readonly sandbox: OpenSandbox } | null = null;
  const knownSuites = new Map<string, Suites>();
  const baseOutcomes = openJobOutcomes();
  async function close(): Promise<void> {
    const { sandbox } = last ?? {};
    last = null;
    knownSuites.clear();
    baseOutcomes.forget(undefined);
    await sandbox?.close();
  }
  /** The same one, until the checkout or what it has installed is another. */
  async function sandboxFor(provisions: Provisions): Promise<OpenSandbox> {
    const { local, generated } = provisions.options;
    const key = JSON.stringify([local, treeDigest(generated)]);
    if (last?.key !== key) await close();
    last ??= { key, sandbox: await openLocalSandbox(provisions) };
    return last.sandbox;
  }
  return { knownSuites, baseOutcomes, sandboxFor, close };
}

/** Who waits for a check or a vote. */
export interface JudgmentCaller {
  readonly spent: Spent;
  readonly stop: AbortSignal;
  /** Wraps the sandbox. */
  readonly observed?: (sandbox: Sandbox) => Sandbox;
  /** Stands for standard input. */
  readonly script?: string;
  /** Where the paths of candidates start, if not in the current folder. */
  readonly folder?: string;
  readonly warmth?: ReturnType<typeof openWarmth>;
  /** By default, steps go to standard error. */
  readonly onStep?: (step: string) => void;
}

interface Judging extends JudgmentCaller {
  /** For a message about the budget, such as "The check". */
  readonly who: string;
  readonly checkout: Checkout;
  readonly config: Config;
  readonly model: "none" | "openai";
}

export async function withCheckMeans<Result>(
  judging: Judging,
  use: (means: CheckMeans) => Promise<Result>,
): Promise<Result> {
  const { checkout, config, model, spent, stop, observed, onStep: tell = printStep } = judging;
  const { knownSuites, baseOutcomes, ...warmth } = judging.warmth ?? openWarmth();
  const opened = await warmth.sandboxFor(provisionsForCheck(checkout, environment(), tell));
  let chosen: ChosenModel | null = null;
  try {
    // The first real call shows whether the model works, so no self-check is paid for.
    chosen = model === "none" ? null : await chooseModel({ model }, "", null, stop, true);
    const sandbox = stoppableSandbox(observed?.(opened) ?? opened, stop);
    const agent = chosen && openAgent(chosen, judging);
    const steps = openSteps(machineClock, tell);
    const tried = openCacheFile(checkout, ".check-jobs.json", { isQuiet: true });
    const sideJobs = rememberSideJobs(sandbox, tried);
    const means = { sandbox, syntax: await openSyntax(), agent, sideJobs, ...steps.listeners };
    const onStep = (step: string) => means.onStep(`setup agent: ${step}`);
    const doctor = { checkout, config, sandbox, stop, onStep, onCost: onStep, total: spent };
    return await withSetupMeans({ ...doctor, hasModel: chosen !== null }, (setup) =>
      steps.during(() => use({ ...means, setup, knownSuites, baseOutcomes })),
    );
  } finally {
    chosen?.close();
    if (!judging.warmth) await warmth.close();
  }
}

function openAgent(
  { model, models }: ChosenModel,
  { who, config, spent, stop }: Judging,
): CheckAgent {
  let conversations = 0;
  return {
    call(name) {
      const selected = selectModels(config, models);
      const isVote = name.includes("vote");
      const role = isVote || config.shortPrompts ? "review" : "code";
      const wanted = config.roles?.[role] ?? selected[modelOfConversation(name, selected.length)];
      const effort = chooseEffort(config.effort?.[role], isVote ? "medium" : "high");
      const draws = drawsFor(config, models, wanted, conversations++, [], effort);
      const caller = { who, option: "--budget", model, draws, onStep: printStep, stop };
      return paidCall(caller, config.budget, spent);
    },
    seed: randomBytes(16).toString("hex"),
    windowTokens: model.windowTokens?.(drawsFor(config, models, config.roles?.review)[0]) ?? null,
    isShortOfMoney: () => hasSpentShare(spent, config.budget),
    isLasting: (error) => error instanceof Refusal && !stop.aborted,
  };
}
