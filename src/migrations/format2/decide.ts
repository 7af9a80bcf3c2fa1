// The election of one unit, as format 2 decided it.
import type {
  BlockedElection,
  DrawnSample,
  Patch,
  Seat,
  Solution,
} from "../../core/election/election.ts";
import type { Count, Winner } from "../../core/election/outcome.ts";
import {
  departuresOf,
  emptyExamination,
  examineSolutions,
  suitesOf,
  type Examination,
  type Panels,
} from "./examine.ts";
import { isRefused, type RuledFinding } from "./findings.ts";
import {
  bestOf,
  candidatesOf,
  disqualifyingFindings,
  dividingRows,
  type Candidate,
} from "./ranking.ts";
import { blockElection, observationOf, sampleAt, type Election } from "./record.ts";
import { awaitTasks, blockIfEnvironmentBlamed, failuresMax, type OpenElection } from "./samples.ts";
import {
  castVote,
  emptyTally,
  failedCheckFlag,
  standingOfTally,
  type ClassId,
  type Standing,
  type StopRule,
  type TallyVote,
} from "../stop-rule.ts";
import {
  behaviourOf,
  contractQuestion,
  flaggedField,
  findingLine,
  noticedChoices,
  questionOn,
  resultsOn,
  suiteFor,
} from "./winner.ts";

export interface ElectionRules extends Panels {
  readonly rule: StopRule;
  /** A switch, see rules.ts. */
  readonly putsFaultsFirst?: boolean;
  /** The stratum of a sample, and what its vote weighs. */
  originOf(sample: DrawnSample): { readonly stratum: number; readonly weight: number };
}

type ElectionOutcome =
  OpenElection | BlockedElection | { readonly kind: "elected"; readonly won: Winner };

/** A sample of code and the version that it stands for; none where it is spoiled. */
interface Vote {
  readonly sample: DrawnSample;
  readonly candidate: Candidate | undefined;
}

/**
 * The one repair of an election: the key of the repaired version, and the result if it is usable.
 */
interface Repair {
  readonly of: string;
  readonly patch: Patch | null;
}

/** One count of an election. Each entry of `votes` is a sample of code. */
interface Recount {
  readonly candidates: readonly Candidate[];
  readonly votes: readonly Vote[];
  readonly ruled: Examination["ruled"];
}

/**
 * What the election waits for, or what it has come to. Pure; the order of arrival is no input.
 * @param watch sees each count on the way, the latest last.
 */
function decideUnit(
  election: Election,
  rules: ElectionRules,
  watch: (count: Recount) => void,
): ElectionOutcome {
  const samples: DrawnSample[] = [];
  let examined = emptyExamination;
  let repair: Repair | null = null;
  for (;;) {
    const patches = samples.flatMap(({ answer }): Solution[] =>
      answer.kind === "code" ? [answer] : [],
    );
    if (repair?.patch) patches.push(repair.patch);
    const hopeless = blockIfEnvironmentBlamed(samples);
    if (hopeless) return hopeless;
    const objection = sharedObjection(samples);
    if (objection !== null) return blockElection(objection, patches[0]?.diff);
    const next = examineSolutions(election, patches, examined, rules);
    if (next.kind !== "examined") return next;
    examined = next;
    const { ruled, scripts } = examined;
    const candidates = candidatesOf(patches, ruled);
    const votes = votesOf(samples, candidates, repair);
    watch({ candidates, votes, ruled });
    const now = tallyVotes(votes, rules);
    const best = bestOf(
      candidates.filter((c) => now.kind !== "elected" || c.class === now.class),
      rules,
    );
    if (best && best.refused.length > 0 && repair === null) {
      const task = { role: "repair", round: 0, n: 0 } as const;
      const answer = sampleAt(election, task)?.answer;
      if (!answer) return awaitTasks([task]);
      repair = { of: best.patch.key, patch: answer.kind === "code" ? answer : null };
      continue;
    }
    const viable = best?.class == null ? undefined : best;
    const divided = viable && undecidedFor(viable, candidates, rules);
    const ask = (cause: string, one: RuledFinding) =>
      askAboutFinding(cause, one, candidates, { best, scripts: allScripts(scripts, rules) });
    if (divided) return ask("the ballots are divided", divided);
    if (viable && now.kind === "elected") {
      return electCandidate(election, viable, { ...now, cast: votes, candidates }, examined, rules);
    }
    // Once a version works, the failures of the first batch are not counted, so that later authors,
    // who are told of them, get three chances of their own.
    const common = commonCause(viable ? votes.slice(rules.rule.unanimous) : votes);
    if (now.kind !== "open" || common.times >= failuresMax) {
      return blockUndecided(votes, candidates, { ruled, rules }, ask);
    }
    const batch = Array.from({ length: now.short }, (_, i): Seat => ({
      role: "code",
      round: 0,
      n: samples.length + i,
    }));
    const missing = batch.filter((task) => !sampleAt(election, task));
    if (missing.length > 0) return awaitTasks([...missing, ...suitesOf(election, rules).tasks]);
    samples.push(...batch.flatMap((task) => sampleAt(election, task) ?? []));
  }
}

/**
 * What a person must decide before a version can win. If the ballots leave open whether a rival
 * rightly fails a test, the version must not win just because it passes that test.
 */
function undecidedFor(
  best: Candidate,
  candidates: readonly Candidate[],
  { judgesByIssue }: ElectionRules,
): RuledFinding | undefined {
  const rivals = judgesByIssue ? candidates.filter((one) => one.class !== null) : [];
  const cases = rivals.flatMap(({ findings }) => findings.filter(({ kind }) => kind === "case"));
  return [...best.findings, ...cases].find(({ verdict }) => verdict === "open");
}

/** A count as the journal keeps it. */
function countOf(
  election: Election,
  { candidates, votes, ruled }: Recount,
  rules: ElectionRules,
): Count {
  const hasRefusal = election.samples.some(
    ({ answer }) => answer.kind === "review" && answer.marks.some(isRefused),
  );
  return {
    samples: votes.length,
    leader: bestOf(candidates, rules)?.patch.key ?? null,
    versions: candidates.map((own) => ({
      key: own.patch.key,
      class: own.class,
      votes: votes.filter(({ candidate }) => candidate?.class === own.class).length,
      ...(own.refused[0] && { fault: findingLine(own.refused[0]) }),
    })),
    faults: hasRefusal ? ruled.filter(isRefused).map(findingLine) : [],
  };
}

/** What the election waits for or has come to, with its final count. */
export function countUnit(election: Election, rules: ElectionRules) {
  let latest: Recount = { candidates: [], votes: [], ruled: [] };
  const outcome = decideUnit(election, rules, (count) => (latest = count));
  return { outcome, count: countOf(election, latest, rules) };
}

/** The election waits for a person's answer about a finding. */
function askAboutFinding(
  cause: string,
  finding: RuledFinding,
  candidates: readonly Candidate[],
  { best, scripts }: { readonly best: Candidate | undefined; readonly scripts: readonly string[] },
): BlockedElection {
  const asked = blockElection(cause, best?.patch.diff, questionOn(finding, candidates, scripts));
  if (finding.kind !== "result") return asked;
  return { ...asked, among: { row: finding.row, results: resultsOn(finding, candidates).results } };
}

/** The scripts by their numbers in findings: the first is the set-up of the brief's examples. */
const allScripts = (written: readonly string[], { examples }: ElectionRules): readonly string[] => [
  examples?.[0]?.setup ?? "",
  ...written,
];

/** What authors say against the brief, once two of them do. */
function sharedObjection(samples: readonly DrawnSample[]): string | null {
  const causes = samples.flatMap(({ answer }) =>
    answer.kind === "spoiled" && answer.objects ? [answer.cause] : [],
  );
  return causes.length < 2 ? null : [...new Set(causes)].join("; ");
}

/** A repair is no independent answer: it takes the place of one author whose version is out. */
function votesOf(
  samples: readonly DrawnSample[],
  candidates: readonly Candidate[],
  repair: Repair | null,
): readonly Vote[] {
  const withKey = (key: string | undefined) => candidates.find(({ patch }) => patch.key === key);
  const votes = samples.map((sample) => {
    const { answer } = sample;
    return { sample, candidate: answer.kind === "code" ? withKey(answer.key) : undefined };
  });
  const repaired = withKey(repair?.patch?.key);
  const out = votes.find(({ candidate: c }) => c?.class === null && c.patch.key === repair?.of);
  if (repaired?.class == null) return votes;
  return votes.map((vote) => (vote === out ? { ...vote, candidate: repaired } : vote));
}

function tallyVotes(votes: readonly Vote[], { rule, originOf }: ElectionRules): Standing {
  const tally = votes.reduce((sum, { sample, candidate }) => {
    const { stratum, weight } = originOf(sample);
    const flag = sample.answer.kind === "spoiled" ? sample.answer.flag : failedCheckFlag;
    const ballot: TallyVote =
      candidate?.class == null
        ? { kind: "spoiled", flags: [flag] }
        : { kind: "valid", class: candidate.class as ClassId };
    return castVote(sum, sample.n, stratum, ballot, weight);
  }, emptyTally);
  return standingOfTally(tally, rule);
}

/**
 * The most frequent reason for which samples were spoiled or put out, and how often it occurred.
 */
function commonCause(votes: readonly Vote[]): { readonly cause: string; readonly times: number } {
  const causes = votes.flatMap(({ sample: { answer }, candidate }) => {
    if (answer.kind === "spoiled") return [{ key: answer.cause, cause: answer.cause }];
    const missed = disqualifyingFindings(candidate?.findings ?? []);
    return missed.map((one) => {
      const key = one.kind === "result" ? one.row : one.kind === "case" ? one.suite + one.name : "";
      return { key, cause: findingLine(one) };
    });
  });
  const groups = [...Map.groupBy(causes, ({ key }) => key).values()];
  const [most = []] = groups.toSorted((a, b) => b.length - a.length);
  return { cause: most[0]?.cause ?? "", times: most.length };
}

function blockUndecided(
  votes: readonly Vote[],
  candidates: readonly Candidate[],
  { ruled, rules }: Pick<Examination, "ruled"> & { readonly rules: ElectionRules },
  ask: (cause: string, finding: RuledFinding) => BlockedElection,
): BlockedElection {
  const drafts = votes.map(({ sample: { answer } }) => ("draft" in answer ? answer.draft : null));
  const best = bestOf(candidates, rules);
  const draft = best?.patch.diff ?? drafts.find((one) => one !== null);
  const dividing = dividingRows(ruled)[0]?.[0];
  if (dividing) return { ...ask("the agents are divided", dividing), draft: draft ?? null };
  const { cause, times } = commonCause(votes);
  if (times === 0)
    return blockElection("the limits under `vote` leave too few votes to decide", draft);
  const left = best?.refused.map(findingLine) ?? [];
  const rest = left[0] && !left.includes(cause) ? `; in the best draft, ${left[0]}` : "";
  const answers = votes.map(({ sample }) => sample.answer);
  const asked = best?.class == null ? contractQuestion(answers, cause, best !== undefined) : null;
  return blockElection(
    `${times} of ${votes.length} answers failed because ${cause}${rest}`,
    draft,
    asked,
  );
}

interface FinalCount extends Pick<Winner, "votes" | "runnerUp"> {
  readonly cast: readonly Vote[];
  readonly candidates: readonly Candidate[];
}

function electCandidate(
  election: Election,
  winner: Candidate,
  count: FinalCount,
  examined: Examination,
  rules: ElectionRules,
): ElectionOutcome {
  const { observes, judgesByIssue = false, examples = [] } = rules;
  const suite = suiteFor(election, winner, examined, judgesByIssue);
  if (suite !== null && suite.kind !== "tests") return suite;
  const { key, edits, diff, lines, flags, warned, docs, withheld } = winner.patch;
  const { summary, choices: own, stated } = winner.patch;
  const noticed = noticedChoices(winner, examined.ruled);
  const choices = noticed.length > 0 ? [...noticed, ...(own ?? [])] : own;
  const behaviour = behaviourOf(winner, examined.ruled, allScripts(examined.scripts, rules));
  const models = (agreed: boolean): readonly number[] =>
    count.cast.flatMap(({ sample, candidate }) =>
      candidate && (candidate.class === winner.class) === agreed ? [sample.model] : [],
    );
  // Without a sandbox, CI is what runs the tests.
  const isChecked = "typesOnly" in winner.patch || winner.patch.proves !== undefined;
  const tested = isChecked || (suite !== null && (suite.red || !observes));
  const departures = departuresOf(winner.findings, examples);
  const unrepaired = winner.refused.map(({ verdict }) =>
    judgesByIssue && verdict === "misses" ? "unmet" : "regression",
  );
  const unreached = observationOf(election, key)?.unreached;
  // Some languages keep tests in the files of the code.
  const outdated = suite?.outdated ?? winner.patch.outdated;
  const won: Winner = {
    ...behaviour,
    departs: departures.length > 0,
    ...(departures.length > 0 && { departures }),
    ...(unreached && { unreached }),
    ...(summary !== undefined && { summary }),
    ...(choices && { choices }),
    ...(stated && { stated }),
    ...(outdated && { outdated }),
    key,
    code: edits,
    diff,
    tests: suite?.edits ?? [],
    cases: suite?.cases ?? [],
    ...(winner.patch.notes && { notes: { code: winner.patch.notes, tests: suite?.notes } }),
    lines,
    votes: count.votes,
    runnerUp: count.runnerUp,
    ...(withheld !== undefined && { withheld }),
    samples: count.cast.length,
    versions: count.candidates.length,
    agreed: models(true),
    disagreed: models(false),
    repaired: count.cast.every(({ sample }) => sample.answer !== winner.patch),
    read: !tested && (suite !== null || !behaviour.changed.some(({ kind }) => kind === "asked")),
    flags: [...new Set([...flags, ...(suite?.flags ?? []), ...unrepaired])],
    warned: [...new Set([...warned, ...(suite?.warned ?? [])])],
    ...flaggedField(winner.patch.flagged, suite?.flagged),
    ...(docs && { docs }),
  };
  const { generation, newCases } = winner.patch;
  const asTests = newCases && { code: [], tests: edits, cases: newCases, read: false };
  return { kind: "elected", won: { ...won, ...asTests, ...(generation && { generation }) } };
}
