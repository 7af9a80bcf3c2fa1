// How a check and a vote show faults, decisions and a branch with corrections.
import {
  absentCodeResult,
  isSlip,
  notReached,
  withoutSandboxPaths,
} from "../../../core/comparison/script-output.ts";
import { fenced, flat, folded, prose } from "../../../core/report/markdown.ts";
import { clipAround, clipText } from "../../../core/text/clip.ts";
import { shellWord } from "../../../languages/manifests.ts";
import type { CheckDecision, CheckFault, Fix, ShownClaim } from "../model.ts";

/** Every line of a result stands below its first, and paths start at the top of the repository. */
export const labelled = (label: string, result: string): string =>
  label + withoutSandboxPaths(result).replaceAll("\n", `\n${" ".repeat(label.length)}`);

/** The lines to paste, and what they give. Code that is new has no earlier result worth showing. */
function claimProof(claim: ShownClaim & { readonly should?: string }): string {
  const { setup, call, before, after, should } = claim;
  if (call === "") return "(Read, not run.)";
  const isNew = before === notReached || isSlip(before) || absentCodeResult.test(before);
  const old = before === after ? "the same" : clipAround(before, [after], 300);
  return [
    ...setup,
    call,
    labelled("  gives:  ", clipAround(after, [before], 300)),
    ...(should ? [labelled("  should: ", clipText(should, 300))] : []),
    ...(isNew ? [] : [labelled("  before: ", old)]),
  ].join("\n");
}

type AnyClaim = CheckFault | CheckDecision;

/** The sentences below a claim's call. */
const remarksOn = (claim: AnyClaim): readonly string[] => [
  ...("others" in claim ? claim.others.map((one) => `Or: ${one}`) : []),
  ...(claim.quote
    ? [`The issue says${"others" in claim ? " only" : ""} “${claim.quote.replace(/\.$/u, "")}”.`]
    : []),
];

const headingOf = (claim: AnyClaim): string => ("others" in claim ? "Decision" : "Fault");

export function claimText(claim: AnyClaim): string {
  const body = [claimProof(claim), ...remarksOn(claim).map((one) => flat(one, 500))].join("\n");
  return `${headingOf(claim)}: ${flat(claim.says, 400)}\n${body.replace(/^/gmu, "  ")}`;
}

/**
 * Calls mostly share their set-up, so a terminal shows that once. A name that two of them define
 * in different ways stays with each.
 */
export function shareSetups(all: readonly { readonly setup: readonly string[] }[]) {
  const lines = new Set(all.flatMap(({ setup }) => setup));
  const byName = Map.groupBy(lines, (line) =>
    line.startsWith('import "') ? line : line.replace(/^(?:const|let|var) | *[=(.[][^]*/gu, ""),
  );
  const shared = [...byName.values()].filter((same) => same.length === 1).flat();
  return {
    text: shared[0] ? `The calls rely on:\n${shared.join("\n").replace(/^/gmu, "  ")}` : "",
    without: <Own extends (typeof all)[number]>(one: Own): Own => ({
      ...one,
      setup: one.setup.filter((line) => !shared.includes(line)),
    }),
  };
}

export const claimMarkdown = (claim: AnyClaim, number = ""): string =>
  [
    `**${number}${headingOf(claim)}: ${prose(claim.says, 400)}**`,
    ...(claim.setup[0] ? [folded("Set-up", fenced(claim.setup.join("\n"), 3000))] : []),
    fenced(claimProof({ ...claim, setup: [] }), 3500),
    remarksOn(claim)
      .map((one) => prose(one, 500))
      .join(" "),
  ].join("\n\n");

/** Its last commit has the corrections, so it also applies to work that is not committed. */
export function fixText(fix: Fix | undefined): string {
  if (!fix?.branch || !fix.repository) return "";
  const [folder, { branch, repairs }] = [shellWord(fix.repository), fix];
  return [
    "A branch has corrections, which passed the tests and a vote:",
    ...repairs.map((one) => `  - ${flat(one, 400)}`),
    `To apply them, in the top folder of your checkout:\n` +
      `  git -C ${folder} diff --binary ${branch}~ ${branch} | git apply`,
    `Or fetch them there:\n  git fetch ${folder} ${branch}:${branch}`,
  ].join("\n");
}
