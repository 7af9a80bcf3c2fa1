// What people read about a new project. All names are parsed, so they are safe in commands.
import { no, ok } from "../../core/kernel.ts";
import { fenced, flat, folded } from "../../core/report/markdown.ts";
import type { CommandEvent } from "../../core/run/event.ts";
import {
  approvesProject,
  awaitsProjectApproval,
  projectNames,
  type Run,
} from "../../core/run/state.ts";
import { formatPackage } from "../../languages/packages.ts";
import { pointLines } from "../../core/open-points/report.ts";
import { wasNamed } from "../new-packages/run.ts";
import { starterOf } from "./model.ts";
import { starterIn } from "./run.ts";

const approvalHint = (run: Run): string =>
  "Check the new project's language, layout, test runner and packages in the plan. Then comment " +
  `\`/quorum approve ${projectNames(run).join(" ")}\`, or \`/quorum reject\` and the reason.`;

export const projectAsk = (run: Run) =>
  awaitsProjectApproval(run) ? { ask: approvalHint(run) } : null;

export function projectRuling(run: Run, event: CommandEvent) {
  if (event.kind !== "approved" || !awaitsProjectApproval(run)) return null;
  if (approvesProject(run, event.packages)) return ok(null);
  return no(`a new project is approved by name. ${approvalHint(run)}`);
}

/** All that the approval covers, for the terminal. */
export function projectText(run: Run): string {
  const { units } = run.plan;
  const starter = units[0]?.starter;
  if (!starter) return "";
  const packages = units.flatMap((unit) => unit.packages ?? []);
  const { language, layout, runner, packages: own } = starterOf(starter);
  const caution = " (a model chose it: check the registry)";
  return [
    `New project: ${starter.name}`,
    `language: ${language}`,
    `layout: ${layout(starter.name)}`,
    `test runner: ${runner}`,
    ...packages.map(
      (one, i) =>
        `package: ${formatPackage(one)}${i < own.length || wasNamed(run, one) ? "" : caution}`,
    ),
    ...units.map(({ id, title }) => `${id} ${flat(title, 100)}`),
    ...pointLines(run),
  ].join("\n  ");
}

export const workflowPath = ".github/workflows/test.yml";

/** The CI workflow for a person to commit; null before a new project is set up. */
export function workflowOf(run: Run): string | null {
  const [starter] = run.plan.units.flatMap((_, i) => starterIn(run, i) ?? []);
  if (!starter || run.merged === 0) return null;
  const steps = [
    "- uses: actions/checkout@v7",
    "  with:",
    "    persist-credentials: false",
    ...starterOf(starter).steps,
  ];
  return [
    "name: Test",
    "on: pull_request",
    "permissions:",
    "  contents: read",
    "jobs:",
    "  test:",
    "    runs-on: ubuntu-latest",
    "    steps:",
    ...steps.map((line) => `      ${line}`),
    "",
  ].join("\n");
}

export function workflowOffer(run: Run, unit?: number): readonly string[] {
  const text = workflowOf(run);
  if (text === null || unit !== undefined) return [];
  return [folded(`To add CI, commit this file as ${workflowPath}`, fenced(text, 1000, "yaml"))];
}
