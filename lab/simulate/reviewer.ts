// A person who reviews final pull requests: they move the base, ask for a change, push, close one
// by mistake, and merge.
import type { Plan } from "../../src/core/brief/brief.ts";
import { assert, type Sha } from "../../src/core/kernel.ts";
import type { Run } from "../../src/core/run/state.ts";
import { parsePath, withChanges } from "../../src/core/tree.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { overlookedWord, passesEverywhere } from "./craft.ts";
import { ancestry, approve, standsAt, type Hub, type Pull } from "./hub.ts";
import type { Random } from "./random.ts";
import { requestTexts } from "./requests.ts";

interface Around {
  readonly github: Hub;
  readonly time: { now(): number };
  count(kind: string): void;
}

/** What the App's world and the Action's do in ways of their own. */
interface Channels {
  /** Starts CI on a person's commit. */
  pushed(head: Sha): void;
  /** Comments `/quorum fix`. */
  request(run: Run, text: string): void;
}

/**
 * In every eighth world, the reviewer's commit fails in CI or in the sandbox. Nobody asks for a
 * change there: Quorum would make it on the failing commit, and no tree would pass as a whole.
 */
export const hasFailingPush = (seed: number): boolean => seed % 8 === 6;

/** The plan without the units that amended the final pull request. */
export const briefedPlan = ({ plan, units, final: { amendments } }: Run): Plan => ({
  ...plan,
  units: plan.units
    .slice(0, amendments?.from)
    .filter(({ carriesAnswers }, i) => !(carriesAnswers && units[i]?.skipped)),
});

/**
 * They merge only what has the base's head and green CI, and all runs at once, since those write
 * the same files. @returns a function for each look at the runs; true if they did something.
 */
export function reviewer(
  around: Around & { readonly seed: number },
  chance: Random,
  channels: Channels,
) {
  const { github, time } = around;
  let [movesBase, closes] = [chance.chance(0.6), chance.chance(0.2)];
  const breaks = hasFailingPush(around.seed);
  let [requests, pushes] = [!breaks && chance.chance(0.25), breaks || chance.chance(0.1)];
  const isReady = ({ branch, approvedBy }: Pull, runs: readonly Run[]): boolean => {
    const [head, base] = [standsAt(github, branch), standsAt(github, "main")];
    const hasBase = head !== null && ancestry(github, head).some(({ sha }) => sha === base);
    // Quorum does not update what is approved, and tries each head of the base only once.
    const isTried = runs.some(
      (run) => run.branch.head === head && run.final.ready?.pastUpdates?.base === base,
    );
    const isCurrent = hasBase || isTried || approvedBy.length > 0;
    return isCurrent && head !== null && github.ci.get(head)?.green === true;
  };
  return (runs: readonly Run[]): boolean => {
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
        open.some(
          (run) => isAsked(run, number) && run.final.ready?.gate?.standing === "unreviewed",
        ),
    );
    if (movesBase) {
      movesBase = false;
      around.count("base moved");
      pushToBase(around, `base-${time.now()}.txt`);
    } else if (requests) {
      requests = false;
      const run = open.find((one) => isAsked(one, first.number));
      if (!run) return false;
      around.count("person asked for a change");
      channels.request(run, chance.chance(0.5) ? requestTexts.hard : requestTexts.easy);
    } else if (pushes) {
      pushes = false;
      const word = !breaks ? "right" : chance.chance(0.5) ? "unportable" : overlookedWord;
      const head = pushFix(around, first.branch, word);
      if (head) channels.pushed(head);
    } else if (closes) {
      closes = false;
      around.count("person closed");
      first.state = "closed";
    } else if (unreviewed) {
      around.count("person approved");
      approve(unreviewed, time.now());
    } else for (const pull of pulls) merge(around, pull);
    return true;
  };
}

/** Adds a file, and fixes what fails on the branch. @returns the commit; null without a branch. */
export function pushFix({ github, time, count }: Around, branch: string, word = "right") {
  const [tip, path] = [standsAt(github, branch), parsePath(`person-${time.now()}.txt`)];
  assert(path !== null, "a simulated path is a path");
  const tree = tip && github.commits.get(tip)?.tree;
  if (!tip || !tree) return null;
  count("person pushed");
  const failing = [...tree]
    .filter((file) => !passesEverywhere(new Map([file])))
    .map(([name]) => name);
  const changes = [path, ...failing].map((name) => ({
    path: name,
    entry: { mode: "100644", content: name === path ? word : "right" } as const,
  }));
  const commit = github.commit(withChanges(tree, changes), [tip], "person");
  github.move(branch, tip, commit, time.now(), "person");
  return commit;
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

export function land({ github, time }: Omit<Around, "count">, pull: Pull, by: "merge" | "squash") {
  const [base, head] = [baseOf(github), standsAt(github, pull.branch)];
  assert(head !== null, "an open pull request has a branch");
  const tree = new Map([...base.tree, ...(github.commits.get(head)?.tree ?? [])]);
  const mergeCommit = github.commit(tree, by === "merge" ? [base.sha, head] : [base.sha], "person");
  github.move("main", base.sha, mergeCommit, time.now(), "person");
  Object.assign(pull, { state: "merged", mergeCommit, mergedHead: head, mergedOnto: base.sha });
}

function merge(around: Around, pull: Pull): void {
  land(around, pull, "merge");
  around.count("person merged");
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
