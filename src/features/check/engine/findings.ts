// Turns judged differences into findings: one for each cause, with the line that causes it.
import { around, clipped } from "../../../core/text/clip.ts";
import { works } from "../../../core/election/findings.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { needsAttention, type Finding, type WrittenProbe } from "../model.ts";
import type { Ruling } from "../prompts.ts";
import { locateCauses } from "./causes.ts";
import type { Context } from "./context.ts";
import type { Seen } from "./observe.ts";

const order: readonly Finding["kind"][] = ["regression", "difference", "asked", "harmless"];
const findingsMax = 20;
const probesMax = 6;

export const failsNow = ({ before, after }: Seen): boolean => works(before) && !works(after);

/** Without ballots, only a call that no longer returns is judged. */
export const judgeByRule = (seen: readonly Seen[]): readonly Ruling[] =>
  seen.map((one, index) => {
    const own = { about: [index], place: null };
    if (!failsNow(one) || one.isExpected === null)
      return { ...own, kind: "difference", reason: "" };
    if (one.isExpected) return { ...own, kind: "asked", reason: "The change's tests expect this." };
    const reason = "The call returned before, and no test of the change expects it to fail.";
    return { ...own, kind: "regression", reason };
  });

export function probesBehind(
  seen: readonly Seen[],
  rulings: readonly Ruling[],
): readonly WrittenProbe[] {
  const probes = rulings
    .filter(needsAttention)
    .flatMap(({ about }) => about.flatMap((index) => seen[index] ?? []))
    .map(({ probe }) => probe);
  return [...new Set(probes)]
    .slice(0, probesMax)
    .map(({ harness, script }) => ({ language: harness.language, script }));
}

export async function buildFindings(
  seen: readonly Seen[],
  rulings: readonly Ruling[],
  context: Context,
): Promise<readonly Finding[]> {
  const groups = rulings
    .flatMap((ruling) => {
      const shown = seen[ruling.about[0] ?? -1];
      return shown ? { ...ruling, shown } : [];
    })
    .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  const open = groups.filter(needsAttention);
  const causes = await locateCauses(open, context);

  const findings = groups.map(({ kind, about, reason, shown }): Finding => ({
    kind,
    language: shown.probe.harness.language,
    setup: clipped(redactShapes(shown.setup), 4000),
    call: redactShapes(shown.call),
    before: redactShapes(shown.before),
    after: redactShapes(shown.after),
    cause: causes.get(shown) ?? null,
    reason: clipped(reason, 600),
    others: about.length - 1,
  }));
  // Without a proved cause, only failures with the same error are taken to have the same.
  const keyOf = ({ kind, cause, reason, after }: Finding): string =>
    JSON.stringify([kind, cause, reason, cause?.isProved || works(after) || after.split(":")[0]]);
  return [...Map.groupBy(findings, keyOf).values()].slice(0, findingsMax).flatMap((same) => {
    const others = same.reduce((sum, one) => sum + one.others + 1, -1);
    const similar = same.slice(1, findingsMax).map(({ call, before, after }) => ({
      call: clipped(call, 200),
      before: around(before, [after], 80),
      after: around(after, [before], 80),
    }));
    return same
      .slice(0, 1)
      .map((first) => ({ ...first, others, ...(first.kind === "difference" && { similar }) }));
  });
}
