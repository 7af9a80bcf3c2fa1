// Opens the engine and exposes it as the Runs interface that GitHub and the command line use.
import { withLikelyReadings } from "../core/open-points/run.ts";
import { randomBytes } from "node:crypto";
import type { LiveRun, NewsAddress, Runs, RunStanding } from "../adapters/github/runs-port.ts";
import { selectModels } from "../core/config/settings.ts";
import { no, ok } from "../core/kernel.ts";
import { commandRefusalOf, routeChoice } from "../core/report/command-replies.ts";
import { sentence } from "../core/report/markdown.ts";
import { statusReply } from "../core/report/status-comment.ts";
import { explainRun } from "../core/report/why.ts";
import { earlierOutcomeOf, isCommand } from "../core/run/commands.ts";
import type { CommandEvent, Event } from "../core/run/event.ts";
import { isVote, type RunId } from "../core/run/names.ts";
import { isNewsAbout, ownsGateOn, takeSnapshot, type RunSnapshot } from "../core/run/snapshot.ts";
import type { Pace } from "../core/run/started.ts";
import type { Run } from "../core/run/state.ts";
import type { Agents } from "../engine/agents/agents.ts";
import { strataOf } from "../engine/agents/draws.ts";
import { openEngine } from "../engine/engine.ts";
import type { Engine } from "../engine/interface.ts";
import { startTimesOf } from "../engine/journal/archive.ts";
import { retryUntilLoaded } from "../engine/journal/fold.ts";
import { causeOf, type Log, type Watcher } from "../engine/log.ts";
import { bugText, haltingFailure } from "../engine/loop/failures.ts";
import { OutsideError, type Ports } from "../engine/ports.ts";
import { openHistory } from "../features/cost-estimate/engine.ts";
import { solutionCostsOf } from "../features/cost-estimate/run/public-costs.ts";
import {
  modelTerms,
  unitCostsOf,
  type CostRecord,
} from "../features/cost-estimate/run/past-runs.ts";
import { readPlanApproval } from "../core/open-points/report.ts";
import { applyIssueEdit } from "../core/plan-edits/run/rejections-and-edits.ts";
import { withPlannedPackages } from "../features/new-packages/run.ts";

interface RunsParts {
  readonly ports: Ports;
  readonly agents: Agents;
  readonly log: Log;
  readonly pace: Pace;
  /** Names of the configured models. */
  readonly models: readonly string[];
  /** Fixed seed of all draws; random where null. */
  readonly seed: string | null;
  /** Whether code that no sandbox ran may be pushed; absent where nothing is refused for that. */
  readonly pushUnverified?: boolean;
  /** Whether the model can set a repository up; no answer book can. */
  readonly hasSetupAgent?: boolean;
  readonly watch?: Watcher;
  /** Earlier runs for the estimate, newest first; by default those of the journal. */
  readonly costs?: readonly CostRecord[];
}

const noSuchRun =
  "There is no such run, or its data was deleted. `/quorum run` on the issue starts a new one.";

/** Waits that suit GitHub: reads may lag, and people do not need an edit every second. */
export const githubPace = { quietMs: 60_000, pollMs: 120_000, publishMs: 10_000 } satisfies Pace;

function solutionCostsTerm({ ports, models }: RunsParts, names: readonly string[]) {
  const priced = names.flatMap((name) => {
    const prices = ports.model.prices?.(models.indexOf(name));
    return prices ? { name, prices } : [];
  });
  return priced.length > 0 && { solutionCosts: solutionCostsOf(priced) };
}

export function openRuns(frame: RunsParts): { readonly engine: Engine; readonly runs: Runs } {
  const { ports, agents, log, pace, models, pushUnverified } = frame;
  const engine = openEngine(ports, agents, log, frame.watch);
  const history = openHistory(ports.journal);
  const runs: Runs = {
    terms(config) {
      const past = history();
      const used = modelTerms(past, selectModels(config, models));
      const names = used.map(({ name }) => name);
      const sandboxed = ports.sandbox !== null && ports.sandbox.isAvailable?.() !== false;
      const costs = frame.costs ?? [...costsInReview(engine.snapshots()), ...past];
      const unitCosts = unitCostsOf(costs, names);
      return {
        sandboxed,
        ...(sandboxed && config.test === null && { detectsTests: true }),
        ...(sandboxed && frame.hasSetupAgent && { hasSetupAgent: true }),
        strata: strataOf(used.length),
        models: used,
        ...(unitCosts.length > 0 ? { unitCosts } : {}),
        ...solutionCostsTerm(frame, names),
        seed: frame.seed ?? randomBytes(16).toString("hex"),
        pace,
      };
    },
    start: (started) =>
      engine.start(pushUnverified === undefined ? started : { ...started, pushUnverified }),
    tell: (id, event) => retryUntilLoaded(() => deliverEvent(engine, ports, id, event)),
    plansFrom(id, edit) {
      const run = engine.read(id);
      const issue = run && applyIssueEdit(run, edit).started.issue;
      return issue && issue !== run.started.issue ? issue : null;
    },
    live: (repositoryId) => engine.snapshots(repositoryId).flatMap(liveRun),
    wake: (where) => engine.wake(where, newsOf(where)),
    hear: (where) => engine.hear(where, newsOf(where)),
    async halt(repositoryId, number, because) {
      for (const { id, issue, subjects, holdsGates, isCheck } of engine.snapshots(repositoryId)) {
        const isConcerned = issue === number || isNewsAbout(subjects, { pull: number });
        if (!isConcerned || holdsGates || isCheck) continue;
        await retryUntilLoaded(() => engine.tell(id, haltingFailure(because, ports.clock.now())));
      }
    },
    judges: (repositoryId, head, branch) =>
      engine.snapshots(repositoryId).some((run) => ownsGateOn(run, head, branch)),
    runsOf(repositoryId, issue, kind) {
      const open = engine.snapshots(repositoryId);
      return ports.journal
        .ofIssue(repositoryId, issue)
        .filter(({ run }) => isVote(run) === (kind === "votes"))
        .map(({ run: id, ended }) => {
          const run =
            open.find((one) => one.id === id) ?? (ended ? null : idleSnapshotOf(engine, ports, id));
          return { id, standing: run === null ? "over" : standingOf(run) };
        });
    },
    read: (id) => engine.read(id),
    startedBy: (...all) => startTimesOf(ports.journal, ...all),
    words(id, about) {
      const status = engine.status(id);
      if (status === null) return noSuchRun;
      const { run, wait } = status;
      try {
        return about === "status" ? statusReply(run, wait) : explainRun(run, ports.clock.now());
      } catch (error) {
        // A question hides no request, so this bug must not halt the run.
        log.error({ run: id, because: causeOf(error) }, "a bug");
        return sentence(bugText("Writing the answer", error), 600);
      }
    },
  };
  return { engine, runs };
}

async function deliverEvent(engine: Engine, ports: Ports, id: RunId, event: Event) {
  const [unreadable, known] = [engine.unreadable(id), engine.read(id)];
  if (known === null) return no(noSuchRun);
  if (unreadable !== null) {
    // The engine refuses it too, but first loads a dormant run, so that its gates are held.
    await engine.tell(id, event);
    return isRecorded(ports, id, event) ? ok(undefined) : no(`Nothing was done: ${unreadable}.`);
  }
  if (event.kind === "issueEdited" && applyIssueEdit(known, event) === known) return ok(undefined);
  if (!isCommand(event)) return await recordEvent(engine, known, event);
  const earlier = earlierDelivery(engine, ports, known, event);
  if (earlier) return earlier.refusal === null ? ok(earlier.understood) : no(earlier.refusal);
  const approval = event.kind === "approved" ? readPlanApproval(known, event) : null;
  const command = approval?.ok
    ? withLikelyReadings(known, withPlannedPackages(known, approval.value))
    : event;
  return await executeCommand(engine, known, command);
}

/** Whether an earlier delivery of a command is in a journal that cannot be folded. */
function isRecorded({ journal }: Ports, id: RunId, event: Event): boolean {
  if (!isCommand(event) || event.key === undefined) return false;
  const isSame = (one: Event) => one.kind === event.kind && one.key === event.key;
  try {
    return [...journal.read(id)].some((chunk) => chunk.some(isSame));
  } catch (error) {
    if (error instanceof OutsideError && error.lasting) return false;
    throw error;
  }
}

async function recordEvent(engine: Engine, run: Run, event: Event) {
  const told = await engine.tell(run.started.run, event);
  if (!told) return no("Nothing was done: the run is over.");
  return ok(isCommand(event) ? event.understood : undefined);
}

/** Searches every run of the issue: another may have started since the first delivery. */
function earlierDelivery(engine: Engine, { journal }: Ports, run: Run, event: CommandEvent) {
  const { repository, issue } = run.started;
  if (repository === null || event.key === undefined) return undefined;
  return journal
    .ofIssue(repository.id, issue.number)
    .flatMap((one) => engine.read(one.run) ?? [])
    .flatMap((one) => earlierOutcomeOf(one, event) ?? [])[0];
}

async function executeCommand(engine: Engine, run: Run, event: CommandEvent) {
  const reply = commandRefusalOf(run, event);
  if (reply === null) {
    return await recordEvent(
      engine,
      run,
      event.kind === "chosen" ? routeChoice(run, event) : event,
    );
  }
  const { at, by, key } = event;
  if (key !== undefined)
    await recordEvent(engine, run, { kind: "commandRefused", at, by, key, reply });
  return no(reply);
}

/** Newest first. */
const costsInReview = (open: readonly RunSnapshot[]): readonly CostRecord[] =>
  open.toSorted((a, b) => b.startedAt - a.startedAt).flatMap(({ cost }) => cost ?? []);

/** An open run that the engine does not work on: it is paused, unreadable, or just starting. */
function idleSnapshotOf(engine: Engine, { journal }: Ports, id: RunId): RunSnapshot | null {
  const stored = journal.snapshots?.read(id);
  const run = stored ? null : engine.read(id);
  return run ? takeSnapshot(run) : (stored ?? null);
}

function liveRun(run: RunSnapshot): LiveRun[] {
  const { id, repository, issue, base, branchStart, phase, isStalled, isCheck, completingPull } =
    run;
  if (repository === null) return [];
  const isWorking = ["briefing", "units", "closing", "checking"].includes(phase);
  const about = { id, repository, issue, base, branchStart, isWorking, isStalled };
  return [
    {
      ...about,
      ...(phase === "waiting" && { isWaiting: true }),
      ...(isCheck && { isCheck }),
      ...(completingPull !== null && { completingPull }),
    },
  ];
}

function standingOf({ phase, isInReview }: RunSnapshot): RunStanding["standing"] {
  if (phase === "done" || phase === "failed") return "over";
  if (phase === "stopped" || phase === "waiting") return phase;
  return isInReview ? "review" : "live";
}

const newsOf = (where: NewsAddress): NewsAddress | undefined =>
  (where.head ?? where.branch ?? where.pull) === undefined ? undefined : where;
