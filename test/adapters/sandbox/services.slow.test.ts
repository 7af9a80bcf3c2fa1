// Jobs have the servers of their recipe. The programs are real, but no test downloads them.
import { chmodSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { assert, no, ok } from "../../../src/core/kernel.ts";
import type { Service } from "../../../src/core/recipe/recipe.ts";
import type { SandboxJob, SandboxProject } from "../../../src/core/verify/sandbox-port.ts";
import { processesWith } from "./host.ts";
import { job, projectWith, treeOf } from "./job.ts";
import { eventually, finished, isolates, needsBubblewrap, opened } from "./opened.ts";
import { conda, lacks, needs, requests } from "./servers.ts";

/** Every sign that a shell, SQL or a settings file gives a meaning to. */
const odd = `-a'b"c\`d\\e $(touch /tmp/ran); é%_#`;

const having = (...services: Service[]): SandboxProject => ({
  ...projectWith(treeOf({})),
  install: { scripts: false },
  recipe: { source: "ci.yml", services, env: { ODD: odd, NODE_OPTIONS: "", PGDATA: "/nowhere" } },
});

describe.skipIf(!isolates)(`services${needsBubblewrap}`, { timeout: 120_000 }, () => {
  let cache = "";
  let sandbox: OpenSandbox;
  const printed = async (
    project: SandboxProject,
    command: string,
    more: Partial<SandboxJob> = {},
  ) => finished(await sandbox.run(job(command, { project, limitMs: 60_000, ...more }))).output;
  const inWorkspace = (name: string, project: SandboxProject, command: string) =>
    printed(project, command, { workspace: { name } });

  async function prepared(...services: Service[]): Promise<SandboxProject> {
    const project = having(...services);
    const result = await sandbox.prepare?.(project);
    expect(result?.ok || result?.error.because).toBe(true);
    return project;
  }

  beforeAll(async () => {
    cache = mkdtempSync(join(tmpdir(), "services-"));
    chmodSync(cache, 0o755);
    const install = readInstallSettings({ QUORUM_CACHE: cache }, null);
    assert(install.ok, "the settings are wrong");
    sandbox = await opened({ install: install.value, conda });
  });
  afterAll(async () => {
    await sandbox.close();
    rmSync(cache, { recursive: true });
  });

  it.each<[string, Service[]]>([
    ["Its port is 80", [{ kind: "redis", port: 80 }]],
    ["is not a host name", [{ kind: "redis", hosts: ["db\n10.0.0.1 other"] }]],
    ["has a line break", [{ kind: "postgres", password: "a\nb" }]],
    ["conda-forge lacks it", [{ kind: "postgres", extensions: ["postgis"] }]],
  ])("are refused because %s, and jobs run without them", async (cause, services) => {
    const project = having(...services);
    expect(await sandbox.prepare?.(project)).toEqual(
      no({
        because: expect.stringMatching(`a service from ci.yml.*${cause}`),
        lasting: true,
        unserved: services,
      }),
    );
    expect(await printed(project, "ls -A /tmp; echo ran")).toBe("ran\n");
  });

  it("are not downloaded with `install.enabled: false`", async () => {
    const project = { ...having({ kind: "redis" }), install: { enabled: false, scripts: false } };
    const before = requests.length;
    expect(await sandbox.prepare?.(project)).toMatchObject(
      no({ because: expect.stringContaining("`install.enabled` is false"), lasting: true }),
    );
    expect(await printed(project, "echo ran")).toBe("ran\n");
    expect(requests).toHaveLength(before);
  });

  describe.skipIf(lacks("postgresql"))(`PostgreSQL${needs("postgresql")}`, () => {
    /** Its data is prepared once for all tests. */
    const first: Service = { kind: "postgres", version: "9.6" };
    const plain = having(first);
    const psql = (sql: string) => `psql -U postgres -Atqc '${sql}'`;
    const migration = psql("create table t (id serial); insert into t default values");

    it("is named in the plan, and is prepared once", async () => {
      expect(await sandbox.prepare?.(plain)).toMatchObject(
        ok({ lines: ["service: PostgreSQL 1.2 at localhost:5432"] }),
      );
      expect(requests.at(-1)?.main?.ranges[0]).toBe("10");
      const identity = psql("select system_identifier from pg_control_system()");
      const id = await printed(plain, identity);
      expect(id).toMatch(/^\d+\n$/u);
      expect(await printed(plain, identity)).toBe(id);
      expect(readdirSync(join(cache, "dependencies"))).toHaveLength(1);
    });

    it("needs no password, and has UTF-8, contrib and Debian's socket", async () => {
      const sql = "create extension pgcrypto; show server_encoding";
      const order = "select min(x) from (values ($$B$$), ($$a$$)) as v (x)";
      const command = `${psql(sql)} -h localhost; ${psql(order)} -h /var/run/postgresql`;
      expect(await printed(plain, command)).toBe("UTF8\na\n");
    });

    it("is up for setup, clean in each job, and gone after it", async () => {
      for (const _ of [1, 2]) {
        const command = `${psql("select nothing")} 2>/dev/null; ${psql("table t")}`;
        expect(await printed(plain, command, { setup: migration })).toBe("1\n");
      }
      await eventually(() => expect(processesWith("-D/tmp/.services/")).toEqual([]));
    });

    it("keeps a workspace's data, also after a command was killed", async () => {
      const workspace = { name: "kept" };
      const insert = psql("insert into t default values returning id");
      expect(await printed(plain, insert, { workspace, setup: migration })).toBe("2\n");
      const killed = job("sleep 60", { project: plain, workspace, limitMs: 100 });
      expect(await sandbox.run(killed)).toMatchObject({ kind: "limit", output: "" });
      expect(await inWorkspace("kept", plain, psql("table t"))).toBe("1\n2\n");
      expect(await inWorkspace("other", plain, psql("table t"))).toContain("does not exist");
    });

    it("starts again from clean data in a workspace that has damaged its own", async () => {
      await inWorkspace("damaged", plain, "rm /tmp/.services/*/data/cluster/PG_VERSION");
      expect(await inWorkspace("damaged", plain, psql("select 1"))).toBe("1\n");
    });

    it("gives no verdict, but its own cause, when it cannot start", async () => {
      await inWorkspace(
        "blocked",
        plain,
        "mkdir /tmp/blocked; mv /tmp/.s.PGSQL.5432 /tmp/old; mkdir /tmp/.s.PGSQL.5432",
      );
      const outcome = await sandbox.run(
        job("true", { project: plain, workspace: { name: "blocked" } }),
      );
      expect(outcome).toMatchObject({
        kind: "unavailable",
        because: expect.stringMatching(/PostgreSQL 1.2 did not start.*could not bind Unix/su),
      });
    });

    it("takes any text as user, password and database, beside a second server", async () => {
      const own = { user: odd, password: odd, databases: [odd, "two"], hosts: ["db"], port: 5433 };
      const project = await prepared(first, { kind: "postgres", ...own });
      const command = `${psql("show port")}
        export PGHOST=db PGPORT=5433 PGUSER="$ODD" PGDATABASE="$ODD"
        PGPASSWORD="$ODD" psql -Atc 'select current_database(), current_setting($$is_superuser$$)'
        PGPASSWORD="$ODD" PGDATABASE=two psql -Atc 'select 2'
        PGPASSWORD=wrong psql -c '' 2>&1 | grep -c 'password authentication failed'`;
      expect(await printed(project, command)).toBe(`5432\n${odd}|on\n2\n1\n`);
    });

    it("says why its data cannot be prepared, and leaves jobs the other services", async () => {
      const project = having(
        first,
        { kind: "postgres", user: "pg_x", port: 5434 },
        { kind: "redis", port: 5432 },
      );
      const cause = /psql failed: .*"pg_x" is reserved.*Another service has its port 5432/su;
      expect(await sandbox.prepare?.(project)).toEqual(
        no({
          because: expect.stringMatching(cause),
          lasting: true,
          unserved: project.recipe?.services?.slice(1),
        }),
      );
      expect(await printed(project, psql("select 1"))).toBe("1\n");
    });

    it("leaves System V shared memory refused", async () => {
      expect(await printed(plain, "ipcmk -M 56")).toContain("Operation not permitted");
    });
  });

  it.skipIf(lacks("mysql-server"))(
    `MySQL has its accounts, time zones and a workspace's data${needs("mysql-server")}`,
    async () => {
      const user = odd.slice(0, 20);
      const own = { user, password: odd, rootPassword: "top", databases: [odd], hosts: ["db"] };
      const project = await prepared({ kind: "mysql", ...own });
      const login = '--user="$(printf %.20s "$ODD")" --database="$ODD"';
      const mysql = `MYSQL_PWD="$ODD" mysql -Nr -h db ${login} -e`;
      const zone = "select hour(convert_tz('2020-01-01', 'UTC', 'Asia/Dubai'))";
      const command = `${mysql} 'create table t (n int); insert into t values (7)'
      MYSQL_PWD=top mysql -N -u root -h 127.0.0.1 -e "create database more; ${zone}"
      mysql -u root -e '' 2>&1 | grep -c 'Access denied'`;
      expect(await inWorkspace("mysql", project, command)).toBe("4\n1\n");
      expect(await inWorkspace("mysql", project, `${mysql} 'select n from t'`)).toBe("7\n");
    },
  );

  it.skipIf(lacks("redis-server"))(
    `Redis has its password and a workspace's data${needs("redis-server")}`,
    async () => {
      const project = await prepared({
        kind: "redis",
        user: "app",
        password: odd,
        hosts: ["cache"],
      });
      const cli = 'REDISCLI_AUTH="$ODD" redis-cli -h cache';
      expect(await inWorkspace("redis", project, `${cli} set a 7; redis-cli get a`)).toMatch(
        /^OK\nNOAUTH/u,
      );
      expect(await inWorkspace("redis", project, `${cli} --user app get a`)).toBe("7\n");
      expect(await printed(project, `${cli} get a`)).toBe("\n");
    },
  );

  it.skipIf(lacks("mongodb"))(`MongoDB has its root user${needs("mongodb")}`, async () => {
    // `hello` asks how the user "admin.app" may sign in, which only an existing user can.
    const script = `
      const int32 = (...values) => Buffer.from(Int32Array.from(values).buffer);
      const sized = (...parts) => Buffer.concat([int32(Buffer.concat(parts).length + 4), ...parts]);
      const fields = { hello: "1", saslSupportedMechs: "admin.app", $db: "admin" };
      const texts = Object.entries(fields).flatMap(([name, value]) =>
        [Buffer.from("\\x02" + name + "\\0"), int32(value.length + 1), Buffer.from(value + "\\0")]);
      const socket = require("node:net").connect(27018, "mongo");
      socket.write(sized(int32(1, 0, 2013, 0), Buffer.of(0), sized(...texts, Buffer.of(0))));
      socket.on("data", (reply) => {
        console.log(reply.includes("SCRAM-SHA-256"));
        socket.destroy();
      });`;
    const project = await prepared({
      kind: "mongodb",
      user: "app",
      password: odd,
      port: 27_018,
      hosts: ["mongo"],
    });
    expect(await printed(project, "node ask.cjs", { tree: treeOf({ "ask.cjs": script }) })).toBe(
      "true\n",
    );
  });
});
