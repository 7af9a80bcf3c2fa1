// The few events that tell the demo's story. `quorum replay` shows all of them.
import { flat } from "../../src/core/report/markdown.ts";
import { correctedIn } from "../../src/core/election/findings.ts";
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
  if (event.kind === "commitsOrdered") return seriesText(event, run);
  return ["decided", "finalPushed"].includes(event.kind)
    ? eventLine(event, run)
    : setbackLine(event, run);
}

/** Null where nothing has gone wrong. */
export function setbackLine(event: Event, run: Run): string | null {
  const isSetback =
    ["callWaited", "actionFailed", "failed"].includes(event.kind) ||
    (event.kind === "verified" && event.verdict !== "passed") ||
    (event.kind === "pullPolled" && event.ci === "red");
  return isSetback ? eventLine(event, run) : null;
}

/** The details stand below the text of the line, which follows its time. */
export const withDetails = (line: string, details: readonly string[]): string =>
  [line, ...details].join(`\n${" ".repeat(10)}`);

function electionText(run: Run, i: number): string | null {
  const [unit, won] = [run.plan.units[i], winnerOf(run.units[i])];
  if (!unit || !won || hasLostVote(won)) return null;
  const name = `${unit.id} “${flat(unit.title, 60)}”`;
  if (isFollowUp(run, i)) return `${name}: ${electedText(won)}`;
  return withDetails(
    `${name}: ${many(won.samples, "solution")}, one ${electedText(won)}`,
    correctedIn(won.examined).map(({ says }) => `corrected first: ${flat(says)}`),
  );
}

function seriesText(event: EventOf<"commitsOrdered">, run: Run): string | null {
  const [line, { commits }] = [eventLine(event, run), event.series];
  const subjects = commits.map(({ subject }, n) => `${n + 1}. ${flat(subject)}`);
  if (commits.length === 0) return line;
  const id = run.plan.units[event.unit]?.id;
  return withDetails(`${id} is ordered into ${commits.length} tested commits`, subjects);
}
