// What people read about a run's conditions: the branch rules, its base branch and project, and
// models that were replaced.
import { allowedWordings } from "../conventions/run.ts";
import type { BranchRules, MergeMethod, MessagePattern, RunRules } from "../ci/branch-rules.ts";
import type { ChosenProject } from "../config/monorepo-projects.ts";
import type { Config } from "../config/settings.ts";
import { callWaits, isLongWait } from "../prompts/call-waits.ts";
import { unmetRoles } from "../run/models.ts";
import { branchStartOf } from "../run/names.ts";
import type { Run } from "../run/state.ts";
import { listFirst } from "../text/clip.ts";
import { draftCommitMessage } from "./delivery.ts";
import { code, sentence } from "./markdown.ts";
import { duration, many } from "./numbers.ts";

const methodNames: Readonly<Record<MergeMethod, string>> = {
  merge: "a merge commit",
  squash: "a squash merge",
  rebase: "a rebase merge",
};

/** A workflow's token cannot be on a bypass list. */
export const rulesetRemedy = (isWorkflow: boolean, config: Config): string =>
  `Exclude \`${branchStartOf(config).replace(/\/$/u, "/*")}*\` from the ruleset` +
  (isWorkflow ? "" : ", or add the app to its bypass list");

const nameOf = { branch: "branch names", author: "author address", committer: "committer address" };

const patternText = ({ operator, pattern, negate }: MessagePattern): string =>
  `${negate ? "not " : ""}${operator.replace("_", " ")} ${code(pattern, 120)}`;

/** Why no run can succeed under these rules, in Markdown; null when one can. */
export function rulesRefusal(
  { base, own }: RunRules,
  config: Config,
  isWorkflow: boolean,
): string | null {
  const remedy = rulesetRemedy(isWorkflow, config);
  const rename = "Or set `pulls.branchPrefix` to a prefix that it allows, such as `feature/`";
  const [unmet] = own.namePatterns ?? [];
  if (own.restrictsCreation)
    return `A ruleset does not let Quorum create its branches. ${remedy}. ${rename}`;
  if (unmet) {
    const refused = `A ruleset refuses Quorum's ${nameOf[unmet.of]} (${patternText(unmet)})`;
    return [refused, remedy, ...(unmet.of === "branch" ? [rename] : [])].join(". ");
  }
  if (config.merge.into !== "base" || base.mergeQueue || base.methods.length > 0) return null;
  return (
    "`merge.into: base` needs a merge method, but the repository's settings and the base " +
    "branch's rules together allow none. Allow squash merging"
  );
}

const refusedMessagesText =
  "it knows no commit message that they accept, such as one with a ticket";

/** For the status comment, at most 1,500 characters. Child runs and finished work have none. */
export function rulesMarkdown(run: Run): readonly string[] {
  const { started, phase } = run;
  if (started.parent || (started.follows && phase.kind === "done")) return [];
  const needs = started.rules ? mergeNeedsOf(started.rules.base) : [];
  const obstacles = [
    ...(started.rules ? ruleObstaclesOf(started.rules.own) : []),
    ...(allowedWordings(run, draftCommitMessage(run))[0] ? [] : [refusedMessagesText]),
  ];
  const remedy = rulesetRemedy(started.workflowToken !== undefined, started.config);
  const base = code(started.base.branch, 60);
  return [
    needs.length > 0 && `**Merging into ${base} will need:** ${needs.join("; ")}.`,
    obstacles.length > 0 &&
      `**Rules on Quorum's own branches can block this run:** ${obstacles.join("; ")}. ${remedy}.`,
    started.ciSkipsDrafts &&
      "A workflow skips drafts, so Quorum opens its pull requests as ready for review.",
  ].filter((one) => typeof one === "string");
}

function namesMarkdown(names: readonly string[]): string {
  const shown = names.map((name) => code(name, 40));
  return listFirst(shown, 5);
}

export function mergeNeedsOf(rules: BranchRules): readonly string[] {
  const { approvals, checks, deployments, methods, mergeQueue } = rules;
  const method = methods.map((one) => methodNames[one]).join(" or ") || "an allowed merge method";
  return [
    approvals > 0 && many(approvals, "approving review"),
    rules.codeOwners && "a code owner's approval",
    rules.conversations && "resolved conversations",
    checks.length > 0 && `the ${checks.length === 1 ? "check" : "checks"} ${namesMarkdown(checks)}`,
    deployments.length > 0 && `a deployment to ${namesMarkdown(deployments)}`,
    rules.signatures && "signed commits (GitHub signs Quorum's)",
    rules.restrictsUpdates && "permission to bypass its rules",
    rules.namePatterns && "a bypass of its rule for the addresses in commits",
    mergeQueue ? "the merge queue" : !methods.includes("merge") && method,
  ].filter((one) => typeof one === "string");
}

export const ruleObstaclesOf = (rules: BranchRules): readonly string[] =>
  [
    (rules.restrictsUpdates || rules.pullRequest || rules.checks.length > 0) &&
      "it cannot push a second commit to a branch",
    rules.deployments.length > 0 && "each unit needs a deployment",
    rules.approvals > 0 && "each unit needs a review",
    rules.linearHistory && "it cannot update a pull request with a merge commit",
  ].filter((one) => typeof one === "string");

// The run's base branch and project.

const choiceReasons = {
  line: "named in the issue",
  label: "chosen by a label",
  default: "the default",
  settings: "from the settings",
  paths: "which holds the paths that the issue names",
  parts: "for the first issue and for later changes. Each issue is tested by its own project",
  option: "chosen by `--project`",
} as const;

/** Nothing for a run on the whole default branch, or for a child run. */
export const targetMarkdown = (run: Run): readonly string[] =>
  run.started.parent ? [] : [...baseLine(run), ...projectLine(run)];

function projectLine({ started: { project } }: Run): readonly string[] {
  if (!project) return [];
  return [
    `**Project:** ${code(project.name)} in ${code(project.path)}, ${choiceReasons[project.by]}.`,
  ];
}

/** For the terminal. */
export const projectText = ({ name, path, by }: ChosenProject): string =>
  `${name} in ${path}, ${choiceReasons[by]}`;

function baseLine(run: Run): readonly string[] {
  const { base, baseChoice: choice } = run.started;
  if (!choice || (choice.by === "default" && !choice.ignored)) return [];
  const waits =
    choice.needsApproval && run.phase.kind === "approval"
      ? " The plan needs approval, because nobody with write access added that label."
      : "";
  const named = `**Base branch:** ${code(base.branch, 200)}, ${choiceReasons[choice.by]}.`;
  const ignored = choice.ignored ? ` No branch is called ${code(choice.ignored, 100)}.` : "";
  return [named + ignored + waits + staysOpenText(run)];
}

/** A sentence with a space before it; empty where a merge closes the issue. */
export const staysOpenText = ({ started }: Run): string =>
  started.baseChoice?.isDefault === false
    ? " GitHub closes issues only for merges into the default branch, so close " +
      `#${started.issue.number} yourself after the merge.`
    : "";

/** Says which models took over; null for a run that still has its own. */
export function replacedModelsText(run: Run, show: (name: string) => string): string | null {
  if (!run.models.replaced) return null;
  const former = run.models.replaced.filter((name) => name !== "").map(show);
  const now = run.started.models.map(({ name }) => show(name)).join(", ");
  const subject = `${former.join(", ") || "the first model"} ${former.length > 1 ? "are" : "is"}`;
  return `${subject} no longer configured, so the run goes on with ${now}`;
}

/** Notes on models that were replaced, and on roles whose model is not there. */
export function modelNotes(run: Run): readonly string[] {
  const replaced = replacedModelsText(run, (name) => code(name, 100));
  return [...(replaced === null ? [] : [`**Note:** ${replaced}.`]), ...rolesNote(run)];
}

/** Why the work takes longer than the model needs. */
export function callWaitNotes({ models, phase, retries }: Run): readonly string[] {
  const causes = models.waits ?? [];
  if (phase.kind !== "briefing" && phase.kind !== "units") return [];
  const words = causes.map((cause) => callWaits[cause]).join("; and for ");
  const failure = [...retries.values()].findLast(
    (one) => isLongWait(one) || (one.model > 0 && one.times > 1),
  );
  return [
    ...(words === "" ? [] : [`**Note:** Model calls have had to wait for ${words}.`]),
    ...(failure ? [`**Retrying after:** ${sentence(failure.because, 400)}`] : []),
  ];
}

export const timeLimitText = (limitMs: number): string =>
  `tests met their time limit of ${duration(limitMs)}, so Quorum tries again, ` +
  "with more time if this machine needs it";

export function timeLimitNotes({ metLimitMs, phase }: Run): readonly string[] {
  const isWorking = ["briefing", "units", "closing", "review"].includes(phase.kind);
  return isWorking && metLimitMs ? [`**Note:** Some ${timeLimitText(metLimitMs)}.`] : [];
}

function rolesNote({ started }: Run): readonly string[] {
  const keys = unmetRoles(started).map((key) => `\`roles.${key}\``);
  if (keys.length === 0 || started.parent) return [];
  const models = started.models.map(({ name }) => code(name, 100)).join(", ");
  return [`**Note:** Ignored ${keys.join(", ")}: this run's models are ${models}.`];
}
