// Live lines for what arrives in an election, and for what the election came to by it.
import { today, type Answer, type AnswerOf } from "../../election/election.ts";
import type { EventOf, ElectionRef } from "../../run/event.ts";
import type { Run } from "../../run/state.ts";
import { isBranchVersion } from "../../../features/whole-program/model/round.ts";
import { headline } from "../headline.ts";
import { flat } from "../markdown.ts";
import { many, score } from "../numbers.ts";
import { sampleNames } from "../progress.ts";

/** `u1 solution 2: 14 changed lines`. @param run the run after the event. */
export function answeredLine(event: EventOf<"answered">, run: Run): string {
  const { role, round, n, answer } = event.sample;
  if (role === "reading") return `specification, batch ${round + 1}: ${answerSummary(answer)}`;
  const step = role === "script" ? "measurement" : "batch";
  const later = round > 0 ? ` of round ${round + 1}` : "";
  const place = isConformance(run, event.unit) ? ` for ${step} ${round + 1}` : later;
  const isOfStructure = role === "brief" && isConformance(run, event.unit);
  const name = isOfStructure ? "review of the structure" : `${sampleNames[role]} ${n + 1}${place}`;
  // Usable tests end no election, and may arrive after it has ended.
  const decides = role !== "tests" || answer.kind === "spoiled";
  return line(event, run, `${name}: ${flat(answerSummary(answer), 160)}`, decides);
}

/** `u1 ran version 3fa2c1d: 24 calls, 6 of 6 new tests pass`. */
export function observedLine(event: EventOf<"observed">, run: Run): string {
  const { of, cells, suites } = event.observation;
  const passed = suites.reduce((sum, suite) => sum + suite.passed.length, 0);
  const all = passed + suites.flatMap(({ failed }) => failed).length;
  const tests = all === 0 ? "" : `, ${passed} of ${many(all, "new test")} passed`;
  if (isBranchVersion(of)) return line(event, run, `checked the run branch${tests}`);
  const what = of === today ? "today's code" : versionName(of);
  if (cells.length === 0) return line(event, run, `checked ${what}${tests}`);
  return line(event, run, `ran ${what}: ${many(cells.length, "call")}${tests}`);
}

const isConformance = (run: Run, unit: number | null): boolean =>
  unit !== null && run.plan.units[unit]?.duty?.kind === "conformance";

const versionName = (key: string): string => `version ${key.slice(-7)}`;

function line({ unit, attempt }: ElectionRef, run: Run, words: string, decides = true): string {
  const who = unit === null ? "brief" : (run.plan.units[unit]?.id ?? `unit ${unit}`);
  const again = attempt > 1 ? ` (attempt ${attempt})` : "";
  const outcome = unit === null ? briefOutcome(run) : unitOutcome(run, unit, attempt);
  return `${who}${again} ${words}${decides && outcome ? ` → ${outcome}` : ""}`;
}

const noUnits = { answer: "an answer", holds: "holds already", question: "a question" } as const;

/** The other new tests keep what works today. */
function redPart({ red, redCases, cases }: AnswerOf<"tests">): string {
  if (!red) return "";
  if (redCases === 0) return "; a changed test is red on today's code";
  const some = redCases === cases.length ? "" : `${redCases ?? "some"} of them `;
  return `, ${some}red on today's code`;
}

/** `14 changed lines`; may quote outside text. */
export function answerSummary(answer: Answer): string {
  switch (answer.kind) {
    case "reading":
      return `${many(answer.sections.length, "section")} read`;
    case "brief": {
      const { brief } = answer;
      return brief.kind === "change" ? many(brief.units.length, "unit") : noUnits[brief.kind];
    }
    case "approval": {
      const approved = answer.briefs.filter((one) => one.approved);
      return `approves ${approved.length} of ${answer.briefs.length}`;
    }
    case "code": {
      const code = `${versionName(answer.key)}, ${many(answer.lines, "changed line")}`;
      const { suite } = answer;
      if (!suite) return code;
      return `${code}; ${suite.cases.length === 0 ? "tests " : ""}${answerSummary(suite)}`;
    }
    case "tests":
      if (answer.cases.length === 0) return answer.red ? "red on today's code" : "written";
      return `${many(answer.cases.length, "new test")}${redPart(answer)}`;
    case "script":
      return answer.text === "" ? "nothing to call" : "written";
    case "review": {
      const against = answer.marks.filter(
        ({ verdict }) => verdict !== "asked" && verdict !== "fine",
      );
      return against.length === 0 ? "no objection" : many(against.length, "objection");
    }
    case "spoiled":
      return `spoiled (${answer.flag}): ${answer.cause}`;
  }
}

function briefOutcome(run: Run): string {
  const { kind } = run.phase;
  if (kind === "blocked" || kind === "done") return headline(run).doing;
  if (kind !== "approval" && kind !== "units") return "";
  const units = run.plan.units.map(({ id, needs, title }) => {
    if (run.single) return title;
    return needs.length > 0 ? `${id} ← ${needs.join("+")}` : id;
  });
  return `brief elected, ${many(units.length, "unit")}: ${units.join(", ")}`;
}

function unitOutcome(run: Run, i: number, attempt: number): string {
  const state = run.units[i];
  if (!state) return "";
  if (state.attempt !== attempt) return `now at attempt ${state.attempt}`;
  const { phase } = state;
  if (phase.kind === "blocked") return `blocked: ${phase.cause}`;
  if (phase.kind === "briefing" && phase.election.samples.length === 0) {
    return `needs a new brief: ${phase.cause}`;
  }
  if (phase.kind !== "elected" || phase.won === null) return "";
  if (isConformance(run, i)) return "the check of the whole program is finished";
  const { length } = phase.won.changed;
  return `elected ${score(phase.won)}${length > 0 ? `, changes ${many(length, "call")}` : ""}`;
}
