// The real fold, gate and actions on a simulated GitHub, moved one step of the model at a time.
import { assert, type Sha } from "../../src/core/kernel.ts";
import { branchOf } from "../../src/core/pull-request/record.ts";
import type { Action, DueAction } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import { allDueActions } from "../../src/core/run/next.ts";
import type { GitHubNews } from "../../src/core/run/snapshot.ts";
import type { Started } from "../../src/core/run/started.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Entry, Path } from "../../src/core/tree.ts";
import { openPerformer } from "../../src/engine/actions/perform.ts";
import { openConversations } from "../../src/engine/loop/conversations.ts";
import { LoadedRun } from "../../src/engine/loop/loaded-run.ts";
import { openWakes } from "../../src/engine/loop/wakes.ts";
import type { Ports, Repository } from "../../src/engine/ports.ts";
import { keyOfCheck } from "../../src/features/red-ci/model/diagnosis.ts";
import { withRedCi } from "../../src/features/red-ci/run.ts";
import { hub, standsAt, type Hub } from "../simulate/hub.ts";
import { memoryJournal } from "../simulate/journal.ts";
import { simulatedRepository } from "../simulate/repository.ts";
import {
  agentsSaying,
  fileOf,
  maintainer,
  noChance,
  pathOf,
  sandboxFailing,
  startedOn,
} from "./scene.ts";
import type { Step } from "./trail.ts";
import { nameOf } from "./view.ts";

export interface Product {
  readonly github: Hub;
  loaded: LoadedRun;
  now: number;
  /** The action in progress with the run as it began, and its events once it is performed. */
  running: { readonly action: Action; readonly run: Run; events: readonly Event[] } | null;
  /** The last `/quorum stop` and `/quorum retry`, for their repeated deliveries. */
  readonly commands: Map<string, Event>;
  /** The conclusion of the latest gate on each commit. */
  readonly gates: Map<Sha, string | null>;
}

/** A run whose brief is elected and waits for its approval. */
export async function openProduct(terms = (started: Started) => started): Promise<Product> {
  const github = hub(0);
  const base = github.commit(new Map([fileSaying("base.txt")]), [], "person");
  github.move("main", null, base, 0, "person");
  const loaded = loadAnew(evolve(null, terms(startedOn(base))));
  const product: Product = {
    github,
    loaded,
    now: 0,
    running: null,
    commands: new Map(),
    gates: new Map(),
  };
  fold(product, [{ kind: "baseTested", at: 0, because: null, tests: 1 }]);
  await examine(product);
  return product;
}

/** @returns why the product does not take the step, or null. Throws what an action throws. */
export async function take(product: Product, step: Step): Promise<string | null> {
  // Reads do not lag in the model, so each step waits until they would not.
  product.now += product.loaded.run.started.pace.quietMs;
  const { running, loaded } = product;
  switch (step.name) {
    case "vote":
      return await vote(product, step);
    case "begin":
      return begin(product, step);
    case "perform":
      assert(running !== null, "no action has begun");
      if (step.detail === "late")
        product.now += loaded.run.started.config.limits.ciMinutes * 60_000;
      running.events = await perform(product, running.action, step.detail, running.run);
      return null;
    case "record":
      assert(running !== null, "no action has begun");
      fold(product, running.events);
      product.running = null;
      return null;
    case "crash":
      Object.assign(product, { running: null, loaded: loadAnew(loaded.run) });
      return null;
    case "restart":
      fold(product, [{ kind: "resumed", at: product.now }]);
      return null;
    default:
      happen(product, step);
      return null;
  }
}

const commandKinds = { approve: "approved", stop: "stopped", retry: "retried" } as const;

/** The steps of people, CI and webhooks. */
function happen(product: Product, { name, unit, detail }: Step): void {
  const { github, loaded, now, commands } = product;
  const branch = branchOf(loaded.run, unit);
  const wake = (news: GitHubNews): void => void openWakes()(loaded, news, now);
  switch (name) {
    case "approve":
    case "stop":
    case "retry": {
      const event = { kind: commandKinds[name], at: now, by: maintainer, key: `${now}` };
      commands.set(`${name}Again`, event);
      return fold(product, [event]);
    }
    case "stopAgain":
    case "retryAgain": {
      const event = commands.get(name);
      assert(event !== undefined, "there is no command to deliver again");
      return fold(product, [{ ...event, at: now }]);
    }
    case "check":
      return void github.ci.set(tipOf(github, branch), { at: now, green: detail === "green" });
    case "pushUnit":
      return pushByHand(product, branch);
    case "pushLine":
      return pushByHand(product, loaded.run.branch.name);
    case "ciWebhook": {
      const state = detail === "green" ? "passed" : "failed";
      return wake({ head: tipOf(github, branch), ci: { state, check: "test" } });
    }
    case "pushWebhook":
      return wake({ branch });
    default:
      return assert(name === "start" || name === "idle", `the replay knows no step ${name}`);
  }
}

export function fold({ loaded }: Product, events: readonly Event[]): void {
  loaded.run = events.reduce(evolve, loaded.run);
  // The editor is no step of the model, so it ends at once.
  for (const { action } of allDueActions(loaded.run)) {
    if (action.kind !== "describe") continue;
    const description = { work: action.work, parts: [], told: [] };
    loaded.run = evolve(loaded.run, { kind: "described", at: 0, unit: action.unit, description });
  }
}

const isOf = (unit: number, action: Action): boolean =>
  !("unit" in action) || action.unit === null || action.unit === unit;

function begin(product: Product, { action: name, unit }: Step): string | null {
  const { run, pollAt } = product.loaded;
  const found = allDueActions(run).find(
    ({ action }) => nameOf(action) === name && isOf(unit, action),
  );
  const at = found ? Math.min(found.due, pollAt.get(found.key) ?? Infinity) : Infinity;
  if (!found || at === Infinity) return notDue(run, name);
  pollAt.delete(found.key);
  product.now = Math.max(product.now, at);
  product.running = { action: found.action, run, events: [] };
  return null;
}

function notDue(run: Run, name: string): string {
  const names = new Set(allDueActions(run).map(({ action }) => nameOf(action)));
  const others = [...names].filter((one) => one !== "publish").join(", ");
  return `${name} is not due${others === "" ? "" : `; ${others} is`}`;
}

const isVote = ({ action }: DueAction): boolean =>
  action.kind === "sample" && action.task.role === "vote";

async function vote(product: Product, { unit, detail }: Step): Promise<string | null> {
  await examine(product);
  const { run } = product.loaded;
  const seat = allDueActions(run).find((one) => isVote(one) && isOf(unit, one.action));
  if (!seat) return notDue(run, "a vote");
  fold(product, await perform(product, seat.action, detail));
  await examine(product);
  return null;
}

const ofElection = ["sample", "observe", "decide", "beginAhead", "mergeForward"];

/** Does what an election needs besides votes, which is no step of the model. */
async function examine(product: Product): Promise<void> {
  for (;;) {
    const next = allDueActions(product.loaded.run).find(
      (one) => ofElection.includes(one.action.kind) && !isVote(one),
    );
    if (!next) return;
    const events = await perform(product, next.action, "");
    assert(events.length > 0, `${next.key} has no result`);
    fold(product, events);
  }
}

const byHand = "by-hand.txt";

const unused = (): never => {
  throw new Error("a replay calls no model and has no child runs");
};

/** @param outcome the ballot of a sample, or `failed` for a verification. */
export function perform(
  product: Product,
  action: Action,
  outcome: string,
  run = product.loaded.run,
) {
  const now = (): number => product.now;
  const repository = simulatedRepository({
    hub: product.github,
    random: noChance,
    faults: { api: 0, count: () => {} },
    bug: null,
    now,
    sleep: async () => {},
    happened: () => {},
  });
  const file = action.kind === "verify" ? fileOf(action.unit) : pathOf(byHand);
  const check: Repository["check"] = async (draft) =>
    void product.gates.set(draft.head, draft.conclusion);
  const ports: Ports = {
    clock: { now, at: () => () => {} },
    journal: memoryJournal(),
    model: { costMax: unused, sample: unused },
    sandbox: sandboxFailing(outcome === "failed" ? file : null),
    repository: () => ({ ...repository, check }),
  };
  const spending = { reserve: unused, charge: () => {} };
  const runs = { start: unused, read: unused, tell: unused, loaded: unused };
  const loaded = loadAnew(withChecksRead(run, product.github));
  return openPerformer(ports, agentsSaying(outcome), spending, runs)(loaded, action);
}

const failedTest = {
  name: "test",
  app: "ci",
  status: "completed",
  conclusion: "failure",
  url: null,
  summary: "",
} as const;

/** Reading a failed check is no step of the model, in which every failure is the code's. */
function withChecksRead(run: Run, { ci }: Hub): Run {
  const diagnoses = [...ci.keys()].map((head) => {
    const of = keyOfCheck(head, failedTest);
    return { of, head, check: failedTest.name, cure: "code", step: "" } as const;
  });
  return withRedCi(run, { diagnoses });
}

const silent = { debug() {}, info() {}, warn() {}, error() {} };

/** The model has no conversations, so none outlasts a crash. */
const loadAnew = (run: Run): LoadedRun =>
  new LoadedRun(run, 0, openConversations(memoryJournal().conversations, run.started.run, silent));

const fileSaying = (name: string): [Path, Entry] => [
  pathOf(name),
  { mode: "100644", content: name },
];

export function tipOf(github: Hub, branch: string): Sha {
  const tip = standsAt(github, branch);
  assert(tip !== null, `there is no branch ${branch}`);
  return tip;
}

export function pushByHand({ github, now }: Product, branch: string, file = byHand): void {
  const tip = tipOf(github, branch);
  const tree = new Map([...(github.commits.get(tip)?.tree ?? []), fileSaying(file)]);
  github.move(branch, tip, github.commit(tree, [tip], "person"), now, "person");
}
