// The answer to `/quorum why`: what the run and each unit wait for, and what would move them.
import { statusParts } from "../../features/tables/status.ts";
import type { Instant } from "../kernel.ts";
import { flagLine } from "../pull-request/report.ts";
import { actions } from "../run/action.ts";
import { dueActionsIn, type RunPlace } from "../run/next.ts";
import type { Run } from "../run/state.ts";
import { draftFolds, questionMarkdown } from "./blocked.ts";
import { draftMarkdown } from "./delivery.ts";
import { asksOf, headlineOf, headlineSentence, statusLine } from "./headline.ts";
import { fenced, fitLines, neutral, prose, sentence } from "./markdown.ts";
import { capitalize, many, utcTimeText } from "./numbers.ts";
import { paragraphsOf } from "./parts.ts";
import { stageText } from "./unit-table.ts";
import { unitWait } from "./waits.ts";

/**
 * Explains a run to people, in markdown of at most 50,000 characters: the cause, the evidence and
 * the next command of every state that needs a person, and what each active unit waits for.
 */
export function explainRun(run: Run, now: Instant): string {
  const parts = [`**Quorum:** ${statusLine(run)}`, headlineSentence(run, 1200)];
  const { details = [] } = headlineOf(run);
  if (run.phase.kind === "waiting") return [...parts, ...details].join("\n\n");
  const held = heldActionLines(run, "run", now);
  if (held.length > 0) parts.push(held.join("\n"));
  parts.push(...evidenceOf(run));
  const units = run.active.map((i) => unitParagraph(run, i, now));
  const rest = (left: number): string => `- … and ${many(left, "more unit")} in progress.`;
  parts.push(
    ...fitLines(units, 18_000, rest),
    ...questionMarkdown(run),
    ...draftMarkdown(run),
    ...draftFolds(run, 12_000),
  );
  const waiting = run.plan.units.length - run.merged - run.active.length;
  if (waiting > 0 && run.units.length > 1)
    parts.push(`Waiting for others to be merged: ${many(waiting, "unit")}.`);
  const judged = flagLine(run);
  if (judged !== null) parts.push(`${capitalize(judged)}.`);
  parts.push(...paragraphsOf(statusParts.inWhy, run));
  const own = run.phase.kind === "units" ? [] : asksOf(run);
  parts.push(...own.map((a) => `**Next:** ${a.ask}`));
  if (own.length === 0 && units.length === 0) parts.push("No action is needed.");
  return parts.join("\n\n");
}

/** What backs up a blocked or failed run. */
function evidenceOf(run: Run): string[] {
  const { phase } = run;
  if (phase.kind !== "blocked" && phase.kind !== "failed") return [];
  const checks = run.ci.failed.slice(0, 3).map((check) => {
    const link = check.url === null ? "" : `, ${neutral(check.url, 200)}`;
    const output = check.log ?? check.summary;
    const said = output === "" ? "" : `\n${fenced(output.slice(-1200))}`;
    const conclusion = neutral(check.conclusion ?? "", 40);
    return `Check ${neutral(check.name, 100)}: ${conclusion}${link}${said}`;
  });
  const failures = [...run.retries.values()]
    .slice(-3)
    .map(
      (f) =>
        `Failed ${many(f.times, "time")}, last at ${utcTimeText(f.at)}${newCause(run, f.because)}.`,
    );
  return [...checks, ...failures];
}

function unitParagraph(run: Run, i: number, now: Instant): string {
  const state = run.units[i];
  const still = run.phase.kind !== "units" && state?.phase.kind !== "blocked";
  const { words, ask } = still
    ? { words: `is paused with the run (${stageText(run, i)})`, ask: null }
    : unitWait(run, i);
  const id = neutral(run.plan.units[i]?.id ?? "", 12);
  const lines = [`- **${id}** ${prose(words, 900)}`];
  if (state && state.attempt > 1) lines.push(`  Attempt ${state.attempt}.`);
  lines.push(...heldActionLines(run, i, now).map((line) => `  ${line}`));
  const last = state?.evidence.at(-1);
  if (last !== undefined && !words.includes(last))
    lines.push(`  The previous attempt failed: ${sentence(last, 700)}`);
  if (ask !== null) lines.push(`  **Next:** ${ask}`);
  return lines.join("\n");
}

/** The actions that wait: for a retry, or for the time at which they are due. */
function heldActionLines(run: Run, place: RunPlace, now: Instant): string[] {
  const lines: string[] = [];
  for (const { action, key, due } of dueActionsIn(run, place)) {
    const retry = run.retries.get(key);
    if (retry) {
      const again =
        due === Infinity
          ? "will retry on the next change, or on `/quorum retry`"
          : due > now
            ? `will retry at ${utcTimeText(due)}`
            : "retrying now";
      const because = newCause(run, retry.because);
      lines.push(
        `${actions[action.kind].name} failed ${many(retry.times, "time")}${because}; ${again}.`,
      );
    } else if (due > now && due < Infinity && action.kind !== "publish") {
      lines.push(`${actions[action.kind].name} is due at ${utcTimeText(due)}.`);
    }
  }
  return lines.slice(0, 5);
}

/** `: cause`, or nothing if the headline already gives that cause. */
const newCause = (run: Run, cause: string): string =>
  headlineOf(run).doing.includes(cause) ? "" : `: ${neutral(cause, 400).replace(/\.$/, "")}`;
