// From a label or `/quorum run` to a started run: permission, the issue with its comments, the
// settings, and the way to CI.
import { createHash } from "node:crypto";
import { z } from "zod";
import { issueRefusal } from "../../../core/brief/issue.ts";
import type { RunRules } from "../../../core/ci/branch-rules.ts";
import type { Checks } from "../../../core/ci/ci-passed-or-failed.ts";
import { activeSystems, otherSystems } from "../../../core/ci/what-counts-as-ci.ts";
import { parseCommands } from "../../../core/command/parse.ts";
import { quoteWord } from "../../../core/command/replies.ts";
import { resolveSettings, type Settings } from "../../../core/config/account-presets.ts";
import { settingsFor } from "../../../core/config/monorepo-projects.ts";
import type { Config } from "../../../core/config/settings.ts";
import { guideNotes } from "../../../core/context/agents-md-instructions.ts";
import { no, ok, type Instant, type Result, type Sha } from "../../../core/kernel.ts";
import { runId, shortName, type RepositoryRef, type RunId } from "../../../core/run/names.ts";
import {
  journalFormat,
  type Actor,
  type FollowUp,
  type IssueSnapshot,
  type Started,
} from "../../../core/run/started.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import type { Clock, Repository } from "../../../engine/ports.ts";
import { listedNumbers, type Backlog } from "../../../features/backlog/model.ts";
import { readMaterial } from "../../../features/linked-material/engine.ts";
import type { Api } from "../api/request.ts";
import { atLeast, makeMayWrite, readIssueNow, readPermission } from "../api/user-access.ts";
import { writtenText } from "../api/written-text.ts";
import type { Threads } from "../repository/command-threads.ts";
import { listIssueComments } from "../repository/comments.ts";
import type { Runs } from "../runs-port.ts";
import type {
  IssueNow,
  Labels,
  OnIssue,
  RepositoryPlace,
  WebhookIssue,
  WebhookOutcome,
} from "../webhook/payload.ts";
import { hasUnvouchedPart, readBacklog, withLeadingProject } from "./backlog.ts";
import { openBlockers } from "./blockers.ts";
import {
  makeTargetReads,
  readBranchHead,
  readTarget,
  refuseIfUnreadable,
  type Commit,
  type RunTarget,
  type TargetContext,
} from "./choose-base-branch.ts";
import * as refusals from "./refusal-texts.ts";
import { addReaction, postReply, type ReplyContext } from "./reply.ts";
import { busyRefusal, limitRefusal, openPullQuestion } from "./run-limits-and-duplicates.ts";
import {
  ciTerms,
  readHistoryTerms,
  readRecentChecks,
  readRunRules,
  runRefusal,
  skipsDrafts,
} from "./terms.ts";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";

export interface TriggerContext extends ReplyContext, TriggerReads {
  readonly runs: Runs;
  readonly clock: Clock;
  readonly labels: Labels;
  /** Aborted when the process or job ends. */
  readonly ended?: AbortSignal;
  /** Where the runs of an issue that have ended must be loaded first. Throws OutsideError. */
  readonly load?: (issue: number) => Promise<void>;
  /** Whether edits of a pull request into this branch reach Quorum. Throws OutsideError. */
  readonly hearsTicks?: (base: Pick<RunTarget, "branch" | "tree">) => Promise<boolean>;
}

/** What a context reads from GitHub through the client of a repository. */
export interface TriggerReads extends Omit<TargetContext, "repository"> {
  api(ref: RepositoryRef): Api;
  threads(ref: RepositoryRef): Threads;
  /** The comments that belong to an issue, up to an instant. */
  discussion(ref: RepositoryRef, issue: WebhookIssue, until: Instant): Promise<Discussion>;
  /** The checks of the latest commits up to a head. */
  recentChecks(ref: RepositoryRef, head: Sha): Promise<Checks>;
  /** An issue as it is now; null when it is gone from there. */
  issue(ref: RepositoryRef, number: number): Promise<IssueNow | null>;
  mayPushWorkflows?(ref: RepositoryRef): Promise<boolean>;
}

export const makeTriggerReads = (
  api: TriggerReads["api"],
  repository: (ref: RepositoryRef) => Repository & { readonly threads: Threads },
): TriggerReads => ({
  api,
  threads: (ref) => repository(ref).threads,
  permission: (ref, actor) => readPermission(api(ref), actor),
  discussion: (ref, issue, until) => readDiscussion(api(ref), issue, until),
  recentChecks: (ref, head) => readRecentChecks(api(ref), repository(ref), head),
  issue: (ref, number) => readIssueNow(api(ref), number),
  // No setting gives a workflow's own token that permission.
  mayPushWorkflows: async (ref) =>
    !usesWorkflowToken(ref) && (await api(ref).isPermitted("workflows")),
  ...makeTargetReads(api),
});

interface RunRequest extends OnIssue, Pick<Started, "corrects" | "followsUp"> {
  readonly mode: "plan" | "auto";
  /** What set it off, the same text for the same webhook: the run's name is made from it. */
  readonly cause: string;
  readonly at: Instant;
  /** The sender knows that the issue has an open pull request or a blocker. */
  readonly isConfirmed?: true;
  readonly isBot?: true;
}

const issueBytesMax = 64 * 1024;
/** GitHub delivers again for three days; anything older is a replay. */
export const ageMsMax = 7 * 24 * 3_600_000;

const runOfRequest = ({ place, issue, cause }: RunRequest): RunId =>
  runId(place.repository, issue.number, runSuffixOf(cause));

type LabelOutcome = Extract<WebhookOutcome, { readonly kind: "trigger" }>;

/**
 * Starts a run and reacts, or says in one comment why not. A label that no maintainer added is
 * answered once per issue, so that no bot can keep Quorum writing. Throws OutsideError when it has
 * to be tried again.
 * @returns what came of it, for the log.
 */
export async function handleLabel(context: TriggerContext, label: LabelOutcome): Promise<string> {
  const { place, issue, sender } = label;
  const cause = `label:${issue.id}:${label.label}:${label.at}`;
  const wish = { ...label, cause, at: Date.parse(label.at) };
  const refuse = async (words: string, isNotice: boolean): Promise<string> => {
    const name = isNotice ? `${place.repository.id}/${issue.number}` : runOfRequest(wish);
    const marker = `<!-- quorum:trigger ${name} -->`;
    const replied = await postReply(context, label, marker, words, isNotice ? "notice" : "reply");
    return replied ? "refused" : "refused; reply limit reached";
  };
  const started = await requestRun(context, wish);
  if (!started.ok) return await refuse(started.error, label.isBot === true);
  // Only an issue template adds a label for somebody who may not triage.
  if (started.value === "not permitted" && sender.id === issue.author?.id) {
    return await refuse(templateLabelText(label.label), true);
  }
  if (started.value === "started") {
    context.replying?.();
    await addReaction(context, label, { kind: "issue", id: issue.number }, "eyes");
  }
  return started.value;
}

const templateLabelText = (label: string): string =>
  `The label ${quoteWord(label)} came with the issue, so no run was started. Someone with write ` +
  "access can start one by commenting `/quorum run`.";

/**
 * Starts at most one run for one cause, and none while another is live on the issue; one that is
 * stopped, waiting or in review gives way. Throws OutsideError when it has to be tried again.
 * @returns what came of it, for the log; `error` is what to tell the person.
 */
export const requestRun = (context: TriggerContext, wish: RunRequest) =>
  context.turns(`${wish.place.repository.id}/${wish.issue.number}`, () =>
    checkAndStart(context, wish, runOfRequest(wish)),
  );

async function checkAndStart(
  context: TriggerContext,
  wish: RunRequest,
  run: RunId,
): Promise<Result<string, string>> {
  const { place, issue, sender } = wish;
  if (issue.isPull) return ok("a pull request, not an issue");
  if (context.clock.now() - wish.at > ageMsMax) return ok("too old");
  const runs = context.runs.runsOf(place.repository.id, issue.number);
  if (runs.some((one) => one.id === run)) return ok("exists");
  if (wish.isConfirmed && (await wasConfirmed(context, wish))) return ok("exists");
  if (wish.isBot && runs.some((one) => one.standing !== "over")) return ok("labelled by a bot");
  // A bot's permission is not asked: `trigger.bots` in the settings decides further down.
  const level = wish.isBot ? "write" : await context.permission(place.repository, sender);
  if (!atLeast(level, "triage")) return ok("not permitted");
  if (!atLeast(level, "write")) return no(refusals.notAllowed(sender.login));
  const live = runs.find((one) => one.standing === "live");
  if (live) return no(refusals.alreadyRunning(live.id));
  const base = await readRunTarget(context, wish);
  if (!base.ok) return no(base.error);
  if (wish.isBot && (runs.length > 0 || !isListedBot(base.value.config, sender))) {
    return no(unlistedBotText(sender));
  }
  const wait =
    !wish.isConfirmed &&
    (await openBlockers(context, place.repository).findWait(issue, base.value.head));
  if (wait) {
    const asked = { ...wish, mode: wish.isBot ? "plan" : wish.mode };
    const read = { issue: { number: issue.number, title: issue.title, body: issue.body }, wait };
    return await startWithinLimits(context, asked, run, { ...base.value, rules: null }, read);
  }
  const waiting =
    wish.isConfirmed &&
    context.runs
      .live(place.repository.id)
      .find((one) => one.isWaiting && one.issue === issue.number);
  const id = waiting?.id ?? run;
  const work = await readWork(context, wish, id, base.value);
  if (!work.ok) return work;
  const { mode, target, read } = work.value;
  const inputs = { ...read, ...(wish.isConfirmed && { confirmation: wish.cause }) };
  const begin = waiting ? endWait : startWithinLimits;
  return await begin(context, { ...wish, mode }, id, target, inputs);
}

/** A request that ends a wait gives its name to no run, so its repetition is known by this. */
const wasConfirmed = ({ runs }: TriggerContext, { place, issue, cause }: RunRequest) =>
  retryUntilLoaded(() =>
    runs
      .runsOf(place.repository.id, issue.number)
      .some(({ id }) => runs.read(id)?.started.confirmation === cause),
  );

/** Lets a waiting run begin, with what people have said and granted meanwhile. */
export function endWait(
  ...[context, wish, run, target, read]: Parameters<typeof firstEventOf>
): Promise<Result<string, string>> {
  const [{ runs, clock }, { id }] = [context, wish.place.repository];
  return context.turns(`starts ${id}`, async () => {
    const busy = busyRefusal(runs, target.config, id);
    if (busy !== null) return no(busy);
    const started = await firstEventOf(context, wish, run, target, read);
    await runs.tell(run, { kind: "unblocked", at: clock.now(), started });
    return ok("started");
  });
}

/** `error` is what to tell the person. Throws OutsideError when it has to be tried again. */
export async function readRunTarget(
  context: TriggerContext,
  wish: Omit<RunRequest, "cause">,
): Promise<Result<RunTarget, string>> {
  const unfit = unfitIssueRefusal(wish.issue);
  if (unfit !== null) return no(unfit);
  if ((await context.runs.hasRoom?.()) === false) return no(refusals.noRoom());
  const main = await readBase(context.repository(wish.place.repository), wish.place.defaultBranch);
  return main.ok ? await readTarget(context, wish, main.value) : main;
}

/** What a run works from, and whether it needs an approval. Fails like `readRunTarget`. */
export async function readWork(
  context: TriggerContext,
  wish: Omit<RunRequest, "cause">,
  run: RunId,
  base: RunTarget,
) {
  const { place, issue } = wish;
  const runs = context.runs.runsOf(place.repository.id, issue.number);
  const question = await openPullQuestion(context.threads(place.repository), wish, runs);
  if (question !== null) return no(question);
  const github = context.repository(place.repository);
  const parts = await readBacklog(context, { ref: place.repository, head: base.head }, issue);
  if (!parts.ok) return no(refusals.unfitBacklog(parts.error));
  const rules = await readRunRules(github, base.branch, { run, config: base.config });
  const scoped = parts.value ? withRunBranch(withLeadingProject(base, parts.value)) : base;
  const target = { ...scoped, rules };
  const forbidden = runRefusal(place, run, target);
  if (forbidden) return no(refusals.byRules(forbidden));
  const snapshot = await readIssue(context, wish, parts.value);
  if (!snapshot.ok) return no(snapshot.error);
  const isUnvouched = parts.value && hasUnvouchedPart(parts.value, issue.author, wish.at);
  const issueAuthor = await readAuthor(context, wish);
  const mode = isUnvouched ? "plan" : chooseMode(wish, target, issueAuthor.mayWrite);
  return ok({ mode, target, read: { ...snapshot.value, issueAuthor } } as const);
}

async function readAuthor(context: TriggerContext, wish: Omit<RunRequest, "cause">) {
  const { author } = wish.issue;
  // The text of an issue that is made from a check's findings is a model's.
  if (author === null || wish.corrects) return { login: author?.login ?? "", mayWrite: false };
  const isSender = author.id === wish.sender.id && !wish.isBot;
  const level = isSender ? "write" : await context.permission(wish.place.repository, author);
  return { login: author.login, mayWrite: atLeast(level, "write") };
}

/** A backlog reaches the base branch only through its final pull request. */
export function withRunBranch<T extends Pick<Started, "config" | "notes">>(target: T): T {
  const { config, notes = [] } = target;
  if (config.merge.into === "line") return target;
  return {
    ...target,
    config: { ...config, merge: { ...config.merge, into: "line" } },
    notes: [...notes, "`merge.into: base` does not apply to a backlog."],
  };
}

/**
 * Starts the follow-up of a merged run, on today's head of its base branch. It takes the issue as
 * that run knew it, since anybody may have edited it. Returns and throws like `requestRun`.
 */
export function startFollowUp(
  context: TriggerContext,
  place: RepositoryPlace,
  { issue, issueAuthor, material, base, baseChoice, project }: Started,
  followsUp: FollowUp,
): Promise<Result<string, string>> {
  const [{ by: sender, key = "" }, { id }] = [followsUp.choice, place.repository];
  const run = runId(place.repository, issue.number, runSuffixOf(key));
  return context.turns(`${id}/${issue.number}`, async () => {
    const runs = context.runs.runsOf(id, issue.number);
    if (runs.some((one) => one.id === run)) return no("Nothing was done. Please answer again.");
    if (runs.some(({ standing }) => standing !== "over" && standing !== "stopped"))
      return no(
        `Nothing was done: #${issue.number} has an open run. Answer again when it is done.`,
      );
    if ((await context.runs.hasRoom?.()) === false) return no(refusals.noRoom());
    const repository = context.repository(place.repository);
    const main = await readBase(repository, place.defaultBranch);
    if (!main.ok) return main;
    const branch = baseChoice?.isDefault ? place.defaultBranch : base.branch;
    const commit = await readBranchHead(repository, branch);
    if (commit === null) return no(refusals.noBranch(branch));
    const isDefault = branch === place.defaultBranch;
    const target = {
      ...commit,
      branch,
      config: settingsFor(main.value.config, project ?? null),
      notes: main.value.notes ?? [],
      chosen: {
        baseChoice: { by: baseChoice?.by ?? "default", isDefault },
        ...(project && { project }),
      },
      rules: await readRunRules(repository, branch, { run, config: main.value.config }),
    };
    const forbidden = runRefusal(place, run, target);
    if (forbidden) return no(refusals.byRules(forbidden));
    const wish = { place, sender, mode: "auto", followsUp } as const;
    return await startWithinLimits(context, wish, run, target, {
      issue,
      ...(issueAuthor && { issueAuthor }),
      ...(material && { material }),
    });
  });
}

/** Of two requests at once, the second must see the first's run. */
function startWithinLimits(
  ...[context, wish, run, target, read]: Parameters<typeof firstEventOf>
): Promise<Result<string, string>> {
  const [{ runs, clock }, { place }, { issue }] = [context, wish, read];
  return context.turns(`starts ${place.repository.id}`, async () => {
    const limit = await retryUntilLoaded(() => limitRefusal(context, target.config, wish));
    if (limit !== null) return no(limit);
    const earlier = runs.runsOf(place.repository.id, issue.number);
    for (const old of earlier.filter((one) => one.standing !== "over")) {
      const because = `a new run was started in its place, ${shortName(run)}`;
      await runs.tell(old.id, { kind: "failed", at: clock.now(), because, isReplaced: true });
    }
    return ok(await runs.start(await firstEventOf(context, wish, run, target, read)));
  });
}

type IssueInputs = Pick<
  Started,
  "issue" | "issueAuthor" | "material" | "backlog" | "wait" | "confirmation"
>;

/** `error` is what to tell the person. Throws OutsideError when it has to be tried again. */
export async function readIssue(
  context: TriggerContext,
  wish: Pick<RunRequest, "place" | "issue" | "at">,
  backlog: Backlog | null = null,
): Promise<Result<IssueInputs, string>> {
  const { number, title, body, author } = wish.issue;
  try {
    const comments = await context.discussion(wish.place.repository, wish.issue, wish.at);
    const issue = { number, title, body, ...(comments.length > 0 ? { comments } : {}) };
    const refusal = issueRefusal(issue);
    if (refusal !== null) return no(refusals.wordyIssue(refusal));
    const { sources } = context.repository(wish.place.repository);
    const trust = { author, until: wish.at };
    const material = await readMaterial(issue, sources, trust, listedNumbers(backlog));
    return ok({ issue, ...material, ...(backlog && { backlog }) });
  } catch (error) {
    return refuseIfUnreadable(error);
  }
}

/**
 * An issue reaches all agents alike, so votes do not guard against instructions in it: words of
 * somebody without write access never lead to a merge into the base branch without an approval.
 */
function chooseMode(
  wish: Omit<RunRequest, "cause">,
  { config, chosen }: RunTarget,
  isByWriter: boolean,
): RunRequest["mode"] {
  if (wish.isBot || wish.mode === "plan" || config.approval === "always") return "plan";
  if (config.merge.into !== "base") return "auto";
  if (chosen.baseChoice.needsApproval) return "plan";
  return isByWriter ? "auto" : "plan";
}

function unfitIssueRefusal(issue: WebhookIssue): string | null {
  if (!issue.open) return refusals.closedIssue();
  if (issue.isEdited) return refusals.editedIssue();
  const bytes = Buffer.byteLength(issue.title) + Buffer.byteLength(issue.body);
  return bytes > issueBytesMax ? refusals.longIssue(bytes, issueBytesMax) : null;
}

/** `error` is what to tell the person. Throws OutsideError when it has to be tried again. */
export async function readBase(
  repository: Repository,
  branch: string,
): Promise<Result<Commit & Settings, string>> {
  try {
    const head = await repository.head(branch);
    if (head === null) return no(refusals.noBranch(branch));
    const tree = await repository.tree(head);
    const settings = await resolveSettings(tree, repository.sharedFiles);
    return settings.ok
      ? ok({ head, tree, ...settings.value })
      : no(refusals.malformedConfig(settings.error));
  } catch (error) {
    return refuseIfUnreadable(error);
  }
}

async function firstEventOf(
  context: TriggerContext,
  wish: Omit<RunRequest, "issue" | "cause" | "at">,
  run: RunId,
  base: RunTarget & { readonly rules: RunRules | null },
  read: IssueInputs,
): Promise<Started> {
  const { place, sender, mode } = wish;
  const { config } = base;
  const { url = "" } = context.repository(place.repository);
  const recent = await context.recentChecks(place.repository, base.head);
  const otherCi = otherSystems(recent, [...base.tree.keys()]);
  const activeCi = activeSystems(recent);
  const notes = [...base.notes, ...guideNotes(base.tree, config)];
  return {
    kind: "started",
    format: journalFormat,
    at: context.clock.now(),
    run,
    repository: place.repository,
    ...read,
    ...(wish.corrects && { corrects: wish.corrects }),
    ...(wish.followsUp && { followsUp: wish.followsUp }),
    by: sender,
    base: { branch: base.branch, head: base.head },
    ...base.chosen,
    config,
    mode,
    follows: true,
    notifies: true,
    ...((await context.hearsTicks?.(base)) && { hearsTicks: true }),
    ...ciTerms(place, run, base, { url, hasOtherCi: otherCi.length > 0 }),
    ...((await context.mayPushWorkflows?.(place.repository)) && { pushesWorkflows: true }),
    ...(otherCi.length > 0 && { otherCi }),
    ...(activeCi.length > 0 && { activeCi }),
    ...(await readHistoryTerms(context.repository(place.repository), base, sender)),
    ...(notes.length > 0 && { notes }),
    ciSkipsDrafts: skipsDrafts(base.tree),
    ...(base.rules && { rules: base.rules }),
    ...(await retryUntilLoaded(() => context.runs.terms(config))),
  };
}

/** Four characters of [a-z0-9], the same for the same text. */
export function runSuffixOf(text: string): string {
  const hash = createHash("sha256").update(text).digest();
  return (hash.readUInt32BE(0) % 36 ** 4).toString(36).padStart(4, "0");
}

/** Whether the settings let this bot's label start a run. */
const isListedBot = ({ trigger }: Config, { login }: Actor): boolean =>
  (trigger?.bots ?? []).some((name) => botNameOf(name) === botNameOf(login));

const botNameOf = (login: string): string => login.toLowerCase().replace(/\[bot\]$/, "");

const unlistedBotText = ({ login }: Actor): string =>
  `The bot ${quoteWord(botNameOf(login))} added the label, so no run was started. Someone with ` +
  "write access can start one by commenting `/quorum run`. A bot that is listed under " +
  "`trigger.bots` in the settings can start an issue's first run, which then waits for approval.";

// The comments that belong to an issue: its author's and those of people with write access.

type Discussion = NonNullable<IssueSnapshot["comments"]>;

const commentShape = z.object({
  body: writtenText.nullish(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
  created_at: z.string(),
  updated_at: z.string(),
});

/** A verb with at most one argument says nothing about the issue, and neither does a vote. */
export const isBareCommand = (body: string): boolean =>
  /^\/quorum(?:[^\S\n]+[\w-]+){0,2}(?: anyway)?[.!]?$|^\/quorum vote\b.*$/i.test(body.trim()) &&
  parseCommands(body).length > 0;

/** GitHub's times are whole seconds, so an edit in the trigger's second may have followed it. */
export const wasWrittenBefore = (created: string, updated: string, until: Instant): boolean =>
  updated === created ? Date.parse(updated) <= until : Date.parse(updated) < until;

/**
 * Oldest first, without bots and bare commands. Permission is asked live, once for each person.
 * Throws OutsideError when GitHub cannot say.
 * @param until the trigger: who set it off has not seen what was written or edited later.
 */
export async function readDiscussion(
  api: Api,
  issue: Pick<WebhookIssue, "number" | "author">,
  until: Instant,
  writersUntil = until,
): Promise<Discussion> {
  const doing = `reading the comments on #${issue.number}`;
  const all = await listIssueComments(api, issue.number, doing, commentShape);
  const mayWrite = makeMayWrite(api);
  const kept: Discussion[number][] = [];
  for (const { user, body, created_at: created, updated_at: updated } of all) {
    if (user === null || user.type === "Bot" || !body || isBareCommand(body)) continue;
    const isVouched = user.id === issue.author?.id && wasWrittenBefore(created, updated, until);
    if (isVouched || (wasWrittenBefore(created, updated, writersUntil) && (await mayWrite(user))))
      kept.push({ by: user.login, body });
  }
  return kept;
}
