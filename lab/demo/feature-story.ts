// The story of one feature, for somebody who has never seen Quorum: who does what, in plain
// sentences. Every number, call and result in it comes from the run's events.
import type { Answer } from "../../src/core/election/election.ts";
import type { Fault } from "../../src/core/election/examination.ts";
import { blockingIn, correctedIn } from "../../src/core/election/findings.ts";
import { many } from "../../src/core/report/numbers.ts";
import { answerSummary } from "../../src/core/report/terminal/live.ts";
import type { Event, EventOf } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { isFollowUp } from "../../src/core/run/unit/revision.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { setbackLine, withDetails } from "./story.ts";

/** Null for the steps between. */
export function featureLine(event: Event, run: Run): string | null {
  if (event.kind === "answered" && event.unit !== null) return agentText(event, run, event.unit);
  if (event.kind === "verified" && event.verdict === "passed") {
    return `Quorum runs the whole suite: ${many(event.tests, "test")} pass`;
  }
  if (event.kind === "commitsOrdered" && event.series.commits[0]) {
    const { length } = event.series.commits;
    return `the editor orders the patch into ${length} commits, and Quorum tests each of them`;
  }
  if (event.kind === "described" && event.description.parts[0]) {
    const isFirst = run.units.length === 1;
    return `the editor ${isFirst ? "writes" : "revises"} the description of the pull request`;
  }
  if (event.kind === "decided" && event.unit !== null && isFollowUp(run, event.unit)) {
    const { changed = [] } = winnerOf(run.units[event.unit]) ?? {};
    const calls = changed.flatMap(({ input, today, after }) => callLines(input, today, after));
    if (calls[0]) return withDetails("Quorum runs the decision's call again", calls);
  }
  return setbackLine(event, run);
}

function agentText({ sample }: EventOf<"answered">, run: Run, unit: number): string | null {
  const { role, n, answer } = sample;
  const voter = isFollowUp(run, unit) ? "a fresh voter" : `voter ${n + 1}`;
  if (role === "vote") return findingText(voter, answer) ?? `${voter} ${voteText(answer)}`;
  if (answer.kind !== "code") return null;
  if (role === "code") {
    const solver = n === 0 ? "a solver" : "another solver";
    return `${solver} reads the issue, and writes ${answer.lines} lines, with tests that pass`;
  }
  if (isFollowUp(run, unit)) return "an agent changes the code as chosen, and adds a test";
  const points = many(answer.examination?.decisions.length ?? 0, "point");
  const faultless = `an examiner sees no fault, and notes ${points} that the issue leaves open`;
  return findingText("an examiner", answer) ?? faultless;
}

/** A voter who has used the page hands in the patch with its scenes, and no bare vote. */
function voteText(answer: Answer): string {
  const { examination } = answer.kind === "code" ? answer : {};
  const approves = examination && !examination.isCorrected && !blockingIn(examination)[0];
  return approves ? "does the users' tasks in the browser, and approves" : answerSummary(answer);
}

/** Null for an agent who has corrected nothing. */
function findingText(agent: string, answer: Answer): string | null {
  const faults = answer.kind === "code" ? correctedIn(answer.examination) : [];
  if (faults.length === 0) return null;
  const what = faults[1] ? `${faults.length} faults, corrects them` : "a fault, corrects it";
  const found = `${agent} finds ${what}, and adds a test`;
  return withDetails(found, faults.flatMap(faultLines));
}

function faultLines({ says, call, before }: Fault): readonly string[] {
  if (call === null) return [says];
  const shown = callLines(call.input, before, call.result).map((line) => `  ${line}`);
  return [says, "Quorum confirms that by running the call:", ...shown];
}

const callLines = (input: string, before: string, after: string): readonly string[] => [
  input,
  `  before: ${before}`,
  `  after:  ${after}`,
];
