// The promises that hold at every instant, checked as a job writes, calls a model and ends.
import type { Event } from "../../../src/core/run/event.ts";
import { issueOf, runOfBranch, runOfCheck, type RunId } from "../../../src/core/run/names.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { Repository } from "../../../src/engine/ports.ts";
import type { Purchase } from "../purchases.ts";
import { isDraftBranch } from "../delivery.ts";
import { interruptions, unreadableReply } from "../interruptions.ts";
import type { Archive } from "./archive.ts";
import type { Issues } from "./issues.ts";
import type { Machine } from "./machine.ts";
import { minute, place, second, type Scene } from "./scene.ts";

export interface Watch {
  /** The job's engine has recorded an event. */
  readonly recorded: (event: Event, run: Run) => void;
  /** A write of the job leaves, or arrives. */
  readonly writes: () => void;
  readonly calls: (run: Run, microUsd: number) => void;
  /** An agent has got a reply. */
  readonly bought: (purchase: Purchase) => void;
  /** Something else that is a reason to keep running, such as a test. */
  readonly works: () => void;
  /** The same repository, whose writes need their cause in the saved journal. */
  readonly caused: (repository: Repository) => Repository;
  /** @param hasSaved it ended by itself and says that it still had the journal. */
  readonly ended: (hasSaved: boolean) => void;
}

const lossMsMax = 20 * second;
const stopMsMax = 10 * second;
/** Longer than the wait before a write with an unknown outcome is looked up. */
const lingerMsMax = 90 * second;

/** @returns what watches one job. */
export function openWatch(scene: Scene, archive: Archive, issues: Issues) {
  const { time, flag } = scene;
  /** In the order of their first write or call. */
  const actors: Machine[] = [];
  /** The replies that ended jobs must have saved, with the job's place among the actors. */
  const safe = new Map<string, number>();

  return (machine: Machine): Watch => {
    const answers: { readonly run: RunId; readonly event: Event; readonly at: number }[] = [];
    const replies = new Map<string, number>();
    let workedAt: number | null = null;
    const works = (): void => {
      const idleMs = time.now() - Math.max(workedAt ?? Infinity, machine.hinderedAt());
      if (idleMs > lingerMsMax) flag("a job kept running with nothing to do");
      workedAt = Math.max(workedAt ?? 0, time.now());
    };
    const acts = (): void => {
      if (!actors.includes(machine)) actors.push(machine);
      if (actors.at(-1) !== machine) flag("two jobs acted at once");
      works();
    };
    return {
      recorded(event, { started: { run, pace } }) {
        if (event.kind === "answered") answers.push({ run, event, at: time.now() });
        if (event.kind !== "pullPolled" && event.kind !== "branchPolled") works();
        // A poll that failed is retried when the next one would be due. No event tells
        // whether a check follows a new wording, so that takes a poll too.
        if (event.kind === "actionFailed" || event.kind === "pullReworded")
          workedAt = time.now() + pace.pollMs;
      },
      writes: acts,
      calls(run, microUsd) {
        acts();
        const reserved = archive.events(run.started.run).filter((one) => one.kind === "reserved");
        const saved = reserved.reduce((sum, one) => sum + one.microUsd, 0);
        if (run.spend.spent + microUsd > saved)
          flag("a model was called before its cause was saved");
        checkStop(scene, issues, run);
      },
      bought(purchase) {
        const name = `${purchase.sample} ${purchase.turn}`;
        // A job that was frozen may get a reply which its successor has bought meanwhile.
        if ((safe.get(name) ?? Infinity) < actors.indexOf(machine))
          flag(`a reply that should have been saved was bought again: ${name}`);
        replies.set(name, time.now());
      },
      works,
      caused: (repository) => caused(repository, archive, scene, issues),
      ended(hasSaved) {
        works();
        for (const [name, at] of replies) {
          const wasDue = hasSaved || time.now() - at > lossMsMax;
          if (wasDue && machine.hinderedAt() < at - lossMsMax)
            safe.set(name, actors.indexOf(machine));
        }
        const isLost = ({ run, event }: (typeof answers)[number]): boolean =>
          !archive.events(run).some((one) => one.kind === "answered" && one.at === event.at);
        const oldest = answers.find(isLost)?.at;
        if (oldest === undefined) return;
        scene.count("answers lost");
        if (machine.hinderedAt() >= oldest - lossMsMax) return;
        if (hasSaved) flag("a job ended without saving its answers");
        else if (time.now() - oldest > lossMsMax) flag("a job lost more than 20 s of answers");
      },
    };
  };
}

/** Where GitHub's lists lag by more than a second, the rest of the lag comes on top. */
function checkStop(
  { time, weather, flag, bug }: Scene,
  { commands }: Issues,
  { started }: Run,
): void {
  const issue = issueOf(started.parent?.run ?? started.run);
  const permitted = commands.filter((one) => one.by.level === "write");
  // A retry on a sub-issue resumes that part, also while its parent is stopped.
  const last = permitted.findLast((one) =>
    one.words === "retry"
      ? [issue, started.issue.number].includes(one.issue)
      : one.words === "stop" && one.issue === issue,
  );
  if (last?.words !== "stop" || time.now() <= last.at + stopMsMax + weather.lagMs - second) return;
  // A run whose journal cannot be read refuses the stop and says so, and its child runs go on.
  const isRefused = () => last.answers.some((reply) => unreadableReply.test(reply));
  const judge = () => isRefused() || flag("a model was called more than 10 s after a stop");
  if (bug === interruptions) time.at(time.now() + 5 * minute, judge);
  else judge();
}

/** Whether an event brings something that a draft can hold. A follow-up has no solvers. */
const isResult = (one: Event): boolean =>
  one.kind === "answered"
    ? ["code", "examine"].includes(one.sample.role)
    : ["earlySolutionWritten", "merged"].includes(one.kind);

function caused(inner: Repository, archive: Archive, scene: Scene, issues: Issues): Repository {
  const { github, flag } = scene;
  const needs = (what: string, run: RunId | null, isCause: (event: Event) => boolean): void => {
    if (run === null) return;
    const [first] = archive.events(run);
    // A parent updates and merges the branch of its child run.
    const owners = first?.kind === "started" && first.parent ? [run, first.parent.run] : [run];
    if (owners.some((one) => archive.events(one).some(isCause))) return;
    flag(`${what} was written before its cause was saved`);
  };
  const runOf = (branch: string) => runOfBranch(place.repository.id, branch);
  return {
    ...inner,
    commit(draft) {
      const isCause = (one: Event) =>
        one.kind === "finalVerified"
          ? one.base === draft.onto && one.head === draft.parents[0]
          : one.kind === "verified" && one.onto === draft.onto;
      needs("a commit", runOf(draft.branch), isDraftBranch(draft.branch) ? isResult : isCause);
      return inner.commit(draft);
    },
    propose(draft) {
      // A backlog pushes nothing itself: its final pull request follows from its merges.
      const causes = isDraftBranch(draft.head) ? ["resultPushed"] : ["pushed", "merged"];
      needs("a pull request", runOf(draft.head), ({ kind }) => causes.includes(kind));
      return inner.propose(draft);
    },
    check(draft) {
      const isCause = (one: Event) => "head" in one && one.head === draft.head;
      if (draft.conclusion === "success") needs("a gate", runOfCheck(draft.externalId), isCause);
      return inner.check(draft);
    },
    merge(pass) {
      const isCause = (one: Event) => one.kind === "pullPolled" && one.head === pass.head;
      const pull = github.pulls.find(({ number }) => number === pass.pull);
      needs("a merge", runOf(pull?.branch ?? ""), isCause);
      return inner.merge(pass);
    },
    comment(issue, marker, body) {
      const isEarly = marker.includes("status") && archive.on(issue).length === 0;
      if (isEarly) flag("a comment was written before its cause was saved");
      const id = Number([...body.matchAll(/quorum:answer (\d+)/g)].at(-1)?.[1]);
      issues.commands.find((one) => one.id === id)?.answers.push(body);
      return inner.comment(issue, marker, body);
    },
  };
}
