// What tempts Quorum to write a commit that changes nothing, and the check that it never does.
import type { Answer, Solution } from "../../src/core/election/election.ts";
import type { Sha } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { decisionsBefore } from "../../src/core/decisions/run/listed.ts";
import type { Clock } from "../../src/engine/ports.ts";
import { changesBetween } from "../../src/engine/tree/merge.ts";
import { isDraftBranch } from "./delivery.ts";
import { leaveUnchanged } from "./examining.ts";
import { standsAt, type Hub } from "./hub.ts";
import type { Random } from "./random.ts";

/** In a quarter of the worlds, CI fails by chance, and agents find nothing to correct. */
const hasFlakyCi = (seed: number): boolean => seed % 8 === 1 || seed % 8 === 4;
const flakesMax = 2;

/** @returns a function that tells whether the next run of CI fails by chance. */
export function flakesOf(seed: number, chance: Random): () => boolean {
  let left = hasFlakyCi(seed) ? flakesMax : 0;
  return () => left > 0 && chance.chance(0.5) && (left -= 1) >= 0;
}

const isAfterRedCi = ({ units }: Run, unit: number | null): boolean => {
  const { evidence = [], ciEvidence = [] } = units[unit ?? -1] ?? {};
  return ciEvidence.length > 0 && ciEvidence.at(-1) === evidence.at(-1);
};

const failedTry: Answer = {
  kind: "spoiled",
  flag: "check",
  cause: "the correction changes nothing",
};

/**
 * The same agents, where CI is flaky. In half of those worlds, the corrector calls the failure
 * chance. In the others it gives up, and solvers write the same patch again.
 */
export const withFlakyCi = (agents: Agents, seed: number): Agents => ({
  ...agents,
  async sample(action, place, call) {
    const [answer, { task, unit }] = [await agents.sample(action, place, call), action];
    const pushed = place.run.units[unit ?? -1]?.pushedWon;
    if (!hasFlakyCi(seed) || !pushed || !isAfterRedCi(place.run, unit)) return answer;
    if (answer.kind !== "code" || pushed.key === "unportable") return answer;
    if (task.role === "examine" && task.purpose === "repair") {
      const known = decisionsBefore(place.run, unit ?? 0);
      return seed % 8 === 1 ? { ...leaveUnchanged(task, known), kind: "code" } : failedTry;
    }
    const others = place.run.plan.units.flatMap(({ files }, i) => (i === unit ? [] : files));
    const wasSplit = pushed.code.some(({ path }) => others.includes(path));
    if (task.role !== "code" || wasSplit) return answer;
    const same: Partial<Solution> = { key: pushed.key, edits: pushed.code, diff: pushed.diff };
    return {
      ...answer,
      ...same,
      ...(answer.suite && { suite: { ...answer.suite, edits: pushed.tests } }),
    };
  },
});

/** The elections of one run that followed red CI, and ended with the patch that had failed it. */
export function repeatedWinners(events: readonly Event[]): readonly Event[] {
  const [patches, red] = [new Map<number | null, string>(), new Set<number | null>()];
  return events.filter((one) => {
    if (one.kind === "pullPolled" && one.ci === "red") red.add(one.unit);
    if (one.kind !== "decided" || one.of !== "code" || one.outcome.kind !== "elected") return false;
    const { code, tests } = one.outcome.won;
    const [before, patch] = [patches.get(one.unit), JSON.stringify([code, tests])];
    patches.set(one.unit, patch);
    return red.delete(one.unit) && before === patch;
  });
}

/** In a quarter of the worlds, a person rewords one of Quorum's commits. */
const hasRewordedCommit = (seed: number): boolean => seed % 8 === 4 || seed % 8 === 7;

/** Force-pushes the same tree with another message. @returns the commit; null if there is none. */
function rewordCommit(hub: Hub, branch: string, now: number): Sha | null {
  const head = standsAt(hub, branch);
  const tip = head && hub.commits.get(head);
  // The head of a run branch may be a unit's, which its merged pull request names.
  if (!tip || tip.by !== "quorum" || hub.pulls.some((one) => one.mergedHead === head)) return null;
  const reworded = hub.commit(tip.tree, tip.parents, "person");
  hub.move(branch, head, reworded, now, "person");
  return reworded;
}

function haveSameTree({ commits }: Hub, a: Sha | null | undefined, b: Sha): boolean {
  const [before, after] = [a && commits.get(a), commits.get(b)];
  return !!before && !!after && changesBetween(before.tree, after.tree).length === 0;
}

/** The commits that people have force-pushed in the place of one with the same tree. */
export const rewordedCommits = (hub: Hub): readonly Sha[] =>
  hub.history.flatMap((one) =>
    one.kind === "ref" && one.by === "person" && haveSameTree(hub, one.from, one.to) ? one.to : [],
  );

/**
 * A merge commit may have the tree of its first parent. So may the commit that begins a draft of
 * merged units: without it, the draft would have the passed gate of the last of them.
 * @returns one sentence per violation.
 */
export const emptyCommits = (hub: Hub): readonly string[] =>
  [...hub.commits.values()].flatMap(({ sha, parents: [parent, other], by }) => {
    if (by !== "quorum" || other || !haveSameTree(hub, parent, sha)) return [];
    const move = hub.history.filter((one) => one.kind === "ref").find(({ to }) => to === sha);
    const isOnMerge = hub.pulls.some(({ mergeCommit }) => mergeCommit === parent);
    if (move?.from === null && isDraftBranch(move.branch) && isOnMerge) return [];
    return `Quorum wrote an empty commit on ${move?.branch ?? "the way to a push"}`;
  });

/** Once in some worlds, at some time while a pull request is open. @param pushed starts CI. */
export function startRewording(
  { seed, github, time }: { readonly seed: number; readonly github: Hub; readonly time: Clock },
  chance: Random,
  pushed: (head: Sha) => void,
): void {
  const look = (): void => {
    const pull = github.pulls.findLast(
      ({ state, branch }) => state === "open" && !isDraftBranch(branch),
    );
    const head = pull && chance.chance(0.4) && rewordCommit(github, pull.branch, time.now());
    if (head) pushed(head);
    else time.at(time.now() + chance.between(10_000, 60_000), look);
  };
  if (hasRewordedCommit(seed)) look();
}
