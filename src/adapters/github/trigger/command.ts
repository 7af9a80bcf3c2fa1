// Carries out the commands of a comment in order, passes its other words on, and answers with
// reactions and at most one reply. A button of Quorum's check counts as the command it stands for.
import {
  isCommandAsCode,
  quotedRequestIn,
  reviewWordsIn,
} from "../../../core/command/addressee.ts";
import {
  parseCommands,
  parseComment,
  type Awaited,
  type ParsedCommand,
} from "../../../core/command/parse.ts";
import * as replies from "../../../core/command/replies.ts";
import { commandOf, type AccessLevel, type CommandEffect } from "../../../core/command/table.ts";
import { assert, digest, no, ok, unreachable, type Result } from "../../../core/kernel.ts";
import { commandRefusalOf } from "../../../core/report/command-replies.ts";
import { settingsInEffect } from "../../../core/report/settings.ts";
import type { EventOf } from "../../../core/run/event.ts";
import { issueOf, runOfBranch, runOfCheck, type RunId } from "../../../core/run/names.ts";
import { awaitsProjectApproval, isOver, type Run } from "../../../core/run/state.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { isOnlyAnswers } from "../../../core/decisions/model.ts";
import { awaitsWaiver } from "../../../features/measurements/run.ts";
import { isLetter } from "../../../core/messages/model/fixed-rules.ts";
import { approvablePackages } from "../../../features/new-packages/run.ts";
import { unreadReviewText } from "../../../core/review-comments/report.ts";
import { fixablePulls } from "../../../core/review-comments/run/rounds.ts";
import { atLeast } from "../api/user-access.ts";
import type { OwnChecks } from "../repository/ci-and-own-checks.ts";
import type { Reaction } from "../repository/command-threads.ts";
import { reviewIdsFrom } from "../webhook/parse.ts";
import { commentNumber, type WebhookOutcome } from "../webhook/payload.ts";
import { tellChoice } from "./answers.ts";
import { rereadIssue } from "./edited-issue.ts";
import { fixFindings } from "./fix-findings.ts";
import {
  concernsQuorum,
  readQuoted,
  splitQuote,
  tellMessage,
  wordsIn,
  type CommentWords,
} from "./message.ts";
import { declineCode, declineQuotation, declineThroughApp } from "./misplaced-requests.ts";
import { requestCheck } from "./pull-checks-and-forks.ts";
import {
  addReaction,
  answerInThread,
  keptMark,
  postReply,
  refusedMark,
  type CommentOutcome,
} from "./reply.ts";
import { ageMsMax, readBase, requestRun, type TriggerContext } from "./start.ts";
import { findVote, requestVote } from "./vote.ts";
import { findLateBlockers } from "./waiting-runs.ts";

/** Bounds the replies of deliveries that were given up. */
const unsentMax = 1000;

/**
 * People below triage are not answered: on a public repository anybody may comment, and every
 * answer costs the installation's writes. Throws OutsideError when it has to be tried again.
 * @param unsent replies not written yet, by `commentNumber`. A retry only writes the reply: a
 * command that found no open run is in no journal, and must not reach a run that started since.
 * @returns what came of it, for the log.
 */
export async function handleComment(
  context: TriggerContext,
  comment: CommentOutcome,
  unsent: Map<number, string>,
): Promise<string> {
  if (comment.isThroughApp) return await declineThroughApp(context, comment);
  const quoted = quotedRequestIn(comment.body, comment.app);
  if (quoted !== null) return await declineQuotation(context, comment, quoted);
  if (isCommandAsCode(comment.body)) return await declineCode(context, comment);
  if (comment.before !== undefined || (comment.isEdited && comment.thread === undefined))
    return await handleCommentEdit(context, comment);
  if (reviewWordsOf(comment)?.hasOrder === false) return await handleReviewWords(context, comment);
  const id = commentNumber(comment);
  const kind = comment.thread === undefined ? "comment" : "reviewComment";
  const show = async (reaction: Reaction): Promise<void> => {
    if (!comment.review)
      await addReaction(context, comment, { kind, id: comment.commentId }, reaction);
  };
  let [words, result] = [unsent.get(id), "answered"];
  let acknowledged = Promise.resolve();
  if (words === undefined) {
    const request = await readRequest(context, comment);
    if (!request.ok) return request.error;
    const { commands, said } = request.value;
    if (commands.length > 0) acknowledged = show("eyes");
    // The words come first, so that the work which a command starts waits for them.
    const heard = said && (await passOn(request.value, said));
    if (commands.length === 0 && (!heard || (heard.ok && heard.value === ""))) {
      if (heard && said.isAddressed) await show("eyes");
      return heard ? "heard" : "no command";
    }
    ({ words, result } = await carryOutAll(request.value, commands, heard));
  }
  unsent.set(id, words);
  const [oldest = id] = unsent.keys();
  if (unsent.size > unsentMax) unsent.delete(oldest);
  const replied = await answerInThread(context, comment, words).catch((error: unknown) => {
    // The command took effect, so a reply that GitHub refuses for good is no failure. At worst, an
    // earlier refusal stays visible.
    if (words === "" && error instanceof OutsideError && error.lasting) return true;
    throw error;
  });
  await acknowledged;
  if (words === "") await show("+1");
  if (words.includes(refusedMark)) await show("confused");
  unsent.delete(id);
  return replied ? result : "reply limit reached";
}

/** Null outside a review. A poll reads `fix` in a summary that does not approve, and in an edit. */
function reviewWordsOf({ thread, review, approves, isEdited, body, app }: CommentOutcome) {
  if (!review && thread === undefined) return null;
  const takesFix = review ? approves === true : !isEdited;
  return reviewWordsIn({ body, app, isSummary: !!review, takesFix });
}

/** Replies only where no poll will. */
async function handleReviewWords(context: TriggerContext, comment: CommentOutcome) {
  if (!concernsQuorum(comment)) return "no command";
  if (context.clock.now() - Date.parse(comment.at) > ageMsMax) return "too old";
  const level = await context.permission(comment.place.repository, comment.sender);
  if (!atLeast(level, "write")) return "not permitted";
  const words = await explainUnread(context, comment, await findRun(context, comment));
  if (words !== "") await answerInThread(context, comment, words);
  return words === "" ? "heard" : "answered";
}

/** Empty if a poll reads these words of a review, or has read them. */
async function explainUnread(context: TriggerContext, comment: CommentOutcome, id: RunId | null) {
  const run = id && (await retryUntilLoaded(() => context.runs.read(id)));
  const { review, commentId, issue } = comment;
  const key = review ? `review ${commentId - reviewIdsFrom}` : `comment ${commentId}`;
  const isRead = run?.remarks?.rounds.some(({ remarks }) => remarks.some((one) => one.key === key));
  return isRead ? "" : (unreadReviewText(run, issue.number) ?? "");
}

interface CommentRequest {
  readonly context: TriggerContext;
  readonly comment: CommentOutcome;
  readonly level: AccessLevel;
  readonly commands: readonly ParsedCommand[];
  readonly said: CommentWords | null;
  /** Looked for only if there may be words. */
  readonly run: RunId | null;
}

/** `error` says for the log why the comment gets no answer. */
async function readRequest(
  context: TriggerContext,
  comment: CommentOutcome,
): Promise<Result<CommentRequest, string>> {
  const { place, issue, body, app } = comment;
  const commands = parseCommands(body, app);
  // The words in a review are read with that review.
  const inReview = reviewWordsOf(comment);
  const said = inReview && !inReview.isRunWish ? null : wordsIn(comment);
  const mayHaveWords = said !== null || (!inReview && commands.some(mayBeWords));
  const isAddressed = commands.length > 0 || said?.isAddressed === true;
  const isPersonsPull = issue.isPull && !issue.author?.login.endsWith("[bot]");
  if (!isAddressed && (!said || isPersonsPull)) return no("no command");
  if (context.clock.now() - Date.parse(comment.at) > ageMsMax) return no("too old");
  // Under the issue's lock, so that a run which is just starting is found.
  const lock = `${place.repository.id}/${issue.number}`;
  const run = mayHaveWords ? await context.turns(lock, () => findRun(context, comment)) : null;
  if (!isAddressed && run === null) return no("no command");
  const level = await context.permission(place.repository, comment.sender);
  if (!atLeast(level, isAddressed ? "triage" : "write")) return no("not permitted");
  const request = { context, comment, level, commands, said, run };
  if (comment.before !== undefined) return ok(request);
  const bare = said?.text.replace(/^(?:@\S+|\/quorum[,:]?)\s+/iu, "") ?? "";
  if (commands.length === 0 && (isLetter(bare) || isOnlyAnswers(bare)))
    return ok({ ...request, commands: parseCommands(`/quorum choose ${bare}`), said: null });
  const known = run && (await retryUntilLoaded(() => context.runs.read(run)));
  return ok(known ? { ...request, ...readForRun(comment, known) } : request);
}

const mayBeWords = (one: ParsedCommand): boolean =>
  one.kind === "command" &&
  /^(?:approve|reject|choose)$/u.test(one.command.verb) &&
  one.args.includes(" ");

/** The commands and words of a comment, given what its run waits for. */
function readForRun(comment: CommentOutcome, run: Run): Pick<CommentRequest, "commands" | "said"> {
  const key = `comment:${commentNumber(comment)}`;
  // A repeated delivery is read like the first, although that has changed the run.
  const wasWords = run.messages?.some((one) => one.key === `${key}:words`);
  const wasCommand = run.commands?.some((one) => one.key === key);
  const awaited: Awaited = {
    takes(command, args) {
      if (wasCommand || wasWords) return wasCommand === true;
      const effect = command.effect(args, { at: run.at, by: comment.sender });
      return effect.kind === "tell" && commandRefusalOf(run, effect.event) === null;
    },
    isOtherApproval:
      wasCommand === true ||
      approvablePackages(run).length > 0 ||
      awaitsProjectApproval(run) ||
      awaitsWaiver(run),
  };
  const parsed = parseComment(comment.body, comment.app, awaited);
  const said = wordsIn(comment, parsed);
  // A command above the approval may resume the run.
  const { kind } = "resume" in run.phase ? run.phase.resume : run.phase;
  const mayHoldBack = said && parsed.qualifiesApproval && kind === "approval";
  return { commands: parsed.commands, said: mayHoldBack ? { ...said, source: "approval" } : said };
}

async function passOn({ context, comment, level, run }: CommentRequest, said: CommentWords) {
  if (!atLeast(level, "write"))
    return parseCommands(comment.body, comment.app)[0] ? null : no(wordsNeedWriteText);
  const version = said.source === "commentEdit" ? `:${digest(comment.at + said.text)}` : "";
  const key = `comment:${comment.commentId}:words${version}`;
  return await tellMessage(context, comment, said, { run, key });
}

/**
 * New words count if it is known that their author wrote them. A command in an edit never does: it
 * was placed in the thread before what it would now approve or undo.
 */
async function handleCommentEdit(context: TriggerContext, comment: CommentOutcome) {
  const request = await readRequest(context, comment);
  if (!request.ok) return request.error;
  const [{ commands, said, run }, { before, app }] = [request.value, comment];
  const texts: string[] = [];
  if (before === undefined) {
    const known = run && (await retryUntilLoaded(() => context.runs.read(run)));
    if (commands.length > 0 || said?.isAddressed || (known && !isOver(known)))
      texts.push(editedText);
  } else {
    const earlier = parseCommands(before, app).map((one) => JSON.stringify(one));
    if (commands.some((one) => !earlier.includes(JSON.stringify(one))))
      texts.push(editedCommandText);
    const isNew = said && said.text !== wordsIn({ ...comment, body: before })?.text;
    const heard = isNew && (await passOn(request.value, { ...said, source: "commentEdit" }));
    if (heard) texts.push(heard.ok ? heard.value : heard.error);
  }
  const words = texts.join("\n\n").trim();
  const marker = `<!-- quorum:edit ${comment.commentId} ${digest(comment.body)} -->`;
  if (words !== "") await postReply(context, comment, marker, words);
  return words === "" ? "heard" : "answered";
}

/** `words` are empty for a command that took effect; `result` is for the log. */
interface Answer {
  readonly words: string;
  readonly result: string;
}

/** `error` says why the command was not carried out. */
type CommandResult = Result<Answer, string>;

const answerWith = (words: string): CommandResult =>
  ok({ words: words && `${words}\n\n${keptMark}`, result: "answered" });

const withoutWords = (started: Result<string, string>): CommandResult =>
  started.ok ? ok({ words: "", result: started.value }) : started;

/** What follows a refused command may rely on it, so only stops and questions still count. */
async function carryOutAll(
  invocation: CommentRequest,
  all: readonly ParsedCommand[],
  heard: Result<string, string> | null,
): Promise<Answer> {
  if (invocation.comment.isEdited)
    return { words: `${refusedMark}\n${editedText}`, result: "refused" };
  const words = new Set<string>();
  // Words that the run refused may have set a condition for the approval on their line.
  const isUnread = heard?.ok === false && invocation.said?.source === "approval";
  if (isUnread) return { words: `${refusedMark}\n${heard.error}`, result: "refused" };
  let result = "answered";
  // A command beside held words may just be resuming the run.
  const resumes = all.some(
    (one) => one.kind === "command" && /^(?:retry|budget)$/u.test(one.command.verb),
  );
  for (const [nth, parsed] of all.entries()) {
    if (result === "refused" && parsed.kind === "command" && !isAlwaysSafe(parsed)) {
      words.add(replies.skippedReply(parsed.command));
      continue;
    }
    const key = `comment:${commentNumber(invocation.comment)}${nth === 0 ? "" : `:${nth}`}`;
    const done = await carryOutCommand(invocation, parsed, key);
    if (result !== "refused") result = done.ok ? done.value.result : "refused";
    words.add(done.ok ? done.value.words : done.error);
  }
  if (heard?.ok && !resumes) words.add(heard.value);
  if (heard?.ok === false && result !== "refused") {
    words.add(all.length === 0 ? heard.error : `About the rest of your comment: ${heard.error}`);
    if (all.length === 0) result = "refused";
  }
  const text = [...words].filter((one) => one !== "").join("\n\n");
  return { words: result === "refused" ? `${refusedMark}\n${text}` : text, result };
}

const isAlwaysSafe = ({ command }: Extract<ParsedCommand, { kind: "command" }>): boolean =>
  command.verb === "stop" || command.needs === "triage";

/** @param key the same for every delivery of this command. */
async function carryOutCommand(
  invocation: CommentRequest,
  parsed: ParsedCommand,
  key: string,
): Promise<CommandResult> {
  if (parsed.kind === "unknown") return no(replies.unknownReply(parsed.word, parsed.near));
  const { command } = parsed;
  if (!atLeast(invocation.level, command.needs)) return no(replies.notPermittedReply(command));
  if (parsed.kind === "unclear") return no(replies.misusedReply(command, parsed.problem));
  const sent = { at: invocation.context.clock.now(), by: invocation.comment.sender, key };
  const effect = command.effect(parsed.args, sent);
  if (effect.kind === "misused")
    return no(replies.misusedReply(command, effect.problem, effect.instead));
  return await performEffect(invocation, effect, key);
}

async function performEffect(
  invocation: CommentRequest,
  effect: CommandEffect,
  key: string,
): Promise<CommandResult> {
  const { context, comment } = invocation;
  const { place, issue, sender } = comment;
  switch (effect.kind) {
    case "help":
      return answerWith(replies.helpReply(effect.verb));
    case "ping":
      // Any later reply shows as well that Quorum is running, so it may replace this one.
      return ok({ words: replies.pingReply(sender.login, invocation.level), result: "answered" });
    case "config": {
      const base = await readBase(context.repository(place.repository), place.defaultBranch);
      return base.ok ? answerWith(settingsInEffect(base.value)) : base;
    }
    case "start": {
      if (issue.isPull) return no(startsOnIssuesText);
      const wish = { ...effect, place, issue, sender, cause: key, at: Date.parse(comment.at) };
      return withoutWords(await requestRun(context, wish));
    }
    case "check": {
      if (!issue.isPull) return no("A check is about a pull request: write the command there.");
      const command = { place, number: issue.number, sender, key, seen: Date.parse(comment.at) };
      return withoutWords(await requestCheck(context, command));
    }
    case "vote":
      return withoutWords(await requestVote(context, comment, effect.pulls, key));
    case "fixFindings": {
      // In a thread of Quorum's own pull request, it means the finding above, and a poll reads it.
      const isInThread = comment.thread !== undefined && effect.nth === null;
      const run = isInThread ? await findRun(context, comment) : null;
      if (run !== null && issueOf(run) !== issue.number)
        return answerWith(await explainUnread(context, comment, run));
      const started = await fixFindings(context, comment, effect.nth, key);
      return started.ok ? answerWith(started.value) : started;
    }
    case "report":
    case "tell":
      return await addressRun(invocation, effect, key);
    default:
      return unreachable(effect);
  }
}

async function addressRun(
  { context, comment }: CommentRequest,
  effect: Extract<CommandEffect, { readonly kind: "report" | "tell" }>,
  key: string,
): Promise<CommandResult> {
  const { issue } = comment;
  const own = await findRun(context, comment);
  const about = effect.kind === "report" ? "report" : effect.event.kind;
  const vote = await findVote(context, comment, about, own);
  // An issue's runs take each key once.
  if (vote?.isBeside && effect.kind === "tell") {
    await context.runs.tell(vote.id, { ...effect.event, key: `${key}:vote` });
  }
  const run = vote && !vote.isBeside ? vote.id : own;
  if (run === null) return no(issue.isPull ? noRunOnPullText : noRunText);
  if (effect.kind === "report")
    return answerWith(await retryUntilLoaded(() => context.runs.words(run, effect.about)));
  if (effect.event.kind === "approved") {
    const blocked = await findLateBlockers(context, comment, run);
    if (blocked) return no(blocked);
    await rereadIssue(context, run, comment, true);
  }
  // A request in a review thread is read with its review, which also tells its line.
  if (effect.event.kind === "fixRequested" && comment.thread !== undefined)
    return answerWith(await explainUnread(context, comment, run));
  if (effect.event.kind === "fixRequested")
    return await requestFix(context, comment, run, { ...effect.event, key });
  if (effect.event.kind === "retried" && !issue.isPull)
    await retryEarlierMilestone(context, run, { ...effect.event, key: `${key}:milestone` });
  const isOnPull = effect.event.kind === "chosen" && issue.isPull;
  const where = isOnPull && { pull: issue.number };
  const event = { ...effect.event, ...where, writtenAt: Date.parse(comment.at) };
  const told = await (event.kind === "chosen"
    ? tellChoice(context, comment.place, run, event)
    : context.runs.tell(run, event));
  return told.ok ? answerWith(told.value ?? "") : told;
}

/** Closing the parent stops the milestone in review too, which the next one waits for. */
async function retryEarlierMilestone(
  { runs }: TriggerContext,
  run: RunId,
  event: EventOf<"retried"> & { readonly key: string },
): Promise<void> {
  const id = (await retryUntilLoaded(() => runs.read(run)))?.started.milestone?.previous;
  const previous = id && (await retryUntilLoaded(() => runs.read(id)));
  if (previous && previous.phase.kind === "stopped") await runs.tell(id, event);
}

/**
 * The request is a message on an issue that has no single pull request to change, and after a
 * mention, whose author expects a reply.
 */
async function requestFix(
  context: TriggerContext,
  comment: CommentOutcome,
  run: RunId,
  event: EventOf<"fixRequested"> & { readonly key: string },
): Promise<CommandResult> {
  const [{ isPull, number }, { key }] = [comment.issue, event];
  const known = await retryUntilLoaded(() => context.runs.read(run));
  const text = splitQuote(event.text).own || "Fix what I have quoted.";
  const waits = !isPull && known !== null && fixablePulls(known).length !== 1;
  const where = { ...(isPull && { pull: number }), writtenAt: Date.parse(comment.at) };
  const isMention = !comment.review && /^ *@\S+ (?:please )?fix /imu.test(comment.body);
  const said = {
    text: isMention ? `Fix: ${text}` : text,
    isAddressed: true,
    source: "fix",
  } as const;
  const told =
    waits || isMention
      ? await tellMessage(context, comment, said, { run, key })
      : await context.runs.tell(run, {
          ...event,
          text,
          ...where,
          ...(await readQuoted(context, comment)),
        });
  return told?.ok === false ? told : answerWith("");
}

/** Only its branch ties a pull request to a run: anybody can write a text or name a fork's. */
async function findRun({ runs, ...context }: TriggerContext, { place, issue }: CommentOutcome) {
  const { id } = place.repository;
  if (!issue.isPull) {
    const all = runs.runsOf(id, issue.number);
    return (all.find((one) => one.standing !== "over") ?? all[0])?.id ?? null;
  }
  const branch = await context.threads(place.repository).branchOf(issue.number);
  const run: RunId | null = runOfBranch(id, branch ?? "");
  if (run !== null && runs.runsOf(id, issueOf(run)).some((one) => one.id === run)) return run;
  const [check] = runs.runsOf(id, issue.number);
  return check?.id ?? null;
}

const editedText =
  "A comment was edited, and Quorum cannot tell by whom, so it did not read the new text. Write " +
  "it in a new comment.";

const editedCommandText =
  "A command that is added or changed by an edit is not carried out. Write it in a new comment.";

const wordsNeedWriteText =
  "Nothing was done: requests and questions need write access to this repository. " +
  "`/quorum status` and `/quorum why` show what the run is doing.";

const startsOnIssuesText = "A run starts from an issue: write the command on the issue.";

const noRunText =
  "No run is in progress on this issue, so nothing was done. `/quorum run` starts one.";

const noRunOnPullText =
  "This pull request belongs to no run in progress, so nothing was done. To start one, write " +
  "the command on the issue: `/quorum run`.";

type ButtonPress = Extract<WebhookOutcome, { readonly kind: "pressed" }>;

/**
 * Carries out a button. Only a refusal gets a comment: the gate itself shows a success. "Re-run" is
 * a retry where that applies, and otherwise only a poll. Throws OutsideError when it has to be
 * tried again.
 * @param key identifies the delivery by its signed body.
 * @returns what came of it, for the log.
 */
export async function handleButton(
  context: TriggerContext,
  checks: OwnChecks,
  { place, head, sender, button, externalId }: ButtonPress,
  key: string,
): Promise<string> {
  const { runs, clock } = context;
  const repositoryId = place.repository.id;
  const isRerun = button === "rerun";
  const restated = isRerun ? await checks.restate(head, clock.now()) : [];
  const [run] = (externalId === null ? restated : [externalId]).flatMap(
    (id) => runOfCheck(id) ?? [],
  );
  if (!run || !runs.runsOf(repositoryId, issueOf(run)).some(({ id }) => id === run))
    return "no run";
  const level = sender ? await context.permission(place.repository, sender) : "none";
  if (!sender || !atLeast(level, "triage")) return "not permitted";
  const refuse = async (words: string): Promise<string> => {
    const issue = { number: issueOf(run) };
    await postReply(context, { place, issue }, `<!-- quorum:answer ${key} -->`, words);
    return "refused";
  };
  const command = commandOf(isRerun ? "retry" : button);
  assert(command !== null, `the button ${button} has no command`);
  if (!atLeast(level, command.needs)) return await refuse(replies.notPermittedReply(command));
  if (isRerun && (await retryUntilLoaded(() => runs.read(run)))?.started.check) {
    const again = { place, number: issueOf(run), sender, key, seen: head };
    const started = await requestCheck(context, again);
    return started.ok ? started.value : await refuse(started.error);
  }
  const effect = command.effect("", { at: clock.now(), by: sender, key });
  assert(effect.kind === "tell", `the button ${button} records nothing`);
  const { event } = effect;
  const told = await runs.tell(run, event.kind === "approved" ? { ...event, head } : event);
  if (isRerun || button === "approve") runs.wake({ repositoryId, head });
  if (told.ok) return event.kind;
  return isRerun ? "polled" : await refuse(told.error);
}
