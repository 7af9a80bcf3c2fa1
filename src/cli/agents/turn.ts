// A coding agent's turn in a checkout: where it began, and whether it has changed any code. This
// runs twice in every turn, so it loads nothing that a check needs.
import { isUtf8 } from "node:buffer";
import { hash } from "node:crypto";
import {
  existsSync,
  lstatSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { makeFolder } from "../../adapters/make-folder.ts";
import { cacheFolder } from "../../adapters/sandbox/install/cache-folder.ts";
import { isDocument } from "../../core/context/documents.ts";
import { otherCheckouts } from "../checkout/elsewhere.ts";
import {
  commitBelow,
  git,
  gitFields,
  isAncestor,
  neverMeant,
  uncommittedFiles,
} from "../checkout/git.ts";
import { Refusal } from "../verb.ts";
import { hookLimitMs, hosts } from "./hosts.ts";

const turnShape = z.object({
  session: z.string(),
  /** HEAD when the turn began, and the time of that. */
  head: z.string().regex(/^[\da-f]+$/u),
  sinceMs: z.number(),
  /** The digest of the code that needs no check, because the turn began with it or it had one. */
  seen: z.string(),
  /** False once the agent has stopped. */
  isOpen: z.boolean(),
  /** How often the agent was sent back in this turn. */
  returns: z.number(),
  /** A check of this turn did not end in time. */
  wasCutOff: z.boolean().optional(),
  /** By their folders, the states of the other checkouts when it began. */
  elsewhere: z.record(z.string(), z.string()).optional(),
});

const memoryShape = z.object({
  /** The latest of each session, newest first. */
  turns: z.array(turnShape).default([]),
  /** The marks of the findings that an agent was given. */
  told: z.array(z.string()).default([]),
  /** The last thing that the person was told. */
  notice: z.string().default(""),
});

type Turn = z.infer<typeof turnShape>;
type Memory = z.infer<typeof memoryShape>;

const sessionsMax = 20;

/** What the hook remembers of a checkout, in Quorum's cache. Writing throws. */
export function openMemory(top: string) {
  const file = join(cacheFolder(process.env, null), "turns", hash("sha256", top).slice(0, 32));
  makeFolder(dirname(file), 0o711);
  const read = (): Memory => {
    try {
      return memoryShape.parse(JSON.parse(readFileSync(`${file}.json`, "utf8")));
    } catch {
      return memoryShape.parse({});
    }
  };
  const write = (changes: Partial<Memory>): void => {
    const draft = `${file}.${process.pid}`;
    writeFileSync(draft, JSON.stringify({ ...read(), ...changes }), { mode: 0o600 });
    renameSync(draft, `${file}.json`);
  };
  const startFileOf = (session: string) => `${file}.${hash("sha256", session).slice(0, 16)}.start`;
  return {
    read,
    write,
    turnOf: (session: string) => read().turns.find((one) => one.session === session),
    saveTurn(turn: Turn): void {
      const others = read().turns.filter(({ session }) => session !== turn.session);
      write({ turns: [turn, ...others].slice(0, sessionsMax) });
      for (const old of others.slice(sessionsMax - 1))
        rmSync(startFileOf(old.session), { force: true });
    },
    startFileOf,
    lock: () => takeLock(`${file}.lock`),
  };
}

export type HookMemory = ReturnType<typeof openMemory>;

/** @returns the function that releases it, or null while another hook holds it. */
function takeLock(file: string): (() => void) | null {
  const release = () => rmSync(file, { force: true });
  if (isAbandoned(file)) release();
  try {
    writeFileSync(file, String(process.pid), { flag: "wx" });
    return release;
  } catch (error) {
    if (codeOf(error) === "EEXIST") return null;
    throw error;
  }
}

/** Hosts kill a hook when the person interrupts. The age covers a process id that is used again. */
function isAbandoned(lock: string): boolean {
  try {
    if (Date.now() - statSync(lock).mtimeMs > hookLimitMs) return true;
    return !process.kill(Number(readFileSync(lock, "utf8")), 0);
  } catch (error) {
    return codeOf(error) === "ESRCH";
  }
}

const codeOf = (error: unknown): unknown => error instanceof Error && Reflect.get(error, "code");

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
  const own = gitFields(top, "rev-list", ...range).filter(
    (line) => local.includes(line) || made.some((id) => line.startsWith(id)),
  );
  return commitBelow(top, own, turn.head) ?? head;
}

function logSince(top: string, refs: string, { sinceMs }: Turn): readonly string[] {
  const options = ["--no-show-signature", `--max-age=${Math.floor(sinceMs / 1000)}`];
  return gitFields(top, "log", "--walk-reflogs", ...options, "--format=%H %gs", refs, "--");
}

/** The branches on which the turn has left commits that HEAD lacks. */
export function branchesLeft({ top }: Place, turn: Turn): readonly string[] {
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
  const uncommitted = uncommittedFiles({ path: top }).map(({ path }) => path);
  const files = [...new Set([...committed, ...uncommitted])]
    .filter((path) => !isDocument(path) && !hostFiles.has(path))
    .toSorted()
    .map((path, i) => [path, stateOf(join(top, path), i < readFilesMax)]);
  return files.length === 0 ? "" : hash("sha256", JSON.stringify([base, files]));
}

function stateOf(file: string, mayRead: boolean): string {
  try {
    const stat = lstatSync(file);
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
export const changedElsewhere = ({ elsewhere, head }: Turn, next: Turn): readonly string[] =>
  Object.entries(next.elsewhere ?? {}).flatMap(([top, state]) =>
    elsewhere && state !== (elsewhere[top] ?? `${head} `) ? top : [],
  );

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
  const files = uncommittedFiles({ path: top })
    .filter(({ path }) => !neverMeant.some((one) => one.test(path)))
    .slice(0, readFilesMax)
    .flatMap(({ path }): [string, string | null][] => {
      if (!existsSync(join(top, path))) return [[path, null]];
      const stat = lstatSync(join(top, path));
      const bytes = stat.isFile() && stat.size <= readBytesMax && readFileSync(join(top, path));
      return bytes && isUtf8(bytes) ? [[path, bytes.toString()]] : [];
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
  elsewhere: Object.fromEntries(
    otherCheckouts(place.top).map((top) => [top, stateOfCheckout(findCheckout(top))]),
  ),
});
