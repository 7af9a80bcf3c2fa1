// The actions on the run as a whole: its branch, its final pull request and its status comment.
import { readingOf } from "../../core/gate/confirm.ts";
import { finalPull } from "../../core/report/pull.ts";
import { statusComment } from "../../core/report/status.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { runBranch, statusMarker } from "../../core/run/names.ts";
import { pollCi } from "./ci.ts";
import type { GitHubContext, Outcome } from "./context.ts";
import { branchElsewhere, missingBranch } from "./outside-changes.ts";
import { OutsideError } from "../ports.ts";

export async function openBranch(
  action: ActionOf<"openBranch">,
  context: GitHubContext,
): Outcome<"openBranch"> {
  const { run, github, now } = context;
  const { base, config } = run.started;
  if (run.single || config.merge.into === "base") {
    const head = await github.head(base.branch);
    if (head === null) throw gone(base.branch);
    return [{ kind: "lineOpened", at: now(), head }];
  }
  const made = await github.createBranch(run.branch.name, action.at);
  if (made.ok) return [{ kind: "lineOpened", at: now(), head: made.value }];
  const head = await github.head(run.branch.name);
  if (head === null) throw gone(run.branch.name);
  return [{ kind: "lineOpened", at: now(), head }];
}

export async function pollBranch(
  { head }: ActionOf<"pollBranch">,
  context: GitHubContext,
): Outcome<"pollBranch"> {
  const ci = await pollCi({ head, last: context.run.branchCi, demanded: true }, context);
  return [{ kind: "lineLooked", at: context.now(), head, ...readingOf(ci) }];
}

export async function openFinal(
  action: ActionOf<"openFinal">,
  context: GitHubContext,
): Outcome<"openFinal"> {
  const { run, github, now } = context;
  const { draft } = action;
  // What is proposed is what was measured.
  const elsewhere = run.branchMeasured ? await branchElsewhere(context) : null;
  if (elsewhere !== null) return [elsewhere];
  const { title, body } = finalPull(run, draft);
  const head = runBranch(run.started.run);
  const wanted = { head, base: run.started.base.branch, title, body, draft };
  const made = await github.propose(wanted);
  if (!made.ok) {
    if ((await github.head(head)) === null) return [missingBranch(run, now())];
    if ((await github.head(wanted.base)) === null) throw gone(wanted.base);
    const message = `GitHub refused the final pull request: ${made.error.because}`;
    throw new OutsideError(message, { outcome: "none", lasting: true });
  }
  if (run.final !== null && !draft) await github.describe(made.value, wanted);
  return [{ kind: "finalOpened", at: now(), pull: made.value, draft }];
}

export async function publish(
  { revision }: ActionOf<"publish">,
  { run, github, now }: GitHubContext,
): Outcome<"publish"> {
  const { issue, run: id } = run.started;
  const comment = await github.comment(issue.number, statusMarker(id), statusComment(run));
  return [{ kind: "published", at: now(), revision, comment }];
}

const gone = (branch: string): OutsideError =>
  new OutsideError(`the branch ${branch} does not exist; create it again, then \`/quorum retry\``, {
    outcome: "none",
    lasting: true,
  });
