// The names that a base branch may have, in the settings and in an issue.
import type { Brand } from "../kernel.ts";

type BaseBranch = Brand<string, "BaseBranch">;

const allowed = /^[\p{L}\p{N}_][\p{L}\p{N}_.+@/-]{0,199}$/u;
/** Source: git-check-ref-format(1). */
const refused = /\.\.|\/[/.]|[/.]$|\.lock(?:\/|$)|^(?:refs\/|HEAD$)/u;

/** Null for Quorum's own branches, and for names that are unsafe in a URL or a command. */
export function parseBaseBranch(text: string): BaseBranch | null {
  const isValid = allowed.test(text) && !refused.test(text) && !/^quorum\//iu.test(text);
  return isValid ? (text as BaseBranch) : null;
}
