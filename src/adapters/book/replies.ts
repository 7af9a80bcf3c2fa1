// What the book answers in each role, in the form that a model is asked for.
import type { Prompt } from "../../core/prompts/prompt.ts";
import { pathsOf } from "../../core/brief/plan.ts";
import type { Patch } from "../../core/election/election.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Syntax } from "../../core/patch/syntax.ts";
import { harnessOrShellFor } from "../../core/comparison/harness.ts";
import { shellHarness } from "../../core/comparison/shell.ts";
import { approval, review } from "./ballots.ts";
import { entryFor, usableShare, type Answer, type Book, type Entry, type Odds } from "./book.ts";
import { drawn, type Chance } from "./chance.ts";
import { editsBetween, treeAfter } from "./edits.ts";
import { isRight, withAnswer } from "./patches.ts";

interface Asking {
  readonly book: Book;
  readonly prompt: Prompt;
  readonly syntax: Syntax;
  readonly chance: Chance;
}

/** A reply in form and the odds that it arrives so; or the rest of "The answer book …". */
type Reply = Result<{ readonly text: string; readonly odds: Odds }, string>;

const reply = (body: string, odds: Odds, mode = ""): Reply =>
  ok({ text: `ANSWER${mode && ` ${mode}`}\n${body}`, odds });

/** The reply to a prompt, by what it is about and by the agent's own earlier replies. */
export function replyTo(asking: Asking): Reply {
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
      const among = (patches: readonly Patch[], entries: readonly Entry[]) =>
        patches.filter(({ edits, written }) =>
          isRight(entries, tree, treeAfter(tree, edits.slice(0, written)), syntax),
        );
      const right = [...among(task.versions, entry.code), ...among(task.suites, entry.tests)];
      return reply(review(task, { right, results: entry.results }, book.choice, chance), book.odds);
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

function pick(entry: Entry, told: boolean, chance: Chance, i = 0): Answer {
  const shares = told ? entry.retry : entry.odds;
  const side = drawn(["right", "wrong"] as const, (one) => shares[one], chance(`side ${i}`));
  const answer = drawn(entry[side ?? "right"], ({ weight }) => weight, chance(`answer ${i}`));
  return answer ?? entry.right[0] ?? { text: "", weight: 0 };
}

function briefReply({ book, prompt, chance }: Asking): Reply {
  const { task, unit, part } = prompt.about;
  const first = part === null ? book.brief : book.parts.get(part);
  const entry = unit ? entryFor(book, unit)?.brief : first;
  const title = unit?.title ?? part;
  if (!entry) return no(`has no entry for a brief${title === null ? "" : ` for "${title}"`}`);
  if (task.role === "approval")
    return reply(approval(task, entry, book.choice, chance), entry.odds);
  const tried = triedIn(prompt);
  const stands = entry.right.find(({ text }) => text === tried);
  if (stands) return reply(stands.text, entry.odds, "as it is");
  return reply(pick(entry, tried !== undefined || task.round > 0, chance).text, entry.odds);
}

/**
 * @param start what is applied already.
 * @param isTold whether the prompt names what was refused in an entry's earlier answers.
 */
function patchReply(
  { prompt, syntax, chance }: Asking,
  entries: readonly Entry[],
  start: Patch | null,
  isTold: (entry: Entry) => boolean,
): Reply {
  const { tree, unit } = prompt.about;
  const [odds] = entries.map((one) => one.odds).toSorted((a, b) => usableShare(a) - usableShare(b));
  if (!odds) return no(`has no entry for the tests of "${unit?.title}"`);
  const shown = treeAfter(tree, start?.edits ?? []) ?? tree;
  const tried = triedIn(prompt);
  if (tried !== undefined && isRight(entries, tree, treeAfter(shown, tried), syntax)) {
    return reply(tried, odds, "as it is");
  }
  const mode = tried === undefined ? "" : "anew";
  const picked = entries.map(
    (entry, i) => [entry, pick(entry, isTold(entry) || tried !== undefined, chance, i)] as const,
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
