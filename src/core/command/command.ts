// What a command is: its syntax, required permission, help text and effect.
import type { CommandEvent, Sent } from "../run/event.ts";

/** What somebody may do in a repository, ascending. */
export type Level = "none" | "read" | "triage" | "write" | "admin";

/** What a command does, once its sender is authorized. */
export type Effect =
  | { readonly kind: "tell"; readonly event: CommandEvent }
  /** `isConfirmed`: also if the issue has an open pull request. */
  | { readonly kind: "start"; readonly mode: "plan" | "auto"; readonly isConfirmed?: true }
  | { readonly kind: "check" }
  /** `nth` counts the findings of a check from 1; null for all that need a fix. */
  | { readonly kind: "fixFindings"; readonly nth: number | null }
  | { readonly kind: "ping" }
  | { readonly kind: "config" }
  | { readonly kind: "report"; readonly about: "status" | "why" }
  | { readonly kind: "help"; readonly verb: string | null };

/** The arguments are invalid; `problem` says what is wrong with them. */
export interface Misused {
  readonly kind: "misused";
  readonly problem: string;
  /** What to do, where the sender probably wants something that the command is not for. */
  readonly instead?: string;
}

export interface Command {
  readonly verb: string;
  /** How it is written, arguments included: `reject [reason]`. */
  readonly usage: string;
  readonly needs: Level;
  /** One sentence for `/quorum help` and the manual. */
  readonly help: string;
  /** Its arguments go on to the next command or the end of the comment, uncut. */
  readonly multiline?: true;
  /** @param args the text after the verb, trimmed; at most 500 characters unless multiline. */
  effect(args: string, sent: Sent): Effect | Misused;
}
