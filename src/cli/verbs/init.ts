// `init`: writes the workflow that runs Quorum as a GitHub Action, or the files of coding agents,
// and says what remains to do.
import { realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { isLocal } from "../../adapters/http.ts";
import { splitAddresses } from "../../adapters/models/routes.ts";
import { federations } from "../../adapters/models/token-exchange.ts";
import { splitList } from "../../core/config/variables.ts";
import { packageFile } from "../../core/package-files.ts";
import { visible } from "../../core/report/markdown.ts";
import { remoteOf, type Remote } from "../init/remote.ts";
import {
  configIn,
  initRefusal,
  otherCiIn,
  readWorkflow,
  topOf,
  writeWorkflow,
} from "../init/repository.ts";
import {
  idVariablesOf,
  nameAction,
  readOptions,
  releaseTag,
  renderWorkflow,
  secretNames,
  unpublishedAction,
  workflowPath,
  type ActionName,
  type WorkflowOptions,
} from "../init/workflow.ts";
import { callersFolder } from "../terminal.ts";
import { flag, Misuse, option, textOf, type OptionValues, type Verb } from "../verb.ts";

export const verb: Verb = {
  usage:
    "npm run quorum -- init --repo PATH\n" +
    "npm run quorum -- init --repo PATH --agent claude,codex\n\n" +
    "Prices and limits that are set as variables, such as QUORUM_DAY_USD, are written too.",
  options: {
    repo: option("PATH", "a folder in your repository; default: the current one"),
    agent: option("NAMES", "no workflow, but set up claude, codex, cursor or gemini; use commas"),
    "pre-commit": flag("no workflow, but add a pre-push hook to pre-commit's settings"),
    action: option("OWNER/REPO[@TAG]", "where Quorum is released; default: this checkout's origin"),
    label: option("NAME", "label whose runs wait for approval; default: QUORUM_LABEL or quorum"),
    "label-auto": option(
      "NAME",
      "label whose runs proceed; default: QUORUM_LABEL_AUTO or quorum:auto",
    ),
    model: option("NAMES", "models, separated by commas; default: QUORUM_MODEL"),
    "base-url": option("URL", "address of the model server; default: OPENAI_BASE_URL"),
    oidc: option("NAMES", "store no key: openai or anthropic trusts the workflow; use commas"),
    app: flag("act as a GitHub App, so that CI starts without approval"),
    "other-ci": flag("also start on results from CI other than GitHub Actions; default: detected"),
    force: flag("replace a workflow that has other content"),
  },
  async run(values) {
    const own = realpathSync(dirname(packageFile("package.json")));
    const repo = textOf(values, "repo");
    const top = topOf(resolve(callersFolder(), repo ?? "."));
    if (repo === null && top === own) {
      throw initRefusal("This is Quorum's own checkout. Name your repository with --repo PATH.");
    }
    if (values["agent"] || values["pre-commit"]) return await initHosts(top, values);
    const config = configIn(top);
    const otherCi = otherCiIn(top, config);
    const name = nameAction(textOf(values, "action"), own);
    const options = {
      ...readOptions(values, process.env, config),
      action: name.uses,
      usesApp: values["app"] === true,
      hasOtherCi: values["other-ci"] === true || otherCi.length > 0,
    };
    const path = join(top, workflowPath);
    const before = readWorkflow(top);
    const wanted = renderWorkflow(options);
    const isUntouched = before?.replace(unpublishedAction, name.uses) === wanted;
    if (before !== null && !isUntouched && !values["force"]) {
      throw initRefusal(`${path} exists with other content. To replace it, add --force.`);
    }
    if (before !== wanted) writeWorkflow(top, wanted);
    const done = before === wanted ? `${path} is up to date.` : `Wrote ${path}.`;
    console.log(
      visible(`${done}\n\n${nextSteps({ options, name, otherCi, remote: remoteOf(top) })}`),
    );
    return 0;
  },
};

async function initHosts(top: string, values: OptionValues): Promise<number> {
  const other = Object.keys(values).find((name) => !["repo", "agent", "pre-commit"].includes(name));
  if (other !== undefined) {
    throw new Misuse(`--${other} is for the workflow. Run \`init\` once more for that.`);
  }
  const { setUpHosts } = await import("../agents/set-up.ts");
  console.log(visible(setUpHosts(top, textOf(values, "agent"), values["pre-commit"] === true)));
  return 0;
}

interface WorkflowSetup {
  readonly options: Required<WorkflowOptions>;
  readonly name: ActionName;
  readonly remote: Remote | null;
  /** CI systems that were detected. */
  readonly otherCi: readonly string[];
}

const countModels = ({ inputs }: WorkflowSetup["options"]): number =>
  splitList(inputs["model"]).length;

const idLines = ({ oidc }: WorkflowSetup["options"]): string =>
  oidc
    .flatMap(idVariablesOf)
    .map(({ variable }) => `\n   ${variable}`)
    .join("");

/** What `init` tells the person to do next, with links into their repository on GitHub. */
function nextSteps(setup: WorkflowSetup): string {
  const { options, remote } = setup;
  const { plan } = options.labels;
  const at = (path: string, byHand: string): string =>
    `\n   ${remote ? `${remote.site}/${remote.repository}/${path}` : byHand}`;
  const repository = remote?.repository ?? "OWNER/REPOSITORY";
  const menu = "Settings > Secrets and variables > Actions";
  const secrets = at("settings/secrets/actions/new", menu);
  const variables = at("settings/variables/actions/new", menu);
  const keys =
    countModels(options) > 1 ? "one key per model, separated by commas," : "your model's key";
  const steps = [
    options.oidc.length > 0
      ? `Add the IDs of that setup as repository variables:${variables}${idLines(options)}`
      : `Add ${keys} as the repository secret ${secretNames.modelKey}:${secrets}`,
    options.usesApp
      ? `Install your GitHub App on the repository. Add its ID as the secret ${secretNames.appId}` +
        `\n   and its private key as ${secretNames.privateKey}. The App needs no webhook.`
      : 'Select "Allow GitHub Actions to create and approve pull requests":' +
        at("settings/actions", "Settings > Actions > General > Workflow permissions"),
  ];
  return [
    ...setupNotes(setup),
    ...options.oidc.map(
      (provider) =>
        `At ${federations[provider].title}, set up workload identity federation for GitHub ` +
        `Actions.\nTrust only these claims:\n   aud: ${federations[provider].audience}\n` +
        `   repository_id: the number from \`gh api repos/${repository} --jq .id\`\n` +
        "   workflow: Quorum",
    ),
    "Two steps remain on GitHub:",
    steps.map((step, i) => `${i + 1}. ${step}`).join("\n"),
    `Then commit ${workflowPath}, push it to the default branch, and add the label\n` +
      `"${plan}" to an issue. Create the label first if it does not exist:` +
      at("labels", "Issues > Labels"),
  ].join("\n\n");
}

function setupNotes({ options, name, remote, otherCi }: WorkflowSetup): readonly string[] {
  const localUrl = splitAddresses(options.inputs["base-url"] ?? "", countModels(options)).find(
    isLocal,
  );
  return [
    name.uses === unpublishedAction &&
      "The workflow cannot run yet: Quorum has no public repository, so `uses:` names none.\n" +
        "Publish a copy under your account (see Releasing in Quorum's CONTRIBUTING.md), and run\n" +
        "this command again with --action OWNER/quorum.",
    name.uses !== unpublishedAction &&
      !name.isReleased &&
      `The workflow uses ${name.uses}, from the origin of this copy of Quorum.\n` +
        `This copy has no tag ${releaseTag}. Fetch its tags, or make the release\n` +
        "(see Releasing in Quorum's CONTRIBUTING.md).",
    otherCi.length > 0 && `Results from ${otherCi.join(" and ")} also start the workflow.`,
    localUrl !== undefined &&
      `GitHub's runners cannot reach ${localUrl} on your machine.\n` +
        "Set `runs-on:` to a self-hosted runner, or choose another --base-url.",
    remote === null && "The repository has no remote on GitHub, so the steps have no links.",
  ].filter((note) => note !== false);
}
