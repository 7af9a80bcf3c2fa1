// Reads the JSON reports of jest, vitest and mocha. What tests print cannot tear these apart.
import { z } from "zod";
import {
  collectTests,
  failuresMax,
  lineMax,
  nameSeparator,
  plainLines,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestFailure,
  type TestReport,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { jsonIn } from "../../core/text/json.ts";
import { withoutCodes } from "../../core/text/sanitize.ts";

interface TestResult {
  readonly name: string;
  readonly status: TestStatus;
  readonly error: string;
}

/** The results of one report; null if it is cut off or contradicts its counts. */
type Document = readonly TestResult[] | null;

/** Titles can hold whole inputs. Names are cut shorter than lines, to leave out half a duration. */
export const nameMax = lineMax - 50;

/** Reports have absolute paths, and the sandbox has the repository at /w. */
const nameOf = (file: string, ...titles: readonly string[]): string =>
  withoutCodes(
    [file.replace(/^\/w\//u, ""), ...titles].filter((one) => one !== "").join(nameSeparator),
  )
    .replace(/[\r\n]+/gu, " ")
    .slice(0, nameMax);

const jestShape = z.object({
  numTotalTests: z.number(),
  numFailedTests: z.number(),
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      message: z.string().nullish(),
      assertionResults: z.array(
        z.object({
          ancestorTitles: z.array(z.string()),
          title: z.string(),
          status: z.string(),
          failureMessages: z.array(z.string().nullable()).nullish(),
        }),
      ),
    }),
  ),
});

/** Vitest writes jest's format with the keys in another order. */
const firstKeys = { jest: '"numFailedTestSuites":', vitest: '"numTotalTestSuites":' };

/** Each report is one line, except that Vitest indents it before version 1. */
function jestDocuments(lines: readonly string[], runner: keyof typeof firstKeys) {
  const start = `{${firstKeys[runner]}`;
  const compact = lines
    .filter((line) => line.includes(start))
    .map((line) => line.slice(line.indexOf(start), line.lastIndexOf("}") + 1));
  return [...compact, ...indentedReports(lines, `{\n  ${firstKeys[runner]}`)].map(jestDocument);
}

/** Only the last brace of an indented report starts a line. */
const indentedReports = (lines: readonly string[], start: string): readonly string[] =>
  lines
    .join("\n")
    .split(start)
    .slice(1)
    .map((text) => start + text.slice(0, text.indexOf("\n}") + 2));

function jestDocument(text: string): Document {
  const report = jestShape.safeParse(jsonIn(text)).data;
  const all = report?.testResults.flatMap((file) => file.assertionResults) ?? [];
  const isFailed = ({ status }: { readonly status: string }): boolean => status === "failed";
  if (all.length !== report?.numTotalTests) return null;
  if (all.filter(isFailed).length !== report.numFailedTests) return null;
  return report.testResults.flatMap((file) => {
    const tests = file.assertionResults.map(
      ({ ancestorTitles, title, status, failureMessages }): TestResult => ({
        name: nameOf(file.name, ...ancestorTitles, title),
        status: status === "passed" || status === "failed" ? status : "skipped",
        error: failureMessages?.join("\n") ?? "",
      }),
    );
    // A file that does not load, or whose hook fails, counts as one failed test.
    const own: TestResult = {
      name: nameOf(file.name),
      status: "failed",
      error: file.message ?? "",
    };
    return isFailed(file) && !tests.some(isFailed) ? [...tests, own] : tests;
  });
}

const mochaTests = z.array(
  z.object({
    title: z.string(),
    fullTitle: z.string(),
    file: z.string().nullish(),
    err: z.record(z.string(), z.unknown()).catch({}),
  }),
);
const mochaShape = z.object({
  stats: z.object({ passes: z.number(), failures: z.number(), pending: z.number() }),
  passes: mochaTests,
  failures: mochaTests,
  pending: mochaTests,
});
const mochaLists = [
  ["passes", "passed"],
  ["failures", "failed"],
  ["pending", "skipped"],
] as const;
const mochaStart = '{\n  "stats": {\n    "suites":';

function mochaDocument(text: string): Document {
  const report = mochaShape.safeParse(jsonIn(text)).data;
  if (!report || mochaLists.some(([key]) => report[key].length !== report.stats[key])) return null;
  return mochaLists.flatMap(([key, status]) =>
    report[key].map(({ file, fullTitle, title, err }) => ({
      name: nameOf(file ?? "", fullTitle.slice(0, fullTitle.length - title.length).trim(), title),
      status,
      error: mochaError(err),
    })),
  );
}

function mochaError(error: Readonly<Record<string, unknown>>): string {
  const text = (value: unknown) => (typeof value === "string" ? value : JSON.stringify(value));
  const [message, ...frames] = text(error["stack"] || error["message"] || "").split(/\n(?= +at )/u);
  const compared = ["expected", "actual"].filter((key) => key in error);
  return [message, ...compared.map((key) => `${key}: ${text(error[key])}`), ...frames].join("\n");
}

/** Readers of a runner's JSON, which fall back on the given ones for its text. */
export function preferringJson(
  runner: "jest" | "vitest" | "mocha",
  read: ReportReader,
  why: FailureReader,
): { read: ReportReader; why: FailureReader } {
  const documentsIn = (lines: readonly string[]) =>
    runner === "mocha"
      ? indentedReports(lines, mochaStart).map(mochaDocument)
      : jestDocuments(lines, runner);
  return {
    read: (lines, whole) => reportOf(runner, documentsIn(whole)) ?? read(lines, whole),
    why: (lines, whole) => failuresIn(documentsIn(whole), why(lines, whole)),
  };
}

/** The sum of the documents; null if there are none. */
function reportOf(runner: string, documents: readonly Document[]): TestReport | null {
  if (documents.length === 0) return null;
  const found = collectTests();
  for (const { name, status } of documents.flatMap((one) => one ?? [])) found.add([name], status);
  return { runner, tests: found.tests, complete: !documents.includes(null) };
}

/** @param printed the failures in the runner's text, which are preferred for their diffs. */
function failuresIn(
  documents: readonly Document[],
  printed: readonly TestFailure[],
): readonly TestFailure[] {
  if (documents.length === 0) return printed;
  return documents
    .flatMap((one) => one ?? [])
    .filter(({ status }) => status === "failed")
    .slice(0, failuresMax)
    .map(({ name, error }) => {
      const [same, other] = printed.filter(({ test }) => `/${name}`.endsWith(`/${test}`));
      return same && !other ? { ...same, test: name } : testFailureOf(name, plainLines(error));
    });
}
