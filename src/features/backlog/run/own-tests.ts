// The tests that a backlog has added itself. The base branch never had them, so a later issue
// rewrites them without asking, unless they may pin what a person decided.
import type { Doubts } from "../../../core/red-flags/doubts.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import type { Run } from "../../../core/run/state.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import type { Tree } from "../../../core/tree.ts";
import type { PartResult } from "./event.ts";

/** A test's name as its code has it: without file, suite and parameters. */
const titleOf = (name: string): string =>
  name
    .replace(/(?<=\w)\[.*\]$/u, "")
    .replace(/^.*(?:::| > )/u, "")
    .replace(/^(Test\w*)\/.*/u, "$1");

export const isAmongTests = (name: string, names: readonly string[]): boolean =>
  names.map(titleOf).includes(titleOf(name));

/** A computed title is in no text, so a rewritten test may be of any file that was edited. */
export const editsBaseTests = ({ tests }: PartResult["unit"], base: Tree): boolean =>
  [...base.keys()].some((path) => tests.includes(path));

/** The titles of the tests that an issue wrote, and that the base branch does not have. */
export function findOwnTests(cases: readonly string[], unit: PartResult["unit"], base: Tree) {
  const texts = [...base].flatMap(([path, { content }]) =>
    typeof content === "string" && (isTestPath(path) || unit.files.includes(path)) ? content : [],
  );
  const isUnsure = editsBaseTests(unit, base);
  const [added, rewritten] = [cases.map(titleOf), unit.outdated.map(titleOf)];
  return [...new Set(added)]
    .filter((title) => !(isUnsure && rewritten.includes(title)))
    .filter((title) => !texts.some((text) => text.includes(title)));
}

/**
 * Of the tests that unit `i` rewrites, those that a person must hear of.
 * @param own the titles of the unit's own tests.
 */
export function withoutOwnTests(
  { units, plan, started }: Run,
  i: number,
  names: readonly string[],
  own: readonly string[] = [],
): readonly string[] {
  if (!started.backlog || names.length === 0) return names;
  const results = units.flatMap(
    ({ child, omission }, j) => (j !== i && !omission && child?.view?.result) || [],
  );
  const free = new Set([...own, ...results.flatMap(({ ownTests = [] }) => ownTests)]);
  const pinned = [
    ...results.flatMap(({ isAnswered, ownTests = [], unit }) =>
      isAnswered ? [...ownTests, ...unit.outdated] : [],
    ),
    // Only the changes that people have asked for have winners here.
    ...units.flatMap((state, j) => {
      const isEarlier = j < i || (plan.units[i]?.issue && plan.units[j]?.carriesAnswers);
      return (isEarlier && winnerOf(state)?.outdated) || [];
    }),
  ].map(titleOf);
  return names.filter((name) => !free.has(titleOf(name)) || pinned.includes(titleOf(name)));
}

/** Each test once, without the file and the parameters that a test runner adds to its name. */
export const plainTitles = (names: readonly string[]): readonly string[] => [
  ...new Set(names.map(titleOf)),
];

export const changedTestsText = (names: readonly string[]): string =>
  "existing tests were rewritten, so please check what they demand now: " +
  plainTitles(names).join(", ");

/** The doubts of an issue's run, with only those rewritten tests that `select` leaves. */
export function narrowDoubts(
  doubts: readonly Doubts[],
  child: Run,
  select: (names: readonly string[]) => readonly string[],
): readonly Doubts[] {
  const lists = [...child.plan.units, ...child.units.map(winnerOf)].map(
    (one) => one?.outdated ?? [],
  );
  const narrow = (note: string) => {
    const names = lists.find((one) => note.endsWith(changedTestsText(one)));
    if (!names) return note;
    const left = select(names);
    return left[0] ? note.replace(changedTestsText(names), () => changedTestsText(left)) : [];
  };
  return doubts
    .map((one) => ({ ...one, notes: one.notes.flatMap(narrow) }))
    .filter(({ flags, notes }) => flags.length + notes.length > 0);
}
