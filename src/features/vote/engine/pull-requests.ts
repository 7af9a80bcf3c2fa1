// The two actions of a vote on GitHub: holding it among pull requests, and showing its result.
import { assert } from "../../../core/kernel.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { isRiskyToRun } from "../../../core/red-flags/doubts.ts";
import { spentText } from "../../../core/report/terminal/live.ts";
import { runBranch, statusMarker } from "../../../core/run/names.ts";
import type { Started } from "../../../core/run/started.ts";
import type { ActionContext, Performer } from "../../../engine/actions/context.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { redact, redactedJson } from "../../../engine/secrets.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { baseProject } from "../../../engine/verification/sandbox.ts";
import { withMeansOfRun } from "../../check/engine/pull-request.ts";
import { ciWithSecretsOf } from "../../../core/held-pushes/run.ts";
import type { VotedPull } from "../../check/model.ts";
import { quotableText } from "../../linked-material/model/material.ts";
import type { HeldVote, VoteResult } from "../model/result.ts";
import { pullName, voteComment } from "../report/comment.ts";
import { entrantOf, type Entrant } from "./poll.ts";

export const voteOnPulls: Performer<"checkPull"> = (action, context) => {
  const { run, agents, trees } = context;
  const { check, repository, base, config, project, issue, material } = run.started;
  const [pulls, vote] = [check?.pulls, agents.vote?.bind(agents)];
  assert(!!pulls && !!repository && !!vote, "a vote needs pull requests and agents");
  return withMeansOfRun(action, context, async (means) => {
    const tree = await trees.at(run, base.head);
    const entrants: Entrant[] = [];
    for (const pull of pulls) entrants.push(await readEntrant(pull, context));
    // The issue may mention a candidate, whose words and author must not become part of it.
    const texts = (material?.texts ?? []).filter(
      ({ name }) => !pulls.some(({ number }) => new RegExp(`[#/]${number}\\b`, "u").test(name)),
    );
    const linked = quotableText(material && { ...material, texts });
    const poll = {
      project: baseProject(repository, { head: base.head, tree }, config, project?.path),
      settings: { ...config, project },
      issue: { ...issue, body: [issue.body, linked].join("\n\n").trimEnd() },
      entrants,
    };
    return { result: null, vote: storable(await vote(poll, means), run.started) };
  });
};

async function readEntrant(pull: VotedPull, { run, trees }: ActionContext): Promise<Entrant> {
  const sides = { base: await trees.at(run, pull.base), head: await trees.at(run, pull.head) };
  const base = await trees.at(run, run.started.base.head);
  return { ...entrantOf(pullName(pull), sides, base), isForeign: pull.isFork };
}

const editCharsMax = 200_000;

/**
 * The vote without secrets, and without commits that are not to be pushed. A fork's code would run
 * in CI with the repository's secrets, and an examiner has read every candidate. So would flagged
 * code, of which an offer can have only the kinds that its candidate has.
 */
function storable({ result, commits }: HeldVote, started: Started): HeldVote {
  const { on, testsOf = [] } = result.offer ?? {};
  const isExamined = result.evidence?.isJudged === true;
  const hasPart = (name: string) => name === on || isExamined || testsOf.includes(name);
  const isForeign = started.check?.pulls?.some((one) => one.isFork && hasPart(pullName(one)));
  const isFlagged = result.candidates.find(({ name }) => name === on)?.flags.some(isRiskyToRun);
  const isHeld = !!isForeign || (isFlagged && ciWithSecretsOf({ started, units: [] }).length > 0);
  const edits = JSON.stringify(commits ?? []);
  const mayPush = commits && !isHeld && edits.length <= editCharsMax && redact(edits) === edits;
  return { result: JSON.parse(redactedJson(result)) as VoteResult, ...(mayPush && { commits }) };
}

/** Throws OutsideError. @returns the id of the comment. */
export async function publishVote(context: ActionContext): Promise<number> {
  const { run, github } = context;
  const { issue, imported, run: id } = run.started;
  // Anybody with write access can have written an imported result.
  const branch =
    run.features.vote && !imported ? await pushOffer(run.features.vote, context) : null;
  const body = `${voteComment(run, branch)}\n\n<sub>${spentText(run)}</sub>`;
  return await github.comment(issue.number, statusMarker(id), body);
}

/** Pushes the tree that was tried, which has the base merged in. @returns the branch, if any. */
async function pushOffer(
  { result: { offer }, commits }: HeldVote,
  context: ActionContext,
): Promise<string | null> {
  const { run, github, trees } = context;
  const { check, base } = run.started;
  const start = check?.pulls?.find((one) => pullName(one) === offer?.on);
  if (!commits || !start) return null;
  try {
    const entrant = await readEntrant(start, context);
    assert("tree" in entrant, "an offer is made on a candidate that applies");
    const tree = commits.reduce((one, { edits }) => treeAfterEdits(one, edits), entrant.tree);
    const pushed = await github.commit({
      branch: runBranch(run.started),
      parents: start.base === base.head ? [start.head] : [start.head, base.head],
      onto: start.head,
      changes: changesBetween(await trees.at(run, start.head), tree),
      message: commits.map(({ message }) => message).join("\n\n"),
      expected: null,
    });
    return pushed.ok ? runBranch(run.started) : null;
  } catch (error) {
    // A branch rule must not cost the result. The comment then has the patch.
    if (error instanceof OutsideError && error.lasting) return null;
    throw error;
  }
}
