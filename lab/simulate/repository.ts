// The Repository port over the simulated GitHub: latency, read lag, faults before and after
// effects.
import { withoutBranchRules } from "../../src/adapters/git/repository.ts";
import { nothingUpcoming } from "../../src/core/ci/ci-passed-or-failed.ts";
import { no, ok, type Sha } from "../../src/core/kernel.ts";
import { isOwnBranch } from "../../src/core/run/names.ts";
import { withChanges } from "../../src/core/tree.ts";
import {
  OutsideError,
  type CommitDraft,
  type Comparison,
  type IssueDraft,
  type PullDraft,
  type Repository,
} from "../../src/engine/ports.ts";
import { changesBetween } from "../../src/engine/tree/merge.ts";
import { simulatedBacklog } from "./backlog.ts";
import { isDraftBranch } from "./delivery.ts";
import { failedWording, readWording, reword, rewrite, type WordingRule } from "./descriptions.ts";
import { recordGate } from "./doubts.ts";
import type { exceptions } from "./exceptions.ts";
import { ancestry, nextIssueOf, standsAt, type Hub, type Pull } from "./hub.ts";
import type { interruptions } from "./interruptions.ts";
import type { Random } from "./random.ts";
import { reviewsOn, simulatedRemarks } from "./reviews.ts";
import { withReviewBot } from "./inspections.ts";

/** Protections that can be taken away, to see that the campaign notices. */
export const bugs = [
  "comment without a look",
  "issue without a look",
  "no quiet time",
  "merge without expected head",
  "flush does nothing",
  "no sweep",
  "checks of an older head",
  "push by force",
  "a run for each delivery",
  "deaf to a missed bar",
  "no saved conversations",
  "every approval is new",
] as const;

export type Bug = (typeof bugs)[number] | typeof exceptions | typeof interruptions;

interface Faults {
  /** Chance that a call fails, half of them after it took effect. */
  readonly api: number;
  count(kind: string): void;
}

interface World {
  readonly hub: Hub;
  readonly random: Random;
  readonly faults: Faults;
  readonly bug: Bug | null;
  /** With it, titles and descriptions are kept and checked. */
  readonly rule?: WordingRule | undefined;
  readonly hasReviewBot?: boolean;
  now(): number;
  /** Resolves after virtual time; never for an incarnation that has crashed. */
  sleep(ms: number): Promise<void>;
  /** Tells the world that something happened on GitHub, so that it sends webhooks and runs CI. */
  happened(what: { readonly head?: Sha; readonly pull?: number }): void;
  /** Stands between the engine and each request. */
  readonly send?: <T>(isWrite: boolean, request: () => Promise<T>) => Promise<T>;
}

const latencyMs = 60;

export const simulatedRepository = (world: World): Repository =>
  world.hasReviewBot
    ? withReviewBot(plainRepository(world), () => world.hub)
    : plainRepository(world);

function plainRepository(world: World): Repository {
  const { hub, random, faults, bug, rule } = world;
  const pullAt = (number: number) => hub.pulls.find((p) => p.number === number);

  const { send = (_, sent) => sent() } = world;
  const call = <T>(write: boolean, effect: () => T): Promise<T> =>
    send(write, () => request(write, effect));
  /** Like the real edge, it remembers the comments that it wrote, however the lists lag. */
  const written = new Set<number>();

  /** One request: it may fail before it did anything, or after, when nobody can tell. */
  async function request<T>(write: boolean, effect: () => T): Promise<T> {
    await world.sleep(random.between(latencyMs / 2, latencyMs * 3));
    const fails = random.chance(faults.api);
    if (fails && (!write || random.chance(0.5))) {
      faults.count(random.chance(0.5) ? "api 5xx" : "api rate limit");
      const retryAfterMs = random.chance(0.3) ? random.between(1000, 5000) : null;
      throw new OutsideError("simulated: the request failed", { outcome: "none", retryAfterMs });
    }
    const result = effect();
    await world.sleep(random.between(5, latencyMs));
    if (fails) {
      faults.count("api answer lost");
      throw new OutsideError("simulated: the answer was lost", { outcome: "unknown" });
    }
    return result;
  }

  const pullBy = (branch: string, base: string): Pull | undefined =>
    hub.pulls.find((p) => p.branch === branch && p.base === base && p.state === "open");

  /** A commit of ours with the same parents and tree is the one that an earlier try made. */
  const ours = (at: Sha | null, draft: CommitDraft): boolean => {
    const found = at === null ? undefined : hub.commits.get(at);
    if (found?.by !== "quorum" || found.parents.join() !== draft.parents.join()) return false;
    const wanted = withChanges(hub.commits.get(draft.onto)?.tree ?? new Map(), draft.changes);
    return changesBetween(found.tree, wanted).length === 0;
  };

  async function commit(draft: CommitDraft) {
    const seen = await call(false, () => hub.branch(draft.branch, world.now()));
    if (seen !== null && ours(seen, draft)) return ok(seen);
    return call(true, () => {
      const base = hub.commits.get(draft.onto);
      if (!base) throw new Error("A bug in the simulation: unknown commit");
      const standing = standsAt(hub, draft.branch);
      const from = bug === "push by force" ? standing : draft.expected;
      if (from !== standing)
        return standing && ours(standing, draft) ? ok(standing) : no("moved" as const);
      // As from GitHub, a commit's tree shares its files with its parent, but not its listing.
      const write = (parents: readonly Sha[], { changes }: Pick<CommitDraft, "changes">) =>
        hub.commit(new Map(withChanges(base.tree, changes)), parents, "quorum");
      let { parents } = draft;
      for (const one of draft.earlier ?? []) parents = [write(parents, one)];
      const made = write(parents, draft);
      hub.move(draft.branch, from, made, world.now(), "quorum");
      world.happened({ head: made });
      return ok(made);
    });
  }

  function describe(number: number, draft: Pick<PullDraft, "title" | "body">): void {
    const pull = pullAt(number);
    if (pull) pull.written = draft.body;
    if (rule) rewrite(pull, world.now(), draft);
  }

  async function propose(draft: PullDraft) {
    const known = await call(false, () => pullBy(draft.head, draft.base));
    if (known && known.createdAt <= world.now()) return ok(known.number);
    return call(true, () => {
      const twin = pullBy(draft.head, draft.base);
      if (twin) return ok(twin.number);
      const isOfPart = hub.issues.some(
        ({ number, part }) => part && draft.head.startsWith(`quorum/${number}-`),
      );
      const closed = hub.pulls.find(
        (p) =>
          p.branch === draft.head && (p.base === "main" || isDraftBranch(p.branch) || isOfPart),
      );
      if (closed?.state === "closed") closed.state = "open";
      if (closed) return ok(closed.number);
      const number = 100 + hub.pulls.length;
      hub.pulls.push({
        number,
        branch: draft.head,
        base: draft.base,
        createdAt: world.now(),
        state: "open",
        mergeCommit: null,
        mergedHead: null,
        mergedOnto: null,
        changesRequestedBy: [],
        approvedBy: [],
      });
      describe(number, draft);
      const { head: branch, base } = draft;
      hub.history.push({ kind: "pull", at: world.now(), number, branch, base });
      world.happened({ pull: number });
      return ok(number);
    });
  }

  async function comment(issue: number, marker: string, text: string): Promise<number> {
    const body = text.includes(marker) ? text : `${marker}\n${text}`;
    const lagged = (): number | null => {
      const visible = hub.comments.filter(
        (c) => c.issue === issue && (written.has(c.id) || world.now() - c.createdAt >= hub.lagMs),
      );
      return visible.find((c) => c.body.startsWith(marker))?.id ?? null;
    };
    const known = bug === "comment without a look" ? null : await call(false, lagged);
    const made = await call(true, () => {
      const found = hub.comments.find((c) => c.id === known);
      if (found) {
        found.body = body;
        return found.id;
      }
      const id = 1000 + hub.comments.length;
      hub.comments.push({ id, issue, createdAt: world.now(), body });
      hub.history.push({ kind: "comment", at: world.now(), id, issue });
      return id;
    });
    written.add(made);
    return made;
  }

  async function openIssue(draft: IssueDraft): Promise<number> {
    const { marker, title, body, parent, isListed } = draft;
    const look = (): number | null => {
      const visible = hub.issues.filter((one) => world.now() - one.createdAt >= hub.lagMs);
      return visible.find((one) => one.body.includes(marker))?.number ?? null;
    };
    const seen = bug === "issue without a look" ? null : await call(false, look);
    if (seen !== null) return seen;
    return call(true, () => {
      const number = nextIssueOf(hub);
      const needs = (/Depends on .*/u.exec(body)?.[0].match(/\d+/gu) ?? []).map(Number);
      const part = isListed && parent && { part: { parent, title, needs, closedAt: Infinity } };
      hub.issues.push({ number, createdAt: world.now(), body, ...part });
      return number;
    });
  }

  return {
    ...withoutBranchRules,
    head: (branch) => call(false, () => hub.branch(branch, world.now())),
    tree: (at) =>
      call(false, () => {
        const found = hub.commits.get(at);
        if (!found) throw new Error("A bug in the simulation: unknown commit");
        return found.tree;
      }),
    compare: (target, head) => call(false, () => compare(hub, target, head)),
    createBranch: (branch, at) =>
      call(true, () => {
        if (hub.move(branch, null, at, world.now(), "quorum")) return ok(at);
        return standsAt(hub, branch) === at ? ok(at) : no("moved" as const);
      }),
    commit,
    propose,
    pull: (number) =>
      call(false, () => {
        const pull = pullAt(number);
        if (!pull) throw new OutsideError("simulated: 404", { outcome: "none" });
        const { state, mergeCommit, changesRequestedBy, approvedBy } = pull;
        const head = pull.mergedHead ?? standsAt(hub, pull.branch);
        if (!head) throw new Error("A bug in the simulation: a pull request without a branch");
        const late = bug === "every approval is new" &&
          approvedBy[0] && { approvedAt: world.now() };
        const reviews = { changesRequestedBy, approvedBy, ...reviewsOn(pull), ...late };
        return { state, head, mergeCommit, ...reviews };
      }),
    remarks: simulatedRemarks(hub, (answer) => call(false, answer)),
    describe: (number, draft) => call(true, () => describe(number, draft)),
    ...(rule && {
      wording: {
        read: (number) => call(false, () => readWording(pullAt(number))),
        change(number, wording) {
          faults.count("wording corrected");
          return call(true, () => reword(pullAt(number), world.now(), wording));
        },
      },
    }),
    close: (number) =>
      call(true, () => {
        const pull = pullAt(number);
        if (pull?.state === "open") pull.state = "closed";
      }),
    // The simulated CI has one job.
    upcoming: () => Promise.resolve(nothingUpcoming),
    checks: (head) =>
      call(false, () => {
        const any = () =>
          [...hub.ci].find(([, verdict]) => verdict.green && verdict.at <= world.now());
        const run =
          bug === "checks of an older head" ? (any()?.[1] ?? hub.ci.get(head)) : hub.ci.get(head);
        const failed = rule ? failedWording(hub, head, rule) : [];
        if (!run || run.at > world.now()) return failed;
        const conclusion = run.green ? "success" : "failure";
        return [
          {
            name: "test",
            app: "ci",
            status: "completed",
            conclusion,
            url: null,
            summary: "",
          } as const,
          ...failed,
        ];
      }),
    merge: (pass) => {
      const sentAt = world.now();
      return call(true, () => {
        hub.passed.add(pass.head);
        const pull = hub.pulls.find((p) => p.number === pass.pull);
        if (!pull || pull.state !== "open") return no("closed" as const);
        const head = standsAt(hub, pull.branch);
        const onto = standsAt(hub, pull.base);
        if (!head || !onto) return no("closed" as const);
        if (head !== pass.head && bug !== "merge without expected head")
          return no("head moved" as const);
        const forward = isOwnBranch(pull.base);
        if (forward && !ancestry(hub, head).some(({ sha }) => sha === onto)) {
          return no("head moved" as const);
        }
        const made = forward
          ? head
          : hub.commit(mergedTree(hub, head, onto), [onto, head], "quorum");
        hub.move(pull.base, onto, made, world.now(), "quorum");
        Object.assign(pull, {
          state: "merged",
          mergeCommit: made,
          mergedHead: head,
          mergedOnto: onto,
        });
        hub.history.push({
          kind: "merge",
          at: world.now(),
          sentAt,
          number: pull.number,
          head,
          onto,
          commit: made,
        });
        world.happened({ pull: pull.number });
        return ok(made);
      });
    },
    comment,
    check: (draft) => call(true, () => recordGate(hub, draft, world.now())),
    openIssue,
    backlog: simulatedBacklog(
      hub,
      () => world.now(),
      async (answer) =>
        hub.issues.some(({ part }) => part) ? await call(false, answer) : answer(),
    ),
  };
}

function compare(hub: Hub, target: Sha, head: Sha): Comparison {
  const [known, all] = [new Set(ancestry(hub, target)), ancestry(hub, head)];
  const [base, tip] = [all.findLast((one) => known.has(one)), all.at(-1)];
  if (!base || !tip) throw new Error("A bug in the simulation: no common ancestor");
  const commits = all
    .filter((one) => !known.has(one) && one.by === "person")
    .map(({ sha, by }) => ({ sha, by, subject: "By hand" }));
  const paths = changesBetween(base.tree, tip.tree).map(({ path }) => path);
  return { base: base.sha, commits, paths };
}

/** Git's merge, for heads that touch other files than the target: the union of both. */
function mergedTree(hub: Hub, head: Sha, onto: Sha) {
  const theirs = hub.commits.get(head);
  const target = hub.commits.get(onto)?.tree ?? new Map();
  if (theirs?.parents.includes(onto)) return theirs.tree;
  if (theirs && ancestry(hub, head).some(({ sha }) => sha === onto)) return theirs.tree;
  return new Map([...target, ...(theirs?.tree ?? [])]);
}
