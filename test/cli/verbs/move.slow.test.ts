// `quorum move` between a data folder and PostgreSQL.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterEach, describe, expect, it } from "vitest";
import { makeFolder } from "../../../src/adapters/make-folder.ts";
import { openFolder } from "../../../src/adapters/sqlite/folder.ts";
import { storedRunsOf } from "../../../src/adapters/sqlite/hash-chain.ts";
import { hasPostgres, needsPostgres, usePostgres } from "../../adapters/postgres/stage.ts";
import { one } from "../../contract/inbox.ts";
import { facts, runNamed } from "../../contract/journal.ts";
import { until } from "../../until.ts";
import { inProcess } from "../in-process.ts";
import { quorum } from "../quorum.ts";
import { name, stage, started, tearDown } from "./app.ts";

afterEach(tearDown);
const postgres = usePostgres();

async function contents(folder: string) {
  const journal = new DatabaseSync(join(folder, "journal.db"));
  const runs = storedRunsOf(journal, folder);
  const rows = Object.entries({
    inbox: "inbox",
    days: "day",
    takeovers: "takeover",
    welcomes: "welcome",
  });
  const found = {
    ids: await runs.ids(),
    runs: await Promise.all([2, 1].map((n) => runs.stored(runNamed(n)))),
    rows: rows.map(([file, table]) => {
      const db = new DatabaseSync(join(folder, `${file}.db`));
      const all = db.prepare(`select * from ${table} order by 1`).all();
      db.close();
      return all;
    }),
  };
  journal.close();
  return found;
}

async function fill(folder: string): Promise<void> {
  makeFolder(folder, 0o700);
  const { journal, inbox, days, takeovers, welcomes, close } = openFolder(folder);
  journal.append(runNamed(2), 0, [{ kind: "failed", at: 1, because: "\0 '\\ \ud800 😀" }]);
  journal.append(runNamed(1), 0, facts(0, 2));
  journal.append(runNamed(1), 2, facts(2, 1));
  journal.end(runNamed(2));
  await Promise.all(Array.from({ length: 600 }, (_, n) => inbox.put(one(n))));
  inbox.done(inbox.claim(9000)?.delivery ?? "");
  inbox.failed(inbox.claim(9000)?.delivery ?? "", "given up", null);
  await days.add("2026-11-24 repository 1", 5e12);
  takeovers.write(1, '{"step":"done"}');
  welcomes.put([[1, "{}"]]);
  welcomes.end(2, true);
  close();
}

describe.skipIf(!hasPostgres)(`quorum move${needsPostgres}`, () => {
  it("brings everything to PostgreSQL and back, and never overwrites current data", async () => {
    const [{ dir, env }, url] = [await stage(), await postgres.create()];
    const [folder, other] = [env.QUORUM_DATA, join(dir, "other")];
    await Promise.all([fill(folder), fill(other)]);
    const before = await contents(folder);
    const move = (...args: string[]) => inProcess(["move", ...args], env);
    expect((await move("--to", url)).out).toContain("Moved 2 runs, 600 webhooks and 1 daily total");
    expect((await move("--from", other, "--to", url)).err).toContain("already has data");
    expect((await move("--from", url, "--to", other)).err).toContain("already has data");
    expect((await move("--from", url, "--to", folder)).code).toBe(0);
    expect(await contents(folder)).toEqual(before);
    expect(readdirSync(folder)).not.toContain("moved.txt");
    const stale = await quorum(["start"], { ...env, QUORUM_DATABASE_URL: url });
    expect(stale.err).toContain(`it was moved to the folder ${folder}`);
  });

  it("lets an open run go on, and refuses while the app runs", async () => {
    const [{ forge, issue, env }, url] = [await stage(), await postgres.create()];
    const shared = { ...env, QUORUM_DATABASE_URL: url };
    const said = async () => (await forge.admin.comments(name, issue)).join();
    const single = started(env);
    await single.listens;
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("the run has started", async () => (await said()) !== "");
    expect((await inProcess(["move", "--to", "postgres"], shared)).err).toContain(
      "Another process",
    );
    single.child.kill("SIGKILL");
    await single.ended;
    expect((await inProcess(["move", "--to", "postgres"], shared)).out).toContain("Moved 1 run,");
    expect((await quorum(["start"], env)).err).toContain("it was moved to the database");
    await started(shared).listens;
    await forge.admin.comment(name, "octo", issue, "/quorum run");
    await until("the run is known", async () => (await said()).includes("already"));
    const back = await inProcess(["move", "--to", env.QUORUM_DATA], shared);
    expect(back.err).toContain("Quorum is running on the database");
  });
});

it.each([
  [[], "Give --to"],
  [["--to", "folder"], "Name the database"],
  [["--to", "postgress://a:b@c/d"], "Name the database"],
  [["--from", "a", "--to", "b"], "must be a folder, and the other a database"],
])("move %j is refused", async (args, message) => {
  expect((await inProcess(["move", ...args], {})).err).toContain(message);
});
