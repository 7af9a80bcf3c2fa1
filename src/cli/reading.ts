// The parsers and indexes of a local run, which can read the base while its tests are running.
import { machineTurns } from "../adapters/clock.ts";
import type { Tree } from "../core/tree.ts";
import { openIndexes } from "../engine/tree/indexes.ts";
import { openSyntax } from "../adapters/syntax/open.ts";

export type Reading = Awaited<ReturnType<typeof openReading>>;

/** @param ended aborted when the command is over, so that reading does not delay its exit. */
export async function openReading(ended?: AbortSignal) {
  const [syntax, turns] = [await openSyntax(), machineTurns()];
  const pass = (): Promise<void> => turns.pass().then(() => ended?.throwIfAborted());
  return { syntax, turns, indexes: openIndexes(syntax, { ...turns, pass }) };
}

/** Starts reading once, in the background. After a failure the run reads the tree itself. */
export function readAhead(ended: AbortSignal) {
  let reading: Promise<Reading> | undefined;
  const open = (): Promise<Reading> => (reading ??= openReading(ended));
  const start = (tree: Tree): void =>
    void open()
      .then(({ indexes }) => indexes.of(tree))
      .catch(() => undefined);
  return { open, start };
}
