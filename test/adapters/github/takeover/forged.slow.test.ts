// Journals that somebody with write access has edited before the App takes them over.
import { expect, it } from "vitest";
import {
  readStoredJournal,
  stateFile,
  type JournalState,
} from "../../../../src/adapters/github/action/journal-files.ts";
import { sha } from "../../../../src/core/kernel.ts";
import { dayOf } from "../../../../src/engine/stores.ts";
import { openHistory } from "../../../../src/features/cost-estimate/engine.ts";
import { name, settings, type Scene } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { isolates } from "../../sandbox/opened.ts";
import { schedule, type JobStage } from "../action/stage.ts";
import { expectDone, installApp, smallStage, talk } from "./stage.ts";

const journal = "refs/quorum/journal";

/** A job's run that waits for approval. */
async function waiting(scene: Scene = {}) {
  const s = await smallStage(scene);
  const issue = await s.labelled();
  await s.job();
  await s.pass(minute);
  const path = s.git("ls-tree", "-r", "--name-only", journal).match(/^.*\/0\.jsonl$/m)?.[0] ?? "";
  return { s, issue, path, text: s.git("show", `${journal}:${path}`) };
}

async function forge(s: JobStage, files: Record<string, string>, more: Partial<JournalState> = {}) {
  const pushing = s.connect(schedule).then(async ({ parts: { ref } }) => {
    const { snapshot, state } = await readStoredJournal(ref, s.id);
    const edited = state ? [stateFile({ ...state, ...more })] : [];
    const changed = new Map([...edited, ...Object.entries(files)]);
    return await ref.write({ parent: snapshot, changed, at: 0 });
  });
  await s.pass(5000);
  expect((await pushing).ok).toBe(true);
}

it.runIf(isolates)("leaves each forged run out, says why, and continues the others", async () => {
  const { s, issue, path, text } = await waiting();
  const [line = ""] = text.split("\n");
  const started: Record<string, unknown> = JSON.parse(line);
  const forgeries: [cause: string, started: object, more?: string][] = [
    ["another repository", { repository: { id: s.id + 1 } }],
    ["another repository", { parent: { run: `${s.id + 1}/1-aaaa`, depth: 1 } }],
    ["another repository", {}, `{"kind":"childStarted","at":1,"run":"${s.id + 1}/99-aaaa"}`],
    ["another run", { run: `${s.id}/1-aaaa` }],
    ["invalid field", {}, '{"kind":"called","at":1,"microUsd":-1000000}'],
    ["beyond the maximum", {}, '{"kind":"budgetRaised","at":1,"limit":"runUsd","amount":1e9}'],
    ["settings are not valid", JSON.parse(line.replace(/"ciMinutes":\d+/, '"ciMinutes":1e9'))],
    ["do not fit together", {}, '{"kind":"nonsense","at":1}'],
    ["damaged", {}, "{"],
  ];
  const files: Record<string, string> = {};
  for (const [, change, more] of forgeries) {
    const number = await s.admin.createIssue(name, "eve", { title: "Other" });
    const own = { run: `${s.id}/${number}-aaaa`, issue: { number, title: "a", body: "b" } };
    const first = "kind" in change ? { ...change, ...own } : { ...started, ...own, ...change };
    files[`runs/${s.id}/${number}.${number}-aaaa/0.jsonl`] =
      `${JSON.stringify(first)}\n${more ?? ""}`;
  }
  // In the real run, what the App decides is overruled.
  const elsewhere = { installation: 99, id: s.id, owner: "other", name: "secret" };
  const edited = { ...started, repository: elsewhere, at: 9e12, pace: { lookMs: 0 } };
  files[path] = text.replace(line, () => JSON.stringify(edited));
  const today = dayOf(s.clock.now());
  const own = `${today} repository ${s.id}`;
  await forge(s, files, {
    days: { [today]: 1e12, [`${today} repository ${s.id + 1}`]: 1e12, [own]: -5 },
    lease: { job: "forged", until: 9e12 },
    handled: Object.fromEntries(
      Array.from({ length: 9999 }, (_, id) => [`comment:${s.id}:${id}`, 0]),
    ),
  });

  const app = await installApp(s, { triesOut: true });
  app.ledger.set(own, 7);
  app.start();
  await s.pass(4 * minute);
  for (const [i, [cause]] of forgeries.entries()) {
    expect(await s.admin.comments(name, issue + 1 + i)).toEqual([expect.stringContaining(cause)]);
  }
  expect([app.journal.all().length, [...app.ledger]]).toEqual([1, [[own, 7]]]);
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await expectDone(s, issue);
  expect(s.admin.requests().filter((one) => /other|\/99\//.test(one.path))).toEqual([]);
  expect(app.events.filter(({ at }) => at > s.clock.now())).toEqual([]);
  await s.admin.mergePull(name, "ann", (await s.pulls()).at(-1)?.number ?? 0);
  await s.pass(minute);
  expect([app.journal.live(), openHistory(app.journal)()]).toEqual([[], []]);
});

it.runIf(isolates)(
  "takes over a journal in which a job left an unfinished conversation",
  async () => {
    const { s, issue, text } = await waiting();
    const { run }: { run: string } = JSON.parse(text.split("\n")[0] ?? "");
    const key = encodeURIComponent("sample/run/1/brief.0/0");
    await forge(s, { [`conversations/${run}/${key}/0.json`]: '[0,"{}",0]' });
    const app = await installApp(s);
    app.start();
    await s.pass(10 * minute);
    await s.admin.comment(name, "ann", issue, "/quorum approve");
    await expectDone(s, issue);
  },
);

it.each([
  ["is damaged", { "state.json": "{" }],
  ["is too large", { "state.json": `[${"{},".repeat(100_000)}{}]` }],
  ["holds files that Quorum did not write", { "a/b": "c" }],
])("starts nothing while the journal %s, and says so", async (cause, files) => {
  const s = await smallStage();
  await s.job(schedule);
  await forge(s, files);
  const commit = sha(s.git("rev-parse", journal).trim());
  const app = await installApp(s);
  app.start();
  const issue = await s.labelled();
  await s.pass(6 * minute);
  expect(await s.admin.comments(name, issue)).toEqual([expect.stringContaining(cause)]);
  expect([app.journal.all(), s.git("rev-parse", journal).trim()]).toEqual([[], commit]);

  s.git("update-ref", "-d", journal);
  await s.admin.comment(name, "ann", issue, "/quorum run");
  await s.within(minute, () => app.journal.all().length === 1);
});

it("counts a file each time that a run names it", async () => {
  const { s, issue, path } = await waiting();
  const big = `${JSON.stringify({ kind: "tested", at: 1, text: "a".repeat(1024 * 1024) })}\n`;
  const paths = Array.from({ length: 130 }, (_, n) => path.replace("/0.", `/${1000 + n}.`));
  await forge(s, Object.fromEntries(paths.map((one) => [one, big])));
  (await installApp(s)).start();
  await s.pass(minute);
  expect((await s.comments(issue)).at(-1)?.body).toContain("more than 128 MiB");
});

it.each([
  ["QUORUM_PUSH_UNVERIFIED=1", "", false],
  ["merges nothing into the base branch", "merge: {into: base}\n", true],
])("ends an open run that it must not continue: %s", async (cause, more, pushUnverified) => {
  const { s, issue } = await waiting({ files: { ".github/quorum.yml": settings + more } });
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  (await installApp(s, { pushUnverified })).start();
  await s.pass(3 * minute);
  expect((await s.status(issue))?.body.replaceAll("\\", "")).toContain(cause);
  expect(await s.pulls()).toEqual([]);
});

it("does not import a journal that was rewound over the run that it continued", async () => {
  const { s, issue } = await waiting();
  const before = s.git("rev-parse", journal).trim();
  const app = await installApp(s);
  app.start();
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await expectDone(s, issue);
  s.git("update-ref", journal, before);
  await s.pass(11 * minute);
  expect(s.git("show", `${journal}:state.json`)).toContain("quorum[bot]");
  await expectDone(s, issue);
  expect(await talk(s, issue)).toHaveLength(1);
  await s.admin.mergePull(name, "ann", (await s.pulls()).at(-1)?.number ?? 0);
  await s.pass(minute);
  expect(app.journal.live()).toEqual([]);
});
