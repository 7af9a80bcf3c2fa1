// How a run begins: its frozen rules, and the refusal of one that nothing could verify.
import { issueRefusal } from "../brief/issue.ts";
import { emptyElection } from "../election/election.ts";
import type { StopRule } from "../election/tally-and-margins.ts";
import { runBranch } from "./names.ts";
import type { Spend } from "./spend.ts";
import { hasProvers, type Started } from "./started.ts";
import type { Run } from "./state.ts";
import { ciNotAllowed, hasCiOnUnits, whereToSet } from "./test-commands.ts";
import { startsWithSandbox } from "./unit/terms.ts";

const noSpend: Spend = {
  reserved: 0,
  spent: 0,
  tokens: 0,
  inputTokens: 0,
  calls: 0,
  testRuns: 0,
  samples: 0,
  spoiled: {},
  elections: 0,
  noAgreement: 0,
  granted: { microUsd: 0, tokens: 0 },
  children: { microUsd: 0, tokens: 0 },
};

/** The run right after its first event. */
export function beginRun(started: Started): Run {
  const rule = stopRuleOf(started);
  const empty: Run = {
    started,
    rule,
    phase: { kind: started.check ? "checking" : "briefing" },
    requirements: started.parent?.requirements ?? [],
    briefing: { attempt: 1, election: emptyElection, notes: [] },
    answeredQuestions: [],
    noChange: null,
    plan: { units: [] },
    forecast: null,
    units: [],
    active: [],
    merged: 0,
    branch: {
      name: started.config.merge.into === "base" ? started.base.branch : runBranch(started),
      openedAt: 0,
      head: null,
      heads: [],
      lost: false,
      foreign: [],
    },
    ...(started.ahead && { ahead: started.ahead }),
    baseTests: { kind: startsWithSandbox(started) && !started.check ? "due" : "skipped" },
    final: { isOfOnlyUnit: false, stage: "draft", ci: null },
    ci: { failed: [], silent: [] },
    spend: noSpend,
    retries: new Map(),
    models: { down: [] },
    mergesHeldUntil: 0,
    resumedAt: null,
    status: { revision: 1, published: null },
    features: {},
    at: started.at,
  };
  // A blocker may bring the tests or the CI that the run lacks today.
  if (started.wait) return { ...empty, phase: { kind: "waiting" } };
  const refusal = started.check
    ? started.check.refusal
    : (whyUnverifiable(started) ?? issueRefusal(started.issue));
  return refusal ? { ...empty, phase: { kind: "failed", because: refusal } } : empty;
}

const unverifiedPushNotAllowed =
  "no sandbox would verify code before it is pushed, and CI would be the first to run it. Set " +
  "`test:` in .github/quorum.yml where a sandbox runs; or the operator, once CI holds no secret " +
  "that such code could reach, sets QUORUM_PUSH_UNVERIFIED=1";

const noProverSandbox =
  "`provers:` is set, and there is no sandbox to run a prover in. CI cannot replace its report, " +
  "so the gate would never pass. `quorum doctor` says what the sandbox needs";

/**
 * Why nothing could verify the run's changes, or null. The means of verification are frozen with
 * the run, so a retry cannot help and the run fails.
 */
function whyUnverifiable(started: Started): string | null {
  if (started.repository === null) return null;
  if (startsWithSandbox(started)) return null;
  if (hasProvers(started)) return noProverSandbox;
  if (hasCiOnUnits(started)) {
    return started.pushUnverified === false ? unverifiedPushNotAllowed + whereToSet(started) : null;
  }
  const alsoNeeded = started.pushUnverified === false ? ciNotAllowed + whereToSet(started) : "";
  return noVerifierText(started) + alsoNeeded;
}

function noVerifierText({ ciRoute }: Started): string {
  return ciRoute === "final"
    ? "no check starts on pull requests into Quorum's branches, and no sandbox with a test " +
        "command verifies units. Set `test:` in .github/quorum.yml where a sandbox runs, or let " +
        "the CI workflow run on pull requests into quorum/**"
    : "nothing could verify a change: no CI workflow runs on pull requests, and no sandbox " +
        "with a test command is there. Set `test:` in .github/quorum.yml where a sandbox runs, " +
        "or add a workflow";
}

/** The stop rule of all elections of a run, frozen with its settings. */
export function stopRuleOf(started: Pick<Started, "config" | "strata" | "models">): StopRule {
  const { vote } = started.config;
  return {
    unanimous: vote.unanimous,
    lead: vote.lead,
    capVotes: vote.votesMax,
    samplesMax: vote.samplesMax,
    strataMin: Math.min(vote.strataMin, started.strata),
    scatterMax: vote.scatterMax,
    discardsFrom: vote.discardsFrom,
    weighted: started.models.some(({ weight }) => weight < 1),
    failuresDissent: vote.failuresDissent,
  };
}
