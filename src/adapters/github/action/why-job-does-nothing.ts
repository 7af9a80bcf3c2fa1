// What a job that does no work says on the issue, where the person who asked for it is looking.
import { quoteWord } from "../../../core/command/replies.ts";
import type { Clock } from "../../../engine/ports.ts";
import { atLeast } from "../api/user-access.ts";
import { addressesQuorum } from "../trigger/message.ts";
import { readStoredJournal, stateFile } from "./journal-files.ts";
import type { ConnectedJob } from "./workflow-or-app-token.ts";

/**
 * Where the App has taken over, the first label or command in the repository is told so.
 * Throws OutsideError.
 * @returns the notice; null where the App has not taken over.
 */
export async function yieldToApp(github: ConnectedJob, clock: Clock): Promise<string | null> {
  const { ref, repository } = github.parts;
  const { snapshot, state } = await readStoredJournal(ref, repository);
  if (!state?.app) return null;
  const words = appWorksText(state.app.login);
  const issue = state.app.told ? null : await findAskingIssue(github);
  if (issue === null) return words;
  // Recorded first: of two jobs at once, only one comments.
  const changed = new Map([stateFile({ ...state, app: { ...state.app, told: true } })]);
  const recorded = await ref.write({ parent: snapshot, changed, at: clock.now() });
  if (recorded.ok) await github.unfenced().repository.comment(issue, noticeMarker("app"), words);
  return words;
}

/** Tells a person with write access why nothing happens. Throws OutsideError. */
export async function explainSetup(
  github: ConnectedJob,
  problems: readonly string[],
): Promise<void> {
  const issue = await findAskingIssue(github);
  if (issue === null) return;
  const words = [
    "A job of the Quorum workflow could not start. It spent nothing.",
    problems.map((problem) => `- ${problem}`).join("\n"),
    "Fix this, then re-run the job or comment `/quorum status`. Labels and commands are kept.",
  ];
  await github.unfenced().repository.comment(issue, noticeMarker("setup"), words.join("\n\n"));
}

/** Not `quorum:`, which would mark the request as answered. */
const noticeMarker = (name: string): string => `<!-- quorum-workflow:${name} -->`;

/** The issue on which a person with write access set this job off with a label or command. */
async function findAskingIssue({ outcome, unfenced }: ConnectedJob): Promise<number | null> {
  if (outcome.kind !== "trigger" && outcome.kind !== "comment") return null;
  if (outcome.kind === "comment" && !addressesQuorum(outcome)) return null;
  const level = await unfenced().permission(outcome.place.repository, outcome.sender);
  return atLeast(level, "write") ? outcome.issue.number : null;
}

const appWorksText = (login: string): string =>
  `The GitHub App ${quoteWord(login)} works on this repository, so the Quorum workflow does ` +
  "nothing. You can delete the workflow file. To use the workflow instead, let the open runs " +
  "finish, uninstall the App, then run `git push origin :refs/quorum/journal`.";
