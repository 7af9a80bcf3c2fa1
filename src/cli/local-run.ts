// Runs one issue on this machine, on a bare copy of the user's repository, until the run ends or
// needs a person.
import { randomBytes } from "node:crypto";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { machineClock } from "../adapters/clock.ts";
import { baseBranch, createCopy, reopenCopy } from "../adapters/git/copy.ts";
import { keepPicturesIn } from "../adapters/git/pictures.ts";
import {
  approvePull,
  firstIssue,
  gitRepository,
  writeRecords,
  isPullApproved,
} from "../adapters/git/repository.ts";
import type { Runs } from "../adapters/github/runs-port.ts";
import { readBase, withRunBranch } from "../adapters/github/trigger/start.ts";
import { readHistoryTerms } from "../adapters/github/trigger/terms.ts";
import { openJournal } from "../adapters/sqlite/journal.ts";
import { guideNotes } from "../core/context/agents-md-instructions.ts";
import { allChangesText } from "../core/report/behaviour-changes.ts";
import { draftsOf, questionText } from "../core/report/blocked.ts";
import { findingLines } from "../core/report/evidence.ts";
import { extendsNote } from "../core/report/headline.ts";
import { setupCostText } from "../core/report/numbers.ts";
import { specOf } from "../features/specification/state.ts";
import {
  changesFile,
  draftFile,
  evidenceDocument,
  evidenceFile,
  workflowFile,
  type AwaitedReview,
  type LocalRunPlace,
} from "./ending.ts";
import { eventLine, localEventLine, spentText } from "../core/report/terminal/live.ts";
import { deliverableOf } from "../core/run/delivery.ts";
import type { Event } from "../core/run/event.ts";
import { runId, type RepositoryRef, type RunId } from "../core/run/names.ts";
import { allQuestions } from "../core/run/question.ts";
import { journalFormat, type FollowUp } from "../core/run/started.ts";
import type { Run } from "../core/run/state.ts";
import type { Engine } from "../engine/interface.ts";
import { commitResult } from "../engine/actions/delivery.ts";
import type { Ports, Sources } from "../engine/ports.ts";
import { openTrees } from "../engine/tree/trees.ts";
import type { Backlog } from "../features/backlog/model.ts";
import { areChildrenIdle, partsText } from "../features/child-runs/report.ts";
import { estimateLines } from "../features/cost-estimate/report.ts";
import { readMaterial } from "../features/linked-material/engine.ts";
import { materialLines } from "../features/linked-material/report.ts";
import { workflowOf } from "../features/new-project/report.ts";
import { coverageDocument, coverageFile } from "../features/specification/report.ts";
import type { Checkout } from "./checkout/checkout.ts";
import { chooseScope, localRef } from "./checkout/project.ts";
import { joinIssues } from "./issue-series.ts";
import { openLocalEngine, type LocalSettings } from "./local-engine.ts";
import type { Progress, ProgressStatus } from "./progress.ts";
import { awaitIdle, isIdle, openQuestion, resumeLocalRun, type Person } from "./resume.ts";
import { openReviews } from "./terminal-questions.ts";
import { asInvoked } from "./terminal.ts";
import { Refusal } from "./verb.ts";
import { protectedText } from "../core/report/diffs.ts";
import { mayChangeProtected, withProtectedFiles } from "../engine/actions/shown-diffs.ts";
import { plannedFilesText } from "../core/report/planned-files.ts";

export interface LocalWork extends LocalSettings, Person {
  readonly issue: { readonly title: string; readonly body: string };
  /** Aborted with the error that the command ends with. */
  readonly stop: AbortSignal;
  readonly hasShownFindings?: boolean;
  /** Hears of the unfinished runs when `stop` ends the work, the top run first. */
  readonly onInterrupt?: (runs: readonly Run[]) => void;
  /** Absent where nobody watches. */
  readonly progress?: Progress;
}

/** Provides the repository of a local run. */
export interface LocalHost extends Pick<Ports, "repository"> {
  /** The words for an event, where they differ from those for a run on GitHub. */
  readonly lineOf?: typeof eventLine;
  /** Creates the repository and starts the run. Throws Refusal if it cannot start. */
  start(runs: Runs, issue: LocalWork["issue"]): Promise<void>;
  /** Called instead of `start` when the journal already has a run. */
  reopen?(): Promise<void>;
  /** Stores an approving review. */
  readonly approve?: (review: AwaitedReview) => void;
  readonly isApproved?: (review: AwaitedReview) => boolean;
  /** Stops delivering events to the run. */
  close?(): Promise<void>;
}

/** How long actions in progress may take to be recorded at shutdown. */
export const graceMs = 10_000;

/**
 * Throws Refusal, the reason of `stop`, or the error of a journal that cannot be written.
 * @returns the run, its child runs that are not over, and the open question of any of them.
 */
export async function workLocally(work: LocalWork, host: LocalHost) {
  const { folder, stop, issue, progress = unwatched } = work;
  mkdirSync(folder, { recursive: true });
  // The journal's lock also keeps other processes away from the repository.
  const journal = openJournal(join(folder, "journal.db"));
  // Later runs are children of the oldest.
  const known = journal.all().at(-1) ?? null;
  const ended = awaitIdle();
  const read = (id: RunId): Run | null => opened.engine.read(id);
  const reviews = openReviews(read, host.approve, host.isApproved);
  const show = makeEventPrinter(work, host, (run) => {
    if (areChildrenIdle(run, read)) ended.onIdle(run);
  });
  const opened = await openLocalEngine(work, (ref) => host.repository(ref), journal, {
    watch(event, run) {
      show(event, run);
      reviews.watch(event, run);
    },
    broken: ended.fail,
  });
  const app = { ...opened, reviews, journal };
  const close = async (): Promise<void> => {
    await Promise.all([app.engine.stop(), host.close?.()]);
    journal.close();
  };
  const interrupt = (): void => ended.fail(stop.reason);
  stop.addEventListener("abort", interrupt);
  try {
    stop.throwIfAborted();
    if (known === null) {
      await progress.during(
        () => startingStatus,
        () => host.start(app.runs, issue),
      );
    } else {
      await host.reopen?.();
      const idle = await resumeLocalRun(app, known, folder, work);
      if (idle) ended.onIdle(idle);
    }
    const diffs = openDiffs(host, read);
    const run = await progress.during(
      () => statusOf(app.engine),
      () => ended.last(app, work, diffs.ofReview),
    );
    const question = openQuestion(app, run)?.question ?? null;
    const children = app.engine.live().filter(({ started }) => started.parent);
    // The ending and the evidence lead with the diff of the first review.
    const [first, ...others] = app.reviews.waiting(run);
    const later = await Promise.all(others.map((one) => diffs.ofReview(run, one)));
    const waiting = first ? [first, ...later] : [];
    return { run: await diffs.ofResult(run, first), question, reviews: waiting, children, close };
  } catch (error) {
    const unfinished = stop.aborted && work.onInterrupt ? app.engine.live() : [];
    const delivered = Promise.all(unfinished.map((one) => withDraft(one, host))).then(
      (runs) => work.onInterrupt?.(runs.toSorted((a, b) => depthOf(a) - depthOf(b))),
      (cause: unknown) => work.say(`the best result could not be committed: ${String(cause)}`),
    );
    await waitAtMost(graceMs, Promise.allSettled([close(), delivered]));
    throw stop.aborted ? stop.reason : error;
  } finally {
    stop.removeEventListener("abort", interrupt);
  }
}

/** Adds the diffs of protected files to what the person reads. */
function openDiffs(host: LocalHost, read: (id: RunId) => Run | null) {
  const context = { trees: openTrees(host), runs: { read } };
  return {
    async ofReview(run: Run, review: AwaitedReview): Promise<AwaitedReview> {
      const shown = await withProtectedFiles(review.onto, review.head, { ...context, run });
      return { ...review, text: [...protectedText(shown), review.text].join("\n") };
    },
    async ofResult(run: Run, review?: AwaitedReview): Promise<Run> {
      if (review) return await withProtectedFiles(review.onto, review.head, { ...context, run });
      const [{ base }, { head }] = [run.started, run.branch];
      const isDone = run.phase.kind === "done" && head !== null && mayChangeProtected(run);
      return isDone ? await withProtectedFiles(base.head, head, { ...context, run }) : run;
    },
  };
}

const depthOf = ({ started }: Run): number => started.parent?.depth ?? 0;

/**
 * Commits the best result of an interrupted run. The journal does not hear of it: the run resumes
 * where it was, and a later draft finds the commit on its branch.
 */
async function withDraft(run: Run, host: LocalHost): Promise<Run> {
  const [contents, { repository }] = [deliverableOf(run), run.started];
  if (contents === null || repository === null) return run;
  const [github, trees] = [host.repository(repository), openTrees(host)];
  const commit = () =>
    commitResult(contents, { run, github, trees, now: () => machineClock.now() });
  // The first try loses if the engine was just committing the same draft.
  const made = await commit().catch(commit);
  return made.ok ? { ...run, delivery: { ...made.value, pull: null, standing: "open" } } : run;
}

const startingStatus = { activities: ["copying the repository and reading the issue"] };

/** Stands in where nobody watches. */
const unwatched: Progress = { during: (_, job) => job() };

function makeEventPrinter(work: LocalWork, host: LocalHost, onIdle: (run: Run) => void) {
  const said = new Set<string>();
  return (event: Event, run: Run): void => {
    // It precedes `resumed` and the person's answer, so a blocked run is not idle yet.
    if (event.kind === "formatRaised") return;
    const isWhole = run.started.parent === undefined;
    // The estimate was printed when the brief was elected.
    if (event.kind === "resumed" && isWhole) said.add(estimateLines(run)[0] ?? "");
    const found = event.kind === "baseTested" && isWhole ? event.findings : undefined;
    const hasProverLines = event.kind === "baseTested" && event.provers !== undefined;
    const setupSpend = run.features.setupAgent?.spend;
    if (event.kind === "baseTested" && setupSpend) {
      work.say(`setup agent: ${setupCostText(setupSpend)}`);
    }
    if ((found || hasProverLines) && work.hasShownFindings) return;
    const lines = found
      ? findingLines(found)
      : [lineOf(event, run, host), ...overviewLines(event, run)];
    const plan = isWhole ? estimateLines(run) : [];
    const files = event.kind === "decided" && event.unit === null ? plannedFilesText(run) : [];
    for (const line of [...lines, ...materialLines(run), ...plan, ...files]) {
      if (line === null || said.has(line)) continue;
      said.add(line);
      work.say(line);
    }
    work.costs?.add(run);
    if (event.kind === "started" && !event.parent) {
      if (event.followsUp?.choice.understood) work.say(event.followsUp.choice.understood);
      for (const note of [...(event.notes ?? []), ...extendsNote(run)]) work.say(`note: ${note}`);
    }
    if (event.kind !== "resumed" && isWhole && isIdle(run)) onIdle(run);
  };
}

/** Parts work at the same time, so their lines start with their issue. */
function lineOf(event: Event, run: Run, host: LocalHost): string | null {
  const line = (host.lineOf ?? eventLine)(event, run);
  return line !== null && run.started.parent ? `#${run.started.issue.number} ${line}` : line;
}

/** The tree after a merge into the top run's branch, and the questions of parts as they arise. */
function overviewLines({ kind }: Event, run: Run): readonly string[] {
  if (run.started.parent) return [];
  if (kind === "merged" || kind === "branchOpened") return partsText(run);
  if (kind !== "childSeen") return [];
  return allQuestions(run).map(({ id, question }) => `${id} ${questionText(question)}`);
}

/** Waits no longer than this; errors during shutdown are ignored. */
export async function waitAtMost(ms: number, job: Promise<unknown>): Promise<void> {
  const late = Promise.withResolvers<void>();
  const timer = setTimeout(late.resolve, ms);
  await Promise.race([job.catch(() => undefined), late.promise]);
  clearTimeout(timer);
}

/** Writes the files that a local run leaves in its folder for a person. */
export function writeResults(run: Run, place: LocalRunPlace): void {
  const { folder } = place;
  writeFileSync(evidenceFile(folder), evidenceDocument(run, place, asInvoked));
  for (const { id, diff } of draftsOf(run)) {
    writeFileSync(draftFile(folder, id), diff.endsWith("\n") ? diff : `${diff}\n`);
  }
  if (specOf(run)) writeFileSync(coverageFile(folder), coverageDocument(run));
  const changes = allChangesText(run);
  if (changes !== "") writeFileSync(changesFile(folder), changes);
  const workflow = workflowOf(run);
  if (workflow !== null) writeFileSync(workflowFile(folder), workflow);
}

const localUser = { id: 1, login: "maintainer" };

/** The bare copy of the user's repository. Existing `--keep` folders depend on its location. */
export const copyIn = (folder: string, { owner, name }: RepositoryRef): string =>
  resolve(folder, "forge", owner, `${name}.git`);

interface HostTerms {
  readonly project?: string | null;
  readonly sources?: Sources;
  readonly followsUp?: FollowUp | undefined;
  readonly readBacklog?: () => Promise<Backlog | null>;
}

/** Hosts a local run on that copy, which is in `dir`. */
export function gitHost(
  folder: string,
  checkout: Checkout,
  { project = null, sources, followsUp, readBacklog }: HostTerms = {},
): LocalHost & { readonly dir: string } {
  const ref = localRef(checkout);
  const root = resolve(folder, "forge");
  const dir = copyIn(folder, ref);
  const keepPictures = keepPicturesIn(folder);
  const repository = { ...gitRepository(dir), keepPictures, ...(sources && { sources }) };
  return {
    dir,
    repository: () => repository,
    lineOf: localEventLine,
    approve: ({ pull, head }) => approvePull(dir, pull, head, localUser.login),
    isApproved: ({ pull, head }) => isPullApproved(dir, pull, head),
    reopen: () => reopenCopy(dir, join(root, "forge.state")),
    async start(runs, issue) {
      // A process that was killed before it recorded a run may have left a partial copy.
      rmSync(root, { recursive: true, force: true });
      await createCopy(dir, checkout.path, checkout.head);
      const base = await readBase(repository, baseBranch);
      if (!base.ok) throw new Refusal(`Quorum started no run. ${base.error}`);
      const { head, tree } = base.value;
      const backlog = await readBacklog?.();
      const parts = backlog?.issues ?? [];
      // The parts are numbered by their places, so their parent and all pull requests come after.
      const number = firstIssue + parts.length;
      if (backlog) writeRecords(dir, { pulls: [], issues: [{ number, body: "" }] });
      const target = backlog ? withRunBranch(base.value) : base.value;
      const chosen = chooseScope(target.config, tree, { project, issue: joinIssues(issue, parts) });
      const notes = [...(target.notes ?? []), ...guideNotes(tree, chosen.config)];
      const trust = { author: null, until: Infinity };
      const material = await readMaterial({ number: null, ...issue }, sources, trust);
      await runs.start({
        kind: "started",
        format: journalFormat,
        at: machineClock.now(),
        run: runId(ref, number, randomBytes(2).toString("hex")),
        repository: ref,
        issue: { number, ...issue },
        issueAuthor: { login: localUser.login, mayWrite: true },
        ...material,
        ...(followsUp ? { followsUp } : backlog && { backlog }),
        by: localUser,
        base: { branch: baseBranch, head },
        ...chosen,
        mode: "auto",
        ciRoute: "none",
        pushesWorkflows: true,
        ...(notes.length > 0 && { notes }),
        ...(await readHistoryTerms(repository, base.value, null)),
        ...runs.terms(chosen.config),
      });
    },
  };
}

/** What the runs of a local engine are doing. Child runs are named by their issue. */
function statusOf(engine: Pick<Engine, "working" | "live">): ProgressStatus {
  const activities = engine
    .working()
    .flatMap(({ run: { started }, activities: own }) =>
      own.map((line) => (started.parent ? `#${started.issue.number} ${line}` : line)),
    );
  const whole = engine.live().find(({ started }) => !started.parent);
  return { activities, ...(whole && { spent: spentText(whole) }) };
}
