// The result of a vote with a model: the candidate that the examiner took, the calls that show each
// one's faults, and the corrected form.
import { letterOf } from "../../../core/brief/brief.ts";
import { unsteady } from "../../../core/comparison/script-output.ts";
import { claimLine, type Claim } from "../../../core/election/examination.ts";
import { blockingIn, correctedIn, withStatus } from "../../../core/election/findings.ts";
import { hasLostVote } from "../../../core/election/outcome.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { isOutdated } from "../../../core/verify/test-baseline.ts";
import { wholeCommand } from "../../../core/verify/test-report.ts";
import { allRefused, type HeldVote, type VoteResult } from "../model/result.ts";
import { noWorseThan, saferThan, standingsOf, type Row } from "../model/standings.ts";
import { limitationNote } from "../report/words.ts";
import { notesOn, type Contender, type Field } from "./admit.ts";
import { runOwnTests } from "./correction.ts";
import { fixOf, type Elected } from "./election.ts";
import { brokenRows, resultsBy } from "./evidence.ts";
import { showDecisions } from "./examined-patches.ts";

const crashesAlone =
  "The examiner's choice fails a call that works today, while a rival shows no fault.";

export async function resultOfElection(field: Field, elected: Elected): Promise<HeldVote> {
  const { won, first, work, tries, last } = elected;
  // The winner is named as it came, so it needs the tests that only its corrected form has had.
  const isSameCode = last.solution.key === elected.taken.solution.key;
  const tested = isSameCode
    ? last
    : await tries.widely(elected.taken.context.head.tree, elected.taken);
  const taken = "solution" in tested ? tested : elected.taken;
  const { key } = taken.solution;
  const versions = field.versions.map((one) =>
    one.solution.key === key ? taken : (tries.find(one.context.head.tree) ?? one),
  );
  const isExcused = await findExcused(taken, elected);
  const rows = [...(await claimRows(versions, elected)), ...brokenRows(versions, isExcused)];
  const breaks = ({ broken }: Contender) => broken.some(({ name }) => !isExcused(name));
  const isUnsolved = first.stated?.["unsolved"] && correctedIn(first.examination)[0];
  const isRefused = !!isUnsolved || versions.every(breaks);
  const keys = versions.map(({ solution }) => solution.key);
  const safer = saferThan(key, keys, rows);
  const doubt = breaks(taken)
    ? "The best candidate breaks an existing test."
    : (doubtOn(elected, rows) ?? (safer[0] ? crashesAlone : null));
  const winner = isRefused || doubt ? null : taken.name;
  const count = isRefused
    ? { leaders: [], sound: [] }
    : { leaders: [key, ...safer], sound: noWorseThan(key, keys, rows) };
  const { decisions = [] } = won.examined ?? {};
  const disputed = decisions.find(({ isDisputed }) => isDisputed)?.call;
  const fix = fixOf(elected);
  const result: VoteResult = {
    verdict: winner ? "elected" : isRefused ? "refused" : "undecided",
    because: winner ? null : isRefused ? allRefused : doubt,
    question: disputed ? `What should \`${disputed.input}\` give?` : null,
    ...standingsOf(field.columns, rows, { winner, ...count }),
    ...(first.summary && { why: withNames(first.summary, versions) }),
    decisions: await showDecisions(fix || isSameCode ? decisions : [], work),
    evidence: { tests: taken.passed.size, isJudged: true },
    offer: fix && { on: taken.name, repairs: fix.repairs, testsOf: [], diff: fix.diff },
    notes: [
      ...(await notesOnElection(elected)),
      ...(won.limitations ?? []).map(limitationNote),
      ...(await notesOnRemote(versions, elected)),
      ...versions.flatMap(notesOn),
    ],
  };
  return { result, ...(fix && { commits: fix.commits }) };
}

/** A command without test names is outdated only if the winner passes its rewritten tests. */
async function findExcused(taken: Contender, { won, last }: Elected) {
  const outdated = hasLostVote(won) ? [] : (won.outdated ?? []);
  const failsWhole =
    isOutdated(wholeCommand, outdated) && (await runOwnTests(last, taken.code)).failed.length > 0;
  return (name: string) => isOutdated(name, outdated) && !(failsWhole && name === wholeCommand);
}

/** Why the candidate that the examiner took is not named as the winner. */
function doubtOn({ won, first, taken }: Elected, rows: readonly Row[]): string | null {
  if (first.stated?.["unsolved"]) return "The examiner says that no candidate solves the issue.";
  const objected = blockingIn(won.examined);
  const isShown = rows.some(
    ({ call, results }) =>
      results.get(taken.solution.key)?.isWrong && objected.some((one) => one.call?.input === call),
  );
  return isShown ? "The best candidate has a fault that no agent could correct." : null;
}

async function notesOnElection({ won, first, taken }: Elected): Promise<readonly string[]> {
  const { name, context, code } = taken;
  const failed = context.changes.tests[0] ? (await runOwnTests(taken, code)).failed : [];
  const outdated = hasLostVote(won) ? undefined : won.outdated;
  return [
    ...(failed[0]
      ? [`${name} fails tests of its own: ${shortList(failed.map((one) => one.name))}.`]
      : []),
    ...(hasLostVote(won) ? [`No correction of ${name} won the vote.`] : []),
    ...won.objections.map((one) => `A fault is not corrected: ${one}`),
    ...(outdated?.[0] ? [`The issue outdates these tests: ${shortList(outdated)}.`] : []),
    ...(first.examination?.isUncompared ? ["The model ran no call on the candidates."] : []),
  ];
}

/** A reader would otherwise hold a fault against the winner that its rivals have too. */
function notesOnRemote(versions: readonly Contender[], { won, work, taken }: Elected) {
  const prober = work.openProber([]);
  async function ownersOf({ call }: Claim): Promise<string> {
    if (call === null) return taken.name;
    const runs = await Promise.all(versions.map(({ code }) => prober.run(call, code)));
    const owners = versions.filter((_, i) => runs[i]?.result === call.result);
    return owners.map(({ name }) => name).join(" and ") || "the corrected form";
  }
  return Promise.all(
    withStatus(won.examined?.findings ?? [], "rare", "doubted", "old").map(
      async (one) =>
        `${one.status === "old" ? "An old bug" : "A rare fault"} stays in ` +
        `${await ownersOf(one)}: ${claimLine(one)}`,
    ),
  );
}

const withNames = (text: string, versions: readonly Contender[]): string =>
  text.replace(/\b[Vv]ersions? ([A-J](?:(?:,|,? and|,? or) [A-J])*)\b/gu, (_, letters: string) =>
    letters.replace(/[A-J]/gu, (one) => versions.find((__, i) => letterOf(i) === one)?.name ?? one),
  );

/** The case on every candidate, and each claimed fault that one of them shows. */
async function claimRows(
  versions: readonly Contender[],
  { won, first, work, taken, last }: Elected,
) {
  const prober = work.openProber([]);
  async function rowOf(
    { says, call }: Claim,
    isWrong: (text: string, ofTaken: string, today: string) => boolean,
  ) {
    if (call === null) return [];
    const trees = [work.tree, taken.code, last.code, ...versions.map(({ code }) => code)];
    const runs = await Promise.all(trees.map((tree) => prober.run(call, tree)));
    const [today = "", ofTaken = "", corrected = "", ...texts] = runs.map(({ result }) => result);
    const results = resultsBy(versions, (_, i) => {
      const text = texts[i] ?? unsteady;
      return text === unsteady ? null : { text, isWrong: isWrong(text, ofTaken, today) };
    });
    const row: Row = {
      says: withNames(says, versions),
      setup: call.setup,
      call: call.input,
      today,
      ...(!hasLostVote(won) && ![...texts, unsteady].includes(corrected) && { corrected }),
      results,
    };
    return [row];
  }
  const rows = await Promise.all([
    ...(first.examination?.faultsOfRivals ?? []).map((one) =>
      rowOf(one, (text, ofTaken) => text !== ofTaken && text !== one.call?.result),
    ),
    ...correctedIn(won.examined).map((one) => rowOf(one, (text) => text === one.before)),
    ...blockingIn(won.examined).map((one) => rowOf(one, (text) => text === one.call?.result)),
  ]);
  const shown = rows
    .flat()
    .filter(({ results }) => [...results.values()].some((one) => one?.isWrong));
  const { example } = first.examination ?? {};
  const isShown = !example || shown.some(({ call }) => call === example.call?.input);
  const asked = isShown
    ? []
    : await rowOf(example, (text, ofTaken, today) => text === today && text !== ofTaken);
  return [
    ...asked.map((row) => ({ ...row, says: `Asked for: ${row.says}`, isExample: true })),
    ...shown,
  ];
}
