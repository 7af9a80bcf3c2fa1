// The workflow file that runs Quorum as a GitHub Action, and the options that it is made from.
import { existsSync, readFileSync } from "node:fs";
import { z } from "zod";
import { githubVariables, readLabels } from "../../adapters/github/settings.ts";
import { checkLabel, defaultLabels, type Labels } from "../../adapters/github/webhook/payload.ts";
import {
  parseModelSettings,
  placeholderKeys,
  variables as modelVariables,
} from "../../adapters/models/settings.ts";
import {
  federationNames,
  federations,
  type Federation,
} from "../../adapters/models/token-exchange.ts";
import type { Config } from "../../core/config/settings.ts";
import { complaintsOn, splitList } from "../../core/config/variables.ts";
import { packageFile } from "../../core/package-files.ts";
import { boxMarker } from "../../core/decisions/run/boxes.ts";
import type { Environment } from "../../service/settings.ts";
import { git } from "../checkout/git.ts";
import { Misuse, textOf, type OptionValues } from "../verb.ts";
import { githubSite, parseRemote, remoteOf } from "./remote.ts";

export const workflowPath = ".github/workflows/quorum.yml";

/** The repository secrets that the workflow reads. */
export const secretNames = {
  modelKey: "OPENAI_API_KEY",
  appId: "QUORUM_APP_ID",
  privateKey: "QUORUM_PRIVATE_KEY",
} as const;

/** The inputs for a provider's IDs, each with the repository variable that the workflow reads. */
export const idVariablesOf = (provider: Federation) =>
  federations[provider].ids
    .map((id) => `${provider}-${id}`)
    .map((input) => ({ input, variable: input.replaceAll("-", "_").toUpperCase() }));

/** Every text must pass `isWritable`. */
export interface WorkflowOptions {
  /** The value of `uses:`, such as `octo/quorum@v0.1.0`. */
  readonly action: string;
  readonly labels?: Labels;
  /** Whether CI other than GitHub Actions reports on the repository's commits. */
  readonly hasOtherCi?: boolean;
  /** Whether Quorum acts as a GitHub App instead of with the workflow's token. */
  readonly usesApp?: boolean;
  /** The providers that take the workflow's OIDC token in place of a key. */
  readonly oidc?: readonly Federation[];
  /** More inputs of the action, such as `model`. */
  readonly inputs?: Readonly<Record<string, string>>;
  /** More variables, such as QUORUM_DAY_USD. */
  readonly env?: Readonly<Record<string, string>>;
}

/** False for text that no quoting protects: GitHub evaluates `${{` anywhere in the file. */
export const isWritable = (text: string): boolean =>
  !/\$\{\{|[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufeff\ufffe\uffff]/u.test(text);

/**
 * Without `queue: max`, GitHub cancels a waiting job when another arrives. No work would be lost,
 * but the pull request whose push started that job would show a cancelled check.
 */
export function renderWorkflow(options: WorkflowOptions): string {
  const { action, labels = defaultLabels, hasOtherCi = false, usesApp = false } = options;
  const ids = (options.oidc ?? []).flatMap(idVariablesOf);
  const inputs = [
    ...(ids.length === 0 ? [`model-key: ${secret(secretNames.modelKey)}`] : []),
    ...ids.map(({ input, variable }) => `${input}: \${{ vars.${variable} }}`),
    ...(usesApp ? appInputs : []),
    ...quotedPairs(options.inputs ?? {}),
  ];
  const env = quotedPairs({
    ...(labels.plan !== defaultLabels.plan && { QUORUM_LABEL: labels.plan }),
    ...(labels.auto !== defaultLabels.auto && { QUORUM_LABEL_AUTO: labels.auto }),
    ...options.env,
  });
  const lines = [
    "name: Quorum",
    "on:",
    ...indentLines(2, [...triggers, ...(hasOtherCi ? otherCiTriggers : [])]),
    "permissions:",
    ...indentLines(2, [journalPermission, ...(usesApp ? [] : otherPermissions)]),
    ...(ids.length > 0 ? ["  id-token: write # in place of the model's key"] : []),
    "jobs:",
    "  quorum:",
    "    runs-on: ubuntu-24.04",
    "    concurrency: { group: quorum, queue: max } # the journal has one writer",
    "    steps:",
    `      - uses: ${action}`,
    "        with:",
    ...indentLines(10, inputs),
    ...(env.length > 0 ? ["        env:", ...indentLines(10, env)] : []),
    "    # This only saves runner minutes. The job itself checks who may command it.",
    "    if: >-",
    ...indentLines(6, conditionLines(labels, hasOtherCi, usesApp)),
  ];
  return `${lines.join("\n")}\n`;
}

/**
 * With the workflow's token, GitHub holds the runs for the first three. So the approval that starts
 * CI also starts a job, however late it comes, and no runner waits for it.
 */
const pullTypes = "opened, reopened, synchronize, closed, labeled, ready_for_review, edited";

const triggers = [
  "issues: { types: [labeled, unlabeled, edited, closed, deleted, transferred] }",
  "issue_comment: { types: [created, edited] }",
  // These run the file of the pull request's merge commit. Agents cannot change that file, and
  // a fork's gets no secrets. A job refuses a checkout step that would take that commit.
  // `pull_request_target` would avoid this, but GitHub fails its runs in public repositories.
  `pull_request: { types: [${pullTypes}] }`,
  "pull_request_review: { types: [submitted, edited, dismissed] }",
  "pull_request_review_comment: { types: [edited] }",
  'workflow_run: { workflows: ["**"], types: [completed], branches: ["quorum/**", "*/quorum-*"] }',
  "repository_dispatch: { types: [quorum] }",
  'schedule: [{ cron: "23 */6 * * *" }]',
  "workflow_dispatch:",
];

/** These have no branch filter; `conditionLines` has it. */
const otherCiTriggers = ["check_suite: { types: [completed] }", "status:"];

const journalPermission = "contents: write # its branches and its journal";
const otherPermissions = [
  "issues: write",
  "pull-requests: write",
  "checks: write",
  "statuses: write",
  "actions: read # the logs of failed CI",
];

const isEvent = (name: string): string => `github.event_name == '${name}'`;
/** With `pulls.branchPrefix`, the word is not at the start. */
const isOwnPull = "contains(github.event.pull_request.head.ref, 'quorum')";
/** The jobs of forks get no secrets, and neither do those of Dependabot. */
const isNoFork = "github.event.pull_request.head.repo.id == github.event.repository.id";

/** The lines of a condition. Any of these starts a runner, whose job checks the event itself. */
function conditionLines(labels: Labels, hasOtherCi: boolean, usesApp: boolean): readonly string[] {
  const quote = (name: string) => `'${name.replaceAll("'", "''")}'`;
  const isLabel = (name: string) => `github.event.label.name == ${quote(name)}`;
  const carries = (name: string) => `contains(github.event.issue.labels.*.name, ${quote(name)})`;
  const hasLabel = [labels.plan, labels.auto].map(carries);
  return joinClauses("||", [
    ...["schedule", "workflow_dispatch", "repository_dispatch"].map(isEvent),
    // Quorum's own runs for a pull request are on its branch, and their end is no news.
    allOf(isEvent("workflow_run"), "github.event.workflow_run.name != 'Quorum'"),
    // Also for an issue without our labels that was closed: `/quorum run` needs none.
    allOf(
      isEvent("issues"),
      anyOf("!github.event.label", isLabel(labels.plan), isLabel(labels.auto)),
      anyOf("github.event.action != 'edited'", ...hasLabel),
    ),
    allOf(
      isEvent("issue_comment"),
      "github.event.sender.type != 'Bot'",
      // A command may be on any line. The last is for typos. All ignore letter case.
      anyOf(
        "contains(github.event.comment.body, '/quorum')",
        "startsWith(github.event.comment.body, '/q')",
        // Any comment on a run's issue or pull request may be meant for Quorum.
        allOf(
          "github.event.comment.author_association != 'NONE'",
          anyOf(...hasLabel, "contains(github.event.issue.body, '<!-- quorum:')"),
        ),
      ),
    ),
    allOf(
      isEvent("pull_request"),
      isNoFork,
      "github.event.sender.login != 'dependabot[bot]'",
      anyOf("github.event.action != 'labeled'", isLabel(checkLabel)),
      anyOf("github.event.action != 'edited'", "github.event.changes.base", mayBeTick),
      anyOf("github.event.action != 'closed'", isOwnPull),
      ...(usesApp ? [isNewsToApp] : []),
    ),
    allOf(
      "startsWith(github.event_name, 'pull_request_review')",
      isNoFork,
      isOwnPull,
      // A review bot writes a summary, and a mere reply in a thread has none.
      anyOf(
        "github.event.review.user.type != 'Bot'",
        allOf("github.event.action == 'submitted'", "github.event.review.body"),
      ),
      "github.event.comment.user.type != 'Bot'",
    ),
    ...(hasOtherCi ? otherCiConditions : []),
  ]);
}

/** One line, or the lines of a group in parentheses. */
type Clause = string | readonly string[];

/** Each clause begins a line with its operator, and the further lines of a group are indented. */
const joinClauses = (operator: string, clauses: readonly Clause[]): readonly string[] =>
  clauses.flatMap((clause, i) => {
    const [first = "", ...rest] = [clause].flat();
    return [i === 0 ? first : `${operator} ${first}`, ...rest];
  });

function group(operator: string, clauses: readonly Clause[]): Clause {
  const [first, ...rest] = joinClauses(operator, clauses);
  return `(${first}\n${indentLines(2, rest).join("\n")})`.split("\n");
}

const allOf = (...clauses: readonly Clause[]): Clause => group("&&", clauses);
const anyOf = (...clauses: readonly Clause[]): Clause => group("||", clauses);

const indentLines = (spaces: number, lines: readonly string[]): readonly string[] =>
  lines.map((line) => " ".repeat(spaces) + line);

/** The description is only searched here. It reaches no script. */
const mayBeTick = allOf(
  "github.event.changes.body",
  "github.event.sender.type != 'Bot'",
  isOwnPull,
  `contains(github.event.pull_request.body, '${boxMarker}')`,
);

/** An App's own pushes and pull requests are no news to the job that made them. */
const isNewsToApp = anyOf(
  "github.event.sender.type != 'Bot'",
  "github.event.action == 'closed'",
  `!${isOwnPull}`,
);

const otherCiConditions = [
  allOf(isEvent("check_suite"), "contains(github.event.check_suite.head_branch, 'quorum')"),
  allOf(
    isEvent("status"),
    "github.event.state != 'pending'",
    "contains(join(github.event.branches.*.name), 'quorum')",
  ),
];

const secret = (name: string): string => `\${{ secrets.${name} }}`;

const appInputs = [
  `app-id: ${secret(secretNames.appId)}`,
  `private-key: ${secret(secretNames.privateKey)}`,
];

/** A JSON string is a double-quoted YAML scalar. */
const quotedPairs = (values: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(values).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);

// The workflow's labels, inputs and variables, from flags, the environment and the settings.

/** Each flag replaces a variable. */
const flags = new Map([
  ["QUORUM_LABEL", "label"],
  ["QUORUM_LABEL_AUTO", "label-auto"],
  ["QUORUM_MODEL", "model"],
  ["OPENAI_BASE_URL", "base-url"],
]);

/** Prices and limits. The key is never written to a file. */
const carriedVariables = Object.keys(modelVariables).filter(
  (name) => name.startsWith("QUORUM_") && !flags.has(name),
);

/** Checks each value as the job will. Throws Misuse with one line for each mistake. */
export function readOptions(values: OptionValues, env: Environment, config: Config) {
  const flagOf = (name: string) => textOf(values, flags.get(name) ?? "");
  const given: Record<string, string> = {
    // A run may only use models that the workflow names.
    ...(config.models.length > 0 && { QUORUM_MODEL: config.models.join(",") }),
  };
  for (const name of [...flags.keys(), ...carriedVariables]) {
    const text = (flagOf(name) ?? env[name])?.trim();
    if (text) given[name] = text;
  }
  const { mistakes, complain } = complaintsOn(githubVariables);
  const labels = readLabels(given, complain);
  const models = parseModelSettings({ ...given, OPENAI_API_KEY: placeholderKeys(given) });
  const all = [
    ...Object.entries(given)
      .filter(([, text]) => !isWritable(text))
      .map(
        ([name]) => `${name} contains a control character or \${{, which a workflow cannot hold`,
      ),
    ...mistakes,
    ...(models.ok ? [] : models.error),
  ];
  if (all.length > 0) {
    const asTyped = (name: string) => (flagOf(name) === null ? name : `--${flags.get(name)}`);
    const lines = all.map((line) => line.replace(/^\w+/, asTyped));
    throw new Misuse(`${lines.join("\n")}\nNothing was written.`);
  }
  const { QUORUM_MODEL: model, OPENAI_BASE_URL: baseUrl } = given;
  return {
    labels,
    oidc: readFederations(textOf(values, "oidc")),
    inputs: { ...(model && { model }), ...(baseUrl && { "base-url": baseUrl }) },
    env: Object.fromEntries(
      Object.entries(given).filter(([name]) => carriedVariables.includes(name)),
    ),
  };
}

function readFederations(text: string | null): readonly Federation[] {
  if (text === null) return [];
  const given = splitList(text.toLowerCase());
  const known = federationNames.filter((name) => given.includes(name));
  if (known.length > 0 && known.length === given.length) return known;
  throw new Misuse("--oidc takes openai, anthropic, or both with a comma.\nNothing was written.");
}

// What a workflow's `uses:` calls Quorum. No address is guessed: it would get the user's secrets.

const manifestShape = z.object({
  version: z.string(),
  /** Only a published package has it. */
  repository: z.object({ url: z.string() }).optional().catch(undefined),
});

const readManifest = (file: string) => manifestShape.parse(JSON.parse(readFileSync(file, "utf8")));

export const releaseTag = `v${readManifest(packageFile("package.json")).version}`;

/** Stands in until Quorum has a public repository. No account on GitHub can have this name. */
export const unpublishedAction = `<owner>/quorum@${releaseTag}`;

export interface ActionName {
  readonly uses: string;
  /** False where nothing shows that `uses` names a release. */
  readonly isReleased: boolean;
}

/**
 * @param given the value of --action. Throws Misuse when it names no action.
 * @param own Quorum's own folder; a published package names its repository, and a clone its remote.
 */
export function nameAction(given: string | null, own: string): ActionName {
  if (given !== null) {
    if (!/^[\w-]+\/[\w.-]+(?:@\w[\w./-]*)?$/.test(given)) {
      throw new Misuse(
        `--action takes OWNER/REPOSITORY@TAG, such as octo-org/quorum@${releaseTag}.`,
      );
    }
    return { uses: given.includes("@") ? given : `${given}@${releaseTag}`, isReleased: true };
  }
  const file = `${own}/package.json`;
  const published = parseRemote((existsSync(file) && readManifest(file).repository?.url) || "");
  if (published?.site === githubSite) {
    return { uses: `${published.repository}@${releaseTag}`, isReleased: true };
  }
  // An installed copy may lie inside somebody else's repository.
  const remote = existsSync(`${own}/.git`) ? remoteOf(own) : null;
  if (remote?.site !== githubSite) return { uses: unpublishedAction, isReleased: false };
  const isReleased = git(own, "rev-parse", "--verify", `refs/tags/${releaseTag}`).ok;
  return { uses: `${remote.repository}@${releaseTag}`, isReleased };
}
