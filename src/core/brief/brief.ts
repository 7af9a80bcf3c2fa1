// What agents propose for an issue: a change in units, or a reason why no work starts.
import type { DesignNote } from "../../features/modules/model/design.ts";
import type { Unit } from "./plan.ts";
import type { Requirement } from "./requirement.ts";
import type { Unassigned } from "../../features/specification/model/section.ts";

export type Brief =
  | {
      readonly kind: "change";
      /** Empty where the requirements were given: in a child run, and for one unit's new brief. */
      readonly requirements: readonly Requirement[];
      readonly units: readonly Unit[];
      /** See `Plan.entry`. */
      readonly entry?: readonly string[];
      readonly design?: readonly DesignNote[];
      readonly unassigned?: readonly Unassigned[];
    }
  | NoChange
  | {
      readonly kind: "question";
      readonly question: Question;
      /** The text is no question, but says how the test command or the environment is wrong. */
      readonly blamesEnvironment?: true;
    };

/** `answer`: the issue asks for no change. `holds`: all that it asks for is true already. */
export interface NoChange {
  readonly kind: "answer" | "holds";
  /** Markdown by a model, for the author. */
  readonly reply: string;
}

/** The one question to a person that decides how the work goes on. */
export interface Question {
  readonly text: string;
  /** Answers that are chosen by their letters, A first; a person may answer in other words. */
  readonly options: readonly string[];
  /** The statements of a script that the call in `text` relies on; absent where it needs none. */
  readonly setup?: readonly string[];
  /** The id of the requirement whose contract is in question. */
  readonly contract?: string;
}

export const setupHeading = "The call relies on:";

/** `A` for 0 … `Z` for 25, then `A1`, `B1`, …: how briefs, versions and options are called. */
export const letterOf = (i: number): string =>
  String.fromCharCode(65 + (i % 26)) + (i < 26 ? "" : Math.floor(i / 26));

/** What a person's answer means: an option, or their own words. Null: a letter of no option. */
export function answerTo({ options }: Question, said: string): string | null {
  const letter = /^\(?([a-z])[.)]?$/iu.exec(said.trim())?.[1]?.toUpperCase();
  if (letter === undefined) return said.trim() || null;
  return options.find((_, i) => letterOf(i) === letter) ?? null;
}
