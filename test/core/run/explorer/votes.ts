// A vote in the explorer. Each text behaves differently and ballots accept all, so that only the
// count keeps a wrong one out. Observations and ballots change nothing outside: they come with it.
import { keyOf, type ActionOf } from "../../../../src/core/run/action.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { allDueActions } from "../../../../src/core/run/next.ts";
import type { Run } from "../../../../src/core/run/state.ts";
import { answered, code, plus } from "../facts.ts";
import { held, numberOf, type Held } from "./shared.ts";

const known = new Map<string, Held>();

/** The events of one sample of code, up to where the election waits for code again. */
export function voted(run: Run, action: ActionOf<"sample">, text: string): Held {
  const name = `${numberOf(run)} ${keyOf(action)} ${text}`;
  const found = known.get(name) ?? held(keyOf(action), eventsOf(run, action, text), false);
  known.set(name, found);
  return found;
}

function eventsOf(run: Run, { unit, attempt, task }: ActionOf<"sample">, text: string): Event[] {
  const poll = { unit: unit ?? 0, attempt };
  const observed = ["right", "wrong"].map((of): Event => {
    const observation = { of, cells: [{ script: 1, input: "f()", result: of }], suites: [] };
    return { kind: "observed", at: 0, ...poll, observation };
  });
  const events = [...observed, answered(poll, "code", task.n, code(text))];
  const ballots = allDueActions(plus(run, events)).flatMap(({ action }): Event[] => {
    if (action.kind !== "sample" || action.task.role !== "review") return [];
    const { findings, round } = action.task;
    const marks = findings.map(({ id }) => ({ finding: id, verdict: "asked", why: "" }) as const);
    const event = answered(poll, "review", 0, { kind: "review", marks });
    return [{ ...event, sample: { ...event.sample, round } }];
  });
  return [...events, ...ballots];
}
