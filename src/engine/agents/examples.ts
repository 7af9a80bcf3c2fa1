// The try of a brief: examples and contracts run on today's code, and outdated tests must exist.
import type { Brief } from "../../core/brief/brief.ts";
import { pathsOf, type Unit } from "../../core/brief/plan.ts";
import { unitText } from "../../core/brief/text.ts";
import { clipped } from "../../core/text/clip.ts";
import type { Tree } from "../../core/tree.ts";
import { isOutdated } from "../../core/verify/cases.ts";
import { listed } from "../../core/verify/verdict.ts";
import type { Workplace } from "./agents.ts";
import { doubtGenerators } from "../../features/generated-files/engine.ts";
import { runProbe } from "./probes.ts";
import { examplesScript, harnessOf, isSlip } from "./scripts.ts";
import { reportOf } from "./suites.ts";
import { tryBriefContracts } from "../../features/contracts/engine/contracts.ts";

type Change = Extract<Brief, { readonly kind: "change" }>;

/**
 * @returns the brief with today's result in each example and without those that did not run, and
 * what its author should look at again.
 */
export async function tryBrief(brief: Change, place: Workplace) {
  const { tree, sandbox } = place;
  const doubts = [
    ...(await unknownTests(brief, place)),
    ...(await doubtGenerators(brief.units, place)),
  ];
  const results = new Map<string, string>();
  for (const unit of brief.units) {
    const own = brief.requirements.filter((r) => r.example && unit.requirements.includes(r.id));
    const harness = harnessOf(tree, unit);
    const script = harness ? examplesScript(harness, own) : "";
    if (sandbox === null || harness === null || script === "") continue;
    const { rows, noise } = await runProbe({ harness, script }, { tree, sandbox });
    if (rows.length < own.length) doubts.push(`Not all examples ran:\n${noise}`);
    own.forEach(({ id, kind }, i) => {
      const row = rows[i];
      if (!row) return;
      const unrun = kind === "stays" ? isSlip(row.result) : staysMissing(row.result, unit, tree);
      // Only its author can tell a mistyped call from code that throws this error.
      const unparsed = /^throws SyntaxError|^does not compile: syntax/u.test(row.result);
      if (unrun || unparsed) doubts.push(`${row.input} gives ${row.result}`);
      if (!unrun) results.set(id, clipped(row.result, 600));
    });
  }
  const contracts = await tryBriefContracts(brief, place);
  doubts.push(...contracts.doubts);
  const requirements = contracts.requirements.map((one) => {
    const today = results.get(one.id);
    return {
      ...one,
      example: one.example && today !== undefined ? { ...one.example, today } : null,
    };
  });
  const plain = (text: string): string => text.replaceAll("'", '"');
  const musts = requirements.filter(({ kind }) => kind === "must");
  if (
    musts.length > 0 &&
    musts.every(({ example: e }) => e && plain(e.today) === plain(e.expected))
  ) {
    doubts.push(
      "Every must's example gives its result on today's code already. If all that the issue " +
        "asks for holds, answer with `kind: holds`; otherwise give an example that fails today.",
    );
  }
  return { brief: { ...brief, requirements }, doubts };
}

/** Whether a result lacks a name or a module that the unit neither mentions nor creates. */
function staysMissing(result: string, unit: Unit, tree: Tree): boolean {
  const [, name, module] =
    /\b(\w+)'? is not defined|(?:find module|module named) '(.*?)'/u.exec(result) ?? [];
  const missing = name ?? module;
  if (missing === undefined || unitText(unit).includes(missing)) return false;
  const known = new Set<string>(tree.keys());
  return pathsOf({ ...unit, tests: [] }).every((path) => known.has(path));
}

async function unknownTests(
  { units }: Change,
  { run, sandbox, tree }: Workplace,
): Promise<readonly string[]> {
  // Only a whole suite that names its tests shows which do not exist.
  if (run.findings?.test.part || run.findings?.test.byExitCode) return [];
  const outdated = units.flatMap((unit) => unit.outdated);
  if (sandbox === null || outdated.length === 0) return [];
  const names = [...(await reportOf(sandbox, tree)).tests.keys()];
  return outdated
    .filter((one) => !names.some((name) => isOutdated(name, [one])))
    .map((one) => {
      const shared = (name: string) =>
        one
          .split(/\W+/u)
          .filter((word) => name.includes(word))
          .join("").length;
      const nearest = names.toSorted((a, b) => shared(b) - shared(a)).slice(0, 5);
      return `The test command runs no test named "${one}". The nearest are: ${listed(nearest)}`;
    });
}
