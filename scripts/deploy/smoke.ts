// What the image must do as a server: isolate, run the demo, and finish a run through a kill.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { openGithub, stateOf } from "../../lab/cluster/github.ts";
import { openModelServer } from "../../lab/cluster/model.ts";
import { freePort } from "../../lab/cluster/ports.ts";
import { textAt } from "../../lab/cluster/process.ts";
import { services, type Service } from "./compose.ts";
import { runAs, startService, writeSecrets, type Bench } from "./container.ts";
import { check, root, until } from "./programs.ts";

const { web, worker, postgres } = services;
const dockerfile = readFileSync(join(root, "Dockerfile"), "utf8");

export async function checkImage(bench: Bench): Promise<void> {
  await check("runs as user 10001, who can change only /data and temporary folders", async () => {
    const writable = "find / -xdev -writable ! -type l -prune 2>/dev/null | grep -vE '^/(dev|run)'";
    const open = { ...web, read_only: false };
    const { stdout } = await runAs(bench, open, "sh", "-c", `id -u; ${writable}`);
    assert.deepEqual(stdout.trim().split("\n").toSorted(), ["/data", "/tmp", "/var/tmp", "10001"]);
  });
  const doctor = async (service: Service) =>
    (await runAs(bench, service, "quorum", "doctor")).stdout;
  await check("doctor says what to set where the sandbox lacks its rights", async () => {
    assert.match(await doctor(web), /systempaths=unconfined/u);
  });
  await check("doctor says what to do where /tmp runs no programs", async () => {
    assert.match(await doctor({ ...worker, volumes: [], tmpfs: ["/tmp"] }), /noexec/u);
  });
  await check("the demo finishes in the sandbox, with a worker's rights", async () => {
    const { code, stdout, stderr } = await runAs(bench, worker, "quorum", "demo");
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /"run":"done".*"wrongMerged":0/u);
    assert.match(stdout + stderr, /self-test passed/u);
  });
}

/** The local forge with one repository, a model server, and the App's settings for both. */
async function openSite(bench: Bench, databasePort = 0) {
  const port = await freePort();
  const folder = mkdtempSync(join(bench.folder, "site-"));
  const github = await openGithub({ ...bench, folder }, 1, port);
  const model = await openModelServer(500, () => undefined);
  bench.atEnd(model.close);
  const secrets = await writeSecrets(bench, {
    "private-key": github.variables.PRIVATE_KEY,
    "webhook-secret": github.variables.WEBHOOK_SECRET,
    "model-key": "a-model-key",
    "database-password": "a-password",
    "database-url": `postgres://quorum:a-password@127.0.0.1:${databasePort}/quorum`,
  });
  const env = {
    APP_ID: github.variables.APP_ID,
    QUORUM_ACCOUNTS: github.variables.QUORUM_ACCOUNTS,
    GITHUB_API_URL: github.forge.url,
    OPENAI_BASE_URL: model.url,
    QUORUM_MODEL: "lab",
    HOST: "127.0.0.1",
    QUORUM_METRICS_HOST: "127.0.0.1",
  };
  async function start(service: Service, ownPort: number) {
    const metrics = await freePort();
    const ports = { PORT: String(ownPort), QUORUM_METRICS_PORT: String(metrics) };
    const own = { ...service, image: bench.image };
    const started = await startService(bench, own, secrets, { ...env, ...ports });
    assert.match((await textAt(metrics, "/metrics")) ?? "", /^quorum_/mu);
    return started;
  }
  return { github, model, secrets, port, start };
}

export async function checkApp(bench: Bench, postgresImage: string): Promise<void> {
  await check("one container with SQLite works, is healthy and stops on SIGTERM", async () => {
    const { github, model, port, start } = await openSite(bench);
    const { QUORUM_DATABASE_URL_FILE: _unused, ...environment } = worker.environment;
    const app = await start({ ...worker, command: [], environment }, port);
    assert.match(await app.log(), /"sandbox":true/u);
    const [, health = ""] = /^HEALTHCHECK.*\n +CMD (.*)/mu.exec(dockerfile) ?? [];
    const test = z.array(z.string()).parse(JSON.parse(health));
    assert.ok(await app.succeeds(...test));
    assert.ok(!(await app.succeeds("env", `PORT=${await freePort()}`, ...test)));
    await github.openIssue();
    await until("a model is called", async () => model.calls.length > 0);
    await app.stop();
  });
  await check("web, worker and PostgreSQL finish a run though all are killed in it", async () => {
    const databasePort = await freePort();
    const { github, model, secrets, port, start } = await openSite(bench, databasePort);
    const local = { ...postgres, image: postgresImage, command: ["--listen_addresses=127.0.0.1"] };
    const database = await startService(bench, local, secrets, { PGPORT: String(databasePort) });
    const roles = [await start(web, port), await start(worker, await freePort())];
    await github.openIssue();
    await until("agents have answered", async () => model.calls.length > 2);
    await Promise.all([database, ...roles].map((one) => one.kill()));
    assert.equal(await github.attend(), 0, "the run was over before the kill");
    for (const one of [database, ...roles]) await one.restart();
    await until("the run has ended", async () => (await github.attend()) === 1);
    const issues = github.threads().filter(({ pull }) => pull === null);
    const finals = github.threads().filter(({ pull }) => pull?.base === "main");
    assert.deepEqual([issues.map(stateOf), finals.length], [["done"], 1]);
    for (const one of [...roles, database]) await one.stop();
  });
}
