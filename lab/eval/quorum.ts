// Takes one simulated issue through the product's own rules: a brief, then one unit.
import type { Brief } from "../../src/core/brief/brief.ts";
import type { Config } from "../../src/core/config/settings.ts";
import { decideBrief } from "../../src/core/election/briefs.ts";
import { decideUnit, type ElectionRules } from "../../src/core/election/decide.ts";
import {
  emptyElection,
  recordElectionEntry,
  type Answer,
  type DrawnSample,
  type Task,
} from "../../src/core/election/election.ts";
import { hasLostVote } from "../../src/core/election/outcome.ts";
import { majorityOf } from "../../src/core/election/samples.ts";
import { variantCount } from "../../src/core/prompts/question.ts";
import { stopRuleOf } from "../../src/core/run/begin.ts";
import { originOf } from "../../src/core/run/sample-origin.ts";
import type { Random } from "../simulate/random.ts";
import { startAgent, type Agent, type Meter } from "./agent.ts";
import { answerTo, truthOf, type Truth } from "./answers.ts";
import { approval, type Proposal } from "./ballots.ts";
import type { Outcome } from "./baselines.ts";
import { wrong, type Issue } from "./world.ts";

interface Attempt {
  readonly issue: Issue;
  readonly config: Config;
  readonly random: Random;
  readonly meter: Meter;
}

/**
 * As in a run, an election that is blocked without a question gets one new brief. A patch that
 * loses its vote waits for a person, and so counts as asked.
 */
export function quorum(issue: Issue, random: Random, config: Config): Outcome {
  const meter = { samples: 0, calls: 0 };
  let brief: Proposal | undefined;
  for (const name of config.vote.replan ? ["first", "second"] : ["first"]) {
    const attempt = { issue, config, meter, random: random.fork(name) };
    brief = electBrief(attempt, brief);
    if (!brief) break;
    const truth: Truth = new Map();
    const result = electUnit(attempt, brief, truth);
    if (result.kind === "elected") {
      const { won } = result;
      return { merged: hasLostVote(won) ? null : truthOf(truth, won.key), ...meter };
    }
    if (result.question) break;
  }
  return { merged: null, ...meter };
}

/** Each seat has its own random stream, so that two rules are compared on the same answers. */
function sample(
  { issue, random, meter }: Attempt,
  { role, round, n }: Task,
  brief: Proposal | undefined,
  answer: (agent: Agent) => Answer,
): DrawnSample {
  const agent = startAgent(issue, random.fork(`${role} ${round} ${n}`), meter, brief?.reading);
  return { role, round, n, model: 0, answer: agent.replies() ? answer(agent) : outOfForm };
}

const outOfForm: Answer = { kind: "spoiled", flag: "format", cause: "the reply is out of form" };

function electBrief(attempt: Attempt, earlier: Proposal | undefined): Proposal | undefined {
  const proposals = new Map<Brief, Proposal>();
  const answer = (task: Task, agent: Agent): Answer => {
    if (task.role === "approval") {
      const shown = task.briefs.flatMap((one) => proposals.get(one) ?? []);
      return approval(agent, shown, earlier !== undefined);
    }
    const brief: Brief = { kind: "change", requirements: [], units: [] };
    proposals.set(brief, propose(agent, task.round, earlier));
    return { kind: "brief", brief };
  };
  for (let election = emptyElection; ;) {
    const result = decideBrief(election, attempt.config.vote);
    if (result.kind === "blocked") return undefined;
    if (result.kind === "elected") return proposals.get(result.brief);
    election = result.tasks
      .map((task) => sample(attempt, task, earlier, (agent) => answer(task, agent)))
      .reduce(recordElectionEntry, election);
  }
}

/** A unit's new brief keeps the requirements, right or wrong. Authors told of faults err less. */
function propose(agent: Agent, round: number, earlier: Proposal | undefined): Proposal {
  const { world, outdated } = agent.issue;
  const factor = earlier || round > 0 ? world.overlooks : 1;
  const example = agent.errs(world.wrongExample * factor) ? { example: wrong } : {};
  return {
    reading: earlier?.reading ?? { ...agent.reading, ...example },
    omitsOutdated: outdated && agent.errs(factor),
  };
}

function electUnit(attempt: Attempt, brief: Proposal, truth: Truth) {
  const rules = rulesOf(attempt.config);
  for (let election = emptyElection; ;) {
    const result = decideUnit(election, rules);
    if (result.kind !== "open") return result;
    const samples = result.tasks.map((task) =>
      sample(attempt, task, brief, (agent) => answerTo(task, agent, brief, truth)),
    );
    election = samples.reduce(recordElectionEntry, election);
  }
}

/** The rules of a unit with tests and a sandbox, answered by one model. */
function rulesOf(config: Config): ElectionRules {
  const terms = { config, strata: variantCount, models: [{ name: "simulated", weight: 1 }] };
  return {
    testAuthors: config.vote.testAuthors,
    withTests: config.vote.testAuthors === 0,
    rule: stopRuleOf(terms),
    observes: true,
    countsAnswers: false,
    approvalsMin: config.vote.ballots === null ? 0 : majorityOf(config.vote.ballots),
    originOf: (one) => originOf(terms, one),
  };
}
