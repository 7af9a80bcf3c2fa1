// What a unit or a whole run changes, for its title, and the trailers of the run's commits.
import { meetsPattern } from "../ci/branch-rules.ts";
import { hasBecomeReady, isAmendment, isSingle } from "../pull-request/state.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { knownIssueOf } from "../messages/run/state.ts";
import { ticketsIn, wordingsOf } from "./model/message-rules.ts";
import {
  formatTitle,
  hasBreakMark,
  usualForm,
  withIssueMark,
  type ChangeDescription,
} from "./model/titles-and-scopes.ts";

/**
 * Describes unit `i`, or the whole run without its amendments, so that its title stays the same.
 */
export function describeChange(run: Run, i?: number): ChangeDescription {
  const { plan, units, started } = run;
  const own = plan.units.flatMap((unit, j) => {
    const won = winnerOf(units[j]);
    return (i === undefined ? !isAmendment(run, j) : i === j) ? [{ unit, won }] : [];
  });
  const titles = own.map(({ unit }) => unit.title);
  return {
    titles: i === undefined ? [started.issue.title, ...titles] : [...titles, started.issue.title],
    refs: own.flatMap(({ unit }) => unit.files),
    adds: own.some(({ won }) => won?.docs?.adds === true),
    breaks: breakOf(run, i),
  };
}

/** Amendments count here, because the release follows from what is merged. */
function breakOf(run: Run, i?: number): string | undefined {
  const isWhole = i === undefined || (i === 0 && isSingle(run));
  const found = run.units.reduce<string | undefined>((before, state, j) => {
    const won = winnerOf(state) ?? state.pushedWon;
    if (!(isWhole || i === j) || state.skipped || state.isMissing) return before;
    return won?.mendsBreak ? undefined : (before ?? won?.breaks?.says ?? state.child?.view?.breaks);
  }, undefined);
  const isStated = isWhole && hasBreakMark(run.started.issue.title);
  return found ?? (isStated ? "The issue says what users must change." : undefined);
}

/** The paragraph that tells release tools what a commit breaks; none for any other commit. */
export function breakFooterOf(run: Run, { breaks }: ChangeDescription): readonly string[] {
  const isRead = run.started.conventions?.titles?.form === "conventional";
  return isRead && breaks ? [`BREAKING CHANGE: ${breaks}`] : [];
}

/** A subject in the repository's form; null where it has none. */
export function conventionalTitleOf(
  run: Run,
  subject: string,
  i?: number,
  suffix = "",
  change = describeChange(run, i),
): string | null {
  const { titles: form, issueMark, local } = run.started.conventions ?? {};
  const [mark, reference] = [local ? undefined : issueMark, `#${run.started.issue.number}`];
  const room = mark ? mark.length + reference.length - "#N".length : 0;
  const shorter = form && { ...form, lengthMax: form.lengthMax - room };
  const title = shorter ? formatTitle(shorter, subject, change, suffix) : null;
  return mark ? withIssueMark(title ?? subject + suffix, mark, reference) : title;
}

/** The last lines of every commit that a run makes. */
export function creditsOf({ started: { conventions } }: Run): readonly string[] {
  const { coAuthor, signOff } = conventions ?? {};
  return [
    ...(coAuthor ? [`Co-authored-by: ${coAuthor}`] : []),
    ...(signOff ? [`Signed-off-by: ${signOff}`] : []),
  ];
}

/**
 * The wordings of a message that the rulesets accept. Those of the base branch count too, because
 * they judge the same commits at the merge, but they give way where nothing meets them.
 */
export function allowedWordings(run: Run, message: string): readonly string[] {
  const { rules, issue, conventions } = run.started;
  const [subject = ""] = message.split("\n");
  const plain = subject.replace(/^Merge branch/u, "chore: merge branch");
  const whole = describeChange(run);
  const titles = [plain, ...(hasBecomeReady(run) ? [] : whole.titles)];
  const change = { ...whole, titles, breaks: plain === subject ? whole.breaks : undefined };
  const typed = conventions?.titles ? plain : formatTitle(usualForm, plain, change);
  const { title, body } = knownIssueOf(run);
  const tickets = ticketsIn(`${title}\n${body}`);
  const references = [conventions?.local ? [] : `#${issue.number}`, tickets[1] ? [] : tickets];
  const meets = (branch: "own" | "base") => (text: string) =>
    (rules?.[branch].messagePatterns ?? []).every((pattern) => meetsPattern(text, pattern));
  const pushable = wordingsOf(message, typed, references.flat()).filter(meets("own"));
  return pushable.some(meets("base")) ? pushable.filter(meets("base")) : pushable;
}
