// What happens to a simulated world from outside: webhooks, CI, people, crashes, sweeps.
import type { Sha } from "../../src/core/kernel.ts";
import { branchOf } from "../../src/core/pull-request/record.ts";
import type { CommandEvent, Event } from "../../src/core/run/event.ts";
import { blockedUnits } from "../../src/core/run/next.ts";
import { questionOf } from "../../src/core/run/question.ts";
import { isOver, type Run } from "../../src/core/run/state.ts";
import { hasManualCommits } from "../../src/core/run/unit/state.ts";
import type { Engine } from "../../src/engine/interface.ts";
import type { Log } from "../../src/engine/log.ts";
import { passesCi } from "./craft.ts";
import { undelivered } from "./delivery.ts";
import { hasEditors } from "./editors.ts";
import { startRewording } from "./empty-commits.ts";
import { approve, standsAt, type Hub } from "./hub.ts";
import { letsPass, type Bars } from "./measures.ts";
import { messageOf, messageTexts } from "./messages.ts";
import { choiceOf, overrulingOf } from "./overruling.ts";
import type { Problem } from "./plans.ts";
import type { Purchases } from "./purchases.ts";
import type { Random } from "./random.ts";
import type { Bug } from "./repository.ts";
import { startRequester, type Command } from "./requester.ts";
import { hasFailingPush, pushFix, reviewer } from "./reviewer.ts";
import type { Schedule } from "./schedule.ts";
import type { PassedTrees } from "./series.ts";

export const minute = 60_000;
export const actor = { id: 1, login: "maintainer" };

export interface Scene extends PassedTrees {
  readonly seed: number;
  readonly bug: Bug | null;
  readonly chance: Random;
  readonly time: Schedule;
  readonly github: Hub;
  readonly problem: Problem;
  readonly base: Sha;
  readonly bars: Bars;
  readonly purchases: Purchases;
  readonly log: Log;
  readonly crashedAt: number[];
  /** Whether the next run of CI fails by chance, beyond the few that do so in every world. */
  flakes(): boolean;
  count(kind: string): void;
  /** Records a violation. */
  flag(what: string): void;
}

export interface Life {
  over(): boolean;
  run(): Run | null;
  /** The labelled run and its child runs. */
  runs(): readonly Run[];
  /** The runs on one issue, newest first. */
  on(issue: number): readonly Run[];
  events(run: Run): readonly Event[];
  crashes(): number;
  crash(): void;
  label(delivery: number): void;
  /** As its handler passes it on, so the run may refuse it. */
  command(run: Run, event: CommandEvent): void;
  edited(payload: object): void;
  reviewed(pull: number): void;
  wake(): void;
  engine(): Engine | null;
}

/** A webhook: lost, doubled or late; order is whatever the delays make of it. */
export function deliver(scene: Scene, effect: (delivery: number) => void): void {
  const { chance, time, count } = scene;
  if (chance.chance(0.15)) return count("webhook lost");
  const times = chance.chance(0.15) ? 2 : 1;
  if (times === 2) count("webhook doubled");
  for (let i = 0; i < times; i += 1) {
    const late = chance.chance(0.1);
    if (late) count("webhook late");
    const delay = late ? chance.between(minute, 10 * minute) : chance.between(50, 3000);
    if (!late && delay > 1500) count("webhook reordered");
    time.at(time.now() + delay, () => effect(i));
  }
}

export function startCi(scene: Scene, head: Sha, life: Life): void {
  const { time, chance, github } = scene;
  time.at(time.now() + chance.between(5000, 40_000), () => {
    const tree = github.commits.get(head)?.tree;
    const flaky = chance.chance(0.01) || scene.flakes();
    if (flaky) scene.count("ci flaked");
    github.ci.set(head, {
      at: time.now(),
      green: !flaky && tree !== undefined && passesCi(tree),
    });
    life.wake();
    const pull = github.pulls.find(({ branch }) => standsAt(github, branch) === head);
    if (pull && chance.chance(0.4)) meddle(scene, pull.number, life, 3500);
  });
}

/** Crashes, people and sweeps: whatever comes from outside on a schedule of its own. */
export function disturb(scene: Scene, life: Life): void {
  const { time, chance, bug, github } = scene;
  deliver(scene, (delivery) => life.label(delivery));
  const every = (ms: () => number, what: () => void): void => {
    time.at(time.now() + ms(), () => {
      what();
      every(ms, what);
    });
  };
  every(
    () => chance.between(20_000, 8 * minute),
    () => chance.chance(0.7) && life.crash(),
  );
  if (bug !== "no sweep")
    every(
      () => 5 * minute,
      () => life.run() === null && life.label(0),
    );
  const passes = chance.fork("passes");
  every(
    () => 7 * minute,
    () => helpOut(life, scene, passes),
  );
  const review = reviewer(scene, chance.fork("reviewer"), {
    pushed: (head) => startCi(scene, head, life),
    request: (run, text) => comment(life, run, time.now(), { verb: "fix", text }),
  });
  startRequester(scene, chance.fork("requester"), {
    runs: () => life.runs(),
    command: (run, command) => comment(life, run, time.now(), command),
    reviewed: (pull) => life.reviewed(pull),
    rerunCi: (head) => startCi(scene, head, life),
  });
  startRewording(scene, chance.fork("rewording"), (head) => startCi(scene, head, life));
  every(
    () => 3 * minute,
    () => review(life.on(7).slice(0, 1)) && life.wake(),
  );
  const answers = chance.fork("answers");
  if (answers.chance(0.7) && !hasEditors(scene.seed) && !hasFailingPush(scene.seed))
    every(
      () => answers.between(10_000, 2 * minute),
      () => overrule(life, scene, answers),
    );
  if (!hasFailingPush(scene.seed)) talk(life, scene, chance.fork("messages"));
  const stops = chance.fork("stops");
  if (scene.problem.inner || stops.chance(0.3))
    every(
      () => stops.between(minute, 20 * minute),
      () => stops.chance(0.5) && stop(life, scene),
    );
  every(
    () => chance.between(minute, 20 * minute),
    () => {
      const open = github.pulls.filter((p) => p.state === "open");
      const pull = open[chance.between(0, Math.max(0, open.length - 1))];
      if (!pull) return;
      if (pull.changesRequestedBy.length > 0) pull.changesRequestedBy = [];
      else if (chance.chance(0.3)) {
        scene.count("changes requested");
        pull.changesRequestedBy = ["reviewer"];
        time.at(time.now() + 12 * minute, () => (pull.changesRequestedBy = []));
      }
    },
  );
}

/** Records a command as its handler would. */
function comment(life: Life, run: Run, at: number, { verb, text = "", pull }: Command): void {
  const sent = { at, by: actor, key: `${verb} ${at}` };
  const about = { text, ...(pull && { pull }) };
  const events = {
    fix: { kind: "fixRequested", ...sent, ...about },
    choose: choiceOf(run, at, { key: sent.key, ...about }),
    retry: { kind: "retried", ...sent },
    stop: { kind: "stopped", ...sent },
  } as const;
  if (events[verb]) life.command(run, events[verb]);
}

/** Now and then a person pushes onto a unit's branch, soon after it was proposed or CI reported. */
export function meddle(scene: Scene, number: number, life: Life, withinMs = minute): void {
  const { chance, time, github } = scene;
  if (!chance.chance(0.08)) return;
  time.at(time.now() + chance.between(0, withinMs), () => {
    const pull = github.pulls.find((p) => p.number === number);
    const ofUnit = pull?.base !== "main" || life.run()?.final.isOfOnlyUnit;
    if (pull?.state === "open" && ofUnit) pushByPerson(scene, pull.branch, life);
  });
}

/** A person who stops a run, its child run with it. */
function stop(life: Life, scene: Scene): void {
  const run = life.run();
  if (run === null || run.phase.kind === "stopped" || isOver(run)) return;
  scene.count("person stopped");
  const stopped = { kind: "stopped", at: scene.time.now(), by: actor } as const;
  void life.engine()?.tell(run.started.run, stopped);
}

/** A person who answers questions, approves flagged units, and retries whatever else waits. */
function helpOut(life: Life, scene: Scene, chance: Random): void {
  for (const run of life.runs()) {
    for (const one of undelivered(run, life.events(run), scene.github)) scene.flag(one);
    if (run.phase.kind === "approval") {
      scene.count("plan approved");
      life.command(run, { kind: "approved", at: scene.time.now(), by: actor });
    }
    approveUnits(run, scene);
    fixManual(run, life, scene);
    if (questionOf(run) !== null && chance.chance(0.9)) {
      choose(run, life, scene, chance);
      continue;
    }
    const stopped = run.phase.kind === "stopped" && run.started.parent === undefined;
    if (!stopped && run.phase.kind !== "blocked" && blockedUnits(run).length === 0) continue;
    const passes = letsPass(run, scene.github, scene.bars, chance);
    scene.count(passes ? "person let pass" : "person retried");
    const kind = passes ? "approved" : "retried";
    void life.engine()?.tell(run.started.run, { kind, at: scene.time.now(), by: actor });
  }
}

function approveUnits(run: Run, scene: Scene): void {
  for (const state of run.units) {
    const pull = scene.github.pulls.find(({ number }) => number === state.pull);
    if (pull?.state !== "open" || state.gatePosted?.conclusion !== "action_required") continue;
    scene.count("person approved");
    approve(pull, scene.time.now());
  }
}

/** A letter or words. The comment may arrive again when the next question is open already. */
function choose(run: Run, life: Life, scene: Scene, chance: Random): void {
  const { time } = scene;
  const id = run.started.run;
  const comment = {
    by: actor,
    key: `${time.now()}`,
    text: chance.chance(0.7) ? "A" : "Say right.",
  } as const;
  const tell = (): void => {
    const unit = questionOf(life.engine()?.read(id) ?? run)?.unit ?? null;
    void life.engine()?.tell(id, { kind: "chosen", at: time.now(), unit, ...comment });
  };
  scene.count("person chose");
  tell();
  if (!chance.chance(0.4)) return;
  scene.count("choice doubled");
  time.at(time.now() + chance.between(0, 5 * minute), tell);
}

/** A person who writes in their own words. Each comment arrives twice. */
function talk(life: Life, { time, count }: Scene, chance: Random): void {
  for (const text of messageTexts.filter(() => chance.chance(0.2))) {
    const tell = (): void => {
      const run = life.run();
      if (!run) return;
      count("person wrote");
      void life.engine()?.tell(run.started.run, messageOf(run, text, time.now()));
    };
    const at = time.now() + chance.between(0, 10 * minute);
    time.at(at, tell);
    time.at(at + chance.between(0, minute), tell);
  }
}

/** A person who overrules the first decision of a pull request. The comment may arrive twice. */
function overrule(life: Life, { time, count }: Scene, chance: Random): void {
  const run = life.run();
  const event = run && overrulingOf(run, time.now());
  if (!run || !event) return;
  const tell = (): void => void life.engine()?.tell(run.started.run, { ...event, at: time.now() });
  count("person overruled");
  tell();
  if (chance.chance(0.4)) time.at(time.now() + chance.between(0, 5 * minute), tell);
}

function pushByPerson(scene: Scene, branch: string, life: Life): void {
  const head = pushFix(scene, branch);
  if (head) startCi(scene, head, life);
}

/** A person pushes again where CI failed on manual commits. */
function fixManual(run: Run, life: Life, scene: Scene): void {
  run.units.forEach((state, i) => {
    const red = state.phase.kind === "blocked" && state.phase.cause.startsWith("CI was red");
    if (red && hasManualCommits(state)) pushByPerson(scene, branchOf(run, i), life);
  });
  if (run.phase.kind === "blocked" && run.final.problem) pushByPerson(scene, run.branch.name, life);
}
