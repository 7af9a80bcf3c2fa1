// Starts the vote of `/quorum vote`. It is a run of its issue that changes nothing, so it neither
// waits for another run there nor holds one up.
import { activeSystems } from "../../../core/ci/what-counts-as-ci.ts";
import { candidatesMax, candidatesMin } from "../../../core/command/candidates.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { checkCommands } from "../../../core/report/command-replies.ts";
import { code } from "../../../core/report/markdown.ts";
import { voteId, type RunId } from "../../../core/run/names.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import { retryUntilLoaded } from "../../../engine/journal/fold.ts";
import type { Comparison } from "../../../engine/ports.ts";
import type { VotedPull } from "../../../features/check/model.ts";
import { NotFound } from "../api/errors.ts";
import { readPullNow, type PullNow } from "../repository/pull-record.ts";
import type { RepositoryPlace } from "../webhook/payload.ts";
import * as refusals from "./refusal-texts.ts";
import { startJudging } from "./pull-checks-and-forks.ts";
import type { CommentOutcome } from "./reply.ts";
import { readBase, readIssue, runSuffixOf, type TriggerContext } from "./start.ts";
import { branchesOf } from "./terms.ts";
import { workflowsWithSecrets } from "./workflow-filters.ts";

/**
 * Throws OutsideError when it has to be tried again.
 * @param named the pull requests; without any, those that would close the issue.
 * @param key the same for every delivery of the command.
 * @returns what came of it, for the log; `error` is what to tell the person.
 */
export function requestVote(
  context: TriggerContext,
  comment: CommentOutcome,
  named: readonly number[],
  key: string,
): Promise<Result<string, string>> {
  const { runs } = context;
  const { place, issue } = comment;
  const run = voteId(place.repository, issue.number, runSuffixOf(key));
  const refuse = (words: string) => no(words.replaceAll("/quorum run", "/quorum vote"));
  return context.turns(`${place.repository.id}/${issue.number}`, async () => {
    if (issue.isPull) return no("A vote is about an issue: write the command there.");
    const earlier = runs.runsOf(place.repository.id, issue.number, "votes");
    if (earlier.some(({ id }) => id === run)) return ok("exists");
    if (issue.isEdited) return refuse(refusals.editedIssue());
    const found = await readPulls(context, comment, named);
    if (!found.ok) return found;
    if ((await runs.hasRoom?.()) === false) return refuse(refusals.noRoom());
    const repository = context.repository(place.repository);
    const main = await readBase(repository, place.defaultBranch);
    if (!main.ok) return refuse(main.error);
    const read = await readIssue(context, { place, issue, at: Date.parse(comment.at) });
    if (!read.ok) return refuse(read.error);
    const branch = found.value[0]?.base ?? place.defaultBranch;
    const target = await repository.head(branch);
    if (target === null) return refuse(refusals.noBranch(branch));
    const [pulls, changes]: [VotedPull[], Comparison[]] = [[], []];
    for (const { number, head, branch: own } of found.value) {
      const change = await repository.compare(target, head);
      pulls.push({ number, head, base: change.base, isFork: own === null });
      changes.push(change);
    }
    const paths = changes.some(({ isCut }) => isCut) ? [] : changes.flatMap((one) => one.paths);
    const withSecrets = usesWorkflowToken(place.repository)
      ? []
      : workflowsWithSecrets(main.value.tree, branchesOf(branch, { run, ...main.value }));
    const activeCi = activeSystems(await context.recentChecks(place.repository, target));
    const ci = {
      ...(withSecrets.length > 0 && { workflowsWithSecrets: withSecrets }),
      ...(activeCi.length > 0 && { activeCi }),
    };
    const started = await startJudging(context, comment, main.value, paths, async () => {
      await endVotes(context, place, issue.number);
      const base = { branch, head: target };
      return { run, check: { ...base, pulls }, ...read.value, base, ...ci };
    });
    return started.ok ? started : refuse(started.error);
  });
}

/**
 * The open vote that a command on its issue is meant for. A stop reaches both it and the issue's
 * run. Any other command goes to the run, unless only the vote has halted.
 */
export async function findVote(
  { runs }: TriggerContext,
  { place, issue }: CommentOutcome,
  command: string,
  run: RunId | null,
): Promise<{ readonly id: RunId; readonly isBeside: boolean } | null> {
  const [vote] = runs.runsOf(place.repository.id, issue.number, "votes");
  if (!vote || vote.standing === "over") return null;
  if (command !== "report" && !checkCommands.includes(command)) return null;
  const [own, other] = await retryUntilLoaded(() => [runs.read(vote.id), run && runs.read(run)]);
  if (!other || isOver(other)) return { id: vote.id, isBeside: false };
  if (command === "stopped") {
    return vote.standing === "stopped"
      ? null
      : { id: vote.id, isBeside: other.phase.kind !== "stopped" };
  }
  const hasHalted = (one: Run | null | undefined) =>
    ["blocked", "stopped"].includes(one?.phase.kind ?? "");
  const isMeant = command !== "report" && hasHalted(own) && !hasHalted(other);
  return isMeant ? { id: vote.id, isBeside: false } : null;
}

export async function endVotes(
  { runs, clock }: TriggerContext,
  { repository }: RepositoryPlace,
  issue: number,
): Promise<void> {
  const open = runs.runsOf(repository.id, issue, "votes").filter((one) => one.standing !== "over");
  for (const { id } of open)
    await runs.tell(id, { kind: "checked", at: clock.now(), result: null });
}

const notHeld = (cause: string) => no(`No vote was held: ${cause}`);

async function readPulls(
  context: TriggerContext,
  { place, issue, at }: CommentOutcome,
  named: readonly number[],
): Promise<Result<readonly PullNow[], string>> {
  const linked =
    named.length > 0 ? [] : await context.threads(place.repository).closing(issue.number);
  const numbers = [
    ...named,
    ...linked.flatMap((one) => (one[0] === "#" ? Number(one.slice(1)) : [])),
  ];
  if (numbers.length < candidatesMin || numbers.length > candidatesMax) {
    return notHeld(
      `it takes ${candidatesMin} to ${candidatesMax} open pull requests, and the number that ` +
        `would close this issue is ${numbers.length}. Name them, as in \`/quorum vote #12 #15\`.`,
    );
  }
  const pulls: PullNow[] = [];
  for (const number of numbers) {
    const pull = await readPullNow(context.api(place.repository), number).catch(
      (error: unknown) => {
        if (error instanceof NotFound) return null;
        throw error;
      },
    );
    if (pull?.state !== "open") return notHeld(`#${number} is no open pull request here.`);
    // A stranger can open or link a pull request after the command, which nobody then has seen.
    const changedAt = Math.max(pull.pushedAt, named.length > 0 ? 0 : pull.updatedAt);
    if (pull.branch === null && changedAt > Date.parse(at)) {
      return notHeld(
        `#${number} is from a fork, and has changed since. Look at it, then comment again.`,
      );
    }
    const [first = pull] = pulls;
    if (pull.base !== first.base) {
      return notHeld(
        `#${first.number} goes into ${code(first.base)}, and #${number} into ${code(pull.base)}. ` +
          "Name pull requests with one base, as in `/quorum vote #12 #15`.",
      );
    }
    pulls.push(pull);
  }
  return ok(pulls);
}
