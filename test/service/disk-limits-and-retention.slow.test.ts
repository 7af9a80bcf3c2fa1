// Retention, disk limits and forgetting in a running App.
import { mkdirSync } from "node:fs";
import { afterEach, describe, expect, it } from "vitest";
import { readProcess } from "../../src/service/settings.ts";
import { connect, hasPostgres, usePostgres } from "../adapters/postgres/stage.ts";
import { inProcess } from "../cli/in-process.ts";
import { name, stage, started, tearDown } from "../cli/verbs/app.ts";
import { copyRuns, fill, stores } from "../cli/verbs/sites.ts";
import { until } from "../until.ts";
import { withoutSandbox } from "./quick.ts";

afterEach(tearDown);
const postgres = usePostgres();

describe.each(stores)("on %s", (store) => {
  it("the App forgets expired runs, refuses a run at its limit, and starts one below", async () => {
    const { forge, issue, ...scene } = await stage();
    const data = scene.env.QUORUM_DATA;
    mkdirSync(data);
    // These fill a megabyte, which even an empty PostgreSQL database does.
    const length = store === "SQLite" ? 100 : 3;
    const bulk = Array.from({ length }, (_, n) => ({ run: `9/${n + 1}-bulk`, daysAgo: 40 }));
    const hashes = fill(data, [
      ...bulk,
      { run: "1/1-anew", daysAgo: 20 },
      { run: "2/1-soon", daysAgo: 20, installation: 2 },
      { run: "3/1-kept", daysAgo: 40, installation: 3 },
      { run: "4/1-held", daysAgo: 40, installation: 4 },
      { run: "5/1-ends", isEnding: true },
    ]);
    const url = store === "PostgreSQL" ? await postgres.create() : "";
    if (url) await copyRuns(data, url);
    const env = {
      ...scene.env,
      ...withoutSandbox,
      QUORUM_DATABASE_URL: url,
      QUORUM_MAX_STORED_MB: "1",
    };
    const refusals = async () =>
      (await forge.admin.comments(name, issue)).filter((one) => one.includes("low on storage"));

    const full = started(env);
    await until("the log says it", () => full.said().includes("new runs are refused"));
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("the person is told", async () => (await refusals()).length > 0);
    await until("a run has ended", () => full.said().includes("run is over"));
    await full.stop();
    const [, logged] = /"hash":"(\w+)".*"run is over"/.exec(full.said()) ?? [];
    expect(full.said().match(/storage is low/g)).toHaveLength(1);
    expect(full.said()).not.toContain("was forgotten");

    // PostgreSQL's files do not shrink when rows are deleted.
    const limit = url ? { QUORUM_MAX_STORED_MB: "500" } : {};
    const retention = { QUORUM_RETENTION_DAYS: "30,2=10,3=never", QUORUM_PAUSED: "4" };
    const app = started({ ...env, ...limit, ...retention });
    await until("the last is forgotten", () => app.said().includes(hashes.get("2/1-soon") ?? "?"));
    await forge.admin.comment(name, "octo", issue, "/quorum run");
    await until("a run has started", async () =>
      (await forge.admin.comments(name, issue)).join().includes("quorum:status"),
    );
    const { out } = await inProcess(["replay", "--check"], env);
    const intact = out.match(/(?<=of run )\d\/\S+(?= is intact)/g);
    expect(intact).toEqual(["1/1-anew", "3/1-kept", "4/1-held", "5/1-ends"]);
    expect(out).toMatch(new RegExp(`5/1-ends is intact: .* last hash ${logged}\\.`));
    expect(out.match(/was forgotten/g)).toHaveLength(length + 1);
    expect(await refusals()).toHaveLength(1);
  });
});

it.runIf(hasPostgres)(
  "a worker drops a forgotten open run, which no webhook restarts",
  async () => {
    const { forge, issue, id, ...scene } = await stage();
    const env = { ...scene.env, ...withoutSandbox, QUORUM_DATABASE_URL: await postgres.create() };
    const [db, app] = [await connect(env.QUORUM_DATABASE_URL), started(env)];
    await app.listens;
    const runs = async () => (await db.query("select distinct run from quorum.event")).length;
    const joins = (n: number) =>
      until("it has joined", () => app.said().match(/joined as a worker/g)?.length === n);
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("a run has started", async () => (await runs()) === 1);
    const { out } = await inProcess(["forget", "--repository", String(id)], env);
    expect(out).toMatch(/^Deleted 1 run /);
    await joins(2);
    await forge.admin.comment(name, "octo", issue, "/quorum stop");
    await until("the answer", async () =>
      (await forge.admin.comments(name, issue)).join().includes("its data was deleted"),
    );
    // Even an inbox that no longer knows the label does not start its run again.
    await db.query("delete from quorum.inbox");
    const label = forge.admin.deliveries().find(({ action }) => action === "labeled");
    await forge.admin.redeliver(label?.id ?? "");
    await until("the label is handled", () => app.said().includes('"exists"'));
    expect(await runs()).toBe(0);

    // The notification is lost: the next write is refused.
    await forge.admin.comment(name, "octo", issue, "/quorum run");
    await until("a new run has started", async () => (await runs()) === 1);
    await db.transaction(async (query) => {
      await query("update quorum.run set forgotten_at = 1, ended = true");
      await query("delete from quorum.event");
    });
    await forge.admin.comment(name, "octo", issue, "/quorum stop");
    await joins(3);
    expect(await runs()).toBe(0);
  },
);

it.each([
  ["QUORUM_RETENTION_DAYS", "0"],
  ["QUORUM_RETENTION_DAYS", "30 days"],
  ["QUORUM_RETENTION_DAYS", "30,7=1,7=2"],
  ["QUORUM_MIN_FREE_MB", "1GB"],
  ["QUORUM_MAX_STORED_MB", "0"],
])("refuses %s=%s", (variable, value) => {
  const error = [expect.stringMatching(`^${variable} `)];
  expect(readProcess({ [variable]: value })).toMatchObject({ ok: false, error });
});
