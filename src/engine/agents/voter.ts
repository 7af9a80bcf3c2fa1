// The assignment of a voter: approve the patch, or object with a call. An objection counts only if
// Quorum can reproduce it.
import { stopsWorking, succeeds } from "../../core/comparison/given-probe.ts";
import { callKey } from "../../core/comparison/pasteable-calls.ts";
import {
  isSlip,
  isWorkingResult,
  notReached,
  reportsError,
} from "../../core/comparison/script-output.ts";
import { sharedSetupText } from "../../core/comparison/shared-setup.ts";
import { isAsStated } from "../../core/election/departures.ts";
import type { Solution, TaskOf } from "../../core/election/election.ts";
import type {
  ChangedRow,
  Claim,
  Decision,
  Objection,
  Vote,
} from "../../core/election/examination.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import {
  askVote,
  examinationTexts,
  readClaims,
  type WrittenClaims,
} from "../../core/prompts/examine.ts";
import { limitationNotes, readLimitations } from "../../core/prompts/limitations.ts";
import type { Section } from "../../core/prompts/question.ts";
import { spoilSample } from "../../core/prompts/tools.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Tree } from "../../core/tree.ts";
import { combineEdits } from "../../features/generated-files/model.ts";
import { allEnded } from "../verification/sandbox.ts";
import type { AgentAssignment } from "./assignment.ts";
import { refuseMalformed, type CheckedAnswer } from "./conversation.ts";
import type { Hearing } from "./hearing.ts";
import {
  hasResult,
  isShown,
  locateCalls,
  runClaim,
  unconfirmedText,
  type Prober,
} from "./prober.ts";
import { changedRowText, testFilesText } from "./version-diffs.ts";

/** Not `approve: no`. */
const approval =
  /^\W{0,4}(?:I )?approved?\b(?![* ]*[:?][* ]*(?:no|none|false)\b(?! fault| obj))/imu;
const [workingRowsMax, failingRowsMax, testsCharsMax] = [15, 3, 20_000];

interface Progress {
  isTold: boolean;
  limitations: readonly string[];
  /** It has voted, and only says which of its limitations are new. */
  cast?: Vote;
}

/** A voter sees the listed limitations only after its vote, which they must not sway. */
function castVote(
  vote: Vote,
  { limitations: listed = [] }: Solution,
  told: Progress,
): CheckedAnswer {
  const { limitations } = told;
  const answer = { ...vote, ...(limitations[0] && { limitations }) };
  if (!limitations[0] || !listed[0] || told.cast || vote.objections[0]) return { answer };
  told.cast = vote;
  return { answer, feedback: { problem: listed.join("\n"), next: limitationNotes.listed } };
}

/** @param ask makes the question, where that is not the usual one. */
export function voterAssignment(
  task: TaskOf<"vote">,
  context: Hearing,
  ask = askVote,
): AgentAssignment {
  const { patch } = task;
  const prober = context.openProber([patch]);
  const code = treeAfterEdits(context.tree, patch.edits);
  const whole = treeAfterEdits(context.tree, combineEdits(patch.edits, patch.suite?.edits ?? []));
  const sections = [...context.sections([patch]), ...factsAbout(patch, context)];
  const told: Progress = { isTold: false, limitations: [] };
  const probe = (text: string) => prober.probe(text, [{ name: "patch", tree: code }]);
  return {
    task,
    asked: ask(sections, task, prober.harness),
    effort: 1 / 2,
    tree: () => whole,
    memory: { probes: prober.memory, told },
    ...(prober.harness && { tools: { probe } }),
    async check({ body, mode }) {
      if (told.cast) {
        if (mode !== "as it is") told.limitations = readLimitations(body).limitations;
        return castVote(told.cast, patch, told);
      }
      const written = readClaims(body);
      const objects = written.claims.some(({ kind }) => kind === "fault");
      const isApproval = approval.test(written.rest);
      // After an objection, "as it is" insists on it.
      if (!objects && !isApproval && (mode !== "as it is" || told.isTold)) {
        return refuseMalformed("The reply has neither a line `approve` nor a line `fault:`.");
      }
      const { vote, problems } = await confirmVote(written, { ...context, prober, code, ...told });
      told.limitations = readLimitations(body, told.limitations).limitations;
      if (!objects || vote.objections.length > 0) return castVote(vote, patch, told);
      const answer = spoilSample("check", "its objection did not reproduce");
      if (told.isTold) return { answer };
      told.isTold = true;
      return {
        answer,
        feedback: { problem: problems.join("\n"), next: examinationTexts.nextVote },
      };
    },
  };
}

/** The riskiest first. Calls of a new feature all fail alike today, so one stands for them. */
function selectChangedRows(changed: readonly ChangedRow[]) {
  const riskOf = ({ today, after, kind }: ChangedRow): number =>
    2 * Number(stopsWorking(today, after)) + Number(kind !== "asked");
  const rows = changed
    .filter(({ today }) => isWorkingResult(today))
    .toSorted((a, b) => riskOf(b) - riskOf(a));
  // A result may only look like an error, so a call that newly fails always counts as working.
  const { working = [], failing = [] } = Object.groupBy(rows, ({ today, after }) =>
    reportsError(today) && !stopsWorking(today, after) ? "failing" : "working",
  );
  const examples = [...Map.groupBy(failing, ({ today }) => today).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  return { working: working.slice(0, workingRowsMax), failing: examples.slice(0, failingRowsMax) };
}

/** What Quorum has measured. A voter hears no earlier agent's opinion. */
function factsAbout(patch: Solution, context: Hearing): readonly Section[] {
  const { suite, examination, outdated = suite?.outdated ?? [] } = patch;
  const { changed = [], unreached = [] } = examination?.comparison ?? {};
  const { working, failing } = selectChangedRows(changed);
  const { diff = "" } = suite ?? {};
  const showsTests = /^-(?!--)/mu.test(diff) || !context.hasShell;
  return [
    ["its tests", showsTests ? clipText(diff, testsCharsMax) : testFilesText(patch)],
    ["existing tests that it calls outdated; only the issue can make them so", outdated.join("\n")],
    ["what the calls rely on", clipText(sharedSetupText([...working, ...failing]), 3000)],
    ["calls that work today and now give something else", working.map(changedRowText).join("\n")],
    [
      "examples of calls that report an error today and now give something else",
      failing.map(changedRowText).join("\n"),
    ],
    ["changed lines that no probe has run", clipText(unreached.join("\n"), 1000)],
  ];
}

interface Voting extends Hearing {
  readonly prober: Prober;
  readonly code: Tree;
  /** The voter has seen what its calls give. */
  readonly isTold: boolean;
}

async function confirmVote(written: WrittenClaims, voting: Voting) {
  const { prober, code, demands } = voting;
  const locate = locateCalls(prober, written);
  const [objections, remote, problems]: [Objection[], Claim[], string[]] = [[], [], []];
  const [decisions, accepted]: [Decision[], NonNullable<Vote["accepted"]>[number][]] = [[], []];
  // The loop below needs these one after another, so they all start now.
  await allEnded(
    written.claims.flatMap((one) => {
      const [call, trees] = [locate(one), one.kind === "fault" ? [code, voting.tree] : [code]];
      return call ? trees.map((tree) => prober.run(call, tree)) : [];
    }),
  );
  for (const one of written.claims) {
    const claim = await runClaim(one, locate(one), { prober, tree: code, demands });
    const { kind, others } = one;
    if (kind === "fault") {
      const { objection, problem } = await confirmObjection(claim, one.should, voting);
      if (problem === null) objections.push(objection);
      else problems.push(`${unconfirmedText(claim)}\n  ${problem}`);
    } else if (kind === "asked" || kind === "harmless") accepted.push({ ...claim, kind });
    else if (!isShown(claim, prober)) continue;
    else if (kind === "remote") remote.push(claim);
    else if (kind === "decision" && others[0])
      decisions.push({ ...claim, others, isDisputed: false });
  }
  const more = { ...(decisions[0] && { decisions }), ...(accepted[0] && { accepted }) };
  return { vote: { kind: "vote", objections, remote, ...more } as const, problems };
}

async function confirmObjection(claim: Claim, wanted: string, voting: Voting) {
  const { call, quote } = claim;
  const before = call && (await voting.prober.run(call, voting.tree));
  const today = before?.result ?? notReached;
  const should = /(?:^|, |\()(?:(?:the )?same )?as (?:today|before)\)?\.?$/iu.test(wanted)
    ? today
    : wanted;
  const changes = before !== null && hasResult(before) && today !== call?.result;
  const isRegression =
    changes && (should === today || isAsStated(today, should) || (succeeds(today) && quote === ""));
  const objection = { ...claim, should, isRegression };
  return { objection, problem: whyUnreproduced(objection, today, voting) };
}

/** Types and nesting count, unlike in the brief's examples. An error may lack its message. */
const isExpected = (result: string, should: string): boolean =>
  callKey(result) === callKey(should) || (should.startsWith("throws") && result.startsWith(should));

/** Null for a call that breaks what works today, newly crashes, or is held against a quote. */
function whyUnreproduced(objection: Objection, today: string, { prober, isTold }: Voting) {
  const { call, should, quote, isRegression } = objection;
  if (call === null) return prober.harness ? "An objection needs one." : null;
  if (should !== "" && isExpected(call.result, should)) return "That is what you expect.";
  if (isRegression) return null;
  // A name that the issue demands may really be missing.
  const isInsisted = isTold && isSlip(call.result) && quote !== "";
  if (!hasResult(call) && !isInsisted) return "The call or its setup may be wrong.";
  const crashes = !succeeds(call.result) && call.result !== today;
  return crashes || quote !== "" ? null : "It breaks nothing, and quotes no words of the issue.";
}
