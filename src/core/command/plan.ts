// The commands that edit a plan, and the ids of units as people type them.
import type { PlanEdit } from "../../features/plan-edits/model/event.ts";
import { answerProblem } from "./arguments.ts";
import type { Command, Misused } from "./command.ts";

const leadingId = /^(?:[\s,;&+>→`*]|->|\b(?:and|with|then)\b)*(?:units? ?|u)?(\d{1,4})(?![\w-])/iu;

/** The ids that a text starts with, such as `U2, 3 and `u4``, and what follows them. */
function idsIn(text: string, max = Infinity): { units: readonly string[]; rest: string } {
  const units: string[] = [];
  let rest = text;
  for (let id = leadingId.exec(rest); id && units.length < max; id = leadingId.exec(rest)) {
    units.push(`u${Number(id[1])}`);
    rest = rest.slice(id[0].length);
  }
  return { units, rest: rest.replace(/^[`*]*[\s.,:;!]*/u, "") };
}

const notForPulls: Misused = {
  kind: "misused",
  problem: "it only joins units of a plan, as in `merge u1 u2`",
  instead:
    "To accept finished work, merge the pull request on GitHub. Quorum merges those of units " +
    "by itself, and `/quorum why` shows what they wait for.",
};

const listing = (
  verb: PlanEdit["verb"],
  least: number,
  example: string,
  help: string,
): Command => ({
  verb,
  usage: `${verb} <units>`,
  needs: "write",
  help,
  effect(args, sent) {
    const { units, rest } = idsIn(args);
    if (verb === "merge" && units.length < 2) return notForPulls;
    return new Set(units).size >= least && rest === ""
      ? { kind: "tell", event: { kind: "planEdited", ...sent, verb, units } }
      : { kind: "misused", problem: `it takes only ids of units, as in \`${verb} ${example}\`` };
  },
});

export const planCommands: readonly Command[] = [
  listing("drop", 1, "u2", "Takes units and their requirements out of the plan."),
  listing("merge", 2, "u1 u2", "Makes one unit of several in the plan."),
  {
    verb: "split",
    usage: "split <unit> [how]",
    needs: "write",
    help: "Has agents split a unit of the plan, in the way that you describe.",
    multiline: true,
    effect(args, sent) {
      const { units, rest: how } = idsIn(args, 1);
      if (units.length === 0) {
        return { kind: "misused", problem: "it needs the id of a unit, as in `split u2`" };
      }
      const problem = how && answerProblem(how);
      if (problem) return { kind: "misused", problem };
      const event = { kind: "planEdited", ...sent, verb: "split", units, how } as const;
      return { kind: "tell", event };
    },
  },
  listing("reorder", 2, "u2 u1", "Builds these units of the plan one after the other."),
];
