// The question for a brief.
import { contractRule } from "../../features/contracts/prompts.ts";
import { approvalRule, modulesRule } from "../../features/modules/prompts.ts";
import { sectionsRule } from "../../features/specification/model/brief.ts";
import { packageForm } from "../../languages/packages.ts";
import { letterOf, type Brief } from "../brief/brief.ts";
import { firstLine, readFields } from "../brief/fields.ts";
import { briefText } from "../brief/issue.ts";
import type { Bounds } from "../brief/mistakes.ts";
import type { AnswerOf } from "../election/election.ts";
import { no, ok, type Result } from "../kernel.ts";
import { clipped } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { Asked, Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/brief.yaml");

const languageRule = (language: string): string => prompts("languageRule", { language });

const packagesRule = (manifests: readonly string[], parts: boolean): string =>
  "Only if a unit cannot reasonably do without a new package, give it a line " +
  `\`package: ${packageForm}\` (${manifests.slice(0, 3).join(", ")}) for each; it then waits ` +
  `for a person.${parts ? " A part gets its packages from a unit before it." : ""}`;

/** @param setup an example of an import; null where no example can be run. */
export function askBrief(
  sections: readonly Section[],
  bounds: Bounds,
  setup: string | null,
): Asked {
  const { given, unitsMax, linesMax, filesMax, parts, metrics, packages } = bounds;
  const settled = given.length > 0;
  const stated =
    setup === null
      ? prompts("requirements").replace(/\n(?:call|gives):.*/gu, "")
      : prompts("requirements");
  const examples =
    "call (optional) is a single call that a reader can paste, not a list of calls; it is run on " +
    "today's code after setup. gives is its literal result afterwards, or `throws SomeError`.";
  const own = [
    "Write one must for each demand, with a quote copied from the issue, and up to 2 stays for " +
      "nearby behaviour that could break. Add `check: read` to a must that no test can show.",
    ...(setup === null ? [] : [examples]),
    ...(metrics.length > 0
      ? [`A must may set a bar for ${metrics.join(", ")}: \`measure: ${metrics[0]} <= 200\`.`]
      : []),
    "If the issue asks for no change, write only `kind: answer` and `reply:` with a helpful " +
      "answer in its author's language; if all that it asks for is true today, `kind: holds`, " +
      "`command:` with a short shell command whose output shows it, and `reply:`.",
  ];
  const form = [
    "kind: change",
    ...(settled || setup === null ? [] : [`setup: ${setup}`]),
    prompts("unit"),
    settled ? `covers: ${given[0]?.id}` : stated,
    "",
    bounds.runsCommands ? `${prompts("keysRule")} ${prompts("generateRule")}` : prompts("keysRule"),
    ...(packages ? [packagesRule(packages.manifests, parts)] : []),
    ...(settled ? ["The requirements are settled. covers: those that hold after the unit."] : own),
    ...(bounds.spec ? [sectionsRule(bounds.spec)] : []),
    unitsMax === 1
      ? "Write exactly one unit."
      : bounds.modules
        ? modulesRule(bounds, bounds.modules)
        : bounds.splits
          ? "Write at least two units: repeat from `unit:`, with `after: 1` where one needs unit 1."
          : "Each unit costs several agents, so one fix or feature is one unit. Split only " +
            `independent features, or what exceeds ${linesMax} lines or ${filesMax} files of ` +
            `code, into as few units as possible: repeat from \`unit:\`, with \`after: 1\` where ` +
            "one needs unit 1.",
    ...(parts && !bounds.modules
      ? [`Beyond ${unitsMax} units, write \`part:\` for \`unit:\`; it is split later.`]
      : []),
    prompts("question"),
    ...(bounds.language ? [languageRule(bounds.language)] : []),
    ...(bounds.contracts && !settled ? [contractRule] : []),
  ];
  return { task: prompts("task"), sections, form: form.join("\n") };
}

// § The ballot on briefs: it names every one that would do, so that equally good ones cannot tie.

const replyForm = "`approve: A`, or a line `fault: …` and then\napprove: none";

const hasInterfaces = (brief: Brief): boolean =>
  brief.kind === "change" && brief.units.some((unit) => unit.interface);

const hasContracts = (brief: Brief): boolean =>
  brief.kind === "change" && brief.requirements.some(({ contract }) => contract);

/** A lone answer to a question has no demands to be covered, and no rival. */
const isOneAnswer = (briefs: readonly Brief[]): boolean =>
  briefs.length === 1 && briefs[0]?.kind === "answer";

/** @param briefs in the order in which they are shown. */
export const askApproval = (sections: readonly Section[], briefs: readonly Brief[]): Asked => ({
  task: isOneAnswer(briefs)
    ? prompts("replyTask")
    : [
        prompts("task__approval"),
        ...(briefs.some(hasInterfaces) ? [approvalRule] : []),
        ...(briefs.some(hasContracts) ? [prompts("contractsRule")] : []),
      ].join(" "),
  form: isOneAnswer(briefs) ? replyForm : prompts("form"),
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
