// What the book answers in each role, in the form that a model is asked for.
import { letterOf, type Brief, type Unit } from "../../core/brief/brief.ts";
import { readBrief } from "../../core/brief/read.ts";
import type { TaskOf } from "../../core/election/election.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Prompt } from "../../core/prompts/prompt.ts";
import {
  ballotSide,
  entryFor,
  pickAnswer,
  usableShare,
  type Book,
  type BookEntry,
  type BookQuestion,
  type Odds,
  type UnitEntry,
} from "./book.ts";
import { examinerReply, revisionReply, voterReply } from "./examining.ts";
import { isRightPatch, treeAfter } from "./patches.ts";

/** A well-formed reply with the odds that it arrives intact, or the rest of "The answer book …". */
type Reply = Result<{ readonly text: string; readonly odds: Odds }, string>;

const reply = (body: string, odds: Odds, mode = ""): Reply =>
  ok({ text: `ANSWER${mode && ` ${mode}`}\n${body}`, odds });

const withOdds = (text: Result<string, string>, { odds }: Book): Reply =>
  text.ok ? ok({ text: text.value, odds }) : text;

/** The reply to a prompt, by what it is about and by the agent's own earlier replies. */
export function replyTo(asking: BookQuestion): Reply {
  const { book, prompt } = asking;
  const { task, unit } = prompt.about;
  if (task.role === "reading") return no("has no entry for reading a specification");
  if (task.role === "message") return no("has no entry for reading a comment");
  if (task.role === "describe") return descriptionReply(asking);
  if (task.role === "edit") return editorReply(asking);
  // A book lists only the decisions that people are to see.
  if (task.role === "judge") return ok({ text: "ANSWER as it is", odds: book.odds });
  if (task.role === "setup") return no("has no entry for setting a repository up");
  if (task.role === "brief" || task.role === "approval") return briefReply(asking);
  const revision = revisionReply(asking);
  if (revision !== null) return withOdds(revision, book);
  // The unit of an early solution is the issue, of which no brief has said what it does.
  const entry = unit && (entryFor(book, unit) ?? (unit.does ? undefined : firstEntryOf(asking)));
  if (!unit || !entry) return no(`has no entry for the unit "${unit?.title}"`);
  switch (task.role) {
    case "tests":
      return patchReply(asking, entry.tests);
    case "code":
      return patchReply(asking, task.withTests ? [entry.code, ...entry.tests] : [entry.code]);
    case "examine":
      return withOdds(examinerReply(asking, task, entry), book);
    case "vote":
      return ok({ text: voterReply(asking, task, entry), odds: book.odds });
  }
}

const briefEntryOf = ({ book, prompt: { about } }: BookQuestion) =>
  about.part === null ? book.brief : book.parts.get(about.part);

/** The entry for the first unit that the book's brief will name. */
function firstEntryOf(asking: BookQuestion): UnitEntry | undefined {
  const brief = readBrief(briefEntryOf(asking)?.right[0]?.text ?? "", []);
  const unit = brief.ok && brief.value.kind === "change" ? brief.value.units[0] : undefined;
  return unit ? entryFor(asking.book, unit) : asking.book.units[0];
}

/** The agent's last answer in form, which failed its try; no other reply starts with ANSWER. */
const triedIn = ({ turns = [] }: Prompt): string | undefined =>
  turns.findLast((turn) => turn.reply.startsWith("ANSWER"))?.reply.replace(/^.*\n/u, "");

function briefReply(asking: BookQuestion): Reply {
  const { book, prompt, chance } = asking;
  const { task, unit, part } = prompt.about;
  const entry = unit ? entryFor(book, unit)?.brief : briefEntryOf(asking);
  const title = unit?.title ?? part;
  if (!entry) return no(`has no entry for a brief${title === null ? "" : ` for "${title}"`}`);
  if (task.role === "approval") return reply(approvalBallot(task, entry, asking), entry.odds);
  const tried = triedIn(prompt);
  const stands = entry.right.find(({ text }) => text === tried);
  if (stands) return reply(stands.text, entry.odds, "as it is");
  return reply(pickAnswer(entry, tried !== undefined || task.round > 0, chance).text, entry.odds);
}

/** Replaces each path after `lines:` with the numbers that the question gives that file. */
function editorReply({ book, prompt }: BookQuestion): Reply {
  const commits = prompt.about.unit && entryFor(book, prompt.about.unit)?.commits;
  if (!commits) return no("has no entry for ordering a patch into commits");
  const headings = [...prompt.user.matchAll(/^== (\S+?),? (?:.* )?numbers? ([\d-]+)/gmu)];
  const numbersOf = (path: string) => headings.find((one) => one[1] === path)?.[2] ?? "";
  const text = commits.replace(/(?<=^lines:).*/gmu, (paths) =>
    paths.replace(/[^\s,]+/gu, numbersOf),
  );
  return reply(text, book.odds);
}

/** Gives each `row:` the number of the fact with its call. Quorum drops a row without a fact. */
function descriptionReply({ book, prompt }: BookQuestion): Reply {
  if (!book.description) return no("has no entry for a description");
  const facts = [...prompt.user.matchAll(/^(F\d+) \(.*/gmu)];
  const text = book.description.replace(/^row: (.+)/gmu, (_, call: string) => {
    const fact = facts.find(([line]) => line.includes(`${call} | `));
    return `row ${fact?.[1] ?? "F0"}: ${call}`;
  });
  return reply(`<overview>\n${text}\n</overview>`, book.odds);
}

function patchReply({ prompt, chance }: BookQuestion, entries: readonly BookEntry[]): Reply {
  const { tree, unit } = prompt.about;
  const [odds] = entries.map((one) => one.odds).toSorted((a, b) => usableShare(a) - usableShare(b));
  if (!odds) return no(`has no entry for the tests of "${unit?.title}"`);
  const tried = triedIn(prompt);
  if (tried !== undefined && isRightPatch(entries, tree, treeAfter(tree, tried))) {
    return reply(tried, odds, "as it is");
  }
  const isRetry = tried !== undefined;
  // Edits go out as they are written, so that a book can misquote a file.
  const texts = entries.map((entry, i) => pickAnswer(entry, isRetry, chance, i).text);
  return reply(texts.join("\n"), odds, isRetry ? "anew" : "");
}

// The book's ballots: they judge by what it calls right, never by position or count, and may err.

/** Whether the ballot accepts each item, given whether it should. */
function castBallot(truth: readonly boolean[], asking: BookQuestion): readonly boolean[] {
  const side = ballotSide(asking);
  const mistaken = side === "other" ? Math.floor(asking.chance("mistake") * truth.length) : -1;
  return truth.map((right, i) => side !== "none" && right !== (i === mistaken));
}

/** A ballot that approves every brief that is a right answer of the entry. */
function approvalBallot(
  { briefs }: TaskOf<"approval">,
  entry: BookEntry,
  asking: BookQuestion,
): string {
  const rights = entry.right.map(({ text }) => readBrief(text, []));
  const truth = briefs.map((brief) =>
    rights.some((one) => one.ok && isSameBrief(brief, one.value)),
  );
  const votes = castBallot(truth, asking);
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
