// The election among patches that others wrote: an examiner corrects the best, and then voters do.
import { letterOf } from "../../../core/brief/brief.ts";
import { decideAmong, type ExaminerTask } from "../../../core/election/decide.ts";
import {
  examinedPatches,
  type Answer,
  type BlockedElection,
  type Election,
  type Solution,
  type Task,
  type TaskOf,
} from "../../../core/election/election.ts";
import { claimLine, withoutClaims, type Objection } from "../../../core/election/examination.ts";
import { blockingIn, correctedIn } from "../../../core/election/findings.ts";
import { unsettledFlag } from "../../../core/election/outcome.ts";
import { assert } from "../../../core/kernel.ts";
import { editsBetween } from "../../../core/patch/between.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import { findingSections } from "../../../core/prompts/examine.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { flat } from "../../../core/report/markdown.ts";
import { clipText } from "../../../core/text/clip.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import type { Tree } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import type { AgentAssignment } from "../../../engine/agents/assignment.ts";
import { aboutVersions, openExaminer } from "../../../engine/agents/examining/examiner.ts";
import type {
  ExaminedWork,
  ReviewSession,
} from "../../../engine/agents/examining/examined-work.ts";
import type { KnownRow } from "../../../engine/agents/examining/probe-tool.ts";
import { failuresText } from "../../../engine/agents/solving/test-runs-in-tries.ts";
import {
  correctionSection,
  versionSections,
  wholeTreeOf,
} from "../../../engine/agents/examining/version-diffs.ts";
import { openVoter } from "../../../engine/agents/examining/voter.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { askCorrection } from "../prompts.ts";
import type { Admit, Contender } from "./admit.ts";
import {
  openCandidateTry,
  openCorrectionTries,
  runOwnTests,
  versionOf,
  type Tries,
} from "./correction.ts";
import { hear, holdElection, openExaminedWork, votingRulesOf } from "./examined-patches.ts";

interface Electing {
  /** One for each code. */
  readonly versions: readonly [Contender, ...Contender[]];
  readonly admit: Admit;
  /** With these, the only version is corrected, and not examined again. */
  readonly found?: {
    readonly objections: readonly Objection[];
    readonly known: readonly KnownRow[];
  };
}

const fixing = { won: null, purpose: "repair", mayStartOver: false } as const;

export type Elected = Exclude<Awaited<ReturnType<typeof electAmong>>, BlockedElection>;

export async function electAmong(electing: Electing) {
  const { versions, admit, found } = electing;
  const [{ context }] = versions;
  const tries = openCorrectionTries(versions, admit);
  const work: ExaminedWork = {
    ...openExaminedWork(context, versions, found?.known),
    async runTests({ key }, code) {
      const author = tries.all().findLast((one) => versionOf(one).suite?.key === key);
      return author?.context.suites.head ? runOwnTests(author, code) : null;
    },
  };
  /** After a restart, a saved answer may stand whose try this process has not seen. */
  async function contenderOf(version: Solution): Promise<Contender> {
    const tree = wholeTreeOf(work.tree, version);
    const start = versions.find(({ context: own }) => !own.trustsManifests) ?? versions[0];
    const own = tries.find(tree) ?? (await tries.widely(tree, start));
    if (!("solution" in own)) throw new OutsideError(own.because, { outcome: "none" });
    return own;
  }
  async function answer(task: Task): Promise<Answer> {
    if (task.role === "vote") {
      const voter = await voterOf(task, await contenderOf(task.patch), work, tries, electing);
      return hear(voter, context, versions);
    }
    assert(task.role === "examine", "others have written the solutions");
    const starts = await Promise.all(task.versions.map(contenderOf));
    return hear(await examinerOf(task, starts, work, tries), context, versions);
  }
  const task: ExaminerTask = {
    role: "examine",
    purpose: found ? "repair" : "compare",
    versions: versions.map(versionOf),
    suites: [],
    objections: found?.objections ?? [],
    withTests: true,
  };
  // Unlike a run's first solution, no candidate may go on without an examination.
  const rules = {
    ...votingRulesOf(context.settings),
    needsExaminer: true,
    ...(found && { revises: fixing }),
  };
  const decide = (own: Election) => decideAmong(own, task, rules, !found);
  const { election, outcome } = await holdElection(decide, answer);
  if (outcome.kind === "blocked") return outcome;
  const [first, ...later] = examinedPatches(election);
  const taken = task.versions.find(({ key }) => key === first?.examination?.taken);
  assert(first !== undefined && taken !== undefined, "the examiner took one of the versions");
  const last = await contenderOf(later.at(-1) ?? first);
  return { ...outcome, work, tries, first, last, taken: await contenderOf(taken) };
}

/** A check has judged the change itself, so the voters on its fix judge only that. */
function voterOf(
  task: TaskOf<"vote">,
  start: Contender,
  work: ExaminedWork,
  tries: Tries,
  { versions: [own], found }: Electing,
): Promise<AgentAssignment> {
  function open(session: ReviewSession, sections: readonly Section[]) {
    const asked = askCorrection(sections, session.task, session.prober.harness);
    return openExaminer(session, (one) => openCandidateTry(one, { task, asked }, start, tries));
  }
  if (!found) return openVoter(task, work, { open });
  const failures = [
    ...found.objections.map(claimLine),
    ...own.broken.map(({ name }) => `The test ${name} failed.`),
  ];
  const revision: readonly Section[] = [
    ...versionSections([task.patch], work.tree),
    ["what had to be corrected", failures.join("\n")],
    correctionSection(own.context.head.tree, task.patch, work.tree),
  ];
  return openVoter({ ...task, onlyChecks: true }, work, { revision, open });
}

async function examinerOf(
  task: TaskOf<"examine">,
  starts: readonly Contender[],
  work: ExaminedWork,
  tries: Tries,
): Promise<AgentAssignment> {
  const prober = work.openProber(task.versions);
  const { givenProbe } = starts[0]?.context ?? {};
  const trees = starts.map(({ code }, i) => ({ name: letterOf(i), tree: code }));
  const probed = givenProbe && (await prober.probe(givenProbe.script, trees));
  const sections: readonly Section[] = [
    ...work.sections(task.versions),
    ...aboutVersions({ ...work, task }),
    ...starts.map(({ broken }, i): Section => [
      `existing tests that ${letterOf(i)} breaks`,
      broken[0] ? failuresText(broken) : "",
    ]),
    ["the maintainer's own probe", probed?.text ?? ""],
    ["test command", starts[0]?.context.suites.head?.findings.test.command ?? ""],
    ...findingSections(task),
  ];
  const question = { task, asked: askCorrection(sections, task, prober.harness) };
  return openExaminer({ ...work, task, prober }, (version, i) => {
    assert(starts[i] !== undefined, "each version has been admitted");
    return openCandidateTry(version, question, starts[i], tries);
  });
}

const diffCharsMax = 20_000;

export const offeredDiff = (from: Tree, to: Tree): string =>
  clipText(diffOf(from, changesBetween(from, to)), diffCharsMax);

/**
 * The corrections, if there are any and they won their vote.
 * @param known the faults that a check has found. A fix helps even if it leaves some of them.
 */
export function fixOf({ won, taken, last }: Elected, known: readonly Objection[] = []) {
  const [from, to] = [taken.context.head.tree, last.context.head.tree];
  const edits = editsBetween(from, to);
  const others = withoutClaims(blockingIn(won.examined), known);
  if (edits.length === 0 || others.length > 0 || won.flags.includes(unsettledFlag)) return null;
  const mended = taken.broken.filter(({ name }) => !last.broken.some((one) => one.name === name));
  const repairs = [
    ...new Set(correctedIn(won.examined).map(({ says }) => redactShapes(says))),
    ...(mended[0] ? [`Tests failed: ${shortList(mended.map(({ name }) => name))}.`] : []),
  ];
  const title = repairs[0] ? "Correct the faults that Quorum found" : "Add the examiner's changes";
  const message = [title, ...repairs.map((one) => `- ${flat(one, 400)}`)].join("\n\n");
  return { repairs, diff: offeredDiff(from, to), commits: [{ message, edits }] };
}
