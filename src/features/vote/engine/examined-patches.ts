// Other people's patches as examiners and voters see them, and an election that is kept in memory.
import type { Config } from "../../../core/config/settings.ts";
import type { VotingRules } from "../../../core/election/decide.ts";
import {
  emptyElection,
  recordElectionEntry,
  type Answer,
  type Election,
  type OpenElection,
  type Task,
} from "../../../core/election/election.ts";
import { decisionsMax, type Claim, type Decision } from "../../../core/election/examination.ts";
import { majorityOf } from "../../../core/election/samples.ts";
import { assert, digest, memoizeWeakly } from "../../../core/kernel.ts";
import { buildSection } from "../../../core/prompts/examine.ts";
import { conversationTokens, nonceOf } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { recipeForAgents } from "../../../core/recipe/recipe.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import type { Path, Tree } from "../../../core/tree.ts";
import { commandLimitMs } from "../../../core/verify/time-limits.ts";
import type { AgentAssignment } from "../../../engine/agents/assignment.ts";
import { converseIn, inShrinkingRoom } from "../../../engine/agents/conversation.ts";
import type { ExaminedWork } from "../../../engine/agents/examining/examined-work.ts";
import { openProber, type KnownRow } from "../../../engine/agents/examining/probe-tool.ts";
import { versionSections } from "../../../engine/agents/examining/version-diffs.ts";
import type { Shell } from "../../../engine/agents/workspace.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import type { CheckContext } from "../../check/engine/context.ts";
import { subjectsOf } from "../../check/engine/probes.ts";
import type { ShownClaim } from "../../check/model.ts";
import { voteTexts } from "../prompts.ts";
import type { Contender } from "./admit.ts";

/** A patch, with the context of a check of it. */
export type Heard = Pick<Contender, "context" | "code">;

/** Today's code and the patch without its tests, as probes see them. */
export const sidesOf = ({
  context: { base, head },
  code,
}: Heard): Pick<CheckContext, "base" | "head"> => ({
  base: { ...base, sandbox: base.remembering },
  head: { ...head, tree: code, sandbox: head.remembering },
});

/** A patch may bring packages of its own, so a tree runs like the one that it is nearest to. */
function nearestSide(tree: Tree, all: readonly Heard[]) {
  const sides = all.map(sidesOf);
  const [nearest] = [...sides.map(({ head }) => head), ...sides.map(({ base }) => base)]
    .map((side) => ({ side, distance: changesBetween(side.tree, tree).length }))
    .toSorted((a, b) => a.distance - b.distance);
  assert(nearest !== undefined, "there is a patch to examine");
  return nearest.side;
}

/** A new file of some author must not choose the language, or be the example of an import. */
export const subjectsAmong = (all: readonly Heard[], base: Tree): readonly Path[] =>
  all
    .flatMap(({ context }) => subjectsOf(context))
    .toSorted((a, b) => Number(base.has(b)) - Number(base.has(a)));

/** @param context that of any of the patches. Agents learn no author's name. */
export function openExaminedWork(
  context: CheckContext,
  all: readonly Heard[],
  known: readonly KnownRow[] = [],
): ExaminedWork {
  const { base, syntax, description, issue = description, settings, onWork: onStep } = context;
  const { tree, terms } = base;
  const sandboxFor = memoizeWeakly((own: Tree) => nearestSide(own, all).sandbox);
  const paths = subjectsAmong(all, tree);
  return {
    tree,
    syntax,
    demands: issue,
    hasShell: true,
    needsProbe: settings.vote.scripts > 0,
    sections: (versions) => [
      ["issue", issue || "The author gave no description."],
      ["its author's description", clipText(description.replace(issue, ""), 12_000)],
      ["environment", recipeForAgents(terms.project.recipe)],
      ["unit", voteTexts.unit],
      buildSection(terms.setup),
      ...versionSections(versions, tree),
    ],
    openProber: () =>
      openProber({ today: tree, paths, isCallable: true, sandboxFor, known, onStep }),
    runTests: null,
  };
}

export const votingRulesOf = ({ vote }: Config): VotingRules => ({
  rule: { lead: vote.lead, capVotes: vote.votesMax },
  repeatLead: vote.repeatLead,
  approvalsMin: vote.ballots === null ? 0 : majorityOf(vote.ballots),
  observes: true,
});

/** Draws the samples that an election waits for, until it has an outcome. */
export async function holdElection<Outcome extends { readonly kind: string }>(
  decide: (election: Election) => Outcome,
  answer: (task: Task) => Promise<Answer>,
) {
  for (let election = emptyElection; ;) {
    const outcome = decide(election);
    if (!isOpen(outcome)) {
      const ended = outcome as Exclude<Outcome, OpenElection>;
      const cause = outcome.kind === "blocked" && modelFailureIn(election);
      return { election, outcome: cause ? { ...ended, cause } : ended };
    }
    const samples = outcome.tasks.map(async (task) => {
      const { role, round, n } = task;
      return { role, round, n, model: 0, answer: await answer(task) };
    });
    // All end before one fails the election, so that no job outlives it.
    await Promise.allSettled(samples);
    election = (await Promise.all(samples)).reduce(recordElectionEntry, election);
  }
}

const failedModelFlag = "model";

function modelFailureIn({ samples }: Election): string | null {
  const last = samples.at(-1)?.answer;
  return last?.kind === "spoiled" && last.flag === failedModelFlag ? last.cause : null;
}

const isOpen = (outcome: { readonly kind: string }): outcome is OpenElection =>
  outcome.kind === "open";

/** One agent's conversation. A model that fails for good spoils it, and what is proved stays. */
export async function hear(
  assignment: AgentAssignment,
  { base, sandbox, settings, agent, onStep, onWork }: CheckContext,
  all: readonly Heard[],
  examines = assignment.task.role === "examine",
): Promise<Answer> {
  assert(agent !== null, "an election needs a model");
  const { task } = assignment;
  const name =
    examines && task.round > 0
      ? `correction ${task.round}`
      : `${examines ? "examination" : "vote"} ${task.n + 1}`;
  onStep?.(`asking the model: ${name}`);
  const terms = {
    nonce: nonceOf(agent.seed, task.role),
    variant: task.n,
    workspace: digest(`${agent.seed} ${name}`),
  };
  const shell: Shell = {
    shell: (workspace, tree, command) =>
      sandbox.run({
        ...nearestSide(tree, all).terms,
        tree,
        command,
        limitMs: commandLimitMs(settings.limits),
        workspace: { name: workspace, start: base.tree },
      }),
    release: async (workspace) => sandbox.release?.(workspace),
  };
  const surroundings = {
    ...(agent.saved && { saved: agent.saved(name) }),
    ...(onWork && { onStep: (step: string) => onWork(`${name} ${step}`) }),
    about: { task, unit: null, part: null, tree: base.tree },
    limits: settings.limits,
    sandbox: shell,
    lookUp: () => Promise.resolve("Read files with the shell."),
  };
  const dialogue = {
    ...assignment,
    survivesRewording: true as const,
    mustAnswer: () => agent.isShortOfMoney(),
  };
  const tokens = conversationTokens(settings, agent.windowTokens);
  const answer = await inShrinkingRoom(tokens, agent.call(name), (room, call) =>
    converseIn(dialogue, { ...surroundings, room }, terms, call),
  ).catch((error: unknown) => {
    if (error instanceof Error && agent.isLasting?.(error))
      return spoilSample(failedModelFlag, error.message);
    throw error;
  });
  return assignment.finish?.(answer) ?? answer;
}

/** A claim as results hold it: without its script and secrets, and with today's result. */
export async function showClaim(
  { says, quote, call }: Claim,
  work: ExaminedWork,
): Promise<ShownClaim> {
  const today = call && (await work.openProber([]).run(call, work.tree, "once"));
  const [before, after] = [today?.result ?? "", call?.result ?? ""];
  return {
    says: redactShapes(says),
    quote: redactShapes(quote),
    setup: (call?.setup ?? []).map((line) => clipText(redactShapes(line), 3000)),
    call: redactShapes(call?.input ?? ""),
    before: redactShapes(clipAround(before, [after], 2000)),
    after: redactShapes(clipAround(after, [before], 2000)),
  };
}

export const showDecisions = (all: readonly Decision[], work: ExaminedWork) =>
  Promise.all(
    all.slice(0, decisionsMax).map(async (one) => ({
      ...(await showClaim(one, work)),
      others: one.others.map(redactShapes),
    })),
  );
