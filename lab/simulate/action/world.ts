// One simulated repository from one seed, in which the Action works on up to three issues.
import type { Sha } from "../../../src/core/kernel.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import { isOver } from "../../../src/core/run/state.ts";
import type { Log } from "../../../src/engine/log.ts";
import { fileBacklog, hasBacklog } from "../backlog.ts";
import { coverageOf, type WorldCoverage } from "../coverage.ts";
import { passesCi } from "../craft.ts";
import { hasEditors, startEditors, withDecision } from "../editors.ts";
import { flakesOf } from "../empty-commits.ts";
import { exceptions, plantExceptions } from "../exceptions.ts";
import { hub } from "../hub.ts";
import { interruptions, plantEvolveBugs } from "../interruptions.ts";
import { configuredTree, isUsualIssue, randomProblem } from "../plans.ts";
import { openPurchases } from "../purchases.ts";
import { random } from "../random.ts";
import { schedule } from "../schedule.ts";
import { openArchive } from "./archive.ts";
import { blockedUntil, openIssues } from "./issues.ts";
import { startJob, type Surroundings } from "./job.ts";
import { repliesTo, startPeople } from "./people.ts";
import { openRunner } from "./runner.ts";
import { minute, randomWeather, second, startMs, type ActionBug, type Scene } from "./scene.ts";
import { verdict } from "./verdict.ts";
import { openWatch } from "./watch.ts";

interface ActionResult extends WorldCoverage {
  readonly seed: number;
  readonly violations: readonly string[];
  readonly issues: number;
  readonly jobs: number;
  readonly commands: number;
  /** How often each fault happened, and how jobs ended. */
  readonly faults: Readonly<Record<string, number>>;
  readonly virtualMinutes: number;
}

/** Where all events are dropped, each step waits six hours for the schedule. */
const limitMs = 30 * 24 * 60 * minute;
const jobsMax = 400;
const silent: Log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** Deterministic in (seed, bug). */
export async function simulateAction(
  seed: number,
  bug: ActionBug | null,
  log: Log = silent,
): Promise<ActionResult> {
  const { scene, faults, flagged } = sceneOf(seed, bug, log);
  const { time, problems } = scene;
  const plan = hasBacklog(seed) && problems.get(7)?.plan;
  if (plan) fileBacklog(scene.github, plan, scene.chance.fork("backlog"), startMs);
  const [issues, archive] = [openIssues(scene), openArchive(scene)];
  const runner = openRunner(scene, (...job) => startJob(around, ...job));
  const { trigger } = runner;
  const watch = openWatch(scene, archive, issues);
  const startCi = ciOf(scene, () => trigger({ name: "workflow_run", payload: {} }));
  const throwing = bug === exceptions ? plantExceptions(scene) : null;
  const nextJob = (): void => trigger({ name: "schedule", payload: {} });
  const evolveOf = bug === interruptions ? plantEvolveBugs(scene, nextJob) : null;
  const faulty = { throwing, evolveOf };
  const around: Surroundings = { scene, issues, archive, watch, trigger, startCi, ...faulty };
  const arePeopleDone = startPeople(scene, { ...around, crash: runner.crash });
  const areEditorsDone = startEditors(
    scene,
    () => archive.on(7),
    (payload) => trigger({ name: "pull_request", payload }),
  );
  if (blockedUntil(seed) > 0) {
    time.at(blockedUntil(seed), () => {
      if (archive.on(7).some(({ started }) => started.wait)) scene.count("blocked issue");
      if (archive.on(7).some(({ spend }) => spend.reserved > 0))
        scene.flag("a blocked issue spent");
      trigger({ name: "schedule", payload: {} });
    });
  }
  const hasLeftovers = throwing ? scheduleLeftovers(scene, around) : () => false;
  const isDone = (): boolean =>
    runner.isQuiet() &&
    arePeopleDone() &&
    areEditorsDone() &&
    [...problems.keys()].every((issue) => archive.on(issue).slice(0, 1).some(isOver)) &&
    issues.commands.every(
      (one) =>
        one.by.level === "read" || one.reactions.has("+1") || repliesTo(scene, one).length > 0,
    ) &&
    !hasLeftovers();
  await time.run(() => runner.jobs() >= jobsMax || isDone(), limitMs);
  if (archive.on(7)[0]?.started.backlog) scene.count("backlog");
  if (archive.on(7)[0]?.started.followsUp) scene.count("follow-up");
  const runs = [...problems.keys(), ...scene.github.issues.map((one) => one.number)].flatMap(
    archive.on,
  );
  return {
    seed,
    violations: [...flagged, ...verdict(scene, archive, issues)],
    ...coverageOf(
      scene.github,
      runs.flatMap(({ started }) => archive.events(started.run)),
      scene.crashedAt,
    ),
    issues: problems.size,
    jobs: runner.jobs(),
    commands: issues.commands.length,
    faults,
    virtualMinutes: Math.round((time.now() - startMs) / minute),
  };
}

/**
 * Nobody retries a run that is over, so what a bug has left undone waits for a scheduled job.
 * @returns whether something does.
 */
function scheduleLeftovers({ time, problems, github }: Scene, { archive, trigger }: Surroundings) {
  const hasLeftovers = (): boolean =>
    [...problems.keys(), ...github.issues.map(({ number }) => number)]
      .flatMap(archive.on)
      .filter(isOver)
      .some((run) => allDueActions(run).some(({ key }) => run.retries.get(key)?.isBug));
  const look = (): void => {
    if (hasLeftovers()) trigger({ name: "schedule", payload: {} });
    time.at(time.now() + 6 * 60 * minute, look);
  };
  look();
  return hasLeftovers;
}

function sceneOf(seed: number, bug: ActionBug | null, log: Log) {
  const chance = random(`action/${seed}`);
  const weather = randomWeather(chance.fork("weather"), bug === interruptions);
  const [time, github] = [schedule(startMs), hub(weather.lagMs)];
  const base = github.commit(configuredTree(), [], "person");
  github.move("main", null, base, startMs - minute, "person");
  const numbers =
    chance.chance(0.7) || hasEditors(seed) ? [7] : [7, 8, 9].slice(0, chance.between(2, 3));
  const sizeOf = (issue: number): readonly [number, number] =>
    hasBacklog(seed) && issue === 7 ? [3, 6] : isUsualIssue(seed) ? [1, 1] : [2, 3];
  const faults: Record<string, number> = {};
  const count = (kind: string): void => void (faults[kind] = (faults[kind] ?? 0) + 1);
  const flagged = new Set<string>();
  const timed =
    (level: keyof Log): Log["info"] =>
    (fields, message) =>
      log[level]({ second: (time.now() - startMs) / second, ...fields }, message);
  const scene: Scene = {
    seed,
    bug,
    weather,
    chance,
    time,
    github,
    base,
    problems: new Map(
      numbers.map((n) => [
        n,
        withDecision(seed, randomProblem(chance.fork(`plan/${n}`), ...sizeOf(n))),
      ]),
    ),
    hasApp: chance.fork("token").chance(0.4),
    crashedAt: [],
    verified: new Set(),
    testedSteps: new Set(),
    log: { debug: timed("debug"), info: timed("info"), warn: timed("warn"), error: timed("error") },
    count,
    purchases: openPurchases(count),
    flag(what) {
      if (!flagged.has(what)) scene.log.error({ what }, "violation");
      flagged.add(what);
    },
    sleep: (ms) => new Promise((resolve) => time.at(time.now() + ms, resolve)),
  };
  return { scene, faults, flagged };
}

function ciOf({ time, github, ...scene }: Scene, ended: () => void): (head: Sha) => void {
  const chance = scene.chance.fork("ci");
  const flakes = flakesOf(scene.seed, chance.fork("flakes"));
  return (head) =>
    time.at(time.now() + chance.between(5 * second, 8 * minute), () => {
      const tree = github.commits.get(head)?.tree;
      const isFlaky = flakes();
      if (isFlaky) scene.count("ci flaked");
      github.ci.set(head, {
        at: time.now(),
        green: !isFlaky && tree !== undefined && passesCi(tree),
      });
      ended();
    });
}
