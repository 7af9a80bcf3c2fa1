// A maintainer who overrules a decision, and the check that the answer reaches the code.
import type { Run } from "../../src/core/run/state.ts";
import type { Entry } from "../../src/core/tree.ts";
import { listedDecisions } from "../../src/features/decisions/run/listed.ts";
import { readOverruling } from "../../src/features/decisions/run/overrule.ts";
import { chosenWord } from "./examining.ts";

/** `/quorum choose 1b` as it is recorded; null if the run would refuse it, or has had one. */
export function overrulingOf(run: Run, at: number) {
  if (run.remarks?.rounds.length) return null;
  const command = { by: run.started.by, key: `overrule ${at}`, text: "1b" };
  const read = readOverruling(run, { kind: "chosen", at, unit: null, ...command });
  return read?.ok ? read.value : null;
}

export const overruledIn = (run: Run) => listedDecisions(run).filter(({ answer }) => answer);

/** An answer that a pull request shows as carried out must be in the final tree. */
export const lostAnswers = (run: Run, final: ReadonlyMap<string, Entry>): readonly string[] =>
  overruledIn(run).flatMap(({ call }) =>
    call && final.get(call.input)?.content !== chosenWord
      ? `the answer on ${call.input} is missing in the end`
      : [],
  );
