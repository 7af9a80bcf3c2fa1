// The actions on the draft of a halted run: its branch, and its pull request.
import { definedFields, no, ok, type Result, type Sha } from "../../core/kernel.ts";
import {
  draftCommitMessage,
  draftGate,
  draftPull,
  replacedNote,
} from "../../core/report/delivery.ts";
import { keyOf } from "../../core/run/action.ts";
import { deliverableOf, draftBaseOf, type Deliverable } from "../../core/run/delivery.ts";
import type { DeliveredPart, PushedResult } from "../../core/run/event.ts";
import { draftBranch } from "../../core/run/names.ts";
import type { Delivery, Run } from "../../core/run/state.ts";
import { commitByRules } from "../tree/conventions.ts";
import { lastingError, OutsideError, passingError } from "../ports.ts";
import { changesBetween } from "../tree/merge.ts";
import { closeUntouchedPull } from "./cleanup.ts";
import type { GitHubContext, Performer, TreeContext } from "./context.ts";
import { writeGate } from "./gate.ts";

export const pushResult: Performer<"pushResult", TreeContext> = async (_, context) => {
  const { run, github, now } = context;
  const contents = deliverableOf(run);
  if (contents === null) return [];
  const left = { kind: "resultWithdrawn", isLeft: true } as const;
  if (run.delivery?.standing === "open" && run.delivery.pull !== null) {
    const { state } = await github.pull(run.delivery.pull);
    // A withdrawal that failed may have closed it all the same.
    if (state === "closed" && run.retries.has(keyOf({ kind: "withdrawResult" })))
      return [{ kind: "resultWithdrawn", at: now() }];
    if (state !== "open") return [{ ...left, at: now() }];
  }
  const pushed = await commitResult(contents, context);
  if (pushed.ok) return [{ kind: "resultPushed", at: now(), draft: pushed.value }];
  if (run.delivery) return [{ ...left, at: now() }];
  throw lastingError(pushed.error);
};

/**
 * Puts the contents on the draft's branch, unless a person has committed there. It trusts the
 * branch and not the journal, so it also follows a commit that was never recorded. Throws
 * OutsideError.
 */
export async function commitResult(
  contents: Deliverable,
  context: TreeContext,
): Promise<Result<PushedResult, string>> {
  const { run, github, trees } = context;
  const { onto, tree, parts } = await buildDraft(contents, context);
  const draft = { key: contents.key, merged: contents.merged, parts };
  const branch = draftBranch(run.started);
  const head = await github.head(branch);
  const found = head && (await github.compare(onto, head));
  // The draft may rest on people's commits of the run branch, which are not commits to the draft.
  const isOwn = head === run.delivery?.head;
  if (found?.commits.length && !isOwn) return no(`somebody else has committed to ${branch}`);
  const hasOnto = found?.base === onto;
  if (head && hasOnto && changesBetween(await trees.at(run, head), tree).length === 0) {
    return ok({ ...draft, head });
  }
  const pushed = await commitByRules(
    {
      branch,
      parents: head === null ? [onto] : hasOnto ? [head] : [head, onto],
      onto,
      changes: changesBetween(await trees.at(run, onto), tree),
      message: draftCommitMessage(run),
      expected: head,
    },
    context,
  );
  if (pushed.ok) return ok({ ...draft, head: pushed.value });
  throw passingError(`GitHub does not show yet where ${branch} moved`);
}

/**
 * Where the base has moved away from under every result, the first one's own commit serves. Work
 * that began ahead has none: it would lack the code below it, or bring code that was never merged.
 */
async function buildDraft(contents: Deliverable, context: TreeContext) {
  const built = await applyResults(contents, draftBaseOf(context.run), context);
  if (built.parts.length + contents.merged > 0) return built;
  const [first] = contents.results;
  const stack = context.run.units[first?.unit ?? -1]?.ahead?.stack;
  const hasCommit = first !== undefined && first.onto !== stack?.onto;
  const earlier = hasCommit ? await applyResults(contents, first.onto, context) : null;
  if (earlier?.parts.length) return earlier;
  const because = "its edits do not apply to the branch any more";
  throw lastingError(because);
}

/** A result that conflicts with an earlier one is left out. */
async function applyResults({ results }: Deliverable, onto: Sha, { run, trees }: TreeContext) {
  let tree = await trees.at(run, onto);
  const parts: DeliveredPart[] = [];
  for (const result of results) {
    const built = await trees.elected(run, result.unit, result, tree);
    if (!built.ok) continue;
    tree = built.value.tree;
    const { unit, evidence, flags, fault, summary } = result;
    // A verification says nothing about another tree.
    const isOtherTree = evidence === "verified" && (result.onto !== onto || results.length > 1);
    const standing = isOtherTree ? "elected" : evidence;
    parts.push({ unit, evidence: standing, flags, ...definedFields({ fault, summary }) });
  }
  return { onto, tree, parts };
}

const pullOf = (run: Run, draft: Delivery) => ({
  ...draftPull(run, draft),
  head: draftBranch(run.started),
  base: run.started.base.branch,
  draft: true,
});

export const proposeResult: Performer<"proposeResult", GitHubContext> = async (_, context) => {
  const { run, github, now } = context;
  const { delivery: draft, started } = run;
  if (!draft) return [];
  // The failed gate comes first, because some repositories have no draft pull requests.
  const failed = { status: "completed", conclusion: "failure", ...draftGate } as const;
  await writeGate(context, { owner: started.run, name: "draft", head: draft.head }, failed);
  const wanted = pullOf(run, draft);
  // GitHub may have given it another base since, under which it would not be found.
  const isOpen = draft.pull !== null && (await github.pull(draft.pull)).state === "open";
  const made = isOpen ? ok(draft.pull) : await github.propose(wanted);
  if (!made.ok) {
    throw new OutsideError(made.error.because, { outcome: "none", lasting: !made.error.mayLag });
  }
  if (draft.pull !== null) await github.describe(made.value, wanted);
  return [{ kind: "resultProposed", at: now(), pull: made.value }];
};

/**
 * The branch stays, and a draft with a person's commits stays open. Its description names its
 * successor, because a comment would notify people of nothing that they have to do.
 */
export const withdrawResult: Performer<"withdrawResult", GitHubContext> = async (
  _,
  { run, github, now },
) => {
  const { delivery: draft } = run;
  if (!draft || draft.pull === null) return [];
  const { pull } = draft;
  const { state, head } = await github.pull(pull);
  if (state === "open") {
    const words = pullOf(run, draft);
    await github.describe(pull, { ...words, body: `${replacedNote(run)}\n\n${words.body}` });
  }
  const isOwn = state === "open" && head === draft.head;
  if (isOwn) await github.close(pull);
  const isClosed = isOwn || (await closeUntouchedPull(github, pull));
  return [{ kind: "resultWithdrawn", at: now(), ...(!isClosed && { isLeft: true as const }) }];
};
