// The files in the journal's ref, held in memory: runs, conversations and `state.json`.
import { z } from "zod";
import { no, ok } from "../../../core/kernel.ts";
import { sharedEnds } from "../../../core/patch/diff.ts";
import type { Event } from "../../../core/run/event.ts";
import {
  issueOf,
  issuePrefix,
  parseRunId,
  shortName,
  type RunId,
} from "../../../core/run/names.ts";
import { lastingError, type ConversationStore, type Journal } from "../../../engine/ports.ts";
import { redactedEvent, redactWritten } from "../../../engine/secrets.ts";
import type { RefSnapshot } from "../repository/git-push.ts";
import { journalRef, startOverText, type JournalRef } from "./journal-ref.ts";

export type RunFiles = ReturnType<typeof openRunFiles>;

interface KeptRun {
  readonly folder: string;
  /** Blob ids by the number of events before them. */
  readonly blobs: Map<number, string>;
  /** Null until the run is loaded. */
  events: Event[] | null;
  /** Why events are missing after these. */
  damage: string | null;
  saved: number;
  ended: "no" | "unsaved" | "saved";
}

/**
 * Each save adds one file to a run's folder, `runs/<repository>/<number>.<run>/`: `<events before
 * it>.jsonl`, and `ended` when the run is over.
 */
export function openRunFiles(
  ref: Pick<JournalRef, "read">,
  snapshot: RefSnapshot | null,
  repository: number,
) {
  const runs = indexRuns(snapshot, repository);
  const unsaved = new Set<KeptRun>();
  const conversations = openConversationFiles(ref, snapshot, (id) => runs.get(id)?.ended === "no");
  const journal = journalOver(runs, unsaved, repository);
  /** Loads the matching runs, and the parents and children of live ones. Throws OutsideError. */
  const load = async (
    wanted: (run: RunId, about: { ended: boolean; newer: number }) => boolean,
  ): Promise<void> => {
    const missing = [...runs]
      .filter(([id, { ended }], i) =>
        wanted(id, { ended: ended !== "no", newer: runs.size - 1 - i }),
      )
      .flatMap(([, kept]) => (kept.events === null ? [kept] : []));
    if (missing.length === 0) return;
    const texts = await ref.read(missing.flatMap(({ blobs }) => [...blobs.values()]));
    for (const kept of missing) if (kept.events === null) parseEvents(kept, texts);
    const related = new Set(missing.flatMap(relatedIssues));
    await load((id) => related.has(issueOf(id)));
  };
  return {
    /** `all` and `read` know only the runs that were loaded. */
    journal: {
      ...journal,
      conversations: conversations.store,
      end(run: RunId) {
        journal.end(run);
        conversations.removeAll(run);
      },
    },
    load,
    /** Whether events are unsaved. Conversations cause no save, and go with the next one. */
    hasUnsaved: () => unsaved.size > 0,
    /** The files for what was appended since the last call, by path; null removes one. */
    takeUnsaved() {
      const files = conversations.takeUnsaved();
      for (const kept of unsaved) {
        const events = kept.events?.slice(kept.saved) ?? [];
        const lines = events.map((event) => `${JSON.stringify(redactedEvent(event))}\n`);
        if (lines.length > 0) files.set(`${kept.folder}/${kept.saved}.jsonl`, lines.join(""));
        kept.saved += lines.length;
        if (kept.ended !== "unsaved") continue;
        files.set(`${kept.folder}/ended`, "");
        kept.ended = "saved";
      }
      unsaved.clear();
      return files;
    },
  };
}

function journalOver(runs: Map<RunId, KeptRun>, unsaved: Set<KeptRun>, repository: number) {
  const where = (is: (kept: KeptRun) => boolean) =>
    [...runs].flatMap(([id, k]) => (is(k) ? id : []));
  return {
    append(run, seen, events) {
      const folder = `runs/${repository}/${runs.size + 1}.${shortName(run)}`;
      const kept = runs.get(run) ?? { ...unloadedRun(folder), events: [] };
      if (kept.events?.length !== seen || kept.damage !== null) return no("stale");
      for (const event of events) kept.events.push(event);
      runs.set(run, kept);
      unsaved.add(kept);
      return ok(kept.events.length);
    },
    *read(run) {
      const kept = runs.get(run);
      if (!kept) return;
      if (kept.events) yield [...kept.events];
      const because = kept.events ? kept.damage : "was not loaded";
      if (because === null) return;
      throw lastingError(`${kept.folder} in ${journalRef} ${because}`);
    },
    live: () => where(({ ended }) => ended === "no"),
    all: () => where(({ events, damage }) => events !== null && damage === null).toReversed(),
    ofIssue: (id, issue) =>
      [...runs]
        .filter(([run]) => run.startsWith(issuePrefix(id, issue)))
        .map(([run, { ended }]) => ({ run, ended: ended !== "no" }))
        .toReversed(),
    end(run) {
      const kept = runs.get(run);
      if (kept?.ended !== "no") return;
      kept.ended = "unsaved";
      unsaved.add(kept);
    },
  } satisfies Omit<Journal, "flush" | "conversations">;
}

const unloadedRun = (folder: string): KeptRun => ({
  folder,
  blobs: new Map(),
  events: null,
  damage: null,
  saved: 0,
  ended: "no",
});

/** Oldest first. */
function indexRuns(snapshot: RefSnapshot | null, repository: number): Map<RunId, KeptRun> {
  const runs = new Map<RunId, KeptRun>();
  const numbers = new Map<RunId, number>();
  for (const [path, blob] of snapshot?.files ?? []) {
    const [, folder = "", owner, number, name, from] =
      /^(runs\/(\d+)\/(\d+)\.([^/]+))\/(?:ended|(\d+)\.jsonl)$/.exec(path) ?? [];
    const id = parseRunId(`${owner}/${name}`);
    if (id === null || Number(owner) !== repository) continue;
    const kept = runs.get(id) ?? unloadedRun(folder);
    if (from === undefined) kept.ended = "saved";
    else kept.blobs.set(Number(from), blob);
    runs.set(id, kept);
    numbers.set(id, Number(number));
  }
  return new Map([...runs].toSorted(([a], [b]) => (numbers.get(a) ?? 0) - (numbers.get(b) ?? 0)));
}

function parseEvents(kept: KeptRun, texts: ReadonlyMap<string, string>): void {
  const events: Event[] = [];
  for (const [from, blob] of [...kept.blobs].toSorted(([a], [b]) => a - b)) {
    const lines = (texts.get(blob) ?? "").trimEnd().split("\n");
    const more = from === events.length ? parseLines(lines) : null;
    if (more === null) {
      kept.damage = `is damaged: ${events.length}.jsonl is missing or not valid`;
      break;
    }
    for (const event of more) events.push(event);
  }
  kept.events = events;
  kept.saved = events.length;
}

function parseLines(lines: readonly string[]): Event[] | null {
  try {
    const events = lines.map((line) => JSON.parse(line) as Event);
    return events.every(({ kind }) => typeof kind === "string") ? events : null;
  } catch {
    return null;
  }
}

function relatedIssues({ events, ended }: KeptRun): number[] {
  if (ended !== "no") return [];
  return (events ?? []).flatMap((event) => {
    if (event.kind === "started" && event.parent) return issueOf(event.parent.run);
    return event.kind === "childNamed" ? event.issue : [];
  });
}

// The conversations of unfinished samples in the journal's ref, one folder each:
// `conversations/<repository>/<run>/<key>/<number>.json`. Git keeps every save for good, so each
// file holds only the difference from the text that the files before it give.

interface Folder {
  readonly run: RunId;
  readonly key: string;
  /** Of its files in the ref. */
  paths: string[];
  /** What they give; null until they are read, and where they are damaged. */
  text: string | null;
}

/** How many characters stay at the start, what follows them, and how many stay at the end. */
const differenceShape = z.tuple([z.int().min(0), z.string(), z.int().min(0)]);
/** So that a push ends within the time limit of a request. What does not fit goes with the next. */
const pushCharsMax = 4_000_000;
/** Beyond this many files, a conversation is written whole again, so that one request reads it. */
const filesMax = 200;

const folderNameOf = (run: RunId, key: string): string =>
  `conversations/${run}/${encodeURIComponent(key)}`;

/**
 * @param isLive conversations of other runs are removed: an older version may have ended the run.
 */
function openConversationFiles(
  ref: Pick<JournalRef, "read">,
  snapshot: RefSnapshot | null,
  isLive: (run: RunId) => boolean,
) {
  const folders = indexConversations(snapshot);
  /** The newest text by the folder's name, longest waiting first; null to remove the folder. */
  const unsaved = new Map<string, string | null>();
  for (const [name, { run }] of folders) if (!isLive(run)) unsaved.set(name, null);
  const foldersOf = (id: RunId) => [...folders].filter(([, { run }]) => run === id);

  return {
    store: {
      keys: (run) =>
        foldersOf(run).flatMap(([name, { key }]) => (unsaved.get(name) === null ? [] : key)),
      async load(run, key) {
        const name = folderNameOf(run, key);
        const [folder, newer] = [folders.get(name), unsaved.get(name)];
        if (newer !== undefined || !folder) return newer ?? null;
        return (folder.text ??= await readText(ref, snapshot, folder));
      },
      save(run, key, json) {
        const name = folderNameOf(run, key);
        if (!folders.has(name)) folders.set(name, { run, key, paths: [], text: null });
        unsaved.set(name, json);
      },
    } satisfies ConversationStore,
    removeAll: (run: RunId) => foldersOf(run).forEach(([name]) => unsaved.set(name, null)),
    /** The files for what has changed since the last call, by path; null removes one. */
    takeUnsaved() {
      const files = new Map<string, string | null>();
      let room = pushCharsMax;
      for (const [name, json] of unsaved) {
        const folder = folders.get(name);
        if (!folder || (json !== null && room <= 0)) continue;
        unsaved.delete(name);
        if (json === null) folders.delete(name);
        for (const [path, text] of updateFolder(name, folder, json)) {
          files.set(path, text);
          room -= text?.length ?? 0;
        }
      }
      return files;
    },
  };
}

/** @returns the files to write or remove, in that order. */
function updateFolder(name: string, folder: Folder, json: string | null) {
  const removals = folder.paths.map((path): [string, string | null] => [path, null]);
  if (json === null) return removals;
  // Whoever can read the repository can read the ref, and push protection would refuse the whole
  // save. Redacting would change the agent's edits, so the last text without a secret stays.
  if (json === folder.text || redactWritten(json) !== json) return [];
  const before = folder.paths.length < filesMax ? folder.text : null;
  if (before === null) folder.paths = [];
  const path = `${name}/${folder.paths.length}.json`;
  folder.paths.push(path);
  folder.text = json;
  const file = [path, JSON.stringify(differenceOf(before ?? "", json))] as const;
  return before === null ? [...removals, file] : [file];
}

function differenceOf(before: string, after: string): z.output<typeof differenceShape> {
  const [start, end] = sharedEnds(before, after);
  return [start, after.slice(start, after.length - end), end];
}

/** Null where the files are damaged. Throws OutsideError. */
async function readText(
  ref: Pick<JournalRef, "read">,
  snapshot: RefSnapshot | null,
  folder: Folder,
) {
  const name = folderNameOf(folder.run, folder.key);
  const ids = folder.paths.flatMap((_, n) => snapshot?.files.get(`${name}/${n}.json`) ?? []);
  if (ids.length === 0 || ids.length < folder.paths.length) return null;
  const blobs = await ref.read(ids);
  try {
    return ids.reduce((text, id) => {
      const [start, middle, end] = differenceShape.parse(JSON.parse(blobs.get(id) ?? ""));
      if (start + end > text.length) throw new RangeError("it keeps more than there was");
      return text.slice(0, start) + middle + text.slice(text.length - end);
    }, "");
  } catch {
    return null;
  }
}

function indexConversations(snapshot: RefSnapshot | null): Map<string, Folder> {
  const folders = new Map<string, Folder>();
  for (const path of snapshot?.files.keys() ?? []) {
    const [, id = "", encoded = ""] =
      /^conversations\/(\d+\/[^/]+)\/((?:[\w.-]|%2F)+)\/\d+\.json$/.exec(path) ?? [];
    const [run, key] = [parseRunId(id), decodeURIComponent(encoded)];
    if (run === null) continue;
    const folder = folders.get(folderNameOf(run, key)) ?? { run, key, paths: [], text: null };
    folder.paths.push(path);
    folders.set(folderNameOf(run, key), folder);
  }
  return folders;
}

// `state.json` in the journal's ref: who may act, what was handled, and what was spent.

const statePath = "state.json";

/**
 * Fields are stored, so they are never renamed. Times are milliseconds since 1970.
 */
const stateShape = z.object({
  /** A copy of the repository may carry the ref, but not its runs. */
  repository: z.number(),
  createdAt: z.number(),
  /** Nobody but this job acts before `until`. */
  lease: z.object({ job: z.string(), until: z.number() }),
  /** The App has taken over for good. `told`: a job has said so. */
  app: z.object({ login: z.string(), told: z.boolean() }).optional(),
  /** The accounts that jobs have written as. */
  identities: z.array(z.object({ appId: z.number(), login: z.string() })),
  /** Comments and issue events before this were handled. */
  since: z.number(),
  /** When each handled command and label happened, by its key. */
  handled: z.record(z.string(), z.number()),
  /** Replies that may not be written yet, by the id of the command's comment. */
  unsent: z.array(z.tuple([z.number(), z.string()])),
  /** The end of approved CI has started a job in this repository, so none needs to wait for it. */
  hearsApprovedCi: z.literal(true).optional(),
  /** The daily spending ledger. */
  days: z.record(z.string(), z.number()),
});

/** Format 2 has the fields of format 1. It keeps out versions that cannot read today's journals. */
const stateFormat = 2;
const formatShape = z.object({ format: z.literal([1, stateFormat]) });

export type JournalState = z.output<typeof stateShape>;

export interface StoredJournal {
  /** Null when the ref does not exist. */
  readonly snapshot: RefSnapshot | null;
  /** Null when it holds no journal of this repository. */
  readonly state: JournalState | null;
}

/** Throws OutsideError, lasting when the state is damaged or from a newer version. */
export async function readStoredJournal(
  ref: JournalRef,
  repository: number,
): Promise<StoredJournal> {
  const head = await ref.head();
  if (head === null) return { snapshot: null, state: null };
  const snapshot = await ref.list(head);
  const id = snapshot.files.get(statePath);
  const state = parseState(id === undefined ? "" : ((await ref.read([id])).get(id) ?? ""));
  return { snapshot, state: state.repository === repository ? state : null };
}

function parseState(text: string): JournalState {
  try {
    const stored: unknown = JSON.parse(text);
    formatShape.parse(stored);
    return stateShape.parse(stored);
  } catch (cause) {
    throw lastingError(
      `The journal in ${journalRef} is damaged, or a newer version of Quorum wrote it. Quorum ` +
        `changed nothing. Use that version, or move the ref to an earlier commit. ${startOverText}`,
      cause,
    );
  }
}

export const stateFile = (state: JournalState) =>
  [statePath, `${JSON.stringify({ format: stateFormat, ...state })}\n`] as const;
