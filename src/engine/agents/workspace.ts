// An agent's workspace: its draft, which holds the edits that it wrote as text and those that its
// commands made, and what it is told about each command.
import { digest } from "../../core/kernel.ts";
import { applyEdits, treeAfterEdits } from "../../core/patch/apply.ts";
import { editsBetween } from "../../core/patch/between.ts";
import { editCharsMax, vendoredCharsMax, type Edit } from "../../core/patch/edit.ts";
import { exactDiffOf } from "../../core/patch/diff.ts";
import { readEdits } from "../../core/patch/format.ts";
import { extendEdits, extendOrRestartEdits, withoutScratch } from "../../core/prompts/draft.ts";
import { isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { isVendoredFile } from "../../core/red-flags/whole-files.ts";
import { clipText } from "../../core/text/clip.ts";
import { withoutCodes } from "../../core/text/sanitize.ts";
import { selectPaths, withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import type { SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { joinWithheld, withholdChanges } from "../../features/withheld-patches/model.ts";
import { withFiles } from "../../languages/supervisor.ts";
import { requireRan, type EndedOutcome, type RunSandbox } from "../verification/sandbox.ts";
import { countFailures, outdatesTests, runsTests } from "./solving/postponed-try.ts";

/** An agent's edits so far. The sandbox's folder adds only the files that Git ignores. */
export interface AgentDraft {
  /** The tree that the agent first saw, which its edits apply to. */
  readonly first: Tree;
  /** The tree whose dependencies its shell has, if that is not `first`. */
  installsFrom?(): Tree;
  /** All of its state, which is saved and restored with the conversation. */
  readonly memory: object;
  tree(): Tree;
  edits(): readonly Edit[];
  /** The edits that make an answer: without scratch files. */
  solution(issue: string, planned: readonly string[]): readonly Edit[];
  /** Throws its edits away. */
  clear(): void;
  /** Takes back the edits that it made before a plan forbade them. @returns why, for each file. */
  dropForbidden(): readonly string[];
  /** Takes over what a command changed. @returns why each of the other changes is undone. */
  adopt(changes: readonly Change[]): readonly string[];
  /** @returns why each edit that was not applied could not be. */
  apply(edits: readonly Edit[]): readonly string[];
  /** The same for edits in the text form. @returns the problem, if there is one. */
  applyText(text: string): string | null;
  /** The protected files that exist, and that it may not write. */
  protectedPaths(): readonly Path[];
  /** The patch of its latest refused edits of those files that a person is to change. */
  withheld(isWanted: (path: Path) => boolean): string | null;
  /** Counts what its tools did to it, so that an answer can tell whether anything is new. */
  toolUses(): number;
  /** How many tests the agent saw fail since its last edit; null if that is not known. */
  failuresSeen(): number | null;
  noteFailures(count: number | null): void;
}

const namedLikeProtected = selectPaths((path) => isProtectedPath(path));

/** Why the agent may not write a path at all, or not as `after` has it; null where it may. */
type Forbidden = (path: Path, after?: Tree) => string | null;

interface DraftMemory {
  edits: readonly Edit[];
  refused: readonly Change[];
  /** Refused changes that a saved conversation holds only as a diff. */
  readonly withheld?: string | null;
  toolUses: number;
  failures: number | null;
}

function applyToDraft(
  first: Tree,
  memory: DraftMemory,
  fresh: readonly Edit[],
  forbidden: Forbidden,
) {
  if (outdatesTests(fresh)) memory.failures = null;
  // Starting over would throw away the work of tools, which no reply repeats.
  const redraft = memory.toolUses === 0 ? extendOrRestartEdits : extendEdits;
  const wanted = redraft(first, memory.edits, fresh, () => null);
  const after = treeAfterEdits(first, wanted.edits);
  const paths = new Set(
    fresh.flatMap((one) => (one.kind === "copy" ? [one.from, one.path] : one.path)),
  );
  const causes = new Map([...paths].map((path) => [path, forbidden(path, after)]));
  const refused = [...paths].filter((path) => causes.get(path));
  const { edits, errors } = refused[0]
    ? redraft(first, memory.edits, fresh, (path) => causes.get(path) ?? null)
    : wanted;
  const proposed = refused.map((path) => ({ path, entry: after.get(path) ?? null }));
  memory.edits = edits;
  memory.refused = withholdChanges(memory.refused, proposed);
  return [...new Set(errors)];
}

export function openDraft(first: Tree, forbidden: Forbidden = () => null): AgentDraft {
  const memory: DraftMemory = { edits: [], refused: [], toolUses: 0, failures: null };
  const tree = () => treeAfterEdits(first, memory.edits);
  const apply: AgentDraft["apply"] = (fresh) => applyToDraft(first, memory, fresh, forbidden);
  return {
    first,
    memory,
    tree,
    apply,
    edits: () => memory.edits,
    protectedPaths: () => namedLikeProtected(first).filter((path) => forbidden(path) !== null),
    withheld(isWanted) {
      const wanted = memory.refused.filter(({ path }) => isWanted(path));
      return joinWithheld(memory.withheld, exactDiffOf(first, wanted));
    },
    toolUses: () => memory.toolUses,
    failuresSeen: () => memory.failures,
    noteFailures: (count) => void (memory.failures = count),
    solution(issue, planned) {
      const edits = withoutRewrites(first, memory.edits);
      return memory.toolUses === 0 ? edits : withoutScratch(edits, issue, planned);
    },
    clear: () => void (memory.edits = []),
    dropForbidden() {
      const [now, paths] = [tree(), new Set(memory.edits.map(({ path }) => path))];
      const dropped = [...paths].filter((path) => forbidden(path) !== null);
      if (dropped.length === 0) return [];
      const restored = dropped.map((path) => ({ path, entry: first.get(path) ?? null }));
      memory.edits = editsBetween(first, withChanges(now, restored));
      return dropped.flatMap((path) => forbidden(path) ?? []);
    },
    adopt(changes) {
      if (outdatesTests(changes)) memory.failures = null;
      const after = withChanges(tree(), changes);
      const { allowed = [], refused = [] } = Object.groupBy(changes, ({ path }) =>
        forbidden(path, after) === null ? "allowed" : "refused",
      );
      memory.refused = withholdChanges(memory.refused, refused);
      const all = editsAfter(first, memory.edits, allowed);
      const large = findTooLarge(all, allowed, after);
      const kept = allowed.filter(({ path }) => !large.has(path));
      const next = large.size === 0 ? all : editsAfter(first, memory.edits, kept);
      const applied = applyEdits(first, next);
      if (!applied.ok) return [`all changes of this command. ${applied.error}`];
      if (kept.length > 0) [memory.edits, memory.toolUses] = [next, memory.toolUses + 1];
      return [
        ...refused.flatMap(({ path }) => forbidden(path, after) ?? []),
        ...[...large].map((path) => `${path} makes your changes too large. ${largeAdvice}`),
      ];
    },
    applyText(text) {
      const read = readEdits(text, tree());
      if (!read.ok) return read.error;
      if (read.value.length === 0) return 'There is no edit. Each starts with a line "@@ path".';
      memory.toolUses += 1;
      const errors = apply(read.value);
      return errors.length === 0 ? null : unappliedText(errors, errors.length < read.value.length);
    },
  };
}

/**
 * Edits of files that were only edited, and not by this command, stay word for word, so that they
 * are recognized when a reply repeats them.
 */
function editsAfter(first: Tree, edits: readonly Edit[], changes: readonly Change[]): Edit[] {
  const redone = new Set(changes.map(({ path }) => path));
  for (const { path, kind } of edits) {
    if (!first.has(path) || kind === "copy" || kind === "delete") redone.add(path);
  }
  const kept = edits.filter(({ path }) => !redone.has(path));
  const after = withChanges(treeAfterEdits(first, edits), changes);
  return [...kept, ...editsBetween(treeAfterEdits(first, kept), after)];
}

/**
 * A file that is deleted and created again would overwrite whatever others change in it before the
 * merge. Small edits keep such a change, or fail.
 */
function withoutRewrites(first: Tree, edits: readonly Edit[]): readonly Edit[] {
  const hasRewrite = edits.some(({ kind, path }) => kind === "create" && first.has(path));
  return hasRewrite ? editsBetween(first, treeAfterEdits(first, edits)) : edits;
}

const largeAdvice =
  `The limit is ${editCharsMax} characters, and ${vendoredCharsMax} for vendored files. ` +
  "Leave out source maps and build output.";

/** The changed files with the longest edits, without which the others fit. */
function findTooLarge(edits: readonly Edit[], changes: readonly Change[], after: Tree) {
  const chars = new Map<Path, number>();
  const room = { own: editCharsMax, vendored: vendoredCharsMax };
  const kindOf = (path: Path) => (isVendoredFile(path, after.get(path)) ? "vendored" : "own");
  for (const [path, own] of Map.groupBy(edits, (edit) => edit.path)) {
    const { length } = JSON.stringify(own);
    chars.set(path, length);
    room[kindOf(path)] -= length;
  }
  const charsOf = ({ path }: Change): number => chars.get(path) ?? 0;
  const large = new Set<Path>();
  for (const change of changes.toSorted((a, b) => charsOf(b) - charsOf(a))) {
    if (room[kindOf(change.path)] >= 0 && charsOf(change) <= editCharsMax) continue;
    large.add(change.path);
    room[kindOf(change.path)] += charsOf(change);
  }
  return large;
}

export const unappliedText = (errors: readonly string[], areOthersApplied: boolean): string =>
  [
    "Edits that could not be applied:",
    ...errors.slice(0, 6),
    areOthersApplied ? "All others are applied." : "No edit is applied.",
  ].join("\n");

export type Shell = Pick<RunSandbox, "shell" | "release">;

export interface Workspace {
  readonly name: string;
  readonly draft: AgentDraft;
  readonly sandbox: Shell;
  readonly limitSeconds: number;
  /** The unchanged code, for commands that begin with the word `before`. */
  readonly before?: Tree | undefined;
  /** What the last of those printed; present once their workspace has been used. */
  printedBefore?: string;
  /** The lines of the latest output that was cut, so that a slow command need not run again. */
  cut?: readonly string[];
}

/**
 * Runs a command and adds its changes to the draft. Throws OutsideError where no sandbox runs it.
 * @param hasRun whether the agent ran a command before, and may count on the files that it left.
 */
export async function runCommand(
  workspace: Workspace,
  command: string,
  { charsMax, hasRun }: { readonly charsMax: number; readonly hasRun: boolean },
): Promise<{ readonly text: string; readonly hasFailed: boolean }> {
  const { draft, limitSeconds } = workspace;
  const from = /^\s*read-on (\d+)\s*$/u.exec(command)?.[1];
  if (from) return { text: readOn(workspace.cut, Number(from), charsMax), hasFailed: false };
  const result = await runOnEitherSide(workspace, command);
  // The agent's own files can be what does not fit, and only it can remove them.
  if (result.kind === "unavailable" && result.lasting && draft.edits().length > 0) {
    return { text: `[Not run: ${result.because}]`, hasFailed: true };
  }
  const outcome = requireRan(result);
  const { changes = [], leftOut = [], isNew = false, hasProcesses } = outcome.files ?? {};
  const undone = changes.length > 0 ? draft.adopt(changes) : [];
  const notes = [
    endingOf(outcome, limitSeconds),
    isNew && hasRun ? "The workspace was made again: your edits stay, ignored files are gone." : "",
    hasProcesses ? "What runs in the background is paused until your next command." : "",
    listNote("Changed", changes, ({ path, entry }) => (entry ? path : `${path} (deleted)`)),
    buildCall.test(command) && changes.some(({ path }) => draft.first.has(path)) ? buildAdvice : "",
    listNote("Undone", undone, (cause) => cause),
    listNote("Not kept", leftOut, ({ path, cause }) => `${path} (${cause})`),
  ].flatMap((note) => (note === "" ? [] : `[${note}]`));
  const output = withoutCodes(outcome.output).replaceAll("\0", "␀").trimEnd();
  if (output.length > charsMax) workspace.cut = output.split("\n");
  const text = [cutOutput(output, charsMax), ...notes].join("\n").trim();
  const hasFailed = outcome.kind === "limit" || outcome.code !== 0;
  if (runsTests(command) && !beforeWord.test(command))
    draft.noteFailures(hasFailed || undone[0] ? null : countFailures(output));
  return { text: text || "[No output.]", hasFailed };
}

const beforeWord = /^\s*before(?:\s*(?:;|&&)\s*|\s+)/u;
/** The two workspaces share no folder, so this file lets the agent compare their answers. */
const beforeFile = ".quorum-before.txt";
const beforeCharsMax = 2_000_000;
const oldName = ({ name }: Workspace): string => digest(`${name} before`);

async function runOnEitherSide(workspace: Workspace, command: string): Promise<SandboxOutcome> {
  const { name, draft, sandbox, before, printedBefore } = workspace;
  if (before && beforeWord.test(command)) {
    workspace.printedBefore ??= "";
    const [text, trees] = [
      command.replace(beforeWord, ""),
      { start: before, installsFrom: before },
    ];
    const outcome = await sandbox.shell(oldName(workspace), before, text, trees);
    if (outcome.kind === "unavailable") return outcome;
    workspace.printedBefore = clipText(outcome.output.slice(outcome.setupChars), beforeCharsMax);
    const files = { changes: [], leftOut: [], isNew: false };
    return { ...outcome, files: { ...outcome.files, ...files } };
  }
  const own = draft.tree();
  const tree = printedBefore === undefined ? own : withFiles(own, { [beforeFile]: printedBefore });
  const trees = { start: draft.first, installsFrom: draft.installsFrom?.() ?? draft.first };
  const outcome = await sandbox.shell(name, tree, command, trees);
  if (outcome.kind === "unavailable" || !outcome.files) return outcome;
  const changes = outcome.files.changes.filter(({ path }) => path !== beforeFile);
  return { ...outcome, files: { ...outcome.files, changes } };
}

export async function releaseWorkspace(workspace: Workspace): Promise<void> {
  await workspace.sandbox.release(workspace.name);
  if (workspace.printedBefore !== undefined) await workspace.sandbox.release(oldName(workspace));
}

/** The sandbox knows what the tests' build rewrites, but nothing about another build. */
const buildCall = /\b(?:p?npm|yarn|bun|make) (?:run )?build\b/u;
const buildAdvice = "Keep what follows from your edits. Restore other files with `git checkout`.";

function endingOf(outcome: EndedOutcome, seconds: number) {
  if (outcome.kind === "finished") return outcome.code === 0 ? "" : `Exit code ${outcome.code}.`;
  const causes = {
    wall: `it did not end within ${seconds} seconds`,
    output: "its output did not end",
    memory: "it used too much memory",
  };
  return `Stopped: ${causes[outcome.which]}.`;
}

const listedMax = 12;

function listNote<T>(heading: string, all: readonly T[], textOf: (one: T) => string): string {
  if (all.length === 0) return "";
  const shown = all.slice(0, listedMax).map((one) => clipText(textOf(one), 200));
  const rest = all.length > listedMax ? `, and ${all.length - listedMax} more` : "";
  return `${heading}: ${shown.join(", ")}${rest}`;
}

const cutNote = (from: number, to: number): string =>
  `[Lines ${from}-${to} are cut. The command \`read-on ${from}\`, alone, shows them.]`;

function cutOutput(output: string, charsMax: number): string {
  if (output.length <= charsMax) return output;
  const half = Math.floor(charsMax / 2);
  const lineAt = (place: number): number => output.slice(0, place).split("\n").length;
  const note = cutNote(lineAt(half), lineAt(output.length - half));
  return `${output.slice(0, half)}\n${note}\n${output.slice(-half)}`.toWellFormed();
}

function readOn(lines: readonly string[] | undefined, from: number, charsMax: number): string {
  if (!lines) return "[That output is no longer kept. Run its command again.]";
  if (from < 1 || from > lines.length) return `[The output has ${lines.length} lines.]`;
  let [text, next] = [clipText(lines[from - 1] ?? "", charsMax), from + 1];
  for (; next <= lines.length && text.length + (lines[next - 1] ?? "").length < charsMax; next += 1)
    text += `\n${lines[next - 1]}`;
  return next > lines.length ? text : `${text}\n${cutNote(next, lines.length)}`;
}
