// Reads a ballot on failing cases, which says of each whether the code or the test is wrong.
import { readFields } from "../../../core/brief/fields.ts";
import type { FailingCase, Mark } from "../../../core/election/election.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";

const nextEntry = /\n *(?=(?:[-*] )?[[#]?\d)|; (?=\d+ [-–—] \D|\d+: )/u;
const numbers = /^(?:[-*] )?(?:[[#]?\d+\]?(?:[-–]\[?\d+\]?)?[, ]*(?:and )?)+/u;
const nothing = /^\W*(?:$|none\b|nothing\b|n\/a\b)/iu;

/** `code` comes last, so that it prevails over a range with its number. */
const verdicts = { test: "fine", code: "misses" } as const;

/** Fails where a case has no verdict, or a number does not exist. */
export function readCaseBallot(
  text: string,
  findings: readonly Pick<FailingCase, "id">[],
): Result<readonly Mark[], string> {
  const marks = new Map<string, Mark>();
  const fields = readFields(text, Object.keys(verdicts));
  if (fields.length === 0) return no("There is no line with a verdict, such as `test: 1 2`.");
  for (const [word, verdict] of Object.entries(verdicts)) {
    const lines = fields.flatMap(({ key, value }) => (key === word ? value.split(nextEntry) : []));
    for (const line of lines) {
      const list = numbers.exec(line)?.[0] ?? "";
      if (list === "" && word === "code" && !nothing.test(line)) {
        return no("The line `code:` has to begin with the numbers of findings.");
      }
      const why = clipText(line.slice(list.length).replace(/^(?:[–—:. ]|-(?!\d))+/u, ""), 400);
      for (const [, from, to = from] of list.matchAll(/(\d+)\]?(?:[-–]\[?(\d+))?/gu)) {
        if (Number(from) < 1 || Number(to) > findings.length) {
          return no(
            `The findings are numbered 1 to ${findings.length}; "${list}" goes beyond that.`,
          );
        }
        for (const { id } of findings.slice(Number(from) - 1, Number(to))) {
          marks.set(id, { finding: id, verdict, why });
        }
      }
    }
  }
  const left = findings.flatMap(({ id }, i) => (marks.has(id) ? [] : i + 1));
  return left.length > 0
    ? no(`No verdict was given on ${left.join(" ")}.`)
    : ok([...marks.values()]);
}
