// The one comment of a vote on GitHub.
import { shortSha } from "../../../core/kernel.ts";
import { budgetAsk } from "../../../core/report/budget.ts";
import {
  code,
  fenced,
  fitLines,
  folded,
  neutral,
  prose,
  sentence,
} from "../../../core/report/markdown.ts";
import { capitalize } from "../../../core/report/numbers.ts";
import type { Run } from "../../../core/run/state.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { claimMarkdown } from "../../check/report/claims.ts";
import type { Offer, RankedCandidate, VoteResult } from "../model/result.ts";
import { evidenceWords, faultWords, offerWords, standingOf, tableOf } from "./words.ts";

export const pullName = ({ number }: { readonly number: number }): string => `#${number}`;

/** The name of a pull request stays a link. */
const nameMarkdown = (name: string): string => (/^#\d+$/u.test(name) ? name : neutral(name));

const safeCode = (text: string, charsMax: number): string => code(redactShapes(text), charsMax);

function tableMarkdown(result: VoteResult): readonly string[] {
  if (result.rows.length === 0) return [];
  const chars = { call: 60, cell: 40 };
  const { names, rows } = tableOf(result, chars);
  const head = ["Call", "Today", ...names.map(nameMarkdown)];
  const body = rows.map(({ number, says, call, today, cells }) => [
    (number === null ? "" : `[${number}] `) +
      `${says && `${neutral(says, 300)}<br>`}${safeCode(call, chars.call)}`,
    safeCode(today, chars.cell),
    ...cells.map((one) =>
      one ? `${one.isWrong ? "❌ " : ""}${safeCode(one.text, chars.cell)}` : "?",
    ),
  ]);
  const table = [head, head.map(() => "---"), ...body].map((cells) => `| ${cells.join(" | ")} |`);
  const below = rows.flatMap(({ number, whole }) =>
    number === null
      ? []
      : [
          `[${number}]`,
          fenced(whole.call, 1500),
          ...(whole.results.length > 0 ? [fenced(whole.results.join("\n"), 1500)] : []),
        ].join("\n"),
  );
  const details =
    below.length > 0 ? [folded("The numbered calls in full", below.join("\n\n"))] : [];
  return [table.join("\n"), ...details];
}

function standingMarkdown(candidate: RankedCandidate, result: VoteResult): string {
  const { words, points } = standingOf(candidate, result);
  const below = points.map((one) => `  - ${prose(redactShapes(one), 600)}`);
  return [`- ${nameMarkdown(candidate.name)} ${words}`, ...below].join("\n");
}

function offerMarkdown(offer: Offer, branch: string | null): string {
  const words = offerWords(offer, nameMarkdown);
  if (branch !== null) return `The branch ${code(branch)} has ${words}.`;
  return `This patch gives ${words}.\n\n${folded("The patch", fenced(offer.diff, 20_000, "diff"))}`;
}

/** GitHub takes 65,536. */
const commentCharsMax = 60_000;

function resultMarkdown(result: VoteResult, branch: string | null): string {
  const { winner, because, question, offer, notes, why, decisions = [] } = result;
  const verdict =
    winner === null
      ? `no winner. ${sentence(because ?? "", 1500)}`
      : `${nameMarkdown(winner)} wins the vote${faultWords(result).replace("which", "but")}.`;
  const limits = notes.map((note) => `- ${prose(note, 800)}`).join("\n");
  const parts = [
    `**Quorum:** ${verdict}`,
    ...(why ? [prose(why, 700)] : []),
    ...(question && !decisions[0] ? [`**Question:** ${prose(question, 1000)}`] : []),
    ...tableMarkdown(result),
    result.candidates.map((one) => standingMarkdown(one, result)).join("\n"),
    ...(result.evidence ? [evidenceWords(result)] : []),
    ...(offer ? [offerMarkdown(offer, branch)] : []),
    ...decisions.map((one) => claimMarkdown(one)),
    ...(limits ? [folded("What limits this result", limits)] : []),
  ];
  return fitLines(parts, commentCharsMax, () => "The rest is too long for a comment.").join("\n\n");
}

const againHint = "Comment `/quorum vote` to hold it again.";

/** @param branch that of the offer, if it was pushed. */
export function voteComment(run: Run, branch: string | null): string {
  const [{ phase, started }, voted] = [run, run.features.vote];
  const pulls = (started.check?.pulls ?? [])
    .map((one) => `${nameMarkdown(pullName(one))} at ${neutral(shortSha(one.head))}`)
    .join(", ");
  if (voted) {
    const scope = `Compared: ${pulls}. Nothing was merged or closed.`;
    return `${resultMarkdown(voted.result, branch)}\n\n${scope}`;
  }
  if (phase.kind === "checking") {
    const failure = run.retries.get("checkPull");
    const waiting = failure ? ` It will try again: ${sentence(failure.because, 1200)}` : "";
    return `**Quorum** is comparing ${pulls}.${waiting}`;
  }
  const failed = (cause: string, next: string) =>
    `**Quorum** could not finish the vote. ${sentence(capitalize(cause), 1200)}\n\n${next}`;
  if (phase.kind === "failed") return failed(phase.because, againHint);
  if (phase.kind === "blocked") {
    return failed(phase.cause, phase.budget ? budgetAsk(run, phase.budget) : againHint);
  }
  return phase.kind === "stopped"
    ? `**Quorum:** the vote was stopped. ${againHint}`
    : "**Quorum:** this vote has ended, because another took its place or the issue was closed.";
}
