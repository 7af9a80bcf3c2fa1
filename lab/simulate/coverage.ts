// What a campaign must reach for its verdict to mean something. It is counted from the journals and
// from GitHub, so that an intention which came to nothing does not count.
import type { Event } from "../../src/core/run/event.ts";
import { isCorrection, isOfCorrector } from "./corrections.ts";
import { hasDescription } from "./describer.ts";
import { repeatedWinners, rewordedCommits } from "./empty-commits.ts";
import { ancestry, standsAt, type Hub } from "./hub.ts";
import { lineSituations } from "./line.ts";
import { requestsIn } from "./requests.ts";
import { isStep } from "./series.ts";

/** A smaller campaign may miss a situation by chance. */
const seedsMin = 200;

/** @param events of several runs, one after the other. */
function journalsIn(events: readonly Event[]): readonly (readonly Event[])[] {
  const starts = events.flatMap(({ kind }, at) => (kind === "started" ? at : []));
  return starts.map((from, n) => events.slice(from, starts[n + 1]));
}

const failedRequests = ({ pulls }: Hub, events: readonly Event[]) =>
  journalsIn(events)
    .flatMap(requestsIn)
    .flatMap(({ pull: number, failedAt: at }) => {
      const pull = pulls.find((one) => one.number === number);
      return pull && at ? { pull, at } : [];
    });

const situations = {
  "a voter corrected": (_, events) =>
    events.filter(
      (one) => one.kind === "answered" && isCorrection(one.sample) && !isOfCorrector(one.sample),
    ),
  "a corrector got a fault": (_, events) =>
    events.filter((one) => one.kind === "answered" && isOfCorrector(one.sample)),
  "a large patch got a series and a description": (hub) =>
    hub.pulls.filter(({ branch, written }) => {
      const head = standsAt(hub, branch);
      return (
        hasDescription(written) && head && ancestry(hub, head).some(({ tree }) => isStep(tree))
      );
    }),
  "a requested change failed": (_, events) =>
    events.filter((one) => one.kind === "remarkAnswered" && one.outcome === "blocked"),
  "a person edited": ({ pulls }) =>
    pulls.flatMap(({ versions = [] }) => versions).filter(({ by }) => by !== null),
  "a person pushed": ({ history }) =>
    history.filter((one) => one.kind === "ref" && one.by === "person" && one.branch !== "main"),
  "a person reworded a commit": rewordedCommits,
  "a request failed on a unit's pull request": (hub, events) =>
    failedRequests(hub, events).filter(({ pull }) => pull.base !== "main"),
  "a request failed on a final pull request": (hub, events) =>
    failedRequests(hub, events).filter(({ pull }) => pull.base === "main"),
  "a person approved after a failed request": (hub, events) =>
    failedRequests(hub, events).filter(({ pull, at }) => pull.approvedAt?.some((one) => one > at)),
  "a review bot's finding was answered": (_, events) =>
    events.filter(({ kind }) => kind === "findingAnswered"),
  "a clean merge was looked at": (_, events) =>
    events.filter((one) => one.kind === "finalVerified" && one.related),
  "agents changed nothing after red CI": (_, events) => journalsIn(events).flatMap(repeatedWinners),
} satisfies Record<string, (hub: Hub, events: readonly Event[]) => readonly unknown[]>;

type Counts = Readonly<Record<string, number>>;

export interface WorldCoverage {
  /** How often each situation happened. */
  readonly reached: Counts;
}

/** @param events of all runs of the world. */
export function coverageOf(
  hub: Hub,
  events: readonly Event[],
  crashedAt: readonly number[] = [],
): WorldCoverage {
  const history = { hub, journals: journalsIn(events), crashedAt };
  const counts = [
    ...Object.entries(situations).map(([name, find]) => [name, find(hub, events).length]),
    ...Object.entries(lineSituations).map(([name, find]) => [name, find(history).length]),
  ];
  return { reached: Object.fromEntries(counts) as Counts };
}

export interface Coverage {
  readonly reached: Counts;
  /** The situations that never happened, in a campaign that is large enough for all. */
  readonly unreached: readonly string[];
}

export function sumCoverage(worlds: readonly WorldCoverage[]): Coverage {
  const names = Object.keys({ ...situations, ...lineSituations });
  const timesOf = (name: string) => worlds.reduce((sum, one) => sum + (one.reached[name] ?? 0), 0);
  return {
    reached: Object.fromEntries(names.map((name) => [name, timesOf(name)])),
    unreached: worlds.length < seedsMin ? [] : names.filter((name) => timesOf(name) === 0),
  };
}
