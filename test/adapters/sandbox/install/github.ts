// GitHub's git and archive hosts on loopback. They are reached as the operator's HTTPS proxy, so
// that Quorum needs no entry for them.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import tls from "node:tls";
import { gunzipSync } from "node:zlib";
import { onTestFinished } from "vitest";
import { readInstallSettings } from "../../../../src/adapters/sandbox/install/registries.ts";
import { newAuthority } from "../../../../src/adapters/sandbox/install/registry-proxy.ts";
import type { SandboxOptions } from "../../../../src/adapters/sandbox/sandbox.ts";
import { assert } from "../../../../src/core/kernel.ts";
import type { Entry } from "../../../../src/core/tree.ts";
import type { SandboxProject } from "../../../../src/core/verify/sandbox-port.ts";
import { git, write } from "../../../cli/halves.ts";
import { job, projectWith, treeOf } from "../job.ts";
import { finished, opened } from "../opened.ts";
import { listener, scratch, token } from "./registry.ts";

type Files = Readonly<Record<string, string>>;

export const credentials = { username: "x-access-token", password: token, repositories: ["*"] };

/** A repository named `secret` needs the credentials. One named `old-NAME` has moved to NAME. */
async function answer(root: string, request: IncomingMessage, response: ServerResponse) {
  const { headers, url = "" } = request;
  const [, owner, name = "", rest = ""] = /^\/([^/]+)\/([^/]+?)(?:\.git)?(\/.*|$)/u.exec(url) ?? [];
  const folder = join(root, `${owner}/${name}`);
  const redirect = (location: string) => response.writeHead(301, { location }).end();
  if (!headers.host?.includes("github")) {
    const file = join(root, headers.host ?? "", url.replace(/\/$/u, "/index.html"));
    if (!existsSync(file)) return response.writeHead(404).end();
    return response.setHeader("content-type", "text/html").end(readFileSync(file));
  }
  if (name.startsWith("old-")) return redirect(url.replace("/old-", "/"));
  const isAllowed = headers.authorization === `Basic ${btoa(`x-access-token:${token}`)}`;
  if (!existsSync(folder) || (name === "secret" && !isAllowed)) {
    return response.writeHead(headers.host === "github.com" ? 401 : 404).end();
  }
  const [, ref, format] = /^\/archive\/(.+)\.(zip|tar\.gz)$/u.exec(rest) ?? [];
  if (ref) return redirect(`https://codeload.github.com/${owner}/${name}/${format}/${ref}`);
  const env = { ...process.env, GIT_PROTOCOL: String(headers["git-protocol"] ?? "") };
  const output = (input: Buffer | string, ...args: readonly string[]) =>
    execFileSync("git", ["-C", folder, ...args], { input, env, maxBuffer: Infinity });
  if (rest === "") return response.end();
  if (headers.host === "raw.githubusercontent.com") {
    return response.end(output("", "show", rest.slice(1).replace("/", ":")));
  }
  if (headers.host === "codeload.github.com") {
    const [, kind, commit = ""] = rest.split("/");
    return response.end(output("", "archive", `--format=${kind}`, `--prefix=${name}/`, commit));
  }
  const serve = ["-c", "uploadpack.allowFilter=true", "upload-pack", "--stateless-rpc", "."];
  if (request.method === "GET") {
    response.setHeader("content-type", "application/x-git-upload-pack-advertisement");
    response.write("001e# service=git-upload-pack\n0000");
    return response.end(output("", ...serve, "--advertise-refs"));
  }
  const body = await buffer(request);
  response.setHeader("content-type", "application/x-git-upload-pack-result");
  return response.end(output(headers["content-encoding"] ? gunzipSync(body) : body, ...serve));
}

/** Files of other hosts are served from the folder of that name in `root`. */
export async function github() {
  const root = scratch();
  const { server, url, requests } = await listener((request, response) => {
    answer(root, request, response).catch(() => response.destroy());
  });
  const authority = await newAuthority();
  const trusted = tls.getCACertificates();
  tls.setDefaultCACertificates([...trusted, authority.certificate]);
  onTestFinished(() => tls.setDefaultCACertificates(trusted));
  server.on("connect", ({ url: host = "" }, socket) => {
    void authority.issue(host.replace(/:\d+$/u, "")).then((secureContext) => {
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      server.emit("connection", new tls.TLSSocket(socket, { isServer: true, secureContext }));
    });
  });

  /** Adds a commit with the tag `v1`. @returns its hash. */
  function publish(name: string, files: Files, submodules: Files = {}): string {
    const folder = join(root, name);
    write(folder, files);
    if (!existsSync(join(folder, ".git"))) git(folder, "init", "-q", "-b", "trunk");
    git(folder, "add", "-A");
    for (const [path, commit] of Object.entries(submodules)) {
      git(folder, "update-index", "--add", "--cacheinfo", `160000,${commit},${path}`);
    }
    git(folder, "-c", "user.name=ann", "-c", "user.email=ann@example.com", "commit", "-qm", "One");
    git(folder, "tag", "-f", "v1");
    return git(folder, "rev-parse", "HEAD").trim();
  }

  function settings(entries: readonly object[] = [], env: Files = {}) {
    write(root, { "registries.yml": JSON.stringify(entries) });
    const given = {
      https_proxy: url,
      http_proxy: url,
      no_proxy: "localhost",
      QUORUM_PUBLIC_REGISTRIES: "1",
      QUORUM_REGISTRIES_PATH: join(root, "registries.yml"),
      QUORUM_CACHE: root,
    };
    const read = readInstallSettings({ ...given, ...env }, root);
    assert(read.ok, "the settings are valid");
    return read.value;
  }

  /** A sandbox that has prepared a project with this base. */
  async function prepared(files: Record<string, string | Entry>, options: SandboxOptions = {}) {
    const sandbox = await opened({ install: settings(), site: "https://github.com", ...options });
    onTestFinished(() => sandbox.end());
    const project: SandboxProject = {
      ...projectWith(treeOf(files)),
      install: { scripts: "offline" },
      recipe: { source: "the manifests" },
    };
    const result = await sandbox.prepare?.(project);
    assert(result?.ok === true, JSON.stringify(result));
    const output = async (command: string, changed: typeof files = {}) => {
      const more = { project, tree: treeOf({ ...files, ...changed }), limitMs: 120_000 };
      return finished(await sandbox.run(job(command, more))).output;
    };
    return { sandbox, project, output, ...result.value };
  }

  const asked = () => requests.map(({ headers, url: path }) => `${headers.host}${path}`).join("\n");
  return { root, requests, asked, publish, settings, prepared };
}
