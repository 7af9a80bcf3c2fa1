// What people read about new packages. Names are parsed, so they are safe in Markdown code.
import { code, fitLines, neutral } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { formatPackage, type Package } from "../../languages/packages.ts";
import type { AdvisoryCheck } from "./model.ts";
import { advisoryChecks, approvablePackages, approverOf, awaitedPackages } from "./run.ts";

export const packageNamesOf = (packages: readonly Package[]): readonly string[] => [
  ...new Set(packages.map(({ name }) => name)),
];

/** How packages are approved or rejected on GitHub. */
export function packagesAsk(packages: readonly Package[]): string {
  const names = packageNamesOf(packages).slice(0, 10);
  return (
    "A model chose each name, so check it in the registry. Then comment " +
    `\`/quorum approve ${names.join(" ")}\`, or \`/quorum reject ${names[0]}\` and the reason.`
  );
}

/** Why an approval of these names does not apply; null if it does. */
export function approvalProblem(run: Run, names: readonly string[]): string | null {
  const open = packageNamesOf(approvablePackages(run));
  if (names.every((name) => open.includes(name))) return null;
  if (open.length === 0) {
    const next = run.phase.kind === "approval" ? " `/quorum approve` accepts the plan." : "";
    return `no package is waiting for approval.${next}`;
  }
  const listed = open.slice(0, 20).map((name) => `\`${name}\``);
  return `only these packages are waiting for approval: ${listed.join(", ")}.`;
}

/** Continues "the run …" where a command lacks the name of a package; null if none is awaited. */
export const unnamedPackages = (run: Run): string | null =>
  awaitedPackages(run).length === 0
    ? null
    : `needs the package's name. ${packagesAsk(awaitedPackages(run))}`;

/** The packages of one unit, or of all, with who approved them; no block if there are none. */
export function packageList(run: Run, unit?: number): readonly string[] {
  const lines = run.plan.units
    .flatMap(({ packages = [] }, i) =>
      i === (unit ?? i) && !run.units[i]?.omission ? packages.map((one) => ({ one, i })) : [],
    )
    .flatMap(({ one, i }) => {
      const by = approverOf(run, one);
      const state = by === undefined ? "not approved yet" : `approved by ${neutral(by, 40)}`;
      const check = advisoryChecks(run.units[i]).find((its) => its.package === formatPackage(one));
      return [`- ${code(formatPackage(one), 300)}, ${state}`, ...(check ? checkLines(check) : [])];
    });
  const shown = fitLines(lines, 3000);
  return lines.length === 0 ? [] : [["**New packages**", ...shown].join("\n")];
}

function checkLines({ versions, found, unchecked }: AdvisoryCheck): readonly string[] {
  if (unchecked !== undefined) return [`  - Not checked for advisories: ${neutral(unchecked)}.`];
  const version = code(versions.join(", "), 100);
  if (found.length === 0) return [`  - No known advisory for ${version}.`];
  return found.map(
    ({ id, severity, url }) => `  - **Advisory** for ${version}: [${id}](${url}), ${severity}`,
  );
}

/** The list for the gate's check, if an advisory makes it wait for a person. */
export const advisoryList = (run: Run, unit: number): readonly string[] =>
  advisoryChecks(run.units[unit]).some(({ found }) => found.length > 0)
    ? packageList(run, unit)
    : [];
