// One agent's conversation: it uses its tools until an answer passes its check. Money and the
// model's window bound it, and it is saved at each step, so that no reply is bought twice.
import type { Config } from "../../core/config/settings.ts";
import type { Answer, SpoiledAnswer } from "../../core/election/election.ts";
import { digest } from "../../core/kernel.ts";
import type {
  CountedInput,
  Image,
  Prompt,
  PromptSubject,
  Turn,
} from "../../core/prompts/prompt.ts";
import {
  fitQuestion,
  openingMessages,
  quoteSection,
  withinWindow,
  withNewestImages,
  type AgentQuestion,
  type OpeningTerms,
  type Section,
} from "../../core/prompts/question.ts";
import {
  describeTools,
  ownTools,
  readUses,
  spoilSample,
  type AnsweredSample,
  type HandedAnswer,
  type OwnTool,
  type ToolName,
  type ToolUse,
} from "../../core/prompts/tools.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Tree } from "../../core/tree.ts";
import { commandLimitMs } from "../../core/verify/time-limits.ts";
import { todaysMemory } from "../../migrations/conversation.ts";
import { messagesOf } from "../budget/tokens.ts";
import { OutsideError } from "../ports.ts";
import { publicFingerprint } from "../tree/digest.ts";
import { tooLong, type CallModel, type Workplace } from "./agents.ts";
import {
  openDraft,
  releaseWorkspace,
  runCommand,
  type AgentDraft,
  type Shell,
  type Workspace,
} from "./workspace.ts";

/** Answers that the author of a large unit may hand in; each costs a run of the tests. */
const answersMax = 6;
/** Replies out of form after which one last question is asked; they use up no other reply. */
const malformedMax = 2;
/** How often an agent may use the same tools on the same files before it has to answer. */
const repeatsMax = 3;
/** Ends a conversation with a model that is free, and that never answers or repeats itself. */
const repliesMaxEver = 250;
const outputCharsMax = 10_000;
/** In a request with more, Anthropic refuses large ones, such as an issue's screenshot. */
const imagesMax = 20;
const charsPerToken = 3.6;
/** No question fits into fewer characters. */
const roomMin = 5000;

/** Raise it in a release that rewords questions, whose saved subjects then no longer match. */
const promptVersion = 8;

const hurryNote =
  "The budget is nearly used up. Finish what you have begun, and answer within three replies.";

/** Any result of a conversation. */
interface AnyResult {
  readonly kind: string;
}

export interface CheckedAnswer<Result = Answer> {
  /** The result of the sample, unless the agent hands in a better answer. */
  readonly answer: Result | SpoiledAnswer;
  /** What failed, and what the agent can do about it; absent where the answer is final. */
  readonly feedback?: { readonly problem: string; readonly next: string };
  /** The reply could not be read at all. */
  readonly malformed?: true;
}

/** A reply that does not count, and what the agent can do about it. */
export const refuseReply = (flag: string, problem: string, next: string): CheckedAnswer<never> => ({
  answer: spoilSample(flag, problem),
  feedback: { problem, next },
});

const sendAgain = "Nothing of that reply was used. Send it again, whole and in the form.";

/** A reply that is not in the form. */
export const refuseMalformed = (problem: string, flag = "format"): CheckedAnswer<never> => ({
  ...refuseReply(flag, problem, sendAgain),
  malformed: true,
});

export interface ToolResult {
  readonly text: string;
  readonly hasFailed: boolean;
  readonly images?: readonly Image[];
}

/** An assignment, whether or not it belongs to an election. */
export interface Dialogue<Result = AnyResult> {
  readonly asked: AgentQuestion;
  /** Replaces the first two messages, which are otherwise made from `asked`. */
  readonly opening?: (variant: number) => { readonly system: string; readonly user: string };
  /** Identifies a conversation that goes on under another question; by default, task and form. */
  readonly subject?: string;
  /** The journal fixes what it is about, so it goes on even if an upgrade rewords its question. */
  readonly survivesRewording?: true;
  /** The share that it gets of the answers that an agent may hand in, and of `repliesMax`. */
  readonly effort: number;
  /** What the agent sees, where that is not the context's tree. */
  readonly tree?: () => Tree;
  /** An author's edits so far, which its tools change and its answer hands in. */
  readonly draft?: AgentDraft;
  /** The agent gets no shell, which could show it more than `tree`. */
  readonly readsOnly?: true;
  /**
   * All that `check` remembers between replies, as named objects of plain data. They are saved with
   * the conversation, and restored in place.
   */
  readonly memory?: Readonly<Record<string, object>>;
  check(reply: HandedAnswer): CheckedAnswer<Result> | Promise<CheckedAnswer<Result>>;
  /** Further tools, for an agent that has a shell. `try` takes the place of `edit`. */
  readonly tools?: Partial<Record<OwnTool, (text: string) => ToolResult | Promise<ToolResult>>>;
  /** Whether the next reply is the last, after so many with tools. */
  mustAnswer?(replies: number): boolean;
}

/** What a conversation knows besides its assignment. */
export interface Surroundings extends Pick<Workplace, "saved" | "onStep"> {
  readonly about: PromptSubject;
  readonly limits: Config["limits"];
  /** Characters that the whole conversation may hold. */
  readonly room: number;
  readonly sandbox: Shell | null;
  readonly before?: Workspace["before"];
  readonly guides?: Section;
  readonly images?: readonly Image[];
  lookUp(lines: readonly string[], files: Tree, charsMax: number): Promise<string>;
  /** Gets what the model was shown, with its reply as the last turn. Also after a restart. */
  readonly onReply?: (opening: string, turns: readonly Turn[]) => void;
}

export type OwnTerms = Pick<OpeningTerms, "nonce" | "variant"> & { readonly workspace: string };

type OpeningMessages = Pick<Prompt, "system" | "user" | "sharedChars">;

/** All that is saved of a conversation. */
interface Progress {
  /** The digest of what it is about. It is continued only with the same. */
  readonly subject: string;
  /** Absent in version 1. */
  readonly promptVersion?: number;
  /** The first messages of an author, and the room that they were made for. */
  opening?: { readonly room: number; readonly messages: OpeningMessages };
  turns: readonly Turn[];
  counted?: CountedInput | undefined;
  /** A reply that is paid for, and not yet carried out. */
  pending: AnsweredSample | null;
  /** What its tools gave, once only its answer is left to check. */
  results?: readonly string[] | undefined;
  /** The last answer that was read, and the last one that counts. */
  last: AnyResult | null;
  usable: AnyResult | null;
  repliesLeft: number;
  answersLeft: number;
  malformed: number;
  /** A digest of each reply's tools and the files that it used them on. */
  used: readonly string[];
  hasRun: boolean;
  readonly memory: NonNullable<Dialogue["memory"]>;
}

type Conversation = Omit<Awaited<ReturnType<typeof beginConversation>>, "prompt">;

/**
 * Calls `work` with the characters that its conversation may hold. The model's window may be
 * unknown, so after a prompt that was too long, `work` is called again with less room.
 */
export async function inShrinkingRoom<T>(
  tokens: number,
  call: CallModel,
  work: (room: number, call: CallModel) => Promise<T>,
): Promise<T> {
  let sentChars = Infinity;
  const measured: CallModel = (prompt) => {
    sentChars = messagesOf(prompt).reduce((sum, { content }) => sum + content.length, 0);
    return call(prompt);
  };
  for (let room = tokens * charsPerToken; ; room = Math.min(room / 2, sentChars * 0.75)) {
    room = Math.max(room, roomMin);
    try {
      return await work(room, measured);
    } catch (error) {
      if (!(error instanceof OutsideError) || error.cause !== tooLong || room <= roomMin)
        throw error;
    }
  }
}

/** Talks until an answer passes its check or no reply is left; the last usable one stands. */
export async function converseIn<Result extends AnyResult>(
  assignment: Dialogue<Result>,
  context: Surroundings,
  terms: OwnTerms,
  call: CallModel,
): Promise<Result | SpoiledAnswer> {
  const { prompt, ...talk } = await beginConversation(assignment, context, terms);
  const { progress, workspace } = talk;
  const save = () => saveProgress(talk);
  try {
    for (;;) {
      if (progress.pending === null) {
        context.onStep?.("thinks");
        const imagesFree = imagesMax - (prompt.images?.length ?? 0);
        progress.turns = withNewestImages(withinWindow(progress.turns, talk.free), imagesFree);
        const { turns, counted } = progress;
        progress.pending = await call({ ...prompt, turns, ...(counted && { counted }) });
        await save();
      }
      const { pending } = progress;
      context.onReply?.(prompt.user, [...progress.turns, turnOf(pending, pending.text, [], [])]);
      const end = await takeTurn(pending, talk);
      if (end) return end as Result | SpoiledAnswer;
      [progress.pending, progress.results] = [null, undefined];
      await save();
    }
  } finally {
    if (progress.hasRun && workspace) await releaseWorkspace(workspace);
  }
}

/** The first messages, the tools, and the progress that was saved, if any. */
async function beginConversation(assignment: Dialogue, context: Surroundings, terms: OwnTerms) {
  const { about, limits, room, sandbox, images = [] } = context;
  const { repliesMax, outputTokensMax } = limits;
  const replies = repliesMax === undefined ? null : Math.ceil(repliesMax * assignment.effort);
  const draft = assignment.draft ?? openDraft(assignment.tree?.() ?? about.tree);
  const mayRun = sandbox !== null && !assignment.opening && !assignment.readsOnly && replies !== 1;
  const shellSeconds = commandLimitMs(limits) / 1000;
  // Null where the agent can only read.
  const workspace: Workspace | null = mayRun
    ? { name: terms.workspace, draft, sandbox, limitSeconds: shellSeconds, before: context.before }
    : null;
  const own: ToolName[] = ownTools.filter((name) => assignment.tools?.[name]);
  if (assignment.draft && !own.includes("try")) own.unshift("edit");
  const tools: ToolName[] = mayRun ? ["shell", ...own, "answer"] : [];
  // The guides have room of their own, so that neither they nor the code are cut for the other.
  const guides = context.guides ?? ["", ""];
  const asked = fitQuestion(assignment.asked, room * 0.9);
  const sections = [guides, ...asked.sections];
  const first =
    assignment.opening?.(terms.variant ?? 0) ??
    openingMessages({ ...asked, sections }, { ...terms, replies, tools, shellSeconds });
  // An author's saved draft stays valid if less code is shown after a restart, so only its task
  // identifies it. Other agents refer to what they were shown, so all of that must be the same.
  const question = assignment.draft
    ? (assignment.subject ?? assignment.asked.task + assignment.asked.form)
    : first.system + first.user;
  const fresh: Progress = {
    subject: digest(publicFingerprint(draft.first) + question),
    promptVersion,
    turns: [],
    pending: null,
    last: null,
    usable: null,
    repliesLeft: replies ?? repliesMaxEver,
    answersLeft: replies ?? Math.ceil(answersMax * assignment.effort),
    malformed: 0,
    used: [],
    hasRun: false,
    memory: { draft: draft.memory, ...assignment.memory },
  };
  const progress = restoreProgress(fresh, await loadProgress(context, assignment, fresh), mayRun);
  const { nonce } = terms;
  const { messages, news } =
    assignment.subject !== undefined && mayRun
      ? keepOpening(progress, { room, messages: first }, sections, nonce)
      : { messages: first, news: [] };
  const prompt = {
    about,
    ...messages,
    ...(images.length > 0 && { images }),
    ...(mayRun && { tools: describeTools(tools) }),
    outputTokensMax,
  };
  // Characters that the turns may hold.
  const free = room + guides[1].length - messages.system.length - messages.user.length;
  // What the tools of the present turn have shown.
  const seen: Image[] = [];
  const means = { assignment, context, nonce, tools, draft, workspace };
  return { prompt, ...means, free, news, seen, progress };
}

/**
 * A conversation that goes on under another question keeps its first messages while they fit, so
 * that the provider's cache holds. What has been found out since is told at its end.
 * @returns in `news`, the quoted sections that the first messages lack. The next turn brings them.
 */
function keepOpening(
  progress: Progress,
  latest: NonNullable<Progress["opening"]>,
  sections: readonly Section[],
  nonce: string,
) {
  const { opening: saved, turns } = progress;
  if (saved === undefined || saved.room > latest.room) progress.opening = latest;
  const { messages } = progress.opening ?? latest;
  const told = [messages.user, ...turns.map(({ feedback }) => feedback)].join("\n");
  const quoted = sections.flatMap((one) => (one[1].trim() ? quoteSection(one, nonce) : []));
  return {
    messages,
    news: messages === latest.messages ? [] : quoted.filter((one) => !told.includes(one)),
  };
}

/** Images would soon exceed what can be stored, and the replies say what was seen in them. */
function saveProgress({ context, progress }: Conversation) {
  const turns = progress.turns.map(({ images: _images, ...turn }) => turn);
  return context.saved?.save(JSON.stringify({ ...progress, turns }));
}

/** What was saved, if that is about the same. */
async function loadProgress(context: Surroundings, dialogue: Dialogue, { subject }: Progress) {
  const saved = JSON.parse((await context.saved?.load()) ?? "null") as Progress | null;
  if (saved === null) return null;
  if (saved.subject === subject) return { ...saved, promptVersion };
  const isReworded = dialogue.survivesRewording && saved.promptVersion !== promptVersion;
  return isReworded ? { ...saved, subject, promptVersion, counted: undefined } : null;
}

function restoreProgress(fresh: Progress, saved: Progress | null, hasTools: boolean): Progress {
  if (saved === null) return fresh;
  // A run that falls back to CI loses its tools, and no call of one could be read or sent back.
  const hasCalls = [...saved.turns, saved.pending].some(
    (one) => one && "calls" in one && one.calls?.length,
  );
  if (hasCalls && !hasTools) return fresh;
  const memory = todaysMemory(saved.memory);
  for (const [name, part] of Object.entries(fresh.memory)) Object.assign(part, memory[name]);
  return { ...saved, memory: fresh.memory };
}

/** Carries out one reply and adds its turn. @returns the answer, where the conversation ends. */
async function takeTurn(sample: AnsweredSample, talk: Conversation): Promise<AnyResult | null> {
  const { progress, assignment, nonce, context } = talk;
  const uses = readUses(sample, talk.tools, context.limits.outputTokensMax);
  const { results, checked } =
    "kind" in uses
      ? { results: [], checked: refuseUnusable(uses, talk) }
      : await useTools(uses, talk);
  const isRepeated = checked ? countAnswer(checked, progress) : false;
  const isSpent = progress.repliesLeft <= 0 || progress.answersLeft <= 0;
  if (checked && (!checked.feedback || isRepeated || isSpent || progress.malformed > malformedMax))
    return progress.usable ?? progress.last ?? checked.answer;

  const told = results.map((text) => quoteSection(["results", text], nonce));
  if (checked?.feedback) told.push(quoteSection(["problem", checked.feedback.problem], nonce));
  const isLastChance = checked?.malformed === true && progress.malformed === malformedMax;
  if (isLastChance || assignment.mustAnswer?.(progress.used.length)) progress.repliesLeft = 1;
  const notes = [
    checked?.feedback?.next ?? "",
    talk.news.length > 0 ? ["This has been updated:", ...talk.news.splice(0)].join("\n") : "",
    !checked && isLooping(progress) ? "You are repeating yourself." : "",
    repliesNote(progress, context),
    sample.kind === "answered" && sample.isHurried ? hurryNote : "",
    isLastChance ? formReminder(talk) : "",
  ].filter((note) => note !== "");
  // An author sends the same work again, so it must still see all of it.
  const isLost = checked?.malformed && (!assignment.draft || "kind" in uses);
  const reply = isLost ? clipText(sample.text, 2000) : sample.text;
  const images = talk.seen.splice(0);
  const turn = { ...turnOf(sample, reply, told, notes), ...(images[0] && { images }) };
  progress.turns = [...progress.turns, turn];
  progress.counted = sample.kind === "answered" ? sample.counted : undefined;
  return null;
}

/**
 * Each tool call gets its result. In a reply of text, all results are the feedback. Notes follow
 * the results, because models are trained to ignore instructions inside one.
 */
function turnOf(sample: AnsweredSample, reply: string, told: string[], notes: string[]): Turn {
  const native = sample.kind === "answered" && sample.native && { native: sample.native };
  if (sample.kind !== "answered" || !sample.calls?.length) {
    return { reply, ...native, feedback: [...told, ...notes].join("\n") };
  }
  const calls = sample.calls.map((one, i) => ({ ...one, result: told[i] ?? "Not carried out." }));
  const feedback = [...told.slice(calls.length), ...notes].join("\n");
  return { reply, calls, ...native, feedback };
}

/** What a turn needs beside the form: the end of the reply, its problem, and the other notes. */
const turnCharsMin = 700;

/** Feedback is never cut, so the form is repeated only where the conversation has room for it. */
const formReminder = ({ assignment: { asked }, free }: Conversation): string =>
  asked.form.length + turnCharsMin <= free
    ? `Write a line ANSWER, then:\n${asked.form}`
    : "Write a line ANSWER, then your answer in the form.";

function repliesNote({ repliesLeft }: Progress, { limits }: Surroundings): string {
  if (repliesLeft === 1) return "One reply is left, and it must be the answer.";
  const isLimited = limits.repliesMax !== undefined;
  return isLimited ? `${repliesLeft} replies are left.` : "";
}

/** Records a checked answer. @returns whether the same work came to the same result again. */
function countAnswer(
  { answer: given, malformed: isUnread }: CheckedAnswer<AnyResult>,
  progress: Progress,
): boolean {
  if (isUnread) {
    progress.malformed += 1;
    return false;
  }
  // An author who gives up after a failed try still leaves that try as a result.
  const lastTry = progress.last && "lastTry" in progress.last && progress.last.lastTry;
  const answer =
    given.kind === "spoiled" && lastTry && !("lastTry" in given) ? { ...given, lastTry } : given;
  const hasWork = "edits" in answer || "draft" in answer;
  const isRepeated = hasWork && JSON.stringify(answer) === JSON.stringify(progress.last);
  progress.repliesLeft -= 1;
  progress.answersLeft -= 1;
  progress.last = answer;
  if (answer.kind !== "spoiled") progress.usable = answer;
  return isRepeated;
}

function refuseUnusable(
  { flag, cause }: SpoiledAnswer,
  { tools }: Conversation,
): CheckedAnswer<never> {
  if (flag === "refusal" || flag === "filter") return { answer: spoilSample(flag, cause) };
  const checked = refuseMalformed(cause, flag);
  if (flag !== "truncation" || !tools.includes("edit")) return checked;
  const next = "Nothing of that reply was used. Send your edits in parts, one in each reply.";
  return { ...checked, feedback: { problem: cause, next } };
}

const timesUsed = ({ used }: Progress): number => used.filter((one) => one === used.at(-1)).length;

const isLooping = (progress: Progress): boolean => timesUsed(progress) > 1;

/** Uses the tools in order, up to the first answer. That is not checked after a tool has failed. */
async function useTools(uses: readonly ToolUse[], talk: Conversation) {
  const { progress, draft, assignment, context } = talk;
  const answer = uses.find((use): use is HandedAnswer => use.kind === "answer");
  const others = uses.slice(0, answer ? uses.indexOf(answer) : undefined);
  const isLast = progress.repliesLeft === 1;
  if (!answer && isLast) return { results: [], checked: await withoutAnswer(talk) };
  const used = digest(JSON.stringify([others, draft.edits()]));
  const charsMax = Math.max(500, Math.floor((talk.free * 0.7) / Math.max(1, others.length)));
  const results = [...(progress.results ?? [])];
  let hasFailed = false;
  for (const use of progress.results ? [] : others) {
    const result = await useTool(use, talk, charsMax);
    results.push(result.text);
    hasFailed ||= result.hasFailed;
  }
  if (answer && (!hasFailed || isLast)) {
    progress.results = results;
    if (others.length > 0) await saveProgress(talk);
    context.onStep?.("has its answer tested");
    const hasAnotherTurn = progress.repliesLeft > 1 && progress.answersLeft > 1;
    return { results, checked: await assignment.check({ ...answer, hasAnotherTurn }) };
  }
  if (answer) results.push("The answer was not taken, because a step before it failed.");
  progress.used = [...progress.used, used];
  progress.repliesLeft = timesUsed(progress) >= repeatsMax ? 1 : progress.repliesLeft - 1;
  progress.malformed = 0;
  return { results, checked: null };
}

/** An author who will not stop working is asked again, and then its workspace is its answer. */
async function withoutAnswer(talk: Conversation): Promise<CheckedAnswer<AnyResult>> {
  const { progress, assignment, draft } = talk;
  const hasWork = assignment.draft !== undefined && draft.toolUses() > 0;
  return hasWork && progress.malformed > 0
    ? assignment.check({ kind: "answer", body: "", mode: "as it is" })
    : refuseMalformed("No more tools can be used.");
}

async function useTool(use: ToolUse, talk: Conversation, charsMax: number) {
  const { assignment, context, draft, workspace, progress } = talk;
  if (use.kind === "shell" && workspace) {
    context.onStep?.(`runs ${clipText(use.command.trim().replace(/\s+/gu, " "), 80)}`);
    const { hasRun } = progress;
    progress.hasRun = true;
    const bounds = { charsMax: Math.min(outputCharsMax, charsMax), hasRun };
    return runCommand(workspace, use.command, bounds);
  }
  if (use.kind === "edit") {
    context.onStep?.("edits");
    const problem = draft.applyText(use.text);
    return { text: problem ?? "Applied.", hasFailed: problem !== null };
  }
  const own = "text" in use && assignment.tools?.[use.kind];
  if (own) {
    const { text, hasFailed, images = [] } = await own(use.text);
    talk.seen.push(...images);
    return { text: clipText(text, charsMax), hasFailed };
  }
  if (use.kind === "requests") {
    context.onStep?.("reads");
    const files = workspace ? draft.tree() : (assignment.tree?.() ?? context.about.tree);
    return { text: await context.lookUp(use.lines, files, charsMax), hasFailed: false };
  }
  return { text: use.kind === "invalid" ? use.problem : "There is no such tool.", hasFailed: true };
}
