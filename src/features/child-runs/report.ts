// The issue of a child run: what it works from, and what people read on it.
import { scopeOf } from "./run/ownership.ts";
import { assert } from "../../core/kernel.ts";
import { requirementsText, unitText } from "../../core/brief/text.ts";
import { topOf } from "./run/start.ts";
import type { Dropped } from "./model.ts";
import type { Run } from "../../core/run/state.ts";
import { requirementsOf } from "../../core/run/unit/plan.ts";
import { fit, fenced, neutral, plain } from "../../core/report/markdown.ts";
import { sentence } from "../../core/report/prose.ts";

/** Below the length at which a run refuses its issue. */
const textMax = 31_000;
const bodyMax = 60_000;
const neighboursMax = 8;
/** GitHub takes 65,536 characters; invisible ones are shown by their number, eight each at most. */
const shownMax = [40_000, 7000] as const;

interface ChildIssue {
  readonly title: string;
  /** What GitHub shows; the text below stands in it as it is. */
  readonly body: string;
  /** What the child run works from: frozen by its parent, whatever people make of the issue. */
  readonly text: string;
  /** Hidden in the body: made from the parent and the unit, so that it is found again. */
  readonly marker: string;
}

/** @param i index of a part of the plan that is left to a child run. */
export function childIssue(run: Run, i: number): ChildIssue {
  const unit = run.plan.units[i];
  assert(unit !== undefined, `unit ${i} is not in the plan`);
  const { issue, run: id } = run.started;
  const marker = `<!-- quorum:child ${id} ${unit.id} -->`;
  const text = textOf(run, i).slice(0, textMax);
  const body = [
    marker,
    `Part of #${issue.number}: ${neutral(unit.id, 12)} of its plan is too large for one pull ` +
      "request, so a child run handles it. Its pull request is merged into the run branch of " +
      `#${issue.number}. Comment \`/quorum status\` here to see its progress. ` +
      "Editing this issue does not affect the run.",
    shown(text),
    `Child run of ${id}.`,
  ];
  const title = plain(unit.title, 120) || `${plain(unit.id, 12)} of issue ${issue.number}`;
  return { title, body: body.join("\n\n"), text, marker };
}

/**
 * What is said on the pull request of a child run that failed, before it is closed.
 * @returns the hidden marker, and the comment that begins with it.
 */
export function childClosing(
  run: Run,
  i: number,
  { attempt, because }: Dropped,
): { readonly marker: string; readonly body: string } {
  const { issue, run: id } = run.started;
  const unit = neutral(run.plan.units[i]?.id ?? "", 12);
  const marker = `<!-- quorum:dropped ${id} ${unit} ${attempt} -->`;
  const retry =
    ` \`/quorum retry\` on #${issue.number} starts another child run, which opens a pull ` +
    "request of its own.";
  const body =
    `${marker}\n\nQuorum closed this pull request: ${unit} of #${issue.number} cannot use it. ` +
    `${sentence(because, 600)} Its branch is kept.${run.units[i]?.skipped ? "" : retry}`;
  return { marker, body };
}

function shown(text: string): string {
  const whole = fenced(text, shownMax[0]);
  return whole.length <= bodyMax ? whole : fenced(text, shownMax[1]);
}

/** The goal first, then what bounds it, then what it is a part of: the end is cut first. */
function textOf(run: Run, i: number): string {
  const { plan } = run;
  const unit = plan.units[i];
  const { owns, taken } = scopeOf(run, i);
  const top = topOf(run);
  const others = fit(taken, 1000, (left) => `and ${left} more`).join(", ");
  const from = Math.max(0, i - neighboursMax / 2);
  const neighbours = plan.units.filter((_, j) => j !== i).slice(from, from + neighboursMax);
  const lines = [
    unit ? unitText(unit) : "",
    "",
    "Requirements:",
    requirementsText(requirementsOf(run, i)),
    ...top.decided,
    ...(owns
      ? ["", `Code and tests may be written only in these files and folders: ${owns.join(", ")}`]
      : []),
    ...(taken.length === 0 ? [] : ["", `Others write these files: ${others}`]),
    "",
    "Other parts of the plan, which others make:",
    ...neighbours.map(({ title }) => `- ${title}`),
    "",
    `The issue that all of it is for: ${top.issue}`,
  ];
  return lines.join("\n");
}
