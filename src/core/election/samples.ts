// Drawing samples in number order until enough of them count, polling a panel, and giving up when
// failures repeat or agents blame the test environment.
import {
  blockElection,
  sampleAt,
  type Answer,
  type AnswerOf,
  type BlockedElection,
  type DrawnSample,
  type Election,
  type RoleTask,
  type Task,
} from "./election.ts";

/** Samples that fail before no more are drawn for the same question. */
export const failuresMax = 3;

export interface CollectedAnswers<K extends Answer["kind"]> {
  readonly answers: readonly AnswerOf<K>[];
  /** What is still to arrive; while there is any, `answers` decides nothing. */
  readonly tasks: readonly Task[];
  /** Why the last spoiled sample did not count; empty where none was spoiled. */
  readonly cause: string;
}

const isKind = <K extends Answer["kind"]>(answer: Answer, kind: K): answer is AnswerOf<K> =>
  answer.kind === kind;

/** The first `wanted` answers of a kind; fewer once three samples are spoiled. */
export function collectAnswers<K extends Answer["kind"]>(
  election: Election,
  kind: K,
  roleTask: RoleTask,
  round: number,
  wanted: number,
): CollectedAnswers<K> {
  const answers: AnswerOf<K>[] = [];
  const tasks: Task[] = [];
  let cause = "";
  let failures = 0;
  for (let n = 0; n < wanted + failures && (n < wanted || failures < failuresMax); n += 1) {
    const task = { ...roleTask, round, n };
    const answer = sampleAt(election, task)?.answer;
    if (answer === undefined) tasks.push(task);
    else if (isKind(answer, kind)) answers.push(answer);
    else [failures, cause] = [failures + 1, answer.kind === "spoiled" ? answer.cause : cause];
  }
  return { answers, tasks, cause };
}

/** More than half of a panel. */
export const majorityOf = (panel: number): number => Math.floor(panel / 2) + 1;

/** The size of the panel under the setting `vote.ballots`. */
export const panelOf = (ballots: number | null): number => ballots ?? 3;

interface Polling {
  /** How many ballots there may be. */
  readonly panel: number;
  /** Whether the first ballot leaves nothing to decide. Absent where it never decides alone. */
  readonly suffices?: (ballot: AnswerOf<"approval">) => boolean;
  readonly settles: (ballots: readonly AnswerOf<"approval">[]) => boolean;
}

/**
 * Ballots of a panel: the first alone where it may decide, then a majority, then one more at a time
 * until they settle it. `needed` of them have to agree.
 */
export function pollPanel(
  election: Election,
  roleTask: RoleTask & { readonly role: "approval" },
  round: number,
  { panel, suffices, settles }: Polling,
): CollectedAnswers<"approval"> & { readonly needed: number } {
  const first = (wanted: number) =>
    collectAnswers<"approval">(election, roleTask.role, roleTask, round, wanted);
  if (suffices) {
    const got = first(1);
    if (got.answers.every(suffices)) return { ...got, needed: 1 };
  }
  const needed = majorityOf(panel);
  for (let wanted = needed; ; wanted += 1) {
    const got = first(wanted);
    const isOver = got.answers.length < wanted || wanted >= panel || settles(got.answers);
    if (isOver) return { ...got, needed };
  }
}

/** The cause of a block, from the agents' complaints and the settings that a person can change. */
export const environmentCause = (words: readonly string[]): string =>
  "agents say that the test command or the environment is wrong: " +
  `${words.map((one) => `“${one}”`).join("; ")}. If so, change \`test:\` or \`setup:\` in ` +
  ".github/quorum.yml (or --test), and start a new run";

/**
 * Ends an election once two authors call the test command or the environment wrong, unless
 * another has shown that the tests can pass.
 * @param samples of code, in whole batches, because an author who gives up answers first.
 */
export function blockIfEnvironmentBlamed(samples: readonly DrawnSample[]): BlockedElection | null {
  if (samples.some(({ answer }) => answer.kind === "code")) return null;
  const words = samples.flatMap(({ answer }) =>
    answer.kind === "spoiled" && answer.blamesEnvironment ? answer.cause : [],
  );
  if (words.length < 2) return null;
  const cause = environmentCause([...new Set(words)].sort().slice(0, 2));
  return { ...blockElection(cause), blamesEnvironment: true };
}
