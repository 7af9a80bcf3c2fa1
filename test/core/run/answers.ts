// Briefs and answers as agents give them, for the tests of elections and runs.
import type { Brief, Plan, Requirement, Unit } from "../../../src/core/brief/brief.ts";
import type {
  Answer,
  AnswerOf,
  Patch,
  Solution,
  SpoiledAnswer,
  Task,
} from "../../../src/core/election/election.ts";
import type {
  Claim,
  Comparison,
  Decision,
  Examination,
  Fault,
  Finding,
  Objection,
  Vote,
} from "../../../src/core/election/examination.ts";
import { parsePath } from "../../../src/core/tree.ts";
import { parsePackage, type Package } from "../../../src/languages/packages.ts";

/** A unit without tests that writes `<id>/s1.txt`, and further such files. */
export const unit = (id: string, needs: readonly string[] = [], files = 1): Unit => ({
  id,
  title: `Unit ${id}`,
  does: "write",
  requirements: ["R1"],
  needs,
  files: Array.from({ length: files }, (_, i) => `${id}/s${i + 1}.txt`),
  context: [],
  tests: [],
  outdated: [],
  lines: 1,
});

export const childPart = (id: string, needs: readonly string[] = []): Unit => ({
  ...unit(id, needs, 0),
  child: true,
});

export const planOf = (...units: readonly Unit[]): Plan => ({ units });

export const requirement = (id: string, more: Partial<Requirement> = {}): Requirement => ({
  id,
  kind: "must",
  says: `${id} holds.`,
  quote: "Body",
  example: null,
  read: false,
  measure: null,
  ...more,
});

/** By default with a plain requirement for each one that the units name. */
export function briefOf({ units }: Plan, requirements?: readonly Requirement[]): Brief {
  const named = [...new Set(units.flatMap((one) => one.requirements))];
  return { kind: "change", units, requirements: requirements ?? named.map((r) => requirement(r)) };
}

/** Creates a file that holds the key. */
export function patch(key: string, file = "a.txt"): Patch {
  const path = parsePath(file);
  if (path === null) throw new Error("not a path");
  const edits = [{ kind: "create", path, text: `${key}\n` }] as const;
  return { key, edits, diff: `+${key}`, lines: 1, flags: [], warned: [] };
}

export const code = (key: string, more: Partial<Patch> = {}): AnswerOf<"code"> => ({
  kind: "code",
  ...patch(key),
  ...more,
});

export const tests = (key: string, more: Partial<AnswerOf<"tests">> = {}): AnswerOf<"tests"> => ({
  kind: "tests",
  ...patch(key, "test/a.test.js"),
  red: true,
  cases: [`${key} works`],
  ...more,
});

export const spoiled = (cause = "it is malformed", flag = "format"): SpoiledAnswer => ({
  kind: "spoiled",
  flag,
  cause,
});

export const approves: Vote = { kind: "vote", objections: [], rare: [] };

export const claim = (says: string, input = "f(0)", result = "0"): Claim => ({
  says,
  quote: "",
  call: { input, setup: [], script: `show(${input})`, result },
});

export const fault = (...about: Parameters<typeof claim>): Fault => ({
  ...claim(...about),
  before: "throws TypeError",
});

export const decision = (says: string, more: Partial<Decision> = {}): Decision => ({
  ...claim(says),
  others: [`Not: ${says}`],
  isDisputed: false,
  ...more,
});

export const objects = (says: string, more: Partial<Objection> = {}): Vote => ({
  ...approves,
  objections: [{ ...claim(says), should: "1", isRegression: false, ...more }],
});

export const compared = (more: Partial<Comparison> = {}): Comparison => ({
  changed: [],
  unchanged: 0,
  departures: [],
  unreached: [],
  differences: 0,
  worse: [],
  ...more,
});

/** Claims as findings of one status. */
export const having = <S extends Finding["status"], C extends Claim>(
  status: S,
  claims: readonly C[],
) => claims.map((one) => ({ ...one, status }));

/** An examiner's answer with this version, in which it found nothing unless `more` says so. */
export const examined = (version: Solution, more: Partial<Examination> = {}): AnswerOf<"code"> => ({
  ...version,
  kind: "code",
  examination: {
    taken: version.key,
    isCorrected: false,
    findings: [],
    hasUnshownFault: false,
    decisions: [],
    probes: [],
    comparison: compared(),
    ...more,
  },
});

/** What agents answer who all write the same and object to nothing. */
export function agreeing(task: Task): Answer {
  switch (task.role) {
    case "reading":
      return { kind: "reading", sections: [] };
    case "brief":
      return { kind: "brief", brief: briefOf(planOf(unit("u1"))) };
    case "approval": {
      const briefs = task.briefs.map(() => ({ approved: true, covered: 1, fault: "" }));
      return { kind: "approval", briefs };
    }
    case "code":
      return code("right");
    case "examine":
      return examined(task.versions[0] ?? code("right"));
    case "vote":
      return approves;
    case "tests":
      return tests(`${task.role}${task.n}`);
  }
}

export function wanted(line: string): Package {
  const parsed = parsePackage(line);
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}
