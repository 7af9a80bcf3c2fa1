// One issue against the scripted provider: the real engine, agents and model clients, with a
// simulated clock, sandbox and GitHub.
import { openModel } from "../../src/adapters/models/model.ts";
import { defaultModels } from "../../src/adapters/models/providers.ts";
import { parseModelSettings } from "../../src/adapters/models/settings.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Syntax } from "../../src/core/patch/syntax-port.ts";
import { isOver } from "../../src/core/run/state.ts";
import { parsePath, type Tree } from "../../src/core/tree.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import type { Watcher } from "../../src/engine/log.ts";
import type { Clock, Ports } from "../../src/engine/ports.ts";
import { publicFingerprint } from "../../src/engine/tree/digest.ts";
import { withoutPauses } from "../../src/engine/tree/indexes.ts";
import { githubPace, openRuns } from "../../src/service/runs.ts";
import { baseTree, startedOn } from "../scale/run.ts";
import { hub } from "../simulate/hub.ts";
import { memoryJournal } from "../simulate/journal.ts";
import { random } from "../simulate/random.ts";
import { simulatedRepository } from "../simulate/repository.ts";
import { schedule } from "../simulate/schedule.ts";
import { featureTexts, outcomeOfJob } from "./script.ts";
import { openProvider, type ProviderTerms } from "./server.ts";

export interface Scenario extends ProviderTerms {
  readonly budgetUsd: number;
  readonly budgetTokens?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly watch?: Watcher;
  /** The first play ends once the progress line shows these words. */
  readonly pausesAt?: string;
}

const log = { debug() {}, info() {}, warn() {}, error: console.error };
const limitMs = 86_400_000;

function portsOf(scenario: Scenario, name: string, github: ReturnType<typeof hub>, clock: Clock) {
  const settings = parseModelSettings({
    OPENAI_API_KEY: "none",
    OPENAI_BASE_URL: "https://provider.invalid/v1",
    QUORUM_MODEL: name,
    QUORUM_MODEL_API: scenario.api,
    ...scenario.env,
  });
  assert(settings.ok, "the settings of the scenario are valid");
  const { fetcher, bill } = openProvider(scenario, clock);
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.at(clock.now() + ms, resolve));
  const repository = simulatedRepository({
    hub: github,
    random: random("github"),
    faults: { api: 0, count() {} },
    bug: null,
    now: () => clock.now(),
    sleep,
    happened() {},
  });
  const ports = {
    clock,
    journal: memoryJournal(),
    model: openModel(settings.value, clock, null, undefined, fetcher),
    sandbox: { run: (job) => sleep(500).then(() => outcomeOfJob(job, scenario.workload)) },
    repository: () => repository,
  } satisfies Ports;
  return { ports, bill };
}

function featureTree(): Tree {
  const tree = new Map(baseTree());
  const files = { "AGENTS.md": featureTexts.instructions, "src/m0.mjs": featureTexts.code };
  for (const [name, content] of Object.entries(files)) {
    const path = parsePath(name);
    assert(path !== null, `${name} is a path`);
    tree.set(path, { mode: "100644", content });
  }
  return tree;
}

/** Plays until the run is over or needs a person. `play` goes on from there. */
export async function runWithProvider(scenario: Scenario, syntax: Syntax) {
  // The simulated clock would not wait for its client to load this.
  await import("@anthropic-ai/sdk");
  const github = hub(2000, publicFingerprint);
  const { isFeature } = scenario.workload;
  const base = github.commit(isFeature ? featureTree() : baseTree(), [], "person");
  github.move("main", null, base, 0, "person");
  const usual = startedOn(base, { units: 1, seed: 1 });
  const clock = schedule(usual.at);
  const name = scenario.api === "anthropic" ? defaultModels.anthropic : defaultModels.openai;
  const { ports, bill } = portsOf(scenario, name, github, clock);
  const agents = openAgents(syntax, withoutPauses, [name]);
  const { watch = () => {}, budgetUsd: runUsd, budgetTokens: runTokens = null } = scenario;
  const terms = { pace: githubPace, models: [name], seed: "1", hasSetupAgent: true };
  const { engine, runs } = openRuns({ ports, agents, log, watch, ...terms });
  const config = { ...usual.config, budget: { ...usual.config.budget, runUsd, runTokens } };
  const body = usual.issue.body + (isFeature ? `\n\n${featureTexts.issue}` : "");
  const issue = { ...usual.issue, body };
  const started = { ...usual, issue, config, ...runs.terms(config) };
  await runs.start(started);

  /** What the progress line has shown. */
  const activities = new Set<string>();
  async function play(pausesAt?: string) {
    await clock.run(
      () => {
        for (const line of engine.working()[0]?.activities ?? []) activities.add(line);
        if (pausesAt && [...activities].some((line) => line.includes(pausesAt))) return true;
        return engine.live().every(isOver);
      },
      clock.now() - usual.at + limitMs,
    );
    const run = engine.read(usual.run);
    assert(run !== null, "the run is in the journal");
    return { run, minutes: (run.at - usual.at) / 60_000 };
  }
  return {
    ...(await play(scenario.pausesAt)),
    bill,
    activities,
    engine,
    play,
    started,
    journal: ports.journal,
  };
}
