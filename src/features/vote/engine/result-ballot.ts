// A ballot on the results of the candidates.
import { openNewOptions, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import type { Answer, TaskOf } from "../../../core/election/election.ts";
import {
  askResultBallot,
  markRepeats,
  numberFindings,
  objectToRivals,
  readResultBallot,
} from "../../../core/prompts/ballot.ts";
import type { Section } from "../../../core/prompts/question.ts";
import type { HandedAnswer } from "../../../core/prompts/tools.ts";
import type { Tree } from "../../../core/tree.ts";
import { versionSections } from "../../../engine/agents/version-diffs.ts";
import { refuseMalformed, type CheckedAnswer } from "../../../engine/agents/conversation.ts";

interface BallotTerms {
  readonly base: Tree;
  readonly issue: string;
}

/**
 * Every other ballot sees the versions in reverse, so that no place is favoured.
 * @param sections precede the versions.
 */
export function openResultBallot(
  given: TaskOf<"review">,
  sections: readonly Section[],
  terms: BallotTerms,
) {
  const { base } = terms;
  const versions = given.n % 2 === 0 ? given.versions : given.versions.toReversed();
  const task = { ...given, versions, findings: numberFindings(given.findings) };
  const shown = { ...task, scripts: ["", ...task.scripts] };
  const newOptions = newOptionsIn(shown, terms);
  const told = { isToldOfRivals: false };
  const all = [...sections, ...versionSections(versions, base)];
  return {
    task,
    asked: askResultBallot(all, shown, newOptions),
    memory: { told },
    check({ body }: HandedAnswer): CheckedAnswer<Answer> {
      const marks = readResultBallot(body, task.findings, newOptions);
      if (!marks.ok) return refuseMalformed(marks.error);
      const answer = { kind: "review", marks: markRepeats(marks.value, given.findings) } as const;
      const feedback = !told.isToldOfRivals && objectToRivals(marks.value, task.findings);
      if (!feedback) return { answer };
      told.isToldOfRivals = true;
      return { answer, feedback };
    },
  };
}

/** By the id of a finding, the option of its call that the versions introduce. */
function newOptionsIn(
  { versions, scripts, findings }: TaskOf<"review">,
  { base, issue }: BallotTerms,
) {
  const diffs = versions.map(({ diff }) => diff).join("\n");
  const newOptionOf = openNewOptions(base, issue, diffs);
  const pairs = findings.flatMap((one) => {
    if (one.kind !== "result") return [];
    const setup = setupFor(one.input, scripts[one.script] ?? "");
    const option = newOptionOf([...setup, one.input].join("\n"));
    return option ? [[one.id, option] as const] : [];
  });
  return new Map(pairs);
}
