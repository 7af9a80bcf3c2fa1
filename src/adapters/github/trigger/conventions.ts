// What a run takes from the latest commits, and the accounts that its own commits name.
import type { Config } from "../../../core/config/config.ts";
import { historyMax, type Conventions } from "../../../features/conventions/model/conventions.ts";
import { conventionsIn, noreply } from "../../../features/conventions/model/find.ts";
import type { Sha } from "../../../core/kernel.ts";
import type { Actor, Started } from "../../../core/run/started.ts";
import type { Tree } from "../../../core/tree.ts";
import type { Repository } from "../../../engine/ports.ts";

/**
 * Throws OutsideError when it has to be tried again.
 * @param requester null in a local run, where nobody has an account.
 */
export async function readHistoryTerms(
  repository: Repository,
  { head, tree, config }: { readonly head: Sha; readonly tree: Tree; readonly config: Config },
  requester: Actor | null,
): Promise<Required<Pick<Started, "conventions" | "risk">>> {
  const history = (await repository.history?.(head)) ?? [];
  const { found, needsSignOff } = conventionsIn(tree, history, config.conventions);
  const signOff = needsSignOff ? await repository.author?.() : undefined;
  const isNamed = requester !== null && config.conventions?.coAuthor !== false;
  const conventions: Conventions = {
    ...found,
    ...(isNamed && { coAuthor: noreply(requester, repository.url) }),
    ...(signOff && { signOff }),
    ...(requester === null && { local: true }),
  };
  // A history that ends within this one page is too short to be worth mining.
  if (history.length === 0 || history.length >= historyMax) return { conventions, risk: "due" };
  const cause = (await repository.past?.isShallow()) ? "shallow" : "short";
  return { conventions, risk: { kind: "none", cause } };
}
