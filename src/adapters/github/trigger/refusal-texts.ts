// What Quorum says when a label or command starts no run, and what the person can do.
import { specificationHint } from "../../../core/brief/issue.ts";
import { quoteWord } from "../../../core/command/replies.ts";
import type { InvalidSettings } from "../../../core/config/file.ts";
import { mistakeList } from "../../../core/report/settings.ts";
import { shortName, type RunId } from "../../../core/run/names.ts";
import { withIssueLinks } from "../../../features/backlog/report.ts";

const again = "then add the label again or comment `/quorum run`.";

export const notAllowed = (login: string): string =>
  `${quoteWord(login)} may not start a run: ` +
  "it needs write access to this repository. Nothing was " +
  "started. Somebody with write access can comment `/quorum run`.";

export const noRoom = (): string =>
  "No run was started: the server that Quorum runs on is low on storage. Runs that have started " +
  "continue. Ask the person who operates Quorum to free up space, then comment `/quorum run`.";

export const closedIssue = (): string =>
  `This issue is closed, so no run was started. Reopen it, ${again}`;

export const editedIssue = (): string =>
  "This issue was edited after the run was requested and before Quorum read it, so no run was " +
  `started. Check its text, ${again}`;

export const longIssue = (bytes: number, bytesMax: number): string =>
  `This issue's text has ${bytes} bytes; Quorum reads at most ${bytesMax}, never a part of it. ` +
  `No run was started. ${specificationHint} ` +
  `Or shorten it or split it into several issues, ${again}`;

export const wordyIssue = (refusal: string): string =>
  `No run was started. ${refusal} Or shorten it or split it into several issues, ${again}`;

export const alreadyRunning = (id: RunId): string =>
  `Run ${quoteWord(shortName(id))} is already working ` +
  "on this issue, so no second one was started. " +
  "`/quorum status` shows its progress; after `/quorum stop` a new one can be started.";

export const noBranch = (branch: string): string =>
  `The branch ${quoteWord(branch)} does not exist or has no commit yet, so no run was started. ` +
  `Push a first commit to it, ${again}`;

export const malformedConfig = ({ path, mistakes }: InvalidSettings): string =>
  [
    `${quoteWord(path)} on the default branch has mistakes; no run was started:`,
    "",
    mistakeList(mistakes),
    "",
    `Correct them on the default branch, ${again}`,
  ].join("\n");

export const unreadable = (because: string): string => `${because}\n\nNo run was started.`;

export const missedLabel = (label: string): string =>
  `The webhook for the label ${quoteWord(label)} did not reach Quorum, and the issue has ` +
  "changed since, so Quorum does not know which text was meant. No run was started: add the " +
  "label again or comment `/quorum run`.";

export const byRules = (refusal: string): string => `No run was started. ${refusal}, ${again}`;

export const unfitBacklog = (because: string): string =>
  `No run was started for this issue, because ${withIssueLinks(because)}. When that is ` +
  "settled, add the label again or comment `/quorum run`.";
