// What the hook says of a check: the new regressions to the agent, or a line to the person.
import { hash } from "node:crypto";
import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { callKey } from "../../core/comparison/pasteable-calls.ts";
import { shortSha } from "../../core/kernel.ts";
import { fenced, flat } from "../../core/report/markdown.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { emptyResult, type CheckFinding, type CheckResult } from "../../features/check/model.ts";
import { checkText, checkTitle, listedMax } from "../../features/check/report/result.ts";
import { asInvoked } from "../terminal.ts";

const prompts = openPrompts("src/cli/agents/hand-back.yaml");

/** Hosts cut a longer text, or move it to a file. Other findings follow after the next edit. */
const [findingsMax, charsMax] = [4, 7000];

const markOf = (...parts: readonly string[]): string =>
  hash("sha256", JSON.stringify(parts)).slice(0, 16);

/**
 * The next check may show the same cause with another call, and on another line number. So a
 * finding is known by its call and also by the text of its line.
 */
function marksOf({ call, before, cause }: CheckFinding, top: string): readonly string[] {
  const file = cause?.isProved ? join(top, cause.path) : null;
  const isFile = file !== null && lstatSync(file, { throwIfNoEntry: false })?.isFile();
  const line = cause && isFile ? readFileSync(file, "utf8").split("\n")[cause.line - 1] : "";
  return [markOf(callKey(call), before), ...(cause && line ? [markOf(cause.path, line)] : [])];
}

/** @returns the regressions without a mark in `told`, or null, and the marks to add. */
export function selectUntold(result: CheckResult, told: readonly string[], top: string) {
  const proved = result.verdict === "regression" ? result : emptyResult;
  const isNew = (mark: string) => !told.includes(mark);
  const findings = proved.findings
    .filter((one) => one.kind === "regression" && marksOf(one, top).every(isNew))
    .slice(0, findingsMax);
  const brokenTests = proved.brokenTests.filter((name) => isNew(markOf(name))).slice(0, listedMax);
  const marks = [
    ...findings.flatMap((one) => marksOf(one, top)),
    ...brokenTests.map((name) => markOf(name)),
  ];
  const { verdict, comparedCalls, notes } = proved;
  const untold = { ...emptyResult, verdict, comparedCalls, findings, brokenTests, notes };
  return { untold: marks.length > 0 ? untold : null, marks };
}

export const handBackText = (untold: CheckResult, base: string): string =>
  prompts("handBack", { base: shortSha(base), report: fenced(checkText(untold), charsMax) });

export const noticeText = (result: CheckResult & { readonly isOlder?: boolean }): string =>
  result.verdict === "regression"
    ? `Quorum still finds ${checkTitle(result)}${result.isOlder ? " of earlier work" : ""}. ` +
      "`quorum check` shows the details."
    : `Quorum could not judge this turn's change. ${flat(asInvoked(result.because ?? ""), 600)}`;
