// The operator's drills on a running App: pausing, revoking, deleting data, rotating, a flood.
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { newKeys } from "../../../lab/forge/accounts.ts";
import type { Forge } from "../../../lab/forge/forge.ts";
import { webhookPath } from "../../../src/adapters/github/webhook-endpoint.ts";
import { untilTomorrowMs } from "../../../src/engine/stores.ts";
import { completion, saying } from "../../adapters/models/questions.ts";
import { leaked, random, statelessToken } from "../../secrets.ts";
import { until } from "../../until.ts";
import { inProcess } from "../in-process.ts";
import {
  listening,
  name,
  stage as bareStage,
  started,
  statusOf,
  tearDown,
  workflow,
} from "./app.ts";

afterAll(tearDown);

/** With a recipe of its own, a repository's first question to the model is about the issue. */
const settings = { ".github/quorum.yml": "recipe: {}\n" };
const stage = (files: Readonly<Record<string, string>> = {}) =>
  bareStage({ ...settings, ...files });

type Reply = (request: IncomingMessage) => readonly [status: number, body: unknown];

/** A model server that keeps its prompts. Without `reply`, it never answers. */
async function modelServer(reply?: Reply) {
  const prompts: string[] = [];
  const { port } = await listening(async (request, response) => {
    prompts.push(await text(request).catch(() => ""));
    if (!reply) return;
    const [status, body] = reply(request);
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
  });
  const env = {
    OPENAI_BASE_URL: `http://127.0.0.1:${port}/v1`,
    QUORUM_MODEL_CONCURRENCY: "8",
    QUORUM_ACCOUNTS: "octo,ann",
  };
  const asked = (words: string) => until(words, () => prompts.some((one) => one.includes(words)));
  return { prompts, env, asked };
}

/** A repository of another owner, and so in another installation. @returns its issue. */
async function neighbour({ admin }: Forge): Promise<number> {
  await admin.createUser("ann");
  await admin.createRepository({ owner: "ann", name: "other", defaultBranch: "main" });
  const files = { "src/a.js": "export const ofAnn = 1;\n", ".github/workflows/t.yml": workflow };
  await admin.pushDirectory("ann/other", { ...settings, ...files }, "One");
  await admin.install("quorum", ["ann/other"]);
  return await admin.createIssue("ann/other", "ann", { title: "Add c", body: "Export c = 3." });
}

async function running(env: Readonly<Record<string, string>>) {
  const app = started(env);
  await app.listens;
  return app;
}

const stored = (folder: string): string =>
  readdirSync(folder)
    .filter((file) => file.includes(".db"))
    .map((file) => readFileSync(join(folder, file), "latin1"))
    .join();

/** Two installations with a run each: the app works, pauses the first, and then pauses all. */
async function drill() {
  const { forge, ...scene } = await stage({ "src/a.js": "export const ofOcto = 1;\n" });
  const [{ admin }, { issue, id, installation, url }] = [forge, scene];
  const [other, model] = [await neighbour(forge), await modelServer()];
  const env = { ...scene.env, ...model.env };
  const forget = (QUORUM_DATA: string) =>
    inProcess(["forget", "--repository", String(id)], { QUORUM_DATA });

  /** @returns what GitHub and the model were asked from the app's start to its end. */
  async function shift<T>(paused: string, work: (said: () => string) => Promise<T>) {
    const from = admin.requests().length;
    const app = await running({ ...env, QUORUM_PAUSED: paused });
    const result = await work(app.said);
    await app.stop();
    const requests = admin.requests().map(({ path, status }) => `${path} ${status}`);
    return { result, requests: requests.slice(from), prompts: model.prompts.splice(0) };
  }

  const working = await shift("", async () => {
    await admin.labelIssue(name, "octo", issue, "quorum");
    await admin.labelIssue("ann/other", "ann", other, "quorum");
    await Promise.all([model.asked("ofOcto"), model.asked("ofAnn")]);
    return await forget(env.QUORUM_DATA);
  });
  const one = await shift(String(installation), async () => {
    const asked = await admin.comment(name, "octo", issue, "/quorum help");
    const more = await admin.createIssue("ann/other", "ann", { title: "D", body: "Export d = 4." });
    await admin.labelIssue("ann/other", "ann", more, "quorum");
    await model.asked("Export d");
    return asked;
  });
  const all = await shift("all", async (said) => {
    const asked = await admin.comment("ann/other", "ann", other, "/quorum help");
    await admin.comment(name, "octo", issue, "/quorum why Export b");
    await until("both are stored", () => said().split('"event":"issue_comment"').length > 2);
    return { asked, ready: await statusOf(`${url}/readyz`) };
  });
  const copy = join(scene.dir, "copy");
  cpSync(env.QUORUM_DATA, copy, { recursive: true });
  return { ...scene, admin, other, model, env, forget, working, one, all, copy };
}

describe("an app with two installations", () => {
  let drilled: Awaited<ReturnType<typeof drill>>;
  beforeAll(async () => void (drilled = await drill()));

  it("pauses one installation or all, and loses none of their webhooks", async () => {
    const { one, all, installation, admin, issue, other, env, model } = drilled;
    expect(one.requests.join()).not.toMatch(new RegExp(`octo|installations/${installation}/`));
    expect(one.prompts.join()).not.toContain("Export b");
    expect(all).toMatchObject({ result: { ready: 200 }, requests: [], prompts: [] });

    const app = await running(env);
    await Promise.all([model.asked("Export b"), model.asked("Export c")]);
    await until("both answers", async () => {
      const said = [await admin.comments(name, issue), await admin.comments("ann/other", other)];
      return [one.result, all.result.asked].every((id) =>
        said.join().includes(`quorum:answer ${id} `),
      );
    });
    await app.stop();
  });

  it("keeps two repositories apart, revokes its tokens, and forgets one repository", async () => {
    const { working, forget, copy, env, model } = drilled;
    const mixed = (one: string) => /ofOcto|Export b/.test(one) && /ofAnn|Export c/.test(one);
    expect(working.prompts.filter(mixed)).toEqual([]);

    const count = (route: RegExp) => working.requests.filter((one) => route.test(one)).length;
    expect(count(/access_tokens 201/)).toBeGreaterThan(1);
    expect(count(/^\/installation\/token 204/)).toBe(count(/access_tokens 201/));

    expect(working.result.err).toContain("Another process has the journal");
    expect(stored(copy)).toContain("why Export b");
    expect((await forget(copy)).out).toMatch(
      /^Deleted 1 run and \d+ stored webhooks? of repository/,
    );
    expect(stored(copy)).not.toMatch(/Export b|octo/);

    model.prompts.length = 0;
    const app = await running({ ...env, QUORUM_DATA: copy });
    await model.asked("Export c");
    await app.stop();
    expect(model.prompts.join()).not.toContain("Export b");
  });
});

// This test waits ten seconds for a status comment, while the next two work.
it.concurrent(
  "shows no secret that an issue holds or a server echoes, at any log level",
  async () => {
    const { forge, ...scene } = await stage({
      "src/a.js": `export const a = "${statelessToken}";`,
    });
    const key = random("model key", 40);
    const model = await modelServer(({ headers }) => {
      const message = `Refused ${btoa(headers.authorization ?? "")} (${key}, ${statelessToken})`;
      return [401, { error: { message } }];
    });
    const env = { ...scene.env, ...model.env, OPENAI_API_KEY: key, LOG_LEVEL: "trace" };
    const app = await running(env);
    const body = `Export b from src/a.js. It fails with ${env.WEBHOOK_SECRET} and\n${env.PRIVATE_KEY}`;
    const issue = await forge.admin.createIssue(name, "octo", { title: statelessToken, body });
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    const comments = async () => (await forge.admin.comments(name, issue)).join();
    await until("the run is blocked", async () => (await comments()).includes("Refused"));
    await app.stop();
    const shown = [app.said(), await comments(), ...model.prompts].join();
    expect(model.prompts.join()).toMatch(/export const a = \\"ghs_123456_/);
    const keyLine = env.PRIVATE_KEY.split("\n")[5] ?? "";
    const all = [key, btoa(`Bearer ${key}`).slice(10), statelessToken.slice(11), keyLine];
    expect([...all, env.WEBHOOK_SECRET].flatMap((one) => leaked(shown, one))).toEqual([]);
    expect(leaked(stored(env.QUORUM_DATA), key)).toEqual([]);
  },
);

it.concurrent("rotates its private key and webhook secret without a failed delivery", async () => {
  const { forge, issue, dir, url, ...scene } = await stage();
  const { admin } = forge;
  const [keys, model, previous] = [newKeys(), await modelServer(), join(dir, "previous.pem")];
  const hook = { webhookUrl: url + webhookPath, webhookSecret: random("webhook", 32), keys };
  writeFileSync(previous, scene.env.PRIVATE_KEY, { mode: 0o644 });
  const app = await running({
    ...scene.env,
    ...model.env,
    PRIVATE_KEY: keys.privateKey,
    PRIVATE_KEY_PREVIOUS_PATH: previous,
    WEBHOOK_SECRET: hook.webhookSecret,
    WEBHOOK_SECRET_PREVIOUS: scene.env.WEBHOOK_SECRET,
  });
  const from = admin.deliveries().length;
  await admin.labelIssue(name, "octo", issue, "quorum");
  await model.asked("Export b");
  expect(app.said()).toContain("accepted the previous one");
  expect(app.said()).toContain("every user can read the private key");

  await admin.renewApp("quorum", hook);
  await admin.labelIssue("ann/other", "ann", await neighbour(forge), "quorum");
  await model.asked("Export c");
  const since = admin.deliveries().slice(0, -from);
  expect(since.length).toBeGreaterThan(1);
  expect(since.filter((one) => one.status !== "" && one.statusCode !== 202)).toEqual([]);
});

it.concurrent("spends no more than the day's budget on a flood of labels", async () => {
  // The App has the machine's clock, and would get a second budget at midnight.
  await until("the day has time left", () => untilTomorrowMs(Date.now()) > 90_000);
  const { forge, ...scene } = await stage();
  const usage = { prompt_tokens: 2000, completion_tokens: 4000 };
  const model = await modelServer(() => [200, completion(saying("No."), { usage })]);
  const app = await running({ ...scene.env, ...model.env, QUORUM_DAY_TOKENS: "60000" });
  // The budget covers ten calls.
  const issues = 12;
  for (let n = 0; n < issues; n += 1) {
    const issue = await forge.admin.createIssue(name, "octo", { title: "Add b", body: "Add b." });
    await forge.admin.labelIssue(name, "octo", issue, "quorum:auto");
  }
  await until("every run waits for the next day", () => {
    const refused = app.said().match(/"run":"[^"]+"(?=.*QUORUM_DAY_TOKENS)/g);
    return new Set(refused).size === issues;
  });
  expect(model.prompts.length).toBeGreaterThan(0);
  expect(model.prompts.length * 6000).toBeLessThanOrEqual(60_000);
});
