// Runs whose winners list decisions, and the events with which a maintainer overrules them.
import type { Decision, Examination } from "../../../src/core/election/examination.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Event, EventOf } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { claim, decision } from "../run/answers.ts";
import {
  commit,
  elect,
  pullPolled,
  maintainer,
  opened,
  patch,
  planOf,
  plus,
  pulled,
  pushed,
  stateOf,
  unit,
  type Settings,
} from "../run/facts.ts";

export const minute: Decision = {
  ...claim("`1m` means one minute.", 'parse("1m")', "60000"),
  quote: "the usual units",
  others: ["one month"],
  isDisputed: false,
};
export const even = decision("Ties go to even.", { others: ["They go up."] });

/** Unit `i` is elected, and its pull request is green. Its head is the commit `i + 2`. */
export function propose(run: Run, i: number, found: Partial<Examination>): Run {
  const head = commit(String(i + 2));
  const push = pushed(i, head, run.branch.head ?? undefined);
  return plus(run, elect(i, 1, {}, found), push, pulled(i), pullPolled(i, head, "green"));
}

export const single = (
  found: Partial<Examination> = { decisions: [minute, even] },
  settings: Settings = {},
): Run => propose(opened(planOf(unit("u1")), settings), 0, found);

type Choice = EventOf<"chosen">;

export const choice = (text: string, more: Partial<Choice> = {}): Choice => ({
  kind: "chosen",
  at: 0,
  by: maintainer,
  unit: null,
  key: text,
  text,
  ...more,
});

export function choose(run: Run, text: string, more: Partial<Choice> = {}): Run {
  const read = readOverruling(run, choice(text, more));
  assert(read?.ok === true, JSON.stringify(read));
  return plus(run, read.value);
}

/** One agent changes the patch of unit `i`, two approve it, and it is pushed as the commit `f`. */
export function revision(run: Run, i: number, decisions = [minute, even]): readonly Event[] {
  const { attempt } = stateOf(run, i);
  const found = { decisions, isCorrected: true };
  return [
    ...elect(i, attempt, patch(`revised ${attempt}`), found).slice(2),
    pushed(i, commit("f"), run.branch.head ?? undefined, attempt),
  ];
}
