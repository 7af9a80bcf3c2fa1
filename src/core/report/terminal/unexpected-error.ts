// Terminal messages for unexpected errors.
import { flat } from "../markdown.ts";
import { capitalize } from "../numbers.ts";

export interface ErrorCause {
  readonly kind:
    "disk full" | "not permitted" | "no such path" | "program missing" | "outside error" | "bug";
  /** The error's own sentence, with the file's name in it where there is one. */
  readonly said: string;
}

interface Circumstances {
  /** What was typed behind `quorum`. */
  readonly command: string;
  /** Where the command kept its data; null when it wrote nothing. */
  readonly folder: string | null;
}

/** What happened, what is kept, and what to do: lines without stack or control characters. */
export function unexpectedErrorText(cause: ErrorCause, { command, folder }: Circumstances): string {
  const said = flat(cause.said, 600).replace(/[.:]$/, "");
  const [happened, next] = messagesOf(said, flat(command, 200))[cause.kind];
  const kept = folder === null ? null : `Progress so far is saved in ${flat(folder)}.`;
  return [happened, kept, next].filter((line) => line !== null).join("\n");
}

const again = "then run the same command again.";

const messagesOf = (
  said: string,
  command: string,
): Record<ErrorCause["kind"], readonly [happened: string, next: string | null]> => ({
  "disk full": [`The disk is full (${said}).`, `Free up space, ${again}`],
  "not permitted": [
    `Permission denied (${said}).`,
    `Check the folder's owner and permissions, ${again}`,
  ],
  "no such path": [
    `A file or folder was not found (${said}).`,
    `Check that the given paths and TMPDIR exist, ${again}`,
  ],
  "program missing": [
    `A required program is missing (${said}).`,
    "`npm run quorum -- doctor` says what is missing and how to install it.",
  ],
  "outside error": [`${capitalize(said)}.`, null],
  bug: [
    `Unexpected error: ${said}. This is a bug in Quorum.`,
    "Please open an issue and include the output of:\n" +
      `  LOG_LEVEL=debug npm run quorum -- ${command}`,
  ],
});
