// A backlog whose agents list two decisions for each issue, of which later issues build on one.
import { raiseDecision } from "../../../lab/simulate/line.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { assert } from "../../../src/core/kernel.ts";
import { issues, lineOfIssues, type Turn } from "../../core/assembly-line/line.ts";
import { choice } from "../../core/decisions/facts.ts";
import { claim, decision, having } from "../../core/run/answers.ts";
import { minute } from "../../engine/stage.ts";

type Play = Parameters<typeof lineOfIssues>[0];

const minutesOf = ({ task }: Turn): number => (task.role === "code" ? 20 : 1);

export function guessingBacklog(play: Play = {}) {
  const one = lineOfIssues({
    plan: issues(4),
    terms: { follows: true },
    minutesOf,
    agents: (usual) => ({ ...usual, rank: raiseDecision(2) }),
    ...play,
    answer(turn, usual) {
      const given = play.answer?.(turn, usual) ?? usual;
      if (!turn.place.run.started.parent || given.kind !== "code" || !given.examination)
        return given;
      const decisions = [1, 2].map((n) =>
        decision(`Guess ${n} of ${turn.of}.`, { others: ["No."] }),
      );
      const findings = having("rare", [claim(`${turn.of} overflows.`, `f(${turn.of})`, "0")]);
      return { ...given, examination: { ...given.examination, decisions, findings } };
    },
  });
  function choose(text: string) {
    const read = readOverruling(one.run(), choice(text, { at: one.time.now() }));
    assert(read?.ok === true, JSON.stringify(read));
    void one.engine().tell(one.started.run, read.value);
  }
  return { ...one, choose };
}

/** A person overrules the first issue's decision while the second one is solved. */
export async function answeredBacklog() {
  const one = guessingBacklog({ plan: issues(3) });
  await one.play(30 * minute);
  one.choose("1b");
  await one.play(120 * minute);
  return one;
}
