// The runs in the journal's ref, held in memory. Each save adds one file to a run's folder:
// `runs/<repository>/<number>.<run>/<events before it>.jsonl`, and `ended` when the run is over.
import { no, ok } from "../../../core/kernel.ts";
import type { Event } from "../../../core/run/event.ts";
import {
  issueOf,
  issuePrefix,
  parseRunId,
  shortName,
  type RunId,
} from "../../../core/run/names.ts";
import { OutsideError, type Journal } from "../../../engine/ports.ts";
import { redactedEvent } from "../../../engine/secrets.ts";
import { openConversationFiles } from "./conversations.ts";
import type { Snapshot } from "./objects.ts";
import { journalRef, type JournalRef } from "./journal-ref.ts";

export interface RunFiles {
  /** `all` and `read` know only the runs that were loaded. */
  readonly journal: Omit<Journal, "flush">;
  /** Loads the matching runs, and the parents and children of live ones. Throws OutsideError. */
  load(wanted: (run: RunId, about: { ended: boolean; newer: number }) => boolean): Promise<void>;
  /** The files for what was appended since the last call, by path; null removes one. */
  takeUnsaved(): Map<string, string | null>;
  /** Of events. Conversations cause no save of their own, and go with the next one. */
  hasUnsaved(): boolean;
}

interface Kept {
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

export function openRunFiles(
  ref: Pick<JournalRef, "read">,
  snapshot: Snapshot | null,
  repository: number,
): RunFiles {
  const runs = indexOf(snapshot, repository);
  const unsaved = new Set<Kept>();
  const conversations = openConversationFiles(ref, snapshot, (id) => runs.get(id)?.ended === "no");
  const journal = journalOver(runs, unsaved, repository);
  const load: RunFiles["load"] = async (wanted) => {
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
    journal: {
      ...journal,
      conversations: conversations.store,
      end(run) {
        journal.end(run);
        conversations.removeAll(run);
      },
    },
    load,
    hasUnsaved: () => unsaved.size > 0,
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

function journalOver(runs: Map<RunId, Kept>, unsaved: Set<Kept>, repository: number) {
  const where = (is: (kept: Kept) => boolean) => [...runs].flatMap(([id, k]) => (is(k) ? id : []));
  return {
    append(run, seen, events) {
      const folder = `runs/${repository}/${runs.size + 1}.${shortName(run)}`;
      const kept = runs.get(run) ?? { ...unloaded(folder), events: [] };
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
      const lasting = { outcome: "none", lasting: true } as const;
      throw new OutsideError(`${kept.folder} in ${journalRef} ${because}`, lasting);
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
  } satisfies Omit<RunFiles["journal"], "conversations">;
}

const unloaded = (folder: string): Kept => ({
  folder,
  blobs: new Map(),
  events: null,
  damage: null,
  saved: 0,
  ended: "no",
});

/** Oldest first. */
function indexOf(snapshot: Snapshot | null, repository: number): Map<RunId, Kept> {
  const runs = new Map<RunId, Kept>();
  const numbers = new Map<RunId, number>();
  for (const [path, blob] of snapshot?.files ?? []) {
    const [, folder = "", owner, number, name, from] =
      /^(runs\/(\d+)\/(\d+)\.([^/]+))\/(?:ended|(\d+)\.jsonl)$/.exec(path) ?? [];
    const id = parseRunId(`${owner}/${name}`);
    if (id === null || Number(owner) !== repository) continue;
    const kept = runs.get(id) ?? unloaded(folder);
    if (from === undefined) kept.ended = "saved";
    else kept.blobs.set(Number(from), blob);
    runs.set(id, kept);
    numbers.set(id, Number(number));
  }
  return new Map([...runs].toSorted(([a], [b]) => (numbers.get(a) ?? 0) - (numbers.get(b) ?? 0)));
}

function parseEvents(kept: Kept, texts: ReadonlyMap<string, string>): void {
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

function relatedIssues({ events, ended }: Kept): number[] {
  if (ended !== "no") return [];
  return (events ?? []).flatMap((event) => {
    if (event.kind === "started" && event.parent) return issueOf(event.parent.run);
    return event.kind === "childNamed" ? event.issue : [];
  });
}
