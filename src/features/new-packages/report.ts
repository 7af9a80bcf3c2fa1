// What people read about new packages. Names are parsed, so they are safe in Markdown code.
import { no, ok } from "../../core/kernel.ts";
import { code, neutral, titledList } from "../../core/report/markdown.ts";
import { wait, type UnitWait, type Wait } from "../../core/report/parts.ts";
import type { RunOrder } from "../../core/run/approve-stop-retry.ts";
import type { CommandEvent } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import { formatPackage, type Package } from "../../languages/packages.ts";
import { starterOf } from "../new-project/model.ts";
import type { AdvisoryCheck } from "./model.ts";
import {
  advisoryChecks,
  approvablePackages,
  approvalOf,
  awaitedPackages,
  lockfileHolder,
  rejectedPackageName,
  unapprovedPackages,
  wasNamed,
} from "./run.ts";

export const packageNamesOf = (packages: readonly Package[]): readonly string[] => [
  ...new Set(packages.map(({ name }) => name)),
];

/** How packages are approved or rejected on GitHub. */
function packagesAsk(packages: readonly Package[]): string {
  const names = packageNamesOf(packages);
  return (
    "A model chose each name, so check it in the registry. Then comment " +
    `\`/quorum approve ${names.join(" ")}\`, or \`/quorum reject ${names[0]}\` and the reason.`
  );
}

/** The plan's packages by who chose their names. Its approval covers all, so none is cut. */
export function plannedPackages(run: Run): readonly string[] {
  // A starter's own packages are Quorum's choice, and its unit says so.
  const all = run.plan.units.flatMap(({ packages = [], starter }) =>
    packages.slice(starter ? starterOf(starter).packages.length : 0),
  );
  const { named = [], chosen = [] } = Object.groupBy(all, (one) =>
    wasNamed(run, one) ? "named" : "chosen",
  );
  const listed = (lead: string, some: readonly Package[]) =>
    some[0] ? `${lead}: ${some.map((one) => code(formatPackage(one), 1000)).join(", ")}.` : [];
  return [
    listed("**Packages** that a maintainer named", named),
    listed("**Packages** that a model chose, so check them in the registry", chosen),
  ].flat();
}

/** What a unit waits for until its packages are installed. */
export function packagesWait(run: Run, i: number, unitWait: UnitWait): Wait {
  const open = unapprovedPackages(run, i);
  if (open.length > 0) {
    const listed = open.map((one) => `\`${formatPackage(one)}\``).join(", ");
    return wait("person", `is waiting for approval to add ${listed}`, packagesAsk(open));
  }
  const turn = lockfileHolder(run) ?? i;
  if (turn === i) return wait("sandbox", "is waiting for its packages to be installed");
  const other = run.plan.units[turn]?.id ?? "";
  return wait(unitWait(run, turn).on, `is waiting for ${other}, which also adds packages`);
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

export function packageRuling(run: Run, event: CommandEvent) {
  if (event.kind === "rejected") return rejectedPackageName(run, event.because) ? ok(null) : null;
  if (event.kind !== "approved" || !event.packages) return null;
  const problem = approvalProblem(run, event.packages);
  return problem === null ? ok(null) : no(problem);
}

export const unnamedPackageRuling = (run: Run, order: RunOrder) =>
  (order === "approved" || order === "rejected") && awaitedPackages(run).length > 0
    ? no(`needs the package's name. ${packagesAsk(awaitedPackages(run))}`)
    : null;

/** The packages of one unit, or of all, with who approved them; no block if there are none. */
export function packageList(run: Run, unit?: number): readonly string[] {
  const lines = run.plan.units
    .flatMap(({ packages = [] }, i) =>
      i === (unit ?? i) && !run.units[i]?.omission ? packages.map((one) => ({ one, i })) : [],
    )
    .flatMap(({ one, i }) => {
      const { by, isNamed } = approvalOf(run, one) ?? {};
      const verb = isNamed ? "named" : "approved";
      const state = by === undefined ? "not approved yet" : `${verb} by ${neutral(by, 40)}`;
      const check = advisoryChecks(run.units[i]).find((its) => its.package === formatPackage(one));
      return [`- ${code(formatPackage(one), 300)}, ${state}`, ...(check ? checkLines(check) : [])];
    });
  return titledList("**New packages**", lines, 3000);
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
