// Turns a check's findings into an issue and a run that fixes them, for `/quorum fix`.
import { quoteWord } from "../../../core/command/replies.ts";
import { parseBaseBranch } from "../../../core/config/settings.ts";
import { no, ok, type Result, type Sha } from "../../../core/kernel.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { code, fitLines } from "../../../core/report/markdown.ts";
import { runOfBranch } from "../../../core/run/names.ts";
import type { CorrectedPull } from "../../../core/run/started.ts";
import { suiteFilesIn, testsReaching } from "../../../core/verify/affected-tests.ts";
import { ifLasting, type Repository } from "../../../engine/ports.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { claimMarkdown } from "../../../features/check/report/claims.ts";
import type { CheckResult } from "../../../features/check/model.ts";
import { findingMarkdown } from "../../../features/check/report/result.ts";
import { readPullNow } from "../repository/pull-record.ts";
import { readLastCheck } from "./pull-checks-and-forks.ts";
import type { CommentOutcome } from "./reply.ts";
import { requestRun, type TriggerContext } from "./start.ts";

/**
 * Carries out `/quorum fix [N]`. Throws OutsideError when it has to be tried again.
 * @param key the same for every delivery of the command.
 * @returns what to tell the person, in either case.
 */
export async function fixFindings(
  context: TriggerContext,
  { place, issue: { number }, sender, at: written }: CommentOutcome,
  nth: number | null,
  key: string,
): Promise<Result<string, string>> {
  const check = await readLastCheck(context, place, number);
  const result = check?.features.check?.result;
  const text = result ? describeFix(result, nth) : null;
  if (!check || text === null) return no(noFindingText(nth));
  const pull = await readPullNow(context.api(place.repository), number);
  if (pull.state === "closed") return no("This pull request is closed, so nothing was done.");
  if (pull.head !== check.started.check?.head) return no(outdatedText);
  const branch = pull.state === "merged" ? pull.base : pull.branch;
  if (branch === null) return no(inForkText);

  const own = runOfBranch(place.repository.id, branch);
  if (own !== null) {
    const sent = { at: context.clock.now(), by: sender, key };
    const told = await context.runs.tell(own, {
      kind: "fixRequested",
      ...sent,
      text,
      pull: number,
    });
    return told.ok ? ok("") : told;
  }
  if (parseBaseBranch(branch) === null) return no(`Quorum cannot work on ${quoteWord(branch)}.`);

  const marker = `<!-- quorum:fix ${check.started.run} ${nth ?? "all"} -->`;
  const title = `Correct what the check of #${number} found`;
  const body = `Base branch: ${code(branch)}\n\n${text}`;
  const draft = { title, body: `${body}\n\n${marker}`, marker, since: check.started.at };
  const repository = context.repository(place.repository);
  const opened = await context
    .turns(marker, () => repository.openIssue(draft))
    .then(
      ok,
      ifLasting(({ message }) => no(message.replace("/quorum retry", "/quorum fix"))),
    );
  if (!opened.ok) return opened;
  // Without an author, its text is not trusted to be merged without an approval.
  const issue = {
    id: 0,
    number: opened.value,
    title,
    body,
    author: null,
    open: true,
    isPull: false,
  };
  const wish = { place, issue, sender, mode: "auto", cause: key, at: Date.parse(written) } as const;
  const corrects = await readCorrected(repository, check.started.base.head, pull.head);
  const started = await requestRun(context, { ...wish, ...(corrects && { corrects }) });
  return started.ok
    ? ok(`#${issue.number} has the run for this fix. Its pull request goes into ${code(branch)}.`)
    : no(`About #${issue.number}: ${started.error}`);
}

const filesMax = 20;

/** Null where it changes no code that an agent may edit, so that a brief has to find the place. */
async function readCorrected(
  repository: Repository,
  base: Sha,
  head: Sha,
): Promise<CorrectedPull | null> {
  const [before, tree] = [await repository.tree(base), await repository.tree(head)];
  const changed = changesBetween(before, tree).map(({ path }) => path);
  const files = changed.filter((path) => !isTestPath(path, tree) && !isProtectedPath(path, tree));
  if (files.length === 0) return null;
  const tests = [...testsReaching({ base: before, tree, changed }), ...suiteFilesIn(tree)];
  return { base, files: files.slice(0, filesMax), tests: tests.slice(0, 1) };
}

/** Without a number: the faults, and what fails the check or else what nobody judged. */
function describeFix(result: CheckResult, nth: number | null) {
  const { verdict, findings, brokenTests, faults = [] } = result;
  const wanted = verdict === "regression" ? "regression" : "difference";
  const chosen = findings.filter(({ kind }, i) => (nth === null ? kind === wanted : i + 1 === nth));
  const tests = nth === null ? brokenTests : [];
  const unmet = faults.filter((_, i) => nth === null || findings.length + i + 1 === nth);
  if (chosen.length + tests.length + unmet.length === 0) return null;
  const parts = [
    ...chosen.map((one) => findingMarkdown({ ...one, others: 0 })),
    ...unmet.map((one) => claimMarkdown(one)),
    ...tests.map((name) => `The test ${code(name)} must pass again, unchanged.`),
  ];
  return [fixTask, ...fitLines(parts, 12_000, (left) => `${left} more are left for later.`)].join(
    "\n\n",
  );
}

const fixTask =
  "Each call below must give the result from before the pull request again or, for a fault, " +
  "the one that it should give. Keep what the pull request was meant to change. Add each call, " +
  "with that result, to the repository's tests.";

const noFindingText = (nth: number | null): string =>
  `No finished check here has a finding${nth === null ? "" : ` ${nth}`}, so nothing was done. ` +
  "On a pull request of Quorum's, write `/quorum fix` with the change that you want.";

const outdatedText =
  "Nothing was done: the findings are about an earlier commit. Comment `/quorum check` first.";

const inForkText =
  "Nothing was done: Quorum cannot push to a fork, and a copy of its code in this repository " +
  "would run in CI with your secrets. Ask the author for the fix, or comment `/quorum fix` after " +
  "the merge.";
