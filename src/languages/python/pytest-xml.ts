// Reads pytest's JUnit XML. It counts subtests without listing them, and lists a test again for
// each rerun and for an error in its teardown, so the general reader's checks do not fit it.
import {
  nested,
  plainLines,
  shortLines,
  type Report,
  type Status,
} from "../../core/test-output/reader.ts";
import { sumOf } from "../../core/test-output/in-turn.ts";

const start =
  /<\?xml [^<>]*>(?=<testsuites name="pytest tests">|<testsuites><testsuite name="pytest")/u;
const entities: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"' };

const plain = (text: string): string =>
  text.replace(/&(lt|gt|amp|quot);/gu, (_, name: string) => entities[name] ?? "");

const attribute = (tag: string, name: string): string =>
  plain(tag.split(">", 1)[0]?.split(` ${name}="`)[1]?.split('"', 1)[0] ?? "");

/** pytest escapes every `<` of a text, so each one that is left starts a tag. */
const documentsIn = (lines: readonly string[]) =>
  lines
    .join("\n")
    .split(start)
    .slice(1)
    .map((text) => {
      const [body = "", after] = text.split("</testsuites>", 2);
      const [head = "", ...cases] = body.split("<testcase");
      return {
        suite: head.slice(head.indexOf("<testsuite ")),
        body,
        cases,
        isClosed: after !== undefined,
      };
    });

/** Null if the output has no such document. */
export const readPytestXml = (lines: readonly string[]): Report | null =>
  sumOf(
    documentsIn(lines).map(({ suite, body, cases, isClosed }) => {
      const tests = new Map<string, Status>();
      for (const one of cases) {
        const name = nameOf(one);
        const fails = /<(?:failure|error)\b/u.test(one) || tests.get(name) === "failed";
        tests.set(name, fails ? "failed" : one.includes("<skipped") ? "skipped" : "passed");
      }
      const said = (name: string): number => Number(attribute(suite, name));
      // The test that a run was interrupted in has no name.
      const isInterrupted = tests.delete("");
      const complete =
        isClosed &&
        !isInterrupted &&
        tests.size <= said("tests") &&
        body.split(/<(?:failure|error)\b/u).length - 1 === said("failures") + said("errors");
      return { runner: "pytest", tests, complete };
    }),
  );

/** Each failure's test and traceback. */
export const tracebacksInXml = (lines: readonly string[]) =>
  documentsIn(lines)
    .flatMap(({ cases }) => cases)
    .flatMap((one) =>
      [...one.matchAll(/<(?:failure|error)\b[^<>]*>([^<]*)/gu)].map(([, text = ""]) => ({
        head: nameOf(one),
        lines: shortLines(plainLines(plain(text).replaceAll("#x1B", "\u001b"))),
      })),
    );

/**
 * The name that the text report has, such as `tests/a.py > B > test_c`. The XML joins folders, file
 * and classes with dots: capitalized parts at the end are taken for classes. A file that does not
 * load has its path as its name.
 */
function nameOf(testcase: string): string {
  const [group, name] = [attribute(testcase, "classname"), attribute(testcase, "name")];
  if (group === "") return name && `${name.replaceAll(".", "/")}.py`;
  const parts = group.split(".");
  const depth = parts.findLastIndex((part, i) => i === 0 || !/^_?\p{Lu}/u.test(part)) + 1;
  const file = `${parts.slice(0, depth).join("/")}.py`.replace(/\/(rst|txt|md)\.py$/u, ".$1");
  return [file, ...parts.slice(depth), ...name.split("::")].join(nested);
}
