// The endpoint's thread: it acknowledges while the main thread is busy, and probes notice that.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { signWebhook } from "../../lab/webhooks/sign.ts";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import type { Inbox } from "../../src/engine/inbox.ts";
import { openEndpoint } from "../../src/service/endpoint.ts";
import { hasContent, spoolFiles } from "../../src/service/webhook-spool.ts";
import { silence } from "../adapters/github/world.ts";
import { until } from "../until.ts";

function settingsOf(port: number) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-endpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return { host: "127.0.0.1", port, secrets: ["secret"], folder };
}

const nobody = { inbox: { put: async () => "new" as const }, arrived: () => {} };

const headers = {
  "x-github-event": "ping",
  "x-github-delivery": "one",
  "x-hub-signature-256": signWebhook("{}", "secret"),
};

it("stores and acknowledges a delivery while the main thread is blocked", async () => {
  const settings = settingsOf(0);
  const inbox = openInbox(join(settings.folder, "inbox.db"));
  onTestFinished(() => inbox.close());
  const heard: unknown[] = [];
  const log = { ...silence, info: (_: unknown, text: string) => void heard.push(text) };
  const endpoint = await openEndpoint(settings, log, { inbox, arrived: () => {} });
  const client = `
    let probe = "waits";
    fetch("${endpoint.url}/healthz").then(() => (probe = "answered"));
    const request = { method: "POST", body: "{}", headers: ${JSON.stringify(headers)} };
    const { status } = await fetch("${endpoint.url}${webhookPath}", request);
    process.stdout.write(status + " " + probe, () => process.exit());`;
  const args = ["--input-type=module", "--eval", client];
  expect(String(execFileSync(process.execPath, args, { timeout: 20_000 }))).toBe("202 waits");
  for (const path of ["healthz", "readyz"]) {
    expect((await fetch(`${endpoint.url}/${path}`)).status).toBe(200);
  }
  await endpoint.close();
  expect(heard).toEqual(["webhook"]);
  expect(inbox.claim(Date.now())).toMatchObject({ delivery: "one", payload: "{}" });
  expect(spoolFiles(settings.folder).some(hasContent)).toBe(false);
});

it("passes on what a killed process left, oldest first, without a cut line", async () => {
  const settings = settingsOf(0);
  const line = (delivery: string, at: number) =>
    JSON.stringify({ delivery, event: "ping", semanticKey: delivery, payload: "{}", at });
  const [first, second] = spoolFiles(settings.folder);
  writeFileSync(first, `\n${line("cut", 2).slice(0, 30)}\n${line("later", 3)}`);
  writeFileSync(second, `\n${line("earlier", 1)}`);
  const put = vi.fn<Inbox["put"]>(async () => "new");
  await (await openEndpoint(settings, silence, { ...nobody, inbox: { put } })).close();
  expect(put.mock.calls.map(([one]) => one.delivery)).toEqual(["earlier", "later"]);
});

it("keeps an acknowledged delivery until the inbox can take it", async () => {
  const put = vi.fn<Inbox["put"]>(async () => "new").mockRejectedValueOnce(new Error("disk full"));
  const endpoint = await openEndpoint(settingsOf(0), silence, { ...nobody, inbox: { put } });
  onTestFinished(() => endpoint.close());
  const response = await fetch(endpoint.url + webhookPath, { method: "POST", body: "{}", headers });
  expect(response.status).toBe(202);
  await until("the second try", () => put.mock.calls.length === 2);
  expect(put.mock.calls[1]?.[0].delivery).toBe("one");
});

it("rejects with the system's code when the port is taken", async () => {
  const first = await openEndpoint(settingsOf(0), silence, nobody);
  const second = openEndpoint(settingsOf(Number(new URL(first.url).port)), silence, nobody);
  await expect(second).rejects.toMatchObject({ code: "EADDRINUSE" });
  await first.close();
});

it("starts in a process whose options a thread would refuse", () => {
  const program = `
    import { openEndpoint } from "${new URL("../../src/service/endpoint.ts", import.meta.url).href}";
    const endpoint = await openEndpoint(${JSON.stringify(settingsOf(0))}, console, { arrived() {} });
    await endpoint.close();
    process.stdout.write("closed");`;
  const args = ["--input-type=module", "--eval", program];
  expect(String(execFileSync(process.execPath, args, { timeout: 20_000 }))).toBe("closed");
});
