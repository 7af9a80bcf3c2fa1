// What a maintainer reads first: the decisions of a change, and the faults that were corrected.
import { sharedSetupText } from "../../core/comparison/shared-setup.ts";
import type { Claim, Fault } from "../../core/election/examination.ts";
import {
  code,
  exact,
  fenced,
  fitLines,
  flat,
  folded,
  prose,
  visible,
} from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipAround, clipText } from "../../core/text/clip.ts";
import { optionLetter } from "./model.ts";
import { listedDecisions, type ListedDecision } from "./run/listed.ts";

/** How text of agents and results of calls are made safe to show. */
interface Style {
  readonly code: (text: string, max: number) => string;
  readonly prose: (text: string, max: number) => string;
  readonly bold: (text: string) => string;
  /** Between the parts of one entry. */
  readonly gap: string;
}

const markdown: Style = { code, prose, bold: (text) => `**${text}**`, gap: " " };
const terminal: Style = {
  code: (text, max) => `\`${clipText(exact(text), max)}\``,
  prose: flat,
  bold: (text) => text,
  gap: "\n     ",
};

const [callCharsMax, resultCharsMax] = [400, 200];

function sentenceIn(style: Style, text: string): string {
  const line = style.prose(text, 400);
  return /[.!?…]$/u.test(line) ? line : `${line}.`;
}

/** "gives `3`" or "throws `RangeError`". A long result keeps where it differs from `other`. */
function resultText(result: string, other: string, style: Style, isPast = false): string {
  const isError = result.startsWith("throws ");
  const [now, past] = isError ? ["throws", "threw"] : ["gives", "gave"];
  const value = clipAround(result.replace(/^throws /u, ""), [other], resultCharsMax);
  return `${isPast ? past : now} ${style.code(value, 2 * resultCharsMax)}`;
}

const callText = ({ call }: Claim, style: Style): readonly string[] =>
  call ? [`${style.code(call.input, callCharsMax)} ${resultText(call.result, "", style)}.`] : [];

function decisionText(decision: ListedDecision, i: number, style: Style): string {
  const { says, others, quote, answer, by = "", isOutdated } = decision;
  const stands = answer === undefined ? !isOutdated : answer === says;
  const since =
    answer === undefined
      ? "Changed since."
      : `${style.prose(by, 40)} chose: ${sentenceIn(style, answer)}`;
  const options = [says, ...others].flatMap((text, n) =>
    text === (stands ? says : answer)
      ? []
      : `${style.bold(`${optionLetter(n)}:`)} ${sentenceIn(style, text)}`,
  );
  return [
    style.bold(`${i + 1}. ${stands ? sentenceIn(style, says) : since}`),
    ...callText(decision, style),
    ...(!stands && !isOutdated && decision.call ? ["That call gave the same before."] : []),
    ...options,
    ...(stands && decision.isDisputed ? ["Agents differed on this."] : []),
    ...(quote && stands
      ? [`The issue says only “${style.prose(quote.replace(/\.$/u, ""), 240)}”.`]
      : []),
  ].join(style.gap);
}

function faultText({ says, call, before }: Fault, style: Style): string {
  if (!call) return `- ${sentenceIn(style, says)} (Read, not run.)`;
  return (
    `- ${sentenceIn(style, says)}${style.gap}${style.code(call.input, callCharsMax)} ` +
    `${resultText(call.result, before, style)}; ` +
    `before, it ${resultText(before, call.result, style, true)}.`
  );
}

const remoteText = (claim: Claim, style: Style): string =>
  [`- ${sentenceIn(style, claim.says)}`, ...callText(claim, style)].join(style.gap);

const faultLines = (faults: readonly Fault[], style: Style) =>
  fitLines(
    faults.map((one) => faultText(one, style)),
    4500,
  );

const remoteLines = (claims: readonly Claim[], style: Style) =>
  fitLines(
    claims.map((one) => remoteText(one, style)),
    2000,
  );

/** What was found in unit `i`, or in the whole run. */
export function examinedIn(run: Run, i?: number) {
  const all = run.units.flatMap((state, j) =>
    j === (i ?? j) ? (winnerOf(state)?.examined ?? []) : [],
  );
  const decisions = listedDecisions(run, i);
  const faults = all.flatMap((one) => one.faults);
  const remote = all.flatMap((one) => one.remote);
  const calls = [...decisions, ...faults, ...remote].flatMap(({ call }) => call ?? []);
  const setup = clipText(visible(sharedSetupText(calls)), 3000);
  return { decisions, faults, remote, setup };
}

/** An answer that would change something. */
function exampleAnswer(decisions: readonly ListedDecision[]): string {
  const open = decisions.findIndex(({ answer }) => answer === undefined);
  return open < 0 ? "1a" : `${open + 1}b`;
}

/** Blocks of at most 20,000 characters in all; none where nothing was found. */
export function examinedMarkdown(run: Run, i?: number): readonly string[] {
  const { decisions, faults, remote, setup } = examinedIn(run, i);
  const isGathered =
    run.started.parent || (i !== undefined && run.started.config.merge.into !== "base");
  const howTo = isGathered
    ? "The final pull request gathers the decisions of all units, and you can overrule them there."
    : `To overrule any, comment \`/quorum choose ${exampleAnswer(decisions)}\`, or give the ` +
      "number and your own words: `/quorum choose 1: …`.";
  const listed = fitLines(
    decisions.map((one, n) => decisionText(one, n, markdown)),
    10_000,
  );
  const corrected = faultLines(faults, markdown);
  const left = remoteLines(remote, markdown);
  return [
    ...(decisions.length > 0
      ? [
          "### Decisions",
          `The issue leaves ${decisions.length > 1 ? "these" : "this"} open. ${howTo}`,
          ...listed,
        ]
      : []),
    ...(faults.length > 0 ? ["### Faults found and corrected", corrected.join("\n")] : []),
    ...(setup === "" ? [] : [folded("What these calls rely on", fenced(setup, 3000))]),
    ...(remote.length > 0
      ? [folded(`${many(remote.length, "remote fault")}, not corrected`, left.join("\n"))]
      : []),
  ];
}

/** The same for a terminal. */
export function examinedText(run: Run): readonly string[] {
  const { decisions, faults, remote, setup } = examinedIn(run);
  const titled = (title: string, lines: readonly string[]) =>
    lines.length > 0 ? [[`${title}:`, ...lines].join("\n  ")] : [];
  return [
    ...titled(
      "Decisions that the issue leaves open",
      decisions.map((one, n) => decisionText(one, n, terminal)),
    ),
    ...titled("Faults found and corrected", faultLines(faults, terminal)),
    ...titled("These calls rely on", setup === "" ? [] : setup.split("\n")),
    ...titled("Remote faults, not corrected", remoteLines(remote, terminal)),
  ];
}

/** @param keep the flag that names the run's folder, unless the command has it already. */
export function overruleHint(run: Run, keep: string): readonly string[] {
  const decisions = listedDecisions(run);
  if (decisions.length === 0) return [];
  const flags = `${keep} --choose ${exampleAnswer(decisions)}, or --choose '1: your own words'`;
  return [`To overrule decisions: run the same command with${flags}`];
}
