// The evidence for a requirement: test names that cite it.
import type { Unassigned } from "./section.ts";

/** What one unit did for the specification. */
export interface Work {
  /** `u2`, or `u3/u1` in the child run of u3. */
  readonly unit: string;
  readonly sections: readonly string[];
  readonly pull: number | null;
  /** Its new tests that passed in the sandbox and cite a requirement. */
  readonly tests: readonly string[];
}

export interface Coverage {
  readonly work: readonly Work[];
  readonly unassigned: readonly Unassigned[];
}

const requirementId = String.raw`(?:[dx]?\d+|[a-z])(?:[._](?:[px]?\d+|[a-z](?=[a-z._])))*?[a-z]`;
const ended = String.raw`${requirementId}(?![a-z\d])`;
const citation = new RegExp(String.raw`spec(?:[ _:§]+|(?=\d))((?:${ended}[ _,§]*)+)`, "gu");

/** The requirement ids, in lower case, in `… (spec 2.3a, 2.3b)` or `test_x_spec_2_3a`. */
export const citedIn = (text: string): readonly string[] =>
  [...text.toLowerCase().matchAll(citation)]
    .flatMap(([, ids = ""]) => ids.match(new RegExp(ended, "gu")) ?? [])
    .map((id) => id.replaceAll("_", "."));

/** The names that are the first to cite some requirement. */
export function firstCiting(names: readonly string[]): readonly string[] {
  const seen = new Set<string>();
  return names.filter((name) => {
    const { size } = seen;
    for (const id of citedIn(name)) seen.add(id);
    return seen.size > size;
  });
}
