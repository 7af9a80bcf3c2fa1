// What must hold whenever Quorum passes the gate of a pull request into the base branch.
import type { Sha } from "../../src/core/kernel.ts";
import { pullRequestOf } from "../../src/core/pull-request/record.ts";
import { isFinalOffered } from "../../src/core/pull-request/state.ts";
import type { Event } from "../../src/core/run/event.ts";
import { runBranch, runOfBranch, runOfCheck, type RunId } from "../../src/core/run/names.ts";
import type { Run } from "../../src/core/run/state.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import type { CheckDraft, Repository } from "../../src/engine/ports.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { passesEverywhere } from "./craft.ts";
import { limitation, misdescribed } from "./describer.ts";
import { ancestry, standsAt, type Hub } from "./hub.ts";

interface World {
  readonly github: Hub;
  readonly verified: ReadonlySet<string>;
  flag(what: string): void;
}

interface Journalled {
  readonly run: Run;
  readonly events: readonly Event[];
}

/** The same repository, which checks each gate and each proposal as Quorum sends it. */
export function watchingFinalGates(
  inner: Repository,
  world: World,
  read: (id: RunId) => Journalled | null,
): Repository {
  const { github } = world;
  const judge = (id: RunId | null, faultsOf: (one: Journalled) => readonly string[]): void => {
    const journalled = id && read(id);
    if (!journalled || journalled.run.started.parent) return;
    for (const what of faultsOf(journalled)) world.flag(`${id} ${what}`);
  };
  return {
    ...inner,
    check(draft) {
      if (draft.conclusion === "neutral") world.flag("posted a neutral gate, which allows a merge");
      if (draft.conclusion === "success")
        judge(runOfCheck(draft.externalId), (one) => faultsOfPass(world, draft, one));
      return inner.check(draft);
    },
    // The first gate of several units comes before their description.
    propose(draft) {
      const head = standsAt(github, draft.head);
      if (head && draft.base === "main" && !draft.draft)
        judge(runOfBranch(1, draft.head), (one) =>
          isProposing(one.run) ? faultsOfText(github, head, draft.body, one) : [],
        );
      return inner.propose(draft);
    },
  };
}

/** A halted backlog offers its finished issues without waiting for the editor. */
const isProposing = (run: Run): boolean => run.phase.kind === "closing" && !isFinalOffered(run);

/** Nothing for the gate of a unit's own pull request, whose merge is checked instead. */
function faultsOfPass(
  { github, verified }: Omit<World, "flag">,
  { head, externalId }: CheckDraft,
  journalled: Journalled,
): readonly string[] {
  const [{ run, events }, tree] = [journalled, github.commits.get(head)?.tree];
  const { isOfOnlyUnit, ready, amendments } = run.final;
  if (!tree || !(isOfOnlyUnit || externalId.includes(":final:"))) return [];
  const pull = github.pulls.find(({ branch }) => branch === runBranch(run.started));
  const { written = "", approvedBy = [], approvedAt = [] } = pull ?? {};
  // `unreviewedFlags` checks the units that have a pull request of their own.
  const winners = winnersAt(github, head, run, isOfOnlyUnit ? 0 : (amendments?.from ?? Infinity));
  const polls = events.flatMap((one) => (one.kind === "finalPolled" && one.found) || []);
  // An approval replaces evidence only if it was given once that was not to be expected any more.
  const { givenUpAt = Infinity, doubt } = pullRequestOf(run, "final");
  const isWaived = approvedAt.some((at) => at + 1000 > givenUpAt);
  const isVouched = doubt !== undefined && approvedAt.length > 0;
  const faults = {
    "that the sandbox has not passed": !isWaived && !isVouched && !verified.has(treeDigest(tree)),
    "without green CI": !isWaived && !github.ci.get(head)?.green,
    "that a person pushed and nobody approved": run.branch.foreign.includes(head) && !isVouched,
    "that fails its tests": isVouched && !isWaived && !passesEverywhere(tree),
    "with a red flag that nobody has approved":
      approvedBy.length === 0 && winners.some(({ flags }) => flags.length > 0),
    // The latest poll may have ended while the gate was on its way.
    "against a review that requests changes":
      polls.length > 1 && polls.slice(-2).every((one) => one.changesRequestedBy.length > 0),
  };
  return [
    ...Object.entries(faults).flatMap(([what, is]) => (is ? `passed a final head ${what}` : [])),
    ...(!isWaived && !isVouched && (isOfOnlyUnit || ready)
      ? faultsOfText(github, head, written, journalled)
      : []),
  ];
}

/** The winners that a commit has, from one unit on. */
function winnersAt(github: Hub, head: Sha, { units, final }: Run, from: number) {
  const commits = ancestry(github, head);
  return units.flatMap((state, i) => {
    const { phase, skipped } = state;
    const isThere =
      phase.kind === "merged"
        ? commits.some(({ sha }) => sha === phase.head)
        : i === 0 && final.isOfOnlyUnit;
    return (i >= from && isThere && !skipped && winnerOf(state)) || [];
  });
}

function faultsOfText(github: Hub, head: Sha, text: string, { run, events }: Journalled) {
  const isLimited = winnersAt(github, head, run, 0).some(({ limitations }) => limitations);
  const wrong = misdescribed(text, github, head, events);
  return [
    ...(isLimited && !text.includes(limitation) ? ["hides a limit in its pull request"] : []),
    ...(wrong ? [`offers work ${wrong}`] : []),
  ];
}
