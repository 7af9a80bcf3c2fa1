// A tree of runs in virtual time: the real engine and agents, simulated ports, and crashes.
import { defaultConfig } from "../../src/core/config/settings.ts";
import { assert, type Sha } from "../../src/core/kernel.ts";
import type { Syntax } from "../../src/core/patch/syntax-port.ts";
import { runId } from "../../src/core/run/names.ts";
import { journalFormat, type Started } from "../../src/core/run/started.ts";
import type { Run } from "../../src/core/run/state.ts";
import { parsePath, type Tree } from "../../src/core/tree.ts";
import { strataOf } from "../../src/engine/agents/draws.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { openEngine } from "../../src/engine/engine.ts";
import type { Engine } from "../../src/engine/interface.ts";
import type { Log } from "../../src/engine/log.ts";
import type { Ports } from "../../src/engine/ports.ts";
import { publicFingerprint } from "../../src/engine/tree/digest.ts";
import { githubPace } from "../../src/service/runs.ts";
import { hub, type Hub } from "../simulate/hub.ts";
import { memoryJournal } from "../simulate/journal.ts";
import { random } from "../simulate/random.ts";
import { simulatedRepository } from "../simulate/repository.ts";
import { schedule, type Schedule } from "../simulate/schedule.ts";
import { codeOf, demand, outcomeOf, replyTo, testCommand, testOf, type Shape } from "./program.ts";

interface Setting extends Shape {
  readonly seed: number;
  /** One crash follows within 10 s of every so many merges. */
  readonly crashEvery: number;
  readonly story?: Story;
}

interface Surroundings {
  readonly github: Hub;
  readonly time: Schedule;
}

/** What people do before the run, after each merge, and once a final pull request is ready. */
export interface Story {
  begin(world: Surroundings): Partial<Started>;
  merged(world: Surroundings, merges: number): void;
  /** @param newest reads the newest run of the top issue. */
  proposed(world: Surroundings, run: Run, newest: () => Run): void;
}

const startMs = 1_700_000_000_000;
const stalledMs = 3 * 3_600_000;
const turns = { due: () => false, pass: async () => {} };

function worldOf(setting: Setting) {
  const time = schedule(startMs);
  return {
    setting,
    time,
    github: hub(2000, publicFingerprint),
    journal: memoryJournal(),
    chance: random(`scale/${setting.seed}`),
    counts: {
      crashes: 0,
      calls: 0,
      callsAtOnce: 0,
      promptChars: 0,
      longestPrompt: 0,
      longestComment: 0,
    },
  };
}

/** Resolves when the top run is over, or after three simulated hours without a merge. */
export async function buildProgram(setting: Setting, syntax: Syntax, log: Log) {
  const world = worldOf(setting);
  const { time, github, journal, chance, counts } = world;
  const base = github.commit(baseTree(), [], "person");
  github.move("main", null, base, 0, "person");
  const started = { ...startedOn(base, setting), ...setting.story?.begin(world) };
  const last = { merges: 0, at: startMs, isDone: false };
  let engine = boot();

  function boot(): Engine {
    const agents = openAgents(syntax, turns, ["simulated"]);
    return openEngine(portsOf(world), agents, log, (event, run) => {
      if (!run.started.parent) last.isDone = run.phase.kind === "done";
      if (event.kind === "finalOpened" && !event.draft && !run.started.parent)
        setting.story?.proposed(world, run, () => topsOf().at(-1) ?? run);
      if (event.kind !== "merged") return;
      last.at = time.now();
      last.merges += 1;
      setting.story?.merged(world, last.merges);
      if (last.merges % setting.crashEvery === 0) time.at(last.at + chance.between(0, 9999), crash);
    });
  }

  /** One for each milestone, oldest first. */
  function topsOf(): readonly Run[] {
    return journal
      .ofIssue(1, 7)
      .flatMap(({ run }) => engine.read(run) ?? [])
      .toReversed();
  }

  function crash(): void {
    counts.crashes += 1;
    journal.crash();
    engine = boot();
    engine.resume();
  }

  const isOver = () =>
    (last.isDone && journal.live().length === 0) || time.now() > last.at + stalledMs;
  await Promise.all([engine.start(started), time.run(isOver, Infinity)]);
  const run = engine.read(started.run);
  assert(run !== null, "the top run is in the journal");
  return { run, tops: topsOf(), github, counts, runs: journal.all().length };
}

/** The ports of one process. After a crash, nothing that it waits for ever arrives. */
function portsOf({
  setting,
  time,
  github,
  journal,
  chance,
  counts,
}: ReturnType<typeof worldOf>): Ports {
  const life = counts.crashes;
  const at: Ports["clock"]["at"] = (when, ring) =>
    time.at(when, () => life === counts.crashes && ring());
  const sleep = (ms: number) => new Promise<void>((resolve) => at(time.now() + ms, resolve));
  const simulated = simulatedRepository({
    hub: github,
    random: chance,
    faults: { api: 0.002, count: () => {} },
    bug: null,
    now: time.now,
    sleep,
    happened: () => {},
  });
  let inFlight = 0;
  return {
    clock: { now: time.now, at },
    // As in the App, which takes snapshots.
    loadedMax: 200,
    journal: { ...journal, flush: () => sleep(2).then(() => journal.flush()) },
    sandbox: { run: (job) => sleep(500).then(() => outcomeOf(job)) },
    repository: () => ({
      ...simulated,
      comment(issue, marker, body) {
        counts.longestComment = Math.max(counts.longestComment, body.length);
        return simulated.comment(issue, marker, body);
      },
    }),
    model: {
      costMax: () => 2000,
      async sample(prompt) {
        const later = (prompt.turns ?? []).map(({ reply, feedback }) => reply + feedback);
        const chars = prompt.system.length + prompt.user.length + later.join("").length;
        counts.longestPrompt = Math.max(counts.longestPrompt, chars);
        counts.promptChars += chars;
        counts.calls += 1;
        counts.callsAtOnce = Math.max(counts.callsAtOnce, (inFlight += 1));
        await sleep(chance.between(1000, 9000));
        inFlight -= 1;
        const usage = { inputTokens: Math.ceil(chars / 4), outputTokens: 100, microUsd: 1000 };
        return {
          kind: "answered",
          text: replyTo(prompt, setting, chance()),
          finish: "stop",
          usage,
        };
      },
    },
  };
}

export function baseTree(): Tree {
  const files = { "src/m0.mjs": codeOf(0), "test/m0.test.mjs": testOf(0, "src/m0.mjs") };
  return new Map(
    Object.entries(files).map(([name, content]) => {
      const path = parsePath(name);
      assert(path !== null, `${name} is a path`);
      return [path, { mode: "100644", content }];
    }),
  );
}

export function startedOn(head: Sha, { units, seed }: Pick<Setting, "units" | "seed">): Started {
  const repository = { installation: 1, id: 1, owner: "o", name: "n" };
  // About twice the cost, so that parts run out of their first share.
  const budget = { ...defaultConfig.budget, runUsd: 0.2 + units * 0.025 };
  return {
    kind: "started",
    format: journalFormat,
    at: startMs,
    run: runId(repository, 7, "scale"),
    repository,
    issue: { number: 7, title: `Write ${units} modules`, body: demand },
    by: { id: 1, login: "maintainer" },
    base: { branch: "main", head },
    config: { ...defaultConfig, test: testCommand, budget },
    mode: "auto",
    ciRoute: "none",
    sandboxed: true,
    strata: strataOf(1),
    models: [{ name: "simulated", weight: 1 }],
    seed: String(seed),
    pace: githubPace,
  };
}
