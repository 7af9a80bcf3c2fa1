// The forwarder between an install and the registry proxy, under a burst of connections.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { freePort } from "../../../../lab/cluster/ports.ts";
import { openProxy } from "../../../../src/adapters/sandbox/install/registry-proxy.ts";
import { packageFile } from "../../../../src/core/package-files.ts";
import { shellWord } from "../../../../src/languages/manifests.ts";

function socketPath(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorum-forwarder-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, "socket");
}

/** @param request code that uses `to`, and prints a character for its answer. */
async function answersOf600(path: string, request: string): Promise<number> {
  const port = await freePort();
  const burst = `const to = { host: "127.0.0.1", port: ${port} };
    const agent = new http.Agent({ keepAlive: true });
    for (let n = 0; n < 600; n += 1) ${request}`;
  const forwarder = packageFile("src/adapters/sandbox/install/forwarder.ts");
  const words = [forwarder, `${port}`, path, `exec "${process.execPath}" -e ${shellWord(burst)}`];
  return (await promisify(execFile)(process.execPath, words, { timeout: 50_000 })).stdout.length;
}

it("serves more connections at once than the proxy takes", { timeout: 60_000 }, async () => {
  const path = socketPath();
  const proxy = createServer((socket) => {
    socket.once("data", (sent) => setTimeout(() => socket.end(sent), 1500));
  });
  onTestFinished(() => void proxy.close());
  proxy.maxConnections = 512;
  await once(proxy.listen(path), "listening");
  const request = 'net.connect(to).on("data", (got) => process.stdout.write(got)).write(".")';
  expect(await answersOf600(path, request)).toBe(600);
});

it("serves a client that keeps its connections open", { timeout: 60_000 }, async () => {
  const path = socketPath();
  const proxy = await openProxy(path, [], { httpProxy: "", httpsProxy: "", noProxy: "" });
  onTestFinished(() => proxy.close());
  const request = 'http.get({ ...to, agent }, (got) => got.resume() && process.stdout.write("."))';
  expect(await answersOf600(path, request)).toBe(600);
});
