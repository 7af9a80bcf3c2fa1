// The state of the real run and of its GitHub, under the names and numbers of the model.
import type { Sha } from "../../src/core/kernel.ts";
import { branchOf, verdictOf } from "../../src/core/pull-request/record.ts";
import { keyOf, type Action } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { dueActionsIn, type RunPlace } from "../../src/core/run/next.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { UnitState } from "../../src/core/run/unit/state.ts";
import { textAt } from "../../src/core/tree.ts";
import type { LoadedRun } from "../../src/engine/loop/loaded-run.ts";
import { ancestry, standsAt, type Hub } from "../simulate/hub.ts";
import { fileOf } from "./scene.ts";
import type { State } from "./trail.ts";

type Values = Readonly<Record<string, string | number | boolean | undefined>>;

/** What the model calls an action. */
export const nameOf = (action: Action): string =>
  action.kind === "postGate" ? action.conclusion : action.kind;

/** The names of what is computed from the state: by `dueIn`, and by the gate. */
export const isDerived = (name: string): boolean =>
  /\.(?:due|gateDue|standing|current|verified|green|open)$/.test(name);

/**
 * Of a merged unit it has only what the model keeps.
 * @param result the last event of an action that is performed and not yet recorded.
 */
export function viewOf(loaded: LoadedRun, github: Hub, result?: Event): State {
  const { run } = loaded;
  const { phase, branch } = run;
  const line = lineOf(run, github);
  const own = {
    phase: phase.kind === "stopped" ? phase.resume.kind : phase.kind,
    stopped: phase.kind === "stopped",
    known: numberIn(line, branch.head),
    line: line.length,
    finals: github.pulls.filter((one) => one.branch === branch.name).length,
    due: dueAt(run, "run"),
    result: result && resultOf(result),
  };
  const units = run.units.flatMap((state, i) =>
    named(`unit${i}`, unitOf(loaded, github, state, i)),
  );
  return Object.fromEntries([...named("run", own), ...units]);
}

function resultOf(event: Event): string {
  if (event.kind === "verified") return event.verdict;
  return event.kind === "pullPolled" ? event.ci : event.kind;
}

export const named = (place: string, values: Values) =>
  Object.entries(values).map(([key, value = 0]): [string, string] => [
    `${place}.${key}`,
    String(typeof value === "boolean" ? Number(value) : value),
  ]);

/** The heads that the run branch has had, oldest first. */
export const lineOf = (run: Run, { history }: Hub): readonly Sha[] =>
  history.flatMap((one) => (one.kind === "ref" && one.branch === run.branch.name ? one.to : []));

const numberIn = (line: readonly Sha[], head: Sha | null | undefined): number =>
  head ? line.indexOf(head) + 1 : 0;

/** The status comment and the draft of a halted run, which never passes the gate. */
const notInModel: readonly string[] = ["publish", "pushResult"];

function dueAt(run: Run, place: RunPlace): string {
  const names = dueActionsIn(run, place).flatMap(({ action, due }) =>
    notInModel.includes(action.kind) || due === Infinity ? [] : nameOf(action),
  );
  return [...new Set(names)].join("+") || "0";
}

function unitOf({ run, pollAt }: LoadedRun, github: Hub, state: UnitState, i: number): Values {
  const { phase, takeover, branch } = state;
  const pulls = github.pulls.filter((one) => one.branch === branchOf(run, i));
  const merges = github.history.filter(
    (one) => one.kind === "merge" && pulls.some(({ number }) => number === one.number),
  );
  const kept = {
    stage: phase.kind,
    pulls: pulls.length,
    merges: merges.length,
    due: dueAt(run, i),
  };
  if (phase.kind === "merged") return kept;
  const line = lineOf(run, github);
  const commit = (head: Sha | null | undefined) => (head ? commitNumber(github, line, i, head) : 0);
  const elected = phase.kind === "elected" ? phase : null;
  return {
    ...kept,
    attempt: state.attempt,
    attemptsMax: state.attemptsMax,
    ...tallyOf(state),
    verifiedOnto: numberIn(line, elected?.verifiedOnto),
    head: commit(elected?.push?.head),
    status: elected?.status?.ci,
    branch: commit(branch),
    pull: state.pull !== null,
    described: state.describedAttempt === state.attempt,
    manual: state.manual !== undefined,
    takeover: takeover && (takeover.ifMoved ? "ifMoved" : "always"),
    gate: state.gatePosted?.head === branch ? state.gatePosted.conclusion : 0,
    woken: branch !== null && pollAt.has(keyOf({ kind: "pollPull", unit: i, head: branch })),
    tip: commit(standsAt(github, branchOf(run, i))),
    ...gateOf(run, i),
  };
}

function tallyOf({ phase }: UnitState): Values {
  const samples = phase.kind === "voting" ? phase.election.samples : [];
  const kinds = samples.flatMap(({ role, answer }) => (role === "vote" ? answer.kind : []));
  const since = kinds.slice(kinds.lastIndexOf("code") + 1);
  return {
    a: since.filter((kind) => kind === "vote").length,
    b: Number(kinds.includes("code")),
    spoilt: since.length - 1 - since.lastIndexOf("vote"),
  };
}

function gateOf(run: Run, i: number): Values {
  const { kind, conditions } = verdictOf(run, i);
  const holds = (name: string): boolean =>
    conditions.some((one) => one.kind === name && one.state === "holds");
  const open = kind === "open";
  return { current: holds("current"), verified: holds("verified"), green: holds("ci"), open };
}

const byPerson = 9;

/** Ten times the attempt whose winner it holds, plus the head of the run branch that it is on. */
function commitNumber(github: Hub, line: readonly Sha[], unit: number, head: Sha): number {
  const before = ancestry(github, head).filter(({ sha }) => sha !== head);
  const onto = Math.max(...before.map(({ sha }) => numberIn(line, sha)));
  const commit = github.commits.get(head);
  const [, attempt] = String(commit && textAt(commit.tree, fileOf(unit))).split(" ");
  return 10 * (commit?.by === "person" ? byPerson : Number(attempt)) + onto;
}
