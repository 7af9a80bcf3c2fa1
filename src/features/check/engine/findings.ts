// Turns judged differences into findings: one for each cause, with the line that causes it.
import { around, clipped } from "../../../core/clip.ts";
import { addedLines, type Hunk } from "../../../core/comparison/hunks.ts";
import { works } from "../../../core/election/findings.ts";
import { redactShapes } from "../../../core/redact.ts";
import { findCauses } from "../../../engine/comparison/probes.ts";
import type { Finding } from "../model.ts";
import type { Ruling } from "../prompts.ts";
import type { Context } from "./context.ts";
import type { Seen } from "./observe.ts";

const order: readonly Finding["kind"][] = ["regression", "difference", "asked", "harmless"];
const findingsMax = 20;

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
  const open = groups.filter(({ kind }) => kind === "regression" || kind === "difference");
  const hunks = rankHunks(open, context);
  const differences = open.map(({ shown }) => shown);
  const causes = await findCauses(differences, hunks, context.head);

  const findings = groups.map((group): Finding => {
    const { kind, about, place, reason, shown } = group;
    const proved = causes.get(shown);
    const likely = hunks.find((one) => isNamed(one, place)) ?? hunks[0];
    const hunk = open.includes(group) ? (proved ?? likely) : undefined;
    return {
      kind,
      language: shown.probe.harness.language,
      setup: clipped(redactShapes(shown.setup), 4000),
      call: redactShapes(shown.call),
      before: redactShapes(shown.before),
      after: redactShapes(shown.after),
      cause: hunk ? { ...placeIn(hunk, place, context), isProved: proved !== undefined } : null,
      reason: clipped(reason, 600),
      others: about.length - 1,
    };
  });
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

/** Models count the lines of a diff only roughly. */
const isNamed = ({ path, line, added }: Hunk, place: Ruling["place"]): boolean =>
  place?.path === path && place.line >= line - 2 && place.line <= line + added + 1;

/** The likeliest causes first. */
function rankHunks(rulings: readonly Ruling[], { hunks, compared, coverage }: Context) {
  const weigh = (hunk: Hunk): number =>
    8 * Number(rulings.some(({ place }) => isNamed(hunk, place))) +
    4 * Number(compared.lines.has(hunk.path)) +
    2 * Number(addedLines(hunk).some((line) => coverage.hasRun(hunk.path, line))) +
    Number(hunk.removed.length > 0);
  return hunks.toSorted((a, b) => weigh(b) - weigh(a));
}

/** The line that a ballot names if the hunk has it, or else the first one that ran. */
function placeIn(hunk: Hunk, named: Ruling["place"], { coverage }: Context) {
  const { path } = hunk;
  const lines = addedLines(hunk).filter((line) => coverage.hasRun(path, line));
  const own = lines.find((line) => named?.path === path && line >= named.line);
  return { path, line: own ?? lines[0] ?? hunk.line };
}
