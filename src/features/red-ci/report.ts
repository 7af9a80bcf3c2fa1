// What people read about red CI: the notes in the status comment, what they are asked to do, and
// the title or description that a check demands.
import type { Checks, CiExcuse, Formality, Wording } from "../../core/ci/ci-passed-or-failed.ts";
import { shortSha } from "../../core/kernel.ts";
import {
  finalCiOf,
  finalNumberOf,
  hasBecomeReady,
  isAmendment,
  isSingle,
} from "../../core/pull-request/state.ts";
import { readableCause } from "../../core/report/blocked.ts";
import { fitLines, neutral, sentence } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import { topBranchOf } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { sectionsNamedIn } from "../conventions/report.ts";
import { describeChange } from "../conventions/run.ts";
import { hasOnlyDecisionsUnticked } from "../decisions/run/boxes.ts";
import { excuseOf } from "../final-pull-request/run/updates-from-base.ts";
import { formalityOf } from "./model/formalities.ts";
import { correctTitle, ticketFor } from "./model/titles.ts";

/** Empty where CI has never failed. */
export function ciNotes(run: Run): readonly string[] {
  const attempts = run.units.flatMap(({ evidence, ciEvidence = [] }, i) => {
    const id = neutral(run.plan.units[i]?.id ?? "", 12);
    const causes = evidence.filter((one) => ciEvidence.includes(one));
    const lead = isAmendment(run, i) ? "is a new attempt" : "needed another attempt";
    return causes.map((one) => `- ${id} ${lead}: ${sentence(readableCause(one), 300)}`);
  });
  const flaky = run.ci.reruns
    .filter(({ state }) => state === "passed")
    .map(({ checks, head }) => {
      const names = neutral([...new Set(checks)].join(", "), 200);
      return `- Flaky: ${names} failed on ${shortSha(head)} and passed when it was run again.`;
    });
  const reworded = run.ci.rewordings
    .filter(({ doneAt }) => doneAt !== undefined)
    .map((one) => `- Quorum corrected the ${rewordedParts(one)} of #${one.pull} for a check.`);
  const lines = [...new Set([...attempts, ...reworded, ...flaky])];
  if (lines.length === 0) return [];
  return [
    ["**CI:**", ...fitLines(lines, 2000, (left) => `- … ${many(left, "more line")}`)].join("\n"),
  ];
}

const ownFaultHint = "If the change is at fault, say how: `/quorum fix`.";

const remedies: Readonly<Record<Formality, string>> = {
  title: "Correct the title of",
  description: "Add what the check asks for to the description of",
  checklist: "Tick what you can vouch for in the checklist of",
  label: "Set the label or milestone that the check asks for on",
  signOff: "Quorum signs nothing for a person: sign, or exempt its account from the check on",
  commits: "Quorum rewrites no commits: reword them and force-push, or waive the check on",
};

/** What a person can do about a failure that is not the change's own; null if Quorum does it. */
export function excuseAsk(
  run: Run,
  { kind, fixedAt, unmet, isOptional }: CiExcuse,
  pull: number | null,
): string | null {
  const { config, rules, parent } = run.started;
  const [name, place] = [neutral(topBranchOf(run.started), 120), `#${pull ?? ""}`];
  const isManual =
    hasBecomeReady(run) && (config.pulls?.update === "never" || rules?.own.linearHistory);
  if (fixedAt)
    return isManual || (parent && isSingle(run)) ? `Update ${place} from ${name}.` : null;
  if (unmet) {
    const steps = unmet.map((one) => `${remedies[one]} ${place}.`);
    const again =
      `Quorum corrected ${place}, but the check has not passed since. ` +
      "Re-run it, or edit the description to start it anew.";
    const ask = steps[0] ? `${steps.join(" ")} Re-run the check if that does not start it.` : again;
    return `${ask} Quorum continues when the check passes. ${ownFaultHint}`;
  }
  const remedy =
    kind === "base" ? `Fix the check on ${name}` : `Re-run the failed jobs of ${place}`;
  const waiver = isOptional ? ` To go on without that check, approve ${place}.` : "";
  return `${remedy}; Quorum then continues.${waiver} ${ownFaultHint}`;
}

/** What a person can do about such a failure on the final pull request, with its cause. */
export function finalExcuseAsks(run: Run): readonly { because: string; ask: string }[] {
  const excuse = excuseOf(run);
  const ask = excuse && excuseAsk(run, excuse, finalNumberOf(run) ?? null);
  return ask ? [{ because: finalCiOf(run)?.because ?? "", ask }] : [];
}

export const rewordedParts = ({ title, addition, dropsBoxes }: Wording): string =>
  [title && "title", (addition || dropsBoxes) && "description"].filter(Boolean).join(" and ");

interface PullWords {
  readonly pull: number;
  readonly title: string;
  readonly body: string;
  /** A title that a person chose is theirs to correct. */
  readonly isOwnTitle: boolean;
}

/** What Quorum can truthfully change for these checks; null if nothing. It ticks no box. */
export function wordingFor(run: Run, failed: Checks, there: PullWords): Wording | null {
  const { issue } = run.started;
  const index = run.units.findIndex(({ pull }) => pull === there.pull);
  const unit = index < 0 || there.pull === finalNumberOf(run) ? undefined : index;
  const outputOn = (part: Formality): string =>
    failed
      .filter((one) => formalityOf(one)?.of === part)
      .map(({ name, log, summary }) => `${name}\n${log ?? summary}`)
      .join("\n");
  const [onTitle, onBody] = [outputOn("title"), outputOn("description")];
  const title =
    onTitle && there.isOwnTitle
      ? correctTitle(there.title, onTitle, issue, describeChange(run, unit))
      : there.title;
  const ticket = ticketFor(onBody, issue);
  const addition = [
    ...sectionsNamedIn(onBody, there.body, run, unit),
    ...(ticket && !there.body.includes(ticket) ? [`Ticket: ${ticket}`] : []),
  ].join("\n\n");
  const dropsBoxes = outputOn("checklist") !== "" && hasOnlyDecisionsUnticked(there.body);
  if (title === there.title && addition === "" && !dropsBoxes) return null;
  return {
    ...(title !== there.title && { title }),
    ...(addition && { addition }),
    ...(dropsBoxes && { dropsBoxes }),
  };
}
