// A backlog whose agents list two decisions for each issue.
import { standingPoints } from "../../../src/core/decisions/run/listed.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { assert } from "../../../src/core/kernel.ts";
import { issues, lineOfIssues, type Turn } from "../assembly-line/line.ts";
import { choice } from "./facts.ts";
import { claim, decision, having } from "../run/answers.ts";

type Play = Parameters<typeof lineOfIssues>[0];

const minutesOf = ({ task }: Turn): number => (task.role === "code" ? 20 : 1);

export function guessingBacklog(play: Play = {}) {
  const one = lineOfIssues({
    plan: issues(4),
    terms: { follows: true },
    minutesOf,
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
  /** Plays, and then stores what an earlier release has shown: each issue's second guess. */
  async function playAndShow(ms: number) {
    await one.play(ms);
    const run = one.run();
    for (const [unit, { decisions }] of standingPoints(run, run.active).entries()) {
      const shown = { at: one.time.now(), unit, decisions: decisions.slice(1) };
      void one.engine().tell(one.started.run, { kind: "decisionsRaised", ...shown });
    }
    await one.play(1);
  }
  return { ...one, choose, playAndShow };
}
