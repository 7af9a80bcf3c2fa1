// The few events that tell the demo's story. `quorum replay` shows all of them.
import { flat } from "../../src/core/report/markdown.ts";
import { eventLine } from "../../src/core/report/terminal/live.ts";
import { electedText, many } from "../../src/core/report/numbers.ts";
import { hasLostVote } from "../../src/core/election/outcome.ts";
import type { Event, EventOf } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { isFollowUp } from "../../src/core/run/unit/revision.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";

/** Each unit's election and merge, and whatever goes wrong. Null for the steps between. */
export function storyLine(event: Event, run: Run): string | null {
  if (event.kind === "decided" && event.unit !== null) {
    return electionText(run, event.unit) ?? eventLine(event, run);
  }
  if (event.kind === "merged") {
    const progress = `${run.merged} of ${run.plan.units.length}`;
    return `${run.plan.units[event.unit]?.id} is verified and merged (${progress})`;
  }
  if (event.kind === "edited") return seriesText(event, run);
  const isSetback =
    (event.kind === "verified" && event.verdict !== "passed") ||
    (event.kind === "looked" && event.ci === "red");
  return isSetback || toldKinds.includes(event.kind) ? eventLine(event, run) : null;
}

const toldKinds: readonly Event["kind"][] = [
  "decided",
  "finalPushed",
  "callWaited",
  "faltered",
  "failed",
];

/** Continues below the text of a line, after its time. */
const nextLine = `\n${" ".repeat(7)}`;

function electionText(run: Run, i: number): string | null {
  const [unit, won] = [run.plan.units[i], winnerOf(run.units[i])];
  if (!unit || !won || hasLostVote(won)) return null;
  const name = `${unit.id} “${flat(unit.title, 60)}”`;
  if (isFollowUp(run, i)) return `${name}: ${electedText(won)}`;
  return [
    `${name}: ${many(won.samples, "solution")}, one ${electedText(won)}`,
    ...(won.examined?.faults ?? []).map(({ says }) => `   corrected first: ${flat(says)}`),
  ].join(nextLine);
}

function seriesText(event: EventOf<"edited">, run: Run): string | null {
  const [line, { commits }] = [eventLine(event, run), event.series];
  const subjects = commits.map(({ subject }, n) => `   ${n + 1}. ${flat(subject)}`);
  if (commits.length === 0) return line;
  const id = run.plan.units[event.unit]?.id;
  return [`${id} is ordered into ${commits.length} tested commits`, ...subjects].join(nextLine);
}
