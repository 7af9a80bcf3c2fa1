// Reads what linters print, and tells new complaints from those that the base has too.
import type { Section } from "../../../languages/sections.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import type { FlaggedLine } from "../../../core/red-flags/flag.ts";
import { writtenLines } from "../../../core/red-flags/flagged-line.ts";
import { withoutCodes } from "../../../core/text/terminal-codes.ts";

interface Complaint {
  readonly path: string;
  readonly line: number;
  readonly message: string;
  /** The line of output. */
  readonly printed: string;
}

/** One run of a linter, and the texts of the changed files after it. */
interface Linted extends Section {
  readonly texts: ReadonlyMap<string, string>;
}

const forms = [
  // Workflow commands of GitHub Actions.
  /^::(?:error|warning) (?:.*?,)??file=(?<path>[^,]+),line=(?<line>\d+)(?:,.*?)??::(?<message>.+)/u,
  // `path:line:column: message`, as compilers print it.
  /^(?:\w+: )?(?<path>[^:]+\.\w+):(?<line>\d+)(?::\d+)?:? (?<message>.+)/u,
  // `line:column message` below a line with the path.
  /^(?<line>\d+):\d+ +(?<message>(?:error|warning) .+)/u,
];

const linesIn = (output: string): readonly string[] =>
  withoutCodes(output)
    .split("\n")
    .map((line) => line.slice(0, 600).trim())
    .filter((line) => line !== "");

function complaintsIn(output: string): readonly Complaint[] {
  let heading = "";
  return linesIn(output).flatMap((printed) => {
    const found = forms.map((form) => form.exec(printed)?.groups).find((one) => one);
    if (!found && /^\.?\/.*\.\w+$/u.test(printed)) heading = printed;
    if (!found) return [];
    const path = (found["path"] ?? heading).replace(/^(?:\/w\/)?(?:\.\/)?/u, "");
    const message = (found["message"] ?? "").replace(/\s+/gu, " ");
    return [{ path, line: Number(found["line"]), message, printed }];
  });
}

/** Whether a linter failed or complained. */
export const objects = ({ code, output }: Section): boolean =>
  code !== 0 || complaintsIn(output).length > 0;

/** Numbers in a message change when code moves or grows. */
const kindOf = ({ path, message }: Complaint): string => `${path} ${message.replace(/\d+/gu, "")}`;

const sourceOf = ({ path, line }: Complaint, { texts }: Linted): string =>
  texts.get(path)?.split("\n")[line - 1]?.trim().slice(0, 200) ?? "";

/** Removing the last use of a name brings a complaint about its declaration, which is old. */
const unused = /\bunused\b|\b(?:never|not) used\b/iu;

export interface NewComplaint {
  readonly said: string;
  /** Absent where the linter's output cannot be read. */
  readonly place?: Omit<FlaggedLine, "id">;
}

/**
 * The complaints about lines that were written, beyond those of the same kind in the base.
 * @param ignored matches printed lines that do not count.
 */
export function newComplaints(
  after: Linted,
  base: Linted,
  ignored?: string,
): readonly NewComplaint[] {
  const all = complaintsIn(after.output);
  if (all.length === 0) {
    const tail = linesIn(after.output).slice(-12).join("\n");
    return after.code !== 0 && base.code === 0 ? [{ said: tail || `exit code ${after.code}` }] : [];
  }
  const written = new Map(
    [...after.texts].map(([path, text]) => [path, writtenLines(base.texts.get(path) ?? "", text)]),
  );
  const isWritten = ({ path, line }: Complaint): boolean => written.get(path)?.has(line) === true;
  const known = Map.groupBy(complaintsIn(base.output), kindOf);
  const counted = all.filter(({ printed }) => !ignored || !new RegExp(ignored, "u").test(printed));
  return [...Map.groupBy(counted, kindOf)].flatMap(([kind, same]) =>
    same
      .toSorted((a, b) => Number(isWritten(a)) - Number(isWritten(b)))
      .slice(known.get(kind)?.length ?? 0)
      .filter((one) => isWritten(one) || unused.test(one.message))
      .map((one) => {
        const { path, line, message } = one;
        const text = sourceOf(one, after);
        const said = `${path}:${line}: ${message}\n  ${text}`.trim();
        return { said, place: { path, line, text: redactShapes(text) } };
      }),
  );
}
