// An agent's edits so far: those that it wrote as text, and those that its commands made.
import { redrafted, withoutScratch } from "../../core/agent/draft.ts";
import { applyEdits } from "../../core/patch/apply.ts";
import { editsBetween } from "../../core/patch/between.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { readEdits } from "../../core/patch/format.ts";
import { withheldDiff } from "../../core/patch/withheld.ts";
import { withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import { edited } from "./suites.ts";

/** The state of a workspace. The sandbox's folder only keeps what is ignored beside it. */
export interface Draft {
  /** The tree that the agent first saw, which its edits apply to. */
  readonly first: Tree;
  tree(): Tree;
  edits(): readonly Edit[];
  /** The edits that make an answer: without scratch files. */
  solution(words: string): readonly Edit[];
  /** Continues with the edits of a conversation that was saved, or with none. */
  restore(edits: readonly Edit[]): void;
  /** Takes over what a command changed. @returns why each of the other changes is undone. */
  adopt(changes: readonly Change[]): readonly string[];
  /** @returns why each edit that was not applied could not be. */
  apply(edits: readonly Edit[]): readonly string[];
  /** The same for edits in the text form. @returns the problem, if there is one. */
  applyText(text: string): string | null;
  /** The diff of its latest edits of workflow files, which are never applied. */
  withheld(): string | null;
  /** Counts what its tools did to it, so that an answer can tell whether anything is new. */
  toolUses(): number;
}

/** @param forbidden why the agent may not write a path; null where it may. */
export function openDraft(
  first: Tree,
  forbidden: (path: Path) => string | null = () => null,
): Draft {
  let edits: readonly Edit[] = [];
  let withheld: string | null = null;
  let toolUses = 0;
  const tree = () => edited(first, edits);
  const apply: Draft["apply"] = (fresh) => {
    withheld = withheldDiff(first, fresh) ?? withheld;
    const draft = redrafted(first, edits, fresh, forbidden);
    edits = draft.edits;
    return draft.errors;
  };
  return {
    first,
    tree,
    apply,
    edits: () => edits,
    withheld: () => withheld,
    toolUses: () => toolUses,
    solution: (words) => (toolUses === 0 ? edits : withoutScratch(edits, words)),
    restore(saved) {
      edits = saved;
      if (saved.length > 0) toolUses += 1;
    },
    adopt(changes) {
      const refused = changes.filter(({ path }) => forbidden(path) !== null);
      if (refused.length > 0)
        withheld =
          withheldDiff(first, editsBetween(first, withChanges(first, refused))) ?? withheld;
      const allowed = changes.filter((one) => !refused.includes(one));
      const next = editsBetween(first, withChanges(tree(), allowed));
      const applied = applyEdits(first, next);
      if (!applied.ok) return [`all changes of this command. ${applied.error}`];
      if (allowed.length > 0) [edits, toolUses] = [next, toolUses + 1];
      return refused.flatMap(({ path }) => forbidden(path) ?? []);
    },
    applyText(text) {
      const read = readEdits(text, tree());
      if (!read.ok) return read.error;
      if (read.value.length === 0) return 'There is no edit. Each starts with a line "@@ path".';
      toolUses += 1;
      const errors = apply(read.value);
      return errors.length === 0 ? null : unappliedText(errors, errors.length < read.value.length);
    },
  };
}

export const unappliedText = (errors: readonly string[], areOthersApplied: boolean): string =>
  [
    "Edits that could not be applied:",
    ...errors.slice(0, 6),
    areOthersApplied ? "All others are applied." : "No edit is applied.",
  ].join("\n");
