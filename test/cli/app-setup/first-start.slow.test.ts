// `quorum start` as a process, from no settings to a run on the forge; and with Probot's settings.
import { mkdirSync, statSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { createServer } from "node:tls";
import { afterEach, expect, it } from "vitest";
import { openAppPages } from "../../../lab/forge/site/apps.ts";
import { newAuthority } from "../../../src/adapters/sandbox/install/registry-proxy.ts";
import { readSaved, savedPath } from "../../../src/cli/app-setup/credentials-file.ts";
import { until } from "../../until.ts";
import { quorum } from "../quorum.ts";
import { listening, name, stage, started, statusOf, tearDown, workflow } from "../verbs/app.ts";
import { submit, visit } from "./browser.ts";
import { openChannel } from "./channel.ts";

afterEach(tearDown);

const busyMs = 240_000;

it(
  "creates the app in the browser, serves through a channel, and starts again from its file",
  async () => {
    const { forge, model, env, url } = await stage();
    const { admin } = forge;
    openAppPages(forge);
    await admin.createUser("acme", "Organization");
    await admin.createRepository({ owner: "acme", name: "shop", defaultBranch: "main" });
    await admin.setPermission("acme/shop", "octo", "admin");
    const files = { "a.js": "export const a = 1;\n", ".github/workflows/test.yml": workflow };
    await admin.pushDirectory("acme/shop", files, "One");
    const channel = await openChannel();
    const unset = { APP_ID: "", PRIVATE_KEY: "", WEBHOOK_SECRET: "", OPENAI_BASE_URL: "" };
    const first = started({ ...env, ...unset, LOG_LEVEL: "trace" }, { args: ["--setup"] });
    await until("the link", () => first.said().includes("THIS-MACHINE"));

    const form = await visit(/http:\S+/.exec(first.said())?.[0] ?? "");
    const app = { organization: "acme", name: "Acme Bot", route: "channel", channel: channel.url };
    const server = { OPENAI_BASE_URL: model.url, OPENAI_API_KEY: "k-40d2b86f357c1e9a" };
    const installing = await submit(await submit(await submit(form, { ...app, ...server })));
    expect(installing.url).toBe(`${forge.url}/apps/acme-bot/installations/new`);
    expect(await statusOf(`${url}/readyz`)).toBe(200);
    await expect.poll(() => statusOf(form.url).catch(() => "closed")).toBe("closed");
    await submit(installing, { repositories: "acme/shop" });
    await until("the welcome issue", () => first.said().includes('result="welcomed"'));
    const issue = await admin.createIssue("acme/shop", "octo", { title: "Add b", body: "b = 2." });
    await admin.labelIssue("acme/shop", "octo", issue, "quorum");
    await until("a model call", () => model.calls.received > 0);
    expect(await first.stop()).toBe(0);
    expect(first.said()).not.toContain('{"');

    // The channel tells GitHub that it took this, although nobody listens.
    const comment = await admin.comment("acme/shop", "octo", issue, "/quorum help");
    await admin.settled();
    const second = started({ ...env, ...unset });
    await second.listens;
    await until("the missed command is answered", async () =>
      (await admin.comments("acme/shop", issue)).some((one) => one.includes(`answer ${comment}`)),
    );

    expect(statSync(savedPath(env.QUORUM_DATA)).mode & 0o777).toBe(0o600);
    const saved = readSaved(env.QUORUM_DATA);
    const { PRIVATE_KEY = "", WEBHOOK_SECRET = "" } = (saved.ok && saved.value?.app) || {};
    const secrets = [PRIVATE_KEY.split("\n")[3], WEBHOOK_SECRET, server.OPENAI_API_KEY];
    for (const secret of [...secrets, channel.url]) {
      expect(first.said() + second.said()).not.toContain(secret);
    }
  },
  busyMs,
);

it("refuses outside a terminal, half-configured, and where it could not start later", async () => {
  const { env } = await stage();
  const { GITHUB_API_URL, QUORUM_DATA } = env;
  const own = { GITHUB_API_URL, QUORUM_DATA };
  const [silent, half, wrong] = await Promise.all([
    quorum(["start"], own),
    quorum(["start", "--setup"], { ...own, APP_ID: "12" }),
    quorum(["start", "--setup"], { ...own, QUORUM_DAY_USD: "lots" }),
  ]);
  for (const ended of [silent, half, wrong]) expect(ended).toMatchObject({ code: 1, out: "" });
  expect(silent.err).toMatch(/- APP_ID is missing[^]*start --setup/);
  expect(half.err).toContain("- WEBHOOK_SECRET is missing");
  expect(wrong.err).toMatch(/^Quorum was not started:\n- QUORUM_DAY_USD is not a number.*\n$/);
});

/** A proxy behind which every host is the forge, with a certificate that the file vouches for. */
async function proxyTo(forge: string, authorityPath: string) {
  const authority = await newAuthority();
  writeFileSync(authorityPath, authority.certificate);
  const behind = createServer(
    { SNICallback: (host, done) => void authority.issue(host).then((one) => done(null, one)) },
    (socket) =>
      pipeline(socket, connect(Number(new URL(forge).port), "127.0.0.1"), socket, () => {}),
  );
  const hosts = new Set<string | undefined>();
  const { server, port } = await listening(() => undefined);
  server.on("connect", (request, socket) => {
    hosts.add(request.url);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    behind.emit("connection", socket);
  });
  return { url: `http://127.0.0.1:${port}`, hosts };
}

it(
  "works on an Enterprise Server through a proxy, with a Probot user's .env and key file",
  async () => {
    const { forge, issue, model, env, url, dir } = await stage();
    const { PRIVATE_KEY: _, GITHUB_API_URL, ...others } = env;
    const [cwd, NODE_EXTRA_CA_CERTS] = [join(dir, "home"), join(dir, "ca.crt")];
    const proxy = await proxyTo(GITHUB_API_URL, NODE_EXTRA_CA_CERTS);
    const habits = { GHE_HOST: "git.test", WEBHOOK_PATH: "/", LOG_FORMAT: "pretty" };
    const all = { ...others, ...habits, HTTPS_PROXY: proxy.url };
    const lines = Object.entries(all).map((one) => one.join("="));
    const hook = { webhookUrl: `${url}/`, webhookSecret: env.WEBHOOK_SECRET };
    mkdirSync(cwd);
    writeFileSync(join(cwd, ".env"), lines.join("\r\n"));
    writeFileSync(join(cwd, "a.pem"), (await forge.admin.renewApp("quorum", hook)).privateKeyPem);
    const app = started({ NODE_EXTRA_CA_CERTS, no_proxy: "" }, { cwd });
    await app.listens;
    expect([await statusOf(`${url}/healthz`), await statusOf(`${url}/readyz`)]).toEqual([200, 200]);
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await until("a model call", () => model.calls.received > 0);
    expect(forge.admin.deliveries().find((one) => one.action === "labeled")?.statusCode).toBe(202);
    const write = /^\S+ INFO {2}GitHub write method="POST" path="\/api\/v3\/repos/m;
    await until("a write in the log", () => write.test(app.said()));
    expect([...proxy.hosts]).toEqual(["git.test:443"]);
  },
  busyMs,
);
