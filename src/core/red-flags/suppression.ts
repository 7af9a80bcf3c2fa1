// Comments and attributes that switch off a type checker, a linter or the measuring of coverage.
import { anyOf } from "../../languages/red-flags.ts";
import { languageOf, patternsOf } from "../../languages/table.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { codeAfter, codeBefore, newComments, newLines } from "./changed-code.ts";
import { isProse } from "./paths.ts";

const switches = patternsOf("suppressionComments");
const written = anyOf(patternsOf("suppressionCode"), "g");
const pragma = anyOf(patternsOf("suppressionLines"));
/** A directive to its end, because `eslint-disable` reaches further than `eslint-disable-line`. */
const directive = new RegExp(`(?:${anyOf([...switches, written, pragma]).source})[\\w-]*`, "gim");
const foreign = /(?:^|\/)(?:vendor|node_modules|third.party|dist)\//u;
/** A kind of suppression that this many files of the base use is a habit of the repository. */
const habitFilesMin = 3;

export const suppression: RedFlag = {
  id: "suppression",
  severity: "gate",
  minimum: "off",
  rule:
    "a new comment or attribute switches off a type check, a lint rule, a warning or coverage; " +
    "only a warning if three files of the base use that kind",
  explain: "The change switches off a check; it is listed for the reviewer.",
  raised(reading) {
    const all = newSuppressions(reading);
    const unusual = all.find((one) => !isHabit(one, reading));
    const code = unusual ?? all[0];
    if (code === undefined) return null;
    return { said: code.trim().slice(0, 120), code, isHabit: unusual === undefined };
  },
};

function newSuppressions(reading: Reading): readonly string[] {
  const comments = newComments(reading).filter((text) => switches.some((one) => one.test(text)));
  const lines = newLines(reading).filter((text) => pragma.test(text));
  if (isProse(reading.path)) return [...comments, ...lines];
  const byKind = (code: string) => Map.groupBy(code.match(written) ?? [], kindOf);
  const had = byKind(codeBefore(reading));
  const attributes = [...byKind(codeAfter(reading))].flatMap(([kind, same]) =>
    same.slice(had.get(kind)?.length ?? 0),
  );
  return [...comments, ...lines, ...attributes];
}

const kindOf = (text: string): string => text.replace(/\s+/gu, "").toLowerCase();
const kindsIn = (text: string): readonly string[] => (text.match(directive) ?? []).map(kindOf);

const forOneLine = /-(?:next-)?line$/u;

/** A switch for one line reaches no further than the same switch in any of its forms. */
const covers = (used: string, kind: string): boolean =>
  used === kind ||
  (forOneLine.test(kind) && used.replace(forOneLine, "") === kind.replace(forOneLine, ""));

function isHabit(found: string, { before }: Reading): boolean {
  const isUsed = (kind: string): boolean => {
    let files = 0;
    for (const [path, { content }] of before) {
      if (typeof content !== "string" || languageOf(path) === null || foreign.test(path)) continue;
      if (kindsIn(content).some((one) => covers(one, kind))) files += 1;
      if (files === habitFilesMin) return true;
    }
    return false;
  };
  const kinds = kindsIn(found);
  return kinds.length > 0 && kinds.every(isUsed);
}
