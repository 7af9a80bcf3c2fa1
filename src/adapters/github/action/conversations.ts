// The conversations of unfinished samples in the journal's ref, one folder each:
// `conversations/<repository>/<run>/<key>/<number>.json`. Git keeps every save for good, so each
// file holds only the difference from the text that the files before it give.
import { z } from "zod";
import { parseRunId, type RunId } from "../../../core/run/names.ts";
import type { ConversationStore } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import type { Snapshot } from "./objects.ts";
import type { JournalRef } from "./journal-ref.ts";

interface ConversationFiles {
  readonly store: ConversationStore;
  removeAll(run: RunId): void;
  /** The files for what has changed since the last call, by path; null removes one. */
  takeUnsaved(): Map<string, string | null>;
}

interface Folder {
  readonly run: RunId;
  readonly key: string;
  /** Of its files in the ref. */
  paths: string[];
  /** What they give; null until they are read, and where they are damaged. */
  text: string | null;
}

/** How many characters stay at the start, what follows them, and how many stay at the end. */
const difference = z.tuple([z.int().min(0), z.string(), z.int().min(0)]);
/** So that a push ends within the time limit of a request. What does not fit goes with the next. */
const pushCharsMax = 4_000_000;
/** Then the conversation is written whole again, so that one request reads it. */
const filesMax = 200;

const nameOf = (run: RunId, key: string): string =>
  `conversations/${run}/${encodeURIComponent(key)}`;

/** @param isLive those of other runs are removed, which an older version may have ended. */
export function openConversationFiles(
  ref: Pick<JournalRef, "read">,
  snapshot: Snapshot | null,
  isLive: (run: RunId) => boolean,
): ConversationFiles {
  const folders = indexOf(snapshot);
  /** The newest text by the folder's name, longest waiting first; null to remove the folder. */
  const unsaved = new Map<string, string | null>();
  for (const [name, { run }] of folders) if (!isLive(run)) unsaved.set(name, null);
  const foldersOf = (id: RunId) => [...folders].filter(([, { run }]) => run === id);

  return {
    store: {
      keys: (run) =>
        foldersOf(run).flatMap(([name, { key }]) => (unsaved.get(name) === null ? [] : key)),
      async load(run, key) {
        const [folder, newer] = [folders.get(nameOf(run, key)), unsaved.get(nameOf(run, key))];
        if (newer !== undefined || !folder) return newer ?? null;
        return (folder.text ??= await readText(ref, snapshot, folder));
      },
      save(run, key, json) {
        const name = nameOf(run, key);
        if (!folders.has(name)) folders.set(name, { run, key, paths: [], text: null });
        unsaved.set(name, json);
      },
    },
    removeAll: (run) => foldersOf(run).forEach(([name]) => unsaved.set(name, null)),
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
  if (json === folder.text || redact(json) !== json) return [];
  const before = folder.paths.length < filesMax ? folder.text : null;
  if (before === null) folder.paths = [];
  const path = `${name}/${folder.paths.length}.json`;
  folder.paths.push(path);
  folder.text = json;
  const file = [path, JSON.stringify(differenceOf(before ?? "", json))] as const;
  return before === null ? [...removals, file] : [file];
}

function differenceOf(before: string, after: string): z.output<typeof difference> {
  const shared = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shared && before[start] === after[start]) start += 1;
  while (start + end < shared && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return [start, after.slice(start, after.length - end), end];
}

/** Null where the files are damaged. Throws OutsideError. */
async function readText(ref: Pick<JournalRef, "read">, snapshot: Snapshot | null, folder: Folder) {
  const name = nameOf(folder.run, folder.key);
  const ids = folder.paths.flatMap((_, n) => snapshot?.files.get(`${name}/${n}.json`) ?? []);
  if (ids.length === 0 || ids.length < folder.paths.length) return null;
  const blobs = await ref.read(ids);
  try {
    return ids.reduce((text, id) => {
      const [start, middle, end] = difference.parse(JSON.parse(blobs.get(id) ?? ""));
      if (start + end > text.length) throw new RangeError("it keeps more than there was");
      return text.slice(0, start) + middle + text.slice(text.length - end);
    }, "");
  } catch {
    return null;
  }
}

function indexOf(snapshot: Snapshot | null): Map<string, Folder> {
  const folders = new Map<string, Folder>();
  for (const path of snapshot?.files.keys() ?? []) {
    const [, id = "", encoded = ""] =
      /^conversations\/(\d+\/[^/]+)\/((?:[\w.-]|%2F)+)\/\d+\.json$/.exec(path) ?? [];
    const [run, key] = [parseRunId(id), decodeURIComponent(encoded)];
    if (run === null) continue;
    const folder = folders.get(nameOf(run, key)) ?? { run, key, paths: [], text: null };
    folder.paths.push(path);
    folders.set(nameOf(run, key), folder);
  }
  return folders;
}
