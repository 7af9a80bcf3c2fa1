// The dashboard in Chromium: of the App's process, of a journal file, and of runs that change.
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrowserContextOptions } from "playwright-core";
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { handlerOf } from "../../../src/adapters/dashboard/http.ts";
import { loopbackSite } from "../../../src/adapters/dashboard/operator-port.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { openServer } from "../../../src/service/http-server.ts";
import { open } from "../../cli/quorum.ts";
import { name, stage as service, started, statusOf, tearDown } from "../../cli/verbs/app.ts";
import { storedEventsOf } from "../../golden/golden.ts";
import { withoutSandbox } from "../../service/quick.ts";
import { until } from "../../until.ts";
import { hasChromium, measure, needsChromium, useChromium } from "./chromium.ts";
import { add, invite, stage } from "./stage.ts";

afterEach(tearDown);
const newPage = useChromium();
const token = "9d1e9a40d2b86f3501237c1e9a40d2b8";

async function operator(options: BrowserContextOptions = {}) {
  const backlog = [{ repository: 1, waiting: 2, dead: 1, since: 0, because: hostile }];
  const workers = [{ id: "w1", role: "worker", host: "box", shards: 60, isAlive: false }];
  const health = { backlog, deliveredAt: 0, limits: [], workers, orphans: 4 };
  const scene = stage({ health, isLive: true });
  const site = loopbackSite(token, scene.pages, scene.now);
  const server = await openServer(handlerOf(site), "127.0.0.1", 0);
  onTestFinished(() => server.close());
  const page = await newPage(options);
  await page.goto(server.url);
  await page.getByLabel("Operator token").fill(token);
  await page.keyboard.press("Enter");
  await page.locator("#tabs").waitFor();
  const base = page.url();
  const go = (path: string) => (scene.pass(), page.goto(base + path));
  return { ...scene, page, go, server };
}

const hostile = `</title></pre>"'><img src=x onerror=alert(1)><script>alert(1)</script>[a](b)`;
const outside = /^(?:title|body|says|quote|does|diff|why|text|login|cause|fault)$/;

/** Every text of people and models gets markup and a word that is wider than a phone. */
const poisoned = (story: string): readonly Event[] =>
  JSON.parse(JSON.stringify(storedEventsOf(story)), (key, value: unknown) =>
    outside.test(key) && typeof value === "string" ? `${hostile}\u202e${"W".repeat(80)}` : value,
  );

describe.skipIf(!hasChromium)(`in a browser${needsChromium}`, () => {
  it("signs a person in on the forge, and shows only their repositories", async () => {
    const { forge, env, url, issue } = await service();
    const client = await invite(forge, Number(env.APP_ID), `${url}/dashboard`);
    mkdirSync(env.QUORUM_DATA);
    const journal = openJournal(join(env.QUORUM_DATA, "journal.db"));
    const hidden = add(journal, "plain", { id: 2, name: "secret" });
    hidden.play();
    journal.end(hidden.run);
    journal.close();
    const app = started({
      ...env,
      ...withoutSandbox,
      QUORUM_DASHBOARD_URL: url,
      GITHUB_CLIENT_ID: client.id,
      GITHUB_CLIENT_SECRET: client.secret,
      QUORUM_DASHBOARD_PORT: "0",
      QUORUM_DASHBOARD_TOKEN: token,
    });
    const [page] = await Promise.all([newPage(), app.listens]);
    await page.goto(`${url}/dashboard`);
    await page.getByRole("link", { name: "Sign in with GitHub" }).click();
    await page.getByLabel("Login").fill("mira");
    await page.getByRole("button", { name: "Authorize" }).click();
    await page.getByText("No runs yet").waitFor();
    await forge.admin.labelIssue(name, "octo", issue, "quorum");
    await page.getByRole("link", { name: "Add b" }).click();
    const link = page.getByRole("link", { name: `octo/hello#${issue}` });
    expect(await link.getAttribute("href")).toBe(`${forge.url}/octo/hello/issues/${issue}`);
    expect((await page.goto(`${url}/dashboard${hidden.path}`))?.status()).toBe(404);
    await page.goto(`${url}/dashboard/health`);
    await page.getByText("Deliveries").waitFor();
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByRole("link", { name: "Sign in with GitHub" }).waitFor();

    const own = /"operator":"([^"]+)"/.exec(app.said())?.[1] ?? "";
    expect((await fetch(own, { headers: { "x-forwarded-for": "a" } })).status).toBe(403);
    await page.goto(`${own}/#token=${token}`);
    await page.getByText("octo/secret#7").waitFor();
    await page.getByRole("link", { name: "Health" }).click();
    await page.getByText(/^Calls to model /).waitFor();
    expect(await statusOf(`${url}/dashboard`)).toBe(401);
    expect(await app.stop()).toBe(0);
    expect(app.said()).not.toMatch(new RegExp(`${token}|${client.secret}|ghu_|redacted`));
  });

  it("follows a journal file that another process writes", async () => {
    const dir = mkdtempSync(join(tmpdir(), "quorum-dashboard-"));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const journal = openJournal(join(dir, "journal.db"));
    onTestFinished(() => journal.close());
    const { play } = add(journal, "plain");
    play(5);
    await journal.flush();
    const child = open(["dashboard", "--journal", dir]);
    onTestFinished(() => void child.kill("SIGKILL"));
    let said = "";
    child.stdout.on("data", (text: Buffer) => (said += text.toString()));
    await until("it prints its link", () => said.includes("#token="));
    const page = await newPage();
    await page.goto(/http\S+/.exec(said)?.[0] ?? "");
    await page.getByText("Working").waitFor();
    expect(page.url()).not.toContain("token");
    play();
    await journal.flush();
    await page.getByText("Done", { exact: true }).waitFor();
    child.kill("SIGINT");
    expect(await once(child, "close")).toEqual([0, null]);
    await page.getByText("This page is out of date").waitFor();
  });

  it("updates a page without losing focus, scroll position or opened details", async () => {
    const { journal, page, go } = await operator({ viewport: { width: 800, height: 400 } });
    const { play, path } = add(journal, "repaired");
    play(17);
    await go(`${path}/u1-1`);
    const summary = page.locator("#sample-tests-0-0 summary");
    await summary.press("Enter");
    const before = await summary.boundingBox();
    play(40);
    await page.getByText("Elected 2–0").waitFor({ state: "attached" });
    const focused = "document.activeElement.parentElement";
    expect(await page.evaluate(`[${focused}.id, ${focused}.open, scrollY > 0]`)).toEqual([
      "sample-tests-0-0-text",
      true,
      true,
    ]);
    expect(Math.abs(((await summary.boundingBox())?.y ?? 0) - (before?.y ?? 9))).toBeLessThan(2);
    const updated = await page.locator("main").textContent();
    await page.reload();
    expect(await page.locator("main").textContent()).toBe(updated);
  });

  it("leads to an answer with the keyboard alone and without JavaScript", async () => {
    const { journal, page, go } = await operator({ javaScriptEnabled: false });
    add(journal, "repaired", { title: "Say right" }).play();
    await go("");
    for (const text of ["Say right", "Elected 2–0", "1 changed line"]) {
      await page.getByText(text, { exact: true }).first().waitFor();
      const focused = page.locator("a:focus-visible, summary:focus-visible", { hasText: text });
      for (let n = 0; (await focused.count()) === 0 && n < 30; n += 1) {
        await page.keyboard.press("Tab");
      }
      await page.keyboard.press("Enter");
    }
    await page.getByText("+regression").waitFor();
  });

  it("keeps hostile text as text, fits a phone, and has contrast in light and dark", async () => {
    const { journal, page, go } = await operator({ viewport: { width: 320, height: 640 } });
    const [done, asking] = [poisoned("repaired"), poisoned("chosen-for-unit")];
    const { play, path } = add(journal, done, { title: hostile, name: hostile });
    play();
    add(journal, asking, { issue: 8, title: hostile, name: hostile }).play(33);
    const shape = z.object({ overflow: z.number(), contrast: z.number(), isDark: z.boolean() });
    const ofRun = ["", "/brief-1", "/u1-1"].map((one) => path + one);
    const examined = add(journal, poisoned("overruled"), {
      issue: 9,
      title: hostile,
      name: hostile,
    });
    examined.play();
    ofRun.push(`${examined.path}/u1-1`);
    for (const target of ["", "/waiting", "/outcomes", "/spending", "/health", ...ofRun]) {
      await go(target);
      expect(await page.locator("main").textContent(), target).toContain(hostile);
      expect(await page.content(), target).not.toContain("\u202e");
      expect(await page.locator("img, body script, a[href=b]").count(), target).toBe(0);
      for (const colorScheme of ["light", "dark"] as const) {
        await page.emulateMedia({ colorScheme });
        const { overflow, contrast, isDark } = shape.parse(await page.evaluate(measure));
        expect([overflow, isDark], target).toEqual([0, colorScheme === "dark"]);
        expect(contrast, target).toBeGreaterThanOrEqual(4.5);
      }
    }
  });
});
