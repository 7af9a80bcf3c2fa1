// Who can install the app, whom it serves, and what the operator is told about both.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { AppDraft } from "../../../lab/forge/accounts.ts";
import { startForge } from "../../../lab/forge/forge.ts";
import { machineClock } from "../../../src/adapters/clock.ts";
import { readRegistration } from "../../../src/adapters/github/api/registration-check.ts";
import { events, permissions } from "../../../src/adapters/github/app-manifest.ts";
import { openGithubEdge } from "../../../src/adapters/github/edge.ts";
import { readGithubSettings } from "../../../src/adapters/github/settings.ts";
import { webhookPath, type HttpHandler } from "../../../src/adapters/github/webhook-endpoint.ts";
import { openInbox } from "../../../src/adapters/sqlite/inbox.ts";
import { runId } from "../../../src/core/run/names.ts";
import { openServer } from "../../../src/service/http-server.ts";
import { keys } from "../../keys.ts";
import { until } from "../../until.ts";
import { value } from "./stage.ts";
import { fakeRuns, silence } from "./world.ts";

const secret = "7c1e9a40d2b86f35";

/** The user octo owns the app; octo and the organization Acme each have a repository. */
async function registered(draft: Partial<AppDraft> = {}, QUORUM_ACCOUNTS?: string) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-accounts-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  let handler: HttpHandler = (_, response) => void response.end();
  const server = await openServer((...both) => handler(...both), "127.0.0.1", 0);
  onTestFinished(() => server.close());
  const forge = await startForge({ dir });
  onTestFinished(() => forge.close());
  const { admin } = forge;
  await admin.createUser("octo");
  await admin.createUser("Acme", "Organization");
  await admin.createRepository({ owner: "octo", name: "a", defaultBranch: "main" });
  const id = await admin.createRepository({ owner: "Acme", name: "a", defaultBranch: "main" });
  const hook = { webhookUrl: server.url + webhookPath, webhookSecret: secret };
  const app = await admin.createApp({
    slug: "quorum",
    permissions,
    events,
    keys,
    ...hook,
    ...draft,
  });
  const env = { APP_ID: String(app.appId), PRIVATE_KEY: app.privateKeyPem, WEBHOOK_SECRET: secret };
  const more = { GITHUB_API_URL: forge.url, QUORUM_WRITE_SPACING_MS: "0", QUORUM_ACCOUNTS };
  const settings = value(readGithubSettings({ ...env, ...more }, () => ""));
  return {
    admin,
    id,
    read: async () => value(await readRegistration(settings, machineClock)),
    serve() {
      const [runs, inbox] = [fakeRuns(), openInbox(":memory:")];
      const warned: unknown[] = [];
      const log = { ...silence, warn: (fields: unknown) => void warned.push(fields) };
      const edge = openGithubEdge(settings, runs, inbox, machineClock, log);
      handler = edge.handler;
      onTestFinished(() => edge.drain());
      const idle = () => until("the inbox is empty", () => inbox.figures().waiting === 0);
      return { edge, runs, warned, settled: () => admin.settled().then(idle) };
    },
  };
}

describe("the registration", () => {
  it("of a private app says why an organization cannot install it", async () => {
    const { admin, read } = await registered();
    await expect(admin.install("quorum", ["Acme/a"])).rejects.toThrow("private");
    expect(await read()).toMatchObject({
      owner: "octo",
      installedOn: [],
      warnings: [expect.stringMatching(/not installed anywhere.+only be installed on octo/)],
    });
  });

  it("under the organization has no warning", async () => {
    const { admin, read } = await registered({ owner: "Acme" });
    await admin.install("quorum", ["Acme/a"]);
    expect(await read()).toMatchObject({ owner: "Acme", installedOn: ["Acme"], warnings: [] });
  });

  it.each([
    [undefined, [/^without QUORUM_ACCOUNTS only octo is served.+ignored: Acme$/]],
    ["*", []],
    ["acme", []],
    ["amce", [/are ignored: Acme$/, /have not installed the app: amce\./]],
  ])("of a public app with QUORUM_ACCOUNTS=%s", async (accounts, warnings) => {
    const { admin, read } = await registered({ public: true }, accounts);
    await admin.install("quorum", ["Acme/a"]);
    expect((await read()).warnings).toEqual(warnings.map((one) => expect.stringMatching(one)));
  });

  it("names what the app lacks apart from what an installation has not accepted", async () => {
    const less = { ...permissions, issues: "read" };
    const fewer = events.filter((one) => one !== "status");
    const { admin, read } = await registered({ permissions: less, events: fewer });
    const installation = await admin.install("quorum", ["octo/a"]);
    await admin.setPermissions(installation, { ...less, checks: "read" });
    await admin.suspend(installation);
    expect((await read()).warnings.map((one) => one.split(/: (?!write)/)[0])).toEqual([
      "the app lacks the permission `issues: write`, the event `status` of app.yml",
      "the installation on octo is suspended",
      "the installation on octo lacks the permission `checks: write`",
    ]);
  });
});

describe("a public app", () => {
  it.each([
    [undefined, ["octo"]],
    ["*", ["Acme", "octo"]],
    ["OCTO, acme", ["Acme", "octo"]],
    ["octo", ["octo"]],
  ])("with QUORUM_ACCOUNTS=%s starts runs for %j", async (accounts, served) => {
    const { admin, serve } = await registered({ public: true }, accounts);
    const { edge, runs, warned, settled } = serve();
    for (const owner of ["octo", "Acme"]) {
      await admin.pushDirectory(`${owner}/a`, { "a.js": "1\n" }, "One");
      await admin.install("quorum", [`${owner}/a`]);
      const issue = await admin.createIssue(`${owner}/a`, owner, { title: "B", body: "Add b" });
      await admin.labelIssue(`${owner}/a`, owner, issue, "quorum");
    }
    await settled();
    await edge.sweep();
    await settled();
    expect(runs.started.map((one) => one.repository?.owner ?? "").toSorted()).toEqual(served);
    if (served.includes("Acme")) return;
    expect(warned).toContainEqual(expect.objectContaining({ event: "issues", account: "Acme" }));
    const asked = admin.requests().filter((one) => one.path.includes("Acme"));
    expect(asked.filter((one) => !one.path.includes("/issues/1/comments"))).toEqual([]);
  });

  it("tells another account once why its labels and commands do nothing", async () => {
    const { admin, serve } = await registered({ public: true });
    const { runs, settled } = serve();
    await admin.install("quorum", ["Acme/a"]);
    const said = ["Any news?", "/quorum run", "/quorum run"];
    for (const _ of said) await admin.createIssue("Acme/a", "Acme", { title: "B", body: "b" });
    for (const [i, body] of said.entries()) await admin.comment("Acme/a", "Acme", i + 1, body);
    await admin.labelIssue("Acme/a", "Acme", 3, "quorum");
    await settled();
    const why = expect.stringMatching(/Acme may not use this app.+QUORUM_ACCOUNTS/);
    const comments = await Promise.all([1, 2, 3].map((issue) => admin.comments("Acme/a", issue)));
    expect(comments.map((all) => all.slice(1))).toEqual([[], [why], [why]]);
    expect(runs.started).toEqual([]);
  });

  it.each([undefined, "octo"])("with QUORUM_ACCOUNTS=%s blocks another's run", async (accounts) => {
    const { admin, id, serve } = await registered({ public: true }, accounts);
    const installation = await admin.install("quorum", ["Acme/a"]);
    const { edge, runs } = serve();
    const repository = { installation, id, owner: "Acme", name: "a" };
    const run = { id: runId(repository, 1, "label"), repository, issue: 1, base: "main" };
    runs.live = () => [{ ...run, branchStart: "quorum/", isWorking: true, isStalled: false }];
    await edge.sweep();
    expect(runs.told[0]?.event).toMatchObject({
      lasting: true,
      because: expect.stringContaining("The account Acme may not use this app"),
    });
  });
});
