// The question for a batch of sections, how its answer is read, and the rule for test authors.
import { firstLine, readFields, type Field } from "../../core/brief/fields.ts";
import { isQuoted } from "../../core/brief/issue.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import type { PlanBounds } from "./model/issues.ts";
import {
  sectionsText,
  type SectionReading,
  type SectionReadings,
  type SpecSection,
} from "./model/section.ts";

const prompts = openPrompts("src/features/specification/prompts.yaml");

export const askReading = (issue: string, sections: readonly SpecSection[]): AgentQuestion => ({
  task: prompts("readingTask"),
  form: prompts("readingForm"),
  sections: [
    ["issue", clipText(issue, 3000)],
    ["sections", sectionsText(sections)],
  ],
});

/** Stands in where no agent's reading is usable, so that the section is not lost. */
export const wholeReading = ({ id }: SpecSection): SectionReading => ({
  summary: "Not summarized.",
  requirements: [{ id: `${id}a`, ...whole }],
});

const whole = { says: "Everything that this section requires.", quote: "" };
const examples = {
  says: "Its examples give the results shown.",
  quote: "",
  examples: true,
} as const;
/** Leaves two letters of the alphabet for `whole` and `examples`. */
const mustsMax = 24;

/** Requirements whose quotes are not in their section give way to one for the whole section. */
export function readReadings(text: string, sections: readonly SpecSection[]) {
  const groups = new Map<string, Field[]>();
  let open: Field[] = [];
  for (const field of readFields(text, ["section", "summary", "must", "quote", "examples"])) {
    if (field.key !== "section") open.push(field);
    else groups.set(/\w+(?:\.\w+)*/u.exec(field.value)?.[0] ?? "", (open = []));
  }
  const problems: string[] = [];
  const readings: SectionReadings = sections.flatMap(({ id, text: source }) => {
    const fields = groups.get(id);
    if (!fields) return [];
    const line = (key: string) => firstLine(fields.find((one) => one.key === key)?.value ?? "");
    const musts = fields.flatMap(({ key, value }, i) => {
      const next = fields[i + 1];
      const quote = next?.key === "quote" ? firstLine(next.value) : "";
      const isMust = key === "must" && !/^\(?(?:none|-)?\)?\.?$/iu.test(value);
      return isMust ? [{ says: clipText(value.replace(/\s+/gu, " "), 300), quote }] : [];
    });
    const wrong = musts.filter(({ quote }) => !isQuoted(quote, source));
    problems.push(...wrong.map(({ says }) => `§${id} does not contain the quote for "${says}"`));
    const kept = musts.filter((one) => !wrong.includes(one)).slice(0, mustsMax);
    const requirements = [
      ...kept.map(({ says, quote }) => ({ says, quote: clipText(quote, 200) })),
      ...(kept.length < musts.length ? [whole] : []),
      ...(/^yes/iu.test(line("examples")) ? [examples] : []),
    ].map((one, i) => ({ id: id + String.fromCharCode(97 + i), ...one }));
    return [{ id, summary: clipText(line("summary"), 200), requirements }];
  });
  return { readings, problems };
}

interface PlanTerms {
  readonly linesMax: number;
  readonly metric: string;
  readonly language: string | undefined;
}

export function askPlan(
  sections: readonly Section[],
  { split, charsMax }: PlanBounds,
  { linesMax, metric, language }: PlanTerms,
): AgentQuestion {
  const form = [
    prompts("planForm", { linesMax, charsMax }),
    split ? prompts("planSplit") : prompts("planWhole", { metric }),
    ...(language ? [prompts("planLanguage", { language })] : []),
  ];
  return { task: prompts("planTask"), sections, form: form.join("\n") };
}

/** Tells test authors to cite requirements. @param id one of them, as an example. */
export const citationRule = (id: string): string =>
  prompts("citationRule", { id, idInName: id.replaceAll(".", "_") });
