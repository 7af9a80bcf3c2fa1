// How long the runs and model calls of a worker that is gone wait until they go on elsewhere.
import { z } from "zod";
import { shardOf } from "../../../src/postgres/schema.ts";
import type { Evidence } from "../evidence.ts";
import type { Fault } from "../faults.ts";

export interface Delay {
  readonly of: "run" | "model call";
  readonly name: string;
  readonly fault: Fault;
  readonly ms: number;
  /** The database was down meanwhile, during which everything waits. */
  readonly hadOutage: boolean;
}

const delayMsMax = 15_000;
/** By then, the database shows what a worker had sent before its end. */
const settledMs = 500;

const eventsShape = z.array(z.object({ kind: z.string(), at: z.number() }));

export function delaysOf(evidence: Evidence): readonly Delay[] {
  const outages = evidence.faults.filter(({ kind }) => kind === "restart");
  return [...ofRuns(evidence), ...ofCalls(evidence)].map((one) => {
    const { from } = one.fault;
    const hadOutage = outages.some((down) => down.from < from + one.ms && from < down.to);
    return { ...one, hadOutage };
  });
}

export const slow = (evidence: Evidence): readonly string[] =>
  delaysOf(evidence)
    .filter(({ ms, hadOutage }) => ms > delayMsMax && !hadOutage)
    .map(({ of, name, ms, fault }) => `the ${of} ${name} waited ${ms} ms after a ${fault.kind}`);

/** Until the next owner records that it resumed the run. If it dies first, its wait counts. */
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
      .map(({ fault, at }) => ({ of: "run" as const, name, fault, ms: at - fault.from }));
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
