// The search for arguments on which two sides differ. It plans rounds of variants, and learns from
// their results which calls come near the change, and which differences are worth shrinking.
import { inTurns } from "../../kernel.ts";
import { isWorkingResult } from "../script-output.ts";
import type { Path } from "../../tree.ts";
import type { Term, VariedPlan } from "../../../languages/varied-tests.ts";
import { openChance, openMutations, type Call } from "./mutations.ts";
import {
  failsTest,
  placeOfName,
  repetitionKey,
  type Input,
  type Repetition,
  type Result,
} from "./results.ts";
import { codeOf, contains, type Variant } from "./suite.ts";
import {
  openFindings,
  pathOfTest,
  type Findings,
  type Markers,
  type Repetitions,
  type Survey,
} from "./suspects.ts";
import { fieldsOf, keyOf, partsOfCall, withFields, type Arguments } from "./terms.ts";

export interface Round {
  readonly files: readonly Path[];
  readonly variants: NonNullable<VariedPlan["variants"]>;
  learn(before: Repetitions, after: Repetitions): void;
}

export type Search = ReturnType<typeof openSearch>;

interface Seed extends Variant {
  readonly input: Input;
}

const [variantsMax, testsMax, filesMax] = [6000, 40, 8];

export function openSearch(survey: Survey, markers: Markers) {
  const findings = openFindings(survey, markers);
  const { places } = survey.tests;
  const calleeOf = ({ place }: Input): string => {
    const own = places.get(place);
    return (own?.kind === "input" && own.callee) || `${place}`;
  };
  const callOf = (input: Input): Call => ({ callee: calleeOf(input), given: input.given });
  const chance = openChance(1);
  const calls = [...survey.after.values()]
    .flatMap(({ inputs }) => inputs.flatMap((one) => [one, ...withSwitches(one, survey)]))
    .map(callOf);
  const mutations = openMutations(calls, survey.vocabulary, chance);
  const parents = chooseSeeds(survey, findings);
  const tried = new Set<string>();
  const paths = new Set<string>();
  /** How much was known before each round. */
  const progress: number[] = [];

  function plan(all: readonly Seed[], learn: Learn): Round | null {
    const isNew = (one: Seed) => tried.size < tried.add(seedKey(one)).size;
    return planRound(all.filter(isNew), survey, findings, learn);
  }
  /** A variant that takes a new path is a parent itself, under each marker that ran for it. */
  const keepParent: Learn = (seed, before, after) => {
    const ran = findings.markersOf(after.results);
    const path = `${seed.input.place} ${ran.toSorted((a, b) => a - b).join()}`;
    const isAccepted = [before, after].every(({ results }) => results.every(isWorking));
    if (!isAccepted || seed.input.isUnusual || paths.size === paths.add(path).size) return;
    for (const id of ran) parents.set(id, [...(parents.get(id) ?? []), seed]);
  };
  function edgesOf(seed: Seed): readonly Seed[] {
    const call = callOf(seed.input);
    const unusual = mutations.unusual(call).map((given) => withArguments(seed, given, true));
    const usual = mutations.edges(call).map((given) => withArguments(seed, given));
    const options = mutations.options(call).map((given) => ({
      ...seed,
      input: { ...seed.input, given, isUnusual: true, addsOption: true },
    }));
    const rest = inTurns([usual.slice(3), options, chance.shuffle(unusual).slice(0, 20)]);
    return [...usual.slice(0, 3), ...rest].slice(0, 150);
  }
  function explore(): Round | null {
    progress.push(paths.size + findings.suspects().length);
    if (progress.length > 2 && progress.at(-1) === progress.at(-2)) return null;
    const groups = [...parents].flatMap(([id, seeds]) =>
      Array<readonly Seed[]>(markers.effectOf(id) === "change" ? 3 : 1).fill(seeds),
    );
    const drawn = Array.from({ length: variantsMax }, () => chance.pick(chance.pick(groups) ?? []))
      .filter((one) => one !== undefined)
      .filter(inFirstTests(survey));
    const edges = (progress.length === 1 ? [...new Set(drawn)].slice(0, 200) : []).map(edgesOf);
    const varied = drawn.map((seed) => withArguments(seed, mutations.vary(callOf(seed.input))));
    const all = [...repeatedIn(survey), ...inTurns([inTurns(edges), varied])];
    return plan(all.slice(0, variantsMax), keepParent);
  }
  function shrink(): Round | null {
    const smaller = findings.suspects().map(({ test, input }) =>
      (input ? mutations.smaller(callOf(input)) : [])
        .toSorted((a, b) => keyOf(a).length - keyOf(b).length)
        .slice(0, 300)
        .flatMap((given) => (input ? withArguments({ test, input }, given) : [])),
    );
    return plan(inTurns(smaller), () => {});
  }
  return { ...findings, survey, explore, shrink };
}

type Learn = (seed: Seed, before: Repetition, after: Repetition) => void;

const isWorking = ({ text }: Result): boolean => isWorkingResult(text) && !failsTest(text);
const seedKey = ({ test, input }: Seed): string => `${test} ${input.address} ${keyOf(input.given)}`;
const withArguments = (
  { test, input }: Seed,
  given: Arguments,
  isUnusual = input.isUnusual,
): Seed => ({ test, input: { ...input, given, isUnusual } });

/** The call as a test might also make it. Keyword arguments come last. */
function withSwitches(input: Input, { vocabulary }: Survey): readonly Input[] {
  const switches = input.switches?.filter(([name]) => !vocabulary.newNames.has(name)) ?? [];
  const named = input.given.at(-1);
  if (switches.length === 0 || !named) return [];
  const fields = [...(fieldsOf(named) ?? []), ...switches];
  return [{ ...input, given: [...input.given.slice(0, -1), withFields(named, fields)] }];
}

/** Each test and each file costs time to start, so a round keeps to those that are drawn first. */
function inFirstTests(survey: Survey): (seed: Seed) => boolean {
  const [tests, files] = [new Set<string>(), new Set<Path | undefined>()];
  return ({ test }) => {
    if (files.size < filesMax) files.add(pathOfTest(survey, test));
    if (tests.size < testsMax && files.has(pathOfTest(survey, test))) tests.add(test);
    return tests.has(test);
  };
}

/** Each test first runs as it is, which shows the results that differ from run to run. */
function planRound(
  all: readonly Seed[],
  survey: Survey,
  findings: Findings,
  learn: Learn,
): Round | null {
  if (all.length === 0) return null;
  const byTest = [...Map.groupBy([...all.entries()], ([, { test }]) => test)];
  const variants = byTest.map(([test, seeds]) => {
    const planned = seeds.map(
      ([i, { input }]) => [i + 1, input.assertion, input.address, input.given] as const,
    );
    return [test, [[0] as const, ...planned]] as const;
  });
  return {
    files: [...new Set(byTest.flatMap(([test]) => pathOfTest(survey, test) ?? []))],
    variants: Object.fromEntries(variants),
    learn(olds, news) {
      for (const [test] of byTest) findings.noteNoise(test, olds, news);
      for (const [i, seed] of all.entries()) {
        const [before, after] = [olds, news].map((one) => one.get(repetitionKey(seed.test, i + 1)));
        if (!before || !after) continue;
        findings.note(seed, before, after);
        learn(seed, before, after);
      }
    },
  };
}

function repeatedIn({ after, repeated, tests }: Survey): readonly Seed[] {
  const seeds = [...after.values()].flatMap(({ test, inputs }) =>
    inputs.map((input) => ({ test, input })),
  );
  return repeated.flatMap(({ code, given, isUnusual }) => {
    const seed = seeds.find(({ input }) => {
      const place = tests.places.get(input.place);
      return place && codeOf(place) === code;
    });
    return seed ? withArguments(seed, given, isUnusual) : [];
  });
}

/** No caller of the base passes an option that the change introduces. */
function withoutNewOptions(given: Arguments, newNames: ReadonlySet<string>): Arguments {
  for (const { term, put } of partsOfCall("", given)) {
    const fields = fieldsOf(term) ?? [];
    const old = fields.filter(([key]) => !newNames.has(key));
    if (old.length < fields.length) return withoutNewOptions(put(withFields(term, old)), newNames);
  }
  return given;
}

/** The inputs of the tests, under each marker that ran for them. -1 stands for all markers. */
function chooseSeeds(survey: Survey, findings: Findings): Map<number, readonly Seed[]> {
  const { places } = survey.tests;
  const seeds = new Map<number, Seed[]>();
  for (const [key, { test, results, inputs }] of survey.after) {
    const before = survey.before.get(key);
    if (!before) continue;
    const everywhere = findings.markersOf(results, test);
    for (const input of inputs) {
      const assertion = places.get(placeOfName(input.assertion));
      const turn = input.assertion.replace(/^\d+/u, "");
      const isInside = ({ place, key: own }: Result): boolean => {
        const at = places.get(place);
        return (
          at !== undefined &&
          assertion !== undefined &&
          contains(assertion, at) &&
          own.endsWith(turn)
        );
      };
      const ran = assertion ? findings.markersOf(results.filter(isInside), test) : everywhere;
      const given = withoutNewOptions(input.given, survey.vocabulary.newNames);
      if (!canVary(given) && !input.switches?.length) continue;
      const seed = { test, input: { ...input, given } };
      for (const id of ran) if (!seeds.get(id)?.push(seed)) seeds.set(id, [seed]);
    }
  }
  return seeds;
}

const canVary = (given: Arguments): boolean =>
  partsOfCall("", given).some(({ term }) => isLeaf(term));

const isLeaf = (term: Term): boolean =>
  term === null ||
  typeof term !== "object" ||
  !("fields" in term || "kept" in term) ||
  "member" in term;
