// The agents of a check: one writes probes, and others vote on what these show.
import { unreachedText } from "../../../core/comparison/coverage.ts";
import { harnessFor, shellHarness } from "../../../core/comparison/harness.ts";
import {
  isBuildOutput,
  leftOutText,
  numberedDiff,
} from "../../../core/comparison/readable-diff.ts";
import { isAuxiliary } from "../../../core/context/vendored-files.ts";
import { digest } from "../../../core/kernel.ts";
import { conversationTokens, nonceOf, type Section } from "../../../core/prompts/question.ts";
import { buildSection } from "../../../core/prompts/script.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { recipeForAgents } from "../../../core/recipe/recipe.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Change, Path } from "../../../core/tree.ts";
import { commandLimitMs } from "../../../core/verify/time-limits.ts";
import {
  converseIn,
  inShrinkingRoom,
  refuseMalformed,
  type Dialogue,
} from "../../../engine/agents/conversation.ts";
import type { Shell } from "../../../engine/agents/workspace.ts";
import type { Harness } from "../../../languages/scripts.ts";
import {
  askBallot,
  askProbe,
  differenceText,
  nextProbe,
  readBallot,
  readProbes,
  type CheckRuling,
} from "../prompts.ts";
import { holdsKeptCalls } from "../../../core/comparison/varied/kept-calls.ts";
import type { CheckAgent, CheckContext } from "./context.ts";
import type { ObservedCalls, SeenDifference } from "./observe.ts";
import { observeProbe } from "./probes.ts";

const answersMax = 3;
/** Replies with tools, after which an agent has to answer. */
const toolRepliesMax = { probe: 8, triage: 2 };

/**
 * Runs the probes that found something in an earlier commit. A new search would try other calls, so
 * a finding could otherwise vanish with any new commit.
 */
export async function repeatProbes(context: CheckContext): Promise<readonly ObservedCalls[]> {
  const harnesses = harnessesFor(context);
  const observed: ObservedCalls[] = [];
  for (const { language, script } of context.probes?.filter((one) => !holdsKeptCalls(one)) ?? []) {
    const harness = harnesses.find((one) => one.language === language);
    if (harness) observed.push(await observeProbe({ harness, script }, context));
  }
  return observed;
}

/** @param known what varied calls and repeated probes have shown. */
export async function askForProbes(
  context: CheckContext,
  agent: CheckAgent,
  known: readonly SeenDifference[],
): Promise<readonly ObservedCalls[]> {
  const harnesses = harnessesFor(context);
  const memory = { answers: 0, probes: [] as ReturnType<typeof readProbes> };
  const observed: ObservedCalls[] = [];
  /** After a restart, this also runs the probes that were saved with the conversation. */
  async function observeNew(): Promise<void> {
    for (const { harness, script } of memory.probes.slice(observed.length)) {
      const probe = { harness: harnesses[harness] ?? shellHarness, script };
      observed.push(await observeProbe(probe, context));
    }
  }
  const uncompared = (): string =>
    context.coverage.sum()?.uncompared.map(unreachedText).join("\n") ?? "";
  const sections: Section[] = [
    ...changeSections(context),
    ["environment", recipeForAgents(context.head.terms.project.recipe)],
    buildSection(context.head.terms.setup),
    ["differences that are known already", known.slice(0, 8).map(differenceText).join("\n")],
    ["changed lines that no compared call has run yet", uncompared()],
  ];
  const answer = { kind: "probed" } as const;
  const end = await converseInCheck(context, agent, "probe", {
    asked: askProbe(sections, harnesses),
    memory: { probes: memory },
    async check({ body, mode }) {
      const probes = readProbes(body, harnesses);
      if (probes.length === 0) {
        const isDone = mode === "as it is" || /^\W*none\b/iu.test(body);
        return isDone ? { answer } : refuseMalformed("The reply holds no complete fenced block.");
      }
      memory.answers += 1;
      memory.probes.push(...probes);
      await observeNew();
      if (memory.answers >= answersMax || agent.isShortOfMoney()) return { answer };
      const reports = observed.slice(-probes.length).map(({ report }) => report);
      const problem = [...reports, `Uncompared lines: ${uncompared() || "none known"}`].join("\n");
      return { answer, feedback: { problem, next: nextProbe } };
    },
  });
  if (end.kind === "spoiled") context.doubts.push(`The model's probes are missing: ${end.cause}.`);
  await observeNew();
  return observed;
}

/** The changed source files. The first of a language is the example of an import. */
export function subjectsOf({ changes }: CheckContext): readonly Path[] {
  const rank = ({ path, entry }: Change): number => Number(entry === null || isAuxiliary(path));
  return changes.source.toSorted((a, b) => rank(a) - rank(b)).map(({ path }) => path);
}

/** One for each language of the change, and the shell. */
function harnessesFor(context: CheckContext): readonly Harness[] {
  const own = subjectsOf(context).flatMap((path) => harnessFor(context.head.tree, [path]) ?? []);
  const byLanguage = Map.groupBy([...own, shellHarness], ({ language }) => language);
  return [...byLanguage.values()].flatMap((same) => same.slice(0, 1));
}

const ballotsMax = 4;

/** Two ballots that agree decide whether a difference is a regression. Some may stay open. */
export async function askForBallots(
  context: CheckContext,
  agent: CheckAgent,
  seen: readonly SeenDifference[],
): Promise<readonly CheckRuling[]> {
  const rulings: CheckRuling[] = [];
  let decided: readonly CheckRuling[] = [];
  let failure = "";
  const isAlarm = ({ kind }: CheckRuling): boolean => kind === "regression";
  const votesLike = (ruling: CheckRuling, index: number) =>
    rulings.filter((one) => one.about.includes(index) && isAlarm(one) === isAlarm(ruling));
  for (let n = 0; n < ballotsMax; n += 1) {
    const ballot = await converseInCheck<{ kind: "ballot"; rulings: readonly CheckRuling[] }>(
      context,
      agent,
      { round: 0, n },
      {
        asked: askBallot(changeSections(context), seen),
        check({ body }) {
          const read = readBallot(body, seen.length);
          if (!read.ok) return refuseMalformed(read.error);
          return { answer: { kind: "ballot", rulings: read.value } as const };
        },
      },
    );
    if (ballot.kind === "ballot") rulings.push(...ballot.rulings);
    else failure = ballot.cause;
    decided = rulings.map((ruling) => ({
      ...ruling,
      about: ruling.about.filter((index) => {
        const [first, second] = votesLike(ruling, index);
        return first === ruling && second !== undefined;
      }),
    }));
    if (decided.flatMap(({ about }) => about).length === seen.length) return decided;
    if (ballot.kind === "spoiled" && ballot.flag === "model") break;
  }
  context.doubts.push(`Too few ballots judged the differences: ${failure}.`);
  return decided;
}

function changeSections({ base, changes, description }: CheckContext): readonly Section[] {
  const diff = (some: readonly Change[], charsMax: number): string => {
    const built = some.filter((one) => isBuildOutput(base.tree, one));
    const whole = numberedDiff(
      base.tree,
      some.filter((one) => !built.includes(one)),
    );
    const note = whole.length > charsMax ? "\n[`git diff` and `git status` show the rest]" : "";
    return clipText(whole, charsMax) + note + leftOutText(built.map(({ path }) => path));
  };
  const rest = changes.others.filter((one) => !changes.source.includes(one));
  return [
    ["description", clipText(description, 12_000) || "The author gave none."],
    ["changed source", diff(changes.source, 60_000)],
    ["changed tests", diff(changes.tests, 10_000)],
    ["other changes", diff(rest, 10_000)],
  ];
}

/** Ballots of one round are numbered from 0. */
type Seat = "probe" | "repair" | { readonly round: number; readonly n: number };

export function converseInCheck<Answer extends { readonly kind: string }>(
  { base, head, sandbox, settings }: CheckContext,
  agent: CheckAgent,
  seat: Seat,
  dialogue: Pick<Dialogue<Answer>, "asked" | "check" | "memory" | "draft">,
) {
  const ballot = typeof seat === "string" ? null : seat.n;
  const role = ballot === null ? "probe" : "triage";
  const name =
    typeof seat === "string"
      ? seat
      : `${seat.round > 0 ? `round ${seat.round + 1}, ` : ""}ballot ${seat.n + 1}`;
  const terms = {
    nonce: nonceOf(agent.seed, role),
    variant: ballot === null ? null : ballot + 1,
    workspace: digest(`${agent.seed} ${name}`),
  };
  const shell: Shell = {
    shell: (workspace, tree, command) =>
      sandbox.run({
        ...head.terms,
        tree,
        command,
        limitMs: commandLimitMs(settings.limits),
        workspace: { name: workspace, start: base.tree },
      }),
    release: async (workspace) => sandbox.release?.(workspace),
  };
  const surroundings = {
    ...(agent.saved && { saved: agent.saved(name) }),
    about: { task: { role, round: 0, n: ballot ?? 0 }, unit: null, part: null, tree: head.tree },
    limits: settings.limits,
    sandbox: shell,
    lookUp: () => Promise.resolve("Read files with the shell."),
  } as const;
  const mustAnswer = (replies: number) => replies >= toolRepliesMax[role] || agent.isShortOfMoney();
  const tokens = conversationTokens(settings, agent.windowTokens);
  return inShrinkingRoom(tokens, agent.call(name), (room, call) =>
    converseIn({ ...dialogue, effort: 1, mustAnswer }, { ...surroundings, room }, terms, call),
  ).catch((error: unknown) => {
    if (error instanceof Error && agent.isLasting?.(error))
      return spoilSample("model", error.message);
    throw error;
  });
}
