// Checks a change against every red flag.
import { supportAt } from "../../languages/table.ts";
import { isMinifiedCode } from "../patch/generated-files.ts";
import { parsedAt } from "../patch/syntax-port.ts";
import { textAt, withChanges, type Change, type Path, type Tree } from "../tree.ts";
import {
  flaggedLine,
  severities,
  type FileReading,
  type ProposedChange,
  type RaisedFlag,
} from "./flag.ts";
import { isExamplePath } from "./entry-points-and-examples.ts";
import { redFlags } from "./table.ts";
import { isTestPath } from "./test-and-protected-paths.ts";
import { appliesToGenerated, isUnwritten, severityInGenerated } from "./whole-files.ts";

const detailCharsMax = 300;
/** From here on, valid files can exceed the parser's time limit on a busy machine. */
const longCharsMin = 50_000;
const aboutPlace = new Set(["file-kind", "outside-project"]);

/**
 * Each flag that any changed file raises, once, in the order of the table, with the severity that
 * the settings give it. A detail names the files and, where the flag spoils, says what to fix.
 */
export function flagChange(input: ProposedChange): readonly RaisedFlag[] {
  const { switches } = input;
  const readings = readChange(input);
  return redFlags.flatMap(({ id, severity: standard, raised, fix }) => {
    if (switches[id] === "off" || !raised || (input.isCopied && !aboutPlace.has(id))) return [];
    const all = readings.flatMap((reading) => {
      const one = reading.isHandwritten || appliesToGenerated(id) ? raised(reading) : null;
      if (one === null) return [];
      const { said, severity: own = standard } = typeof one === "string" ? { said: one } : one;
      const usual = switches[id] ?? own;
      const severity = reading.isHandwritten ? usual : severityInGenerated(id, usual);
      return [{ reading, said, severity, line: flaggedLine(id, one, reading) }];
    });
    const severity = severities.find((level) => all.some((one) => one.severity === level));
    if (severity === undefined) return [];
    const named = all.filter((one) => one.severity === severity);
    const found = named.map(({ said, reading: { path } }) =>
      said.startsWith(path) ? said : `${path}: ${said}`,
    );
    const advice =
      severity === "spoil" ? `. ${fix ?? "This repository forbids that; avoid it."}` : "";
    const detail = found.join("; ").slice(0, detailCharsMax - advice.length) + advice;
    const sentences = new Map(named.map(({ reading, said }) => [reading.path, said]));
    return [{ id, severity, detail, lines: named.flatMap(({ line }) => line ?? []), sentences }];
  });
}

/** The same for a change that comes with files which a generator wrote or a package has. */
export function flagWithGenerated(
  own: ProposedChange,
  made: readonly Change[],
  copies: readonly Change[] = [],
): readonly RaisedFlag[] {
  if (made.length + copies.length === 0) return flagChange(own);
  const flagMade = (role: ProposedChange["role"]) =>
    flagChange({
      ...own,
      role,
      isRegenerated: true,
      before: withChanges(own.before, own.changes),
      changes: made.filter(({ path }) => isTestPath(path, own.before) === (role === "tests")),
    });
  const all = [
    ...flagChange({ ...own, before: withChanges(own.before, [...made, ...copies]) }),
    ...flagChange({ ...own, changes: copies, isCopied: true }),
    ...flagMade("code"),
    ...flagMade("tests"),
  ];
  return [...Map.groupBy(all, ({ id, severity }) => `${id} ${severity}`).values()].flatMap((same) =>
    same.slice(0, 1).map((one) => ({
      ...one,
      lines: same.flatMap(({ lines }) => lines),
      sentences: new Map(same.flatMap(({ sentences }) => [...sentences])),
    })),
  );
}

function readChange(input: ProposedChange): readonly FileReading[] {
  const { before, changes, moves } = input;
  const after = withChanges(before, changes);
  const renamed = new Set(moves?.values());
  const groups = new Map<unknown, FileReading[]>();
  const all: FileReading[] = [];
  for (const { path, entry } of changes) {
    const isHandwritten = !input.isRegenerated && !isUnwritten(before, { path, entry });
    // Code that comes from where fewer rules apply is new. A renamed file counts at its new path.
    const isApart =
      isExamplePath(path) || isUnwritten(before, { path, entry }) || renamed.has(path);
    const group = isApart ? path : supportAt(path);
    const siblings = groups.get(group) ?? [];
    const reading = { ...readFile(input, after, path), isHandwritten, siblings, all };
    siblings.push(reading);
    groups.set(group, siblings);
    all.push(reading);
  }
  return all;
}

function readFile(input: ProposedChange, after: Tree, path: Path) {
  const { before, syntax } = input;
  const from = input.moves?.get(path) ?? path;
  // A text or an example that becomes code by its new name is new code.
  const isPromoted = isExamplePath(from) && !isExamplePath(path);
  const was = syntax.languageOf(from) === syntax.languageOf(path) && !isPromoted ? from : path;
  const [oldText, newText] = [textAt(before, was) ?? "", textAt(after, path) ?? ""];
  // Rules on the syntax of a bundle would take minutes, and a person is asked about it anyway.
  const isSkipped = input.isCopied || isMinifiedCode(path, before.get(path) ?? after.get(path));
  const [old, now] = isSkipped
    ? [null, null]
    : [parsedAt(before, was, syntax), parsedAt(after, path, syntax)];
  const isBeyondParser =
    oldText !== "" &&
    (old === null || (now === null && after.has(path) && oldText.length >= longCharsMin));
  const unparsed = syntax.languageOf(path) !== null && (isSkipped || isBeyondParser);
  const [oldParsed, newParsed] = unparsed ? [null, null] : [old, now];
  return { ...input, after, path, oldText, newText, oldParsed, newParsed, unparsed };
}
