// What `init` tells the person to do next, with links into their repository on GitHub.
import { isLocal } from "../../adapters/http.ts";
import { splitAddresses } from "../../adapters/models/routes.ts";
import { splitList } from "../../core/config/variables.ts";
import type { Remote } from "./remote.ts";
import {
  releaseTag,
  secretNames,
  unpublishedAction,
  workflowPath,
  type ActionName,
  type WorkflowOptions,
} from "./workflow.ts";

interface WorkflowSetup {
  readonly options: Required<WorkflowOptions>;
  readonly name: ActionName;
  readonly remote: Remote | null;
  /** CI systems that were detected. */
  readonly otherCi: readonly string[];
}

const countModels = ({ inputs }: WorkflowSetup["options"]): number =>
  splitList(inputs["model"]).length;

/** What `init` tells the person to do next, with links into their repository on GitHub. */
export function nextSteps(setup: WorkflowSetup): string {
  const { options, remote } = setup;
  const { plan } = options.labels;
  const at = (path: string, menu: string): string =>
    `\n   ${remote ? `${remote.site}/${remote.repository}/${path}` : menu}`;
  const secrets = at("settings/secrets/actions/new", "Settings > Secrets and variables > Actions");
  const keys =
    countModels(options) > 1 ? "one key per model, separated by commas," : "your model's key";
  const steps = [
    `Add ${keys} as the repository secret ${secretNames.modelKey}:${secrets}`,
    options.usesApp
      ? `Install your GitHub App on the repository. Add its ID as the secret ${secretNames.appId}` +
        `\n   and its private key as ${secretNames.privateKey}. The App needs no webhook.`
      : 'Select "Allow GitHub Actions to create and approve pull requests":' +
        at("settings/actions", "Settings > Actions > General > Workflow permissions"),
  ];
  return [
    ...setupNotes(setup),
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
