// The two halves of docs/architecture.md: what runs code never loads what belongs to a run.
import { describe, expect, it } from "vitest";
import { sources, type Import, type Source } from "./source.ts";

type Module = Pick<Source, "file" | "imports">;

/** All that these load belongs to the first half too. */
const runningCode = [
  /^src\/cli\/verbs\/check\.ts$/,
  /^src\/adapters\/(sandbox|syntax|models)\//,
  /^src\/core\/(checkout|comparison|recipe|test-output|verify)\//,
  /^src\/languages\//,
];

const runs = [
  /^src\/core\/(run|election|ci|pull-request|command)\//,
  /^src\/engine\/(engine\.ts|actions\/|journal\/|loop\/)/,
  /^src\/features\/(tables\/|[^/]+\/run(\.ts|\/))/,
  /^src\/features\/proofs\/(engine|model\/coq)/,
  /^src\/adapters\/(github|postgres|dashboard)\//,
];

/** With a model, the command hands the check its election. */
const wiring = "src/cli/verbs/check.ts → src/features/vote/engine/examine-change.ts";

const isIn = (half: readonly RegExp[], file: string): boolean => half.some((one) => one.test(file));

/** Each import that leads from the first half into the second, with the shortest way to it. */
function crossings(modules: readonly Module[]): readonly string[] {
  const importsOf = new Map(modules.map(({ file, imports }) => [file, imports]));
  const starts = modules.filter(({ file }) => isIn(runningCode, file));
  const ways = new Map(starts.map(({ file }) => [file, file]));
  const found: string[] = [];
  for (const [from, way] of ways) {
    for (const { file, isErased, later } of importsOf.get(from) ?? []) {
      if (file === null || isErased || ways.has(file)) continue;
      if (later && `${from} → ${file}` === wiring) continue;
      if (isIn(runs, file)) found.push(`${way} → ${file}`);
      else ways.set(file, `${way} → ${file}`);
    }
  }
  return found;
}

describe("the code that runs a repository's code", () => {
  const shipped = sources("src");

  it("loads nothing of a run", () => {
    const remedy = "move what is needed to a file that knows no run, or use `import type`";
    expect(crossings(shipped), remedy).toEqual([]);
  });

  it("is held apart by patterns that all name files", () => {
    const idle = [...runningCode, ...runs].filter(
      (one) => !shipped.some(({ file }) => one.test(file)),
    );
    expect(idle).toEqual([]);
  });

  const adding = (file: string, added: Import): readonly Module[] =>
    shipped.map((one) => (one.file === file ? { file, imports: [...one.imports, added] } : one));

  it.each([
    "src/core/run/evolve.ts",
    "src/core/election/decide.ts",
    "src/core/pull-request/gate.ts",
    "src/engine/loop/loaded-run.ts",
    "src/features/proofs/model/coq.ts",
  ])("is caught when a file that the check loads imports %s", (file) => {
    const between = "src/features/check/engine/check.ts";
    const added = { from: file, file, later: false, isErased: false };
    expect(crossings(adding(between, added))).toEqual([
      `src/cli/verbs/check.ts → ${between} → ${file}`,
    ]);
    expect(crossings(adding(between, { ...added, isErased: true }))).toEqual([]);
  });
});
