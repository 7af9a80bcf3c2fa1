// Loopback servers and a private npm registry, removed when the test ends.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync } from "node:fs";
import { createServer, type IncomingMessage, type RequestListener } from "node:http";
import type { Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { removeFolder } from "../../../../src/adapters/sandbox/folders.ts";
import { readInstallSettings } from "../../../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../../../src/core/kernel.ts";
import { committed, write } from "../../../cli/halves.ts";

export const token = "registry-token-5d1c7e";

export function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorum-install-"));
  chmodSync(folder, 0o755);
  onTestFinished(() => removeFolder(folder));
  return folder;
}

export async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const address = server.address();
  return typeof address === "object" && address ? address.port : 0;
}

/** `alias` is an https address for which `url` can be the mirror. */
export async function listener(handler: RequestListener = (_, response) => response.end("ok")) {
  const requests: IncomingMessage[] = [];
  const server = createServer(handler).on("request", (request) => requests.push(request));
  const port = await portOf(server);
  onTestFinished(() => server.closeAllConnections());
  const [url, alias] = [`http://127.0.0.1:${port}/`, `https://localhost:${port}/`];
  return { server, port, requests, url, alias };
}

/** Serves the package `sign` to the repositories of octo. `state.status` 0 never answers. */
export async function privateRegistry(postinstall = "touch built") {
  const folder = scratch();
  const version = "1.2.0";
  const manifest = { name: "sign", version, type: "module", scripts: { postinstall } };
  write(folder, {
    "package/package.json": JSON.stringify({ ...manifest, main: "index.js" }),
    "package/index.js": "export const sign = (x) => Math.sign(x);\n",
  });
  const tarball = execFileSync("tar", ["-cz", "-C", folder, "package"]);
  const state = { status: 200 };
  const { url, alias, requests } = await listener(({ headers }, response) => {
    if (state.status === 0) return;
    response.statusCode = headers.authorization === `Bearer ${token}` ? state.status : 401;
    response.end(response.statusCode === 200 ? tarball : headers.authorization);
  });
  const entry = { url: alias, mirror: url, token: "${NPM_TOKEN}", repositories: ["octo/*"] };
  write(folder, { "registries.yml": JSON.stringify([entry]) });
  const locked = { version, resolved: `${alias}sign/-/sign-1.2.0.tgz`, hasInstallScript: true };
  const packages = { "": { dependencies: { sign: "^1.0.0" } }, "node_modules/sign": locked };
  const files: Record<string, string> = {
    ...committed,
    ".npmrc": `registry=${alias}\nfetch-retries=0\n`,
    "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages }),
  };
  const env = {
    NPM_TOKEN: token,
    QUORUM_REGISTRIES_PATH: join(folder, "registries.yml"),
    QUORUM_CACHE: folder,
  };
  function settings(more: Readonly<Record<string, string>> = {}) {
    const read = readInstallSettings({ ...env, ...more }, folder);
    assert(read.ok, "the settings are valid");
    return read.value;
  }
  return { alias, requests, state, files, env, settings, cache: join(folder, "dependencies") };
}

/** Has every package, which exports its own name. */
export async function publicRegistry(folder: string) {
  const server = await listener(({ url = "" }, response) => {
    const name = url.split("/")[1] ?? "";
    // Makes the lockfile larger than the buffer of a pipe.
    const license = "x".repeat(300_000);
    const manifest = { name, license, version: "1.0.0", scripts: { postinstall: "exit 1" } };
    write(folder, {
      "package/package.json": JSON.stringify(manifest),
      "package/index.js": `module.exports = "${name}";\n`,
    });
    const versions = {
      "1.0.0": { ...manifest, dist: { tarball: `${server.alias}${name}/p.tgz` } },
    };
    response.end(
      url.endsWith(".tgz")
        ? execFileSync("tar", ["-cz", "-C", folder, "package"])
        : JSON.stringify({ name, versions, "dist-tags": { latest: "1.0.0" } }),
    );
  });
  return server;
}
