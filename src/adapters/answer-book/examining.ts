// The book as examiner and voter. It knows a right patch by its text, and shows a fault with the
// unit's scripts and results, which Quorum runs like any agent's calls.
import { letterOf } from "../../core/brief/brief.ts";
import type { Patch, Solution, TaskOf } from "../../core/election/election.ts";
import type { Claim } from "../../core/election/examination.ts";
import { assert, no, ok, type Result } from "../../core/kernel.ts";
import { combineEdits } from "../../core/red-flags/test-and-protected-paths.ts";
import {
  ballotSide,
  pickAnswer,
  type BookEntry,
  type BookQuestion,
  type UnitEntry,
} from "./book.ts";
import { editsBetween, isRightPatch, treeAfter } from "./patches.ts";

/** The package manager writes lockfiles anew after each answer, so no agent corrects them. */
const withoutLockfiles = ({ edits, generation }: Patch, count?: number) =>
  edits.slice(0, count).filter(({ path }) => !generation?.locked?.includes(path));

/** What the agent wrote: formatters and generators add their edits after that. */
const writtenEdits = (patch: Patch) => withoutLockfiles(patch, patch.written);

function isRight({ prompt }: BookQuestion, entries: readonly BookEntry[], patch: Patch) {
  const { tree } = prompt.about;
  return isRightPatch(entries, tree, treeAfter(tree, writtenEdits(patch)));
}

/** The book's words for what is wrong with a patch. */
function faultOf(asking: BookQuestion, { code }: UnitEntry, patch: Patch): string {
  const known = code.wrong.find((one) => isRight(asking, [{ ...code, right: [one] }], patch));
  return known?.why ? `The solution ${known.why}.` : "A result is not what the issue asks for.";
}

/** The unit's scripts, until a reply has run them. One that fails is not sent again. */
function probesOf({ prompt }: BookQuestion, scripts: readonly string[]): readonly string[] {
  const hasRun = prompt.turns?.some(({ reply }) => /^PROBE$/mu.test(reply));
  if (hasRun || !prompt.tools?.some(({ name }) => name === "probe")) return [];
  return scripts.flatMap((script) => ["PROBE", "````", script.trimEnd(), "````"]);
}

/**
 * Replaces wrong code and wrong tests by the `retry` odds. The edits also take back what formatters
 * and generators added, which run again, so that the book knows the corrected patch by its text.
 */
function correctionOf(
  asking: BookQuestion,
  taken: Solution,
  entry: UnitEntry,
): Result<string, string> {
  const { prompt, chance } = asking;
  const [{ tree, task }, { suite }] = [prompt.about, taken];
  const keepsCode = isRight(asking, [entry.code], taken);
  const lacksTests = taken.edits.length === 0 && "withTests" in task && task.withTests;
  const keepsTests = !suite
    ? !lacksTests
    : keepsCode && [entry.tests, entry.amend].some((one) => isRight(asking, one, suite));
  if (keepsCode && keepsTests) return ok("");
  const redone = [...(keepsCode ? [] : [entry.code]), ...(keepsTests ? [] : entry.amend)];
  let after = treeAfter(tree, keepsCode ? writtenEdits(taken) : []) ?? tree;
  for (const [i, one] of redone.entries()) {
    const next = treeAfter(after, pickAnswer(one, true, chance, i).text);
    if (next === null) return no("has an answer that does not fit: its edits do not apply");
    after = next;
  }
  const before = treeAfter(tree, combineEdits(withoutLockfiles(taken), suite?.edits ?? []));
  return ok(editsBetween(before ?? tree, after));
}

/** Overlooked answers pass for right ones, but no correction draws them. */
function withOverlooked(entry: BookEntry): BookEntry {
  const unseen = entry.wrong.flatMap((one) => (one.overlooked ? { ...one, weight: 0 } : []));
  return { ...entry, right: [...entry.right, ...unseen] };
}

/** A fault without a call stays until an agent withdraws it. */
const liftedLines = (faults: readonly Claim[]): readonly string[] =>
  faults.flatMap(({ call, says }) => (call ? [] : `lifted: ${says}`));

/** Takes a right version if there is one, and otherwise corrects the first. */
export function examinerReply(
  asking: BookQuestion,
  task: TaskOf<"examine">,
  unit: UnitEntry,
): Result<string, string> {
  const entry = task.purpose === "compare" ? { ...unit, code: withOverlooked(unit.code) } : unit;
  const right = task.versions.findIndex((one) => isRight(asking, [entry.code], one));
  const [index, isFaulty] = [Math.max(0, right), right < 0];
  const taken = task.versions[index];
  assert(taken !== undefined, "an examiner has no version");
  const correction = correctionOf(asking, taken, entry);
  if (!correction.ok) return correction;
  const edits = correction.value;
  // Solvers then draw from the book again.
  if (edits === "" && task.purpose === "repair") return no("has no correction for that failure");
  const decisions = (entry.decisions ?? []).flatMap(({ says, call, or, quote = "" }) => [
    `decision: ${says}`,
    `call: ${call}`,
    `or: ${or}`,
    `quote: ${quote}`,
  ]);
  const lines = [
    ...probesOf(asking, task.purpose === "compare" ? entry.scripts : []),
    edits === "" ? "ANSWER as it is" : "ANSWER anew",
    `take: ${letterOf(index)}`,
    ...(isFaulty && task.purpose === "compare" ? [`fault: ${faultOf(asking, entry, taken)}`] : []),
    ...(task.purpose === "correct" ? liftedLines(task.objections) : []),
    ...decisions,
    edits,
  ];
  return ok(lines.join("\n"));
}

/**
 * Corrects a wrong patch like an examiner, and lists every result of the book as its fault. Quorum
 * keeps those that the correction changes, or that the patch still gets wrong.
 */
export function voterReply(
  asking: BookQuestion,
  { patch, history, onlyChecks }: TaskOf<"vote">,
  entry: UnitEntry,
): string {
  const { prompt } = asking;
  const side = ballotSide(asking);
  const hasTool = prompt.tools?.some(({ name }) => name === "tasks");
  const tasks = hasTool ? ["TASKS", "Do what the issue describes."] : [];
  const lifted = liftedLines(history?.findings.filter(({ status }) => status === "blocking") ?? []);
  if (side !== "none" && isRight(asking, [entry.code], patch) !== (side === "other"))
    return [...tasks, approval, ...(side === "right" ? lifted : [])].join("\n");
  const correction = correctionOf(asking, patch, entry);
  const edits = correction.ok && !onlyChecks ? correction.value : "";
  const [, title = ""] = /^<issue \w+>\n(.*)/mu.exec(prompt.user) ?? [];
  const fault = [`fault: ${faultOf(asking, entry, patch)}`, `quote: ${title}`];
  const faults = [...entry.results].flatMap(([call, result]) => [
    ...fault,
    `call: ${call}`,
    ...(edits === "" ? [`should: ${result}`] : []),
  ]);
  const claims = faults[0] ? faults : fault;
  const answer =
    edits === "" ? ["ANSWER", ...claims] : ["ANSWER anew", ...lifted, ...claims, edits];
  return [...tasks, ...probesOf(asking, entry.scripts), ...answer].join("\n");
}

const approval = "ANSWER\napprove";

/** The prepared edits for overruled decisions, or the vote on them; null in any other round. */
export function revisionReply({ book, prompt }: BookQuestion): Result<string, string> | null {
  const { task } = prompt.about;
  const comments = /^<review comments (\w+)>\n([^]*?)^<\/\1>/mu.exec(prompt.user)?.[2] ?? "";
  const edits = book.units
    .flatMap(({ decisions = [] }) => decisions)
    .flatMap(({ or, overruled }) => (overruled && comments.includes(or) ? overruled : []));
  if (task.role === "vote") {
    const isAsItWas = task.onlyChecks && task.patch.examination?.isCorrected === false;
    return edits.length > 0 || isAsItWas ? ok(approval) : null;
  }
  if (task.role !== "examine") return null;
  if (task.purpose === "inspect") return ok("ANSWER as it is");
  // The book's right answer would undo what a maintainer chose.
  if (task.purpose === "repair" && edits.length > 0)
    return no("has no correction for that failure");
  if (task.purpose !== "revise" && !(task.purpose === "review" && edits[0])) return null;
  if (edits.length === 0) return no("has no `overruled` edits for that answer");
  return ok(["ANSWER anew", ...edits].join("\n"));
}
