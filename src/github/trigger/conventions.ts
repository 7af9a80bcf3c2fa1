// The conventions that a run starts with, and the accounts that its commits name.
import type { Config } from "../../core/config/config.ts";
import type { Conventions } from "../../core/convention/conventions.ts";
import { conventionsIn, noreply } from "../../core/convention/find.ts";
import type { Sha } from "../../core/kernel.ts";
import type { Actor } from "../../core/run/started.ts";
import type { Tree } from "../../core/tree.ts";
import type { Repository } from "../../engine/ports.ts";

/**
 * Throws OutsideError when it has to be tried again.
 * @param requester null in a local run, where nobody has an account.
 */
export async function readConventions(
  repository: Repository,
  { head, tree, config }: { readonly head: Sha; readonly tree: Tree; readonly config: Config },
  requester: Actor | null,
): Promise<Conventions> {
  const history = (await repository.history?.(head)) ?? [];
  const { found, needsSignOff } = conventionsIn(tree, history, config.conventions);
  const signOff = needsSignOff ? await repository.author?.() : undefined;
  const isNamed = requester !== null && config.conventions?.coAuthor !== false;
  return {
    ...found,
    ...(isNamed && { coAuthor: noreply(requester, repository.url) }),
    ...(signOff && { signOff }),
    ...(requester === null && { local: true }),
  };
}
