// The outcomes of a repository in words and tables, which the terminal and the dashboard share.
import { shortSha } from "../../core/kernel.ts";
import { flat } from "../../core/report/markdown.ts";
import { dollars, many } from "../../core/report/numbers.ts";
import {
  judgedMin,
  stopsPerCatch,
  type FlagCost,
  type OutcomeCounts,
  type OutcomeGroup,
  type Outcomes,
  type WrongUnit,
} from "./run/counts.ts";
import { outcomeWindowDays } from "./run/reverted-or-fixed.ts";

/** Plain text; names come from journals. The first column names a row. */
export interface OutcomeTable {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly notes: readonly string[];
}

const percent = (share: number): string =>
  share > 0 && share < 0.001
    ? "<0.1%"
    : `${(100 * share).toFixed(share > 0 && share < 0.1 ? 1 : 0)}%`;

export const promisedErrorsText = ({ judged, promised }: OutcomeCounts): string =>
  judged === 0 ? "-" : percent(promised / judged);

export const realErrorsText = ({ judged, wrong }: OutcomeCounts): string =>
  judged === 0 ? "-" : `${wrong} of ${judged}`;

export const intervalText = ({ interval }: OutcomeCounts): string =>
  interval ? `${Math.floor(100 * interval.low)}–${Math.ceil(100 * interval.high)}%` : "-";

const verdictText = ({ verdict, judged, tooEarly }: OutcomeCounts): string =>
  judged === 0 && tooEarly > 0 ? "too early" : verdict;

/** What became of all units, and whether the votes kept their promise. */
export function outcomeSummary({ runs, all, p }: Outcomes): readonly string[] {
  const { units, merged, asked, reverted, fixed, corrected, tooEarly, unchecked, judged } = all;
  const few = `too few to tell, which takes ${judgedMin}`;
  return [
    `${many(units, "unit")} in ${many(runs, "run")}: ${merged} merged, ${asked} asked a person.`,
    merged > 0 &&
      `Of the merged: ${reverted} reverted, ${fixed} fixed later, ` +
        `${corrected} corrected before the merge.`,
    tooEarly > 0 &&
      `Too early to tell for ${many(tooEarly, "unit")}, ` +
        `merged less than ${outcomeWindowDays} days ago.`,
    unchecked > 0 &&
      `Not judged: ${many(unchecked, "merged unit")} that the history which was read lacks.`,
    judged > 0 &&
      `The votes promised ${promisedErrorsText(all)} wrong (p = ${p.toFixed(3)}). ` +
        `Really wrong: ${realErrorsText(all)}, 95% interval ${intervalText(all)}: ` +
        `${all.verdict === "too few" ? few : all.verdict}.`,
  ].filter((line) => line !== false);
}

/** The tables that have rows. */
export function outcomeTables({
  kinds,
  models,
  flags,
  flagCosts,
}: Outcomes): readonly OutcomeTable[] {
  const dissent = models
    .filter(({ against }) => against.judged > 0)
    .map(
      ({ name, against }) =>
        `${flat(name, 60)} voted against ${many(against.judged, "judged winner")}, ` +
        `of which ${against.wrong} proved wrong.`,
    );
  return [
    groupTable("By kind of unit", "Kind", kinds, []),
    groupTable("By model that voted for the winner", "Model", models, dissent),
    groupTable("By flag on the winner", "Flag", flags, []),
    costTable(flagCosts),
  ].filter(({ rows }) => rows.length > 0);
}

const countColumns = ["Units", "Asked", "Merged", "Reverted", "Fixed", "Corrected"];

const groupTable = (
  title: string,
  first: string,
  groups: readonly OutcomeGroup[],
  notes: readonly string[],
): OutcomeTable => ({
  title,
  columns: [first, ...countColumns, "Promised", "Wrong", "Interval", "Errors"],
  rows: groups.map((one) => [
    flat(one.name, 60),
    ...[one.units, one.asked, one.merged, one.reverted, one.fixed, one.corrected].map(String),
    ...[promisedErrorsText, realErrorsText, intervalText, verdictText].map((text) => text(one)),
  ]),
  notes,
});

const costTable = (costs: readonly FlagCost[]): OutcomeTable => ({
  title: "What red flags cost",
  columns: ["Flag", "Spoiled", "Est. cost", "Stopped", "Needless", "Caught", "Verdict"],
  rows: costs.map(({ flag, spoiled, microUsd, tokens, stopped, needless, caught, verdict }) => [
    flat(flag, 60),
    String(spoiled),
    spoiled === 0 ? "-" : microUsd > 0 ? dollars(microUsd) : `${tokens} tokens`,
    ...[stopped, needless, caught].map(String),
    verdict,
  ]),
  notes: costs.some(({ spoiled }) => spoiled > 0)
    ? ["Spoiled samples are never run, so what a flag caught among them cannot be known."]
    : [],
});

/** A paragraph for each flag that costs more than it catches. */
export const costlyFlagParagraphs = ({ flagCosts }: Outcomes): readonly string[] =>
  flagCosts
    .filter(({ verdict }) => verdict === "costly")
    .map(({ flag, needless, caught, lowerTo }) => {
      const evidence =
        `\`${flat(flag, 60)}\` costs more than it catches: ${needless} of the ` +
        `${needless + caught} units that it stopped were merged unchanged and stayed, so fewer ` +
        `than 1 in ${stopsPerCatch} stops is right.`;
      const setting = `\`redFlags: { ${flag}: ${lowerTo} }\``;
      return lowerTo === null
        ? `${evidence} It cannot be lowered.`
        : `${evidence} To lower it, set ${setting} in .github/quorum.yml.`;
    });

export function mistakeText({ kind, commit }: WrongUnit): string {
  if (commit) return `${kind} by ${shortSha(commit.sha)} ${flat(commit.title, 80)}`;
  return `corrected ${kind === "a person's commit" ? "by" : "after"} ${kind}`;
}

export const outcomeCaveat =
  "Wrong means reverted, fixed or corrected. Errors that nobody found are missing, and a change " +
  "of mind counts as an error. This report changes no setting.";
