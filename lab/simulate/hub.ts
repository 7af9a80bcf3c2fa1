// The simulated GitHub: its true state, its history, and lagging views of both. Knows no Quorum.
import { sha, type Sha } from "../../src/core/kernel.ts";
import type { Tree } from "../../src/core/tree.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { hash } from "./random.ts";

interface Commit {
  readonly sha: Sha;
  readonly tree: Tree;
  readonly parents: readonly Sha[];
  readonly by: "quorum" | "person";
}

/** Of a pull request's title and description. */
export interface Version {
  readonly title: string;
  readonly body: string;
  /** Null for Quorum. */
  readonly by: { readonly id: number; readonly login: string } | null;
  readonly at: number;
}

export interface Pull {
  readonly number: number;
  readonly branch: string;
  readonly base: string;
  readonly createdAt: number;
  state: "open" | "closed" | "merged";
  mergeCommit: Sha | null;
  /** The head that was merged. */
  mergedHead: Sha | null;
  /** Where the base stood just before the merge. */
  mergedOnto: Sha | null;
  changesRequestedBy: string[];
  approvedBy: string[];
  /** When each approving review was submitted, oldest first. */
  approvedAt?: number[];
  /** Reviews with one comment each, which has the review's id. */
  reviews?: {
    readonly id: number;
    readonly text: string;
    readonly at: number;
    deletedAt?: number;
  }[];
  /** The description as Quorum last sent it. */
  written?: string;
  /** Oldest first; only in worlds where people edit. */
  versions?: Version[];
}

/** The maintainer submits an approving review, perhaps not the first. */
export function approve(pull: Pull, now: number): void {
  pull.approvedBy = ["maintainer"];
  pull.approvedAt = [...(pull.approvedAt ?? []), now];
}

interface Comment {
  readonly id: number;
  readonly issue: number;
  readonly createdAt: number;
  body: string;
}

/** A sub-issue. Quorum opened it, unless it is a part of a backlog. */
interface Issue {
  readonly number: number;
  readonly createdAt: number;
  body: string;
  readonly part?: {
    readonly parent: number;
    readonly title: string;
    readonly needs: readonly number[];
    closedAt: number;
    /** A maintainer has dropped it, or closed it as not planned. */
    isCalledOff?: boolean;
    editedAt?: number;
  };
}

export const nextIssueOf = ({ issues }: Hub): number => 500 + issues.length;

/** Everything that happened, in order: what violations are computed from. */
export type Happening =
  | {
      readonly kind: "ref";
      readonly at: number;
      readonly branch: string;
      readonly from: Sha | null;
      readonly to: Sha;
      readonly by: "quorum" | "person";
    }
  | {
      readonly kind: "pull";
      readonly at: number;
      readonly number: number;
      readonly branch: string;
      readonly base: string;
    }
  | {
      readonly kind: "merge";
      readonly at: number;
      readonly sentAt: number;
      readonly number: number;
      readonly head: Sha;
      readonly onto: Sha;
      readonly commit: Sha;
    }
  | { readonly kind: "comment"; readonly at: number; readonly id: number; readonly issue: number };

export interface Hub {
  /** Reads see the state of this long ago. */
  readonly lagMs: number;
  readonly commits: Map<Sha, Commit>;
  readonly pulls: Pull[];
  readonly comments: Comment[];
  readonly issues: Issue[];
  readonly history: Happening[];
  /** Trees that CI ran on, by commit, with its verdict. */
  readonly ci: Map<Sha, { readonly at: number; readonly green: boolean }>;
  /** Commits that the gate passed, by its check or by a merge request. */
  readonly passed: Set<Sha>;
  /**
   * Each gate on the head of a pull request that was open then. A neutral one passes too. One that
   * does not pass also counts for a closed pull request, which may be reopened.
   */
  readonly gates: {
    readonly at: number;
    readonly pull: number;
    readonly head: Sha;
    readonly passes: boolean;
  }[];
  /** Runs whose final gate allowed a merge while nobody had approved their pull request. */
  readonly passedUnreviewed: { readonly run: string; readonly head: Sha }[];
  branch(name: string, now: number): Sha | null;
  branches(): ReadonlyMap<string, Sha>;
  commit(tree: Tree, parents: readonly Sha[], by: Commit["by"]): Sha;
  /** Moves or creates a branch when it stands at `expected`; false otherwise. */
  move(name: string, expected: Sha | null, to: Sha, now: number, by: Commit["by"]): boolean;
}

export function hub(lagMs: number, identify = treeDigest): Hub {
  const commits = new Map<Sha, Commit>();
  const refs = new Map<string, { at: number; to: Sha }[]>();
  const history: Happening[] = [];
  let serial = 0;
  const truth = (name: string): Sha | null => refs.get(name)?.at(-1)?.to ?? null;

  return {
    lagMs,
    commits,
    pulls: [],
    comments: [],
    issues: [],
    history,
    ci: new Map(),
    passed: new Set(),
    gates: [],
    passedUnreviewed: [],
    branch(name, now) {
      const moves = refs.get(name) ?? [];
      for (let i = moves.length - 1; i >= 0; i -= 1) {
        const move = moves[i];
        if (move && move.at + lagMs <= now) return move.to;
      }
      return null;
    },
    branches: () =>
      new Map(
        [...refs].flatMap(([name, m]) => (m.at(-1) ? [[name, m.at(-1)?.to ?? sha("")]] : [])),
      ),
    commit(tree, parents, by) {
      serial += 1;
      const digest = identify(tree).slice(0, 24);
      const tail = (hash(`${parents.join()}${serial}`) >>> 0).toString(16).padStart(8, "0");
      const id = sha(`${digest}${tail}${(serial % 0xffffffff).toString(16).padStart(8, "0")}`);
      commits.set(id, { sha: id, tree, parents, by });
      return id;
    },
    move(name, expected, to, now, by) {
      const from = truth(name);
      if (from !== expected) return false;
      const moves = refs.get(name) ?? [];
      moves.push({ at: now, to });
      refs.set(name, moves);
      history.push({ kind: "ref", at: now, branch: name, from, to, by });
      return true;
    },
  };
}

/** Where a branch truly stands, without lag. */
export const standsAt = (github: Hub, name: string): Sha | null => github.branch(name, Infinity);

/** A commit and all its ancestors, oldest first. */
export function ancestry({ commits }: Hub, tip: Sha): readonly Commit[] {
  const found = new Set([tip]);
  for (const one of found) for (const parent of commits.get(one)?.parents ?? []) found.add(parent);
  return [...commits.values()].filter((one) => found.has(one.sha));
}
