// A small run on a simulated GitHub in virtual time, whose process dies at a chosen call of a port.
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { simulatedModel, simulatedSandbox, type Odds } from "../../lab/simulate/craft.ts";
import { hub, standsAt, type Hub } from "../../lab/simulate/hub.ts";
import { memoryJournal, type MemoryJournal } from "../../lab/simulate/journal.ts";
import { unit, type Problem } from "../../lab/simulate/plans.ts";
import { random } from "../../lab/simulate/random.ts";
import { simulatedRepository } from "../../lab/simulate/repository.ts";
import { schedule, type Schedule } from "../../lab/simulate/schedule.ts";
import { childrenIn, violations } from "../../lab/simulate/violations.ts";
import type { Observer } from "../../src/adapters/monitoring/observer.ts";
import { defaultConfig, type Config } from "../../src/core/config/settings.ts";
import type { Sha } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { runBranch } from "../../src/core/run/names.ts";
import type { Started } from "../../src/core/run/started.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { openEngine } from "../../src/engine/engine.ts";
import type { Engine } from "../../src/engine/interface.ts";
import type { Around, Log } from "../../src/engine/log.ts";
import type { Clock, Journal, Model, Ports, Repository } from "../../src/engine/ports.ts";
import type { DayStore } from "../../src/engine/stores.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { planOf, startedWith } from "../core/run/facts.ts";
import { countedRepository } from "./counted.ts";

export const minute = 60_000;
export const twoUnits = planOf(unit("u1"), unit("u2", ["u1"]));
const allRight: Odds = { wrong: 0, hidden: 0, spoiled: 0, failed: 0 };

export interface Play extends Partial<Problem> {
  /** Real work that virtual time waits for. */
  readonly busy?: () => Promise<unknown> | null;
  /** Whether the process dies around the n-th call of a port, counted from 1. */
  readonly dies?: (call: number) => "before" | "after" | null;
  readonly base?: Tree;
  readonly odds?: Odds;
  readonly config?: Partial<Config>;
  readonly days?: DayStore;
  readonly loadedMax?: number;
  /** The next process takes the runs over as a job of the Action does. */
  readonly adopts?: boolean;
  /** Stands between the engine and the journal, the model, the sandbox, the clock, GitHub. */
  readonly journal?: (journal: MemoryJournal) => Journal;
  readonly model?: (model: Model) => Model;
  readonly sandbox?: (sandbox: Sandbox) => Sandbox;
  readonly clock?: (clock: Clock) => Clock;
  readonly repository?: (repository: Repository) => Repository;
  readonly agents?: (agents: Agents) => Agents;
  readonly terms?: Partial<Omit<Started, "config" | "base" | "pace">>;
  /** Whether CI is green in its n-th run on a branch, counted from 1; always when absent. */
  readonly green?: (branch: string, n: number) => boolean;
  /** Appends become durable by themselves so long after; only by a flush when absent. */
  readonly commitMs?: number;
  readonly watch?: (event: Event, run: Run) => void;
  readonly around?: Around;
  readonly evolve?: Ports["evolve"];
  /** Is asked once for each process. */
  readonly observer?: () => Observer;
}

export interface Stage {
  readonly time: Schedule;
  readonly github: Hub;
  readonly journal: MemoryJournal;
  readonly started: Started;
  /** Every call of a port, in order. */
  readonly calls: readonly string[];
  readonly logged: readonly string[];
  deaths(): number;
  engine(): Engine;
  /** The process ends now; the next one begins a second later. */
  die(): void;
  run(): Run;
  /** The newest run on an issue that a parent opened. */
  child(issue: number): Run | null;
  /** Goes on until the run is over, or for so many virtual milliseconds. */
  play(ms?: number): Promise<void>;
  /** What GitHub and the journal say in the end, without anything that depends on when. */
  summary(): Summary;
  violations(): readonly string[];
}

export interface Summary {
  readonly phase: Run["phase"];
  readonly merged: number;
  /** Branch, base and state of each pull request, in the order of their numbers. */
  readonly pulls: readonly (readonly string[])[];
  /** Path and content of each file on the run branch. */
  readonly files: readonly (readonly [string, unknown])[];
  readonly comments: number;
}

const never = new Promise<never>(() => {});

export function stage(play: Play = {}): Stage {
  const time = schedule(1_700_000_000_000, play.busy);
  const github = hub(2000);
  const plan = play.plan ?? twoUnits;
  const base = github.commit(play.base ?? new Map(), [], "person");
  github.move("main", null, base, time.now() - minute, "person");
  const journal = memoryJournal(() => sleep(self(), 2));
  const verified = new Set<string>();
  const calls: string[] = [];
  const logged: string[] = [];
  const ciRuns = new Map<string, number>();
  const started = startedFor(play, base, time.now());
  let life = { alive: true };
  let deaths = 0;
  let engine = born();
  const self = (): { alive: boolean } => life;

  function sleep(one: { alive: boolean }, ms: number): Promise<void> {
    return new Promise((resolve) => time.at(time.now() + ms, () => one.alive && resolve()));
  }

  function die(): void {
    life.alive = false;
    deaths += 1;
    journal.crash();
    time.at(time.now() + 1000, () => {
      engine = born();
      if (play.adopts) engine.adopt();
      begin();
    });
  }

  function born(): Engine {
    life = { alive: true };
    const observer = play.observer?.();
    const usual = {
      ...simulatedAgents({ ...play, plan }),
      models: started.models.map((m) => m.name),
    };
    const agents = play.agents?.(usual) ?? usual;
    const ports = observer?.ports(portsOf(life), agents.models) ?? portsOf(life);
    return openEngine(ports, agents, logInto(logged), observer?.watch ?? play.watch);
  }

  /** A start that was lost with the process is delivered again. */
  function begin(): void {
    engine.resume();
    if (journal.all().length === 0) engine.start(started).catch(() => {});
  }

  /** Counts the call; when it is its turn, the process dies around it. */
  function called<T>(one: { alive: boolean }, name: string, effect: () => Promise<T>): Promise<T> {
    if (!one.alive) return never;
    calls.push(name);
    const mine = play.dies?.(calls.length) ?? null;
    if (mine === "before") {
      die();
      return never;
    }
    if (mine === null) return effect();
    const dead = (): Promise<never> => {
      if (one.alive) die();
      return never;
    };
    return effect().then(dead, dead);
  }

  function appending(one: { alive: boolean }, inner: Journal): Journal["append"] {
    return (run, seen, events) => {
      if (!one.alive) throw new Error("the process is dead");
      calls.push(`append ${events.map((e) => e.kind).join()}`);
      const mine = play.dies?.(calls.length) ?? null;
      if (mine === "before") {
        die();
        throw new Error("the process is dead");
      }
      const done = inner.append(run, seen, events);
      if (mine === "after") die();
      else if (play.commitMs !== undefined) {
        time.at(time.now() + play.commitMs, () => one.alive && void journal.flush());
      }
      return done;
    };
  }

  function runCi(head: Sha): void {
    const branch = github.history.findLast((h) => h.kind === "ref" && h.to === head);
    const name = branch?.kind === "ref" ? branch.branch : "";
    const n = (ciRuns.get(name) ?? 0) + 1;
    ciRuns.set(name, n);
    const green = play.green?.(name, n) ?? true;
    time.at(time.now() + 5000, () => github.ci.set(head, { at: time.now(), green }));
  }

  function portsOf(one: { alive: boolean }): Ports {
    const chance = random("stage");
    const nap = (ms: number): Promise<void> => sleep(one, ms);
    const faults = { api: 0, count: () => {} };
    const inner = play.journal?.(journal) ?? journal;
    const model = simulatedModel("stage", play.odds ?? allRight, nap, () => {});
    const asked = play.model?.(model) ?? model;
    const passed = (tree: Parameters<typeof treeDigest>[0]): void =>
      void verified.add(treeDigest(tree));
    const boxed = simulatedSandbox(random("never out of slots"), nap, faults, passed);
    const sandbox = play.sandbox?.(boxed) ?? boxed;
    const wake = (): void => {
      if (one.alive) engine.wake();
    };
    const simulated = simulatedRepository({
      hub: github,
      random: chance.fork("api"),
      faults,
      bug: null,
      now: time.now,
      sleep: nap,
      happened: ({ head }) => {
        if (head) runCi(head);
        time.at(time.now() + 6000, () => engine.wake());
        wake();
      },
    });
    const repository = play.repository?.(simulated) ?? simulated;
    const at: Clock["at"] = (when, ring) => time.at(when, () => one.alive && ring());
    const clock = { now: time.now, at };
    return {
      ...(play.days ? { days: play.days } : {}),
      ...(play.loadedMax !== undefined && { loadedMax: play.loadedMax }),
      around: play.around,
      evolve: play.evolve,
      clock: play.clock?.(clock) ?? clock,
      journal: {
        ...inner,
        append: appending(one, inner),
        flush: () => called(one, "flush", () => inner.flush()),
      },
      model: {
        ...asked,
        sample: (...asking) => called(one, "sample", () => asked.sample(...asking)),
      },
      sandbox: { run: (job) => called(one, "sandbox", () => sandbox.run(job)) },
      repository: () => countedRepository(repository, (name, effect) => called(one, name, effect)),
    };
  }

  function childOn(issue: number): Run | null {
    const [id] = journal.ofIssue(1, issue);
    return id === undefined ? null : engine.read(id.run);
  }

  return {
    time,
    github,
    journal,
    started,
    calls,
    logged,
    deaths: () => deaths,
    engine: () => engine,
    die,
    run() {
      const run = engine.read(started.run);
      if (run === null) throw new Error("there is no run");
      return run;
    },
    child: childOn,
    async play(ms = 24 * 60 * minute) {
      if (journal.all().length === 0) begin();
      const over = (): boolean => journal.all().length > 0 && journal.live().length === 0;
      await time.run(over, time.now() - 1_700_000_000_000 + ms);
    },
    summary() {
      const { phase, merged, final, branch: line } = this.run();
      const pulls = github.pulls.map((p) => [p.branch, p.base, p.state]);
      const tip = standsAt(github, final.isOfOnlyUnit ? runBranch(started) : line.name);
      const tree = tip === null ? null : github.commits.get(tip)?.tree;
      const files = [...(tree ?? [])].map(([path, entry]) => [path, entry.content] as const);
      return { phase, merged, pulls, files, comments: github.comments.length };
    },
    violations() {
      const { phase, final, plan } = this.run();
      const single = final.isOfOnlyUnit;
      const finished = phase.kind === "done";
      const children = childrenIn(github, base, (n) =>
        journal.ofIssue(1, n).flatMap((one) => engine.read(one.run) ?? []),
      );
      return violations(
        github,
        [{ issue: 7, plan, base, finished, single }, ...children],
        verified,
      );
    },
  };
}

function startedFor(play: Play, base: Started["base"]["head"], at: number): Started {
  const usual = startedWith({ sandboxed: true });
  return {
    ...usual,
    ...play.terms,
    at,
    base: { branch: "main", head: base },
    config: { ...usual.config, test: "test", budget: defaultConfig.budget, ...play.config },
    pace: { quietMs: 15_000, pollMs: minute, publishMs: 10_000 },
  };
}

function logInto(lines: string[]): Log {
  const say = (_fields: unknown, message: string): void => void lines.push(message);
  return { debug: () => {}, info: say, warn: say, error: say };
}
