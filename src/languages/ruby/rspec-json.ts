// Reads the report of rspec's JSON formatter.
import { z } from "zod";
import { asserted, failure, type Failure } from "../../core/test-output/failure.ts";
import { collect, nested, plainLines, type Report } from "../../core/test-output/reader.ts";
import { sumOf } from "../../core/test-output/in-turn.ts";

const example = z.object({
  id: z.string().default(""),
  description: z.string(),
  full_description: z.string(),
  status: z.enum(["passed", "failed", "pending"]),
  exception: z
    .object({
      class: z.string().nullable(),
      message: z.string(),
      backtrace: z.array(z.string()).nullable(),
    })
    .optional(),
});
const document = z.object({
  examples: z.array(example),
  summary: z.object({
    example_count: z.number(),
    failure_count: z.number(),
    errors_outside_of_examples_count: z.number().default(0),
  }),
});

/** Null for one that is cut off. A document has no line end, so other output can surround it. */
const documentsIn = (lines: readonly string[]) =>
  lines
    .flatMap((line) =>
      line.split(/\{"version":"[\w.]+",(?="(?:messages|seed|examples)")/u).slice(1),
    )
    .map((text) => {
      try {
        return document.parse(JSON.parse(`{${text.slice(0, text.lastIndexOf("}") + 1)}`));
      } catch {
        return null;
      }
    });

/** Null if the output has no such report. */
export const readRspecJson = (lines: readonly string[]): Report | null =>
  sumOf(
    documentsIn(lines).map((report) => {
      const found = collect();
      // Examples of the same name get the same numbers in whatever order they ran.
      const inOrder = report?.examples.toSorted((a, b) => byId.compare(a.id, b.id)) ?? [];
      for (const one of inOrder)
        found.add([nameOf(one)], one.status === "pending" ? "skipped" : one.status);
      const complete =
        report?.summary.example_count === inOrder.length &&
        report.summary.failure_count === found.counts.failed &&
        report.summary.errors_outside_of_examples_count === 0;
      return { runner: "rspec", tests: found.tests, complete };
    }),
  );

const byId = new Intl.Collator("en", { numeric: true });

export const failuresInJson = (lines: readonly string[]): readonly Failure[] =>
  documentsIn(lines)
    .flatMap((report) => report?.examples ?? [])
    .flatMap((one) => {
      if (one.status !== "failed" || one.exception === undefined) return [];
      const { class: type, message, backtrace } = one.exception;
      const head = /Expectations?NotMet/u.test(type ?? "") ? asserted : `${type ?? "Error"}: `;
      const places = (backtrace ?? []).filter((line) => !/\/gems\/|\/bin\//u.test(line));
      return failure(nameOf(one), [...plainLines(head + message.trim()), ...places]);
    });

/** Generated descriptions hold addresses and line numbers, which change between runs. */
function nameOf({ description, full_description: full }: z.infer<typeof example>): string {
  const group = full.endsWith(description) ? full.slice(0, full.length - description.length) : full;
  return [
    group.trim().replace(/^[A-Z][\w:]*(?=[#.]\w)/u, `$&${nested}`),
    description.replace(/^(example at .*):\d+$/u, "$1"),
  ]
    .join(nested)
    .replace(/:0x[\da-f]{8,}/gu, "");
}
