// `quorum start` in its roles, as processes that share a PostgreSQL database.
import { afterEach, describe, expect, it } from "vitest";
import type { Database } from "../../src/adapters/postgres/database.ts";
import { readProcess } from "../../src/service/settings.ts";
import {
  connect,
  hasPostgres,
  needsPostgres,
  outwait,
  usePostgres,
  workerIdOf,
} from "../adapters/postgres/stage.ts";
import { inProcess } from "../cli/in-process.ts";
import { quorum } from "../cli/quorum.ts";
import { name, stage, started, statusOf, tearDown } from "../cli/verbs/app.ts";
import { until } from "../until.ts";
import { withoutSandbox } from "./quick.ts";

afterEach(tearDown);
const postgres = usePostgres();

async function cluster() {
  const scene = await stage();
  const env = { ...scene.env, ...withoutSandbox, QUORUM_DATABASE_URL: await postgres.create() };
  return { ...scene, env, db: await connect(env.QUORUM_DATABASE_URL) };
}

async function joined(env: Readonly<Record<string, string>>, role: string) {
  const app = started(env, { args: ["--role", role] });
  await until("it has joined", () => app.said().includes("joined as a worker"));
  return { ...app, url: /"url":"([^"]+)"/.exec(app.said())?.[1] ?? "", id: workerIdOf(app) };
}

async function kindsIn(db: Database) {
  const rows = await db.query<{ body: string }>("select body from quorum.event order by version");
  return rows.flatMap(({ body }) => body.match(/(?<=[[,]\{"kind":")\w+/g) ?? []);
}

describe.skipIf(!hasPostgres)(`processes on one database${needsPostgres}`, () => {
  it("go on with a run whose worker was killed, and wait for a database that is down", async () => {
    const { forge, issue, id, url, db, env } = await cluster();
    const web = started({ ...env, OPENAI_BASE_URL: "" }, { args: ["--role", "web"] });
    await web.listens;
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    const workers = await Promise.all([1, 2].map(() => joined({ ...env, PORT: "0" }, "worker")));
    await until("the run has started", async () => (await kindsIn(db)).includes("started"));
    const leases = "select count(*) from quorum.shard where worker is not null group by worker";
    await until("the shards are shared", async () =>
      (await db.query<{ count: number }>(leases)).every(({ count }) => count === 32),
    );
    const ownerOf = "select worker from quorum.shard where id = $1::bigint % 64";
    const [owner] = await db.query<{ worker: string }>(ownerOf, [id]);
    const [killed, other] = workers.toSorted((one) => (one.id === owner?.worker ? -1 : 1));
    if (!killed || !other) throw new Error("two workers");
    const resumes = async () => (await kindsIn(db)).filter((kind) => kind === "resumed").length;
    const before = await resumes();
    killed.child.kill("SIGKILL");
    await killed.ended;
    await outwait(db, killed);
    await until("the other has resumed the run", async () => (await resumes()) > before);
    expect(await statusOf(`${other.url}/api/github/webhooks`)).toBe(404);

    await (await postgres.server()).crash();
    await until("the lease is lost", () => other.said().includes("joining again"));
    const probes = (path: string) => Promise.all([url, other.url].map((at) => statusOf(at + path)));
    expect([await probes("/healthz"), await probes("/readyz")]).toEqual([
      [200, 200],
      [503, 503],
    ]);
    await (await postgres.server()).start();
    await until("both are ready", async () => (await probes("/readyz")).every((n) => n === 200));
    await forge.admin.comment(name, "octo", issue, "/quorum stop");
    await until("the command is recorded", async () => (await kindsIn(db)).includes("stopped"));

    expect(await Promise.all([web.stop(), other.stop()])).toEqual([0, 0]);
    expect(await db.query("select from quorum.worker")).toEqual([]);
    expect(web.said() + other.said()).not.toContain(new URL(env.QUORUM_DATABASE_URL).password);
  });

  it("say why a full database stops their work, and still leave when told to", async () => {
    const { forge, issue, db, env } = await cluster();
    await db.query(`
      create function refuse() returns trigger language plpgsql as
        $$ begin raise 'No space left on device' using errcode = 'disk_full'; end $$;
      create trigger refuse before update on quorum.writer execute function refuse()`);
    const app = await joined(env, "all");
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("it names the cause", () => app.said().includes("No space left on device"));
    expect(await app.stop()).toBe(0);
    expect(await db.query("select from quorum.worker")).toEqual([]);
  });

  it("say why they cannot join on a read-only database", async () => {
    const { env } = await stage();
    const url = await postgres.create();
    const database = new URL(url).pathname.slice(1);
    const readOnly = `alter database ${database} set default_transaction_read_only = on`;
    await (await connect(url)).query(readOnly);
    const app = started({ ...env, ...withoutSandbox, QUORUM_DATABASE_URL: url });
    await app.listens;
    await until("it names the cause", () => app.said().includes("in a read-only transaction"));
    expect(await app.stop()).toBe(0);
  });

  it("do not start with a wrong password", async () => {
    const { env, model } = await stage();
    model.release();
    const QUORUM_DATABASE_URL = (await postgres.create()).replace(/:\w+@/, ":wrong@");
    const wrong = { ...env, ...withoutSandbox, QUORUM_DATABASE_URL };
    const { code, err } = await quorum(["start"], wrong);
    expect(code).toBe(1);
    expect(err).toContain("cannot be used: password authentication failed");
    const doctor = await inProcess(["doctor", "--for", "start"], wrong);
    expect(doctor.out).toContain("password authentication failed");
  });
});

it("refuses the role of a worker without a database", async () => {
  const { code, err } = await quorum(["start", "--role", "worker"]);
  expect(code).toBe(1);
  expect(err).toContain("QUORUM_ROLE worker needs QUORUM_DATABASE_URL");
});

it.each([
  [{ QUORUM_ROLE: "boss" }, "QUORUM_ROLE is no role"],
  [{ QUORUM_DATABASE_URL: "mysql://a:b@c/d" }, "QUORUM_DATABASE_URL is no PostgreSQL URL"],
])("refuses %j", (env, message) => {
  expect(readProcess(env)).toMatchObject({ ok: false, error: [expect.stringContaining(message)] });
});
