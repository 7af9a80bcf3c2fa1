// `npm start` as a process, and a local forge on which it is installed.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "../../../lab/cluster/ports.ts";
import { startForge } from "../../../lab/forge/forge.ts";
import { events, permissions } from "../../../src/adapters/github/app-manifest.ts";
import { webhookPath } from "../../../src/adapters/github/webhook-endpoint.ts";
import { holdingServer } from "../../adapters/models/holding.ts";
import { open } from "../quorum.ts";

const cleanups: (() => Promise<unknown> | void)[] = [];
export async function tearDown(): Promise<void> {
  for (const clean of cleanups.splice(0).toReversed()) await clean();
}

const secret = "7c1e9a40d2b86f350123";
export const name = "octo/hello";
export const workflow = "on: pull_request\njobs:\n  test:\n    steps:\n      - run: npm test\n";

export async function listening(handler: Parameters<typeof createServer>[1]) {
  const server = createServer(handler).listen(0, "127.0.0.1");
  cleanups.push(() => {
    server.close();
    server.closeAllConnections();
  });
  await once(server, "listening");
  const address = server.address();
  return { server, port: typeof address === "object" && address ? address.port : 0 };
}

/** A forge with an issue, an app installed, and a port that nobody listens on yet. */
export async function stage(more: Readonly<Record<string, string>> = {}) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-start-"));
  cleanups.push(() => rmSync(dir, { recursive: true, force: true }));
  const port = await freePort();
  const forge = await startForge({ dir: join(dir, "forge") });
  cleanups.push(() => forge.close());
  const { admin } = forge;
  await admin.createUser("octo");
  const id = await admin.createRepository({ owner: "octo", name: "hello", defaultBranch: "main" });
  const files = { "src/a.js": "export const a = 1;\n", ".github/workflows/test.yml": workflow };
  await admin.pushDirectory(name, { ...files, ...more }, "One");
  const webhookUrl = `http://127.0.0.1:${port}${webhookPath}`;
  const hook = { webhookUrl, webhookSecret: secret };
  const app = await admin.createApp({ slug: "quorum", public: true, permissions, events, ...hook });
  const installation = await admin.install("quorum", [name]);
  const issue = await admin.createIssue(name, "octo", { title: "Add b", body: "Export b = 2." });
  const model = await holdingServer("I would rather not.");
  cleanups.push(model.close);
  const env = {
    APP_ID: String(app.appId),
    PRIVATE_KEY: app.privateKeyPem,
    WEBHOOK_SECRET: secret,
    GITHUB_API_URL: forge.url,
    QUORUM_WRITE_SPACING_MS: "0",
    OPENAI_BASE_URL: model.url,
    QUORUM_MODEL_CONCURRENCY: "1",
    PORT: String(port),
    QUORUM_DATA: join(dir, "data"),
    QUORUM_PUSH_UNVERIFIED: "1",
  };
  return { forge, id, installation, issue, model, env, url: `http://127.0.0.1:${port}`, dir };
}

/** Starts the app. `listens` resolves when it says so, or rejects with what it said instead. */
export function started(
  env: Readonly<Record<string, string>>,
  { args = [], cwd }: { readonly args?: readonly string[]; readonly cwd?: string } = {},
) {
  const child = open(["start", ...args], env, cwd);
  cleanups.push(() => void child.kill("SIGKILL"));
  let said = "";
  const listens = Promise.withResolvers<void>();
  const hear = (text: Buffer): void => {
    said += text.toString();
    if (said.includes("Quorum listens")) listens.resolve();
  };
  child.stdout.on("data", hear);
  child.stderr.on("data", hear);
  const ended = once(child, "close").then(([code]): unknown => code);
  void ended.then(() => listens.reject(new Error(said)));
  // Not every test waits for it, and an unhandled rejection would fail some other test file.
  listens.promise.catch(() => {});
  const stop = (): Promise<unknown> => (child.kill("SIGTERM"), ended);
  return { child, ended, listens: listens.promise, said: () => said, stop };
}

export const statusOf = async (url: string): Promise<number> => (await fetch(url)).status;
