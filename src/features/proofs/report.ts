// What was proved, about what, and under which assumptions. It rests on provers' reports alone.
import { hasBecomeReady, isSingle } from "../../core/pull-request/state.ts";
import { code, fenced, fitLines, flat, neutral } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { unitContext } from "../../core/run/unit/terms.ts";
import type { ProvedTheorem, ProverResult } from "./model/verdict.ts";
import { isDecidedByProver, proverResultsOf } from "./run.ts";

const scopeCaveat =
  "A proof shows its statement about the definitions in the prover's files, and nothing more. " +
  "If those are a model of other code, that code is not proved.";

/** For each prover, the counts of the last unit and what all of them proved. */
function resultsOf(run: Run, i?: number): readonly ProverResult[] {
  const all = run.units
    .filter((state, j) => (i === undefined ? state.phase.kind === "merged" : j === i))
    .flatMap(proverResultsOf)
    // Units are not merged in the plan's order, and none leaves more unproved than it found.
    .toSorted((a, b) => b.openCount - a.openCount);
  return [...Map.groupBy(all, ({ prover }) => prover).values()].flatMap((list) =>
    list.slice(-1).map((last) => {
      const proved = new Map(list.flatMap((one) => one.proved).map((one) => [one.name, one]));
      const kept = Math.max(0, last.kept + last.proved.length - proved.size);
      return { ...last, proved: [...proved.values()], kept };
    }),
  );
}

type Quote = (text: string, max: number) => string;

const axiomsText = ({ axioms }: ProvedTheorem, quote: Quote): string =>
  axioms.length === 0
    ? "no axioms reported"
    : `assuming ${axioms.map((one) => quote(one, 120)).join(", ")}`;

const claimText = (one: ProvedTheorem, quote: Quote): string =>
  `${quote(one.name, 200)}${one.path && ` in ${quote(one.path, 200)}`}, ${axiomsText(one, quote)}`;

function otherTheoremLines(
  { kept, open, openCount }: ProverResult,
  quote: Quote,
): readonly string[] {
  const names = open.map((name) => quote(name, 120)).join(", ");
  const more = openCount > open.length ? ` and ${openCount - open.length} more` : "";
  return [
    ...(kept > 0 ? [`Still proved: ${many(kept, "other theorem")}.`] : []),
    ...(openCount > 0 ? [`Not proved: ${names}${more}.`] : []),
  ];
}

const leadText = ({ tool, proved }: ProverResult, quote: Quote): string =>
  `${quote(tool, 60)} rejected the canary and accepted ` +
  (proved.length === 0
    ? "the files, with no new proof."
    : `the proofs of ${many(proved.length, "theorem")}:`);

/** The section of a pull request, for unit `i` or for all merged units; nothing without provers. */
export function proofsMarkdown(run: Run, i?: number): readonly string[] {
  const results = resultsOf(run, isSingle(run) && hasBecomeReady(run) ? undefined : i);
  const parts = results.flatMap((result) => [
    leadText(result, neutral),
    ...fitLines(
      result.proved.map(
        (one) => `${claimText(one, code)}${one.statement && `\n${fenced(one.statement, 1200)}`}`,
      ),
      6000 / results.length,
      (left) => `… and ${left} more.`,
    ),
    ...otherTheoremLines(result, code),
  ]);
  const later =
    "A manual commit or an update from the base branch can change these statements and axioms; " +
    "`quorum/gate` says whether the prover accepts the latest commit.";
  return parts.length === 0 ? [] : ["### What was proved", ...parts, `${scopeCaveat} ${later}`];
}

/** What `proofsMarkdown` says of the whole run, for a terminal. */
export function proofsText(run: Run): readonly string[] {
  const lines = resultsOf(run).flatMap((result) => [
    leadText(result, flat),
    ...result.proved.map(
      (one) => `  ${claimText(one, flat)}${one.statement && `\n    ${flat(one.statement, 600)}`}`,
    ),
    ...otherTheoremLines(result, flat),
  ]);
  return lines.length === 0 ? [] : [[...lines, scopeCaveat].join("\n")];
}

export function firstProofLine(run: Run, i = 0): readonly string[] {
  if (!isDecidedByProver(run.started, unitContext(run, i).unit)) return [];
  const answers = many(winnerOf(run.units[i])?.samples ?? 0, "answer");
  return [`- The first proof that the prover and its reviewers accepted won, of ${answers}.`];
}
