// What a language provides to list the names that a library's users can reach.
import type { Path, Tree } from "../core/tree.ts";
import type { Harness, ProbeJob } from "./scripts.ts";

export interface ChangedFiles {
  readonly base: Tree;
  readonly head: Tree;
  readonly paths: readonly Path[];
}

/**
 * Starts the line of each module that loads. JSON follows: `module`, and `names` with one
 * `PublicName` each, owners before their members.
 */
export const namesMark = "@@quorum-names ";

export interface PublicName {
  /** As users import it. */
  readonly module: string;
  /** An export and its members, such as `["Cart", "add"]`; empty for the module itself. */
  readonly keys: readonly string[];
  /** The name in its definition, which may differ from the exported one. */
  readonly definedAs?: string | undefined;
}

/** The base's public modules that a change may concern. */
export interface PublicModules {
  /** Lists their names on one side. */
  job(tree: Tree): ProbeJob;
  /** Its scripts import these modules by the names that users write. */
  readonly harness: Harness;
  /** A call that gives `false` or `"undefined"`, or throws, where the name is gone. */
  callFor(name: PublicName): { readonly setup: string; readonly call: string };
  /**
   * A `declared` name is offered by the library. A `reachable` one can be imported and is named by
   * tests or documents, but may not be meant for users. All others are `private`.
   */
  standingOf(name: PublicName): "declared" | "reachable" | "private";
}

/** @returns null if the change concerns no library. */
export type PublicModuleFinder = (change: ChangedFiles) => PublicModules | null;
