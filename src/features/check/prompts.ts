// What the agents of a check are asked, and how their answers are read.
import { no, ok, type Result } from "../../core/kernel.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { clipAround } from "../../core/text/clip.ts";
import { escapeInvisible } from "../../core/text/sanitize.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { Harness } from "../../languages/scripts.ts";
import type { CheckFinding } from "./model.ts";

const prompts = openPrompts("src/features/check/prompts.yaml");

export const askProbe = (
  sections: readonly Section[],
  harnesses: readonly Harness[],
): AgentQuestion => ({
  task: prompts("probeTask"),
  sections,
  form: [
    prompts("probeForm"),
    ...harnesses.map(({ language, instructions }) => `In ${language}: ${instructions}`),
  ].join("\n\n"),
});

export const nextProbe = prompts("nextProbe");

/** Each fenced block, with the index of the harness that its tag names, or else 0. */
export function readProbes(answer: string, harnesses: readonly Harness[]) {
  const blocks = [...answer.matchAll(/^(`{3,})([^\n`]*)\n([^]*?)\n\1 *$/gmu)];
  return blocks.slice(0, 3).map(([, , tag = "", script = ""]) => {
    const name = tag.trim().toLowerCase();
    const start = name === "bash" ? "sh" : /^[jt]s$/u.test(name) ? name.slice(0, 1) : name;
    const index = harnesses.findIndex(({ language }) => language.toLowerCase().startsWith(start));
    return { harness: Math.max(0, index), script };
  });
}

type ShownDifference = Pick<CheckFinding, "call" | "before" | "after">;

export const differenceText = ({ call, before, after }: ShownDifference): string =>
  escapeInvisible(
    `${call}\n  before: ${clipAround(before, [after], 300)}\n` +
      `  after: ${clipAround(after, [before], 300)}`,
  );

export const askBallot = (
  sections: readonly Section[],
  differences: readonly (ShownDifference & Pick<CheckFinding, "setup">)[],
): AgentQuestion => ({
  task: prompts("ballotTask"),
  form: prompts("ballotForm"),
  sections: [
    ...sections,
    ["what the calls rely on", [...new Set(differences.map(({ setup }) => setup))].join("\n")],
    ["findings", differences.map((one, i) => `[${i + 1}] ${differenceText(one)}`).join("\n")],
  ],
});

/** A ballot's verdict on differences with one cause. */
export interface CheckRuling {
  readonly kind: CheckFinding["kind"];
  /** Indices of differences, the clearest first. */
  readonly about: readonly number[];
  readonly place: { readonly path: string; readonly line: number } | null;
  readonly reason: string;
}

/** A number that has several verdicts gets the first of these. */
const verdicts = ["regression", "asked", "harmless"] as const;

export function readBallot(answer: string, count: number): Result<readonly CheckRuling[], string> {
  const left = new Set(Array.from({ length: count }, (_, i) => i));
  const rulings: CheckRuling[] = [];
  for (const kind of verdicts) {
    const pattern = new RegExp(`^[-* ]{0,4}${kind}[*:]{1,3} (.*)`, "gimu");
    for (const [, text = ""] of answer.matchAll(pattern)) {
      const list = /^(?:[\d[\], ]|(?<=\d)[-–](?=\d))*/u.exec(text)?.[0] ?? "";
      const about: number[] = [];
      for (const [, from, to = from] of list.matchAll(/(\d+)(?:[-–](\d+))?/gu)) {
        if (Number(from) < 1 || Number(to) > count) return no(`The numbers are 1 to ${count}.`);
        for (let i = Number(from) - 1; i < Number(to); i += 1) if (left.delete(i)) about.push(i);
      }
      if (about.length === 0) continue;
      const rest = text.slice(list.length).replace(/^[-–—: ]+/u, "");
      const [named = "", path, line] = /^`?([^\s:`]+):(\d+)\S* [-–—: ]*/u.exec(rest) ?? [];
      const reason = rest.slice(named.length).trim();
      if (kind === "regression" && reason === "") return no("A regression needs its reason.");
      rulings.push({ kind, about, place: path ? { path, line: Number(line) } : null, reason });
    }
  }
  const missing = [...left].map((i) => i + 1).join(" ");
  return missing === "" ? ok(rulings) : no(`No verdict was given on ${missing}.`);
}
