// The figures of a measurement, computed from its kept answers alone.
import type { TallyVote } from "../../../src/core/election/tally-and-margins.ts";
import { mixtureOdds, stepOdds } from "../../odds/step.ts";
import { ballotOf, checkedBallotOf, isRightUnflagged, parseClass } from "./ballot.ts";
import { elect } from "./election.ts";
import { answersTo, secondsOf, type Kept, type Measurement, type Terms } from "./kept.ts";
import { stepsUpTo, type Step } from "./step.ts";

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Null for no values. */
const mean = (values: readonly number[]): number | null =>
  values.length === 0 ? null : sum(values) / values.length;

/** One step's election under one set of red flags. */
function judge(step: Step, answers: readonly Kept[], terms: Terms, read: typeof ballotOf) {
  const { standing, counted } = elect(answers, terms, (one) => read(one, step));
  const right = parseClass(step.right);
  const ballots: readonly TallyVote[] = counted.map((one) => read(one, step));
  const errors = ballots.flatMap((one) => (one.kind === "valid" ? [+(one.class !== right)] : []));
  const winner = standing.kind === "elected" ? standing.class : null;
  return {
    isOpen: standing.kind === "open",
    outcome: winner === null ? "no winner" : winner === right ? "right" : "wrong",
    counted,
    flags: ballots.flatMap((one) => (one.kind === "spoiled" ? one.flags : [])),
    /** For each valid vote in order, 1 if it is wrong. */
    errors,
  };
}

type Judged = ReturnType<typeof judge>;

interface Decided {
  readonly step: Step;
  readonly plain: Judged;
  readonly checked: Judged;
}

function decidedOf({ terms, answers }: Measurement): readonly Decided[] {
  const decided: Decided[] = [];
  for (const step of stepsUpTo(answers.reduce((most, one) => Math.max(most, one.disks), 1))) {
    const own = answersTo(step, answers);
    const plain = judge(step, own, terms, ballotOf);
    if (plain.isOpen) break;
    decided.push({ step, plain, checked: judge(step, own, terms, checkedBallotOf) });
  }
  return decided;
}

/** By each step's first valid vote: steps that take more votes must not weigh more. */
function outcomesOf(all: readonly Judged[]) {
  const count = (outcome: string): number => all.filter((one) => one.outcome === outcome).length;
  const firsts = all.flatMap(({ errors }) => errors.slice(0, 1));
  return {
    stepsWithVote: firsts.length,
    wrongAfterFlags: sum(firsts),
    right: count("right"),
    wrong: count("wrong"),
    noWinner: count("no winner"),
  };
}

/** Eq. 9 and its expected votes, which assume one wrong rival and no cap. Null without a vote. */
function foretoldBy(all: readonly Judged[], { k }: Terms) {
  const error = mean(all.flatMap(({ errors }) => errors.slice(0, 1)));
  if (error === null) return null;
  const margins = { unanimous: k, lead: k };
  const voted = all.filter(({ errors }) => errors.length > 0);
  const valid =
    sum(all.map((one) => one.errors.length)) / sum(all.map((one) => one.counted.length));
  const byMean = stepOdds(1 - error, margins);
  const own = voted.map(({ errors }) => 1 - sum(errors) / errors.length);
  const byOwn = mixtureOdds(
    own.map((p) => ({ p, weight: 1 / own.length })),
    margins,
  );
  return {
    p: 1 - error,
    byMean: { errors: byMean.wrong, calls: byMean.votes / valid },
    byOwn: { errors: byOwn.wrong, calls: byOwn.votes / valid },
  };
}

function figuresOf(decided: readonly Decided[], terms: Terms) {
  const plain = decided.map((one) => one.plain);
  const flags = plain.flatMap((one) => one.flags);
  const wrongAlone = decided.filter(
    ({ step, plain: { counted } }) => !counted.slice(0, 1).some((a) => isRightUnflagged(a, step)),
  );
  return {
    steps: decided.length,
    calls: sum(plain.map((one) => one.counted.length)),
    flaggedForLength: flags.filter((flag) => flag === "length").length,
    flaggedForForm: flags.filter((flag) => flag === "form").length,
    wrongAlone: wrongAlone.length,
    stepsNeverRight: plain.filter(({ errors }) => !errors.includes(0)).length,
    stepsMostlyRight: plain.filter(({ errors }) => 2 * sum(errors) < errors.length).length,
    ...outcomesOf(plain),
    firstErrorAlone: wrongAlone[0]?.step.number ?? null,
    firstErrorVoted: decided.find((one) => one.plain.outcome !== "right")?.step.number ?? null,
    foretold: foretoldBy(plain, terms),
    withRuleCheck: outcomesOf(decided.map((one) => one.checked)),
  };
}

export type Figures = ReturnType<typeof figuresOf>;

/** A step that a crash left undecided is not counted. */
export function reportOf(measurement: Measurement) {
  const { terms, answers } = measurement;
  const decided = decidedOf(measurement);
  const towers = [...Map.groupBy(decided, ({ step }) => step.disks)].map(([disks, steps]) => ({
    disks,
    ...figuresOf(steps, terms),
  }));
  return { ...terms, seconds: secondsOf(answers), towers, all: figuresOf(decided, terms) };
}

export type Report = ReturnType<typeof reportOf>;
