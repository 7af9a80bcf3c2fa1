// The questions to the editor, and how its commits are read.
import { clipResult } from "../comparison/script-output.ts";
import { sharedSetupText } from "../comparison/shared-setup.ts";
import type { AgentQuestion, Section } from "../prompts/question.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { Fact, Flaws } from "./model/description.ts";
import { numberedText, type NumberedPatch } from "./model/numbered-patch.ts";
import { commitLines, commitLinesMax, type PlannedCommit, type Range } from "./model/series.ts";

const prompts = openPrompts("src/core/editor/prompts.yaml");

/** Each commit costs a run of tests and two requests to GitHub. */
const commitsMax = 12;

export const editorQuestion = (about: readonly Section[], patch: NumberedPatch): AgentQuestion => ({
  task: prompts("task", { lines: commitLines, linesMax: commitLinesMax }),
  sections: [...about, ["patch to split", numberedText(patch)]],
  form: prompts("form", { commitsMax }),
});

export const editorFeedback = {
  tooLarge: (subject: string, count: number) => prompts("tooLarge", { subject, count }),
  fails: (subject: string, failure: string) => prompts("fails", { subject, failure }),
  next: prompts("next"),
};

const field = /^[-*# ]{0,6}(?:\d\d?[.)] \**)?(commit|why|lines)(?: \d\d?)?(?::\*\*|\*\*:|:)(.*)/iu;
const onlyNumbers = /^[\d\s,.;`–-]+$/u;

const rangesIn = (text: string): readonly Range[] =>
  [...text.matchAll(/(\d{1,7})(?: *(?:[-–]|\.\.) *(\d{1,7}))?/gu)].map(([, from, to = from]) => [
    Number(from),
    Number(to),
  ]);

/** Commits beyond the limit become part of the last one. */
export function readCommits(answer: string): readonly PlannedCommit[] {
  const written: Record<string, string>[] = [];
  let open: string | undefined;
  for (const line of answer.split(/\r?\n/u)) {
    const [, label, text = line] = field.exec(line) ?? [];
    const continues = open === "why" ? line.trim() !== "" : onlyNumbers.test(line);
    open = label?.toLowerCase() ?? (continues && open !== "commit" ? open : undefined);
    if (open === "commit") written.push({});
    const last = written.at(-1);
    if (last && open) last[open] = `${last[open] ?? ""} ${text.trim()}`.trim();
  }
  return written
    .filter(({ commit }) => commit)
    .slice(0, commitsMax)
    .map(({ commit = "", why = "", lines = "" }) => ({
      subject: clipText(commit.replace(/\.$/u, ""), 120),
      body: clipText(why, 700),
      lines: rangesIn(lines).slice(0, 500),
    }));
}

const factNames = {
  change: "changes for today's callers",
  limit: "limit",
  example: "the most typical task of a user",
  task: "task of a user",
  rare: "rare fault or doubt",
  old: "old bug",
  call: "call",
} as const;

function factLine({ kind, says, call }: Fact, at: number): string {
  const { input = "", before, after = "" } = call ?? {};
  const past = before === undefined ? "" : ` | before: ${clipResult(before, after)}`;
  const ran = call && `${clipText(input, 400)}${past} | now: ${clipResult(after, before)}`;
  const text = [says, ran].filter(Boolean).join(" Quorum ran: ");
  return `F${at + 1} (${factNames[kind]}): ${text.replace(/\s*\n\s*/gu, " ")}`;
}

export const describerQuestion = (
  about: readonly Section[],
  facts: readonly Fact[],
  wordsMax: number,
): AgentQuestion => ({
  task: prompts("describe"),
  sections: [
    ...about,
    ["facts", facts.map(factLine).join("\n") || "None."],
    [
      "what the calls rely on",
      clipText(sharedSetupText(facts.flatMap((f) => f.call ?? [])), 12_000),
    ],
  ],
  form: prompts("describeForm", { words: Math.round(wordsMax * 0.09) * 10 }),
});

/** Null where nothing is wrong. */
export function describerFeedback(flaws: Flaws, words: number, wordsMax: number) {
  const named = (numbers: readonly number[]) => numbers.map((number) => `F${number}`).join(", ");
  const { missing, repeated, unknown, unfolded, obscure, hasOwnTable } = flaws;
  const problems = [
    missing[0] && prompts("missing", { facts: named(missing) }),
    repeated[0] && prompts("repeated", { facts: named(repeated) }),
    unknown[0] && prompts("unknown", { facts: named(unknown) }),
    unfolded[0] && prompts("unfolded", { facts: named(unfolded) }),
    obscure[0] && prompts("obscure", { facts: named(obscure) }),
    hasOwnTable && prompts("ownTable"),
    words > wordsMax && prompts("tooLong", { words, wordsMax }),
  ].filter(Boolean);
  return problems[0] ? { problem: problems.join("\n"), next: prompts("describeAgain") } : null;
}
