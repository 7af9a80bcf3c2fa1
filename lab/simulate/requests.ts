// What maintainers ask of a pull request, what correctors make of it, and the check that no gate
// passes while a request is unmet.
import type { Answer, Solution } from "../../src/core/election/election.ts";
import type { Sha } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Tree } from "../../src/core/tree.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { decisionsBefore } from "../../src/core/decisions/run/listed.ts";
import { readNotes, type Remark } from "../../src/core/review-comments/prompts.ts";
import { openRounds } from "../../src/core/review-comments/run/remarks.ts";
import { chosenWord, leaveUnchanged, patchOf, showsFault } from "./examining.ts";
import { ancestry, standsAt, type Hub } from "./hub.ts";
import { hash } from "./random.ts";

export const requestTexts = {
  easy: "Say it another way.",
  /** Correctors fail at it until a person has heard that and retried. */
  hard: "Say it without words.",
  /** Correctors fail at it in every attempt. */
  impossible: "Say it before it is asked.",
  /** Correctors change nothing, and say why. */
  refused: "Say it wrong.",
  question: "Does it have to be this word?",
  /** Withdraws the earlier requests on its pull request. */
  takeBack: "Leave it as it is after all.",
} as const;

type Kind = keyof typeof requestTexts;

const isOfKind = ({ text }: Remark, ...kinds: readonly Kind[]): boolean =>
  kinds.some((kind) => text.includes(requestTexts[kind]));

const answerToQuestion = "The issue asks for this word.";

/** The file that a corrector adds when it carries out a request, so that a commit shows that. */
const proofOf = ({ key }: Remark): string => `asked/${hash(key) >>> 0}.txt`;

/** An answer shows in the file of its decision's call, but a withdrawn decision has no call. */
const needsProof = ({ answers }: Remark): boolean => answers?.some(({ call }) => !call) ?? true;

const failedTry: Answer = { kind: "spoiled", flag: "check", cause: "an existing test fails" };

/** The same agents, who treat each request as its words say. */
export const withRequests = (agents: Agents): Agents => ({
  ...agents,
  async sample(action, place, call) {
    const answer = await agents.sample(action, place, call);
    const rounds = openRounds(place.run, action.unit ?? -1);
    const remarks = rounds.flatMap((one) => one.remarks);
    if (remarks.length === 0) return answer;
    const takenBack = remarks.findLastIndex((one) => isOfKind(one, "takeBack"));
    const standing = remarks.slice(takenBack + 1);
    const left = standing.filter((one) => isOfKind(one, "impossible", "refused"));
    const doable = standing.filter((one) => !left.includes(one) && !isOfKind(one, "question"));
    const isFirstTry = (one: Remark) => rounds.some((r) => !r.outcome && r.remarks.includes(one));
    const fails =
      standing.some((one) => isOfKind(one, "hard") && isFirstTry(one)) ||
      (doable.length === 0 && left.some((one) => isOfKind(one, "impossible")));
    if (fails) return failedTry;
    if (answer.kind !== "code") return answer;
    const lines = remarks.map((one, at) =>
      left.includes(one)
        ? `COMMENT ${at + 1} NOT DONE: The issue forbids it.`
        : `COMMENT ${at + 1}: ${isOfKind(one, "question") ? answerToQuestion : "As you wish."}`,
    );
    const { task } = action;
    const isIdle = doable.length === 0 && task.role === "examine" && task.purpose === "review";
    const known = decisionsBefore(place.run, action.unit ?? 0);
    const solution = isIdle ? leaveUnchanged(task, known) : withProofs(answer, doable, place.tree);
    return { ...solution, kind: "code", notes: readNotes(lines.join("\n"), remarks) };
  },
});

function withProofs(patch: Solution, done: readonly Remark[], tree: Tree): Solution {
  const proofs = done.filter(needsProof).map(proofOf);
  const added = patchOf(proofs, "right").edits.filter(
    ({ path }) => !tree.has(path) && !patch.edits.some((one) => one.path === path),
  );
  if (added.length === 0) return patch;
  const key = showsFault(patch) ? patch.key : `${patch.key} ${proofs.join()}`;
  return { ...patch, key, edits: [...patch.edits, ...added] };
}

/** A request that Quorum has taken. */
interface Request {
  readonly remark: Remark;
  readonly pull: number;
  readonly takenAt: number;
  /** When its attempts first ended without a push, or its run was stopped. */
  failedAt?: number;
  /** When a later answer replaced it. */
  droppedAt?: number;
}

/** The journal only tells when a request was taken and when it failed, not whether it is met. */
export function requestsIn(events: readonly Event[]): readonly Request[] {
  const requests = new Map<string, Request>();
  const asking = ["fixRequested", "chosen", "remarksRead", "messageHeard"];
  if (!events.some(({ kind }) => asking.includes(kind))) return [];
  // A review is taken with its receipt, before it becomes a round.
  const receivedAt = new Map<string, number>();
  let run: Run | null = null;
  for (const event of events) {
    run = evolve(run, event);
    const [{ at }, rounds] = [event, run?.remarks?.rounds ?? []];
    for (const { key } of run?.remarks?.receipts ?? [])
      receivedAt.set(key, receivedAt.get(key) ?? at);
    for (const { pull, remarks, outcome } of rounds) {
      const isStopped = !outcome && run?.phase.kind === "stopped";
      for (const remark of remarks) {
        const request = {
          takenAt: receivedAt.get(remark.key) ?? at,
          ...requests.get(remark.key),
          remark,
          pull,
        };
        if (isStopped || (outcome && outcome.kind !== "pushed")) request.failedAt ??= at;
        requests.set(remark.key, request);
      }
    }
    const kept = rounds.flatMap(({ remarks }) => remarks.map(({ key }) => key));
    for (const [key, request] of requests)
      if (request.remark.answers && !kept.includes(key)) request.droppedAt ??= at;
  }
  return [...requests.values()];
}

/** A gate that allows a merge, or Quorum's own merge. */
interface Pass {
  readonly what: string;
  readonly at: number;
  /** When Quorum asked for the merge, which it cannot call back. */
  readonly sentAt?: number;
  readonly pull: number;
  readonly head: Sha;
}

const passesIn = ({ gates, history }: Hub): readonly Pass[] => [
  ...gates.filter((one) => one.passes).map((one) => ({ ...one, what: "passed the gate" })),
  ...history.flatMap((one) =>
    one.kind === "merge" ? { ...one, pull: one.number, what: "was merged" } : [],
  ),
];

/** A pass may be on its way when a request arrives: for one write, or at worst two slow ones. */
const inFlightMs = { usual: 2000, slow: 35_000 };

function isMet(hub: Hub, { remark, pull }: Request, { head }: Pass): boolean {
  if (isOfKind(remark, "question"))
    return hub.comments.some(
      ({ issue, body }) => issue === pull && body.includes(answerToQuestion),
    );
  const trees = ancestry(hub, head).map(
    ({ tree }): ReadonlyMap<string, { content: unknown }> => tree,
  );
  if (needsProof(remark) && !trees.some((tree) => tree.has(proofOf(remark)))) return false;
  return (remark.answers ?? []).every(
    ({ call }) => !call || trees.some((tree) => tree.get(call)?.content === chosenWord),
  );
}

function isUnmetAt(hub: Hub, pass: Pass, request: Request, later: readonly Request[]): boolean {
  const { remark, pull, takenAt, failedAt = Infinity, droppedAt = Infinity } = request;
  const heardAt = Math.min(
    Math.max(failedAt, takenAt + inFlightMs.usual),
    takenAt + inFlightMs.slow,
  );
  if (pull !== pass.pull || pass.at < heardAt || pass.at >= droppedAt) return false;
  if (pass.sentAt !== undefined && pass.sentAt < takenAt) return false;
  const { approvedAt = [], reviews = [] } = hub.pulls.find(({ number }) => number === pull) ?? {};
  const isWaived = approvedAt.some((at) => failedAt <= at && at <= pass.at);
  const isDeleted = reviews.some(
    ({ id, deletedAt = Infinity }) => id === remark.comment && deletedAt <= pass.at,
  );
  const isTakenBack = later.some(
    (one) => one.pull === pull && one.takenAt <= pass.at && isOfKind(one.remark, "takeBack"),
  );
  return !isWaived && !isDeleted && !isTakenBack && !isMet(hub, request, pass);
}

/** By then, a run that still writes its status has had time to take an earlier pass back. */
const takeBackMs = 2 * 60_000;

/** The passes from before a request that GitHub still shows long after it has failed. */
function standingPasses(hub: Hub, events: readonly Event[], request: Request): readonly Pass[] {
  const { pull, failedAt = Infinity } = request;
  const { branch, mergeCommit } = hub.pulls.find(({ number }) => number === pull) ?? {};
  // A merged pull request takes no gate any more, and the run may hear of the merge much later.
  const mergedAt = hub.history.findLast((one) => one.kind === "ref" && one.to === mergeCommit)?.at;
  const [first, ...later] = events.filter(({ kind, at }) => kind === "published" && at > failedAt);
  return later.flatMap(({ at }) => {
    const gate = hub.gates.findLast((one) => one.pull === pull && one.at <= at);
    const isLate = first !== undefined && at > first.at + takeBackMs && at < (mergedAt ?? Infinity);
    const isReplaced = hub.history.some(
      (one) =>
        one.kind === "ref" && one.branch === branch && one.from === gate?.head && one.at <= at,
    );
    return isLate && gate?.passes && !isReplaced
      ? { ...gate, at, what: "kept its passed gate" }
      : [];
  });
}

/** The pass that lets a pull request be merged now, if there is one. */
export function shownPass(hub: Hub, number: number) {
  const [pull, gate] = [
    hub.pulls.find((one) => one.number === number),
    hub.gates.findLast((one) => one.pull === number),
  ];
  const isShown = pull?.state === "open" && gate?.head === standsAt(hub, pull.branch);
  return isShown && gate.passes ? gate : undefined;
}

/**
 * The passes that GitHub shows now, although a request was taken before an instant and is unmet.
 * Unlike `standingPasses`, this does not rely on a run that still writes its status.
 */
export function passesLeft(run: Run, events: () => readonly Event[], hub: Hub, before: number) {
  const { rounds = [], gathering = [] } = run.remarks ?? {};
  const waiting = [...rounds.filter(({ state }) => state !== "settled"), ...gathering];
  if (!waiting.some(({ pull }) => shownPass(hub, pull))) return [];
  const requests = requestsIn(events());
  const unmet = requests.filter((request, at) => {
    const gate = request.takenAt < before && shownPass(hub, request.pull);
    return (
      gate &&
      isUnmetAt(hub, { ...gate, at: Number.MAX_VALUE, what: "" }, request, requests.slice(at))
    );
  });
  // A review is taken before it becomes a request.
  const gathered = gathering.filter(({ pull, since }) => since < before && shownPass(hub, pull));
  return [...unmet, ...gathered].map(({ pull }) => `#${pull} was left passed with a request unmet`);
}

/** @param events of one run. @returns one sentence per violation. */
export function passedRequests(events: readonly Event[], hub: Hub): readonly string[] {
  const requests = requestsIn(events);
  return requests.flatMap((request, at) => {
    // Each request is its own successor, so taking back asks for nothing itself.
    const pass = [...passesIn(hub), ...standingPasses(hub, events, request)].find((one) =>
      isUnmetAt(hub, one, request, requests.slice(at)),
    );
    return pass
      ? `#${pass.pull} ${pass.what} while the request "${request.remark.key}" was unmet`
      : [];
  });
}
