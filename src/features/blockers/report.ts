// What a waiting run says of its blockers, and how a person can start it without them.
import { startAnywayText } from "../../core/messages/report.ts";
import { neutral } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { partName } from "../backlog/model.ts";
import { endsByItself, type Blocker } from "./model.ts";

/** Whether the wait will not end unless a person acts. */
const isWaitStuck = ({ started: { wait } }: Run): boolean =>
  !!wait && (wait.refusal !== undefined || !wait.blockers.every(endsByItself));

/** The headline of the phase `waiting`. */
export function waitHeadline(run: Run) {
  const { wait, base } = run.started;
  const doing = wait?.refusal
    ? "no issue blocks this one any more, but the work cannot begin yet"
    : `nothing is spent until the code that this issue needs is in ${base.branch}`;
  const state = isWaitStuck(run) ? "needs a person" : "waiting for another issue";
  return { state, doing, details: blockersMarkdown(run) } as const;
}

/** Paragraphs; none unless the run waits. */
export function blockersMarkdown(run: Run): readonly string[] {
  const { wait } = run.started;
  if (run.phase.kind !== "waiting" || !wait) return [];
  if (wait.refusal) return [wait.refusal];
  const lines = wait.blockers.map(
    (one) => `- Blocked by ${nameOf(one)}, which ${standingText(one)}.`,
  );
  const next = isWaitStuck(run)
    ? "Remove a relationship that no longer applies, then comment `/quorum retry`."
    : "Quorum starts by itself when that is closed and merged, or the relationship is removed.";
  return [lines.join("\n"), `${next} ${startAnywayText(run)} \`/quorum stop\` ends the wait.`];
}

const nameOf = ({ issue }: Blocker): string =>
  typeof issue === "number" ? `#${issue}` : neutral(issue, 160);

export const lateBlockersText = (blockers: readonly Blocker[]): string =>
  `The plan was not approved: it was made without ${blockers.map(nameOf).join(", ")}, by which ` +
  "this issue is now blocked. To plan anew when that code has landed, comment `/quorum stop`, " +
  "then `/quorum run`. To go on now, remove the relationship and approve again.";

const standingTexts = {
  open: "is open",
  unmerged: "is closed, but its code is not in the base branch yet",
  unsolved: "was closed without a merged change",
  abandoned: "was closed as not planned or as a duplicate, so it brings no code",
  elsewhere: "belongs to another repository. Quorum cannot tell when its code can be used here",
};

function standingText({ standing, through = [] }: Blocker): string {
  if (standing !== "cycle") return standingTexts[standing];
  const names = [...through.slice(0, 20).map(partName), "this issue"];
  return `waits for ${names.join(", which waits for ")}. In this cycle, none can start`;
}
