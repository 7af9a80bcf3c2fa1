// The open points of an approved plan keep their numbers and letters among the decisions.
import type { Decision } from "../../../core/election/examination.ts";
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import type { OpenPoint } from "../../open-points/model.ts";
import { keepsPointNumbers, numberedTopics, openPointsIn } from "../../open-points/run.ts";
import { optionLetter } from "../model.ts";

/** So many of the examiner's own decisions are listed, however many points the plan has. */
const ownMin = 4;

const topicOnly = (says: string, others: readonly string[] = []): Decision => ({
  says,
  others,
  taken: null,
  call: null,
  quote: "",
  isDisputed: false,
});

/** A reading that the plan did not offer gets the next letter. */
function amongOptions(decision: Decision, options: readonly string[], at: number): Decision {
  if (options.length === 0) return decision;
  const taken = at < 0 ? options.length : at;
  return { ...decision, others: options.toSpliced(taken, 1), taken };
}

function decisionOn(point: OpenPoint, decisions: readonly Decision[]): Decision {
  const { number, topic, options, answer } = point;
  if (answer !== undefined) {
    const says = options.includes(answer) ? answer : `${topic} ${answer}`;
    return amongOptions({ ...topicOnly(says), taken: 0 }, options, options.indexOf(answer));
  }
  const settling = decisions.find((one) => Number.parseInt(one.point ?? "", 10) === number);
  if (!settling) return topicOnly(topic, options);
  const at = options.findIndex((_, n) => settling.point === `${number}${optionLetter(n)}`);
  return amongOptions(settling, options, at);
}

/**
 * The plan's points, and then the other decisions, up to `max` in all.
 * @param unit whose pull request lists them; absent for the whole run.
 */
export function afterPlanPoints(
  run: Run,
  decisions: readonly Decision[],
  max: number,
  unit?: number,
): readonly Decision[] {
  const hasResult = run.units.some(
    (state, i) => i === (unit ?? i) && (state.pushedWon ?? winnerOf(state) ?? state.child?.view),
  );
  if (!keepsPointNumbers(run) || !hasResult) return decisions.slice(0, max);
  const units = run.plan.units.filter((_, i) => i === (unit ?? i));
  const open = openPointsIn(run, units);
  const points = numberedTopics(run).map((topic, n) => {
    const point = open.find(({ number }) => number === n + 1);
    return point ? decisionOn(point, decisions) : topicOnly(`Not part of this change: ${topic}`);
  });
  const others = decisions.filter(({ says }) => points.every((one) => one.says !== says));
  return [...points, ...others.slice(0, Math.max(ownMin, max - points.length))];
}
