// Which runs verify their whole program, and what that covers.
import { reaches } from "../../measurements/model.ts";
import { pathsOf, type Duty, type Unit } from "../../../core/brief/plan.ts";
import { measureLine, type Requirement } from "../../../core/brief/requirement.ts";
import { languageOf, supportAt } from "../../../languages/table.ts";
import {
  batchesOf,
  isNormative,
  sectionsNamed,
  specLimits,
} from "../../specification/model/section.ts";
import type { SpecSection } from "../../specification/model/section.ts";
import { documentsOf, topicOf } from "../../specification/model/topic.ts";
import { isReadme, readmePath } from "../model/readme.ts";
import type { Run } from "../../../core/run/state.ts";

/** A top run that starts a project, or has a specification and tests that run in the sandbox. */
export const verifiesWhole = (run: Run): boolean =>
  !run.started.parent && (run.withoutCode ? !run.ciOnly : !!run.spec && !!run.findings);

/** The files that users import; all planned source files where the brief names none. */
export function entryOf({ plan }: Run): readonly string[] {
  if (plan.entry?.length) return plan.entry;
  const paths = plan.units.flatMap((unit) => (unit.duty ? [] : pathsOf({ ...unit, tests: [] })));
  return [...new Set(paths)].filter((path) => languageOf(path) !== null);
}

/** Whether the program's language has a script harness. */
export const runsScripts = (run: Run): boolean =>
  entryOf(run).some((path) => supportAt(path)?.harness !== undefined);

/** A unit of the brief that only writes the README is checked like the one that Quorum adds. */
export function dutyOf(run: Run, unit: Unit | null | undefined): Duty | undefined {
  if (!unit || unit.duty || !verifiesWhole(run)) return unit?.duty;
  return !unit.child && isReadme(pathsOf(unit).join()) ? { kind: "readme" } : undefined;
}

/** The sections of each test author; one empty batch where the issue is all there is. */
export function testBatches({ spec, started }: Run): readonly (readonly SpecSection[])[] {
  const all = spec?.sections ?? [];
  const left = new Set(sectionsNamed(all, spec?.unassigned?.flatMap((one) => one.sections) ?? []));
  const tested = all.filter((one) => isNormative(one) && !left.has(one));
  if (tested.length === 0) return [[]];
  // Thorough tests are longer than their text, and have to fit into one reply.
  const charsMax = specLimits(started.config).batch * 0.6;
  const topics = started.testsByTopic ? documentsOf(tested, charsMax) : [tested];
  return topics.flatMap((sections) => batchesOf(sections, charsMax));
}

/** Whether the first test author writes helpers for the others. */
export const hasLeadAuthor = (run: Run): boolean =>
  run.started.testsByTopic === true && testBatches(run).length > 1;

/** Its topic and number. The number is last, since Go skips files that end in a platform's name. */
export function batchName(run: Run, batch: number): string {
  const sections = run.started.testsByTopic ? (testBatches(run)[batch] ?? []) : [];
  return [...topicOf(sections, run.spec?.sections ?? []), batch + 1].join("_");
}

/** Requirements with a threshold that no command of the settings measures. */
export const scripted = ({ requirements, started }: Run) =>
  requirements.flatMap(({ measure, ...rest }) =>
    measure && !Object.hasOwn(started.config.measures, measure.metric)
      ? [{ ...rest, measure }]
      : [],
  );

/** Whether it asks for a README. One that only refers to the README is about the code. */
export const isAboutReadme = ({ read, says }: Requirement): boolean =>
  read && /(?:^(?:the )?|\ba (?:\w+ )?)`?readme\b/iu.test(says);

/** What the last round measured for each of those requirements. */
export const measurements = (run: Run) =>
  scripted(run).map(({ id, measure }, n) => {
    const { value = null, because = "not measured yet" } = run.whole?.last.survey.readings[n] ?? {};
    const text = `${measureLine(measure)}: ${value === null ? because : `measured ${value}`}`;
    const script = run.whole?.last.scripts[n] ?? "";
    return { id, measure, script, text, holds: value !== null && reaches(value, measure) };
  });

/** What the last round left open besides failing tests. A person has to accept each line. */
export function unverified(run: Run): readonly string[] {
  if (!run.whole) return [];
  const { suites, survey } = run.whole.last;
  const untested = testBatches(run).flatMap((batch, n) =>
    suites[n] ? [] : batch.map(({ id }) => id),
  );
  return [
    ...(untested.length > 0 ? [`no usable tests for sections ${untested.join(", ")}`] : []),
    ...measurements(run).flatMap(({ id, text, holds }) => (holds ? [] : [`${id} ${text}`])),
    ...survey.readme.map((problem) => `${readmePath}: ${problem}`),
  ];
}
