// The setup agent: one conversation in which it tries recipes until one passes the fixed check. It
// is given no run, and so cannot be shown an issue.
import type { Config } from "../../../core/config/settings.ts";
import { digest, no, ok, type Result } from "../../../core/kernel.ts";
import { setupTask } from "../../../core/prompts/prompt.ts";
import { conversationTokens, nonceOf } from "../../../core/prompts/question.ts";
import { spoilSample, type HandedAnswer } from "../../../core/prompts/tools.ts";
import type { Recipe } from "../../../core/recipe/recipe.ts";
import type { SpendSum } from "../../../core/run/spend.ts";
import { clipText } from "../../../core/text/clip.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { installsOf, throughProxy } from "../../../core/verify/dependencies.ts";
import type { Sandbox, SandboxJob } from "../../../core/verify/sandbox-port.ts";
import { openSteps } from "../../../core/verify/skipped-steps.ts";
import { setupWith, type SkippedStep } from "../../../core/verify/test-command-order.ts";
import { commandLimitMs } from "../../../core/verify/time-limits.ts";
import type { BaseTestFindings } from "../../../core/verify/usable-test-command.ts";
import type { CallModel, Workplace } from "../../../engine/agents/agents.ts";
import {
  converseIn,
  inShrinkingRoom,
  refuseMalformed,
  refuseReply,
  type CheckedAnswer,
  type Dialogue,
} from "../../../engine/agents/conversation.ts";
import { openDraft, type Shell } from "../../../engine/agents/workspace.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import {
  requireRan,
  type EndedOutcome,
  type TrialSandbox,
} from "../../../engine/verification/sandbox.ts";
import { causeWithoutNotes } from "../../../engine/verification/try-test-commands.ts";
import { publicRegistries } from "../../../languages/tooling.ts";
import { setupLimitMs, setupSource, shortfallIn, worthOf } from "../model.ts";
import { readProposed, sampleText, setupQuestion, type RecipeProposal } from "../prompts.ts";
import {
  benchFor,
  checkRecipe,
  chosenTestOf,
  followCi,
  inspectWith,
  isDetected,
  recipeWith,
  sampleFor,
  type FoundTests,
  type RecipeBench,
  type TriedRecipe,
} from "./check.ts";

/** What the agent works with. */
export interface SetupAgent extends Pick<Workplace, "saved" | "onStep" | "windowTokens"> {
  readonly call: CallModel;
  /** For its shell, whose outcomes must never be remembered. */
  readonly sandbox: Sandbox;
  readonly clock: Clock;
  /** Ends the whole command or run. */
  readonly stop: AbortSignal;
  /** Unknown to the repository. */
  readonly seed: string;
  /** Whether it has used up its share of the budget. */
  isShortOfMoney(): boolean;
}

/** Why the agent is asked. */
export interface SetupAssignment {
  readonly shortfall: string;
  readonly recipe: Recipe;
  readonly tried: TriedRecipe;
  /** What the checks did. */
  readonly checksReport: string;
  /** The steps of CI that it is asked about; null if only the tests are wanted. */
  readonly steps: readonly SkippedStep[] | null;
  /** The earlier recipe that `tried` is about, if it is not about detection. */
  readonly earlier: RecipeProposal | null;
  /** What a recipe must be better than. */
  readonly toBeat: BaseTestFindings | null;
}

interface SolvedSetup {
  readonly kind: "solved";
  readonly found: FoundTests;
  readonly proposal: RecipeProposal;
  readonly notes: readonly string[];
}

export type Budget = Pick<Config["budget"], "runUsd" | "runTokens">;

/** The agent may take half of a run's budget; the rest is for the issue. */
export const hasSpentShare = ({ microUsd, tokens }: SpendSum, budget: Budget): boolean =>
  2 * microUsd > budget.runUsd * 1e6 || 2 * tokens > (budget.runTokens ?? Infinity);

/** These bound the work of a model that is free and quick. */
const [repliesMax, triesMax] = [40, 12];

/** All that is saved with the conversation. */
interface Memory {
  /** The recipe whose environment the shell has. */
  last: RecipeProposal | null;
  tries: number;
  /** Without the time between a crash and the next start. */
  spentMs: number;
  /** The time of installs, which is not among `spentMs` until they have taken as long as it may. */
  installMs: number;
  /** The time limit ended a try. */
  isCutShort?: true;
  /** Of the recipes that ran and were not refused, the one with the most tests that pass. */
  best: { readonly proposal: RecipeProposal; readonly worth: number } | null;
  /** Why the last recipe did not do. */
  problem: string;
  note: string;
}

interface Work {
  readonly agent: SetupAgent;
  readonly bench: RecipeBench;
  readonly assignment: SetupAssignment;
  readonly memory: Memory;
  /** Until the agent's time is up; negative after that. */
  leftMs(): number;
}

/**
 * Throws OutsideError where the model or the sandbox fails; a retry continues the conversation.
 * @returns the accepted recipe, or what the agent found out instead.
 */
export async function findRecipe(
  agent: SetupAgent,
  bench: RecipeBench,
  assignment: SetupAssignment,
): Promise<Result<SolvedSetup, string>> {
  const nothingTried = { tries: 0, spentMs: 0, installMs: 0, best: null, problem: "", note: "" };
  const memory: Memory = { last: assignment.earlier, ...nothingTried };
  let countedAt = agent.clock.now();
  function leftMs(): number {
    const now = agent.clock.now();
    memory.spentMs += now - countedAt;
    countedAt = now;
    return setupLimitMs(bench.settings.limits) - memory.spentMs;
  }
  const work = { agent, bench, assignment, memory, leftMs };
  const answer = await talkToSetupAgent(agent, "setup", setupDialogue(work), {
    settings: bench.settings,
    tree: bench.project.base.tree,
    leftMs,
    environment() {
      const { last } = memory;
      const recipe = last && !isDetected(last) ? recipeWith(last.recipe, bench) : assignment.recipe;
      const build = last?.build ? { command: last.build, source: setupSource } : null;
      const setup = setupWith(bench.settings.setup, build);
      return { project: { ...bench.project, recipe }, setup };
    },
  });
  if (answer.kind === "solved") return ok(answer);
  // An agent that ran out of time or replies, or gave up, may still have found something better.
  const best = memory.best && (await judgeProposal(memory.best.proposal, work));
  if (best?.ok) return best;
  const said = memory.note === "" ? [] : [`It says: ${memory.note}`];
  const last = memory.problem === "" ? [] : [`Its last recipe: ${clipText(memory.problem, 300)}`];
  const late = leftMs() > 0 ? [] : [timeIsUpText(bench)];
  const all = [...late, ...said, ...last].map((one) => one.replace(/\.$/u, ""));
  return no(all.join(". ") || `It tried none: ${answer.cause}`);
}

interface ShellTerms extends Pick<Work, "leftMs"> {
  readonly settings: Pick<Config, "limits">;
  readonly tree: Tree;
  /** That of the last recipe. */
  environment(): Pick<SandboxJob, "project" | "setup">;
}

const workspaceOf = (agent: SetupAgent, topic: string): string => digest(`${agent.seed} ${topic}`);

/** One conversation, about the tests or about the application. */
export function talkToSetupAgent<Solved extends { readonly kind: "solved" }>(
  agent: SetupAgent,
  topic: "setup" | "application",
  dialogue: Dialogue<Solved>,
  shell: ShellTerms,
) {
  const { settings, tree } = shell;
  const nonce = nonceOf(agent.seed, topic);
  const terms = { nonce, variant: null, workspace: workspaceOf(agent, topic) };
  const surroundings = {
    ...(agent.saved && { saved: agent.saved }),
    ...(agent.onStep && { onStep: agent.onStep }),
    about: { task: setupTask, unit: null, part: null, tree },
    limits: settings.limits,
    sandbox: openShell(agent, shell),
    lookUp: () => Promise.resolve("Read files with the shell."),
  } as const;
  const tokens = conversationTokens(settings, agent.windowTokens ?? null);
  return inShrinkingRoom(tokens, agent.call, (room, call) =>
    converseIn(dialogue, { ...surroundings, room }, terms, call),
  );
}

/** What its commands change in tracked files is undone. */
export const openSetupDraft = (tree: Tree) =>
  openDraft(tree, (path) =>
    tree.has(path) ? `${path} is tracked, and a recipe cannot change it` : null,
  );

function setupDialogue(work: Work): Dialogue<SolvedSetup> {
  const { agent, bench, assignment, memory } = work;
  const { base, folder = "" } = bench.project;
  const draft = openSetupDraft(base.tree);
  const chosenTest = chosenTestOf(bench)?.command ?? null;
  const installs = installsOf({ ...bench.project, recipe: assignment.recipe });
  const detected = {
    ...assignment,
    installs,
    shellLimitMs: commandLimitMs(bench.settings.limits),
    limitMs: setupLimitMs(bench.settings.limits),
    report: `${assignment.tried.report}\n${assignment.checksReport}`.trim(),
    chosenTest,
  };

  /** The shell starts anew, so that it has what the recipe gives and nothing else. */
  async function switchTo(proposal: RecipeProposal): Promise<void> {
    await agent.sandbox.release?.(workspaceOf(agent, "setup"));
    draft.clear();
    memory.last = proposal;
    memory.tries += 1;
  }

  function read(text: string) {
    const proposed = readProposed(text, assignment.steps ?? []);
    if (!proposed.ok || proposed.value.kind === "given up") return proposed;
    const { build, test } = proposed.value.proposal;
    const lacksTest = build !== null && test === null && chosenTest === null;
    return lacksTest ? no("test: is missing, and `build` needs it") : proposed;
  }

  async function check({ body, mode }: HandedAnswer): Promise<CheckedAnswer<SolvedSetup>> {
    const proposed = read(body);
    const isSame = mode === "as it is";
    if (!proposed.ok && !isSame) return refuseMalformed(proposed.error);
    if (proposed.ok) memory.note = proposed.value.note || memory.note;
    const own = proposed.ok && proposed.value.kind === "recipe" ? proposed.value.proposal : null;
    if (proposed.ok && own === null) return { answer: spoilSample("setup", "it gave up") };
    const proposal = isSame ? memory.last : own;
    if (proposal === null) return refuseMalformed("You have tried no recipe yet.");
    const isUnseen = JSON.stringify(proposal) !== JSON.stringify(memory.last);
    if (isUnseen) await switchTo(proposal);
    // The recipe whose try was cut short would take all that time again.
    if (memory.isCutShort) return { answer: spoilSample("setup", "its time is up") };
    const doubt = isUnseen ? await doubtAbout(proposal, work) : null;
    const judged = doubt === null ? await judgeProposal(proposal, work) : no(doubt);
    if (judged.ok) return { answer: judged.value };
    if (work.leftMs() <= 0) return { answer: spoilSample("setup", "its time is up") };
    const next = "Your shell has this recipe's environment. Improve the recipe, or give up.";
    return refuseReply("setup", judged.error, next);
  }

  return {
    asked: setupQuestion(base.tree, folder, detected),
    effort: 1,
    draft,
    memory: { setup: memory },
    check,
    tools: {
      async try(text) {
        const proposed = read(text);
        if (!proposed.ok) return { text: proposed.error, hasFailed: true };
        if (proposed.value.kind === "given up") return { text: "Use answer.", hasFailed: true };
        if (memory.tries >= triesMax) return { text: "No try is left.", hasFailed: true };
        memory.note = proposed.value.note;
        await switchTo(proposed.value.proposal);
        const { found, report } = await tryOnSample(proposed.value.proposal, work);
        return { text: `${report}\n${timeLeftText(work)}`, hasFailed: found === null };
      },
    },
    mustAnswer: (replies) =>
      work.leftMs() <= 0 ||
      replies >= repliesMax ||
      memory.tries >= triesMax ||
      agent.isShortOfMoney(),
  };
}

class TimeIsUp extends Error {}

const timeLeftText = ({ leftMs }: Pick<Work, "leftMs">): string =>
  `${Math.max(0, Math.round(leftMs() / 60_000))} min are left.`;

const timeIsUpText = ({ settings }: RecipeBench): string =>
  `It stopped after ${Math.round(setupLimitMs(settings.limits) / 60_000)} min; ` +
  "`limits.testSeconds` above 300 gives it longer";

/** The sandbox of a try, whose jobs have few test files. Throws TimeIsUp where that ends one. */
function openTries(work: Work): TrialSandbox {
  const { agent, bench, assignment, memory } = work;
  function requireTime(): number {
    const leftMs = work.leftMs();
    if (leftMs <= 0) throw new TimeIsUp();
    return leftMs;
  }
  async function probe(job: SandboxJob) {
    const limited = { ...job, limitMs: Math.min(job.limitMs, requireTime()) };
    const outcome = await (bench.sandbox.probe?.(limited) ?? bench.sandbox.run(limited));
    if (outcome.kind === "limit") requireTime();
    return outcome;
  }
  return {
    probe,
    run(job) {
      const { deletions } = sampleFor(job.command, assignment.tried, bench.project);
      return probe({ ...job, tree: withChanges(job.tree, deletions) });
    },
    async prepare(project) {
      const [late, start] = [new AbortController(), agent.clock.now()];
      const freeMs = setupLimitMs(bench.settings.limits) - memory.installMs;
      const cancel = agent.clock.at(start + requireTime() + freeMs, () => late.abort());
      const signal = AbortSignal.any([agent.stop, late.signal]);
      const prepared = await Promise.resolve(agent.sandbox.prepare?.(project, signal)).finally(
        cancel,
      );
      const ms = Math.min(freeMs, agent.clock.now() - start);
      [memory.installMs, memory.spentMs] = [memory.installMs + ms, memory.spentMs - ms];
      agent.stop.throwIfAborted();
      if (late.signal.aborted) throw new TimeIsUp();
      return prepared ?? ok({ lines: [], warnings: [] });
    },
  };
}

/** Whether the tests have already run as a proposal would run them, and it only adds checks. */
function keepsTests({ recipe, build, test }: RecipeProposal, assignment: SetupAssignment): boolean {
  const { earlier, steps, toBeat } = assignment;
  const before = [earlier?.recipe ?? {}, earlier?.build ?? null, earlier?.test ?? null];
  const isSame = JSON.stringify([recipe, build, test]) === JSON.stringify(before);
  return isSame && toBeat !== null && steps !== null && steps.length > 0;
}

/** Installs, tests and checks by a recipe. `found` is null if it gives no usable tests. */
async function runProposal(
  proposal: RecipeProposal,
  { assignment, memory }: Work,
  bench: RecipeBench,
) {
  const tested = keepsTests(proposal, assignment)
    ? { ...assignment.tried, report: "The tests run as before." }
    : await inspectWith(recipeWith(proposal.recipe, bench), benchFor(proposal, bench));
  const { result, checksReport, hasInstallFailed } = await followCi(tested, bench, proposal);
  const report = `${tested.report}\n${checksReport}`.trim();
  if (result.kind === "unavailable") throw new OutsideError(result.because, { outcome: "none" });
  if (result.kind !== "found") {
    memory.problem = result.because;
    const cause = causeWithoutNotes(result);
    const told = report.includes(cause) ? report : `${report}\n${cause}`.trim();
    return { found: null, report: told, hasInstallFailed };
  }
  if (hasInstallFailed && proposal.recipe.install) {
    memory.problem = result.findings.warnings[0] ?? "its install failed";
    return { found: null, report, hasInstallFailed };
  }
  return { found: result, report, hasInstallFailed };
}

/** `isFinal` says that the whole suite would give no other result. */
async function tryOnSample(proposal: RecipeProposal, work: Work) {
  const { agent, bench, assignment, memory } = work;
  agent.onStep?.(`tries recipe ${memory.tries}`);
  const { project } = bench;
  const sample = sampleFor("", assignment.tried, project);
  try {
    const tried = await runProposal(proposal, work, { ...bench, sandbox: openTries(work) });
    const isKept = keepsTests(proposal, assignment);
    // The tests of the whole suite cannot be compared with those of a sample.
    const tests = tried.found && !isKept ? worthOf(tried.found.findings) : 0;
    const worth = tests + (tried.found?.findings.test.checks?.length ?? 0) / 100;
    if (worth > (memory.best?.worth ?? 0)) memory.best = { proposal, worth };
    const isFinal = isKept || tried.hasInstallFailed || sample.deletions.length === 0;
    const note = isFinal ? "" : `\n${sampleText(sample)}`;
    return { found: tried.found, report: tried.report + note, isFinal };
  } catch (error) {
    if (!(error instanceof TimeIsUp)) throw error;
    memory.isCutShort = true;
    return { found: null, report: "The time is up.", isFinal: true };
  }
}

/** Tries a recipe that was handed in untried. @returns why the whole suite is not worth a run. */
async function doubtAbout(proposal: RecipeProposal, work: Work): Promise<string | null> {
  const { found, report, isFinal } = await tryOnSample(proposal, work);
  // A command may fail only because the sample lacks files that it needs.
  if (found === null) return isFinal ? report : null;
  const isBroken = openSteps(found.findings.test).some(({ cause }) => cause !== undefined);
  const doubt = shortfallIn(found.findings.counts) ?? (isBroken ? "A check does not work" : null);
  return doubt && `${report}\n${doubt}. If nothing can help, answer "as it is".`;
}

/** Runs the whole suite once, which the run needs anyway, and then the fixed check. */
async function judgeProposal(
  proposal: RecipeProposal,
  work: Work,
): Promise<Result<SolvedSetup, string>> {
  const { agent, bench, assignment, memory } = work;
  const forget = (): void => {
    if (JSON.stringify(memory.best?.proposal) === JSON.stringify(proposal)) memory.best = null;
  };
  agent.onStep?.("has its answer tested");
  const { found, report } = await runProposal(proposal, work, bench);
  if (found === null) {
    forget();
    return no(report);
  }
  const checked = keepsTests(proposal, assignment)
    ? ok([])
    : await checkRecipe(found, assignment.toBeat, bench, Boolean(assignment.steps?.length));
  if (checked.ok) {
    const said = memory.note === "" ? [] : [`The setup agent says: ${memory.note}`];
    return ok({ kind: "solved", found, proposal, notes: [...checked.value, ...said] });
  }
  memory.problem = checked.error;
  forget();
  return no(`The recipe is refused: ${checked.error}`);
}

/**
 * Commands run as the tests of the last recipe do, without a network. One that starts with `online`
 * reaches the registries as an install does.
 */
function openShell(agent: SetupAgent, terms: ShellTerms): Shell {
  const notRun = (because: string) =>
    ({ kind: "finished", code: 126, output: `[Not run: ${because}]`, ms: 0 }) as const;
  async function run(job: SandboxJob) {
    const limitMs = Math.min(job.limitMs, terms.leftMs());
    if (limitMs <= 0) return notRun("the time is up");
    const outcome = await agent.sandbox.run({ ...job, limitMs });
    // The agent's own recipe can be why no job starts, and only it can change that.
    if (outcome.kind !== "unavailable" || !outcome.lasting) return requireRan(outcome);
    return notRun(outcome.because);
  }
  const withTimeLeft = (outcome: EndedOutcome): EndedOutcome => ({
    ...outcome,
    output: `${outcome.output.trimEnd()}\n[${timeLeftText(terms)}]`,
  });
  return {
    async shell(name, tree, text, trees) {
      const limitMs = commandLimitMs(terms.settings.limits);
      const job = {
        tree,
        ...terms.environment(),
        limitMs,
        workspace: { name, start: trees?.start },
      };
      const online = /^\s*online(?:\s*(?:;|&&)\s*|\s+)([^]+)/u.exec(text)?.[1];
      // Only an offline job builds a new workspace.
      const offline = await run({ ...job, command: online === undefined ? text : ":" });
      if (online === undefined || offline.kind !== "finished" || offline.code !== 0)
        return withTimeLeft(offline);
      const command = `{\n${throughProxy(":")}\n} >/dev/null 2>&1\n${online}`;
      const outcome = await run({ ...job, command, registries: publicRegistries });
      return withTimeLeft({ ...outcome, output: offline.output + outcome.output });
    },
    release: async (name) => agent.sandbox.release?.(name),
  };
}
