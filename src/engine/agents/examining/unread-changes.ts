// Finds the files of a patch with changes that no judging agent has been shown. A diff can be cut
// in many places on its way to a model, so this reads the messages that the model really got.
import { numberedDiff, foldedLinesIn } from "../../../core/comparison/readable-diff.ts";
import {
  beginsRevision,
  type Answer,
  type Solution,
  type Task,
} from "../../../core/election/election.ts";
import { withMoves } from "../../../core/patch/apply.ts";
import { diffOf, findReplacements } from "../../../core/patch/diff.ts";
import type { Turn } from "../../../core/prompts/prompt.ts";
import { turnAsText } from "../../../core/prompts/question.ts";
import { activeRevisionOf } from "../../../core/run/unit/revision.ts";
import { isSameEntry, textAt, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { accountedFor } from "../../../features/generated-files/model.ts";
import { changesBetween } from "../../tree/merge.ts";
import type { UnitContext } from "../assignment.ts";
import { startOf } from "./revision.ts";
import { wholeTreeOf } from "./version-diffs.ts";

/** All that an agent was told and has written, also in turns that its window has dropped since. */
export function openTranscript() {
  const [told, written] = [new Set<string>(), new Set<string>()];
  return {
    told,
    written,
    onReply: (opening: string, turns: readonly Turn[]): void => {
      told.add(opening);
      for (const { feedback, reply } of turns.map(turnAsText)) {
        told.add(feedback);
        written.add(reply);
      }
    },
  };
}

type Transcript = Readonly<Record<"told" | "written", Iterable<string>>>;

/** The code and tests of one version, and the files in which nobody has read all of its changes. */
interface KnownVersion {
  readonly tree: Tree;
  readonly unread: readonly string[];
}

/** The answer of an examiner or a voter, with what is still unread of the patch that it leaves. */
export function withUnread(
  answer: Answer,
  task: Task,
  context: UnitContext,
  transcript: Transcript,
): Answer {
  if (task.role !== "examine" && task.role !== "vote") return answer;
  if (answer.kind !== "code" && answer.kind !== "vote") return answer;
  const { tree: base, run, index } = context;
  const revision = activeRevisionOf(run, index);
  const start = revision ? [startOf(revision, context).version] : [];
  // The corrector of a revision is the author of its change, and a voter judges that.
  const isAuthor = task.role === "examine" && beginsRevision(task);
  const given = task.role === "vote" ? [task.patch] : isAuthor ? [] : task.versions;
  const before = task.role === "vote" && task.history?.before ? [task.history.before] : [];
  const left = answer.kind === "code" ? answer : given[0];
  if (!left) return answer;
  const shown = readTranscript(isAuthor ? { told: [], written: [] } : transcript);

  // A version may be shown as a diff from an earlier one, so each builds on those before it.
  const known: KnownVersion[] = [{ tree: base, unread: [] }];
  function add(version: Solution, own?: KnownVersion): KnownVersion {
    const tree = wholeTreeOf(base, version);
    const made = new Set<string>(accountedFor(version.generation));
    const unread = findUnread(base, tree, known, shown, own).filter((path) => !made.has(path));
    known.push({ tree, unread });
    return { tree, unread };
  }
  for (const one of [...start, ...before, ...given]) {
    // Journals of earlier releases do not say what an examiner has read, and later agents are not
    // shown all of it again.
    const unread = one.unread ?? (one.examination && []);
    if (unread) known.push({ tree: wholeTreeOf(base, one), unread });
  }
  const read = given.map((one) => add(one));
  const taken = read[given.findIndex(({ key }) => key === left.examination?.taken)] ?? read[0];
  return { ...answer, unread: add(left, taken).unread };
}

/**
 * The changed files that follow from no read version by a diff that the agent was shown.
 * @param own the version that the agent has edited. It has also seen the lines that it wrote out.
 */
function findUnread(
  base: Tree,
  tree: Tree,
  known: readonly KnownVersion[],
  shown: ReturnType<typeof readTranscript>,
  own?: KnownVersion,
): readonly Path[] {
  let changes = changesBetween(base, tree);
  const dropRead = (from: KnownVersion, isSeen: (from: Tree, change: Change) => boolean): void => {
    const unread = new Set(from.unread);
    const isRead = (one: Change) =>
      isSameEntry(from.tree.get(one.path), one.entry ?? undefined) || isSeen(from.tree, one);
    changes = changes.filter((one) => unread.has(one.path) || !isRead(one));
  };
  for (const version of known) {
    dropRead(version, shown.hasDiff);
    const unread = new Set(version.unread);
    const moves = [...shown.moves].filter(
      ([to, from]) =>
        version.tree.has(from) && !unread.has(from) && !tree.has(from) && tree.has(to),
    );
    if (moves[0])
      dropRead({ ...version, tree: withMoves(version.tree, new Map(moves)) }, shown.hasDiff);
  }
  if (own) dropRead(own, shown.hasLines);
  return changes.map(({ path }) => path);
}

/** Without what a formatter changes, and what JSON or a command escapes. */
const bareText = (text: string): string => text.replace(/\\+[nrt]|[\s\\"'`,;()]/gu, "");

function readTranscript({ told, written }: Transcript) {
  const lines = [...told].join("\n").split("\n");
  const headAt = (all: readonly string[], at: number): string => `${all[at]}\n${all[at + 1]}`;
  const heads = Map.groupBy(
    [...lines.keys()].filter((at) => lines[at]?.startsWith("--- ")),
    (at) => headAt(lines, at),
  );
  const renames = lines.join("\n").matchAll(/^rename from (.+)\nrename to (.+)\n/gmu);
  const all = bareText([...told, ...written].join("\n"));

  /** A block that is folded because it has only moved counts as shown. */
  function holds(diff: string): boolean {
    const whole = diff.split("\n");
    const wanted = whole.slice(whole.findIndex((line) => line.startsWith("--- ")));
    return (heads.get(headAt(wanted, 0)) ?? []).some((start) => {
      for (let [n, at] = [0, start]; n < wanted.length; at += 1) {
        const count = lines[at] === wanted[n] ? 1 : foldedLinesIn(lines[at] ?? "");
        if (count === 0) return false;
        n += count;
      }
      return true;
    });
  }
  return {
    moves: new Map([...renames].map(([, from, to]) => [to as Path, from as Path])),
    hasDiff: (from: Tree, change: Change): boolean => {
      const diff = diffOf(from, [change]);
      // A binary file or a new mode has no lines to read, and has red flags of its own.
      return !diff.includes("\n@@ ") || holds(diff) || holds(numberedDiff(from, [change]));
    },
    hasLines: (from: Tree, { path, entry }: Change): boolean => {
      const now = typeof entry?.content === "string" ? entry.content : "";
      return findReplacements(textAt(from, path) ?? "", now).every(({ removed, added }) =>
        [...added, ...removed].every((line) => all.includes(bareText(line))),
      );
    },
  };
}
