// The question for a brief, and the ballot on briefs. A ballot names every brief that would do, so
// that equally good ones cannot tie.
import { packageForm } from "../../languages/packages.ts";
import { letterOf, type Brief } from "../brief/brief.ts";
import { commandCharsMax, packagesMax, type BriefBounds } from "../brief/checks-before-ballot.ts";
import { firstLine, readFields } from "../brief/fields.ts";
import { briefText } from "../brief/text.ts";
import type { AnswerOf } from "../election/election.ts";
import { no, ok, type Result } from "../kernel.ts";
import { toolchainsMax } from "../recipe/toolchains.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { AgentQuestion, Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/brief.yaml");

function packagesRule(manifests: readonly string[], parts: boolean): string {
  const rule = prompts("packagesRule", {
    packageForm,
    packagesMax,
    manifests: manifests.slice(0, 3).join(", "),
  });
  return parts ? `${rule} ${prompts("packagesOfParts")}` : rule;
}

/** How the work is to be divided into units. */
function unitsRule(bounds: BriefBounds): string {
  const { unitsMax, linesMax, splits } = bounds;
  if (unitsMax === 1) return prompts("oneUnit");
  if (splits) return prompts("severalUnits");
  if (bounds.hasEarlySolutions) return prompts("unitsBesideEarlySolutions", { linesMax });
  if (bounds.awaitsApproval && !bounds.isFollowed) return prompts("unitsToApprove", { linesMax });
  return prompts("fewUnits", { linesMax });
}

/** @param setup an example of an import; null where no example can be run. */
export function askBrief(
  sections: readonly Section[],
  bounds: BriefBounds,
  setup: string | null,
): AgentQuestion {
  const { given, unitsMax, filesMax, parts, metrics, packages } = bounds;
  const settled = given.length > 0;
  const stated =
    setup === null
      ? prompts("requirementsExample").replace(/\n(?:call|gives):.*/gu, "")
      : prompts("requirementsExample");
  const own = [
    prompts("requirementsRule"),
    ...(setup === null ? [] : [prompts("examplesRule")]),
    ...(metrics.length > 0
      ? [prompts("measureRule", { metrics: metrics.join(", "), first: metrics[0] ?? "" })]
      : []),
    prompts("noChangeRule"),
  ];
  const form = [
    "kind: change",
    ...(settled || setup === null ? [] : [`setup: ${setup}`]),
    prompts("unitExample"),
    settled ? `covers: ${given[0]?.id}` : stated,
    "",
    prompts("keysRule") +
      (bounds.runsCommands ? ` ${prompts("generateRule", { commandCharsMax })}` : ""),
    ...(bounds.runsCommands
      ? [prompts("testRule"), prompts("toolchainRule", { toolchainsMax })]
      : []),
    ...(bounds.pageRule ? [bounds.pageRule] : []),
    prompts("openRule"),
    ...(bounds.awaitsApproval ? [prompts("readerRule")] : []),
    bounds.isFollowed ? prompts("choicesForAuthors") : prompts("choicesBetweenUnits"),
    packages ? packagesRule(packages.manifests, parts) : prompts("noPackages"),
    ...(settled ? [prompts("settledRule")] : own),
    unitsRule(bounds),
    ...(unitsMax > 1
      ? [prompts("unitsLimit", { unitsMax, andParts: parts ? " and parts" : "" })]
      : []),
    ...(filesMax === undefined ? [] : [prompts("filesLimit", { filesMax })]),
    ...(bounds.rearrangeRule ? [bounds.rearrangeRule] : []),
    ...(parts ? [prompts("partsRule")] : []),
    prompts("questionRule"),
    ...(bounds.language ? [prompts("languageRule", { language: bounds.language })] : []),
    ...(bounds.contractRule ? [bounds.contractRule] : []),
  ];
  return { task: prompts("briefTask"), sections, form: form.join("\n") };
}

const rearranges = (brief: Brief): boolean =>
  brief.kind === "change" && brief.units.some(({ duty }) => duty);

const hasContracts = (brief: Brief): boolean =>
  brief.kind === "change" && brief.requirements.some(({ contract }) => contract);

/** A lone answer to a question has no demands to be covered, and no rival. */
const isOneAnswer = (briefs: readonly Brief[]): boolean =>
  briefs.length === 1 && briefs[0]?.kind === "answer";

/** @param briefs in the order in which they are shown. */
export const askApproval = (
  sections: readonly Section[],
  briefs: readonly Brief[],
): AgentQuestion => ({
  task: isOneAnswer(briefs)
    ? prompts("replyTask")
    : [
        prompts("approvalTask"),
        ...(briefs.some(rearranges) ? [prompts("rearrangementRule")] : []),
        ...(briefs.some(hasContracts) ? [prompts("contractsRule")] : []),
      ].join(" "),
  form: isOneAnswer(briefs) ? prompts("replyForm") : prompts("approvalForm"),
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
        fault: clipText(faults.map((one) => one.replace(about, "")).join(" "), 800),
      };
    }),
  );
}
