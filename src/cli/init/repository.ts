// The repository that gets a workflow, and the steps that remain there after `init`. It is read
// from its working tree, because it may have no commit yet.
import { existsSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isLocal } from "../../adapters/http.ts";
import type { Config } from "../../core/config/config.ts";
import { readSettings, settingsPaths } from "../../core/config/file.ts";
import { otherSystems } from "../../core/gate/checks.ts";
import type { Entry } from "../../core/tree.ts";
import { git } from "../checkout/checkout.ts";
import { Refusal } from "../verb.ts";
import type { Remote } from "./remote.ts";
import {
  releaseTag,
  secretNames,
  unpublishedAction,
  workflowPath,
  type ActionName,
  type WorkflowOptions,
} from "./workflow.ts";

export const initRefusal = (message: string): Refusal =>
  new Refusal(`${message} Nothing was written.`);

/** The top of the working tree that contains `folder`. Throws Refusal. */
export function topOf(folder: string): string {
  if (!existsSync(folder)) throw initRefusal(`${folder} does not exist.`);
  const top = git(folder, "rev-parse", "--show-toplevel");
  if (top.ok) return top.value.replace(/\n$/, "");
  throw initRefusal(
    `${folder} is not in a git working tree (${top.error}). ` +
      "Run the command in a clone of your repository, or name one with --repo PATH.",
  );
}

/** Throws Refusal for settings with which every run would be refused. */
export function configIn(top: string): Config {
  const files = settingsPaths.flatMap((path): [string, Entry][] => {
    const stat = statOf(top, path);
    if (stat?.isSymbolicLink()) return [[path, { mode: "120000", content: "" }]];
    if (!stat?.isFile()) return [];
    return [[path, { mode: "100644", content: readFileSync(join(top, path)) }]];
  });
  const read = readSettings(new Map(files));
  if (read.ok) return read.value;
  const mistakes = read.error.mistakes.map((line) => `- ${line}\n`).join("");
  throw initRefusal(`${read.error.path} cannot be used:\n${mistakes}Correct it.`);
}

/** Names of the CI systems other than GitHub Actions that the files and settings show. */
export function otherCiIn(top: string, { checks }: Config): readonly string[] {
  const listed = git(top, "ls-files", "-z", "--cached", "--others", "--exclude-standard");
  const required = checks.required.flatMap(({ app }) =>
    app === "github-actions" ? [] : (app ?? []),
  );
  const found = otherSystems([], listed.ok ? listed.value.split("\0") : []);
  return [...new Set([...found, ...required])];
}

/** Null where there is none. Throws Refusal where a link or another kind of file is in its way. */
export function readWorkflow(top: string): string | null {
  for (const path of [".github", dirname(workflowPath), workflowPath]) {
    const stat = statOf(top, path);
    if (stat === undefined) return null;
    const [kind, fits] =
      path === workflowPath ? ["file", stat.isFile()] : ["folder", stat.isDirectory()];
    if (!fits) throw initRefusal(`${join(top, path)} is not a regular ${kind}. Move it away.`);
  }
  // Git may have converted the line endings.
  return readFileSync(join(top, workflowPath), "utf8").replaceAll("\r\n", "\n");
}

export function writeWorkflow(top: string, text: string): void {
  mkdirSync(join(top, dirname(workflowPath)), { recursive: true });
  writeFileSync(join(top, workflowPath), text);
}

const statOf = (top: string, path: string) =>
  existsSync(join(top, dirname(path), "/"))
    ? lstatSync(join(top, path), { throwIfNoEntry: false })
    : undefined;

interface WorkflowSetup {
  readonly options: Required<WorkflowOptions>;
  readonly name: ActionName;
  readonly remote: Remote | null;
  /** CI systems that were detected. */
  readonly otherCi: readonly string[];
}

/** What `init` tells the person to do next, with links into their repository on GitHub. */
export function nextSteps(setup: WorkflowSetup): string {
  const { options, remote } = setup;
  const { plan } = options.labels;
  const at = (path: string, menu: string): string =>
    `\n   ${remote ? `${remote.site}/${remote.repository}/${path}` : menu}`;
  const secrets = at("settings/secrets/actions/new", "Settings > Secrets and variables > Actions");
  const steps = [
    `Add your model's key as the repository secret ${secretNames.modelKey}:${secrets}`,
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
  const baseUrl = options.inputs["base-url"];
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
    baseUrl !== undefined &&
      isLocal(baseUrl) &&
      `GitHub's runners cannot reach ${baseUrl} on your machine.\n` +
        "Set `runs-on:` to a self-hosted runner, or choose another --base-url.",
    remote === null && "The repository has no remote on GitHub, so the steps have no links.",
  ].filter((note) => note !== false);
}
