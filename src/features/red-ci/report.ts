// What the status comment says about red CI: the attempts that it caused, and flaky checks.
import type { CiExcuse } from "../../core/gate/ci-passed-or-failed.ts";
import { shortSha } from "../../core/kernel.ts";
import { readableCause } from "../../core/report/blocked.ts";
import { fitLines, neutral, sentence } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { isAmendment } from "../final-pull-request/run/begin.ts";
import { excuseOf } from "../final-pull-request/run/updates-from-base.ts";

/** Empty where CI has never failed. */
export function ciNotes(run: Run): readonly string[] {
  const attempts = run.units.flatMap(({ evidence, ciEvidence = [] }, i) => {
    const id = neutral(run.plan.units[i]?.id ?? "", 12);
    const causes = evidence.filter((one) => ciEvidence.includes(one));
    const lead = isAmendment(run, i) ? "is a new attempt" : "needed another attempt";
    return causes.map((one) => `- ${id} ${lead}: ${sentence(readableCause(one), 300)}`);
  });
  const flaky = (run.reruns ?? [])
    .filter(({ state }) => state === "passed")
    .map(({ checks, head }) => {
      const names = neutral([...new Set(checks)].join(", "), 200);
      return `- Flaky: ${names} failed on ${shortSha(head)} and passed when it was run again.`;
    });
  const lines = [...new Set([...attempts, ...flaky])];
  if (lines.length === 0) return [];
  return [
    ["**CI:**", ...fitLines(lines, 2000, (left) => `- … ${many(left, "more line")}`)].join("\n"),
  ];
}

/** What a person can do about a failure that is not the change's own; null if Quorum does it. */
export function excuseAsk(
  run: Run,
  { kind, fixedAt }: CiExcuse,
  pull: number | null,
): string | null {
  const { config, rules, base } = run.started;
  const [name, place] = [neutral(base.branch, 120), `#${pull ?? ""}`];
  const isManual = run.review && (config.pulls?.update === "never" || rules?.own.linearHistory);
  if (fixedAt) return isManual ? `Update ${place} from ${name}.` : null;
  const remedy =
    kind === "base" ? `Fix the check on ${name}` : `Re-run the failed jobs of ${place}`;
  return `${remedy}; Quorum then continues. If the change is at fault, say how: \`/quorum fix\`.`;
}

/** What a person can do about such a failure on the final pull request, with its cause. */
export function finalExcuseAsks(run: Run): readonly { because: string; ask: string }[] {
  const excuse = excuseOf(run);
  const ask = excuse && excuseAsk(run, excuse, run.final?.pull ?? null);
  return ask ? [{ because: run.branchCi?.because ?? "", ask }] : [];
}
