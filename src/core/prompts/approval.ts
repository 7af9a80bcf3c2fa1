// The ballot on briefs: it names every one that would do, so that equally good ones cannot tie.
import { approvalRule } from "../../features/modules/prompts.ts";
import { letterOf, type Brief } from "../brief/brief.ts";
import { firstLine, readFields } from "../brief/fields.ts";
import { briefText } from "../brief/text.ts";
import { clipped } from "../text/clip.ts";
import type { AnswerOf } from "../election/election.ts";
import { no, ok, type Result } from "../kernel.ts";
import type { Asked, Section } from "./question.ts";

const task =
  "You are an experienced maintainer. Others wrote briefs for this issue. Approve every brief " +
  "that would do, so all of them if they are equally good. A brief would do if the issue is " +
  "settled after it, nothing else breaks, nothing unasked is built, and its statements and " +
  'examples are right. Results after "gives today" were measured; those after "afterwards" are ' +
  "its author's claim. Wording, and choices that the issue leaves open, are no faults.";

const form = `demand: negative halves round away from zero => A:R1 B:R1
demand: the same for ceil => A:R2
fault: B leaves ceil(-2.5) as it is.
approve: A

One demand line for each thing that the issue asks, with the requirement that covers it in each \
brief (A:reply where a reply settles it, A:none where \
nothing does). One fault line for each brief that you do not approve. \
Last, approve: the letters of all that would do, or none.`;

const replyTask =
  "You are an experienced maintainer. Approve the brief if no work should start on this issue, " +
  "and what the brief says to its author is right.";

const replyForm = "`approve: A`, or a line `fault: …` and then\napprove: none";

const hasInterfaces = (brief: Brief): boolean =>
  brief.kind === "change" && brief.units.some((unit) => unit.interface);

const contractsRule =
  "Code that breaks a contract is refused, so one that right code would break for some of its " +
  "inputs is a fault. Having no contract is none.";

const hasContracts = (brief: Brief): boolean =>
  brief.kind === "change" && brief.requirements.some(({ contract }) => contract);

/** A lone answer to a question has no demands to be covered, and no rival. */
const isOneAnswer = (briefs: readonly Brief[]): boolean =>
  briefs.length === 1 && briefs[0]?.kind === "answer";

/** @param briefs in the order in which they are shown. */
export const askApproval = (sections: readonly Section[], briefs: readonly Brief[]): Asked => ({
  task: isOneAnswer(briefs)
    ? replyTask
    : [
        task,
        ...(briefs.some(hasInterfaces) ? [approvalRule] : []),
        ...(briefs.some(hasContracts) ? [contractsRule] : []),
      ].join(" "),
  form: isOneAnswer(briefs) ? replyForm : form,
  sections: [
    ...sections,
    ...briefs.map((one, i): Section => [`brief ${letterOf(i)}`, briefText(one)]),
  ],
});

/** What a ballot says of each of so many briefs, in the order in which they were shown. */
export function readApproval(
  text: string,
  briefs: number,
): Result<AnswerOf<"approval">["briefs"], string> {
  const fields = readFields(text, ["demand", "fault", "approve"]);
  const values = (key: string) => fields.flatMap((one) => (one.key === key ? [one.value] : []));
  const letters = Array.from({ length: briefs }, (_, i) => letterOf(i));
  const line = firstLine(values("approve").at(-1) ?? "");
  const named = line.split(/\W+/u).filter((word) => !/^(?:|and|briefs?|none)$/iu.test(word));
  if (line === "" || named.some((word) => !letters.includes(word))) {
    return no(
      `A line \`approve:\` is needed, with nothing but letters (${letters.join(" ")}) or none.`,
    );
  }
  const opensWith = (letter: string) => new RegExp(`^(?:[Bb]rief )?(?:${letter})\\b[: ]*`, "u");
  const shared = values("fault").filter((one) => !opensWith(letters.join("|")).test(one));
  return ok(
    letters.map((letter) => {
      const about = opensWith(letter);
      const own = values("fault").filter((one) => about.test(one));
      const faults = named.includes(letter) ? own : [...own, ...shared];
      const covers = new RegExp(`\\b${letter}:(?!\\W*(?:$|no|missing|n/a|[a-z]:))`, "iu");
      return {
        approved: named.includes(letter),
        covered: values("demand").filter((one) => covers.test(one.split("=>").at(-1) ?? "")).length,
        fault: clipped(faults.map((one) => one.replace(about, "")).join(" "), 800),
      };
    }),
  );
}
