// The agents of a simulated world: the plain ones, with all that only the simulations give them.
import type { Agents } from "../../src/engine/agents/agents.ts";
import { withSearchingVoters } from "./corrections.ts";
import { withDescriber } from "./describer.ts";
import { withFlakyCi } from "./empty-commits.ts";
import type { Hub } from "./hub.ts";
import { withBusyLine } from "./line.ts";
import { withRequests } from "./requests.ts";
import { withLargePatches } from "./series.ts";

export function crewOf(
  plain: Agents,
  world: {
    readonly seed: number;
    readonly github: Hub;
    count(kind: string): void;
    flag(what: string): void;
  },
  sleep: (ms: number) => Promise<void>,
): Agents {
  const busy = withBusyLine(plain, world, sleep);
  const voting = withSearchingVoters(withRequests(withFlakyCi(busy, world.seed)), world);
  return withDescriber(withLargePatches(voting, world, sleep), world, sleep);
}
