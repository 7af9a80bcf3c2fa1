// One simulated run from one seed, with faults injected into every port.
import type { TriggerContext } from "../../src/adapters/github/trigger/start.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { issueOf, type RunId } from "../../src/core/run/names.ts";
import type { Pace } from "../../src/core/run/started.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Engine } from "../../src/engine/interface.ts";
import type { Log } from "../../src/engine/log.ts";
import type { Journal, Ports } from "../../src/engine/ports.ts";
import { openRuns } from "../../src/service/runs.ts";
import { fullVote } from "../panels.ts";
import { openAcceptedWebhooks } from "./accepted-webhooks.ts";
import { simulatedAgents } from "./agents.ts";
import { fileBacklog, hasBacklog } from "./backlog.ts";
import { simulatedModel, simulatedSandbox, usualOdds } from "./craft.ts";
import { crewOf } from "./crew.ts";
import { startEditors, withDecision, wordingRuleOf } from "./editors.ts";
import { flakesOf } from "./empty-commits.ts";
import { exceptions, plantExceptions } from "./exceptions.ts";
import { watchingFinalGates } from "./final-gate.ts";
import { hub } from "./hub.ts";
import { deliverEdit, deliverLabel, triggerContext } from "./inbox.ts";
import { interruptions, plantEvolveBugs } from "./interruptions.ts";
import { memoryJournal } from "./journal.ts";
import { disturbLine } from "./line.ts";
import { asksForNumber, measures, measuring, serving, type Bars } from "./measures.ts";
import { outcomeOf, type Outcome } from "./outcome.ts";
import {
  actor,
  deliver,
  disturb,
  meddle,
  minute,
  startCi,
  type Life,
  type Scene,
} from "./outside.ts";
import { configuredTree, isUsualIssue, randomProblem } from "./plans.ts";
import {
  hasLongSamples,
  isOfEditor,
  lateTurn,
  openPurchases,
  reportingPurchases,
} from "./purchases.ts";
import { random } from "./random.ts";
import { simulatedRepository, type Bug } from "./repository.ts";
import { schedule } from "./schedule.ts";
import { notePassed, withFailingSteps } from "./series.ts";
import { hasReviewBot } from "./inspections.ts";

export interface WorldResult extends Outcome {
  readonly seed: number;
  readonly crashes: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly virtualMinutes: number;
}

/** Runs take about half an hour; one that is retried in vain for longer only costs time. */
const limitMs = 4 * 60 * minute;
const silent: Log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** Runs one issue through a faulty world. Deterministic in (seed, bug). */
export async function simulateWorld(
  seed: number,
  bug: Bug | null,
  log: Log = silent,
  ended?: (life: Life) => void,
): Promise<WorldResult> {
  const chance = random(`world/${seed}`);
  const time = schedule(1_700_000_000_000);
  const github = hub(bug === "no quiet time" ? 4000 : 2000);
  const faults: Record<string, number> = {};
  const count = (kind: string): void => void (faults[kind] = (faults[kind] ?? 0) + 1);
  const [least, most] = isUsualIssue(seed) && !hasBacklog(seed) ? [1, 1] : [5, 9];
  const drawn = withDecision(seed, randomProblem(chance.fork("plan"), least, most));
  const problem = asksForNumber(seed) ? { ...drawn, plan: serving(drawn.plan) } : drawn;
  for (const trouble of Object.values(problem.troubles ?? {})) count(`unit: ${trouble}`);
  const settings = {
    ...(seed % 3 === 0 && { vote: fullVote }),
    ...(asksForNumber(seed) && { measures }),
  };
  const base = github.commit(configuredTree(settings), [], "person");
  github.move("main", null, base, time.now() - minute, "person");
  const verified = new Set<string>();
  const bars: Bars = new Map();
  const flagged = new Set<string>();
  const flag = (what: string): void => void flagged.add(what);
  const found = { verified, testedSteps: new Set<string>(), flag };
  const flakes = flakesOf(seed, chance.fork("flakes"));
  const known = { base, flakes, ...found, bars, log, purchases: openPurchases(count) };
  const scene: Scene = { seed, bug, chance, time, github, count, problem, ...known, crashedAt: [] };
  const life = lives(scene);
  startLine(scene, life);
  disturb(scene, life);
  const areEditorsDone = startEditors(
    scene,
    () => life.on(7),
    (payload) => life.edited(payload),
  );
  await time.run(() => life.over() && areEditorsDone(), limitMs * (hasBacklog(seed) ? 3 : 1));
  ended?.(life);
  return {
    seed,
    crashes: life.crashes(),
    faults,
    ...outcomeOf(scene, life, [...flagged]),
    virtualMinutes: Math.round((time.now() - 1_700_000_000_000) / minute),
  };
}

/** The run of a part that is closed is stopped, if the webhook arrives. */
function startLine(scene: Scene, life: Life): void {
  const { seed, github, problem, chance, time } = scene;
  const said = () => ({ at: time.now(), by: actor });
  const closed = (issue: number): void =>
    deliver(scene, () => {
      const [run] = life.on(issue);
      const event = { kind: "stopped", ...said(), closesPulls: true } as const;
      if (run) void life.engine()?.tell(run.started.run, event);
    });
  const last =
    hasBacklog(seed) && fileBacklog(github, problem.plan, chance.fork("backlog"), time.now());
  if (last) time.at(last.at, () => closed(last.number));
  disturbLine(scene, chance.fork("line"), {
    on: (issue) => life.on(issue),
    command: (run, verb) =>
      life.command(run, { kind: verb === "stop" ? "stopped" : "retried", ...said() }),
    drop: (run, issue) =>
      life.command(run, { kind: "planEdited", ...said(), verb: "drop", units: [`u${issue}`] }),
    closed,
    crash: () => life.crash(),
  });
}

/** Incarnations of the process over one journal: each ends in a crash or with the run. */
function lives(scene: Scene): Life {
  const { time, chance, bug } = scene;
  const pause = (ms: number): Promise<void> =>
    new Promise((resolve) => time.at(time.now() + ms, resolve));
  const [disk, aim] = [chance.fork("disk"), chance.fork("aim")];
  let current: { alive: boolean; engine: Engine; context: TriggerContext } | null = null;
  let crashes = 0;
  const throwing = bug === exceptions ? plantExceptions(scene) : null;
  const isInterrupted = bug === interruptions;
  const evolveOf = isInterrupted ? plantEvolveBugs(scene, () => life.crash()) : null;
  const webhooks = isInterrupted ? openAcceptedWebhooks(scene, () => life) : null;
  const states = new WeakMap<readonly Event[], Run>();
  const journal = memoryJournal(() => (current ? pauseIn(current, disk.between(1, 5)) : pause(1)));

  function pauseIn(one: { alive: boolean }, ms: number): Promise<void> {
    return new Promise((resolve) => time.at(time.now() + ms, () => one.alive && resolve()));
  }

  function born(): void {
    const self = { alive: true };
    const own = scene.purchases.ofProcess();
    const usual = simulatedAgents(scene.problem, hasLongSamples(scene.seed));
    const crew = crewOf(usual, scene, (ms) => pauseIn(self, ms));
    const agents = reportingPurchases(crew, (one) => {
      own.add(one);
      // The tests of the steps and the push follow within seconds.
      if (isOfEditor(one) && aim.chance(0.3))
        void pauseIn(self, aim.between(0, 4000)).then(() => life.crash());
      if (one.turn < lateTurn || !aim.chance(0.02)) return;
      scene.count("crash in a long sample");
      void pauseIn(self, aim.between(0, 1000)).then(() => life.crash());
    });
    const ports = { ...portsOf(self), around: throwing?.(own.threw), evolve: evolveOf?.() };
    const { engine, runs } = openRuns({
      ports,
      agents,
      log: scene.log,
      pace: paceOf(bug),
      seed: `seed-${scene.seed}`,
      models: agents.models,
    });
    current = Object.assign(self, { engine, context: triggerContext(scene, ports, runs) });
    engine.resume();
    webhooks?.born(engine, runs, ports.clock);
  }

  function portsOf(self: { alive: boolean }): Ports {
    const sleep = (ms: number): Promise<void> => pauseIn(self, ms);
    const happened = (): void => life.wake();
    const faults = { api: 0.05, count: scene.count };
    const simulated = simulatedRepository({
      hub: scene.github,
      random: chance.fork(`api/${crashes}`),
      faults,
      bug,
      rule: wordingRuleOf(scene.seed),
      hasReviewBot: hasReviewBot(scene.seed),
      now: time.now,
      sleep,
      happened: (what) => {
        if (what.head) startCi(scene, what.head, life);
        if (what.pull) meddle(scene, what.pull, life);
        happened();
      },
    });
    const pull: typeof simulated.pull = (number) => {
      webhooks?.read(number);
      return simulated.pull(number);
    };
    const repository = watchingFinalGates({ ...simulated, pull }, scene, (id) => {
      const run = life.on(issueOf(id)).find(({ started }) => started.run === id);
      return run ? { run, events: life.events(run) } : null;
    });
    const sandbox = simulatedSandbox(chance.fork(`sandbox/${crashes}`), sleep, scene, (tree) =>
      notePassed(scene, tree),
    );
    return {
      clock: {
        now: time.now,
        at: (when, wake) => time.at(when, () => self.alive && wake()),
      },
      journal: committing(journal, bug, sleep),
      model: simulatedModel(String(scene.seed), usualOdds, sleep, scene.count),
      sandbox: measuring(withFailingSteps(sandbox), {
        bars: scene.bars,
        random: chance.fork(`measures/${crashes}`),
        deaf: bug === "deaf to a missed bar",
        closing: () => life.run()?.phase.kind === "closing",
        sleep,
        count: scene.count,
      }),
      repository: () => repository,
      // Every idle run leaves memory, as in an App with very many.
      ...(scene.seed % 10 === 9 && { loadedMax: 0 }),
    };
  }

  /** The engine folds a run that it has not loaded on every read, so each state is kept. */
  function read(id: RunId): Run | null {
    const chunks = [...journal.read(id)];
    const last = chunks.at(-1);
    if (!current || !last) return null;
    const run = states.get(last) ?? (evolveOf ? foldWithoutBugs(chunks) : current.engine.read(id));
    if (run) states.set(last, run);
    return run;
  }

  function foldWithoutBugs(chunks: readonly (readonly Event[])[]): Run | null {
    const known = chunks.findLastIndex((chunk) => states.has(chunk));
    const from = states.get(chunks[known] ?? []) ?? null;
    return chunks
      .slice(known + 1)
      .flat()
      .reduce(evolve, from);
  }

  const life: Life = {
    over: () => current !== null && journal.all().length > 0 && journal.live().length === 0,
    run: () => life.on(7)[0] ?? null,
    runs: () => [7, ...scene.github.issues.map((one) => one.number)].flatMap(life.on),
    on: (issue) => journal.ofIssue(1, issue).flatMap(({ run: id }) => read(id) ?? []),
    events: (run) => [...journal.read(run.started.run)].flat(),
    crashes: () => crashes,
    engine: () => current?.engine ?? null,
    crash() {
      if (!current) return;
      current.alive = false;
      current = null;
      webhooks?.died();
      crashes += 1;
      scene.crashedAt.push(time.now());
      scene.count("crash");
      journal.crash();
      time.at(time.now() + chance.between(1000, 30_000), born);
    },
    label(delivery) {
      if (!current) return scene.count("webhook while down");
      void deliverLabel(scene, current.context, delivery);
    },
    command: (run, event) =>
      webhooks
        ? webhooks.command(run, event)
        : void current?.context.runs.tell(run.started.run, event),
    reviewed: (pull) => (webhooks ? webhooks.review(pull) : life.wake()),
    edited: (payload) => deliverEdit(scene, payload, () => current?.context ?? null),
    wake() {
      deliver(scene, () => {
        if (!current) return scene.count("webhook while down");
        current.engine.wake();
      });
    },
  };
  born();
  return life;
}

/**
 * A real store commits every change by itself within 20 ms. This one does so only for a long
 * conversation and after 500 ms, so that crashes still find answers that were not flushed.
 */
function committing(journal: Journal, bug: Bug | null, sleep: (ms: number) => Promise<void>) {
  if (bug === "flush does nothing") return { ...journal, flush: async () => {} };
  const save: Journal["conversations"]["save"] = (run, key, json) => {
    if (bug === "no saved conversations") return;
    journal.conversations.save(run, key, json);
    const replies = JSON.parse(json ?? "[]") as readonly string[];
    if (replies.length > 3) void sleep(500).then(() => journal.flush());
  };
  return { ...journal, conversations: { ...journal.conversations, save } };
}

const paceOf = (bug: Bug | null): Pace => ({
  quietMs: bug === "no quiet time" ? 0 : 15_000,
  pollMs: bug === "no sweep" ? limitMs * 2 : minute,
  publishMs: 10_000,
});
