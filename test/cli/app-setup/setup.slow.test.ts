// The setup pages against the forge: who may see them, what they refuse, and what they save.
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { get } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startForge, type FaultPlan } from "../../../lab/forge/forge.ts";
import { openAppPages } from "../../../lab/forge/site/apps.ts";
import { readSaved, savedPath } from "../../../src/cli/app-setup/credentials-file.ts";
import { openSetup } from "../../../src/cli/app-setup/flow.ts";
import { makeContract } from "../../contract/openapi/watched.ts";
import { fieldsOf, submit, visit } from "./browser.ts";
import { openChannel } from "./channel.ts";

async function stage(faults: FaultPlan = {}, mistakes: readonly string[] = []) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-setup-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const forge = await startForge({ dir: join(dir, "forge"), faults });
  onTestFinished(() => forge.close());
  openAppPages(forge);
  await forge.admin.createUser("octo");
  const data = join(dir, "data");
  mkdirSync(data);
  const [links, starts] = [new Array<string>(), new Array<string>()];
  const server = await openSetup({
    env: {},
    apiUrl: forge.url,
    data,
    offer: (link) => links.push(link),
    start: async (url) => (starts.push(url), mistakes),
    ended: () => {},
  });
  onTestFinished(() => server.close());
  const channel = await openChannel();
  const typed = { route: "channel", channel: channel.url, OPENAI_API_KEY: "model-key" };
  const form = () => visit(links.at(-1) ?? "");
  /** @returns the address to which GitHub sends the browser back. */
  const confirmed = async (): Promise<string> => {
    const confirmation = await submit(await submit(await form(), typed));
    const action = /action="([^"]+)"/.exec(confirmation.html)?.[1] ?? "";
    const body = new URLSearchParams(fieldsOf(confirmation));
    const back = await fetch(forge.url + action, { method: "POST", body, redirect: "manual" });
    return back.headers.get("location") ?? "";
  };
  return { forge, data, links, starts, server, typed, form, confirmed };
}

it("opens by its link once, and for no other host name or site", async () => {
  const { links, server, form } = await stage();
  const [link = ""] = links;
  const [foreign] = await once(get(link, { headers: { host: "evil.test:80" } }), "response");
  expect(foreign).toMatchObject({ statusCode: 403 });
  expect((await visit(server.url)).status).toBe(403);
  const page = await form();
  expect(page.status).toBe(200);
  expect((await submit(page, {}, { headers: { origin: "https://evil.test" } })).status).toBe(403);
  expect([(await visit(link)).status, (await visit(link)).status]).toEqual([410, 410]);
  expect(links).toHaveLength(2);
  expect((await form()).url).toBe(page.url);
});

it("names each wrong field, and shows what was typed as text, except the key", async () => {
  const { form } = await stage();
  const typed = { name: '"><script>', organization: "a/b", route: "address", address: "http://a" };
  const page = await submit(await form(), { ...typed, OPENAI_API_KEY: "with space" });
  expect(page.status).toBe(422);
  expect(page.html.match(/role="alert"/g)).toHaveLength(3);
  expect(page.html).not.toContain("<script>");
  expect(fieldsOf(page)).toMatchObject({ ...typed, OPENAI_API_KEY: "" });
  expect((await submit(page)).html).toContain("This is missing.");
});

it.each(["q.test", "https://q.test/", "https://q.test/api/github/webhooks"])(
  "has webhooks sent to the public address %s",
  async (address) => {
    const { form, typed } = await stage();
    const summary = await submit(await form(), { ...typed, route: "address", address });
    expect(JSON.parse(fieldsOf(summary)["manifest"] ?? "")).toMatchObject({
      hook_attributes: { url: "https://q.test/api/github/webhooks" },
      callback_urls: ["https://q.test/dashboard/callback"],
      public: false,
    });
  },
);

it("saves the client for the dashboard, which stays off without a public address", async () => {
  const { data, typed, confirmed } = await stage();
  await visit(await confirmed());
  const read = readSaved(data);
  const app = read.ok ? read.value?.app : undefined;
  expect([app?.GITHUB_CLIENT_ID, app?.GITHUB_CLIENT_SECRET]).not.toContain(undefined);
  expect([typed.route, app?.QUORUM_DASHBOARD_URL]).toEqual(["channel", undefined]);
});

it("saves the dashboard's address where there is a public one", async () => {
  const { data, typed, confirmed } = await stage();
  // The forge sends its ping there.
  const address = new URL(typed.channel).host;
  Object.assign(typed, { route: "address", address });
  await visit(await confirmed());
  const app = { QUORUM_DASHBOARD_URL: `https://${address}/dashboard` };
  expect(readSaved(data)).toMatchObject({ value: { app } });
});

it("converts a code only with its state, and once however often the page is loaded", async () => {
  const { forge, data, starts, confirmed } = await stage();
  const back = await confirmed();
  for (const state of ["state=other", ""]) {
    expect((await visit(back.replace(/state=\w+/, state))).status).toBe(403);
  }
  expect(forge.admin.requests()).toEqual([]);
  const pages = await Promise.all([visit(back), visit(back)]);
  expect(pages.map(({ url }) => url)).toEqual([starts[0], starts[0]]);
  expect([starts.length, forge.admin.requests().length]).toEqual([1, 1]);
  expect(readSaved(data)).toMatchObject({ value: { model: { OPENAI_API_KEY: "model-key" } } });
  expect(readdirSync(data)).toEqual([".gitignore", "credentials.json"]);
});

it("loses no key when GitHub and then the disk fail: a reload continues", async () => {
  const { data, starts, confirmed } = await stage({
    api: ({ nth }) => (nth === 1 ? { kind: "error", status: 502, when: "before" } : null),
  });
  const back = await confirmed();
  expect((await visit(back)).html).toContain("GitHub answered 502");
  rmSync(data, { recursive: true });
  expect((await visit(back)).html).toContain("could not be saved");
  expect(starts).toEqual([]);
  mkdirSync(data);
  expect((await visit(back)).url).toContain("/installations/new");
  expect(existsSync(savedPath(data))).toBe(true);
});

it("says why the service did not start, and keeps the app", async () => {
  const { data, confirmed } = await stage({}, ["PORT 3000 is taken"]);
  expect((await visit(await confirmed())).html).toContain("PORT 3000 is taken");
  expect(existsSync(savedPath(data))).toBe(true);
});

it("is tested on a forge that converts a code as GitHub describes, and only once", async () => {
  const { forge, confirmed } = await stage();
  const back = await confirmed();
  const url = `${forge.url}/app-manifests/${new URL(back).searchParams.get("code")}/conversions`;
  const contract = makeContract();
  expect((await contract.fetch(url, { method: "POST" })).status).toBe(201);
  expect(contract.problems(forge)).toEqual([]);
  expect((await visit(back)).html).toContain("expired or was used already");
});
