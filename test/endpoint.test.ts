// The endpoint's thread: it acknowledges while the main thread is busy, and probes notice that.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openEndpoint } from "../src/endpoint.ts";
import { webhookPath } from "../src/github/ingress.ts";
import { sign } from "../src/github/webhook/signature.ts";
import { openInbox } from "../src/sqlite/inbox.ts";
import { silence } from "./github/world.ts";

function settingsOf(port: number) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-endpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return { host: "127.0.0.1", port, secrets: ["secret"], inboxFile: join(folder, "inbox.db") };
}

const headers = {
  "x-github-event": "ping",
  "x-github-delivery": "one",
  "x-hub-signature-256": sign("{}", "secret"),
};

it("stores and acknowledges a delivery while the main thread is blocked", async () => {
  const settings = settingsOf(0);
  const inbox = openInbox(settings.inboxFile);
  onTestFinished(() => inbox.close());
  const heard: unknown[] = [];
  const log = { ...silence, info: (_: unknown, text: string) => void heard.push(text) };
  const endpoint = await openEndpoint(settings, log, () => heard.push(inbox.claim(Date.now())));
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
  expect(heard).toMatchObject(["webhook", { delivery: "one", payload: "{}" }]);
});

it("rejects with the system's code when the port is taken", async () => {
  const first = await openEndpoint(settingsOf(0), silence, () => {});
  const second = openEndpoint(settingsOf(Number(new URL(first.url).port)), silence, () => {});
  await expect(second).rejects.toMatchObject({ code: "EADDRINUSE" });
  await first.close();
});

it("starts in a process whose options a thread would refuse", () => {
  const program = `
    import { openEndpoint } from ${JSON.stringify(import.meta.dirname + "/../src/endpoint.ts")};
    const endpoint = await openEndpoint(${JSON.stringify(settingsOf(0))}, console, () => {});
    await endpoint.close();
    process.stdout.write("closed");`;
  const args = ["--input-type=module", "--eval", program];
  expect(String(execFileSync(process.execPath, args, { timeout: 20_000 }))).toBe("closed");
});
