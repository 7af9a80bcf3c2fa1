// Reads an answer book; every mistake is one sentence with its line, its key and what to do.
import { LineCounter, parseDocument, type Document } from "yaml";
import type { z } from "zod";
import { inFileOrder, messageOf, offsetOf, yamlMessage } from "../../core/config/parse.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { nearestWord } from "../../core/text/nearest.ts";
import { seeUpgradeStep } from "../../core/text/upgrade-step.ts";
import { readLimited } from "../read-limited.ts";
import type { Book } from "./book.ts";
import { format, knownKeys } from "./format.ts";
import { resolveBook, type BookProblem, type ReportProblem } from "./resolve.ts";

const charactersMax = 4_000_000;

/** Reads the file at `path`, UTF-8. Fails as parseBook does, and when it cannot be read. */
export async function readBook(path: string): Promise<Result<Book, readonly string[]>> {
  let text: string;
  try {
    text = readLimited(path, 16 * 1024 * 1024).toString();
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    return no([`${path} cannot be read (${because}); give the path of an answer book`]);
  }
  const read = parseBook(text);
  return read.ok ? read : no(read.error.map((problem) => `${path} ${problem}`));
}

/**
 * @param text YAML 1.2 or JSON in the format of sample/answer-book.md, up to 4 million characters.
 * @returns the book, or every mistake as `line 12, units[0] (Round).code.wrong[1]: …`.
 */
export function parseBook(text: string): Result<Book, readonly string[]> {
  if (text.length > charactersMax) return no([`is larger than ${charactersMax} characters`]);
  const lines = new LineCounter();
  const document = parseDocument(text, {
    version: "1.2",
    merge: true,
    uniqueKeys: true,
    lineCounter: lines,
  });
  if (document.errors.length > 0) {
    return no(document.errors.map((e) => `is not YAML: ${yamlMessage(e)}`));
  }
  let value: unknown;
  try {
    value = document.toJS({ maxAliasCount: 100 });
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    return no([`has too many YAML aliases (${because})`]);
  }
  const describe = (problems: readonly BookProblem[]): readonly string[] =>
    inFileOrder(problems, document).map((p) => problemText(p, document, lines));
  const version = document.get("book");
  if (version === 1 || version === 2) {
    const message = `format ${version} was removed; ${seeUpgradeStep(`book: ${version}`)}`;
    return no(describe([{ at: ["book"], message }]));
  }
  const written = format.safeParse(value);
  if (!written.success) return no(describe(written.error.issues.flatMap(problemsOf)));
  const { data } = written;
  const problems: BookProblem[] = [];
  const report: ReportProblem = (at, message) => void problems.push({ at, message });
  if (Object.values(data.choice).every((n) => n === 0)) report(["choice"], "all shares are 0");
  const book = resolveBook(data, report);
  return problems.length === 0 ? ok(book) : no(describe(problems));
}

function problemsOf(issue: z.core.$ZodIssue): BookProblem[] {
  const at = issue.path.filter((key) => typeof key !== "symbol");
  if (issue.code !== "unrecognized_keys") return [{ at, message: messageOf(issue) }];
  return issue.keys.map((key) => {
    const near = nearestWord(key, knownKeys);
    const hint = near && near !== key ? `; did you mean "${near}"?` : " here";
    return { at: [...at, key], message: `unknown key${hint}` };
  });
}

function problemText(problem: BookProblem, document: Document, lines: LineCounter): string {
  const { line } = lines.linePos(offsetOf(problem.at, document));
  return `line ${line}, ${locationText(problem.at, document)}: ${problem.message}`;
}

/** `units[3] (Round).code.wrong[1]`: the keys, with the unit that an entry is for. */
function locationText(at: BookProblem["at"], document: Document): string {
  if (at.length === 0) return "the book";
  let name = "";
  at.forEach((key, depth) => {
    name += typeof key === "number" ? `[${key}]` : `${depth > 0 ? "." : ""}${key}`;
    const title = depth === 1 && at[0] === "units" && document.getIn(["units", key, "unit"]);
    if (typeof title === "string") name += ` (${title})`;
  });
  return name;
}
