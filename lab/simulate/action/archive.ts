// The journal's ref in memory, and the runs as anybody who fetches it would see them.
import { hash } from "node:crypto";
import type { JournalRef } from "../../../src/adapters/github/action/journal-ref.ts";
import type { RefAddition, RefSnapshot } from "../../../src/adapters/github/repository/git-push.ts";
import { assert, no, ok, sha } from "../../../src/core/kernel.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { issueOf, parseRunId, type RunId } from "../../../src/core/run/names.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { Scene } from "./scene.ts";

/** Sends one request. Throws OutsideError, before or after its effect. */
export type Send = <T>(effect: () => T) => Promise<T>;

export interface Archive {
  /** What is saved of a run. */
  events(run: RunId): readonly Event[];
  /** The saved runs of an issue, newest first. */
  readonly on: (issue: number) => readonly Run[];
  /** The runs of which the ref holds conversations now. */
  conversing(): readonly string[];
  client(read: Send, push: Send): JournalRef;
}

interface Saved {
  readonly events: Event[];
  run: Run | null;
  folded: number;
}

export function openArchive({ bug, flag }: Scene): Archive {
  const blobs = new Map<string, string>();
  const commits = new Map<string, RefSnapshot>();
  const runs = new Map<RunId, Saved>();
  let head: RefSnapshot | null = null;

  const write = (addition: RefAddition) => {
    const made = snapshotOf(addition, blobs);
    if (head?.commit === made.commit) return ok(made);
    const isBehind = head?.commit !== addition.parent?.commit;
    if (isBehind && bug !== "save by force") return no("moved" as const);
    head = made;
    commits.set(made.commit, made);
    for (const [path, text] of addition.changed) add(runs, path, text ?? "", flag);
    return ok(made);
  };
  return {
    events: (run) => runs.get(run)?.events ?? [],
    on: (issue) =>
      [...runs].flatMap(([id, one]) => (issueOf(id) === issue ? folded(one) : [])).reverse(),
    conversing: () =>
      [...(head?.files.keys() ?? [])].flatMap(
        (path) => /^conversations\/(\d+\/[^/]+)/.exec(path)?.[1] ?? [],
      ),
    client: (read, push) => ({
      head: () => read(() => head?.commit ?? null),
      list: (commit) => read(() => known(commits.get(commit))),
      read: (ids) => read(() => new Map(ids.map((id) => [id, known(blobs.get(id))]))),
      write: (addition) => push(() => write(addition)),
    }),
  };
}

/** As in Git, the same addition gives the same commit. */
function snapshotOf({ parent, changed, at }: RefAddition, blobs: Map<string, string>): RefSnapshot {
  const files = new Map(parent?.files);
  let about = `${parent?.commit} ${Math.floor(at / 1000)}`;
  for (const [path, text] of changed) {
    const id = hash("sha1", text ?? "");
    blobs.set(id, text ?? "");
    if (text === null) files.delete(path);
    else files.set(path, id);
    about += ` ${path} ${id}`;
  }
  return { commit: sha(hash("sha1", about)), files };
}

function add(runs: Map<RunId, Saved>, path: string, text: string, flag: Scene["flag"]): void {
  const [, repository, name, from] = /^runs\/(\d+)\/\d+\.([^/]+)\/(\d+)\.jsonl$/.exec(path) ?? [];
  const id = parseRunId(`${repository}/${name}`);
  if (id === null) return;
  const saved = runs.get(id) ?? { events: [], run: null, folded: 0 };
  runs.set(id, saved);
  if (Number(from) === saved.events.length) saved.events.push(...parseEvents(text));
  else flag(`saved events of issue ${issueOf(id)} were overwritten`);
}

const parseEvents = (lines: string) =>
  JSON.parse(`[${lines.trimEnd().replaceAll("\n", ",")}]`) as Event[];

function folded(saved: Saved): Run | [] {
  for (const event of saved.events.slice(saved.folded)) saved.run = evolve(saved.run, event);
  saved.folded = saved.events.length;
  return saved.run ?? [];
}

function known<T>(object: T | undefined): T {
  assert(object !== undefined, "only objects that were pushed are fetched");
  return object;
}
