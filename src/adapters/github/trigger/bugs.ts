// A bug in handling what a maintainer did on an issue or pull request may hide a request. Its runs
// are then halted, which holds their gates and tells people.
import { quoteWord } from "../../../core/command/replies.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { bugText } from "../../../engine/loop/failures.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { atLeast } from "../api/user-access.ts";
import type { TriggerContext } from "./start.ts";

export interface Deed {
  readonly repository: RepositoryRef;
  /** Of the issue or pull request. */
  readonly number: number;
  readonly sender: { readonly id: number; readonly login: string };
}

/**
 * Throws what `handle` throws, so that it is tried again.
 * @param deed null for what no person did on an issue or pull request.
 */
export async function haltingOnBug<T>(
  context: TriggerContext,
  deed: Deed | null,
  handle: () => Promise<T>,
): Promise<T> {
  try {
    return await handle();
  } catch (error) {
    if (error instanceof OutsideError || deed === null) throw error;
    const { repository, number, sender } = deed;
    // Anybody may comment on a public repository, and must not be able to halt a run that way.
    if (atLeast(await context.permission(repository, sender), "write")) {
      const step = `Handling what ${quoteWord(sender.login)} did on #${number}`;
      const because = `${bugText(step, error)}. It may have had no effect, and need to be repeated`;
      await context.runs.halt(repository.id, number, because);
    }
    throw error;
  }
}
