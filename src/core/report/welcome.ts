// The welcome issue: what Quorum found in a repository, what is in its way, and how to begin.
import type { FoundCommand } from "../../languages/tooling.ts";
import type { RunRules } from "../ci/branch-rules.ts";
import type { Config } from "../config/settings.ts";
import type { Result } from "../kernel.ts";
import type { Started } from "../run/started.ts";
import { code, neutral, prose } from "./markdown.ts";
import { mergeNeedsOf, ruleObstaclesOf, rulesetRemedy, rulesRefusal } from "./run-conditions.ts";

interface RepositoryFacts {
  readonly branch: string;
  readonly config: Config;
  readonly settingsPath: string | null;
  /** About settings and instruction files that do not take effect. */
  readonly notes: readonly string[];
  /** The first that a run would try. */
  readonly test: FoundCommand | null;
  readonly hasSandbox: boolean;
  readonly ciRoute: Started["ciRoute"];
  readonly otherCi: readonly string[];
  readonly rules: RunRules;
}

/** The error is the Markdown with which a run would be refused. */
export type WelcomeFindings = Result<RepositoryFacts, string>;

export const welcomeTitle = "Quorum is installed: what it found and how to start";

/** @param lacks the permissions and events that the installation lacks, in Markdown. */
export function welcomeMarkdown(
  findings: WelcomeFindings,
  lacks: readonly string[],
  labels: { readonly plan: string; readonly auto: string },
): string {
  const problems = [
    lacks.length > 0 &&
      `The app lacks ${lacks.join(", ")}. Its owner adds each under *Permissions & events* in ` +
        "the app's settings, and an owner of this account then accepts the request.",
    ...(findings.ok
      ? problemsOf(findings.value)
      : [`A run would now be refused:\n\n${findings.error.replace(/^/gm, "  > ")}`]),
  ].filter((one) => typeof one === "string");
  return [
    "Quorum turns an issue into a tested pull request. It starts only when somebody with write " +
      "access asks for it.",
    findings.ok && `### What it found\n\n${bullets(factsOf(findings.value))}`,
    problems.length > 0 && `### What needs attention\n\n${bullets(problems)}`,
    "### How to start",
    "1. Open an issue that describes a small change.\n" +
      `2. Add the label ${code(labels.plan)}. Quorum posts its plan and waits for ` +
      `\`/quorum approve\`. The label ${code(labels.auto)} skips that approval.\n` +
      "3. Review the pull request. `/quorum help` lists all commands.",
    "This issue is not updated. Close it when you have read it; it will not come back.",
  ]
    .filter((one) => typeof one === "string")
    .join("\n\n");
}

const bullets = (lines: readonly string[]): string => lines.map((one) => `- ${one}`).join("\n");

function factsOf(seen: RepositoryFacts): readonly string[] {
  const { test, config, rules, settingsPath } = seen;
  const source = config.test === null ? neutral(test?.source ?? "") : "the settings";
  const ci = [
    seen.ciRoute === "units" && "checks run on each of Quorum's pull requests",
    seen.ciRoute === "final" && "checks run on the final pull request only",
    seen.otherCi.length > 0 && `reports come from ${neutral(seen.otherCi.join(", "))}`,
  ].filter((one) => typeof one === "string");
  const needs = mergeNeedsOf(rules.base).join("; ");
  const command = test && `${code(test.shown ?? test.command)}, from ${source}; not run yet`;
  return [
    `**Test command:** ${command ?? "none found"}.`,
    `**CI:** ${ci.join("; ") || "none found for pull requests"}.`,
    `**Merging into ${code(seen.branch, 60)} needs:** ${needs || "nothing special"}.`,
    `**Settings:** ${settingsPath ? code(settingsPath) : "no `.github/quorum.yml` here"}.`,
  ];
}

function problemsOf({
  test,
  hasSandbox,
  rules,
  config,
  notes,
}: RepositoryFacts): readonly (string | false)[] {
  const refusal = rulesRefusal(rules, config, false);
  const obstacles = ruleObstaclesOf(rules.own).join("; ");
  return [
    !hasSandbox &&
      "The app's server has no sandbox, so Quorum cannot run tests. Its operator finds the " +
        "cause with `quorum doctor`.",
    ...notes.map((note) => prose(note, 800)),
    test === null && "Name the command that runs your tests as `test:` in `.github/quorum.yml`.",
    refusal !== null && `${refusal}.`,
    refusal === null &&
      obstacles !== "" &&
      `Rules on Quorum's own branches can block its runs: ${obstacles}. ` +
        `${rulesetRemedy(false, config)}.`,
  ];
}
