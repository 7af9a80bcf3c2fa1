// A person who reviews final pull requests: they move the base, close one by mistake, and merge.
import type { Plan } from "../../src/core/brief/brief.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import { parsePath, withChanges } from "../../src/core/tree.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { ancestry, standsAt, type Hub, type Pull } from "./hub.ts";
import type { Random } from "./random.ts";

interface Around {
  readonly github: Hub;
  readonly time: { now(): number };
  count(kind: string): void;
}

/** The plan without the units that amended the final pull request. */
export const briefedPlan = ({ plan, final: { amendments } }: Run): Plan => ({
  ...plan,
  units: plan.units.slice(0, amendments?.from),
});

/**
 * They merge only what has the base's head and green CI, and all runs at once, since those write
 * the same files. @returns a function for each look at the runs; true if they did something.
 */
export function reviewer(around: Around, chance: Random): (runs: readonly Run[]) => boolean {
  const { github, time } = around;
  let [movesBase, closes] = [chance.chance(0.6), chance.chance(0.2)];
  const isReady = ({ branch, approvedBy }: Pull, runs: readonly Run[]): boolean => {
    const [head, base] = [standsAt(github, branch), standsAt(github, "main")];
    const hasBase = head !== null && ancestry(github, head).some(({ sha }) => sha === base);
    // Quorum does not update what is approved, and tries each head of the base only once.
    const isTried = runs.some(
      (run) => run.branch.head === head && run.final.ready?.updates?.base === base,
    );
    const isCurrent = hasBase || isTried || approvedBy.length > 0;
    return isCurrent && head !== null && github.ci.get(head)?.green === true;
  };
  return (runs) => {
    const open = runs.filter(({ phase }) => phase.kind !== "done");
    const pulls = github.pulls.filter(
      ({ number, state }) => state === "open" && open.some((run) => isAsked(run, number)),
    );
    const [first] = pulls;
    if (!first || pulls.length < open.length || !pulls.every((one) => isReady(one, open)))
      return false;
    const unreviewed = pulls.find(
      ({ number, approvedBy }) =>
        approvedBy.length === 0 &&
        open.some((run) => isAsked(run, number) && run.final.ready?.gate?.endsWith(":unreviewed")),
    );
    if (movesBase) {
      movesBase = false;
      around.count("base moved");
      pushToBase(around, `base-${time.now()}.txt`);
    } else if (closes) {
      closes = false;
      around.count("person closed");
      first.state = "closed";
    } else if (unreviewed) {
      around.count("person approved");
      unreviewed.approvedBy.push("maintainer");
    } else for (const pull of pulls) merge(around, pull);
    return true;
  };
}

const isAsked = ({ phase, final }: Run, pull: number): boolean =>
  phase.kind === "review" && final.number === pull;

function baseOf(github: Hub) {
  const head = standsAt(github, "main");
  const base = head === null ? undefined : github.commits.get(head);
  assert(base !== undefined, "the simulated repository has a base branch");
  return base;
}

export function pushToBase({ github, time }: Omit<Around, "count">, name: string): void {
  const [{ sha, tree }, path] = [baseOf(github), parsePath(name)];
  assert(path !== null, "a simulated path is a path");
  const changed = withChanges(tree, [{ path, entry: { mode: "100644", content: "right" } }]);
  github.move("main", sha, github.commit(changed, [sha], "person"), time.now(), "person");
}

function merge({ github, time, count }: Around, pull: Pull): void {
  const [base, head] = [baseOf(github), standsAt(github, pull.branch)];
  assert(head !== null, "an open pull request has a branch");
  const tree = new Map([...base.tree, ...(github.commits.get(head)?.tree ?? [])]);
  const mergeCommit = github.commit(tree, [base.sha, head], "person");
  github.move("main", base.sha, mergeCommit, time.now(), "person");
  Object.assign(pull, { state: "merged", mergeCommit, mergedHead: head, mergedOnto: base.sha });
  count("person merged");
}

/** Whatever Quorum pushes to a pull request into the base branch has passed in the sandbox. */
export function unverifiedPushes(hub: Hub, verified: ReadonlySet<string>): string[] {
  return hub.history.flatMap((move) => {
    if (move.kind !== "ref" || move.by !== "quorum") return [];
    const pull = hub.pulls.find(({ branch, base }) => branch === move.branch && base === "main");
    const commit = hub.commits.get(move.to);
    if (!pull || !commit || move.at < pull.createdAt) return [];
    return verified.has(treeDigest(commit.tree)) ? [] : [`#${pull.number} got an unverified tree`];
  });
}
