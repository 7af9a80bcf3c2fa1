// A coding agent's turn in a checkout: where it began, and whether it has changed any code. This
// runs twice in every turn, so it loads nothing that a check needs.
import { hash } from "node:crypto";
import { existsSync, lstatSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { isDocument } from "../../core/context/documents.ts";
import { readContent, type FileContent } from "../../core/text/file-content.ts";
import { hiddenEdits, otherCheckouts, withoutSubmodules } from "../checkout/elsewhere.ts";
import { commitBelow, git, gitFields, isAncestor } from "../checkout/git.ts";
import { allUncommittedPaths } from "../checkout/submodules.ts";
import { uncommittedWork } from "../checkout/uncommitted-work.ts";
import { Refusal } from "../verb.ts";
import { openMemory, type Turn } from "./hook-memory.ts";
import { hosts } from "./hosts.ts";

/** Null outside a git working tree, and before its first commit. */
export function findCheckout(folder: string) {
  const said = git(folder, "rev-parse", "HEAD", "--show-toplevel");
  const [, head, top] = (said.ok && /^([\da-f]+)\n(.+)\n$/su.exec(said.value)) || [];
  return head && top ? { top, head } : null;
}

export type Place = NonNullable<ReturnType<typeof findCheckout>>;

/**
 * The commit below those that were made in the turn. Older work on the branch is left out, and so
 * is other people's, which a pull, a merge or a change of branch brings.
 */
export function baseOf({ top, head }: Place, turn: Turn | undefined): string {
  if (turn === undefined || turn.head === head) return head;
  const since = `--max-age=${Math.floor(turn.sinceMs / 1000)}`;
  const range = ["--ignore-missing", "--topo-order", "--parents", since, head, `^${turn.head}`];
  const log = logSince(top, "--all", turn);
  const made = log.flatMap((line) => makesCommit.exec(line)?.[1] ?? []);
  // A commit that was fetched may be as new. The turn's own may have been pushed, though.
  const pulled = log.flatMap((line) => /^(\w+) pull.*: Fast-forward/u.exec(line)?.[1] ?? []);
  const local = gitFields(top, "rev-list", ...range, "--not", "--remotes", ...pulled);
  // They come back under other names from a server that squashes or rebases them.
  const written = new Set(made.flatMap((id) => filesWrittenBy(top, id)));
  const isOwn = ([id = ""]: readonly string[]): boolean =>
    made.includes(id) || filesWrittenBy(top, id).some((one) => written.has(one));
  const own = gitFields(top, "rev-list", ...range).filter(
    (line) => local.includes(line) || isOwn(line.split(" ")),
  );
  return commitBelow(top, own, turn.head) ?? head;
}

/** Each with the hash of its new content. A merge has none. */
const filesWrittenBy = (top: string, commit: string): readonly string[] =>
  gitFields(top, "diff-tree", "-r", commit).flatMap((one) => /\w+ [AM]\t.+/u.exec(one)?.[0] ?? []);

function logSince(top: string, refs: string, { sinceMs }: Turn): readonly string[] {
  const options = ["--no-show-signature", `--max-age=${Math.floor(sinceMs / 1000)}`];
  return gitFields(top, "log", "--walk-reflogs", ...options, "--format=%H %gs", refs, "--");
}

/** The branches on which the turn has left commits that HEAD lacks. */
function branchesLeft({ top }: Place, turn: Turn): readonly string[] {
  const left = logSince(top, "HEAD", turn)
    .flatMap((line) => makesCommit.exec(line)?.[1] ?? [])
    .filter((id) => !isAncestor(top, id, "HEAD"))
    .map((id) => `--contains=${id}`);
  return left[0] ? gitFields(top, "branch", "--format=the branch %(refname:short)", ...left) : [];
}

const makesCommit =
  /^(\w+) (?:commit|cherry-pick|revert|am|[^:]*\((?!start|finish|abort|reset)\w+|.*: Merge made)/u;

/** Hosts write to their own settings in a turn, for example when the person allows a command. */
const hostFiles = new Set<string>(
  Object.values(hosts).flatMap(({ server, hooks }) => [server.file, hooks.file]),
);

/** Beyond these limits, a file's size and time stand for its content. */
const [readFilesMax, readBytesMax] = [300, 500_000];

/** A digest of the code that differs from `base`, committed or not. Empty if none does. */
export function digestOfCode({ top, head }: Place, base: string): string {
  const diff = git(top, "diff-tree", "-r", "-z", "--name-only", base, head, "--");
  if (!diff.ok) throw new Refusal(`The commits of ${top} cannot be read: ${diff.error}`);
  const committed = diff.value.split("\0").filter(Boolean);
  const uncommitted = allUncommittedPaths(top);
  const files = [...new Set([...committed, ...uncommitted])]
    .filter((path) => !isDocument(path) && !hostFiles.has(path))
    .toSorted()
    .map((path, i) => [path, stateOf(join(top, path), i < readFilesMax)]);
  return files.length === 0 ? "" : hash("sha256", JSON.stringify([base, files]));
}

function stateOf(file: string, mayRead: boolean): string {
  try {
    const stat = lstatSync(file);
    // Git lists a submodule that stands at another commit without a final slash.
    if (stat.isDirectory() && !file.endsWith(sep)) return findCheckout(file)?.head ?? "folder";
    const isRead = mayRead && stat.isFile() && stat.size <= readBytesMax;
    const content = isRead ? hash("sha256", readFileSync(file)) : stat.mtimeMs;
    return `${stat.mode} ${stat.size} ${content}`;
  } catch {
    return "gone";
  }
}

const stateOfCheckout = (place: Place | null): string =>
  place ? `${place.head} ${digestOfCode(place, place.head)}` : "";

/** The other checkouts whose code has changed. A new one counts from the turn's own commit. */
const changedElsewhere = ({ elsewhere, head }: Turn, next: Turn): readonly string[] =>
  Object.entries(next.elsewhere ?? {}).flatMap(([top, state]) =>
    elsewhere && state !== (elsewhere[top] ?? `${head} `) ? top : [],
  );

/** What changed in a turn where its check does not look. Empty if nothing did. */
export function uncheckedText(place: Place, turn: Turn, next: Turn): string {
  const others = [
    ...withoutSubmodules(place.top, changedElsewhere(turn, next)),
    ...branchesLeft(place, turn),
  ].join(", ");
  const hidden = Object.entries(next.hidden ?? {})
    .flatMap(([path, state]) => (turn.hidden && turn.hidden[path] !== state ? path : []))
    .join(", ");
  return [
    others && `Quorum did not check what changed in ${others}. Run \`quorum check\` there.`,
    hidden && `Quorum did not check ${hidden}, because of git's assume-unchanged or skip-worktree.`,
  ]
    .join(" ")
    .trim();
}

/** The session's turn. One that began in another worktree or repository moves here. */
export function takeTurn(place: Place, session: string): Turn | undefined {
  const own = openMemory(place.top).turnOf(session);
  if (own?.isOpen) return own;
  for (const top of [
    otherCheckouts(place.top),
    findCheckout(dirname(place.top))?.top ?? [],
  ].flat()) {
    const memory = openMemory(top);
    const turn = memory.turnOf(session);
    if (!turn?.isOpen) continue;
    memory.saveTurn({ ...turn, isOpen: false });
    const [head, seen = ""] = turn.elsewhere?.[place.top]?.split(" ") ?? [];
    const elsewhere = { ...turn.elsewhere, [top]: `${turn.head} ${turn.seen}` };
    return { ...turn, head: head || turn.head, seen, elsewhere };
  }
  return own;
}

/** Keeps the uncommitted work for `check --turn`. A large or binary file counts as the turn's. */
export function saveStart({ top, head }: Place, file: string): void {
  const files = allUncommittedPaths(top, (...repository) => uncommittedWork(...repository).paths)
    .slice(0, readFilesMax)
    .flatMap((path): [string, FileContent | null][] => {
      if (!existsSync(join(top, path))) return [[path, null]];
      const stat = lstatSync(join(top, path));
      const bytes = stat.isFile() && stat.size <= readBytesMax && readFileSync(join(top, path));
      const read = bytes && readContent(bytes);
      return read && typeof read.content === "string" ? [[path, read]] : [];
    });
  writeFileSync(file, JSON.stringify({ head, files: Object.fromEntries(files) }), { mode: 0o600 });
}

/** A turn that begins with the checkout as it is now. */
export const turnFrom = (place: Place, session: string): Turn => ({
  session,
  head: place.head,
  sinceMs: Date.now(),
  seen: digestOfCode(place, place.head),
  isOpen: true,
  returns: 0,
  hidden: Object.fromEntries(
    hiddenEdits(place.top).map((path) => [path, stateOf(join(place.top, path), true)]),
  ),
  elsewhere: Object.fromEntries(
    otherCheckouts(place.top).map((top) => [top, stateOfCheckout(findCheckout(top))]),
  ),
});
