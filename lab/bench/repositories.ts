// One table row for each checkout: what Quorum detects, and whether its verification then refuses a
// wrong change and accepts a harmless one. `--verbose` prints each command and its output,
// `--base` stops after detection, and `--file PATH` names the source file to change.
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { settingsOf } from "../../src/cli/checkout/settings.ts";
import { readProject } from "../../src/cli/checkout/last-commit.ts";
import { provisionsOf } from "../../src/cli/checkout/packages-and-generated-files.ts";
import { openLocalSandbox } from "../../src/cli/checkout/project.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { isProtectedPath, isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { textAt, withChanges, type Path, type Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { languagesIn } from "../../src/core/verify/test-command-order.ts";
import { readReport } from "../../src/core/verify/test-report.ts";
import {
  countsText,
  namesWith,
  shortCommandText,
} from "../../src/core/verify/usable-test-command.ts";
import { findTests } from "../../src/engine/verification/find-tests.ts";
import type { RunTests } from "../../src/engine/verification/suite-run.ts";
import type { ScriptCheck } from "../../src/engine/verification/test-script.ts";
import type {
  Inspection,
  InspectionProgress,
} from "../../src/engine/verification/try-test-commands.ts";
import { judgeCandidate } from "../../src/engine/verification/verify-winner.ts";
import { supportAt, supportOf } from "../../src/languages/table.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { verbose: { type: "boolean" }, base: { type: "boolean" }, file: { type: "string" } },
});

const progress: InspectionProgress = {
  prepared: ({ lines }) => lines.forEach((line) => console.error(line)),
  tried({ test, outcome, problem, counts }) {
    if (values.verbose)
      console.error(`$ ${test.build?.command ?? ""}\n$ ${test.command}\n${outcome.output}`);
    console.error(`${shortCommandText(test)}: ${problem ?? countsText(counts)}`);
  },
};

const auxiliary =
  /(?:^|\/)(?:\.|(?:bench\w*|examples?|docs?|scripts?|tools|vendor|dist|fuzz\w*)[/.])|\bd\.ts$/u;

/** The five largest source files of the main language. */
function sourcesOf(tree: Tree): readonly Path[] {
  if (values.file) return [...tree.keys()].filter((path) => path === values.file);
  const [main] = languagesIn(tree);
  const size = (path: Path): number => textAt(tree, path)?.length ?? 0;
  return [...tree.keys()]
    .filter((path) => main && supportAt(path) === supportOf(main.name) && !auxiliary.test(path))
    .filter(
      (path) => !isTestPath(path, tree) && !isProtectedPath(path) && !path.includes(".config."),
    )
    .sort((a, b) => size(b) - size(a))
    .slice(0, 5);
}

const equality = /(?<= )[=!](?===? )/u;
/** Not in a comment or in the head of a loop. */
const condition = /^\s*(?:\} )?(?:(?:else |els?)?if|unless|return)\b/u;
const inversionsMax = 8;

/** Texts with one comparison inverted: from the files in turn, each from its middle on. */
function inversions(tree: Tree) {
  const all = sourcesOf(tree).flatMap((path) => {
    const lines = (textAt(tree, path) ?? "").split("\n");
    const found = [...lines.entries()].filter(
      ([, one]) => condition.test(one) && equality.test(one),
    );
    return found.map(([at, line], i) => ({
      path,
      place: `${path}:${at + 1}`,
      rank: (i + Math.ceil(found.length / 2)) % found.length,
      text: lines
        .with(
          at,
          line.replace(equality, (sign) => (sign === "=" ? "!" : "=")),
        )
        .join("\n"),
    }));
  });
  return all.sort((a, b) => a.rank - b.rank).slice(0, inversionsMax);
}

type Found = Extract<Inspection, { kind: "found" }>;

const edited = (base: Tree, path: Path, content: string): Tree =>
  withChanges(base, [{ path, entry: { mode: base.get(path)?.mode ?? "100644", content } }]);

async function colourOf(base: Tree, tree: Tree, tests: RunTests, script?: ScriptCheck) {
  const change = { base, tree, script, outdated: [], runs: 1, elected: { paths: [], names: [] } };
  const { verdict, because } = await judgeCandidate(change, tests);
  console.error(values.verbose ? because : because.slice(0, 160).split("\n")[0]);
  return { passed: "green", failed: "red", inconclusive: "inconclusive" }[verdict];
}

/** Verifies the first inversion that fails a test by name, and says why others were passed over. */
async function wrongCell(
  { job, trial }: Found,
  sandbox: Sandbox,
  tests: RunTests,
): Promise<string> {
  const limitMs = Math.min(job.limitMs, Math.ceil(2 * trial.outcome.ms) + 10_000);
  const skipped: string[] = [];
  for (const { path, place, text } of inversions(job.tree)) {
    const tree = edited(job.tree, path, text);
    const outcome = await sandbox.run({ ...job, tree, limitMs });
    if (outcome.kind === "unavailable") return outcome.because;
    const report = readReport(outcome.output);
    const { length } = namesWith(report, "failed").filter(
      (name) => trial.report.tests.get(name) === "passed",
    );
    console.error(`inverted ${place}: ${outcome.kind}, ${length} failed`);
    if (outcome.kind === "limit") skipped.push("limit");
    else if (length === 0) {
      const isSame = outcome.code === 0 || report.tests.size === trial.report.tests.size;
      skipped.push(isSame ? "unnoticed" : "error");
    } else {
      const colour = await colourOf(job.tree, tree, async (one, time) =>
        one !== job.tree && time === 1 ? outcome : tests(one, time),
      );
      const after = skipped.length > 0 ? ` (after: ${skipped.join(", ")})` : "";
      return `${colour}: ${length} failed${after}`;
    }
  }
  return `none found (${skipped.join(", ")})`;
}

async function verdicts(found: Found, sandbox: Sandbox, setup: string | null) {
  const { job, trial } = found;
  const base = job.tree;
  const [path] = sourcesOf(base);
  if (path === undefined) return ["no source file", "no source file"];
  const tests: RunTests = async (tree, time) =>
    tree === base && time === 1 ? trial.outcome : sandbox.run({ ...job, tree });
  const comment = /\.(?:py|rb)$/u.test(path) ? "# A comment." : "/* A comment. */";
  const right = edited(base, path, `${textAt(base, path)?.trimEnd()}\n\n${comment}\n`);
  const run: ScriptCheck["run"] = async (command, tree) => {
    const outcome = await sandbox.run({ ...job, tree, command, setup });
    const end = outcome.kind === "finished" ? `exit code ${outcome.code}` : outcome.kind;
    if (values.verbose && outcome.kind !== "unavailable") console.error(outcome.output);
    console.error(`${command} on the ${tree === base ? "base" : "change"}: ${end}`);
    return outcome;
  };
  const script = trial.test.script && { ...trial.test.script, run };
  return [await wrongCell(found, sandbox, tests), await colourOf(base, right, tests, script)];
}

async function cellsOf(folder: string): Promise<readonly string[]> {
  const checkout = openCheckout(folder);
  const project = await readProject(checkout);
  const sandbox = await openLocalSandbox(provisionsOf(checkout));
  try {
    const commit = checkout.head.slice(0, 7);
    const bench = { project, settings: settingsOf(checkout), sandbox };
    const found = await findTests(bench, progress, { known: { read: async () => [], keep() {} } });
    if (found.shortfall) return [commit, `needs a setup agent: ${found.shortfall}`];
    if (found.kind !== "found") return [commit, found.because];
    const { test, counts, report } = found.trial;
    found.findings.warnings.forEach((line) => console.error(line));
    const colours = values.base ? [] : await verdicts(found, sandbox, settingsOf(checkout).setup);
    return [commit, `\`${shortCommandText(test)}\``, report.runner, countsText(counts), ...colours];
  } finally {
    await sandbox.close();
  }
}

const columns = ["Commit", "Test command", "Report", "Tests", "Wrong change", "Right change"];
const print = (cells: readonly string[]): void =>
  console.log(
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|").replace(/\s+/gu, " ")).join(" | ")} |`,
  );

print(["Repository", ...columns, "Seconds"]);
console.log(`${"|---".repeat(columns.length + 2)}|`);
for (const folder of positionals) {
  const start = performance.now();
  const cells = await cellsOf(folder).catch((error: unknown) => {
    if (error instanceof Refusal) return ["", error.message];
    throw error;
  });
  const seconds = ((performance.now() - start) / 1000).toFixed(0);
  print([basename(folder), ...columns.map((_, i) => cells[i] ?? ""), seconds]);
}
