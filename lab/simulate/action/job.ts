// One simulated job: the real job loop, lease, journal store, feed and engine on a faulty machine.
import { runJob, type JobParts } from "../../../src/adapters/github/action/job.ts";
import { makeFeed } from "../../../src/adapters/github/action/read-commands-and-labels.ts";
import { jobTimes } from "../../../src/adapters/github/action/retry.ts";
import { makeChecks } from "../../../src/adapters/github/repository/ci-and-own-checks.ts";
import { defaultLabels, parsePayload } from "../../../src/adapters/github/webhook/payload.ts";
import { assert, type Sha } from "../../../src/core/kernel.ts";
import { issueOf, parseRunId } from "../../../src/core/run/names.ts";
import type { Agents } from "../../../src/engine/agents/agents.ts";
import type { Log } from "../../../src/engine/log.ts";
import { OutsideError, type Model, type Repository } from "../../../src/engine/ports.ts";
import { githubPace, openRuns } from "../../../src/service/runs.ts";
import { simulatedAgents } from "../agents.ts";
import { simulatedModel, simulatedSandbox, usualOdds } from "../craft.ts";
import { crewOf } from "../crew.ts";
import { hasEditors, wordingRuleOf } from "../editors.ts";
import type { plantExceptions } from "../exceptions.ts";
import { watchingFinalGates } from "../final-gate.ts";
import { overlookedReviews, type plantEvolveBugs } from "../interruptions.ts";
import { hasLongSamples, isOfEditor, lateTurn, reportingPurchases } from "../purchases.ts";
import type { Random } from "../random.ts";
import { simulatedRepository } from "../repository.ts";
import { passesLeft } from "../requests.ts";
import { notePassed, withFailingSteps } from "../series.ts";
import type { Archive } from "./archive.ts";
import { planted } from "./bugs.ts";
import { people, wording, type Issues } from "./issues.ts";
import { openMachine, type Machine } from "./machine.ts";
import type { Job } from "./runner.ts";
import { place, second, type Scene, type Trigger } from "./scene.ts";
import { simulatedThreads } from "./threads.ts";
import type { Watch } from "./watch.ts";
import { hasReviewBot } from "../inspections.ts";

export interface Surroundings {
  readonly scene: Scene;
  readonly issues: Issues;
  readonly archive: Archive;
  readonly watch: (machine: Machine) => Watch;
  readonly trigger: (trigger: Trigger) => void;
  readonly throwing: ReturnType<typeof plantExceptions> | null;
  readonly evolveOf: ReturnType<typeof plantEvolveBugs> | null;
  readonly startCi: (head: Sha) => void;
}

interface Own extends Omit<Surroundings, "watch"> {
  readonly chance: Random;
  readonly machine: Machine;
  readonly watch: Watch;
  readonly exposed: () => void;
}

const identity = { appId: 15_368, login: "github-actions[bot]" };
/** From SIGINT to SIGTERM. */
const cancelMsMax = 7500;

export function startJob(
  around: Surroundings,
  event: Trigger,
  number: number,
  exposed: () => void,
) {
  const { scene, archive } = around;
  const { time, flag } = scene;
  const chance = scene.chance.fork(`job/${number}`);
  const machine = openMachine(scene, chance.fork("machine"), exposed);
  const own = { ...around, chance, machine, watch: around.watch(machine), exposed };
  const startedAt = time.now();
  const cancelled = new AbortController();
  const parts: JobParts = {
    ref: archive.client(machine.read, machine.push),
    repository: place.repository.id,
    job: `${number}`,
    identity,
    clock: machine.clock,
    log: logOf(scene, number),
    times: jobTimes,
    cancelled: cancelled.signal,
    labels: defaultLabels,
    deadline: machine.clock.now() + scene.weather.jobMs,
    connect: connector(own, event),
    open: opener(own),
    dispatch: () =>
      machine.read(() => around.trigger({ name: "repository_dispatch", payload: {} })),
  };
  let ending: string | null = null;
  const ended = runJob(planted(scene.bug, parts)).catch((error: unknown) => {
    if (!(error instanceof OutsideError)) flag(`a job crashed: ${String(error)}`);
    return "failed";
  });
  parts.log.info({ event: event.name }, "job started");
  const job: Job = {
    ended: ended.then((how) => (ending = how)),
    kill() {
      parts.log.info({ ending: ending ?? "killed" }, "job ended");
      machine.kill();
      if (ending === null) scene.crashedAt.push(time.now());
      if (ending === "idle" && around.evolveOf) checkGates(around, startedAt);
      own.watch.ended(["idle", "continued", "cancelled"].includes(ending ?? ""));
    },
    cancel() {
      const at = time.now();
      cancelled.abort();
      machine.clock.at(machine.clock.now() + cancelMsMax, () => {
        if (machine.hinderedAt() < at - cancelMsMax) flag("a cancelled job did not end in time");
      });
    },
    freeze: (ms) => machine.freeze(ms),
  };
  return job;
}

/** A job that ends by itself has seen every earlier review, and leaves no pass over a request. */
function checkGates({ scene, archive }: Surroundings, startedAt: number): void {
  const { github, problems, weather, flag } = scene;
  const runs = [...problems.keys(), ...github.issues.map(({ number }) => number)].flatMap(
    archive.on,
  );
  for (const { id, pull, at } of overlookedReviews(github, runs))
    if (at < startedAt - weather.lagMs) flag(`the review ${id} of #${pull} was not read by a job`);
  for (const run of runs)
    passesLeft(run, () => archive.events(run.started.run), github, Infinity).forEach(flag);
}

function connector(own: Own, { name, payload }: Trigger): JobParts["connect"] {
  const { scene, machine, watch } = own;
  const chance = own.chance.fork("api");
  const write = async <T>(request: () => Promise<T>): Promise<T> => {
    watch.writes();
    // Slow, but within the timeout of a request.
    if (chance.chance(0.02)) await scene.sleep(chance.between(second, 15 * second));
    const answer = request();
    void answer.then(own.exposed, () => undefined);
    return await answer.finally(watch.writes);
  };
  const isClosed = (issue: number): boolean =>
    scene.github.issues.some(
      ({ number, part }) => number === issue && part && part.closedAt <= scene.time.now(),
    );
  const event = { name, payload: parsePayload(payload) };
  const here = {
    ...place,
    repository: { ...place.repository, installation: Number(scene.hasApp) },
  };
  const watched = (repository: Repository): Repository =>
    watchingFinalGates(watch.caused(repository), scene, (id) => {
      const run = own.archive.on(issueOf(id)).find(({ started }) => started.run === id);
      return run ? { run, events: own.archive.events(id) } : null;
    });
  return ({ lease }) => ({
    repository: watched(
      simulatedRepository({
        hub: scene.github,
        random: chance,
        faults: { api: 0.02, count: scene.count },
        bug: null,
        rule: wordingRuleOf(scene.seed),
        hasReviewBot: hasReviewBot(scene.seed),
        now: scene.time.now,
        sleep: scene.sleep,
        happened: ({ head }) => head && own.startCi(head),
        send: (isWrite, request) =>
          isWrite ? lease.fence(() => machine.receive(write(request))) : machine.receive(request()),
      }),
    ),
    place: here,
    hearsTicks: () => Promise.resolve(hasEditors(scene.seed)),
    api: () => own.issues.client(machine.read).api,
    ownChecks: () => makeChecks(own.issues.client(machine.read).api, 0),
    threads: () => simulatedThreads(own, (add) => lease.fence(() => machine.receive(write(add)))),
    feed: makeFeed({
      ...own.issues.client(machine.read),
      place: here,
      own: identity,
      labels: defaultLabels,
      event,
    }),
    permission: (_, { id }) =>
      machine.read(() => Object.values(people).find((one) => one.id === id)?.level ?? "none"),
    discussion: () => machine.read(() => []),
    recentChecks: () => machine.read(() => []),
    branches: () => machine.read(() => []),
    labeller: () => machine.read(() => null),
    issue: (_, id) =>
      machine.read(() => ({
        id,
        ...wording,
        updatedAt: 0,
        state: isClosed(id) ? "closed" : "open",
        labels: [defaultLabels.plan],
      })),
    sweep: () => Promise.resolve(),
    createLabels: () => Promise.resolve(),
    followRename: () => Promise.resolve(),
  });
}

function opener({ scene, machine, watch, chance, exposed, ...faulty }: Own): JobParts["open"] {
  const think = (ms: number): Promise<void> => machine.sleep(5 * ms);
  const inner = simulatedModel(`${scene.seed}/${chance()}`, usualOdds, think, scene.count);
  const test = (ms: number): Promise<void> => machine.sleep(5 * ms).then(watch.works);
  const sandbox = withFailingSteps(
    simulatedSandbox(chance.fork("sandbox"), test, scene, (tree) => notePassed(scene, tree)),
  );
  const agents = crewOf(agentsOf(scene), scene, (ms) => machine.sleep(ms));
  return ({ guarded, ...given }) => {
    watch.works();
    const model: Model = {
      ...inner,
      sample(prompt, draw, ended) {
        const id = parseRunId(prompt.user.split(" ")[0] ?? "");
        const run = id && opened.engine.read(id);
        assert(run !== null, "a simulated prompt names its run");
        watch.calls(run, inner.costMax(prompt, draw));
        return abortable(inner.sample(prompt, draw), ended);
      },
    };
    const own = scene.purchases.ofProcess();
    const around = faulty.throwing?.(own.threw);
    const bugs = { around, evolve: faulty.evolveOf?.() };
    const opened = openRuns({
      ports: { ...given, clock: machine.clock, model: guarded(model), sandbox, ...bugs },
      agents: reportingPurchases(agents, (one) => {
        own.add(one);
        watch.bought(one);
        if (one.turn >= lateTurn || isOfEditor(one))
          machine.clock.at(machine.clock.now() + 1, exposed);
      }),
      log: scene.log,
      pace: githubPace,
      models: ["simulated"],
      seed: `seed-${scene.seed}`,
      watch: watch.recorded,
    });
    return opened;
  };
}

const abortable = (sample: ReturnType<Model["sample"]>, ended?: AbortSignal): typeof sample =>
  new Promise((resolve) => {
    const abort = (): void => resolve({ kind: "failed", because: "aborted", retryAfterMs: null });
    ended?.addEventListener("abort", abort);
    void sample.then(resolve).finally(() => ended?.removeEventListener("abort", abort));
  });

/** Each issue has agents for its own problem, whose prompts begin with the run's id. */
function agentsOf({ problems, seed }: Scene): Agents {
  const of = ({ run: { started } }: Parameters<Agents["sample"]>[1]): Agents => {
    const problem = problems.get(issueOf(started.parent?.run ?? started.run));
    return simulatedAgents(problem ?? { plan: { units: [] } }, hasLongSamples(seed));
  };
  return {
    ...simulatedAgents({ plan: { units: [] } }),
    sample: (action, at, call) =>
      of(at).sample(action, at, (prompt) =>
        call({ ...prompt, user: `${at.run.started.run} ${prompt.user}` }),
      ),
    observe: (action, at) => of(at).observe(action, at),
  };
}

function logOf({ log }: Scene, job: number): Log {
  const at =
    (level: keyof Log): Log["info"] =>
    (fields, message) =>
      log[level]({ job, ...fields }, message);
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}
