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
import { packageFile } from "../../../../src/core/package-files.ts";
import { shellWord } from "../../../../src/languages/manifests.ts";

it("serves more connections at once than the proxy takes", { timeout: 60_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-forwarder-"));
  const [path, port] = [join(folder, "socket"), await freePort()];
  const proxy = createServer((socket) => {
    socket.once("data", (sent) => setTimeout(() => socket.end(sent), 1500));
  });
  onTestFinished(() => void proxy.close(() => rmSync(folder, { recursive: true })));
  proxy.maxConnections = 512;
  await once(proxy.listen(path), "listening");

  const burst = `for (let n = 0; n < 600; n += 1)
    net.connect(${port}, "127.0.0.1").on("data", (got) => process.stdout.write(got)).write(".")`;
  const forwarder = packageFile("src/adapters/sandbox/install/forwarder.ts");
  const command = [process.execPath, "-e", burst].map(shellWord).join(" ");
  const { stdout } = await promisify(execFile)(process.execPath, [
    forwarder,
    `${port}`,
    path,
    command,
  ]);
  expect(stdout).toHaveLength(600);
});
