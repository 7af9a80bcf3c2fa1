// What people read about red CI: the notes in the status comment, what they are asked to do, and
// the title or description that a check demands.
import type { CiExcuse, Wording } from "../../core/ci/ci-passed-or-failed.ts";
import { shortSha } from "../../core/kernel.ts";
import {
  finalCiOf,
  finalNumberOf,
  hasBecomeReady,
  isAmendment,
  isSingle,
} from "../../core/pull-request/state.ts";
import { readableCause } from "../../core/report/blocked.ts";
import { neutral, plainIn, prose, sentence, titledList } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import { topBranchOf } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { ticketsIn } from "../../core/conventions/model/message-rules.ts";
import { hasOnlyDecisionsUnticked } from "../../core/decisions/run/boxes.ts";
import { excuseOf } from "../../core/final-pull-request/run/updates-from-base.ts";
import { knownIssueOf } from "../../core/messages/run/state.ts";
import { withReferences } from "../../core/review-comments/report.ts";
import type { Diagnosis } from "./model/diagnosis.ts";
import { redCiOf } from "./run.ts";

/** Empty where CI has never failed. */
export function ciNotes(run: Run): readonly string[] {
  const attempts = run.units.flatMap(({ evidence, ciEvidence = [] }, i) => {
    const id = neutral(run.plan.units[i]?.id ?? "", 12);
    const causes = evidence.filter((one) => ciEvidence.includes(one));
    const lead = isAmendment(run, i) ? "is a new attempt" : "needed another attempt";
    return causes.map((one) => `- ${id} ${lead}: ${sentence(readableCause(one), 300)}`);
  });
  const flaky = redCiOf(run)
    .reruns.filter(({ state }) => state === "passed")
    .map(({ checks, head }) => {
      const names = neutral([...new Set(checks)].join(", "), 200);
      return `- Flaky: ${names} failed on ${shortSha(head)} and passed when it was run again.`;
    });
  const reworded = redCiOf(run)
    .rewordings.filter(({ doneAt }) => doneAt !== undefined)
    .map((one) => `- Quorum corrected the ${rewordedParts(one)} of #${one.pull} for a check.`);
  const lines = [...new Set([...attempts, ...reworded, ...flaky])];
  return titledList("**CI:**", lines, 2000, (left) => `- … ${many(left, "more line")}`);
}

const ownFaultHint = "If the change is at fault, say how: `/quorum fix`.";

const anyStep = "Do what the check asks for.";

/** The one step that helps with a check, as `CiExcuse` keeps it. */
export function stepOf({ cure, step }: Diagnosis): string {
  if (cure !== "commit message") return step || anyStep;
  const how = "Quorum rewrites no commits: reword them and force-push, or waive the check.";
  return `${step} ${how}`.trim();
}

/** What a person can do about a failure that is not the change's own; null if Quorum does it. */
export function excuseAsk(
  run: Run,
  { kind, fixedAt, steps, isOptional }: CiExcuse,
  pull: number | null,
): string | null {
  const { config, rules, parent } = run.started;
  const [name, place] = [neutral(topBranchOf(run.started), 120), `#${pull ?? ""}`];
  const isManual =
    hasBecomeReady(run) && (config.pulls?.update === "never" || rules?.own.linearHistory);
  if (fixedAt)
    return isManual || (parent && isSingle(run)) ? `Update ${place} from ${name}.` : null;
  const said = (steps ?? []).map((one) => sentence(one, 400)).join(" ");
  if (kind === "formality") {
    const again =
      `Quorum corrected ${place}, but the check has not passed since. ` +
      "Re-run it, or edit the description to start it anew.";
    const ask =
      steps?.length === 0
        ? again
        : `On ${place}: ${said || anyStep} Re-run the check if that does not start it.`;
    return `${ask} Quorum continues when the check passes. ${ownFaultHint}`;
  }
  const rerun = said ? `On ${place}: ${said}` : `Re-run the failed jobs of ${place}.`;
  const remedy = kind === "base" ? `Fix the check on ${name}.` : rerun;
  const waiver = isOptional ? ` To go on without that check, approve ${place}.` : "";
  return `${remedy} Quorum then continues.${waiver} ${ownFaultHint}`;
}

/** What a person can do about such a failure on the final pull request, with its cause. */
export function finalExcuseAsks(run: Run): readonly { because: string; ask: string }[] {
  const excuse = excuseOf(run);
  const ask = excuse && excuseAsk(run, excuse, finalNumberOf(run) ?? null);
  return ask ? [{ because: finalCiOf(run)?.because ?? "", ask }] : [];
}

/** The same while the pull request is a draft. CI that waits for an approval comes first. */
export const closingExcuseAsk = (run: Run) =>
  (run.phase.kind === "closing" && !finalCiOf(run)?.unapproved && finalExcuseAsks(run)[0]) || null;

export const rewordedParts = ({ title, addition, dropsBoxes }: Wording): string =>
  [title && "title", (addition || dropsBoxes) && "description"].filter(Boolean).join(" and ");

interface PullWords {
  readonly pull: number;
  readonly title: string;
  readonly body: string;
  /** A title that a person chose is theirs to correct. */
  readonly isOwnTitle: boolean;
}

/**
 * What Quorum may change of that which an agent has worded; null if nothing. It invents no ticket,
 * and ticks no box.
 */
export function wordingFor(run: Run, read: readonly Diagnosis[], there: PullWords): Wording | null {
  const { title: asked, body } = knownIssueOf(run);
  const known = ticketsIn([asked, body, there.title, there.body].join("\n"));
  const isTrue = (text: string) => ticketsIn(text).every((one) => known.includes(one));
  const restore = (text: string) => withReferences(text, run, [`#${there.pull}`]);
  const written = read.findLast((one) => one.title && isTrue(one.title))?.title;
  const title = written && there.isOwnTitle ? restore(plainIn(run, written, 120)) : there.title;
  const addition = read
    .flatMap(({ sections = [] }) => sections)
    .filter(({ text }) => isTrue(text))
    .map(({ heading, text }) => [
      heading && `## ${neutral(heading, 60)}`,
      restore(prose(text, 600)),
    ])
    .filter(([heading, text = ""]) => !there.body.includes(heading || text))
    .flatMap((parts) => parts.filter(Boolean))
    .join("\n\n");
  const dropsBoxes = read.some((one) => one.dropsBoxes) && hasOnlyDecisionsUnticked(there.body);
  if (title === there.title && addition === "" && !dropsBoxes) return null;
  return {
    ...(title !== there.title && { title }),
    ...(addition && { addition }),
    ...(dropsBoxes && { dropsBoxes }),
  };
}
