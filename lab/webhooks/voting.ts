// Load for an engine: runs of one unit with long elections, and a model that answers at a pace.
import { defaultConfig } from "../../src/core/config/settings.ts";
import { assert } from "../../src/core/kernel.ts";
import { runId } from "../../src/core/run/names.ts";
import { journalFormat, type Started } from "../../src/core/run/started.ts";
import type { Clock, Model, Ports, Repository } from "../../src/engine/ports.ts";
import { simulatedAgents } from "../simulate/agents.ts";
import { hub } from "../simulate/hub.ts";
import { unit } from "../simulate/plans.ts";
import { random } from "../simulate/random.ts";
import { simulatedRepository } from "../simulate/repository.ts";

/** So many that some vote while others push and publish. */
export const runsAtOnce = 4;

export const votingAgents = simulatedAgents({ plan: { units: [unit("u1")] } });

const vote = { ...defaultConfig.vote, unanimous: 50, lead: 50, votesMax: 200, samplesMax: 200 };
const usage = { inputTokens: 10, outputTokens: 1, microUsd: 100 };

/** `next` makes a repository whose CI is green at once, and the first event of a run on it. */
export function votingRuns(clock: Clock): Pick<Ports, "repository"> & { next(): Started } {
  const repositories: Repository[] = [];
  return {
    repository({ id }) {
      const found = repositories[id - 1];
      assert(found !== undefined, "a run has its repository");
      return found;
    },
    next() {
      const github = hub(0);
      const base = github.commit(new Map(), [], "person");
      github.move("main", null, base, 0, "person");
      const id = repositories.push(
        simulatedRepository({
          hub: github,
          random: random("voting"),
          faults: { api: 0, count: () => {} },
          bug: null,
          now: () => clock.now(),
          sleep: async () => {},
          happened: ({ head }) => {
            if (head) github.ci.set(head, { at: 0, green: true });
          },
        }),
      );
      const repository = { installation: 1, id, owner: "o", name: "n" };
      return {
        kind: "started",
        format: journalFormat,
        at: clock.now(),
        run: runId(repository, 7, "load"),
        repository,
        issue: { number: 7, title: "Say right", body: "Every file should say right." },
        by: { id: 1, login: "maintainer" },
        base: { branch: "main", head: base },
        config: { ...defaultConfig, vote },
        mode: "auto",
        ciRoute: "units",
        sandboxed: false,
        strata: 1,
        models: votingAgents.models.map((name) => ({ name, weight: 1 })),
        seed: String(id),
        pace: { quietMs: 0, pollMs: 1000, publishMs: 1000 },
      };
    },
  };
}

/** Lets so many samples begin each second, above 0; their later calls are answered at once. */
export function votingModel(votesPerSecond: number, clock: Clock): Model & { release(): void } {
  let due = 0;
  const waiting = new Set<() => void>();
  const turn = (): Promise<void> =>
    new Promise((resolve) => {
      const go = (): void => {
        cancel();
        waiting.delete(go);
        resolve();
      };
      due = Math.max(due, clock.now()) + 1000 / votesPerSecond;
      const cancel = clock.at(due, go);
      waiting.add(go);
    });
  return {
    costMax: () => usage.microUsd,
    async sample({ turns = [] }) {
      if (turns.length === 0) await turn();
      return { kind: "answered", text: "right", finish: "stop", usage };
    },
    // At a slow pace, a stopping engine would wait for its calls for a minute.
    release: () => waiting.forEach((go) => go()),
  };
}
