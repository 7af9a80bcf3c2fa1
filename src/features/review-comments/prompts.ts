// What agents are told of reviewers' remarks, and the notes with which authors answer them.
import { clipped } from "../../core/text/clip.ts";

/** A review comment, a review's body or the text of `/quorum fix`, by a person who may write. */
export interface Remark {
  /** Names it in the marker of its reply. */
  readonly key: string;
  readonly by: string;
  readonly text: string;
  /** Present for a comment on a line or a file. */
  readonly thread?: {
    /** The id of the thread's first comment. */
    readonly id: number;
    readonly path: string;
    /** Where it is now; null for a whole file, or if the line has changed since. */
    readonly line: number | null;
    readonly hunk: string;
    /** What Quorum and people with write access said there before. */
    readonly earlier: readonly { readonly by: string; readonly text: string }[];
  };
  /** Present for a command: the issue or pull request on which it was given. */
  readonly commandOn?: number;
}

const noteMax = 600;

export const remarksRule =
  "Maintainers reviewed the change for this unit. Their review comments amend issue and unit: " +
  "what a comment asks of the code must hold, and a question alone asks for no change. " +
  "What they ask of tests concerns only those who write tests.";

export const revisionRule =
  "The change that they reviewed is already applied to the files that you see. Edit only what " +
  "the comments ask of your files; if that is nothing, write `ANSWER as it is`.";

export const notesForm =
  "First one line for each review comment, which its author will read: what you changed for it, " +
  "the answer to its question, or why you changed nothing. Claim only what your edits do.\n" +
  "COMMENT 1: Renamed `n` to `count`.\n" +
  "COMMENT 2: Left as it is: callers pass null here.";

/** @param isNumbered whether authors answer them. */
export const remarksText = (remarks: readonly Remark[], isNumbered: boolean): string =>
  remarks
    .map(({ by, text, thread }, i) => {
      const head = `${isNumbered ? `Comment ${i + 1}` : "Comment"}, by ${by}`;
      if (!thread) return `${head}, on the whole change:\n${text}`;
      const place = thread.line === null ? thread.path : `${thread.path} line ${thread.line}`;
      const earlier = thread.earlier.map((one) => `Earlier, ${one.by} wrote: ${one.text}`);
      return [`${head}, on ${place}:`, thread.hunk, ...earlier, `${by} writes: ${text}`].join("\n");
    })
    .join("\n\n");

/** The notes before an answer's first edit, by the key of their remark. */
export function readNotes(body: string, remarks: readonly Remark[]): Record<string, string> {
  const [prose = ""] = body.split(/^@@ /mu, 1);
  const lines = prose.matchAll(/^[-*` ]{0,4}COMMENT (\d{1,3})[*` ]{0,3}:[* ]*(\S.*)$/gimu);
  return Object.fromEntries(
    [...lines].flatMap(([, n, note = ""]) => {
      const remark = remarks[Number(n) - 1];
      return remark ? [[remark.key, clipped(note.trim(), noteMax)]] : [];
    }),
  );
}
