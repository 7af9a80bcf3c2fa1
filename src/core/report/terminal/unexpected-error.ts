// Terminal messages for unexpected errors.
import { unreachable } from "../../kernel.ts";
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
  const { happened, next } = messageOf(cause, flat(command, 200));
  const kept = folder === null ? null : `Progress so far is saved in ${flat(folder)}.`;
  return [happened, kept, next].filter((line) => line !== null).join("\n");
}

function messageOf(cause: ErrorCause, command: string) {
  const said = flat(cause.said, 600).replace(/[.:]$/, "");
  const again = "then run the same command again.";
  switch (cause.kind) {
    case "disk full":
      return { happened: `The disk is full (${said}).`, next: `Free up space, ${again}` };
    case "not permitted":
      return {
        happened: `Permission denied (${said}).`,
        next: `Check the folder's owner and permissions, ${again}`,
      };
    case "no such path":
      return {
        happened: `A file or folder was not found (${said}).`,
        next: `Check that the given paths and TMPDIR exist, ${again}`,
      };
    case "program missing":
      return {
        happened: `A required program is missing (${said}).`,
        next: "`npm run quorum -- doctor` says what is missing and how to install it.",
      };
    case "outside error":
      return { happened: `${capitalize(said)}.`, next: null };
    case "bug":
      return {
        happened: `Unexpected error: ${said}. This is a bug in Quorum.`,
        next:
          "Please open an issue and include the output of:\n" +
          `  LOG_LEVEL=debug npm run quorum -- ${command}`,
      };
    default:
      return unreachable(cause.kind);
  }
}
