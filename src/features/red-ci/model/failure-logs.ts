// Finds the part of a workflow job's log that tells why it failed, and describes re-runs of jobs.
import type { WorkflowAttempt } from "../../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";

const excerptMax = 6000;
const lineMax = 400;
const errorMark = "##[error]";

const stamp = /^\uFEFF?\d{4}-\d\d-\d\dT[\d:.]+Z ?/u;
const escapes = /(?!\t)\p{Cc}\[[\d;?]*[A-Za-z]|(?!\t)\p{Cc}/gu;
const failureWords = /\b(?:FAIL(?:ED|URE)?|not ok|panic|Traceback|\w*Error|ERROR|error)\b|[✖✗×●]/u;
const passMark = /^\s*(?:ok\b|PASS\b|[✓✔√])/u;

/** GitHub's own words. Any other cause takes an agent to tell. */
const runnerFailure = /runner has received a shutdown signal|lost communication with the server/u;

/** @param log its end is enough. Redact it first: a secret that is cut is not recognized. */
export function readJobLog(log: string) {
  const lines = log
    .split("\n")
    .map((line) => clipText(line.replace(stamp, "").replace(escapes, ""), lineMax));
  const step = failingStep(lines);
  const errors = step.filter((line) => line.startsWith(errorMark));
  const shown = step.map((line) => line.replace(/^##\[(?:group|error|warning)\]/u, ""));
  const broken = errors.find((line) => runnerFailure.test(line));
  const isLate = errors.some((line) => line.includes("exceeded the maximum execution time"));
  const output = step.slice(1).filter((line) => !line.startsWith(`${errorMark}Process completed`));
  const named = output.find(namesFailure) ?? output.at(-1);
  return {
    /** The failing step's command and output, at most `excerptMax` characters. */
    excerpt: excerptOf(shown),
    /** The first line that names a failure, or else the last. */
    line: (broken ?? named ?? shown.at(-1) ?? "").replace(errorMark, "").trim(),
    /** `machine`: the runner failed, whatever the code. `time`: it ran too long. */
    cause: broken ? "machine" : isLate ? "time" : null,
  } as const;
}

const namesFailure = (line: string): boolean => failureWords.test(line) && !passMark.test(line);

/** The lines of the step that failed, without its opening group, which lists its environment. */
function failingStep(lines: readonly string[]): readonly string[] {
  const exit = lines.findIndex((line) => line.startsWith(`${errorMark}Process completed`));
  const last = exit >= 0 ? exit : lines.findLastIndex((line) => line.startsWith(errorMark));
  const upTo = last >= 0 ? lines.slice(0, last + 1) : lines;
  const head = upTo.findLastIndex((line) => line.startsWith("##[group]Run "));
  const body = head < 0 ? 0 : Math.max(head, upTo.indexOf("##[endgroup]", head)) + 1;
  const rest = upTo.slice(body).filter((line) => line.trim() !== "" && line !== "##[endgroup]");
  return [upTo[head] ?? "", ...rest];
}

/** Keeps the command and the end, and fills the remaining room with the first failures. */
function excerptOf(lines: readonly string[]): string {
  const kept = new Set<number>();
  let room = excerptMax;
  const keep = (i: number, floor = 0): boolean => {
    const size = kept.has(i) ? 0 : (lines[i]?.length ?? Infinity) + 3;
    if (room - size < floor) return false;
    room -= size;
    kept.add(i);
    return true;
  };
  const keepEnd = (floor: number): void => {
    for (let i = lines.length - 1; i > 0 && keep(i, floor);) i -= 1;
  };
  keep(0);
  keepEnd((excerptMax * 2) / 3);
  for (const [i, line] of lines.entries()) {
    if (room < lineMax) break;
    if (i > 0 && namesFailure(line)) for (let j = i - 1; j < i + 12 && keep(j);) j += 1;
  }
  keepEnd(0);
  return lines
    .flatMap((line, i) => (kept.has(i) ? [line] : kept.has(i - 1) ? ["…"] : []))
    .join("\n")
    .trim();
}

// What the run keeps of failed jobs that are run again.

export interface Rerun extends WorkflowAttempt {
  readonly head: Sha;
  /** The names of the checks that had failed. */
  readonly checks: readonly string[];
  readonly state: "due" | "started" | "refused" | "passed";
}
