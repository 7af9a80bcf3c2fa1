// The question for the reader of decisions, and the lines of its answer that name things by number.
import { sharesOfTexts } from "../context/view.ts";
import { claimLine, decisionsMax, type Claim, type Decision } from "../election/examination.ts";
import type { WrittenClaims } from "../prompts/examine.ts";
import type { AgentQuestion, Section } from "../prompts/question.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { ListedDecision } from "./model.ts";

const prompts = openPrompts("src/core/decisions/prompts.yaml");

const [issuesCharsMax, setupCharsMax, lineCharsMax] = [48_000, 3000, 700];

/** What agents have stated about the work. Each call has its result on the finished code. */
export interface Notes {
  readonly decisions: readonly ListedDecision[];
  /** Of a backlog: its issues in their order. */
  readonly issues: readonly { readonly number: number; readonly text: string }[];
  /** The rare faults of its earlier issues whose calls give another result now. */
  readonly faults: readonly (Claim & { readonly id: string })[];
  /** Those of its earlier issues. */
  readonly limitations: readonly string[];
}

/** The decisions that the reader has written, by their numbers, and its other lines. */
export interface ReaderAnswer {
  readonly statements: readonly (readonly [number, Decision])[];
  readonly rest: string;
}

export interface ReaderJob {
  readonly asked: AgentQuestion;
  /** Gives the statements that have a result, and a row for each call that the reader has added. */
  run(
    written: WrittenClaims,
  ): Promise<Pick<ReaderAnswer, "statements"> & { readonly rows: readonly string[] }>;
}

/** Its words are a person's, or have their letter from a plan or an earlier reading. */
export const isFixed = ({ answer, pending, taken }: ListedDecision): boolean =>
  (answer ?? pending) !== undefined || taken !== undefined;

function noteText(decision: ListedDecision, i: number): string {
  const { others, issue, isDisputed, isOutdated, approval, answer } = decision;
  const remarks = [
    issue && `of #${issue}`,
    isDisputed && "agents differed",
    isOutdated && !answer && "its result has changed",
    approval && (approval === "doubted" ? "approved, but an agent doubts it" : "approved"),
    answer && "answered",
    isFixed(decision) && "fixed",
  ].filter(Boolean);
  const taken = clipText(claimLine(decision), lineCharsMax);
  const head = `${i + 1}${remarks[0] ? ` (${remarks.join("; ")})` : ""}: ${taken}`;
  return [head, ...others.map((one) => `  or: ${one}`)].join("\n");
}

/** Long issues give way to short ones. */
function issuesText(issues: Notes["issues"]): string {
  const texts = issues.map(({ number, text }) => `#${number} ${text}`);
  const shares = sharesOfTexts(texts, issuesCharsMax);
  return texts.map((text, i) => clipText(text, shares[i] ?? 0)).join("\n\n");
}

/** @param setupExample null where no calls can run. */
export function readerQuestion(
  work: readonly Section[],
  { decisions, issues, faults, limitations }: Notes,
  setupExample: string | null,
): AgentQuestion {
  const setup = new Set(decisions.flatMap(({ call }) => call?.setup ?? []));
  const numbered = (letter: string, lines: readonly string[]) =>
    lines.map((line, n) => `${letter}${n + 1} ${line}`).join("\n");
  return {
    task: prompts("task", { decisionsMax }),
    form: prompts("form", { setupExample: setupExample ?? "" }),
    sections: [
      ...work,
      ["the series of issues, in its order", issuesText(issues)],
      ["the notes", decisions.map(noteText).join("\n") || "There are none."],
      [
        "the setup of calls",
        setupExample === null
          ? "No calls can run here."
          : clipText([...setup].join("\n"), setupCharsMax),
      ],
      ["rare faults whose result has changed", numbered("R", faults.map(claimLine))],
      ["limitations of earlier issues", numbered("L", limitations)],
    ],
  };
}

export const resultsFeedback = (rows: readonly string[]) => ({
  problem: prompts("results", { rows: rows.join("\n") }),
  next: prompts("next"),
});

/** The lines `holds:`, `settled:` and `gone:`. Numbers count from 1. */
export function readVerdicts(answer: string) {
  const lines = [...answer.matchAll(/^[-*` ]{0,4}(holds|settled|gone)[*`]{0,2}:(.*)/gimu)];
  const textsOf = (name: string) =>
    lines.flatMap(([, label = "", text = ""]) => (label.toLowerCase() === name ? text : []));
  const namesIn = (name: string): readonly string[] =>
    textsOf(name).flatMap((text) => text.match(/(?<![#\w])[RL]?\d+\b/gu) ?? []);
  const settled = textsOf("settled").map((text) => {
    const [, number = "", quote = ""] = /^\W{0,4}(\d\d?)\W{0,4}["“](.*)["”]/u.exec(text) ?? [];
    return { number: Number(number), quote };
  });
  return { holding: namesIn("holds").map(Number), settled, gone: namesIn("gone") };
}
