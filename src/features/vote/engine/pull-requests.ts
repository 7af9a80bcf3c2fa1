// The two actions of a vote on GitHub: holding it among pull requests, and showing its result.
import { assert } from "../../../core/kernel.ts";
import { applyEdits } from "../../../core/patch/apply.ts";
import { spentText } from "../../../core/report/terminal/live.ts";
import type { ActionOf } from "../../../core/run/action.ts";
import { runBranch, statusMarker } from "../../../core/run/names.ts";
import type { VotedPull } from "../../../core/run/started.ts";
import type { ActionContext, ActionOutcome } from "../../../engine/actions/context.ts";
import { baseProject } from "../../../engine/verification/sandbox.ts";
import { withMeansOfRun } from "../../check/engine/pull-request.ts";
import { quotableText } from "../../linked-material/model/material.ts";
import type { HeldVote } from "../model/result.ts";
import { pullName, voteComment } from "../report/comment.ts";
import { entrantOf, type Entrant } from "./poll.ts";

export function voteOnPulls(
  action: ActionOf<"checkPull">,
  context: ActionContext,
): ActionOutcome<"checkPull"> {
  const { run, agents, trees } = context;
  const { check, repository, base, config, project, issue, material } = run.started;
  const [pulls, vote] = [check?.pulls, agents.vote?.bind(agents)];
  assert(!!pulls && !!repository && !!vote, "a vote needs pull requests and agents");
  return withMeansOfRun(action, context, async (means) => {
    const tree = await trees.at(run, base.head);
    const entrants: Entrant[] = [];
    for (const pull of pulls) {
      const sides = { base: await trees.at(run, pull.base), head: await trees.at(run, pull.head) };
      entrants.push({ ...entrantOf(pullName(pull), sides, tree), isForeign: pull.isFork });
    }
    const poll = {
      project: baseProject(repository, { head: base.head, tree }, config, project?.path),
      settings: { ...config, project },
      issue: { ...issue, body: [issue.body, quotableText(material)].join("\n\n").trimEnd() },
      entrants,
    };
    return { result: null, vote: await vote(poll, means) };
  });
}

/** Throws OutsideError. @returns the id of the comment. */
export async function publishVote(context: ActionContext): Promise<number> {
  const { run, github } = context;
  const { check, issue, imported, run: id } = run.started;
  const pulls = check?.pulls ?? [];
  // Anybody with write access can have written an imported result.
  const branch = run.voted && !imported ? await pushOffer(run.voted, pulls, context) : null;
  const body = `${voteComment(run, branch)}\n\n<sub>${spentText(run)}</sub>`;
  return await github.comment(issue.number, statusMarker(id), body);
}

/**
 * A fork's code would run in CI with the repository's secrets, so nothing is pushed that it has a
 * part in. The agent of a repair has read about every candidate.
 * @returns the branch; null if there is none.
 */
async function pushOffer(
  { result: { offer }, commits = [] }: HeldVote,
  pulls: readonly VotedPull[],
  { run, github, trees }: ActionContext,
): Promise<string | null> {
  const start = pulls.find((one) => pullName(one) === offer?.on);
  if (!offer || !start) return null;
  const hasPart = (one: VotedPull): boolean =>
    one === start || offer.repairs.length > 0 || offer.testsOf.includes(pullName(one));
  if (pulls.some((one) => one.isFork && hasPart(one))) return null;
  const tree = await trees.at(run, start.head);
  const changes = applyEdits(
    tree,
    commits.flatMap(({ edits }) => edits),
  );
  // The edits were made after the base was merged in, and may not fit an outdated pull request.
  if (!changes.ok) return null;
  const [branch, onto] = [runBranch(run.started.run), start.head];
  const message = commits.map((one) => one.message).join("\n\n");
  const draft = { branch, parents: [onto], onto, message, expected: null } as const;
  const pushed = await github.commit({ ...draft, changes: changes.value });
  return pushed.ok ? branch : null;
}
