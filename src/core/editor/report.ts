// What people read of the editor's work: its description, and the series of commits.
import { explainsItself, isCode } from "../comparison/pasteable-calls.ts";
import { clipResult } from "../comparison/script-output.ts";
import { onGitHub, sentenceIn, type Medium } from "../report/medium.ts";
import { capitalize } from "../report/numbers.ts";
import { shortSha } from "../kernel.ts";
import { isSingle } from "../pull-request/state.ts";
import type { Run } from "../run/state.ts";
import type { ResultRow, Text } from "./model/description.ts";
import type { Series } from "./model/series.ts";
import { descriptionOf, firstPushSinceWork, latestDescriptionOf } from "./run.ts";

/** The editor marks a refactoring for repositories whose subjects have a type. */
export const withoutType = (subject: string): string =>
  subject.replace(/^refactor: +(\S+)/u, (_, word: string) =>
    /^[a-z]+$/u.test(word) ? capitalize(word) : word,
  );

/** Of unit `i`. The final pull request of several units refers to theirs. */
export function commitsSection(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const subjects = run.units[i ?? (isSingle(run) ? 0 : -1)]?.subjects ?? [];
  const lines = subjects.map((one, n) => `${n + 1}. ${medium.prose(withoutType(one), 120)}`);
  if (lines.length === 0) return [];
  const list = lines.join("\n");
  // GitHub lists the commits again right below the description.
  return medium === onGitHub
    ? [medium.folded(`${lines.length} commits in reading order, each tested`, list)]
    : [medium.section("Commits, in reading order", list)];
}

/** What the pull request lacks because of a bug in Quorum. */
export function leftOutNotes(run: Run, i: number | undefined, medium: Medium): readonly string[] {
  const ofText = latestDescriptionOf(run, i)?.bug;
  const ofSeries = run.units[i ?? (isSingle(run) ? 0 : -1)]?.seriesBug;
  return [
    ...(ofText ? [`This description may be incomplete. ${sentenceIn(medium, ofText)}`] : []),
    ...(ofSeries ? [`The change is not split into commits. ${sentenceIn(medium, ofSeries)}`] : []),
  ];
}

function tableOf(rows: readonly ResultRow[], medium: Medium): string {
  const cell = (text: string, other = "") => medium.code(clipResult(text, other, 80), 200);
  const isCall = (input: string) =>
    !input.includes("`") && (isCode(input) || explainsItself({ input, result: "" }));
  const hasBefore = rows.some(({ before }) => before !== undefined);
  const lines = rows.map(({ label, before, after }) => [
    isCall(label) ? medium.code(label, 200) : medium.prose(label, 200),
    ...(hasBefore ? [before === undefined ? "–" : cell(before, after)] : []),
    cell(after, before),
  ]);
  const head = hasBefore ? ["Call", "Before", "After"] : ["Call", "Result"];
  return [head, head.map(() => "---"), ...lines].map((one) => `| ${one.join(" | ")} |`).join("\n");
}

/** Says which commit a description is about, if that is not the head. Empty otherwise. */
export function describedCommitNote(run: Run, i: number | undefined): string {
  const { writtenFor } = descriptionOf(run, i) ?? {};
  const { heads, foreign } = run.branch;
  const push = i === undefined ? firstPushSinceWork(run) : -1;
  const isPushedTo = push >= 0;
  if (writtenFor === undefined && !isPushedTo) return "";
  const own =
    writtenFor === undefined ? heads.slice(push).find((one) => !foreign.includes(one)) : writtenFor;
  const commit = own ? `commit ${shortSha(own)}` : "an earlier commit";
  const cause = isPushedTo
    ? "Somebody has pushed since"
    : "It could not be rewritten after a correction";
  return `> **This describes ${commit}.** ${cause}, so it may be out of date.`;
}

export const descriptionText = ({ parts }: Text, medium: Medium): string =>
  parts
    .map((part) => (typeof part === "string" ? medium.paragraphs(part) : tableOf(part, medium)))
    .join("\n\n");

export function seriesLine(id: string, { commits, because }: Series): string | null {
  const subjects = commits.map(({ subject }) => withoutType(subject)).join("; ");
  if (commits.length > 0)
    return `${id} is ordered into ${commits.length} tested commits: ${subjects}`;
  return because === undefined ? null : `${id} stays one commit: ${because}`;
}
