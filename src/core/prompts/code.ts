// The questions for a unit's code and its tests.
import type { Unit } from "../brief/brief.ts";
import type { SpoiledAnswer, TaskOf } from "../election/election.ts";
import { moveForm } from "../patch/apply.ts";
import { editForm } from "../patch/format.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { AgentQuestion, Section } from "./question.ts";
import { spoilSample } from "./tools.ts";

const prompts = openPrompts("src/core/prompts/code.yaml");

/** What an author is told only in some cases: a rule, and the material that it speaks of. */
export interface Instruction {
  readonly rule: string;
  readonly section?: Section;
}

/** What the tests of a unit owe to a specification. */
type TestDuties = Required<Instruction>;

const rulesOf = (all: readonly Instruction[]) => all.map(({ rule }) => rule);
const sectionsOf = (all: readonly Instruction[]) =>
  all.flatMap(({ section }) => (section ? [section] : []));

/** How merged tests must read. Their titles cite requirements only if there is a specification. */
const testStyle = (duties: TestDuties | null): string =>
  `${duties ? prompts("testStyleWithSpec") : prompts("testStyle")} ${prompts("sharedHelpers")}`;

interface CodeTerms {
  /** Null where the repository sets no limit. */
  readonly filesMax: number | null;
  readonly duties: TestDuties | null;
  readonly refactors: boolean;
  /** The unit says only which part of the issue is meant. */
  readonly readsIssue: boolean;
  /** The words that ask for the work. If they speak of moving files, the form explains that. */
  readonly request: string;
  readonly instructions: readonly Instruction[];
}

/** The question for new code. */
export function askCode(
  sections: readonly Section[],
  task: TaskOf<"code">,
  { filesMax, duties, refactors, readsIssue, request, instructions }: CodeTerms,
): AgentQuestion {
  const files = filesMax === null ? [] : `Change at most ${filesMax} files besides tests.`;
  const tests = task.withTests
    ? [files, prompts("withTests"), testStyle(duties), duties?.rule ?? []]
    : [refactors ? prompts("refactoring") : prompts("noTests"), files];
  const write = readsIssue ? prompts("solveIssue") : prompts("writeCode");
  const rules = [prompts("codeRules"), prompts("packagesRule"), ...tests.flat()];
  return {
    task: [write, ...rules, ...rulesOf(instructions)].join(" "),
    form: editForm + moveForm(request),
    sections: [...sections, ...(duties ? [duties.section] : []), ...sectionsOf(instructions)],
  };
}

/** A solver's request for a package, in place of edits. Two of them get the unit a new brief. */
export function readPackageRequest(body: string): SpoiledAnswer | null {
  const words = /^[`*]*needs package:[`* ]*(\S.*)/imu.exec(body)?.[1];
  if (words === undefined || /^@@ /mu.test(body)) return null;
  const cause = `a new package is needed: ${clipText(words, 500)}`;
  return { ...spoilSample("declined", cause), objects: true };
}

/** What an examiner may do to tests, where that is not the usual. */
export function testLimitsOf(
  { duty, onlyTests, mayFixCode }: Unit,
  withTests: boolean,
): readonly Instruction[] {
  if (onlyTests)
    return [{ rule: mayFixCode ? prompts("testsAndFixes") : prompts("onlyTestsRules") }];
  if (duty?.kind === "refactoring") return [{ rule: prompts("refactoring") }];
  return withTests ? [] : [{ rule: prompts("noTests") }];
}

/** The question for a unit whose work is tests. */
export const askOnlyTests = (
  sections: readonly Section[],
  instructions: readonly Instruction[],
): AgentQuestion => ({
  task: [prompts("writeOnlyTests"), ...rulesOf(instructions)].join(" "),
  form: editForm,
  sections: [...sections, ...sectionsOf(instructions)],
});

interface TestTerms extends Pick<CodeTerms, "duties" | "request"> {}

/** The question for new tests, whose author never sees the code. */
export function askTests(
  sections: readonly Section[],
  { duties, request }: TestTerms,
): AgentQuestion {
  const write = duties ? [prompts("writeTestsWithSpec"), duties.rule] : [prompts("writeTests")];
  return {
    task: [...write, testStyle(duties), "Edit test files only."].join(" "),
    form: editForm + moveForm(request),
    sections: duties ? [...sections, duties.section] : sections,
  };
}
