// What the image must do: isolate, run the sandbox and the demo, serve in each role, and stop.
import assert from "node:assert/strict";
import { chownSync, mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { freePort } from "../../lab/cluster/ports.ts";
import { postgresPrograms, startPostgres } from "../../lab/postgres/server.ts";
import { name, stage, tearDown } from "../../test/cli/verbs/app.ts";
import { services } from "./compose.ts";
import { runContainer, startContainer, type Container } from "./container.ts";
import type { Image } from "./image.ts";
import { attempt, check, until } from "./programs.ts";

export async function checkFiles(image: Image): Promise<void> {
  await check("runs as user 10001, who can change only /data and temporary folders", async () => {
    const writable = "find / -xdev -writable ! -type l -prune 2>/dev/null | grep -vE '^/(dev|run)'";
    const { stdout } = await attempt(
      "buildah",
      ...image.buildahRun,
      "sh",
      "-c",
      `id -u; ${writable}`,
    );
    assert.deepEqual(stdout.trim().split("\n").toSorted(), ["/data", "/tmp", "/var/tmp", "10001"]);
  });
  await check("reaps orphaned processes", async () => {
    const init = image.Entrypoint.slice(0, image.Entrypoint.indexOf("node"));
    const script = `
      const orphan = String(child_process.execSync("sleep 0.1 >&- 2>&- & echo $!")).trim();
      setInterval(() => fs.existsSync("/proc/" + orphan) || process.exit(0), 50);
      setTimeout(() => process.exit(1), 30000);`;
    assert.equal((await runContainer(image, [...init, "node", "-e", script])).code, 0);
  });
}

export async function checkSandbox(image: Image): Promise<void> {
  const doctor = ["quorum", "doctor", "--for", "demo"];
  await check("doctor says what to set where user namespaces are blocked", async () => {
    // Linux gives no user namespace to a process in a chroot.
    const { stdout } = await attempt("buildah", ...image.buildahRun, ...doctor);
    assert.match(stdout, /Allow unprivileged user namespaces[^]*seccomp=unconfined/);
  });
  await check("doctor says what to set where /proc is masked", async () => {
    const { output } = await runContainer(image, doctor, { isMasked: true });
    assert.match(output, /masks parts of \/proc[^]*systempaths=unconfined/);
  });
  await check("the demo finishes in the sandbox, on a read-only root", async () => {
    const { code, output } = await runContainer(image, [...image.Entrypoint, "demo"]);
    assert.equal(code, 0, output);
    assert.match(output, /"run":"done".*"wrongMerged":0/);
    assert.match(output, /self-test passed/);
  });
}

export async function checkService(image: Image): Promise<void> {
  await check("serves with SQLite, passes its health check and stops on SIGTERM", async () => {
    const { forge, issue, model, env } = await stage();
    const { QUORUM_DATA: _outside, ...settings } = env;
    const options = { env: { ...settings, HOST: "127.0.0.1" } };
    const health = () => runContainer(image, image.Healthcheck.Test.slice(1), options);
    assert.equal((await health()).code, 1);
    const app = startContainer(image, [...image.Entrypoint, ...image.Cmd], options);
    await ready(app, env.PORT);
    assert.equal((await health()).code, 0);
    assert.match(app.output(), /"sandbox":true/);
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("a model is called", async () => model.calls.received > 0);
    await stop(app);
  }).finally(tearDown);
  if (postgresPrograms === null) return console.log("skipped: the roles need PostgreSQL");
  const server = await startPostgres();
  await check("web and worker start a run, with the settings of compose.yml", async () =>
    checkRoles(image, await server.create()),
  ).finally(() => tearDown().finally(() => server.remove()));
}

async function checkRoles(image: Image, url: string): Promise<void> {
  const { forge, issue, model, env } = await stage();
  const { QUORUM_DATA: _outside, PRIVATE_KEY, WEBHOOK_SECRET, ...settings } = env;
  const texts = new Map([
    ["private-key", PRIVATE_KEY],
    ["webhook-secret", WEBHOOK_SECRET],
    ["database-url", url],
    ["model-key", "a-model-key"],
  ]);
  const start = async (role: keyof typeof services, PORT: string) => {
    const { command, environment, secrets: names, security_opt: options } = services[role];
    const secrets = mkdtempSync(join(dirname(image.files), "secrets-"));
    for (const one of names)
      writeFileSync(join(secrets, one), `${texts.get(one)}\n`, { mode: 0o400 });
    for (const one of ["", ...names]) chownSync(join(secrets, one), 10001, 10001);
    const metrics = String(await freePort());
    const local = { HOST: "127.0.0.1", QUORUM_METRICS_HOST: "127.0.0.1" };
    const container = startContainer(image, [...image.Entrypoint, ...command], {
      env: { ...settings, ...environment, ...local, PORT, QUORUM_METRICS_PORT: metrics },
      secrets,
      isMasked: !options.includes("systempaths=unconfined"),
    });
    await ready(container, PORT);
    assert.match(await (await fetch(`http://127.0.0.1:${metrics}/metrics`)).text(), /^quorum_/m);
    return container;
  };
  const web = await start("web", env.PORT);
  const worker = await start("worker", String(await freePort()));
  assert.doesNotMatch(web.output() + worker.output(), /no sandbox/);
  await forge.admin.labelIssue(name, "octo", issue, "quorum");
  await until("a model is called", async () => model.calls.received > 0);
  await Promise.all([stop(web), stop(worker)]);
}

async function ready(container: Container, port: string): Promise<void> {
  const answers = (path: string) =>
    fetch(`http://127.0.0.1:${port}${path}`).then(
      ({ ok }) => ok,
      () => false,
    );
  await until("the container is ready", async () => {
    assert.ok(!container.hasEnded(), container.output());
    return container.output().includes("Quorum listens") && answers("/readyz");
  });
  assert.ok(await answers("/healthz"));
}

async function stop(container: Container): Promise<void> {
  container.signal("SIGTERM");
  assert.equal(await container.code, 0, container.output());
  assert.match(container.output(), /"msg":"stopped"/);
}
