// The results that an agent marks as wrong or doubtful while it searches. It cannot take a mark
// back: what it does not correct or list goes to the next agent, with the setup of its probes.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { isScene } from "../../../core/comparison/harness.ts";
import { maskStrings, statementsOf } from "../../../core/comparison/pasteable-calls.ts";
import { matchesSteady } from "../../../core/comparison/script-output.ts";
import type { Answer } from "../../../core/election/election.ts";
import {
  bareClaim,
  withoutClaims,
  type Claim,
  type Finding,
} from "../../../core/election/examination.ts";
import { asDoubt } from "../../../core/election/findings.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Tree } from "../../../core/tree.ts";
import type { ToolResult } from "../conversation.ts";
import { hasResult, numberedRow, type Prober } from "./probe-tool.ts";

export type Marks = ReturnType<typeof openMarks>;

const [marksMax, setupCharsMax] = [60, 8000];

export function openMarks(prober: Prober) {
  const memory = {
    all: [] as readonly Claim[],
    /** Those since its last examination, and the faults of an answer that failed its try. */
    fresh: [] as readonly Claim[],
    untried: [] as readonly string[],
  };
  /** A new mark on a call has its latest result, and replaces the old one. */
  function keep(claims: readonly Claim[]): void {
    const marks = claims.map(bareClaim);
    memory.all = [...withoutClaims(memory.all, marks), ...marks];
    memory.fresh = [...withoutClaims(memory.fresh, marks), ...marks];
  }
  return {
    memory,
    keep,
    /** A line that names no row is kept as a sentence. */
    mark: (text: string): ToolResult => {
      const lines = text
        .split("\n")
        .map((one) => one.replace(/^ *(?:```.*|[-*] )?(?:MARK:? )?/u, "").trim());
      for (const line of lines.filter(Boolean)) {
        if (memory.all.length >= marksMax)
          return { text: `Only ${marksMax} are kept. List the rest as faults.`, hasFailed: true };
        const [numbers = ""] = /^(?:#\d+[:,\s]*)+/u.exec(line) ?? [];
        const rows = numbers
          .split(/(?=#)/u)
          .flatMap((one) => numberedRow(prober.memory, one) ?? []);
        const says = clipText(line.slice(numbers.length) || "This result looks wrong.", 400);
        keep((rows[0] ? rows : [null]).map((call) => ({ says, quote: "", call })));
      }
      return { text: "Marked.", hasFailed: false };
    },
    /** Those that this code has not corrected, with their results on it. */
    async leftIn(code: Tree, listed: readonly Claim[]): Promise<readonly Finding[]> {
      const left: Finding[] = [];
      for (const mark of withoutClaims(memory.all, listed)) {
        const [call, seen = ""] = [
          mark.call && (await prober.run(mark.call, code)),
          mark.call?.result,
        ];
        const isCorrected = call && hasResult(call) && !matchesSteady(seen, call.result);
        if (!isCorrected || (stopsWorking(seen, call.result) && !asksForError(mark.says)))
          left.push(asDoubt({ ...mark, call }));
      }
      return left;
    },
    /** An examination has accounted for the marks so far, so a patch need not hand them over. */
    noteExamined(): void {
      [memory.fresh, memory.untried] = [[], []];
    },
    handOver(answer: Answer): Answer {
      if (answer.kind !== "code" && answer.kind !== "vote" && answer.kind !== "spoiled")
        return answer;
      // A vote that stands in for a failed correction has those faults as its objections.
      const untried = answer.kind === "vote" ? [] : memory.untried;
      const marks = [
        ...(answer.kind === "code" ? memory.fresh : memory.all),
        ...untried.map((says) => ({ says, quote: "", call: null })),
      ];
      const setup = longestSetup(prober);
      return marks[0] || setup || answer.handover
        ? { ...answer, handover: { marks, setup } }
        : answer;
    },
  };
}

/** Whether the words for an expected result name a failure. */
export const asksForError = (words: string): boolean =>
  /(?:^|\b(?:should|must) (?:be )?)(?:an? )?(?:throw|raise|panic|\w*error|exit|fail)/iu.test(words);

function longestSetup({ memory }: Prober): string {
  const calls = memory.probes.filter(({ script }) => !isScene(script));
  const setups = calls.map(({ script }) =>
    statementsOf(script)
      .flatMap(({ text }) =>
        /^(?:for\b[^]*\b|await )?show\b/u.test(maskStrings(text)) ? [] : text,
      )
      .join("\n"),
  );
  // A setup that is cut off would not run.
  const whole = setups.filter(({ length }) => length <= setupCharsMax);
  return whole.toSorted((a, b) => b.length - a.length)[0] ?? "";
}
