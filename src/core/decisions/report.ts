// The decisions of a change as people read them: a sentence each, and their other readings.
import { leaderOf, openAndFolded, rankKey, type Ranking } from "./model/ranking.ts";
import { callsHelper, explainsItself } from "../comparison/pasteable-calls.ts";
import { readingsOf } from "../election/examination.ts";
import { fitLines } from "../report/markdown.ts";
import {
  callSentence,
  countUnfoldedWords,
  onGitHub,
  sentenceIn,
  statesResult,
  type Medium,
} from "../report/medium.ts";
import { many } from "../report/numbers.ts";
import type { Run } from "../run/state.ts";
import { questionBehind } from "../open-points/run.ts";
import { boxOf, showsBoxes, tickHint } from "./run/boxes.ts";
import { optionLetter, type ListedDecision } from "./model.ts";
import {
  countUnlistedDecisions,
  listedDecisions,
  listsManyIssues,
  rankingOf,
} from "./run/listed.ts";

/** So many of the open ones are shown, however long the description is. */
const unfoldedMin = 2;

/** A longer call is harder to read than its sentence, and is left to the full evidence. */
const callCharsMax = 40;

const listCharsOf = (run: Run): number => (listsManyIssues(run) ? 40_000 : 20_000);

/** Whether the patch still does what the decision's sentence says. */
const stands = ({ answer, says, isOutdated }: ListedDecision): boolean =>
  answer === undefined ? !isOutdated : answer === says;

/** An answer such as "one month" has no subject, so it stands beside the first reading. */
function readingText(decision: ListedDecision, medium: Medium): string {
  const { says, answer, by = "", call, isOutdated, isDisputed, taken, approval } = decision;
  if (taken === null) {
    const chosen = answer && ` ${medium.prose(by, 40)} chose: ${sentenceIn(medium, answer)}`;
    return sentenceIn(medium, says) + (chosen ?? "");
  }
  if (stands(decision)) {
    const differing = isDisputed ? " Agents differed on this." : "";
    const doubt = approval === "doubted" ? " An agent doubts this approved reading." : differing;
    return sentenceIn(medium, says) + (answer ? ` Confirmed by ${medium.prose(by, 40)}.` : doubt);
  }
  const first = `“${medium.prose(says.replace(/\.$/u, ""), 400)}”`;
  if (answer === undefined) return `After a later change, ${first} may no longer hold.`;
  const chosen = `${medium.prose(by, 40)} chose: ${sentenceIn(medium, answer)}`;
  const doubt =
    call && !isOutdated
      ? " Please check the change: this decision's example gives the same result as before."
      : "";
  return `Instead of ${first}, ${chosen}${doubt}`;
}

function statementOf(run: Run, decision: ListedDecision, i: number, medium: Medium): string {
  const { says, others, call, issue } = decision;
  // A reading that speaks of "the call" cannot be understood without it.
  const isCited = others.some((text) => /\bthe call\b/u.test(text));
  const isShown =
    call &&
    !callsHelper(call.input, call.setup) &&
    (isCited ||
      (call.input.length <= callCharsMax &&
        explainsItself(call) &&
        !(stands(decision) && statesResult(says, call.result))));
  const example = isShown ? ` ${callSentence(medium, call)}` : "";
  const origin = issue ? `(#${issue}) ` : "";
  const question = questionBehind(run, i + 1, says);
  const lead = question === null ? "" : `${sentenceIn(medium, question)} `;
  return `${i + 1}. ${origin}${lead}${readingText(decision, medium)}${example}`;
}

function optionsOf(decision: ListedDecision, i: number, medium: Medium, hasBoxes = false) {
  const { says, answer } = decision;
  return readingsOf(decision).flatMap((text, n) => {
    if (text === (stands(decision) ? says : answer)) return [];
    const box = hasBoxes ? `${boxOf(decision, i, optionLetter(n))} ` : "";
    const reading = text === says ? "Go back to the first reading." : sentenceIn(medium, text);
    return `- ${box}${medium.bold(`${i + 1}${optionLetter(n)}:`)} ${reading}`;
  });
}

const withOptions = (
  run: Run,
  decision: ListedDecision,
  i: number,
  medium: Medium,
  hasBoxes = false,
) =>
  [statementOf(run, decision, i, medium), ...optionsOf(decision, i, medium, hasBoxes)].join(
    `\n${" ".repeat(`${i + 1}. `.length)}`,
  );

/** An answer that would change one of the `shown`. */
export function exampleAnswer(decisions: readonly ListedDecision[], shown = decisions): string {
  const open = shown.find(({ answer, others }) => answer === undefined && others[0]);
  return open ? `${decisions.indexOf(open) + 1}${open.taken === 1 ? "a" : "b"}` : "1a";
}

/**
 * Markdown numbers a list by itself, so an item whose number does not follow the last begins a new
 * one.
 * @param all in the order of their numbers.
 */
export function decisionItems(
  run: Run,
  all: readonly ListedDecision[],
  shown: readonly ListedDecision[],
  medium: Medium,
  { hasBoxes = false, ranking }: { hasBoxes?: boolean; ranking?: Ranking | undefined } = {},
): readonly string[] {
  const keys = all.map(rankKey);
  return shown.map((one, n) => {
    const [at, leader] = [all.indexOf(one), keys.indexOf(leaderOf(one, ranking) ?? "")];
    const follows = n === 0 || all[at - 1] === shown[n - 1] || medium !== onGitHub;
    const item = withOptions(run, one, at, medium, hasBoxes);
    const cause = leader < 0 ? "" : ` It has the same cause as ${leader + 1}.`;
    return (follows ? "" : "\n<!-- -->\n\n") + item.replace(/$/mu, cause);
  });
}

const isGathered = ({ started }: Run, i?: number): boolean =>
  Boolean(started.parent) || (i !== undefined && started.config.merge.into !== "base");

function howToOverrule(run: Run, i: number | undefined, hasBoxes: boolean, example: string) {
  if (isGathered(run, i)) return "You can overrule these in the final pull request.";
  const command = `\`/quorum choose ${example}\``;
  const how = `${hasBoxes ? tickHint : ""}comment ${command}`;
  return `The issue leaves these open. If you disagree, ${how}.`;
}

/**
 * The section for unit `i`, or for the whole run; none without decisions.
 * @param wordsMax beyond so many words, even open ones are folded.
 */
export function decisionsSection(
  run: Run,
  i: number | undefined,
  medium: Medium,
  wordsMax: number,
) {
  const isOnGitHub = medium === onGitHub;
  // A dispute concerns the reader only where the gate waits for it.
  const asks = run.started.config.merge.into === "base";
  const decisions = listedDecisions(run, i).map((one) => ({
    ...one,
    isDisputed: asks && one.isDisputed,
  }));
  const hasBoxes = isOnGitHub && !isGathered(run, i) && showsBoxes(run, i);
  const ranking = rankingOf(run, i);
  const { open, folded } = openAndFolded(decisions, ranking);
  const all = decisionItems(run, decisions, [...open, ...folded], medium, { hasBoxes, ranking });
  if (all.length === 0) return [];
  const items = isOnGitHub ? fitLines(all, listCharsOf(run)) : all;
  const unlisted = countUnlistedDecisions(run);
  const place = isOnGitHub || !listsManyIssues(run) ? "" : " in the full evidence";
  const list = (from: number, to?: number) => items.slice(from, to).join("\n").trim();
  const example = exampleAnswer(decisions, [...open, ...folded]);
  const sections = Array.from({ length: Math.min(open.length, items.length) + 1 }, (_, shown) => {
    const count = many(all.length - shown, shown > 0 ? "more decision" : "decision");
    const blocks = [
      ...(shown > 0 ? [list(0, shown)] : []),
      ...(items[shown] ? [medium.folded(count + place, list(shown))] : []),
      ...(unlisted > 0
        ? [`The list leaves out ${unlisted}, which their own pull requests show.`]
        : []),
      ...(isOnGitHub ? [howToOverrule(run, i, hasBoxes, example)] : []),
    ];
    return medium.section("Decisions", blocks.join("\n\n"));
  });
  return sections
    .filter((text, shown) => shown <= unfoldedMin || countUnfoldedWords(text) <= wordsMax)
    .slice(-1);
}

/** Each decision with its call, whatever that needs, and with the issue's words. */
export const decisionEvidence = (run: Run, i?: number): readonly string[] =>
  listedDecisions(run, i).map((decision, n) => {
    const { call, quote } = decision;
    return [
      withOptions(run, { ...decision, call: null }, n, onGitHub),
      ...(call ? [callSentence(onGitHub, call)] : []),
      ...(quote
        ? [`The issue says only “${onGitHub.prose(quote.replace(/\.$/u, ""), 400)}”.`]
        : []),
    ].join("\n   - ");
  });

/** @param keep the flag that names the run's folder, unless the command has it already. */
export function overruleHint(run: Run, keep: string): readonly string[] {
  const decisions = listedDecisions(run);
  if (decisions.length === 0) return [];
  const flags = `${keep} --choose ${exampleAnswer(decisions)}, or --choose '1: your own words'`;
  return [`To overrule decisions: run the same command with${flags}`];
}
