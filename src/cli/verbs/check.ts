// `quorum check`: what the working tree changes for callers, shown by running it beside its base.
import { resolve } from "node:path";
import { machineClock } from "../../adapters/clock.ts";
import { issueText } from "../../core/brief/issue.ts";
import { shortSha } from "../../core/kernel.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { checkChange } from "../../features/check/engine/check.ts";
import type { CheckedChange, CheckMeans } from "../../features/check/engine/context.ts";
import { emptyResult, type CheckResult } from "../../features/check/model.ts";
import { checkSarif, checkText } from "../../features/check/report/result.ts";
import { writeOffer } from "../checkout/candidates.ts";
import { baseAfterMerge, dayAfterOldCommit, readSides, stackedNotes } from "../checkout/change.ts";
import { openCheckout, type Checkout } from "../checkout/checkout.ts";
import { withEarlierWork } from "../checkout/earlier-work.ts";
import { uncomparedNotes } from "../checkout/elsewhere.ts";
import { findBase } from "../ci/base.ts";
import { issueOf } from "../issue-file.ts";
import {
  modelKindOf,
  printJson,
  printStep,
  readTerms,
  runJudgment,
  sharedOptions,
  withCheckMeans,
  type JudgmentCaller,
} from "../judging.ts";
import { probeOf, withoutProbe } from "../probe-file.ts";
import { environment } from "../secrets.ts";
import { callersFolder } from "../terminal.ts";
import { flag, Misuse, option, textOf, type OptionValues, type Verb } from "../verb.ts";

const exitCodes = { passed: 0, regression: 1, unjudged: 2 } as const;
const onlyVariedTests =
  "All calls came from your tests, and such calls miss most regressions. A probe adds others.";
const { repo, model, probe, test, project, budget, json } = sharedOptions;

export const verb: Verb = {
  options: {
    repo,
    base: option("REF", "compare with the merge base of this and HEAD (default: the main branch)"),
    committed: flag("leave out uncommitted work, such as a job's leftovers"),
    model,
    description: option("TEXT", "what the change is meant to do, besides its commit messages"),
    issue: option("FILE", "what was asked for; a model then also reports faults and decisions"),
    fix: flag("offer corrections with their tests, on a branch; needs a model"),
    probe,
    test,
    quick: flag("answer sooner: try fewer tests and calls, or only the probe"),
    "all-tests": flag("run the whole suite, not only the tests near the change"),
    project,
    budget,
    json,
    sarif: flag("print the result as SARIF 2.1.0, for code scanning"),
    turn: option("FILE", "used by the hook that `init --agent` installs"),
  },
  usage:
    "npm run quorum -- check --repo ~/project\n" +
    "npm run quorum -- check --repo ~/project --base HEAD^ --model none --json",

  async run(values, terminal) {
    if (values["json"] && values["sarif"]) throw new Misuse("Give --json or --sarif, not both.");
    if (values["quick"] && values["all-tests"]) {
      throw new Misuse("Give --quick or --all-tests, not both.");
    }
    const { result, spent } = await runJudgment(
      terminal,
      (because): CheckResult => ({ ...emptyResult, verdict: "unjudged", because }),
      (own, stop) => checkCheckout(values, { spent: own, stop }),
    );
    if (values["sarif"]) printJson(checkSarif(result));
    else if (values["json"]) printJson({ ...result, spent });
    else console.log(`\n${checkText(result)}`);
    return exitCodes[result.verdict];
  },
};

/** Throws Refusal. */
export async function checkCheckout(
  values: OptionValues,
  caller: JudgmentCaller,
): Promise<CheckResult> {
  const kind = modelKindOf(values);
  const issue = askedFor(values, kind);
  const givenProbe = await probeOf(values, caller.script);
  const checkout = openCheckout(resolve(callersFolder(), textOf(values, "repo") ?? "."));
  const base = await findBase(checkout, textOf(values, "base"), environment(), caller.stop);
  const [{ name }, isCommitOnly] = [base, values["committed"] === true];
  const commit =
    isCommitOnly || base.fetchInto
      ? base.commit
      : baseAfterMerge(checkout, textOf(values, "base"), base.commit);
  const side = isCommitOnly ? "HEAD" : "the working tree";
  printStep(`comparing ${side} with ${shortSha(commit)}${name === commit ? "" : ` (${name})`}`);
  const sides = await readSides(checkout, commit, { ...base, isCommitOnly, withSubmodules: true });
  const head = withoutProbe(sides, checkout.path, givenProbe);
  const [turn, committed] = [textOf(values, "turn"), { commit, tree: sides.base }];
  const before = turn ? await withEarlierWork(checkout, committed, head, turn) : committed;
  const changes = changesBetween(before.tree, head);
  const notes = [
    ...sides.notes,
    ...(textOf(values, "base") ? [] : stackedNotes(checkout, commit)),
    ...(isCommitOnly ? [] : uncomparedNotes(checkout.path, !changes[0])),
  ];
  const change = {
    ...readTerms(checkout, values, before, changes),
    head,
    description: [textOf(values, "description"), base.description].join("\n").trim(),
    issue,
    trustsManifests: true,
    writtenBy: dayAfterOldCommit(checkout, machineClock.now()),
    runsAllTests: values["all-tests"] === true,
    isQuick: values["quick"] === true,
    givenProbe,
  };
  if (isCommitOnly && commit === checkout.head) {
    const because = `HEAD is its own base (${name}). Name another base, such as HEAD^.`;
    return { ...emptyResult, verdict: "unjudged", because };
  }
  if (changes.length === 0) {
    const hint = "Nothing differs from the base. To check the last commit, add --base HEAD^.";
    return withUnread({ ...emptyResult, notes: sides.unread[0] ? notes : [...notes, hint] }, sides);
  }
  const result = await withCheckMeans(
    { who: "The check", checkout, config: change.settings, model: kind, ...caller },
    (means) =>
      means.agent
        ? checkWithModel(change, means, values["fix"] ? checkout : null)
        : checkChange(change, means),
  );
  const isWeak = result.verdict === "passed" && result.comparedCalls > 0 && kind === "none";
  const caveat = isWeak && !givenProbe ? [onlyVariedTests] : [];
  return withUnread({ ...result, notes: [...notes, ...result.notes, ...caveat] }, sides);
}

/** A change that was read only in part cannot pass. */
function withUnread(result: CheckResult, { unread }: { unread: readonly string[] }): CheckResult {
  if (unread.length === 0) return result;
  const because = `The uncommitted work in these submodules was left out: ${unread.join(", ")}`;
  return result.verdict === "passed"
    ? { ...result, verdict: "unjudged", because }
    : { ...result, notes: [...result.notes, because] };
}

/** The text of `--issue`. Throws Refusal. */
function askedFor(values: OptionValues, kind: "none" | "openai"): string | undefined {
  const option = ["issue", "fix"].find((name) => values[name]);
  if (option && kind === "none") {
    const remedy = values["model"] === "none" ? "leave out --model none" : "set OPENAI_API_KEY";
    throw new Misuse(`--${option} needs a model: ${remedy}.`);
  }
  return textOf(values, "issue") === null ? undefined : issueText(issueOf(values));
}

/** Only this loads the election. @param fixed the checkout for which a fix is wanted. */
async function checkWithModel(change: CheckedChange, means: CheckMeans, fixed: Checkout | null) {
  const { examineChange } = await import("../../features/vote/engine/examine-change.ts");
  let findings = "";
  const keep = (result: CheckResult) => void (findings = checkText(result));
  const examined = examineChange(change, means, fixed !== null, keep);
  // Whoever interrupts the fix has paid for the check.
  examined.catch(() => findings && console.error(`\n${findings}\n`));
  const { commits, ...result } = await examined;
  if (!fixed || !commits || !result.fix) return result;
  const start = { name: "the work that was not committed", tree: change.head };
  const place = await writeOffer(fixed, { commit: fixed.head }, start, commits, "fix");
  return { ...result, fix: { ...result.fix, ...place } };
}
