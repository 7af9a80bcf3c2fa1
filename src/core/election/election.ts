// The record of one election (samples and observations), the tasks that it can wait for, and the
// findings that ballots judge. Its outcome is a pure function of the record, whatever the order of
// arrival.
import type { SectionReadings } from "../../features/specification/model/section.ts";
import type { Brief, Question } from "../brief/brief.ts";
import type { Edit } from "../patch/edit.ts";
import type { Generation } from "../patch/generated-files.ts";
import type { FlaggedLine } from "../red-flags/flag.ts";
import type { Examination, Finding, Handover, Objection, Vote } from "./examination.ts";
import { asBlocking, withStatus } from "./findings.ts";

/** What a sample is asked for. */
export type Role =
  /** Summarize sections of a specification and list their requirements. */
  | "reading"
  /** Propose a brief. */
  | "brief"
  /** Name every proposed brief that would do. */
  | "approval"
  /** Write the unit's tests without seeing its code. */
  | "tests"
  /** Write the unit's code, and its tests too unless others do. */
  | "code"
  /** Hold the solutions against the issue and correct the best, or change an elected patch. */
  | "examine"
  /** Use the patch and correct it. On a correction, or in a check: approve, or object. */
  | "vote"
  // The roles below occur only in stored journals.
  /** Write a script that prints what the code does. */
  | "script"
  /** Judge results and failing test cases. */
  | "review"
  /** Fix the refused results of the best version. */
  | "repair"
  /** Take wrong cases out of the tests, and add the refused inputs. */
  | "amend";

/** Code or tests that apply, carry no spoiling red flag, and were tried. */
export interface Patch {
  /** The vote key: patches that differ only in comments and layout have the same. */
  readonly key: string;
  readonly edits: readonly Edit[];
  /** How many of the edits the agent wrote, where the rest come from generators and formatters. */
  readonly written?: number;
  /** Absent where no generator can run. What one wrote is among the edits, but not in `lines`. */
  readonly generation?: Generation;
  /** It is the work of a unit of tests alone. These are its new cases, which pass. */
  readonly newCases?: readonly string[];
  /** It only writes proofs, and the prover has accepted those of these theorems. */
  readonly proves?: readonly string[];
  /** What its author says about each remark of a reviewer, by the key of the remark. */
  readonly notes?: Readonly<Record<string, string>>;
  /** What was wrong and what the change does, in its author's words. */
  readonly summary?: string;
  /** What its author decided where the issue leaves it open. */
  readonly choices?: readonly string[];
  /** What the issue or the environment rules out. Agents state it, and nothing confirms it. */
  readonly limitations?: readonly string[];
  /** The limitations of earlier units that no longer hold. */
  readonly lifted?: readonly string[];
  /** Existing tests that its author calls outdated, although the brief does not. */
  readonly outdated?: readonly string[];
  /** What its author wrote in the fields that other features ask for, by their names. */
  readonly stated?: Readonly<Record<string, string>>;
  /** What it breaks for users, with the files whose declarations show it, if titles mark that. */
  readonly breaks?: { readonly says: string; readonly paths: readonly string[] };
  /** It restores all the names that the work before it has broken. */
  readonly mendsBreak?: true;
  readonly diff: string;
  /** The diff of its edits of protected files, which were refused. */
  readonly withheld?: string;
  readonly lines: number;
  /** Red flags that ask for a person at the gate, and those that are only shown. */
  readonly flags: readonly string[];
  readonly warned: readonly string[];
  /** The lines that raised them. Absent without any. */
  readonly flagged?: readonly FlaggedLine[];
  /** Absent in tests, and where the run asks for no documentation. */
  readonly docs?: DocsStatus;
}

/** One author's tests. */
export interface Suite extends Patch {
  readonly kind: "tests";
  /** Some fail on today's code. */
  readonly red: boolean;
  /** The new ones that ran. */
  readonly cases: readonly string[];
  /** How many of `cases` fail on today's code; absent where that is not known. */
  readonly redCases?: number;
  /** The new ones that the runner skipped; absent without any. */
  readonly skipped?: readonly string[];
  /** Only their author has run them, so a solution with them is tried if an examiner takes it. */
  readonly isPostponed?: true;
  /** The existing test files that their author has named for that try. */
  readonly affects?: readonly string[];
}

/** Code, whose edits never include tests, and the usable tests that its author wrote with it. */
export interface Solution extends Patch {
  readonly suite?: Suite;
  /** Present in the answer of an examiner or a voter. */
  readonly examination?: Examination;
  /** The files with changes that no judging agent has been shown. Absent until one answers. */
  readonly unread?: readonly string[];
  readonly handover?: Handover;
}

export type DocPart = "changelog" | "comments" | "readme";

/** How code is documented. */
export interface DocsStatus {
  /** It adds to the public interface. */
  readonly adds: boolean;
  readonly brought: readonly DocPart[];
  /** What the repository expects and its author left out. */
  readonly lacks: readonly DocPart[];
  /** Its new and changed examples that ran as stated, and those that could not be run. */
  readonly ran: number;
  readonly unrun: number;
  /** What is wrong with its changelog entry or with the results that its examples state. */
  readonly wrong?: readonly string[];
}

/**
 * `asked`: the issue asks for exactly this. `fine`: acceptable, and of a failing case: the case is
 * wrong. `misses`: not what the issue asks for. `breaks`: a regression. `open`: a person must say.
 */
type Verdict = "asked" | "fine" | "misses" | "breaks" | "open";

export interface Mark {
  /** The id of a finding. */
  readonly finding: string;
  readonly verdict: Verdict;
  readonly why: string;
  /** It accepts a change to a result that works today, which the issue does not ask for. */
  readonly isSideEffect?: true;
  /** It accepts behaviour that the issue does not ask for, and `why` describes that for people. */
  readonly isChoice?: true;
  /** Of a version as a whole: its place among the others when their code is read, from 1. */
  readonly place?: number;
}

export type Answer =
  | { readonly kind: "reading"; readonly sections: SectionReadings }
  | { readonly kind: "brief"; readonly brief: Brief }
  | {
      readonly kind: "approval";
      /** One entry for each brief, in the order of the task. */
      readonly briefs: readonly {
        readonly approved: boolean;
        /** How many of the demands it covers. */
        readonly covered: number;
        readonly fault: string;
      }[];
    }
  /** From the roles `code`, `examine` and `repair`, and from a voter who has found something. */
  | ({ readonly kind: "code"; readonly breaches?: readonly Breach[] } & Solution)
  /** From `tests` and `amend`. */
  | Suite
  | { readonly kind: "script"; readonly text: string }
  | { readonly kind: "review"; readonly marks: readonly Mark[] }
  | Vote
  | SpoiledAnswer;

/** A sample that does not count. */
export interface SpoiledAnswer {
  readonly kind: "spoiled";
  /** The id of a red flag, or `check` where the answer failed its try. */
  readonly flag: string;
  /** One line; the same for samples that fail in the same way. */
  readonly cause: string;
  /** The diff of its last answer that applied. */
  readonly draft?: string;
  /** `flag` refused it, and `draft` is the whole answer as a patch that applies. */
  readonly isRefused?: true;
  /** Its last answer that was tried, or only its code if a red flag refused its tests. */
  readonly lastTry?: FailedTry;
  /** Of the last examiner: a solution that has now passed its postponed try. */
  readonly tried?: Solution;
  readonly handover?: Handover;
  /** Its author says that the unit cannot be built with the tests of the plan. */
  readonly objects?: true;
  /** Its author says, in `cause`, that the test command or the environment is wrong. */
  readonly blamesEnvironment?: true;
  readonly breaches?: readonly Breach[];
}

/** An answer that failed its try for `fault`, with the red flags that ask for a person. */
export interface FailedTry {
  readonly code: readonly Edit[];
  readonly tests: readonly Edit[];
  readonly flags: readonly string[];
  readonly fault: string;
}

/** One of a sample's answers that a contract refused in its try. */
export interface Breach {
  readonly requirement: string;
  /** The `contractKey` of the contract as it was then. */
  readonly contract: string;
  /** False where the contract could not be run on the answer. */
  readonly ran: boolean;
  /** The counter-example, or why it could not be run. */
  readonly problem: string;
  /** The answer's vote key. */
  readonly key: string;
  /** The type check and the existing tests, which run first, found nothing wrong. */
  readonly passedTests: boolean;
  /** Empty unless `ran` and `passedTests`. */
  readonly edits: readonly Edit[];
}

export const handoverOf = (answer: Answer) => ("handover" in answer ? answer.handover : undefined);

export type AnswerOf<K extends Answer["kind"]> = Extract<Answer, { readonly kind: K }>;

/** Names a sample within its election. */
export interface Seat {
  readonly role: Role;
  readonly round: number;
  readonly n: number;
}

export interface DrawnSample extends Seat {
  /** Index, among the run's models, of the one that answered. */
  readonly model: number;
  readonly answer: Answer;
}

/** What one input of one script gave. Script 0 is made of the brief's examples. */
export interface Cell {
  readonly script: number;
  readonly input: string;
  /** The whole call, where `input` is only its beginning. */
  readonly call?: string;
  /** Null where two runs differ. */
  readonly result: string | null;
}

/** One author's tests on one version. */
export interface SuiteRun {
  /** The key of the tests. */
  readonly suite: string;
  /** The names of the new cases that passed. */
  readonly passed: readonly string[];
  /** Those that the runner skipped; absent without any. */
  readonly skipped?: readonly string[];
  readonly failed: readonly { readonly name: string; readonly error: string }[];
}

/** The name under which the unchanged code is observed. */
export const todayKey = "today";

/** What all scripts and all authors' tests showed of one version. */
export interface Observation {
  /** The version's key, or `today`. */
  readonly of: string;
  readonly cells: readonly Cell[];
  readonly suites: readonly SuiteRun[];
  /** The changed lines that no script ran, as `path:3-5, 9` for each file. */
  readonly unreached?: readonly string[];
}

export interface Election {
  readonly samples: readonly DrawnSample[];
  readonly observations: readonly Observation[];
}

export const emptyElection: Election = { samples: [], observations: [] };

/** What was written and run, without the ballots and all that followed from them. */
export const withoutBallots = (election: Election): Election => ({
  ...election,
  samples: election.samples.filter(({ role }) => ["code", "tests", "script"].includes(role)),
});

/** The sample of a seat, once it has arrived. */
export const sampleAt = (
  { samples }: Election,
  { role, round, n }: Seat,
): DrawnSample | undefined =>
  samples.find((one) => one.role === role && one.round === round && one.n === n);

/** Within a round, the examination comes before the votes. */
export const inOrderOfSeats = (a: Seat, b: Seat): number =>
  a.round - b.round || Number(a.role === "vote") - Number(b.role === "vote") || a.n - b.n;

/** The patch after each examination and correction, the latest last. */
export const examinedPatches = ({ samples }: Election): readonly Solution[] =>
  samples
    .filter(({ role }) => role === "examine" || role === "vote")
    .toSorted(inOrderOfSeats)
    .flatMap(({ answer }) => (answer.kind === "code" ? answer : []));

/** The observation of a version by its key, or of `today`, once it has arrived. */
export const observationOf = ({ observations }: Election, of: string): Observation | undefined =>
  observations.find((one) => one.of === of);

/** Whether an observation holds the run of the suite with this key. */
const hasRun = ({ suites }: Observation, key: string): boolean =>
  suites.some(({ suite }) => suite === key);

/**
 * Records a sample or an observation; what is there already changes nothing. Another observation of
 * a version adds the suites that came with later solutions.
 */
export function recordElectionEntry(
  election: Election,
  entry: DrawnSample | Observation,
): Election {
  const { samples, observations } = election;
  if ("role" in entry) {
    return sampleAt(election, entry) ? election : { ...election, samples: [...samples, entry] };
  }
  const known = observationOf(election, entry.of);
  if (!known) return { ...election, observations: [...observations, entry] };
  const later = entry.suites.filter(({ suite }) => !hasRun(known, suite));
  if (later.length === 0) return election;
  const both = { ...known, suites: [...known.suites, ...later] };
  return { ...election, observations: observations.map((one) => (one === known ? both : one)) };
}

/** The warning on a patch that the linter has new complaints about. */
export const lintWarning = "lint";

// What an open election waits for. A task carries all that its agent needs from the election.

/** What earlier agents have done to a patch. */
interface PatchHistory {
  /** The patch before the correction or excuse that this voter checks; null without any. */
  readonly before: Solution | null;
  readonly findings: readonly Finding[];
  /** As in `Handover`. */
  readonly setup?: string;
}

/** What an agent is asked to do in one role. */
export type RoleTask =
  /** `ids`: sections of the specification. */
  | { readonly role: "reading"; readonly ids: readonly string[] }
  /** `faults`: what the ballots of the round before found. */
  | { readonly role: "brief"; readonly faults: readonly string[] }
  | { readonly role: "approval"; readonly briefs: readonly Brief[] }
  | { readonly role: "tests" }
  /** `withTests`: its author writes the unit's tests too. */
  | { readonly role: "code"; readonly withTests?: true }
  | {
      readonly role: "examine";
      /** `correct` the blocking faults. The last three are those of a `Revision`. */
      readonly purpose: "compare" | "correct" | "repair" | "review" | "revise" | "inspect";
      readonly versions: readonly Solution[];
      /** Tests by authors of their own that no version has. */
      readonly suites: readonly Suite[];
      /** The blocking faults, or what a check has found in somebody's change. */
      readonly objections: readonly Objection[];
      /** As in `Handover`. */
      readonly setup?: string;
      /** What else earlier agents have found. */
      readonly findings?: readonly Finding[];
      /** Whether the patch comes with tests. Without, it may change none. */
      readonly withTests: boolean;
    }
  | {
      readonly role: "vote";
      readonly patch: Solution;
      /** The index of the model that examined or changed the patch last. */
      readonly corrector: number | null;
      /** Absent in a check, whose voters correct nothing. */
      readonly history?: PatchHistory;
      readonly withTests?: boolean;
      /** The patch has been searched enough. This voter accepts a correction, or sends it back. */
      readonly onlyChecks?: true;
      /** An approval would end the election, and there is little left in which to find a fault. */
      readonly isLikelyLast?: true;
    };

/** One sample that is to be drawn. */
export type Task = RoleTask & Seat;
export type TaskOf<R extends Task["role"]> = Extract<Task, { readonly role: R }>;

/** The work of an examiner or a voter: it looks at a patch, and may change it. */
export interface Review extends Omit<TaskOf<"examine">, keyof Seat | "purpose"> {
  readonly purpose: TaskOf<"examine">["purpose"] | "vote";
}

export const isVote = ({ purpose }: Review): boolean => purpose === "vote";

/** Whether the agent makes the change that a revision is for. */
export const beginsRevision = ({ purpose }: Review): boolean =>
  ["repair", "review", "revise", "inspect"].includes(purpose);

/** The open findings that an agent is shown, in the order of the numbers by which it names them. */
export function numberedFindings(review: Review): readonly Finding[] {
  const others = withStatus(review.findings ?? [], "doubted", "rare", "excused");
  const blocking = review.objections.map(asBlocking);
  // The blocking ones are a corrector's only job.
  return isVote(review) ? [...blocking, ...others] : blocking;
}

/** Scripts and tests that are to be run on one version; null is today's code. */
export interface ObservationTask {
  readonly version: Patch | null;
  /** Those of agents; the script of the brief's examples runs before them. */
  readonly scripts: readonly string[];
  readonly suites: readonly Patch[];
}

export interface OpenElection {
  readonly kind: "open";
  readonly tasks: readonly Task[];
  readonly observing: readonly ObservationTask[];
}

/** The call that a question is about, and the result behind each of its options. */
export interface QuestionRow {
  readonly row: string;
  readonly results: readonly string[];
}

/** An election that ended without a winner. */
export interface BlockedElection {
  readonly kind: "blocked";
  /** One sentence without a full stop; may quote models and tests. */
  readonly cause: string;
  /** Null where no answer of a person would decide it. */
  readonly question: Question | null;
  /** The diff of the best answer. */
  readonly draft: string | null;
  /** The flag that kept that answer from being tried, if that is the cause. */
  readonly refusedBy?: string;
  readonly among?: QuestionRow;
  /** Neither another answer nor a new brief can help. */
  readonly blamesEnvironment?: true;
}

/** An election that waits for these samples and observations. */
export const awaitTasks = (
  tasks: readonly Task[],
  observing: readonly ObservationTask[] = [],
): OpenElection => ({
  kind: "open",
  tasks,
  observing,
});

/** An election that ends for this cause. */
export const blockElection = (
  cause: string,
  draft: string | null = null,
  question: Question | null = null,
): BlockedElection => ({ kind: "blocked", cause, question, draft });

/** Of patches with one key, the first. */
export const distinctPatches = <P extends Patch>(patches: readonly P[]): readonly P[] =>
  patches.filter(({ key }, i) => patches.findIndex((one) => one.key === key) === i);

/** One attempt at a unit, which has one election. */
export interface UnitAttempt {
  /** Index into the plan's units. */
  readonly unit: number;
  readonly attempt: number;
}
