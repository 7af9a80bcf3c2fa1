// The journal's ref, against Git itself.
import { execFileSync } from "node:child_process";
import { afterEach, expect, it } from "vitest";
import { machineClock } from "../../../../src/adapters/clock.ts";
import {
  openRunFiles,
  readStoredJournal,
  stateFile,
} from "../../../../src/adapters/github/action/journal-files.ts";
import { journalRef } from "../../../../src/adapters/github/action/journal-ref.ts";
import type { RefSnapshot } from "../../../../src/adapters/github/repository/git-push.ts";
import { connectJob } from "../../../../src/adapters/github/action/workflow-or-app-token.ts";
import { defaultPacing } from "../../../../src/adapters/github/api/rate-limit.ts";
import { defaultLabels } from "../../../../src/adapters/github/webhook/payload.ts";
import { assert } from "../../../../src/core/kernel.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { runId } from "../../../../src/core/run/names.ts";
import { name, openForge, tearDown } from "../../../flows/stage.ts";

afterEach(tearDown);

const silent = { debug() {}, info() {}, warn() {}, error() {} };
const idOf = (issue: number) =>
  runId({ installation: 0, id: 7, owner: "", name: "" }, issue, "abcd");
const key = "sample/0/1/code.0/1";
const event = (at: number): Event => ({ kind: "resumed", at });

async function open(fetcher = fetch) {
  const { forge } = await openForge({});
  const token = await forge.admin.createWorkflowToken(name, { contents: "write" });
  const about = { owner: "octo", name: "hello", labels: defaultLabels, pacing: defaultPacing };
  const given = { ...about, apiUrl: forge.url, token, app: null, event: { name: "", payload: {} } };
  const { ref } = (await connectJob({ ...given, fetch: fetcher }, machineClock, silent)).parts;
  const dir = forge.repositoryDir(name);
  const git = (...args: string[]) => execFileSync("git", ["-C", dir, ...args]).toString();
  const save = async (
    parent: RefSnapshot | null,
    files: Iterable<readonly [string, string | null]>,
  ) => {
    const written = await ref.write({ parent, changed: new Map(files), at: 1e12 });
    assert(written.ok, "the ref has moved");
    return written.value;
  };
  return { ref, git, save };
}

it("writes commits that Git accepts, and reads them back", async () => {
  const { ref, git, save } = await open();
  const large = "Grüße 🙂\n".repeat(30_000);
  const first = await save(
    null,
    Object.entries({ "a/b": "1", "a.b": large, a0: "", "a-/c/d": "" }),
  );
  const second = await save(first, [["a/c", "2"]]);
  expect(git("fsck", "--strict")).toBe("");
  expect(git("show", `${journalRef}:a.b`)).toBe(large);
  expect(await ref.head()).toBe(second.commit);
  expect((await ref.list(second.commit)).files).toEqual(second.files);
  expect([...(await ref.read([second.files.get("a.b") ?? ""])).values()]).toEqual([large]);
  expect(git("branch", "--list").trim()).toBe("* main");
});

it("takes the same addition twice, and no other on the same parent", async () => {
  const { ref, save } = await open();
  const first = await save(null, [["a", "1"]]);
  const second = await save(first, [["b", "1"]]);
  expect((await save(first, [["b", "1"]])).commit).toBe(second.commit);
  for (const parent of [null, first]) {
    const other = await ref.write({ parent, changed: new Map([["b", "2"]]), at: 1e12 });
    expect(other).toEqual({ ok: false, error: "moved" });
  }
});

it("says what to check when a rule declines the push", async () => {
  const report = "000eunpack ok\n0035ng refs/quorum/journal pre-receive hook declined\n0000";
  const { save } = await open(async (url, init) =>
    typeof url === "string" && url.endsWith("receive-pack")
      ? new Response(report)
      : await fetch(url, init),
  );
  await expect(save(null, [["a", "1"]])).rejects.toThrow(/declined.*push protection/);
});

it("opens a state of format 1, but not in a copy of the repository", async () => {
  const { ref, save } = await open();
  const text =
    '{"format":1,"repository":7,"createdAt":1,"lease":{"job":"5.1","until":2},"since":3,' +
    '"identities":[{"appId":15368,"login":"github-actions[bot]"}],"handled":{"comment:7:9":4},' +
    '"unsent":[[9,"Done."]],"days":{"2026-12-25":5},"app":{"login":"quorum[bot]","told":false}}';
  await save(null, [["state.json", text]]);
  const { state } = await readStoredJournal(ref, 7);
  // Earlier versions take only format 1, and so leave the journal alone from now on.
  expect(state && JSON.parse(stateFile(state)[1])).toEqual({ ...JSON.parse(text), format: 2 });
  expect((await readStoredJournal(ref, 8)).state).toBeNull();
});

it("opens a state with the replies that earlier versions kept in it", async () => {
  const { ref, save } = await open();
  const lease = { job: "5.1", until: 2 };
  const state = { repository: 7, createdAt: 1, lease, since: 3, identities: [] };
  const whole = { ...state, handled: {}, unsent: [], days: {} };
  const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
  const replies = { [`7/1-abcd ${key}`]: { digest: { kind: "refused", text: "No.", usage } } };
  await save(null, [["state.json", JSON.stringify({ format: 1, ...whole, replies })]]);
  expect((await readStoredJournal(ref, 7)).state).toEqual(whole);
});

const newerState =
  '{"format":3,"repository":7,"createdAt":1,"lease":{"job":"5.1","until":2},"since":3,' +
  '"identities":[],"handled":{},"unsent":[],"days":{}}';

it.each(["{", '{"format":2}', newerState])(
  "refuses the state %s without changing it",
  async (text) => {
    const { ref, save } = await open();
    await save(null, [["state.json", text]]);
    await expect(readStoredJournal(ref, 7)).rejects.toThrow(/damaged, or a newer version/);
  },
);

it("keeps runs in order, and loads those that have ended only on request", async () => {
  const { ref, save } = await open();
  const before = openRunFiles(ref, null, 7);
  const ids = Array.from({ length: 12 }, (_, n) => idOf(20 - n));
  for (const id of ids) before.journal.append(id, 0, [event(1)]);
  const first = await save(null, before.takeUnsaved());
  before.journal.append(idOf(20), 1, [event(2), event(3)]);
  before.journal.end(idOf(20));
  const snapshot = await save(first, before.takeUnsaved());

  const { journal, load } = openRunFiles(ref, snapshot, 7);
  await load((_, { ended }) => !ended);
  expect(journal.live()).toEqual(ids.slice(1));
  expect(journal.ofIssue(7, 20)).toEqual([{ run: idOf(20), ended: true }]);
  expect(journal.append(idOf(20), 0, [event(1)])).toEqual({ ok: false, error: "stale" });
  expect(journal.all()).not.toContain(idOf(20));
  await load((id) => id === idOf(20));
  expect([...journal.read(idOf(20))].flat()).toEqual([event(1), event(2), event(3)]);
  expect(openRunFiles(ref, snapshot, 8).journal.live()).toEqual([]);
});

it("reads a run up to a missing file, and appends nothing to it", async () => {
  const { ref, save } = await open();
  const line = `${JSON.stringify(event(1))}\n`;
  const files = [0, 2].map((from) => [`runs/7/1.1-abcd/${from}.jsonl`, line] as const);
  const { journal, load } = openRunFiles(ref, await save(null, files), 7);
  await load(() => true);
  expect(() => [...journal.read(idOf(1))]).toThrow("1.jsonl is missing");
  expect(journal.append(idOf(1), 1, [event(2)]).ok).toBe(false);
});

it("saves a growing conversation as differences, and removes it when its run ends", async () => {
  const { ref, git, save } = await open();
  let files = openRunFiles(ref, null, 7);
  files.journal.append(idOf(1), 0, [event(1)]);
  let snapshot = await save(null, files.takeUnsaved());
  const textOf = (turns: number) =>
    JSON.stringify({ turns: Array.from({ length: turns }, () => "🙂".repeat(500)), edits: "e" });
  for (let turns = 1; turns <= 4; turns += 1) {
    files.journal.conversations.save(idOf(1), key, textOf(turns));
    expect(files.hasUnsaved()).toBe(false);
    const changed = files.takeUnsaved();
    expect([...changed.values()].join("").length).toBeLessThan(1100);
    snapshot = await save(snapshot, changed);
    if (turns % 2 === 1) continue;
    files = openRunFiles(ref, await ref.list(snapshot.commit), 7);
    expect(files.journal.conversations.keys(idOf(1))).toEqual([key]);
    expect(await files.journal.conversations.load(idOf(1), key)).toBe(textOf(turns));
  }
  files.journal.end(idOf(1));
  await save(snapshot, files.takeUnsaved());
  expect(git("fsck", "--strict")).toBe("");
  expect(git("ls-tree", "--name-only", journalRef)).toBe("runs\n");
});

it("pushes no conversation with a token, and no more at once than fits a request", async () => {
  const { ref } = await open();
  const files = openRunFiles(ref, null, 7);
  const { journal } = files;
  journal.conversations.save(idOf(1), key, JSON.stringify(`ghp_${"aB3".repeat(12)}`));
  expect(files.takeUnsaved().size).toBe(0);
  for (const n of [2, 3, 4]) journal.conversations.save(idOf(n), key, "a b ".repeat(500_000));
  expect([files.takeUnsaved().size, files.takeUnsaved().size]).toEqual([2, 1]);
});

it("starts a conversation again whose files are damaged", async () => {
  const { ref, save } = await open();
  const snapshot = await save(null, [
    ["runs/7/1.1-abcd/0.jsonl", `${JSON.stringify(event(1))}\n`],
    ["conversations/7/1-abcd/a/0.json", '[0,"[1]",0]'],
    ["conversations/7/1-abcd/a/1.json", '[9,"x",0]'],
    ["conversations/7/1-abcd/b/1.json", '[0,"[1]",0]'],
  ]);
  const { conversations } = openRunFiles(ref, snapshot, 7).journal;
  expect(conversations.keys(idOf(1))).toEqual(["a", "b"]);
  for (const one of ["a", "b"]) expect(await conversations.load(idOf(1), one)).toBeNull();
});
