// Finds the line of a command's output that says why it failed.
import { clipped } from "../text/clip.ts";
import { supported } from "../../languages/table.ts";
import { splitAtJunit } from "../test-output/junit-file.ts";
import { plainLines } from "../test-output/reader.ts";

/** The most specific first. */
const causes = [
  /\b(?:EROFS|ENOSPC|ENOMEM|EAI_AGAIN|ENOTFOUND|ENETUNREACH)\b|Read-only file|No space left/u,
  /(?::|command) not found|No module named|cannot (?:find (?:module|package)|load such file)/iu,
  /^(?:E +)?[\w.:]*(?:Error|Exception)(?: \[\w+\])?: +\S/u,
  /\b(?:error(?:\[\w+\]| \w+\d)?|fatal|panic): +\S/u,
  /not found|No such file|Permission denied|out of memory|could not|unable to|^\S+:\d+:\d+: /iu,
  /\b(?:error|fatal|cannot|unknown|unrecognized|invalid|missing|requires)\b.*\w/iu,
];
/** Passed tests, warnings, stack frames, echoed scripts and source, and parts of reports. */
const irrelevant = /^(?:[✓✔√>$] |ok \d|at |throw |raise |Subtest: |(?:\w+ |\[)?warn|[<{"])/iu;
const passed = /\bPASS(?:ED)?\b|\.{3} ok$/u;
const property = /^(?:code|errno|syscall|path|name|type): |^\w+: [|>]\d?-?$/u;
const charsMax = 240;

/** The lines of an output as people and agents should read them. */
export const readableLines = (output: string): readonly string[] =>
  supported.reduce(
    (lines, { testing }) => (testing.readable ? lines.map(testing.readable) : lines),
    plainLines(splitAtJunit(output).printed),
  );

/** One line of plain text: the likeliest cause, else the last line with words; "" for none. */
export function causeIn(output: string): string {
  const all = readableLines(output)
    .map((line) => line.slice(0, 400).trim().replace(/^# +/u, ""))
    .filter((line) => /\p{L}/u.test(line));
  const lines = all.filter((line) => ![irrelevant, passed, property].some((one) => one.test(line)));
  for (const cause of causes) {
    const found = lines.find((line) => cause.test(line));
    if (found === undefined) continue;
    // Cargo says first what failed, and then why.
    const [next, reason] = lines.slice(lines.indexOf(found) + 1);
    const text = next === "Caused by:" && reason ? `${found}: ${reason}` : found;
    return clipped(text.replace(/ [{[]$/u, ""), charsMax);
  }
  return clipped(lines.at(-1) ?? all.at(-1) ?? "", charsMax);
}

/** Whether a text has a line that names an error, as opposed to just "test failed". */
export const namesError = (text: string): boolean =>
  causes.slice(0, 4).some((cause) => cause.test(causeIn(text)));
