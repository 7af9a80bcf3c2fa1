// A solution in the explorer. The examiner corrects nothing and voters approve all, so that only a
// second solution keeps a wrong one out. Neither changes anything outside: they come with it.
import { keyOf, type ActionOf } from "../../../../src/core/run/action.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { allDueActions } from "../../../../src/core/run/next.ts";
import type { Run } from "../../../../src/core/run/state.ts";
import { approves, compared, examined } from "../answers.ts";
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
  const solved = answered(poll, "code", task.n, code(text));
  const judged = allDueActions(plus(run, solved)).flatMap(({ action }): Event[] => {
    if (action.kind !== "sample" || action.task.role !== "examine") return [];
    const after = action.task.versions.some(({ key }) => key === "right") ? "right" : "wrong";
    const comparison = compared({
      changed: [{ input: "f()", today: "", after, kind: "asked", why: "" }],
    });
    return [
      answered(poll, "examine", 0, examined(code(after), { comparison })),
      ...Array.from({ length: run.rule.lead }, (_, n) => answered(poll, "vote", n, approves)),
    ];
  });
  return [solved, ...judged];
}
