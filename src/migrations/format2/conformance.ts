// One round of verifying a whole program, as format 2 decided it.
import type { BlockedElection, Suite } from "../../core/election/election.ts";
import type { Round, Survey } from "../whole-program/stored.ts";
import { isRefused, judgeFindings, type Finding } from "./findings.ts";
import { blockElection, observationOf, type Election } from "./record.ts";
import { awaitTasks, collectAnswers, type OpenElection } from "./samples.ts";

interface RoundTerms {
  readonly batches: number;
  readonly measures: number;
  readonly ballots: number;
  readonly reviewsStructure: boolean;
  /** The first batch's author also writes the helpers, so the others wait for it. */
  readonly hasLead: boolean;
  /** Its tests and scripts are used again. */
  readonly last: Round | undefined;
}

/** The `round` of a task is the index of its batch, or of its measured requirement. */
export function decideRound(
  election: Election,
  terms: RoundTerms,
): OpenElection | BlockedElection | Round {
  const batches = Array.from({ length: terms.batches }, (_, n) => batchOf(election, n, terms));
  const surveyed = surveyOf(election, terms);
  if (surveyed.kind === "blocked") return surveyed;
  // The agent who plans refactorings takes longest, so it is asked first.
  const pending = [surveyed, ...batches].filter((one) => one.kind === "open");
  if (pending.length > 0 || surveyed.kind === "open") {
    const tasks = pending.flatMap((one) => one.tasks);
    return awaitTasks(
      tasks,
      pending.flatMap((one) => one.observing),
    );
  }
  const done = batches.filter((one) => one.kind === "batch");
  if (done.every(({ suite }) => suite === null)) {
    return blockElection(`no agent wrote usable tests: ${authorOf(election, 0).cause}`);
  }
  return {
    ...surveyed,
    kind: "round",
    suites: done.map(({ suite }) => suite),
    upheld: done.flatMap(({ upheld }) => upheld),
    rejected: done.flatMap(({ rejected }) => rejected),
    stuck: done.flatMap(({ stuck }) => stuck),
  };
}

interface Batch extends Pick<Round, "upheld" | "rejected" | "stuck"> {
  readonly kind: "batch";
  readonly suite: Suite | null;
}

const authorOf = (election: Election, batch: number) =>
  collectAnswers(election, "tests", "tests", batch, 1);

function batchOf(election: Election, batch: number, terms: RoundTerms): OpenElection | Batch {
  const { last, ballots, hasLead } = terms;
  const empty = { kind: "batch", suite: null, upheld: [], rejected: [], stuck: [] } as const;
  const author = authorOf(election, batch);
  const written = last?.suites[batch] ?? author.answers[0];
  if (!written) {
    const follows = hasLead && batch > 0 && !last?.suites[0];
    if (follows && authorOf(election, 0).tasks.length > 0) return awaitTasks([]);
    return author.tasks.length > 0 ? awaitTasks(author.tasks) : empty;
  }
  const version = `branch/${batch}`;
  const observed = observationOf(election, version);
  if (!observed) return awaitTasks([], [version]);
  const [ran] = observed.suites;
  if (!ran) return { ...empty, suite: written, stuck: ["the conformance tests gave no result"] };
  const suite = { ...written, cases: ran.passed };
  if (ran.failed.length === 0) return { ...empty, suite };

  const shared = { kind: "case", versions: [], required: true, suite: suite.key } as const;
  const findings = ran.failed.map((one, i) => ({ ...shared, ...one, id: String(i) }));
  const result = judgeFindings(election, { versions: [], findings }, batch, ballots);
  if (result.kind === "open") return result;
  if (result.kind === "blocked") return { ...empty, suite, stuck: [result.cause] };
  // A case goes only if a majority calls it wrong.
  const stands = ({ id }: Finding): boolean => {
    const ruling = result.rulings.get(id);
    return !ruling || isRefused(ruling) || ruling.verdict === "open";
  };
  const judged = findings.map((one) => ({
    ...one,
    batch,
    why: result.rulings.get(one.id)?.why ?? "",
  }));
  const [upheld, wrong] = [judged.filter(stands), judged.filter((one) => !stands(one))];
  if (wrong.length === 0) return { ...empty, suite, upheld };

  const { tasks, answers, cause } = collectAnswers(election, "tests", "amend", batch, 1);
  if (tasks.length > 0) return awaitTasks(tasks);
  if (answers[0]) return { ...empty, suite: answers[0], upheld, rejected: wrong };
  return { ...empty, suite, upheld, stuck: [`wrong test cases could not be removed: ${cause}`] };
}

function surveyOf(election: Election, { measures, last, reviewsStructure }: RoundTerms) {
  const planners = Number(reviewsStructure && !last);
  const planner = collectAnswers(election, "brief", "brief", 0, planners);
  const authors = Array.from({ length: last ? 0 : measures }, (_, n) =>
    collectAnswers(election, "script", "script", n, 1),
  );
  const tasks = [planner, ...authors].flatMap((one) => one.tasks);
  if (tasks.length > 0) return awaitTasks(tasks);
  const scripts = last?.scripts ?? authors.map(({ answers }) => answers[0]?.text ?? "");
  const version = "branch/survey";
  const observed = observationOf(election, version);
  if (!observed) return awaitTasks([], [version]);
  const { survey }: typeof observed & { readonly survey?: Survey } = observed;
  if (!survey) return blockElection("the checks of the whole program gave no result");
  const refactorings = planner.answers.flatMap(({ brief }) =>
    brief.kind === "change" ? brief.units : [],
  );
  return { kind: "surveyed", scripts, survey, refactorings } as const;
}
