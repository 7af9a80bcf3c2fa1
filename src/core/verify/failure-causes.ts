// Tells whether tests fail for a cause that other failures have too, such as a missing server.
import { failuresOf, withoutRepeatNumber } from "../test-output/reader.ts";
import { readFailures } from "./test-report.ts";
import type { Trial } from "./usable-test-command.ts";

/** An error without its places and addresses. Unrelated assertions often share their first line. */
function causeOf(error: string): string {
  const [first = "", ...rest] = error.split("\n");
  const details = /assert|expect/iu.test(first) ? rest.filter((one) => !/^\s*at /u.test(one)) : [];
  const words = [first, ...details].join(" ").split(/\s+/u);
  return words.filter((word) => !/\/|:\d|0x[\da-f]/u.test(word)).join(" ");
}

const failuresIn = ({ report, outcome }: Trial) => readFailures(report, outcome.output);

/** Those of a trial's failed tests whose error none of the `known` trials has. */
export function withNewCause(
  trial: Trial,
  names: readonly string[],
  known: readonly Trial[],
): readonly string[] {
  if (names.length === 0) return [];
  const causes = new Set(known.flatMap(failuresIn).map(({ text }) => causeOf(text)));
  const failures = failuresIn(trial);
  return names.filter((name) => {
    const [own] = failuresOf(failures, withoutRepeatNumber(name));
    return !own || !causes.has(causeOf(own.text));
  });
}
