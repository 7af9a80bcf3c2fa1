// Why a change without a regression still cannot pass: none of its behaviour was compared.
import { hasNoCallers } from "../../../core/context/vendored-files.ts";
import { voteKey } from "../../../core/patch/vote-key.ts";
import { textAt, type Path } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { supportAt } from "../../../languages/table.ts";
import type { CheckContext } from "./context.ts";

interface Evidence {
  readonly comparedCalls: number;
  readonly hasTests: boolean;
  /** Why the varied tests compared nothing. */
  readonly unvaried: string | null;
  readonly given: { mayReach(path: Path): boolean } | undefined;
}

/** Of a file in which no statement can be marked. It may still pass values on. */
function holdsOnlyTypes(path: Path, { base, head }: CheckContext): boolean {
  const passesValues = /^(?:export (?:\*|\{|default)|import ["'])/mu;
  return (
    /\.[cm]?tsx?$/u.test(path) &&
    head.tree.has(path) &&
    ![base, head].some(({ tree }) => passesValues.test(textAt(tree, path) ?? ""))
  );
}

/** @returns the cause and what would help; null if a pass means enough. */
export function findDoubt(context: CheckContext, evidence: Evidence): string | null {
  const { agent, base, head, changes, syntax, compared, coverage, updated } = context;
  const unchanged = voteKey(base.tree, [], syntax);
  const edited = (evidence.hasTests ? changes.source : changes.product)
    .filter(
      (one) =>
        !hasNoCallers(one.path, head.tree) && voteKey(base.tree, [one], syntax) !== unchanged,
    )
    .map(({ path }) => path);
  const foreign = edited.find(
    (path) => base.tree.has(path) && !supportAt(path)?.variation && !evidence.given?.mayReach(path),
  );
  const hasProbes = agent !== null || evidence.given !== undefined;
  if (context.isProbeOnly && evidence.comparedCalls === 0) {
    return "No row of the probe had a result on both sides for which a changed line ran.";
  }
  if (foreign && context.isProbeOnly) return `The probe compared no call into ${foreign}.`;
  if (foreign && !agent) {
    return evidence.given
      ? `No test broke, but the probe compared no call into ${foreign}.`
      : `No test broke, but only a model or a probe can compare calls into ${foreign}.`;
  }
  if (evidence.comparedCalls > 0) return null;

  const readers = [...compared.lines.keys()].filter(
    (path) => !changes.source.some((one) => one.path === path),
  );
  const areTypes = !coverage.holdsCode && edited.every((path) => holdsOnlyTypes(path, context));
  if (updated.length === 0 && readers.length === 0 && (edited.length === 0 || areTypes))
    return null;
  const help = hasProbes
    ? ""
    : " A test or a probe that reaches the change would help, or a model.";
  return `No test broke, but no behaviour of the change was compared. ${causeOf()}${help}`;

  function causeOf(): string {
    if (updated.length > 0 && edited.length === 0) {
      const users = shortList([...new Set(updated.flatMap((one) => one.users))]);
      return `It updates ${shortList(updated.map(({ name }) => name))}, which ${users} uses.`;
    }
    if (edited.length > 0 && edited.every((path) => !head.tree.has(path) && !isMoved(path))) {
      return "It only deletes code.";
    }
    if (
      edited.length > 0 &&
      edited.every((path) => !base.tree.has(path) && !changes.moves.has(path))
    ) {
      return "It only adds files, whose code the base cannot run.";
    }
    if (hasProbes) return "No probe had a result on both sides for which a changed line ran.";
    return evidence.unvaried ?? "Only a model or a probe can compare calls in its language.";
  }
  function isMoved(path: string): boolean {
    return [...changes.moves.values()].some((from) => from === path);
  }
}
