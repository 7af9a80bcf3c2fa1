// The approving reviews that the units of a local run are waiting for.
import { needsPerson } from "../../gate/gate.ts";
import type { Sha } from "../../kernel.ts";
import type { RunId } from "../../run/names.ts";
import type { Run } from "../../run/state.ts";
import { verdictOf } from "../../run/unit/verdict.ts";
import { flagMeanings } from "../gate.ts";
import { flat } from "../markdown.ts";
import { short } from "../numbers.ts";
import { exact } from "../prose.ts";
import { unitWait } from "../waits.ts";

export interface Review {
  /** `u3`, or `u3.u2` for a unit of the child run of u3. */
  readonly name: string;
  readonly pull: number;
  readonly head: Sha;
  /** The commits to compare, for `git diff`. */
  readonly range: string;
  /** The unit and every reason why it needs a person. */
  readonly text: string;
  /** Stays the same only if Quorum rebases the same elected edits, and the reasons stay too. */
  readonly subject: string;
}

/** Those of the run and of its child runs. */
export function reviewsOf(
  run: Run,
  read: (id: RunId) => Run | null,
  prefix = "",
): readonly Review[] {
  if (run.phase.kind !== "units") return [];
  return run.active.flatMap((i) => {
    const [unit, state] = [run.plan.units[i], run.units[i]];
    if (!unit || !state) return [];
    const { phase, pull, attempt, manual } = state;
    const name = prefix + unit.id;
    const child = phase.kind === "child" && state.child?.run ? read(state.child.run) : null;
    if (child) return reviewsOf(child, read, `${name}.`);
    if (phase.kind !== "elected" || phase.push === null || pull === null) return [];
    const reasons = verdictOf(run, i)
      .conditions.filter(needsPerson)
      .map(({ detail }) => detail);
    if (reasons.length === 0 || unitWait(run, i).on !== "person") return [];
    const { head, onto } = phase.push;
    const text = [
      `${name} “${flat(unit.title, 80)}”: ${flat(reasons.join("; "), 4000)}`,
      ...flagMeanings([...(phase.won?.flags ?? []), ...(manual?.flags ?? [])], state, exact),
    ].join("\n");
    const subject = JSON.stringify([
      pull,
      attempt,
      manual ? head : (phase.won?.key ?? head),
      reasons,
    ]);
    return [{ name, pull, head, range: `${short(onto)}..${short(head)}`, text, subject }];
  });
}
