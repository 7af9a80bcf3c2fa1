// What was tested of a change and what was not, in a few sentences.
import { withoutOwnTests } from "../../features/backlog/run/own-tests.ts";
import { savingsOf } from "../../features/cost-estimate/report.ts";
import { onlyProves } from "../../features/proofs/run.ts";
import type { Winner } from "../election/outcome.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { proofIn } from "../run/unit/terms.ts";
import { shortCommandText } from "../verify/usable-test-command.ts";
import { overviewOf } from "./behaviour-changes.ts";
import { weakerEvidenceOf } from "./evidence.ts";
import type { Medium } from "./medium.ts";
import { many } from "./numbers.ts";

/** Of unit `i`, or of all elected units. */
export const winnersIn = (run: Run, i?: number): readonly Winner[] =>
  run.units.flatMap((state, j) => (j === (i ?? j) ? (winnerOf(state) ?? []) : []));

function namesText(names: readonly string[], medium: Medium): string {
  const shown = names.slice(0, 2).map((name) => medium.code(name, 120));
  return names.length > 2 ? `${shown.join(", ")} and others` : shown.join(" and ");
}

const addsTest = ({ cases }: Winner, name: string): boolean =>
  cases.some((one) => one === name || one.endsWith(` > ${name}`));

export function testedSentences(run: Run, i: number | undefined, medium: Medium): string[] {
  const [proof, winners] = [proofIn(run, i), winnersIn(run, i)];
  const command = run.findings ? shortCommandText(run.findings.test) : "";
  const { tests = 0, red = [] } = proof ?? {};
  const outcome = red[0] ? "has no new failure" : "passes";
  const fresh = new Set(winners.flatMap(({ cases }) => cases)).size;
  const own = fresh > 0 && fresh <= tests && !run.started.backlog ? `, ${fresh} of them new` : "";
  const count = tests > 0 ? `: ${many(tests, "test")}${own}` : "";
  // A later commit may rewrite a test that the same pull request has added.
  const outdated = winners.flatMap((won, n) =>
    withoutOwnTests(
      run,
      run.units.findIndex((one) => winnerOf(one) === won),
      won.outdated ?? [],
    ).filter((name) => !winners.slice(0, n).some((one) => addsTest(one, name))),
  );
  return [
    ...(proof && command ? [`${medium.code(command, 120)} ${outcome}${count}.`] : []),
    ...(red[0] ? [`Failing or flaky without this change too: ${namesText(red, medium)}.`] : []),
    ...(outdated[0]
      ? [
          `${many(outdated.length, "existing test")} had to be rewritten as outdated: ` +
            `${namesText(outdated, medium)}.`,
        ]
      : []),
  ];
}

/** These come from what Quorum saw, so no revision of an agent's summary can drop them. */
export function untestedSentences(run: Run, i: number | undefined, medium: Medium): string[] {
  const winners = winnersIn(run, i);
  if (winners.length === 0 && run.merged === 0) return [];
  const weaker = onlyProves(run) ? null : weakerEvidenceOf(run);
  const skipped = [...new Set(winners.flatMap((won) => won.skipped ?? []))];
  const services = run.findings?.recipe?.lacks ?? [];
  const cause = run.findings?.test.redBase;
  const isUnexamined = winners.some(({ examined }) => examined?.isComplete === false);
  return [
    ...(weaker ? [`Evidence: ${medium.prose(weaker, 400)}`] : []),
    ...(cause ? [`Cause: ${medium.prose(cause, 500)}`] : []),
    ...(skipped[0]
      ? [`Not run, because they are skipped here: ${namesText(skipped, medium)}.`]
      : []),
    ...(services[0] ? [`Not tested with ${namesText(services, medium)}, which only CI has.`] : []),
    ...(overviewOf(run, i)?.gaps ?? []).map((text) => medium.prose(text, 300)),
    ...(isUnexamined ? ["No agent could examine the solutions."] : []),
    ...savingsOf(run),
  ];
}
