// The decisions of a change as people read them: a sentence each, and their other readings.
import { callsHelper, explainsItself } from "../comparison/pasteable-calls.ts";
import { decisionsMax, readingsOf } from "../election/examination.ts";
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
import { countUnlistedDecisions, listedDecisions, listsManyIssues } from "./run/listed.ts";

/** So many of the most doubtful are never folded, unless the list has a part for each issue. */
const unfoldedMin = 2;

/** A longer call is harder to read than its sentence, and is left to the full evidence. */
const callCharsMax = 40;

const listCharsOf = (run: Run): number => (listsManyIssues(run) ? 30_000 : 20_000);

/** Whether the patch still does what the decision's sentence says. */
const stands = ({ answer, says, isOutdated }: ListedDecision): boolean =>
  answer === undefined ? !isOutdated : answer === says;

/** An answer such as "one month" has no subject, so it stands beside the first reading. */
function readingText(decision: ListedDecision, medium: Medium): string {
  const { says, answer, by = "", call, isOutdated, isDisputed, taken } = decision;
  if (taken === null) {
    const chosen = answer && ` ${medium.prose(by, 40)} chose: ${sentenceIn(medium, answer)}`;
    return sentenceIn(medium, says) + (chosen ?? "");
  }
  if (stands(decision)) {
    const doubt = isDisputed ? " Agents differed on this." : "";
    return sentenceIn(medium, says) + (answer ? ` Confirmed by ${medium.prose(by, 40)}.` : doubt);
  }
  const first = `“${medium.prose(says.replace(/\.$/u, ""), 400)}”`;
  if (answer === undefined) return `After a later change, ${first} may no longer hold.`;
  const chosen = `${medium.prose(by, 40)} chose: ${sentenceIn(medium, answer)}`;
  const doubt =
    call && !isOutdated
      ? " Please check this: the call that showed the first reading has not changed its result."
      : "";
  return `Instead of ${first}, ${chosen}${doubt}`;
}

function statementOf(run: Run, decision: ListedDecision, i: number, medium: Medium): string {
  const { says, others, call, issue } = decision;
  // A reading that speaks of "the call" cannot be understood without it.
  const isCited = others.some((text) => /\bthe call\b/u.test(text));
  const isShown =
    call &&
    i < decisionsMax &&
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

/** An answer that would change something. */
function exampleAnswer(decisions: readonly ListedDecision[]): string {
  const open = decisions.findIndex(({ answer, others }) => answer === undefined && others[0]);
  return open < 0 ? "1a" : `${open + 1}${decisions[open]?.taken === 1 ? "a" : "b"}`;
}

const isGathered = ({ started }: Run, i?: number): boolean =>
  Boolean(started.parent) || (i !== undefined && started.config.merge.into !== "base");

function howToOverrule(run: Run, i: number | undefined, hasBoxes: boolean): string {
  if (isGathered(run, i)) return "You can overrule these in the final pull request.";
  const command = `\`/quorum choose ${exampleAnswer(listedDecisions(run, i))}\``;
  const how = `${hasBoxes ? tickHint : ""}comment ${command}`;
  return `The issue leaves these open. If you disagree, ${how}.`;
}

/**
 * The section for unit `i`, or for the whole run; none without decisions.
 * @param wordsMax beyond so many words, the least doubtful are folded.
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
  const byIssue = Map.groupBy(decisions.keys(), (n) => decisions[n]?.issue);
  // People answer by number, so decisions stand issue by issue only if their numbers do.
  const isGrouped = byIssue.size > 1 && [...byIssue.values()].flat().every((n, at) => n === at);
  const groups = isGrouped ? byIssue : new Map([[undefined, [...decisions.keys()]]]);
  const shownMin = isGrouped ? Number(!isOnGitHub) : unfoldedMin;
  const all = decisions.map(({ issue, ...one }, n) =>
    withOptions(run, { ...one, ...(issue && !isGrouped && { issue }) }, n, medium, hasBoxes),
  );
  if (all.length === 0) return [];
  const items = isOnGitHub ? fitLines(all, listCharsOf(run)) : all;
  const unlisted = countUnlistedDecisions(run);
  const place = isOnGitHub || !listsManyIssues(run) ? "" : " in the full evidence";
  const sections = Array.from({ length: items.length + 1 }, (_, shown) => {
    const lists = [...groups].flatMap(([issue, places]) => {
      const own = places.flatMap((n) => items[n] ?? []);
      const title = run.plan.units.find((one) => issue && one.issue === issue)?.title;
      const name = isGrouped && (issue ? `#${issue} ${medium.prose(title ?? "", 60)}` : "Later");
      const count = many(places.length - shown, shown > 0 ? "more decision" : "decision");
      const summary = (name && shown === 0 ? `${name}: ${count}` : count) + place;
      return [
        ...(name && shown > 0 ? [medium.bold(name)] : []),
        ...(shown > 0 ? [own.slice(0, shown).join("\n")] : []),
        ...(own[shown] ? [medium.folded(summary, own.slice(shown).join("\n"))] : []),
      ];
    });
    const blocks = [
      ...lists,
      ...(unlisted > 0 ? [`The list leaves out the ${unlisted} least doubtful.`] : []),
      ...(isOnGitHub ? [howToOverrule(run, i, hasBoxes)] : []),
    ];
    return medium.section("Decisions", blocks.join("\n\n"));
  });
  return sections
    .filter((text, shown) => shown <= shownMin || countUnfoldedWords(text) <= wordsMax)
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
