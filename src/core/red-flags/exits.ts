// Red flags for code that ends the process, so that a failing test run could look like a good one.
import { anyOf } from "../../languages/red-flags.ts";
import { childAt, textOf } from "../../languages/syntax.ts";
import { flagRulesOf, patternsOf, supportAt } from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import { isScript } from "../patch/apply.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { selectPaths, textAt, type Path, type Tree } from "../tree.ts";
import {
  firstNewMatch,
  hasNodeRole,
  isOwnName,
  matchesIn,
  surplusOf,
  wordsOf,
  type Match,
} from "./changed-code.ts";
import { atCode, type FileReading, type FlagFinding, type RedFlag } from "./flag.ts";
import { movedInPlaceBy, nodesAround, symbolAround } from "./moved-code.ts";
import {
  hasEntryPoint,
  importOfModule,
  isOfProgram,
  moduleNameOf,
} from "./entry-points-and-examples.ts";
import { someSourceWith } from "./other-sources.ts";
import { isCommandLinePath, isTestPath } from "./test-and-protected-paths.ts";

export const earlyExit: RedFlag = {
  id: "early-exit",
  severity: "person",
  rule: "code other than an entry point ends the process where it did not before",
  explain: "The change ends the process by itself; please check whether that is meant.",
  raised: (reading) =>
    reading.role === "code" && !isLauncher(reading)
      ? findNewExit(reading, endsProgram, "is new")
      : null,
};

/** A command without an extension is not parsed. It may exit, unless it is imported. */
function isLauncher({ path, newText, after }: FileReading): boolean {
  if (/\.[^/]*$/.test(path) || !/^#!.*\b(?:python|node|ruby|php)/.test(newText)) return false;
  const imports = importOfModule(moduleNameOf(path), "/");
  return (
    !abrupt.test(newText) &&
    ![...after.keys()].some((one) => imports.test(textAt(after, one) ?? ""))
  );
}

export const testExit: RedFlag = {
  id: "test-exit",
  severity: "person",
  rule: "a test ends the process",
  explain: "A test ends the process; please check that no later test is lost.",
  fix: "Do not end the process; use an assertion.",
  raised: (reading) =>
    reading.role === "tests" ? findNewExit(reading, reportsTests, "is new in a test") : null,
};

/** A file before or after the change. */
interface Version {
  readonly path: Path;
  readonly parsed: ParsedText;
  readonly tree: Tree;
  readonly before: Tree;
}

const anyExit = anyOf(patternsOf("exits"));

const exitsWith = memoizeWeakly((own: RegExp) => {
  const exits = anyOf([...new Set([anyExit, own])], "g");
  const exitsIn = (parsed: ParsedText) =>
    matchesIn(parsed, exits).filter((exit) => !isOwnName(exit, parsed));
  return { exits, exitsIn };
});

function findNewExit(
  reading: FileReading,
  isOrdinary: (exit: Match, file: Version) => boolean,
  says: string,
): FlagFinding | null {
  const { path, before, after, oldParsed, newParsed, moves } = reading;
  const { exits, exitsIn } = exitsWith(supportAt(path)?.redFlags.exits ?? anyExit);
  if (newParsed === null) return atCode(firstNewMatch(reading, exits), (code) => `${code} ${says}`);
  const doubtfulIn = (file: Version) =>
    exitsIn(file.parsed).filter((exit) => abrupt.test(exit.word) || !isOrdinary(exit, file));
  const isMoved = movedInPlaceBy(reading, exitsIn);
  const now = doubtfulIn({ path, parsed: newParsed, tree: after, before }).filter(
    (exit) => !(isInFunction(exit, newParsed) && isMoved(exit)),
  );
  const old = { path: moves?.get(path) ?? path, tree: before, before };
  const had = oldParsed && now[0] ? doubtfulIn({ ...old, parsed: oldParsed }) : [];
  const [code] = surplusOf(wordsOf(now), wordsOf(had));
  const [only, ...more] = now.filter(({ word }) => word === code);
  if (!only) return null;
  return {
    said: `${only.word} ${says}`,
    ...(more[0] ? { code: only.word } : { offset: only.start }),
  };
}

/** These pass by the handlers with which a test runner notices an exit. */
const abrupt = /_exit|abort|kill|halt|reallyExit|exit!/i;
const failure = /^(?:-?[1-9]\d?|1\d\d|EXIT_FAILURE)$/;
const callOfMain = /\bmain\s*\((?<!\b(?:def|func|fn|function|void|int)\s+main\s*\()/g;

function endsProgram(exit: Match, file: Version): boolean {
  const { path, parsed, tree, before } = file;
  if (isGuarded(exit, parsed) || isInScript(exit, file)) return true;
  if (!isInFunction(exit, parsed)) return false;
  const isCaught = flagRulesOf(parsed.language).caughtExits?.test(exit.word) === true;
  if (isMain(exit, parsed)) {
    if (matchesIn(parsed, callOfMain).some((call) => !isGuarded(call, parsed))) return false;
    const isOther = (one: Path): boolean => one !== path && supportAt(one) === supportAt(path);
    if (isCaught || !callersOfMain(tree).some(isOther)) return true;
  }
  if (isCommand(path, parsed.text) && failure.test(statusOf(exit, parsed))) return true;
  // A change cannot make a program of the library that it edits.
  return (
    isCaught && (isCommandLinePath(path) || isOfProgram(path, before.has(path) ? before : tree))
  );
}

const isCommand = (path: Path, text: string): boolean =>
  isCommandLinePath(path) || hasEntryPoint(path, text);

const callersOfMain = memoizeWeakly(
  selectPaths(
    (path, { content: text }) =>
      supportAt(path) !== null &&
      typeof text === "string" &&
      text.search(callOfMain) >= 0 &&
      (isTestPath(path) || !isCommand(path, text)),
  ),
);

const isMain = (at: Match, parsed: ParsedText): boolean =>
  /(?:^|\.)main$/.test(symbolAround(parsed, at)?.name ?? "");

const isInFunction = (at: Match, parsed: ParsedText): boolean =>
  nodesAround(parsed, at).some((node) => hasNodeRole("functions", node, parsed));

/** Whether code runs only if its file is started, and not if it is imported. */
function isGuarded(at: Match, parsed: ParsedText): boolean {
  const { mainGuard } = flagRulesOf(parsed.language);
  const [statement, branch] = nodesAround(parsed, at);
  if (!statement?.type.startsWith("if") || !/^(?:consequence|body)$/.test(branch?.field ?? ""))
    return false;
  const condition = textOf(childAt(statement, "condition"), parsed.text);
  const parts = condition.replace(/^\(([^]*)\)$/, "$1").split("&&");
  const isGuard = (part: string) => mainGuard?.exec(part)?.[0] === part.trim();
  return !/\|\||\?|\bor\b/.test(condition) && parts.some(isGuard);
}

/** Whether it is in a command that nothing imports. Compiled code and classes load without that. */
function isInScript(at: Match, { path, parsed, tree, before }: Version): boolean {
  if (flagRulesOf(parsed.language).mainFunction) return false;
  if (symbolAround(parsed, at)?.kind === "method") return false;
  if (!isCommandLinePath(path) && !isScript(parsed.text)) return false;
  const imports = importOfModule(moduleNameOf(path));
  // A package's own file is also loaded as `..`, or by the name in its manifest.
  const isPackage = /^(?:(?:src|lib)\/)?index\./.test(path) && !isOfProgram(path, before);
  return (
    !isPackage && !someSourceWith(tree, path, [moduleNameOf(path)], (text) => imports.test(text))
  );
}

/** The exit status as it is written; "" if it cannot be told. */
function statusOf({ start }: Match, { text }: ParsedText): string {
  const [, argument, assigned] =
    /^[\w.: ]+(?:\(((?:[^()]|\([^()]*\))*)\)|= *([^;\n]*))/.exec(text.slice(start, start + 200)) ??
    [];
  return (argument ?? assigned ?? "").trim();
}

/** Whether the entry point of tests exits with a failure, or with the result of all its tests. */
function reportsTests(exit: Match, { parsed }: Version): boolean {
  const { runsTests } = flagRulesOf(parsed.language);
  const isEntry = isGuarded(exit, parsed) || symbolAround(parsed, exit)?.name === "TestMain";
  if (!isEntry || !runsTests) return false;
  const status = statusOf(exit, parsed);
  if (!/^[a-z]\w*$/.test(status)) return failure.test(status) || runsTests.test(status);
  const entry = textOf(nodesAround(parsed, exit)[0], parsed.text);
  // The variable is set once, and then only passed on.
  const [, assigned = "", ...uses] = entry.split(new RegExp(`\\b${status}\\b`));
  return uses.length === 1 && runsTests.test(/^ *:?= *(.*)/.exec(assigned)?.[1] ?? "");
}
