// How the open points of a plan are put to a person, and how their reply is said back.
import { no, ok, type Result } from "../kernel.ts";
import { flat, sentence } from "../report/markdown.ts";
import type { EventOf } from "../run/event.ts";
import { projectNames, type Run } from "../run/state.ts";
import { namesDecision, optionLetter } from "../decisions/model.ts";
import { splitOffNames, type OpenPoint, type PlanAnswer } from "./model.ts";
import { openPointsIn, readReply } from "./run.ts";

/** No point and no answer is longer, so nothing is cut. */
const charsMax = 4000;

export const plainApproval = "A plain approval accepts the likely readings.";

export const unansweredPoints = (run: Run): readonly OpenPoint[] =>
  openPointsIn(run).filter(({ answer }) => answer === undefined);

/** The question comes first, because a reading such as "It is accepted" says nothing without it. */
export function pointMarkdown({ number, topic, options }: OpenPoint): string {
  const readings = options.map((one, i) => {
    const name = `${number}${optionLetter(i)}`;
    return `${i === 0 ? `**${name}** (likely):` : `Or **${name}:**`} ${sentence(one, charsMax)}`;
  });
  return [`- **${number}** ${sentence(topic, charsMax)}`, ...readings].join(" ");
}

/** Such as `1b 2: your own words`; empty without a point. */
export function exampleReply([first, second]: readonly OpenPoint[]): string {
  if (!first) return "";
  if (first.options.length < 2) return `${first.number}: your own words`;
  return `${first.number}b${second ? ` ${second.number}: your own words` : ""}`;
}

/** The open points for a terminal, and how to answer them. */
export function pointLines(run: Run): readonly string[] {
  const points = unansweredPoints(run);
  const lines = points.flatMap(({ number, topic, options }) => [
    `open point ${number}: ${flat(topic, charsMax)}`,
    ...options.map(
      (one, i) =>
        `  ${number}${optionLetter(i)}${i === 0 ? " (likely)" : ""}: ${flat(one, charsMax)}`,
    ),
  ]);
  const how = `To answer, add --choose '${exampleReply(points)}', before or with --approve.`;
  return points.length === 0 ? [] : [...lines, `${how} ${plainApproval}`];
}

function understoodList(run: Run, answers: readonly PlanAnswer[]): string {
  const points = openPointsIn(run);
  const lines = answers.map(({ topic, answer }) => {
    const [point, words] = [points.find((one) => one.topic === topic), sentence(answer, charsMax)];
    if (!point) return `- In addition to the issue: ${words}`;
    const option = point.options.indexOf(answer);
    const name = `${point.number}${option < 0 ? "" : optionLetter(option)}`;
    return `- **${name}** ${sentence(point.topic, charsMax)} Your answer: ${words}`;
  });
  return lines.join("\n");
}

/** What Quorum says back to answers that come before the approval. */
export function notedText(run: Run, { planAnswers = [], reopens }: EventOf<"chosen">): string {
  const plain = planAnswers.map(({ answer }) => flat(answer, charsMax));
  if (reopens) return `Noted for the plan: ${plain.join(" ")}`;
  const command = ["/quorum approve", ...projectNames(run)].join(" ");
  return `Noted:\n${understoodList(run, planAnswers)}\n\n\`${command}\` starts the work.`;
}

/** `/quorum approve` with its text read as packages and answers. A wrong answer refuses it. */
export function readPlanApproval(
  run: Run,
  { text, ...event }: EventOf<"approved">,
): Result<EventOf<"approved">, string> {
  if (text === undefined) return ok(event);
  const planned = run.plan.units.flatMap(({ packages = [] }) => packages.map(({ name }) => name));
  const { names, rest } = splitOffNames(text, [...projectNames(run), ...planned]);
  const approval = { ...event, ...(names.length > 0 && { packages: names }) };
  if (rest === "") return ok(approval);
  if (run.phase.kind !== "approval") {
    return no("no plan is waiting for answers. `/quorum why` shows what the run is waiting for");
  }
  const read = readReply(run, rest);
  if (!read.ok) return read;
  // Words such as "once we have the 3d support" may be a condition.
  if (!namesDecision(rest) && read.value.some(({ topic }) => topic === null))
    return no("only packages and answers such as `1b` follow `approve`. Put other words below it");
  const understood = `Approved, with:\n${understoodList(run, read.value)}`;
  return ok({ ...approval, planAnswers: read.value, understood });
}
