// The question for a batch of sections, and how its answer is read.
import { firstLine, readFields, type Field } from "../../core/brief/fields.ts";
import { isQuoted } from "../../core/brief/issue.ts";
import type { Asked } from "../../core/prompts/question.ts";
import { clipped } from "../../core/text/clip.ts";
import {
  sectionsText,
  type Readings,
  type SectionReading,
  type SpecSection,
} from "./model/section.ts";

const task =
  "You index some sections of the specification that the issue points to; others index the rest. " +
  "Your summaries are used to divide the work, and your requirements to see what tests cover. " +
  "Authors of code and tests read the sections themselves, so be brief.";

const form = `section: 4.1
summary: Why rounding matters.
section: 4.2
summary: Rounding of halves and of non-numbers; uses the number grammar.
must: Halves are rounded away from zero.
quote: ties MUST be rounded away from zero
must: A value that is not a number is an error.
quote: any other input is invalid
examples: yes

One section and one summary of at most 20 words for every [§id] shown. must: one short sentence \
for each rule that an implementation has to follow, grammar and error cases included; join \
related rules, at most 8 a section. quote: 3 to 12 consecutive words copied from that section. \
examples: yes if it shows concrete inputs with their results; do not repeat them as musts. \
Introductions, history, comparisons, registrations and advice get a summary alone.`;

export const askReading = (issue: string, sections: readonly SpecSection[]): Asked => ({
  task,
  form,
  sections: [
    ["issue", clipped(issue, 3000)],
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
/** With those two, each has a letter. */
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
  const readings: Readings = sections.flatMap(({ id, text: source }) => {
    const fields = groups.get(id);
    if (!fields) return [];
    const line = (key: string) => firstLine(fields.find((one) => one.key === key)?.value ?? "");
    const musts = fields.flatMap(({ key, value }, i) => {
      const next = fields[i + 1];
      const quote = next?.key === "quote" ? firstLine(next.value) : "";
      const isMust = key === "must" && !/^\(?(?:none|-)?\)?\.?$/iu.test(value);
      return isMust ? [{ says: clipped(value.replace(/\s+/gu, " "), 300), quote }] : [];
    });
    const wrong = musts.filter(({ quote }) => !isQuoted(quote, source));
    problems.push(...wrong.map(({ says }) => `§${id} does not contain the quote for "${says}"`));
    const kept = musts.filter((one) => !wrong.includes(one)).slice(0, mustsMax);
    const requirements = [
      ...kept.map(({ says, quote }) => ({ says, quote: clipped(quote, 200) })),
      ...(kept.length < musts.length ? [whole] : []),
      ...(/^yes/iu.test(line("examples")) ? [examples] : []),
    ].map((one, i) => ({ id: id + String.fromCharCode(97 + i), ...one }));
    return [{ id, summary: clipped(line("summary"), 200), requirements }];
  });
  return { readings, problems };
}
