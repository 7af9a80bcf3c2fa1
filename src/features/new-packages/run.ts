// A unit with new packages waits for their approval, then until no other unit is changing the
// lockfiles, then for its files.
import { isActionOfUnit, type TimedAction } from "../../core/run/action.ts";
import { withBaseFindings } from "../../core/run/base-tests.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import {
  approvesProject,
  awaitsProjectApproval,
  liveChildren,
  type Run,
  withFeatureState,
} from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { rebriefOrBlock } from "../../core/run/unit/attempts.ts";
import { markStatusStale, withUnitAndStatus } from "../../core/run/unit/plan.ts";
import { electedPhase, type UnitState } from "../../core/run/unit/state.ts";
import { formatPackage, type Package } from "../../languages/packages.ts";
import { forwardByName } from "../../core/run/child-runs.ts";
import type { AdvisoryCheck, FilesPrepared, PackageApproval, PreparedFile } from "./model.ts";
import { rejectionReasonsOf } from "../../core/plan-edits/run/what-approval-covers.ts";
import { visibleBlocks } from "../../core/text/sanitize.ts";

/** What people with write access wrote for the run and for those above it. */
function maintainerTextsOf(run: Run): readonly string[] {
  const { issue, issueAuthor: author, parent, followsUp } = run.started;
  const isTrusted = author?.mayWrite && !run.planning?.untrustedEdits;
  const comments = (issue.comments ?? []).filter(
    ({ by }) => author && (author.mayWrite || by !== author.login),
  );
  const remarks = (run.remarks?.rounds ?? []).flatMap((round) => round.remarks);
  return [
    ...(isTrusted ? [issue.title, issue.body] : []),
    ...comments.map(({ body }) => body),
    // The text of an edit is a diff, which also has words of the issue's author.
    ...(run.messages ?? []).flatMap(({ text, source }) => (source === "issueEdit" ? [] : text)),
    // The other remarks have words that Quorum added for agents.
    ...remarks.flatMap(({ summary, answers, text }) => ((summary ?? answers) ? [] : text)),
    ...run.answeredQuestions.flatMap(({ answer, isApproved }) => (isApproved ? [] : answer)),
    ...rejectionReasonsOf(run),
    followsUp?.choice.text ?? "",
    parent?.maintainerWords ?? "",
  ];
}

/** In lowercase. Hidden text, quotations and the names of rejected packages are left out. */
export function maintainerWordsOf(run: Run): ReadonlySet<string> {
  const words = maintainerTextsOf(run)
    .flatMap((text) => visibleBlocks(text).flatMap((block) => block.text.split("\n")))
    .filter((line) => !line.trimStart().startsWith(">"))
    .flatMap((line) => line.replaceAll("://", " ").toLowerCase().match(wholeName) ?? []);
  const asked = new Set(run.answeredQuestions.map(({ question }) => question.toLowerCase()));
  return new Set(words.filter((word) => !asked.has(packageQuestion(word).toLowerCase())));
}

/** `flask-cors`, `socket.io` and `@types/node` are one word each, so they name no shorter name. */
const wholeName = /@?[\p{L}\p{N}]+(?:[_./:-]{1,2}[\p{L}\p{N}]+)*/gu;

const packageQuestion = (name: string): string => `May the package ${name} be added?`;

export const isNamedByMaintainer = (run: Run, name: string): boolean =>
  maintainerWordsOf(run).has(name.toLowerCase());

const packagesIn = ({ plan }: Run): readonly Package[] =>
  plan.units.flatMap(({ packages = [] }) => packages);

/**
 * A name counts as a maintainer's only if they wrote it before a plan had it. Their later words
 * may as well ask what that package is, or object to it.
 */
export function approveNamedPackages(run: Run, _event: Event, before: Run): Run {
  if (run.plan === before.plan || !run.started.issueAuthor) return run;
  const byModel = packagesIn(before).filter((one) => !wasNamed(before, one));
  const named = packagesIn(run)
    .filter((one) => !approvalOf(run, one) && byModel.every(({ name }) => name !== one.name))
    .filter(({ name }) => isNamedByMaintainer(run, name))
    .map((one) => ({ text: formatPackage(one), by: "a maintainer", isNamed: true }) as const);
  return named.length === 0 ? run : withApprovedPackages(run, named);
}

export const approvalOf = (run: Run, one: Package): PackageApproval | undefined =>
  approvedPackagesOf(run).find(({ text }) => text === formatPackage(one));

export const wasNamed = (run: Run, one: Package): boolean => !!approvalOf(run, one)?.isNamed;

export const unapprovedPackages = (run: Run, i: number): readonly Package[] =>
  (run.plan.units[i]?.packages ?? []).filter((one) => !approvalOf(run, one));

/** The packages that can be approved now, also ahead of their unit. */
export const approvablePackages = (run: Run): readonly Package[] =>
  run.phase.kind === "approval" || run.phase.kind === "units"
    ? [
        // The approval of a plan may also name a package that needs none.
        ...packagesIn(run).filter((one) => run.phase.kind === "approval" || !approvalOf(run, one)),
        ...packagesBelow(run),
      ]
    : [];

/** The approval of a plan as it is recorded: with all its packages, unless it picks some. */
export function withPlannedPackages(run: Run, event: EventOf<"approved">): EventOf<"approved"> {
  const isWhole = awaitsProjectApproval(run)
    ? approvesProject(run, event.packages)
    : run.phase.kind === "approval" && !event.packages && !event.head;
  const names = new Set([...(event.packages ?? []), ...packagesIn(run).map(({ name }) => name)]);
  return isWhole && names.size > 0 ? { ...event, packages: [...names] } : event;
}

/** The packages that a unit is waiting for now. */
export const awaitedPackages = (run: Run): readonly Package[] =>
  run.phase.kind === "units"
    ? [
        ...run.active.flatMap((i) => (isUnprepared(run, i) ? unapprovedPackages(run, i) : [])),
        ...packagesBelow(run),
      ]
    : [];

/** Those that the issues of a backlog wait for, unless an answer is on its way. */
const packagesBelow = (run: Run): readonly Package[] =>
  liveChildren(run).flatMap(
    ([, { view, outbox }]) => (!outbox?.[0] && view?.needs?.packages) || [],
  );

const needsFiles = (run: Run, i: number): boolean =>
  (run.plan.units[i]?.packages ?? run.plan.units[i]?.starter) !== undefined;

/** A new brief may have dropped what the unit's files were prepared for. */
export const preparedFiles = (run: Run, i: number): readonly PreparedFile[] =>
  needsFiles(run, i) && !run.units[i]?.omission ? (run.units[i]?.prepared?.files ?? []) : [];

/** Whether the unit's election cannot start yet. */
export function isUnprepared(run: Run, i: number): boolean {
  const state = run.units[i];
  if (state?.phase.kind !== "voting" || !needsFiles(run, i)) return false;
  return state.prepared?.attempt !== state.attempt;
}

/**
 * The unit that may change the lockfiles. They cannot be merged, so only one unit at a time is
 * between preparing its files and its merge.
 */
export const lockfileHolder = (run: Run): number | undefined =>
  run.active.find((i) => preparedFiles(run, i).length > 0) ??
  run.active.find((i) => isUnprepared(run, i) && unapprovedPackages(run, i).length === 0);

const mayPrepare = (run: Run, i: number): boolean =>
  isUnprepared(run, i) && unapprovedPackages(run, i).length === 0 && lockfileHolder(run) === i;

/** Null unless the unit's election waits for its files. */
export function preparationActions(run: Run, unit: number): TimedAction[] | null {
  const [state, { head: onto, lost }] = [run.units[unit], run.branch];
  if (!state || !isUnprepared(run, unit)) return null;
  const isDue = onto !== null && !lost && mayPrepare(run, unit);
  return isDue ? [[{ kind: "prepareFiles", unit, attempt: state.attempt, onto }, 0]] : [];
}

/** The election starts on the commit that the files were made from; a starter needs none. */
function recordPreparedFiles(run: Run, event: FilesPrepared): Run {
  const { unit, attempt, onto, because, findings } = event;
  if (!mayPrepare(run, unit) || onto !== run.branch.head) return run;
  const after = withUnitAndStatus(run, unit, (state, context) => {
    if (state.attempt !== attempt || state.phase.kind !== "voting") return state;
    if (because !== null) return rebriefOrBlock(state, because, context);
    const phase = context.unit.starter ? electedPhase(null) : { ...state.phase, onto };
    return { ...state, prepared: event, phase };
  });
  return findings && after !== run ? withBaseFindings(after, findings) : after;
}

/** A run that repairs finished work begins with the approvals of that work. */
export const approvedPackagesOf = ({ features, started }: Run): readonly PackageApproval[] =>
  features.newPackages?.approved ?? started.repairs?.approvedPackages ?? [];

export const withApprovedPackages = (run: Run, more: readonly PackageApproval[]): Run =>
  withFeatureState(run, "newPackages", { approved: [...approvedPackagesOf(run), ...more] });

/** Approves the named packages as the plan has them now. */
export function approvePackages(run: Run, event: EventOf<"approved">): Run {
  const { by, packages = [] } = event;
  const named = approvablePackages(run).filter(({ name }) => packages.includes(name));
  if (named.length === 0) return run;
  const more = named.map((one) => ({ text: formatPackage(one), by: by.login }));
  return forwardByName(markStatusStale(withApprovedPackages(run, more)), packages, event);
}

/** The awaited package that a rejection starts with. */
export function rejectedPackageName(run: Run, because: string): string | undefined {
  const word = /^`?(\S+?)`?[.,:;]?(?:\s|$)/u.exec(because)?.[1];
  return awaitedPackages(run).find(({ name }) => name === word)?.name;
}

/** Every unit that waits for the package gets a new brief, and all later agents read why. */
export function rejectPackage(run: Run, event: EventOf<"rejected">): Run {
  const { by, because } = event;
  const name = rejectedPackageName(run, because);
  if (name === undefined) return run;
  const answer = ["No.", ...because.split(/\s+/u).slice(1)].join(" ");
  const decision = { by: by.login, question: packageQuestion(name), answer };
  const cause = `${by.login} rejected the package ${name}`;
  let after: Run = { ...run, answeredQuestions: [...run.answeredQuestions, decision] };
  for (const i of run.active) {
    if (!isUnprepared(run, i) || !unapprovedPackages(run, i).some((one) => one.name === name))
      continue;
    after = withUnitAndStatus(after, i, (s, c) =>
      rebriefOrBlock({ ...s, rebriefed: false }, cause, c),
    );
  }
  return forwardByName(after, [name], event);
}

// What GitHub's advisory database knows against the packages that a unit adds.

export const advisoryChecks = (state: UnitState | undefined): readonly AdvisoryCheck[] =>
  state?.prepared?.advisories ?? [];

/** A known advisory makes the gate wait for a person. One that could not be checked does not. */
export const advisoryFlags = (state: UnitState): readonly string[] =>
  advisoryChecks(state).some(({ found }) => found.length > 0) ? ["advisory"] : [];

export const packageTransitions: Transitions<FilesPrepared> = {
  filesPrepared: { apply: recordPreparedFiles, settles: isActionOfUnit },
};
