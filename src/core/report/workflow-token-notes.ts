// What people read about the limits of a workflow's token: CI that waits for approval, and
// workflows that do not start.
import type { UnapprovedRun } from "../ci/ci-passed-or-failed.ts";
import type { Run } from "../run/state.ts";
import { pullsSetting, type TokenTerms } from "../run/workflow-token.ts";
import { listFirst } from "../text/clip.ts";
import { code, folded, neutral } from "./markdown.ts";

const workflowsMax = 3;

export const appInputs = "give Quorum a GitHub App's token (the inputs `app-id` and `private-key`)";

/** A link, if the address cannot end it early; otherwise the text alone. */
const link = (text: string, url: string | null): string =>
  url !== null && /^https?:\/\/[\w.:/-]{1,300}$/.test(url) ? `[${text}](${url})` : text;

/** Markdown that asks a person to approve the workflow runs of a pull request. */
export function approvalRequest(run: Run, pull: number | null, runs: readonly UnapprovedRun[]) {
  const root = run.started.workflowToken?.url;
  const place =
    pull === null ? "the pull request" : link(`#${pull}`, root ? `${root}/pull/${pull}` : null);
  const links = runs.map(({ name, url }) => link(neutral(name, 60), url));
  const names = listFirst(links, workflowsMax);
  const ask = `Open ${place} and select ${button} to start ${names}.`;
  return { ask, ...(pull !== null && { heldPull: pull }) };
}

const button = "**Approve workflows to run**";

const approvalHelp =
  "Without that button, select **Re-run all jobs**. If Quorum has not continued two minutes " +
  "after CI ends, comment `/quorum status`. GitHub requires the approval when a workflow's token " +
  `opens or updates a pull request. To have CI start by itself, ${appInputs}.`;

export const approvalFold = folded(
  "If CI does not start, and how to avoid this step",
  approvalHelp,
);

/** The same request on the pull request itself. */
export const approvalNotice = `To start CI, select ${button} below.\n\n${approvalFold}`;

/** The same in full, for the gate's check. */
export const approvalAsk = (...about: Parameters<typeof approvalRequest>): string =>
  `${approvalRequest(...about).ask} ${approvalHelp}`;

const settingLink = ({ url }: TokenTerms): string =>
  link(`**${pullsSetting}**`, `${url}/settings/actions`);

/** What to do if `cause` is GitHub's refusal to let Actions open a pull request; otherwise null. */
export function settingAsk({ started: { workflowToken } }: Run, cause: string): string | null {
  if (!workflowToken || !cause.includes(pullsSetting)) return null;
  return (
    `Turn on ${settingLink(workflowToken)}, then comment \`/quorum retry\`. If it is greyed out, ` +
    "the organization must allow it first. The work so far is kept."
  );
}

export const workflowList = (paths: readonly string[]): string =>
  listFirst(
    paths.map((path) => code(path, 80)),
    workflowsMax,
  );

/** A paragraph on the workflows that will not check the run's commits; none if all will. */
export function unstartedNote({ started: { workflowToken, parent } }: Run): readonly string[] {
  if (!workflowToken?.unstarted.length || parent) return [];
  return [
    `**Not run on this change:** ${workflowList(workflowToken.unstarted)}. A workflow's token ` +
      "starts no `push` workflow, and Quorum does not wait for one. " +
      `Add \`pull_request\` to its \`on:\`, or ${appInputs}.`,
  ];
}

/** Paragraphs for the status comment. */
export function tokenNotes(run: Run): readonly string[] {
  const { workflowToken: terms, parent, config } = run.started;
  if (!terms || parent || run.noChange) return [];
  const isEarly = run.phase.kind === "briefing" || run.phase.kind === "approval";
  const notes = [
    isEarly &&
      `Quorum will need ${settingLink(terms)}. GitHub does not show that setting to a workflow, ` +
        "so check that it is on.",
    config.merge.into === "base" &&
      "Merges with a workflow's token start no `push` workflows, such as deployments.",
  ];
  return [...unstartedNote(run), ...notes.filter((one) => typeof one === "string")];
}
