// A maintainer who overrules a decision, and the check that the answer reaches the code.
import type { Run } from "../../src/core/run/state.ts";
import type { Entry } from "../../src/core/tree.ts";
import { listedDecisions } from "../../src/core/decisions/run/listed.ts";
import { readOverruling } from "../../src/core/decisions/run/overrule.ts";
import { chosenWord } from "./examining.ts";

/** The later ones may find a correction in progress, or each other waiting for it. */
const texts = ["1b", "1: Say chosen.", "1: Do say chosen."];

/** The next `/quorum choose` as it is recorded; null if the run would refuse it, or has had all. */
export function overrulingOf(run: Run, at: number) {
  const text = texts[run.commands?.filter(({ key }) => key.startsWith("overrule")).length ?? 0];
  return text === undefined ? null : choiceOf(run, at, { key: `overrule ${at}`, text });
}

/** A `/quorum choose` as it is recorded; null if the run would refuse it. */
export function choiceOf(
  run: Run,
  at: number,
  comment: { key: string; text: string; pull?: number },
) {
  const command = { by: run.started.by, ...comment };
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
