// `init`: writes the workflow that runs Quorum as a GitHub Action, or the files of coding agents,
// and says what remains to do.
import { realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { packageFile } from "../../core/package-files.ts";
import { visible } from "../../core/report/markdown.ts";
import { nextSteps } from "../init/next-steps.ts";
import { remoteOf } from "../init/remote.ts";
import {
  configIn,
  initRefusal,
  otherCiIn,
  readWorkflow,
  topOf,
  writeWorkflow,
} from "../init/repository.ts";
import {
  nameAction,
  readOptions,
  renderWorkflow,
  unpublishedAction,
  workflowPath,
} from "../init/workflow.ts";
import { callersFolder } from "../terminal.ts";
import { Misuse, textOf, type OptionValues, type Verb } from "../verb.ts";

const text = (value: string, help: string) => ({ type: "string", value, help }) as const;
const flag = (help: string) => ({ type: "boolean", help }) as const;

export const verb: Verb = {
  usage:
    "npm run quorum -- init --repo PATH\n" +
    "npm run quorum -- init --repo PATH --agent claude,codex\n\n" +
    "Prices and limits that are set as variables, such as QUORUM_DAY_USD, are written too.",
  options: {
    repo: text("PATH", "a folder in your repository; default: the current one"),
    agent: text("NAMES", "no workflow, but set up claude, codex, cursor or gemini; use commas"),
    "pre-commit": flag("no workflow, but add a pre-push hook to pre-commit's settings"),
    action: text("OWNER/REPO[@TAG]", "where Quorum is released; default: this checkout's origin"),
    label: text("NAME", "label whose runs wait for approval; default: QUORUM_LABEL or quorum"),
    "label-auto": text(
      "NAME",
      "label whose runs proceed; default: QUORUM_LABEL_AUTO or quorum:auto",
    ),
    model: text("NAMES", "models, separated by commas; default: QUORUM_MODEL"),
    "base-url": text("URL", "address of the model server; default: OPENAI_BASE_URL"),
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
    const [path, before, wanted] = [
      join(top, workflowPath),
      readWorkflow(top),
      renderWorkflow(options),
    ];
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
