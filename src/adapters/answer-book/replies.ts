// What the book answers in each role, in the form that a model is asked for.
import { letterOf, pathsOf, type Brief, type Unit } from "../../core/brief/brief.ts";
import { readBrief } from "../../core/brief/read.ts";
import { harnessOrShellFor, shellHarness } from "../../core/comparison/harness.ts";
import type { Finding, Mark, Patch, TaskOf } from "../../core/election/election.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import type { Prompt } from "../../core/prompts/prompt.ts";
import {
  drawWeighted,
  entryFor,
  usableShare,
  type Book,
  type BookAnswer,
  type BookEntry,
  type Chance,
  type Odds,
  type UnitEntry,
} from "./book.ts";
import { editsBetween, isRightPatch, treeAfter, withAnswer } from "./patches.ts";

interface BookQuestion {
  readonly book: Book;
  readonly prompt: Prompt;
  readonly syntax: Syntax;
  readonly chance: Chance;
}

/** A well-formed reply with the odds that it arrives intact, or the rest of "The answer book …". */
type Reply = Result<{ readonly text: string; readonly odds: Odds }, string>;

const reply = (body: string, odds: Odds, mode = ""): Reply =>
  ok({ text: `ANSWER${mode && ` ${mode}`}\n${body}`, odds });

/** The reply to a prompt, by what it is about and by the agent's own earlier replies. */
export function replyTo(asking: BookQuestion): Reply {
  const { book, prompt, syntax, chance } = asking;
  const { task, unit, tree } = prompt.about;
  if (task.role === "reading") return no("has no entry for reading a specification");
  if (task.role === "setup") return no("has no entry for setting a repository up");
  if (task.role === "probe" || task.role === "triage") return no("has no entry for a check");
  if (task.role === "brief" || task.role === "approval") return briefReply(asking);
  const entry = unit && entryFor(book, unit);
  if (!unit || !entry) return no(`has no entry for the unit "${unit?.title}"`);
  if (entry.missing) return no(`has no entry for ${entry.missing}`);
  switch (task.role) {
    case "tests":
      return patchReply(asking, entry.tests, null, () => false);
    case "amend":
      return patchReply(asking, entry.amend, task.suite, () => true);
    case "code": {
      const entries = task.withTests ? [...entry.code, ...entry.tests] : entry.code;
      return patchReply(
        asking,
        entries,
        null,
        (one) => task.refused.length > 0 && entry.code.includes(one),
      );
    }
    case "repair":
      return patchReply(asking, entry.code, task.version, () => true);
    case "script": {
      const harness = harnessOrShellFor(tree, pathsOf({ ...unit, tests: [] }));
      const idle = harness?.scriptOf("", [harness === shellHarness ? "true" : "0"]) ?? "";
      // Scripts that do not work as one fail their try, and are then handed in singly.
      const joins = task.isAlone && entry.scripts.length > 1 && triedIn(prompt) === undefined;
      const own = entry.scripts[task.n % entry.scripts.length] ?? idle;
      const script = joins ? joinScripts(entry.scripts) : own;
      return reply(["````", script.trimEnd(), "````"].join("\n"), book.odds);
    }
    case "review": {
      const among = (patches: readonly Patch[], entries: readonly BookEntry[]) =>
        patches.filter(({ edits, written }) =>
          isRightPatch(entries, tree, treeAfter(tree, edits.slice(0, written)), syntax),
        );
      const right = [...among(task.versions, entry.code), ...among(task.suites, entry.tests)];
      return reply(
        findingsBallot(task, { right, results: entry.results }, book.choice, chance),
        book.odds,
      );
    }
  }
}

/** One script that does the work of all; an import that they share stands once. */
function joinScripts(scripts: readonly string[]): string {
  const lines = scripts.flatMap((script) => script.trimEnd().split("\n"));
  return lines
    .filter((line, i) => !/^import .*["'];?$/u.test(line) || lines.indexOf(line) === i)
    .join("\n");
}

/** The agent's last answer in form, which failed its try; no other reply starts with ANSWER. */
const triedIn = ({ turns = [] }: Prompt): string | undefined =>
  turns.findLast((turn) => turn.reply.startsWith("ANSWER"))?.reply.replace(/^.*\n/u, "");

function pickAnswer(entry: BookEntry, told: boolean, chance: Chance, i = 0): BookAnswer {
  const shares = told ? entry.retry : entry.odds;
  const side = drawWeighted(["right", "wrong"] as const, (one) => shares[one], chance(`side ${i}`));
  const answer = drawWeighted(
    entry[side ?? "right"],
    ({ weight }) => weight,
    chance(`answer ${i}`),
  );
  return answer ?? entry.right[0] ?? { text: "", weight: 0 };
}

function briefReply({ book, prompt, chance }: BookQuestion): Reply {
  const { task, unit, part } = prompt.about;
  const first = part === null ? book.brief : book.parts.get(part);
  const entry = unit ? entryFor(book, unit)?.brief : first;
  const title = unit?.title ?? part;
  if (!entry) return no(`has no entry for a brief${title === null ? "" : ` for "${title}"`}`);
  if (task.role === "approval")
    return reply(approvalBallot(task, entry, book.choice, chance), entry.odds);
  const tried = triedIn(prompt);
  const stands = entry.right.find(({ text }) => text === tried);
  if (stands) return reply(stands.text, entry.odds, "as it is");
  return reply(pickAnswer(entry, tried !== undefined || task.round > 0, chance).text, entry.odds);
}

/**
 * @param start what is applied already.
 * @param isTold whether the prompt names what was refused in an entry's earlier answers.
 */
function patchReply(
  { prompt, syntax, chance }: BookQuestion,
  entries: readonly BookEntry[],
  start: Patch | null,
  isTold: (entry: BookEntry) => boolean,
): Reply {
  const { tree, unit } = prompt.about;
  const [odds] = entries.map((one) => one.odds).toSorted((a, b) => usableShare(a) - usableShare(b));
  if (!odds) return no(`has no entry for the tests of "${unit?.title}"`);
  const shown = treeAfter(tree, start?.edits ?? []) ?? tree;
  const tried = triedIn(prompt);
  if (tried !== undefined && isRightPatch(entries, tree, treeAfter(shown, tried), syntax)) {
    return reply(tried, odds, "as it is");
  }
  const mode = tried === undefined ? "" : "anew";
  const picked = entries.map(
    (entry, i) =>
      [entry, pickAnswer(entry, isTold(entry) || tried !== undefined, chance, i)] as const,
  );
  // Edits go out as they are written, so that a book can misquote a file.
  if (!start && entries.every(({ target }) => !target)) {
    return reply(
      picked.map(([, { text }], i) => (i > 0 ? `\n${text}` : text)).join(""),
      odds,
      mode,
    );
  }
  let after = tree;
  for (const [entry, answer] of picked) {
    const next = withAnswer(after, entry, answer, syntax);
    if (!next.ok) return no(`has an answer that does not fit: ${next.error}`);
    after = next.value;
  }
  const edits = editsBetween(shown, after);
  return reply(edits, odds, edits === "" ? "as it is" : mode);
}

// The book's ballots: they judge by what it calls right, never by position or count, and may err.

/** Whether the ballot accepts each item, given whether it should. */
function castBallot(
  truth: readonly boolean[],
  odds: Book["choice"],
  chance: Chance,
): readonly boolean[] {
  const side = drawWeighted(
    ["right", "other", "none"] as const,
    (one) => odds[one],
    chance("ballot"),
  );
  const mistaken = side === "other" ? Math.floor(chance("mistake") * truth.length) : -1;
  return truth.map((right, i) => side !== "none" && right !== (i === mistaken));
}

/** A ballot that approves every brief that is a right answer of the entry. */
function approvalBallot(
  { briefs }: TaskOf<"approval">,
  entry: BookEntry,
  odds: Book["choice"],
  chance: Chance,
): string {
  const rights = entry.right.map(({ text }) => readBrief(text, []));
  const truth = briefs.map((brief) =>
    rights.some((one) => one.ok && isSameBrief(brief, one.value)),
  );
  const votes = castBallot(truth, odds, chance);
  const letters = (vote: boolean) => votes.flatMap((one, i) => (one === vote ? letterOf(i) : []));
  return [
    `demand: what the issue asks => ${letters(true)
      .map((one) => `${one}:R1`)
      .join(" ")}`,
    ...letters(false).map((one) => `fault: ${one} does not say what the issue asks for.`),
    `approve: ${letters(true).join(" ") || "none"}`,
  ].join("\n");
}

/**
 * Compares briefs apart from what a run changes in them: it fills in settled requirements and
 * today's results, drops examples and tests that cannot run, and moves the tests of a unit of tests
 * to its files.
 */
function isSameBrief(proposed: Brief, written: Brief): boolean {
  const stated = proposed.kind === "change" ? proposed.requirements : [];
  const withoutDropped = (unit: Unit, i: number): Unit => {
    const own = proposed.kind === "change" ? proposed.units[i] : undefined;
    return own?.tests.length === 0 && !own.onlyTests && own.outdated.length === 0
      ? { ...unit, tests: [], outdated: [] }
      : unit;
  };
  const essence = (brief: Brief): unknown => {
    if (brief.kind !== "change") return brief;
    const requirements = brief.requirements.map((one, i) => [
      { ...one, example: null, contract: undefined, contractNote: undefined },
      stated[i]?.example ? [one.example?.call, one.example?.expected] : null,
      stated[i]?.contract ? one.contract : null,
    ]);
    const units = brief.units.map(withoutDropped).map((unit) => ({
      ...unit,
      requirements: [],
      onlyTests: undefined,
      files: [...new Set([...unit.files, ...unit.tests])],
      tests: [],
    }));
    return [units, stated.length > 0 ? requirements : []];
  };
  return JSON.stringify(essence(proposed)) === JSON.stringify(essence(written));
}

/** What the book knows when it judges findings. */
interface Truth extends Pick<UnitEntry, "results"> {
  /** The versions and tests that are right answers. */
  readonly right: readonly Patch[];
}

/** A ballot on findings. It reads a version as a whole only where it has to. */
function findingsBallot(
  { findings }: TaskOf<"review">,
  truth: Truth,
  odds: Book["choice"],
  chance: Chance,
): string {
  const marks = findings.flatMap((finding, i) => {
    const verdict = verdictOn(finding, findings, truth);
    const accepts = verdict === "asked" || verdict === "fine";
    const named = finding.required || (!accepts && finding.kind === "result");
    return named ? [{ number: i + 1, kind: finding.kind, verdict, accepts }] : [];
  });
  const votes = castBallot(
    marks.map(({ accepts }) => accepts),
    odds,
    chance,
  );
  const lines = marks.map(({ number, kind, verdict, accepts }, i) => {
    const said = votes[i] === accepts ? verdict : accepts ? "misses" : "fine";
    if (said === "breaks") return `breaks: ${number} - this works for callers today`;
    if (said === "misses") return `misses: ${number} - the issue asks for something else`;
    return `${said}: ${number}${kind === "case" ? " - the issue does not demand this" : ""}`;
  });
  return lines.join("\n") || "fine: 1";
}

function verdictOn(finding: Finding, all: readonly Finding[], truth: Truth): Mark["verdict"] {
  const isRight = (key: string): boolean => truth.right.some((one) => one.key === key);
  if (finding.kind === "case") return isRight(finding.suite) ? "misses" : "fine";
  if (finding.kind === "version") return finding.versions.some(isRight) ? "fine" : "misses";
  const { input, result, today, row } = finding;
  const listed = truth.results.get(input);
  if (listed === result) return result === today ? "fine" : "asked";
  const given = all.flatMap((one) =>
    one.kind === "result" && one.row === row && one.versions.some(isRight) ? one.result : [],
  );
  const right = listed === undefined ? given : [listed];
  if (right.length === 0 || right.includes(result)) return "fine";
  return right.includes(today) ? "breaks" : "misses";
}
