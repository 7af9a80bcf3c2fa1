// The judge of `quorum cluster` accepts a sound history, and finds each fault that is put into it.
import { describe, expect, it } from "vitest";
import type { Evidence, JournalRecord } from "../../../lab/cluster/evidence.ts";
import { delaysOf } from "../../../lab/cluster/judge/delays.ts";
import { judge } from "../../../lab/cluster/judge/judge.ts";
import { countStatements } from "../../../lab/cluster/proxy.ts";
import { sourceOf } from "../../../lab/month/program.ts";
import { bot, type Thread } from "../../../lab/month/threads.ts";
import { chainStart, recordHash } from "../../../src/engine/journal/chain.ts";

const [repository, run] = ["team/sums", "1/1-abcd"];

function journal(resumedAt: number): JournalRecord[] {
  let hash = chainStart;
  return Object.entries({ started: 0, resumed: resumedAt }).map(([kind, at], index) => {
    const [version, body] = [index + 1, JSON.stringify([{ kind, at }])];
    return { run, version, body, hash: (hash = recordHash(hash, run, version, body)) };
  });
}

const post = (body: string) => ({ id: 1, by: bot, at: 0, body, revisions: [], reactions: [] });
const status = (state: string) => post(`**Quorum:** ${state} · x <!-- quorum:status ${run} -->`);
const thread = { repository, title: "", body: "", by: "", at: 0, closedAt: null, events: [] };
const issue: Thread = { ...thread, number: 1, posts: [status("done")], pull: null };
const view = { head: "quorum/1-abcd", sha: "", base: "main", isDraft: false, isMerged: true };
const pull: Thread = { ...thread, number: 2, posts: [], pull: { ...view, checks: [] } };
const asked = { repository, number: 1, name: "add1", result: 11, source: sourceOf("add1", 11) };
const first = { key: "k", sample: "s", turn: 0 };
const call = { ...first, by: "worker-1", from: 500, to: 1001, isAnswered: false, tokens: 1 };
const again = { ...call, by: "worker-2", from: 12_000, to: 13_000, isAnswered: true };
const write = { by: "worker-2", repository, what: "POST /pulls", at: 20_000 };
const kill = { kind: "kill", from: 1000, to: 1000, worker: "worker-1", member: "a" } as const;
const held = (at: number, member: string) => ({ from: at, to: at, members: [null, member] });
const holding = (branches: string[], commits: string[]) =>
  new Map([[repository, { id: 1, branches, commits }]]);
const many = <T>(count: number, make: (n: number) => T) =>
  Array.from({ length: count }, (_, n) => make(n));

const sound: Evidence = {
  limits: { callsAtOnce: 2, callsPerMinute: 10, spacingMs: 1000 },
  faults: [kill],
  calls: [call, again],
  writes: [write],
  jobs: [],
  threads: [issue, pull, pull],
  issues: [asked],
  repositories: holding(["main", "quorum/1-abcd", "quorum/1-abcd.u1"], ["Add add1"]),
  members: new Map(Object.entries({ a: "worker-1", b: "worker-2" })),
  owners: [held(0, "a"), held(2000, "a"), held(11_000, "b"), held(1e7, "b")],
  heads: journal(11_500),
  records: journal(11_500),
  acknowledged: [{ guid: "g", state: "done" }],
};
const late = { heads: [], records: journal(16_001) };

describe("the judge of a cluster", () => {
  it("accepts a run that went on elsewhere in time, and says how soon", () => {
    expect(judge(sound)).toEqual([]);
    expect(delaysOf(sound).map(({ ms }) => ms)).toEqual([10_500, 11_000]);
  });

  it.each([
    ["hands it on", ["b", null], 11_000],
    ["is lost too", [null, null], 15_001],
  ])("counts the wait of a run whose next owner %s before it resumes", (_, members, ms) => {
    const owners = [...sound.owners.slice(0, 3), { from: 12_000, to: 12_000, members }];
    expect(delaysOf({ ...sound, ...late, owners })[0]?.ms).toBe(ms);
  });

  it("does not count a delay during which the database was down", () => {
    const faults = [kill, { kind: "restart", from: 5000, to: 6000 } as const];
    expect(judge({ ...sound, ...late, faults })).toEqual([]);
  });

  it.each<[string, Partial<Evidence>]>([
    ["lost: the record 2 of", { records: journal(11_501) }],
    ["lost: the chain of", { heads: [], records: journal(11_500).slice(1) }],
    ["webhook g is missing", { acknowledged: [{ guid: "g", state: "missing" }] }],
    ["#1 is failed", { threads: [{ ...issue, posts: [status("failed")] }] }],
    ["without its function", { issues: [{ ...asked, source: "" }] }],
    ["has the comment", { threads: [{ ...issue, posts: [status("done"), status("done")] }] }],
    ["has 3 pull requests", { threads: [issue, pull, pull, pull] }],
    [
      "has 3 branches",
      {
        repositories: holding(
          many(3, (n) => `quorum/1-abc${n}`),
          [],
        ),
      },
    ],
    ['got "Add add1" twice', { repositories: holding([], ["Add add1", "Add add1"]) }],
    ["at the same time", { calls: [call, { ...again, from: 900 }] }],
    [
      "rebought: 6 calls",
      {
        calls: [
          { ...call, turn: 7 },
          { ...again, turn: 2 },
        ],
      },
    ],
    ["performed j at the", { jobs: many(2, () => ({ ...call, key: "j", queue: "sandbox" })) }],
    ["which worker-2 held", { writes: [{ ...write, by: "worker-1" }] }],
    ["3 model calls at once", { calls: many(3, (n) => ({ ...again, key: `${n}` })) }],
    ["ahead of their rate", { calls: many(12, (n) => ({ ...again, key: `${n}`, to: 0 })) }],
    ["in 10 s", { writes: many(11, () => write) }],
    ["in an hour", { writes: many(441, (n) => ({ ...write, at: 20_000 + n * 2000 })) }],
    ["slow: the run", late],
    ["slow: the model call", { calls: [call, { ...again, from: 17_000, to: 18_000 }] }],
  ])("finds: %s", (words, change) => {
    expect(judge({ ...sound, ...change })).toEqual([expect.stringContaining(words)]);
  });
});

it("counts statements in PostgreSQL's protocol, however the bytes are split", () => {
  const message = (type: string) => `${type}\0\0\0\x06QE`;
  let count = 0;
  const hear = countStatements(() => (count += 1));
  const bytes = Buffer.from(["", "Q", "P", "B", "E", "S"].map(message).join(""));
  for (const byte of bytes) hear(Buffer.of(byte));
  expect(count).toBe(2);
});
