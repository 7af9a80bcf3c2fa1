// What the repetitions of varied tests have shown so far: the changed code that was compared, the
// results that are noise, and the smallest variant for each kind of difference.
import { inTurns } from "../../kernel.ts";
import type { Path } from "../../tree.ts";
import type { MarkedLines } from "../coverage.ts";
import type { KeptCall } from "./kept-calls.ts";
import {
  comparedIn,
  failsTest,
  findDivergence,
  placeOfName,
  repetitionKey,
  withPrints,
  wordingOf,
  type Divergence,
  type Repetition,
  type Result,
} from "./results.ts";
import { codeOf, contains, type RewrittenTests, type Variant } from "./suite.ts";
import { keyOf } from "./terms.ts";
import type { Vocabulary } from "./vocabulary.ts";

export type Repetitions = ReadonlyMap<string, Repetition>;

/** What the markers of coverage mean. */
export interface Markers extends Pick<MarkedLines, "effectOf" | "namedIn"> {
  /** False if there are none, so that any test may reach the change. */
  isKnown(): boolean;
}

export interface Survey {
  readonly tests: RewrittenTests;
  /** Each test as it is, on the base and with the change. */
  readonly before: Repetitions;
  readonly after: Repetitions;
  readonly vocabulary: Vocabulary;
  /** The names that a library's users can reach; null for an application. */
  readonly reachable: ReadonlySet<string> | null;
  /** What differed in an earlier commit of the change. It is tried first. */
  readonly repeated: readonly KeptCall[];
  /** That of the change's tests, if these are the base's. */
  readonly earlier?: Survey | undefined;
}

export interface Suspect extends Variant, Divergence {
  /** Those of the change that ran for it. */
  readonly markers: readonly number[];
}

export const pathOfTest = ({ tests }: Survey, test: string): Path | undefined =>
  tests.places.get(placeOfName(test))?.path;

export type Findings = ReturnType<typeof openFindings>;

export function openFindings(survey: Survey, markers: Markers) {
  const [ran, compared, unsteady] = [new Set<number>(), new Set<number>(), new Set<number>()];
  const groups = new Map<string, Suspect>();
  const markersOf = openMarkers(survey, markers);
  const isOfChange = (id: number): boolean => markers.effectOf(id) === "change";
  const isSteady = ({ kind, after }: Suspect) => kind === "fails" || !unsteady.has(after.place);
  const isAsserted = (id: number): boolean =>
    Object(survey.tests.places.get(id)).isAsserted === true;
  let calls = 0;

  function note(variant: Variant, before: Repetition, after: Repetition): void {
    const all = markersOf(after.results);
    for (const id of all) ran.add(id);
    const divergence = findDivergence(before, after, unsteady);
    const shown =
      divergence?.kind === "fails"
        ? after.results
        : comparedIn(before, after, unsteady, isAsserted);
    const own = shown.length > 0 ? markersOf(shown, variant.test) : [];
    // Another value for an unusual input matters only if nothing else has compared its lines.
    const isNews = own.some((id) => isOfChange(id) && !compared.has(id));
    const isOdd = variant.input?.isUnusual && !variant.input.addsOption;
    if (isOdd && divergence?.kind === "value" && !isNews) return;
    for (const id of own) compared.add(id);
    // Without markers, only a difference shows that the change took part.
    if (own.some(isOfChange) || (!markers.isKnown() && divergence)) calls += 1;
    // A variant that the base refuses, or that breaks its test there, concerns no caller.
    const isRefused = divergence?.kind === "mended" || failsTest(divergence?.before ?? "");
    if (!divergence || (variant.input && isRefused)) return;
    if (isOfLaterTurn({ ...variant, ...divergence }, survey)) return;
    const path = all.filter(isOfChange).toSorted((a, b) => a - b);
    const suspect = { ...variant, ...divergence, markers: path };
    const group = groupOf(suspect, survey);
    const known = groups.get(group);
    if (!known || !isSteady(known) || sizeOf(suspect) < sizeOf(known)) groups.set(group, suspect);
  }
  for (const [key, after] of survey.after) {
    const before = survey.before.get(key);
    if (before) note({ test: after.test, input: null }, before, after);
    else for (const id of markersOf(after.results)) ran.add(id);
  }
  return {
    /** The markers that ran, and those that ran for a result which both sides showed. */
    ran,
    compared,
    markersOf,
    note,
    calls: () => calls,
    hasRunChange: () => [...ran].some(isOfChange),
    /** @param again a later run of the test as it is, on the base and with the change. */
    noteNoise(test: string, ...again: readonly Repetitions[]): void {
      const key = repetitionKey(test, 0);
      for (const [i, first] of [survey.before, survey.after].entries()) {
        const [once = [], twice = []] = [first, again[i]].map((all) => {
          const found = all?.get(key);
          return found && withPrints(found);
        });
        const texts = new Map(once.map((one) => [one.key, one.text]));
        for (const one of twice) {
          if ((texts.get(one.key) ?? one.text) !== one.text) unsteady.add(one.place);
        }
      }
    },
    /** The most urgent first. */
    suspects: () => rankSuspects([...groups.values()].filter(isSteady)),
  };
}

/** A loop over cases may go on after the varied call, with arguments that are not the variant's. */
function isOfLaterTurn({ input, after }: Variant & Divergence, { tests }: Survey): boolean {
  const [varied, observed] = [input?.place ?? 0, after.place].map((id) => tests.places.get(id));
  return (
    !!input && !!varied && !!observed && contains(observed, varied) && !after.key.endsWith("#0")
  );
}

/** The markers of some results, and those of the changed constants that their test names. */
function openMarkers({ tests }: Survey, markers: Markers) {
  const named = new Map<number, readonly number[]>();
  return (results: readonly Result[], test = ""): readonly number[] => {
    if (!markers.isKnown()) return [-1];
    const id = placeOfName(test);
    const place = tests.places.get(id);
    if (place && !named.has(id)) named.set(id, markers.namedIn(codeOf(place)));
    const all = [...results.flatMap((one) => one.markers), ...(named.get(id) ?? [])];
    return [...new Set(all)].filter((one) => markers.effectOf(one) !== null);
  };
}

/** Such as a quote or `null`, so that one kind of difference does not hide another. */
const shapeOf = (text: string): string =>
  /^(?:prints |[a-z]{1,9}$|\[\]$|""$|''$|\D|)/iu.exec(text)?.[0] ?? "";

/** Suspects of one group probably have one cause. */
function groupOf({ kind, input, before, after, markers }: Suspect, survey: Survey): string {
  // A smaller call of an internal function must not take the place of one that users can make.
  const isPublic = survey.reachable?.has(Object(survey.tests.places.get(input?.place ?? 0)).callee);
  const symptom =
    kind === "fails"
      ? [after.origin, wordingOf(after.text), isPublic]
      : [shapeOf(before), shapeOf(after.text), markers];
  return JSON.stringify([kind, input === null, symptom]);
}

/** An unusual input counts as larger than any other. */
const sizeOf = ({ input, before, after }: Suspect): number =>
  (input?.isUnusual ? 1e6 : 0) +
  keyOf(input?.given ?? []).length +
  Math.min(before.length, after.text.length) / 1000;

const [failuresFirst, unusualMax, suspectsMax] = [6, 3, 16];

/**
 * Some failures first, and then the kinds in turns, the smallest of each kind first. An unusual
 * input adds nothing where a usual one fails at the same line.
 */
function rankSuspects(all: readonly Suspect[]): readonly Suspect[] {
  const bySize = all.toSorted((a, b) => sizeOf(a) - sizeOf(b));
  const failures = bySize.filter(({ kind }) => kind === "fails");
  const unusual = [...Map.groupBy(failures, ({ after }) => after.origin).values()]
    .flatMap(([one]) => (one?.input?.isUnusual ? one : []))
    .slice(0, unusualMax);
  const sorted = bySize.filter(
    (one) => !one.input?.isUnusual || one.kind !== "fails" || unusual.includes(one),
  );
  const first = sorted.filter(({ kind }) => kind === "fails").slice(0, failuresFirst);
  const rest = sorted.filter((one) => !first.includes(one));
  const kinds = Map.groupBy(rest, ({ kind, input }) => `${kind} ${input === null}`);
  return [...first, ...inTurns([...kinds.values()])].slice(0, suspectsMax);
}
