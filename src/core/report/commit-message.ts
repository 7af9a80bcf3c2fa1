// The message of a unit's commit: what it does, which requirements it serves, and its trailers.
import { conventionalTitleOf, creditsOf } from "../../features/conventions/run.ts";
import { requestForAnswers } from "../../features/final-pull-request/run/amendments.ts";
import { isAmendment } from "../../features/final-pull-request/run/begin.ts";
import { openRounds } from "../../features/review-comments/run/remarks.ts";
import { assert } from "../kernel.ts";
import type { Winner } from "../election/outcome.ts";
import type { Run } from "../run/state.ts";
import { revisionOf } from "../run/unit/revision.ts";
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
  const later = laterSubject(run, i);
  const formed = conventionalTitleOf(run, later ?? subject(120), i);
  const lines = later === null ? served : [];
  const body = formed === null ? lines : lines.map(wrapLine);
  return [
    formed ?? later ?? subject(titleMax),
    body.join("\n"),
    [...own, ...creditsOf(run)].join("\n"),
  ]
    .filter((part) => part !== "")
    .join("\n\n");
}

/** Why a commit follows the unit's first one; null if it is the first, or only has a new base. */
function laterSubject(run: Run, i: number): string | null {
  const { phase, pushedWon, evidence, ciEvidence } = run.units[i] ?? {};
  const won = phase?.kind === "elected" ? phase.won : null;
  if (!won || !pushedWon || isSamePatch(won, pushedWon) || isAmendment(run, i)) return null;
  if (revisionOf(run, i)?.purpose === "revise") return requestForAnswers(run).title;
  if (openRounds(run, i).length > 0) return "Address review comments";
  return ciEvidence?.includes(evidence?.at(-1) ?? "") ? "Fix the failing checks" : null;
}

const isSamePatch = (a: Winner, b: Winner): boolean =>
  a.diff === b.diff && JSON.stringify(a.tests) === JSON.stringify(b.tests);

/** commitlint limits the length of lines. Indented, no line can be taken for a trailer. */
const wrapLine = (line: string): string =>
  line.match(/\S.{0,69}(?= |$)|\S{70}/gu)?.join("\n  ") ?? "";
