// Runs on the forge are merged in each way, then reverted or fixed, and every store tells it.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { z } from "zod";
import { repositoryByName } from "../../lab/forge/store.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { machineClock } from "../../src/adapters/clock.ts";
import { openRunFiles } from "../../src/adapters/github/action/journal-files.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { commitLogsOf } from "../../src/cli/checkout/commit-logs.ts";
import { parsePath } from "../../src/core/tree.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import { readOutcomes } from "../../src/features/outcomes/engine.ts";
import { mistakeText, outcomeSummary } from "../../src/features/outcomes/report.ts";
import { textOf } from "../adapters/dashboard/stage.ts";
import { hasPostgres, needsPostgres, usePostgres } from "../adapters/postgres/stage.ts";
import { quorum } from "../cli/quorum.ts";
import * as app from "../cli/verbs/app.ts";
import { day, diffText } from "../features/outcomes/facts.ts";
import { keys } from "../keys.ts";
import { until } from "../until.ts";
import { done, oneUnit } from "./held.ts";
import { name, realTime, stage, tearDown, type Stage } from "./stage.ts";

const postgres = usePostgres();
const dir = mkdtempSync(join(tmpdir(), "quorum-outcomes-"));
const [clone, data] = [join(dir, "clone"), join(dir, "data")];
const identity = ["-c", "user.name=Ann", "-c", "user.email=ann@example.com"];
const git = (...args: string[]): string =>
  execFileSync("git", [...identity, "-C", clone, ...args], { encoding: "utf8", stdio: "pipe" });

const files = ["a", "b", "c", "d"].map((one) => `src/${one}.js`);
const before = "export function half(n) {\n  return n / 2;\n}\n";
const after = before.replace("n / 2", "n >> 1");

/** The winner changes the file that the issue names, and brings a test of that name. */
function agents(): Agents {
  const simulated = simulatedAgents({ plan: oneUnit });
  return {
    ...simulated,
    async sample(action, place, call) {
      const answer = await simulated.sample(action, place, call);
      const { body } = place.run.started.issue;
      const [path, test] = [parsePath(body), parsePath(`test/${body}`)];
      if (!path || !test || answer.kind !== "code" || !answer.suite) return answer;
      const edits = [{ kind: "replace", path, old: before, new: after }] as const;
      const suite = { ...answer.suite, edits: [{ kind: "create", path: test, text: "" }] } as const;
      return { ...answer, edits, suite, diff: diffText(path, before, after) };
    },
  };
}

let s: Stage;
const expected = { merged: 4, reverted: 2, fixed: 1, corrected: 0, tooEarly: 4, unchecked: 0 };
const journals = () => s.events.flatMap((event) => (event.kind === "started" ? event.run : []));

beforeAll(async () => {
  const journalFile = join(dir, "live.db");
  const sources = Object.fromEntries(files.map((file) => [file, before]));
  s = await stage({ ...realTime, agents: agents(), files: sources, journalFile });
  const { admin, world } = s.forge;
  const merges = [];
  for (const [i, method] of (["merge", "squash", "rebase", "squash"] as const).entries()) {
    const issue = await s.labelled("quorum:auto", files[i]);
    await done(s, issue);
    merges.push(await admin.mergePull(name, "ann", s.run(issue).final.number ?? 0, method));
    await until("the merge is seen", () => s.run(issue).phase.kind === "done");
  }
  mkdirSync(clone);
  git("clone", repositoryByName(world.store, "octo", "hello")?.dir ?? "", ".");
  const propose = async (branch: string, message: string, file = "", text = "") => {
    await admin.pushCommit(name, "ann", { branch, message }, { [file]: text });
    const title = message.split("\n", 1).join();
    const pull = await admin.openPull(name, "ann", { title, head: branch, base: "main" });
    await admin.mergePull(name, "ann", pull, branch === "revert-0" ? "merge" : "squash");
  };
  for (const i of [0, 1]) {
    git("revert", "--no-edit", "--mainline=1", merges[i] ?? "");
    const text = readFileSync(join(clone, files[i] ?? ""), "utf8");
    await propose(`revert-${i}`, git("log", "-1", "--format=%B"), files[i], text);
  }
  await propose("fix", "Fix large numbers", files[2], after.replace("n >> 1", "Math.floor(n / 2)"));
  await propose("other", "Fix the export", files[3], after.replace("export", "export default"));
  git("fetch");
  await quorumData(journalFile);
}, 600_000);

afterAll(async () => {
  await app.tearDown();
  await tearDown();
  rmSync(dir, { recursive: true, force: true });
});

/** Copies the runs into a data folder, and into the Action's ref in the clone. */
async function quorumData(live: string): Promise<void> {
  await s.engine.stop();
  mkdirSync(data);
  execFileSync("sh", ["-c", 'cp "$0" "$1"; cp "$0-wal" "$1-wal"', live, join(data, "journal.db")]);
  const journal = openJournal(join(data, "journal.db"));
  const id = Number.parseInt(journals()[0] ?? "", 10);
  const ref = openRunFiles({ read: async () => new Map() }, null, id);
  for (const run of journals()) ref.journal.append(run, 0, [...journal.read(run)].flat());
  journal.close();
  for (const [path, text] of ref.takeUnsaved()) {
    mkdirSync(dirname(join(clone, path)), { recursive: true });
    writeFileSync(join(clone, path), text ?? "");
  }
  git("add", "runs");
  git("commit", "--message=Journal");
}

const printed = z.object({ outcomes: z.looseObject({}) });
async function odds(env: Record<string, string>, ...args: string[]) {
  const { out, err } = await quorum(["odds", "--repo", clone, "--json", ...args], env);
  expect(err).toBe("");
  return printed.parse(JSON.parse(out)).outcomes;
}

it("finds reverts and fixes from a journal, and from the Action's ref", async () => {
  const mistakes = [
    { kind: "fixed", commit: { title: expect.stringContaining("Fix large numbers") } },
    { kind: "reverted" },
    { kind: "reverted" },
  ];
  expect(await odds({}, "--journal", data)).toMatchObject({ all: expected, mistakes, gaps: [] });
  const none = { QUORUM_DATA: join(dir, "none") };
  expect((await quorum(["odds", "--repo", clone], none)).out).toContain("git fetch origin +refs");
  git("update-ref", "refs/quorum/journal", "HEAD");
  expect(await odds(none)).toMatchObject({ sources: ["refs/quorum/journal"], all: expected });
  expect(await odds({ QUORUM_DATA: data })).toMatchObject({ runs: 4, all: expected });
  git("update-ref", "-d", "refs/quorum/journal");
}, 240_000);

async function outcomesAfter(days: number) {
  const journal = openJournal(join(data, "journal.db"));
  const readers = journals().map((run) => () => journal.archive.events(run, 0));
  const logs = commitLogsOf(openCheckout(clone));
  const outcomes = await readOutcomes(readers, logs, machineClock.now() + days * day);
  journal.close();
  return outcomes;
}

it("judges the merges a month later", async () => {
  const { all } = await outcomesAfter(31);
  expect(all).toMatchObject({ judged: 4, wrong: 3, tooEarly: 0, verdict: "too few" });
});

/** Starts the App, and reads its page until the outcomes are there. */
async function dashboard(store: Record<string, string>, ...args: string[]): Promise<string> {
  const token = "3f1e9a40d2b86f3501237c1e9a40d2b8";
  const github = { APP_ID: `${s.appId}`, PRIVATE_KEY: keys.privateKey, PORT: "0" };
  const own = { QUORUM_DASHBOARD_PORT: "0", QUORUM_DASHBOARD_TOKEN: token, WEBHOOK_SECRET: token };
  const urls = { GITHUB_API_URL: s.forge.url, OPENAI_BASE_URL: s.forge.url };
  const web = app.started({ ...github, ...own, ...urls, ...store }, { args });
  await web.listens;
  const origin = /"operator":"([^"]+)"/.exec(web.said())?.[1] ?? "";
  const form = { method: "POST", body: `token=${token}`, redirect: "manual" } as const;
  const { headers } = await fetch(origin, { ...form, headers: { origin } });
  const cookie = headers.get("set-cookie")?.split(";")[0] ?? "";
  const url = `${origin}${headers.get("location")}/outcomes`;
  let page = "";
  await until("the outcomes are read", async () => {
    page = await (await fetch(url, { headers: { cookie } })).text();
    return page.includes('id="wrong"');
  });
  await web.stop();
  return textOf(page);
}

async function expectShown(text: string): Promise<void> {
  const outcomes = await outcomesAfter(0);
  expect(outcomes.all).toMatchObject(expected);
  for (const line of [...outcomeSummary(outcomes), ...outcomes.mistakes.map(mistakeText)])
    expect(text).toContain(line);
}

it("shows them on the App's dashboard", async () => {
  await expectShown(await dashboard({ QUORUM_DATA: data, QUORUM_PUSH_UNVERIFIED: "1" }));
}, 240_000);

it.skipIf(!hasPostgres)(
  `shows them on PostgreSQL, where the role web has no runs of its own${needsPostgres}`,
  async () => {
    const env = { QUORUM_DATABASE_URL: await postgres.create() };
    expect((await quorum(["move", "--from", data, "--to", "postgres"], env)).err).toBe("");
    expect(await odds(env)).toMatchObject({ all: expected });
    await expectShown(await dashboard(env, "--role", "web"));
  },
  240_000,
);
