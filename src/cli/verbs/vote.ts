// `quorum vote`: elects one of several patches for an issue, and shows the calls that decide.
import { resolve } from "node:path";
import { shortSha } from "../../core/kernel.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { holdVote } from "../../features/vote/engine/vote.ts";
import { undecided, withUnread, type VoteResult } from "../../features/vote/model/result.ts";
import { voteText } from "../../features/vote/report/terminal.ts";
import { readCandidates, writeOffer } from "../checkout/candidates.ts";
import { dayAfterOldCommit } from "../checkout/change.ts";
import { openCheckout } from "../checkout/checkout.ts";
import { machineClock } from "../../adapters/clock.ts";
import { candidatesMax, candidatesMin } from "../../core/command/candidates.ts";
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
import { host } from "../container/host.ts";
import { issueOf } from "../issue-file.ts";
import { probeOf, withoutProbe } from "../probe-file.ts";
import { callersFolder } from "../terminal.ts";
import { flag, Misuse, operandsOf, option, textOf, type OptionValues, type Verb } from "../verb.ts";

const exitCodes = { elected: 0, refused: 1, undecided: 2 } as const;
const { repo, model, probe, test, project, budget, json } = sharedOptions;

export const verb: Verb = {
  options: {
    repo,
    base: option(
      "REF",
      "apply the candidates to this (default: where the newest one left the main branch)",
    ),
    issue: option("FILE", "what the candidates are to do; a model needs it"),
    model,
    probe,
    quick: flag("run only the probe, and name no winner"),
    test,
    project,
    budget,
    json,
  },
  takesOperands: true,
  usage:
    "npm run quorum -- vote --repo ~/project --issue ~/issue.md fix-a fix-b ~/attempt.patch\n" +
    "npm run quorum -- vote --repo ~/project --model none --json ~/worktrees/*",

  async run(values, terminal) {
    const { result, spent } = await runJudgment(terminal, undecided, (own, stop) =>
      voteInCheckout(operandsOf(values), values, { spent: own, stop }),
    );
    if (values["json"]) printJson({ ...result, spent });
    else console.log(`\n${voteText(result)}`);
    return exitCodes[result.verdict];
  },
};

/** Throws Refusal. */
export async function voteInCheckout(
  names: readonly string[],
  values: OptionValues,
  caller: JudgmentCaller,
): Promise<VoteResult> {
  requireUsable(names, values);
  const hasIssue = textOf(values, "issue") !== null;
  const wanted = modelKindOf(values);
  const issue = hasIssue ? issueOf(values) : { title: "", body: "" };
  const givenProbe = await probeOf(values, caller.script);
  const checkout = openCheckout(resolve(callersFolder(), textOf(values, "repo") ?? "."));
  const { commit, base, notes, ...read } = await readCandidates(
    checkout,
    names,
    textOf(values, "base"),
    caller.folder,
  );
  const entrants = read.entrants.map((one) => {
    if (!("tree" in one)) return one;
    const folder = host?.operands[one.name] ?? resolve(callersFolder(), one.name);
    return { ...one, tree: withoutProbe({ base, head: one.tree }, folder, givenProbe) };
  });
  if (!hasIssue && wanted === "openai" && !values["quick"])
    notes.push("No model was asked, because --issue is missing.");
  printStep(`comparing ${names.length} candidates on ${shortSha(commit)}`);
  const changes = entrants.flatMap((one) => ("tree" in one ? changesBetween(base, one.tree) : []));
  const poll = {
    ...readTerms(checkout, values, { commit, tree: base }, changes),
    issue,
    entrants,
    givenProbe,
    isQuick: values["quick"] === true,
    writtenBy: dayAfterOldCommit({ ...checkout, head: commit, dirty: false }, machineClock.now()),
  };
  const model = hasIssue ? wanted : "none";
  const terms = { who: "The vote", checkout, config: poll.settings, model, ...caller } as const;
  const { result, commits } = await withCheckMeans(terms, (means) => holdVote(poll, means));
  const start = entrants.find(({ name }) => name === result.offer?.on);
  const offer =
    result.offer && commits && start && "tree" in start
      ? { ...result.offer, ...(await writeOffer(checkout, { commit, tree: base }, start, commits)) }
      : null;
  return { ...withUnread(result, read.unread), offer, notes: [...notes, ...result.notes] };
}

/** Throws Misuse. */
function requireUsable(names: readonly string[], values: OptionValues): void {
  if (names.length < candidatesMin || names.length > candidatesMax) {
    throw new Misuse(
      `Name ${candidatesMin} to ${candidatesMax} candidates, not ${names.length}. ` +
        "Each is a branch, a commit, a worktree or a patch file.",
    );
  }
  const twice = names.find((name, i) => names.indexOf(name) < i);
  if (twice !== undefined) throw new Misuse(`${twice} is named twice; name it once.`);
  const hasIssue = textOf(values, "issue") !== null;
  if (!hasIssue && textOf(values, "model") === "openai") {
    throw new Misuse("A model judges the candidates by their issue, so add --issue FILE.");
  }
  if (values["quick"] && (!values["probe"] || hasIssue)) {
    const remedy = values["probe"] ? "leave out --issue" : "give --probe FILE, and no --issue";
    throw new Misuse(`--quick runs only your own calls: ${remedy}.`);
  }
}
