// What a simulated issue asks for, and what makes its units hard.
import type { Plan, Unit } from "../../src/core/brief/brief.ts";
import { assert } from "../../src/core/kernel.ts";
import { parsePath, withChanges } from "../../src/core/tree.ts";
import type { Random } from "./random.ts";

/** Errors that all agents of a unit share, so that counting votes does not find them. */
export const troubles = [
  /** All authors assert the same wrong thing. */
  "wrong tests",
  /** Code and tests agree on what the issue does not say. */
  "misreading",
  /** All code breaks an input that no test has. */
  "regression",
  /** One output differs from run to run. */
  "unsteady",
  /** Solutions differ on a point that the issue leaves open, and the examiner lists it. */
  "ambiguous",
  /** The last three last until the unit has a new brief. */
  "too hard",
  "too large",
  "red in CI",
] as const;

export type Trouble = (typeof troubles)[number];

export interface Problem {
  /** Without units, the issue is a question that gets an answer. */
  readonly plan: Plan;
  /** What child runs plan. */
  readonly inner?: Plan | undefined;
  /** By the title of the unit. */
  readonly troubles?: Readonly<Record<string, Trouble>> | undefined;
  /** No brief can be written before a person has answered a question. */
  readonly unclear?: boolean | undefined;
}

/** A unit that creates so many files, and one test file, in a folder of its own. */
export const unit = (id: string, needs: readonly string[] = [], files = 1, folder = id): Unit => ({
  id,
  title: `Unit ${folder}`,
  does: "Write right.",
  requirements: ["R1"],
  needs,
  files: Array.from({ length: files }, (_, i) => `${folder}/s${i + 1}.txt`),
  context: [],
  tests: [`test/${folder}.txt`],
  outdated: [],
  lines: files,
});

/** The unit as a part that a child run works on. */
export const asPart = (of: Unit): Unit => ({ ...of, files: [], tests: [], child: true });

/** Of twenty issues, one is a question, four have one unit, and the others `least` to `most`. */
export function randomProblem(chance: Random, least = 5, most = 9): Problem {
  const size = chance();
  const units = randomUnits(
    size < 0.05 ? 0 : size < 0.25 ? 1 : chance.between(least, most),
    "u",
    chance,
  );
  const part = units.length > 1 && chance.chance(0.3) ? chance.between(1, units.length - 1) : null;
  const inner = part === null ? [] : randomUnits(chance.between(1, 3), "part", chance);
  const troubled = [...units, ...inner].flatMap(({ title }) => {
    const trouble = troubles[chance.between(0, troubles.length - 1)];
    return trouble && chance.chance(units.length === 1 ? 0.8 : 0.3)
      ? [[title, trouble] as const]
      : [];
  });
  return {
    plan: { units: units.map((one, i) => (i === part ? asPart(one) : one)) },
    inner: part === null ? undefined : { units: inner },
    troubles: Object.fromEntries(troubled),
    unclear: chance.chance(0.1),
  };
}

const randomUnits = (length: number, folder: string, chance: Random): readonly Unit[] =>
  Array.from({ length }, (_, i) => {
    const earlier = Array.from({ length: i }, (_, j) => `u${j + 1}`);
    const needs = earlier.filter(() => chance.chance(1.2 / (i + 1)));
    return unit(`u${i + 1}`, needs, chance.between(1, 2), `${folder}${i + 1}`);
  });

/** Most real issues have one unit and the default vote. So has every third world. */
export const isUsualIssue = (seed: number): boolean => seed % 3 === 1;

/** A repository with the settings and the CI from which the real triggers start a run. */
export function configuredTree(settings: object = {}) {
  const files = {
    ".github/quorum.yml": JSON.stringify({ test: "test", ...settings }),
    ".github/workflows/ci.yml": "on: pull_request\n",
  };
  const changes = Object.entries(files).map(([name, content]) => {
    const path = parsePath(name);
    assert(path !== null, "a simulated path is a path");
    return { path, entry: { mode: "100644", content } as const };
  });
  return withChanges(new Map(), changes);
}
