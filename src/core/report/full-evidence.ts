// All evidence for a change, as Markdown for the gate's check run and for a local run's folder: the
// calls behind the review notes with their helpers, votes, tests, requirements and cost.
import { documentationLines } from "../conventions/report.ts";
import { decisionEvidence } from "../decisions/report.ts";
import { descriptionOf } from "../editor/run.ts";
import { checkParts, electionParts, runSections } from "../../features/tables/evidence.ts";
import { limitationsIn } from "../summary/report.ts";
import { wholeSetupFor } from "../comparison/pasteable-calls.ts";
import { sharedSetupText } from "../comparison/shared-setup.ts";
import type { Call, Claim, Fault } from "../election/examination.ts";
import { shortSha } from "../kernel.ts";
import { hasBecomeReady, isAmendment, isSingle } from "../pull-request/state.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { requirementsOf } from "../run/unit/terms.ts";
import { shortCommandText } from "../verify/usable-test-command.ts";
import { changesMarkdown, overviewOf, rowsOf } from "./behaviour-changes.ts";
import { decisionList, requirementLists, traceTable, unitLines } from "./brief.ts";
import { evidenceLines, partLines, winnersIn } from "./evidence.ts";
import { code, fenced, fitBlocks, fitLines, sentence, titledList } from "./markdown.ts";
import { bulletList, callSentence, onGitHub } from "./medium.ts";
import { many, scoreText } from "./numbers.ts";
import { paragraphsOf } from "./parts.ts";
import { examinedIn, groupByCause, whereOldBugsAre } from "./review-notes.ts";
import { withheldBlocks } from "../../features/withheld-patches/report.ts";
import { protectedBlocks } from "./diffs.ts";

/**
 * For one unit, or for the whole run. Code is shown whole or not at all.
 * @param bytesMax by default, what a check run takes.
 */
export function fullEvidence(run: Run, unit?: number, bytesMax = 60_000): string {
  const scope = isSingle(run) ? undefined : unit;
  const only = isSingle(run) ? 0 : unit;
  const { surprises, rareSurprises, tasks, faults, rare, old } = examinedIn(run, scope);
  const share = bytesMax / 8;
  const limits = limitationsIn(run, scope).map((text) => sentence(text, 400));
  const causeList = (all: readonly Claim[]) => {
    const lines = groupByCause(all, descriptionOf(run, scope)).map(({ claims }) =>
      claimText(claims),
    );
    return bulletList(lines, share);
  };
  const sections: readonly (readonly [string, readonly string[]])[] = [
    ["How it was checked", checkBlocks(run, scope, only)],
    [
      "Decisions",
      [fitLines(decisionEvidence(run, scope), 5 * share).join("\n"), ...decisionList(run)],
    ],
    ["Limits", [bulletList(limits, share)]],
    [
      "What changes for callers",
      [
        claimList([...surprises, ...rareSurprises], share),
        ...changesMarkdown(overviewOf(run, scope), share),
      ],
    ],
    ["What was tried as a user", [claimList(tasks, share)]],
    ["Faults found and corrected", [claimList(faults, share)]],
    ["Rare faults, not corrected", [causeList(rare)]],
    [`Bugs ${whereOldBugsAre(run)}`, [causeList(old)]],
    ["What these calls rely on", [helperBlock(run, scope)]],
    ["Requirements", requirementBlocks(run, only, share)],
    ...Object.entries(scope === undefined ? runSections : {}).map(
      ([title, section]) => [title, section(run, 3 * share)] as const,
    ),
  ];
  const blocks = sections.flatMap(([title, parts]) => {
    const [first, ...rest] = parts.filter((part) => part !== "");
    return first === undefined ? [] : [`## ${title}\n\n${first}`, ...rest];
  });
  const isPushedTo = hasBecomeReady(run) && run.branch.foreign.length > 0;
  const note = "**Somebody has pushed to this branch.** What follows does not cover their commits.";
  // A description has less room for these.
  const first = [...protectedBlocks(run, 4 * share), ...withheldBlocks(run, scope, 6 * share)];
  return fitBlocks([...first, ...(isPushedTo ? [note] : []), ...blocks], bytesMax).join("\n\n");
}

/** Claims of one cause share the sentence of the first. */
function claimText(claims: readonly (Claim & Partial<Fault>)[]): string {
  const calls = claims.flatMap(({ call, before }) =>
    call ? callSentence(onGitHub, call, before) : [],
  );
  return `${sentence(claims[0]?.says ?? "", 400)} ${calls.join(" ") || "(Read, not run.)"}`;
}

const claimList = (claims: readonly Claim[], charsMax: number): string =>
  bulletList(
    claims.map((one) => claimText([one])),
    charsMax,
  );

/** A call that comes from a probe is stored without the imports that it needs. */
function withImports({ input, setup = [], script }: Pick<Call, "input"> & Partial<Call>) {
  const whole = wholeSetupFor(input, script ?? "");
  return { input, setup: setup.every((line) => whole.includes(line)) ? whole : setup };
}

function helperBlock(run: Run, scope: number | undefined): string {
  const view = overviewOf(run, scope);
  const claims: readonly Claim[] = Object.values(examinedIn(run, scope)).flat();
  const probes = winnersIn(run, scope).flatMap((won) => won.examined?.probes ?? []);
  const rows = [...(view ? rowsOf(view) : []), ...(view?.open ?? [])].map((row) => ({
    ...row,
    script: probes.find((script) => script.includes(row.input)) ?? "",
  }));
  const calls = [...claims.flatMap(({ call }) => call ?? []), ...rows];
  const text = sharedSetupText(calls.map(withImports));
  return text && fenced(text, Infinity);
}

/** @param only the unit whose votes and tests are shown; without one, a table has all units. */
function checkBlocks(run: Run, scope: number | undefined, only: number | undefined) {
  const outdated = winnersIn(run, scope).flatMap((won) => won.outdated ?? []);
  const skipped = winnersIn(run, scope).flatMap((won) => won.skipped ?? []);
  const lines = [
    ...(only === undefined ? [] : [...voteLines(run, only), ...testLines(run, only)]),
    ...(only !== undefined && scope === undefined ? correctionLines(run) : []),
    ...evidenceLines(run),
    ...outdated.map((name) => `- Rewritten as outdated: ${code(name)}`),
    ...skipped.map((name) => `- Skipped: ${code(name)}`),
    ...documentationLines(run, only),
  ];
  return [
    fitLines(lines, 8000).join("\n"),
    ...(only === undefined ? [] : earlierAttemptBlocks(run, only)),
    ...paragraphsOf(checkParts, run, scope),
  ];
}

function requirementBlocks(run: Run, only: number | undefined, charsMax: number) {
  const unit = only === undefined ? undefined : run.plan.units[only];
  const requirements = only === undefined ? run.requirements : requirementsOf(run, only);
  return [
    // `does` was written before the code, and the author's summary replaces it.
    unit ? unitLines({ ...unit, does: "" }).join("\n") : "",
    ...requirementLists(run, requirements, charsMax),
    requirements[0] ? `**Results by requirement**\n\n${traceTable(run, requirements)}` : "",
  ];
}

/** The votes and tests of each correction of the final pull request. */
const correctionLines = (run: Run): readonly string[] =>
  run.units.flatMap(({ phase }, i) =>
    isAmendment(run, i) && phase.kind === "merged" && phase.won
      ? [
          `- Fresh agents voted ${scoreText(phase.won)} on the correction ${shortSha(phase.head)}.`,
          ...testLines(run, i),
        ]
      : [],
  );

/** How a unit's winner was elected. */
function voteLines(run: Run, i: number): readonly string[] {
  const won = winnerOf(run.units[i]);
  if (won === null || won.samples === 0) return [];
  const unusual = paragraphsOf(electionParts, run, i);
  if (unusual.length > 0) return unusual;
  const [solutions, { examined }] = [many(won.samples, "solution"), won];
  if (!examined) return [`- Elected ${scoreText(won)} from ${solutions}.`];
  const voted = `and fresh agents voted ${scoreText(won)} on that.`;
  if (run.started.followsUp) return [`- One agent carried out the answers, ${voted}`];
  if (run.started.corrects && won.agreed.length + won.disagreed.length === 0) {
    return [`- One agent corrected the findings, ${voted}`];
  }
  const work = won.repaired ? "and the best was corrected" : "and left the best as it was";
  const since = won.repaired ? " after the last ordinary fault" : "";
  return [
    examined.isComplete
      ? `- An examiner held ${solutions} against the issue, ${work}.`
      : `- No agent could examine the ${solutions}, so the first was put to the vote.`,
    examined.isVotedOn
      ? `- Fresh agents voted ${won.votes}–${won.runnerUp} on it${since}.`
      : "- It is small and the solutions agree, so it needed no further vote.",
  ];
}

function testLines(run: Run, i: number): readonly string[] {
  const phase = run.units[i]?.phase;
  if (phase?.kind !== "elected" && phase?.kind !== "merged") return [];
  const sha = phase.kind === "elected" ? phase.verifiedOnto : phase.proof && phase.head;
  if (sha === null) return [];
  const where = `${phase.kind === "elected" ? "on top of" : "at"} ${shortSha(sha)}`;
  const { tests = 0, own = [], runs = 1, red = [], gone = [] } = phase.proof ?? {};
  const outcome = red.length > 0 ? "ran with no new failure" : "passed";
  const passed = tests > 0 ? `${many(tests, "named test")} ${outcome}` : outcome;
  const test = run.baseTests.findings?.test;
  if (test?.isBuildOnly)
    return shortCommandText(test) === ""
      ? []
      : [`- Sandbox: ${code(shortCommandText(test), 120)} passed ${where}.`];
  if (test?.byExitCode) return [exitCodeLine(run, i, where)];
  const steady =
    own.length > 0 ? `, its ${many(own.length, "new one")} in ${many(runs, "run")}` : "";
  const items = (names: readonly string[]) => names.map((name) => `  - ${code(name, 120)}`);
  return [
    `- Sandbox: ${passed}${steady}, ${where}.`,
    ...fitLines(items(own), 800, (left) => `  - … and ${left} more`),
    ...partLines(phase.proof ?? {}),
    ...(red.length > 0
      ? ["- Set aside, because they also fail without this change, or pass when repeated:"]
      : []),
    ...fitLines(items(red), 800, () => "  - … and more"),
    ...(gone.length > 0 ? ["- These ran before the change, and no longer do:"] : []),
    ...fitLines(items(gone), 8000, (left) => `  - … and ${left} more`),
  ];
}

function exitCodeLine(run: Run, i: number, where: string): string {
  const won = winnerOf(run.units[i]);
  const before =
    won && won.tests.length > 0 && !won.read
      ? "With the new tests it fails on the old code."
      : "No new test makes it fail on the old code.";
  return (
    `- Sandbox: the test command names no tests, so its exit code is the evidence. ` +
    `It passed ${where}. ${before}`
  );
}

/** Why earlier attempts failed, such as a test that was elected and found wrong. */
function earlierAttemptBlocks(run: Run, i: number): string[] {
  const lines = (run.units[i]?.evidence ?? []).map((one) => `- ${sentence(one, 500)}`);
  return titledList("**Previous attempts**", lines, Infinity);
}
