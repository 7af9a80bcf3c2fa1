// The shapes in which features add their words to a text. `src/features/tables/` lists them.
import type { Run } from "../run/state.ts";

/**
 * Reads the run, and returns paragraphs of Markdown or none. Text from people or models must pass
 * through `neutral`, `sentence` or `code` of markdown.ts, and a list through `fitLines`, because a
 * plan can have 300 units.
 * @param unit its index in the plan; absent if the text is about the whole run.
 */
export type Part = (run: Run, unit?: number) => readonly string[];

export const paragraphsOf = (parts: readonly Part[], run: Run, unit?: number): readonly string[] =>
  parts.flatMap((part) => part(run, unit));

/** The answer of the first row that has one. */
export function firstAnswer<Row, Answer>(rows: readonly Row[], ask: (row: Row) => Answer | null) {
  return rows.reduce<Answer | null>((answer, row) => answer ?? ask(row), null);
}

/** Something that only a person can do. */
export interface Ask {
  /** What happened, unescaped; absent when the headline already says it. */
  readonly because?: string;
  /** Our own markdown with the exact command. */
  readonly ask: string;
  /** The pull request on which CI is to be approved. */
  readonly heldPull?: number;
}

/** What a unit waits for. */
export interface Wait {
  readonly on: "units" | "agents" | "sandbox" | "GitHub" | "CI" | "person" | "nothing";
  /** Continues `u2 …`; may quote outside text, so it must be made neutral before it is shown. */
  readonly words: string;
  /** The same without commits and causes, for the status. */
  readonly briefly?: string;
  /** What a person can do, in our own markdown; null when nobody needs to do anything. */
  readonly ask: string | null;
  /** The pull request on which CI is to be approved. */
  readonly heldPull?: number;
}

/** A feature gets this from core, because one unit may wait for what another waits for. */
export type UnitWait = (run: Run, i: number) => Wait;

export const wait = (on: Wait["on"], words: string, ask: string | null = null): Wait => ({
  on,
  words,
  ask,
});
