// The message of a unit's commit: what it does, which requirements it serves, and its trailers.
import { assert } from "../kernel.ts";
import type { Run } from "../run/state.ts";
import { creditsOf, formedTitle } from "../run/titles.ts";
import { plain } from "./markdown.ts";

const titleMax = 72;

/**
 * Subject, one line a requirement, and the trailers of the run, unit and accounts. Holds no
 * closing keyword, mention or reference: a commit must not close the issue before the last merge.
 * @param i index of a unit of the plan.
 */
export function commitMessage(run: Run, i: number): string {
  const unit = run.plan.units[i];
  assert(unit !== undefined, `unit ${i} is not in the plan`);
  const served = unit.requirements.map((id) => {
    const requirement = run.requirements.find((r) => r.id === id);
    const words = requirement ? `: ${plain(requirement.says, 300)}` : "";
    return `${plain(id, 12)}${words}`;
  });
  const own = [`Quorum-Run: ${run.started.run}`, `Quorum-Unit: ${plain(unit.id, 12)}`];
  const subject = (max: number) => plain(unit.title, max) || `Unit ${plain(unit.id, 12)}`;
  const formed = formedTitle(run, subject(120), i);
  const body = formed === null ? served : served.map(wrapped);
  return [formed ?? subject(titleMax), body.join("\n"), [...own, ...creditsOf(run)].join("\n")]
    .filter((part) => part !== "")
    .join("\n\n");
}

/** commitlint limits the length of lines. Indented, no line can be taken for a trailer. */
const wrapped = (line: string): string =>
  line.match(/\S.{0,69}(?= |$)|\S{70}/gu)?.join("\n  ") ?? "";
