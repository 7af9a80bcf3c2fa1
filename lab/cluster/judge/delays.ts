// How long the runs and model calls of a worker that is gone wait until they go on elsewhere.
import { z } from "zod";
import { shardOf } from "../../../src/adapters/postgres/schema.ts";
import type { Evidence } from "../evidence.ts";
import type { Fault } from "../faults.ts";

export interface Delay {
  readonly of: "run" | "model call";
  readonly name: string;
  readonly fault: Fault;
  readonly ms: number;
  /** What else it may have waited for; then it is reported, but not held to the limit. */
  readonly otherCause: string | null;
}

const delayMsMax = 15_000;
const leaseMs = 10_000;
/** By then, the database shows what a worker had sent before its end. */
const settledMs = 500;

const eventsShape = z.array(z.object({ kind: z.string(), at: z.number() }));

export const delaysOf = (evidence: Evidence): readonly Delay[] =>
  [...ofRuns(evidence), ...ofCalls(evidence)].map((one) => ({
    ...one,
    otherCause: otherCauseOf(one, evidence),
  }));

function otherCauseOf({ of, fault, ms }: Omit<Delay, "otherCause">, evidence: Evidence) {
  const end = fault.from + ms;
  const others = evidence.faults.filter(
    (one) => one !== fault && one.from < end && fault.from < one.to,
  );
  if (others.some(({ kind }) => kind === "restart")) return "the database down";
  if (of === "run") return null;
  // Its run's owner, or its next performer, may have been that worker.
  if (others.length > 0) return "another worker lost";
  const ahead = evidence.calls.filter(({ from }) => from > fault.from + leaseMs && from < end);
  return ahead.length >= evidence.limits.callsAtOnce ? "a queue for the model" : null;
}

export const slow = (evidence: Evidence): readonly string[] =>
  delaysOf(evidence)
    .filter(({ ms, otherCause }) => ms > delayMsMax && otherCause === null)
    .map(({ of, name, ms, fault }) => `the ${of} ${name} waited ${ms} ms after a ${fault.kind}`);

/**
 * When a living worker next gives up the shard, which it does only after loading it. One that is
 * gone loses all its shards at once.
 */
function nextHandOver(owners: Evidence["owners"], shard: number, { from, member: lost }: Fault) {
  const handOver = owners.find(({ to, members }, index) => {
    const before = owners[index - 1]?.members[shard];
    return (
      to > from && before && ![lost, members[shard]].includes(before) && members.includes(before)
    );
  });
  return handOver?.to ?? Infinity;
}

/**
 * Until the next owner records that it resumed the run. If it dies first, its wait counts.
 * A dormant run records that only when it is due, so an owner may hand it on without a trace.
 */
function ofRuns({ faults, owners, records }: Evidence) {
  const losses = faults
    .filter(({ member }) => member !== undefined)
    .toSorted((a, b) => a.from - b.from)
    .map((fault) => ({ fault, held: owners.find(({ from }) => from > fault.from + settledMs) }));
  return [...Map.groupBy(records, ({ run }) => run)].flatMap(([name, own]) => {
    const events = own.flatMap(({ body }) => eventsShape.parse(JSON.parse(body)));
    const shard = shardOf(Number.parseInt(name, 10));
    const waits = losses.flatMap(({ fault, held }) => {
      const hadBegun = (events[0]?.at ?? Infinity) < fault.from;
      if (!hadBegun || held?.members[shard] !== fault.member) return [];
      const next = events.find(({ kind, at }) => kind === "resumed" && at > fault.from);
      return next ? [{ fault, at: next.at }] : [];
    });
    return waits
      .filter(({ at }, index) => waits[index + 1]?.at !== at)
      .map(({ fault, at }) => {
        const ms = Math.min(at, nextHandOver(owners, shard, fault)) - fault.from;
        return { of: "run" as const, name, fault, ms };
      });
  });
}

/** Until the server gets the same call again; it never does if the election needs it no more. */
function ofCalls({ faults, calls }: Evidence) {
  return calls.flatMap(({ key, by, from, to, isAnswered }) => {
    const fault = faults.find(
      (one) => one.kind === "kill" && one.worker === by && one.from >= from && one.from <= to,
    );
    const again = calls.find((one) => one.key === key && one.from > to);
    if (isAnswered || !fault || !again) return [];
    return [{ of: "model call" as const, name: key, fault, ms: again.from - fault.from }];
  });
}
