// The model client and the GitHub client behind a proxy, in a process with its own environment.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer, type RequestListener } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo, Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { newAuthority } from "../../src/adapters/sandbox/install/registry-proxy.ts";
import { compiledOnce } from "../service/quick.ts";
import { completion, saying } from "./models/questions.ts";

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** One body that is both a chat completion and a GitHub App, which has no installations. */
const answering =
  (text: string): RequestListener =>
  (request, response) => {
    response.setHeader("content-type", "application/json");
    const body = JSON.stringify(completion(saying(text), { id: 1, slug: text }));
    const isList = request.url?.includes("/installations") === true;
    request.resume().on("end", () => response.end(isList ? "[]" : body));
  };

/** What both clients get from a remote host, from one in NO_PROXY, and from this machine. */
async function calledWith(variables: (proxy: string) => Record<string, string>) {
  const authority = await newAuthority();
  const folder = await mkdtemp(join(tmpdir(), "quorum-http-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const ca = join(folder, "ca.pem");
  await writeFile(ca, authority.certificate);
  const secure = (text: string) =>
    createTlsServer(
      { SNICallback: (name, done) => void authority.issue(name).then((one) => done(null, one)) },
      answering(text),
    );
  const behind = secure("proxied");
  const logins = new Set<unknown>();
  const proxy = createServer().on("connect", (request, socket) => {
    logins.add(request.headers["proxy-authorization"]);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    behind.emit("connection", socket);
  });
  const port = await listen(secure("direct"));
  const local = `http://127.0.0.1:${await listen(createServer(answering("local")))}`;
  const urls = [`https://remote.test:${port}`, `https://api.inside.test:${port}`, local];
  const own = variables(`me:secret@127.0.0.1:${await listen(proxy)}`);
  const env = {
    ...compiledOnce,
    NODE_EXTRA_CA_CERTS: ca,
    NO_PROXY: "other.test, .inside.test",
    ...own,
  };
  const client = join(import.meta.dirname, "http-client.ts");
  const { stdout } = await promisify(execFile)(process.execPath, [client, ...urls], { env });
  return { stdout, logins };
}

it.each([
  ["HTTPS_PROXY", "http://"],
  ["http_proxy", ""],
])("%s is used, except for NO_PROXY and this machine", async (name, scheme) => {
  const { stdout, logins } = await calledWith((proxy) => ({ [name]: scheme + proxy }));
  expect(JSON.parse(stdout)).toEqual(["proxied", "proxied", "direct", "direct", "local", "local"]);
  expect([...logins]).toEqual([`Basic ${btoa("me:secret")}`]);
});

it("an unknown certificate is refused, also with NODE_TLS_REJECT_UNAUTHORIZED=0", async () => {
  const insecure = { NODE_EXTRA_CA_CERTS: "", NODE_TLS_REJECT_UNAUTHORIZED: "0" };
  const { stdout } = await calledWith((proxy) => ({ HTTPS_PROXY: proxy, ...insecure }));
  const refused: unknown = expect.stringContaining("UNABLE_TO_VERIFY");
  expect(JSON.parse(stdout)).toEqual([refused, refused, refused, refused, "local", "local"]);
});

it("an invalid proxy is named without its password, and is not bypassed", async () => {
  const { stdout } = await calledWith((proxy) => ({ HTTPS_PROXY: `${proxy}x` }));
  const named: unknown = expect.stringContaining("HTTPS_PROXY");
  expect(JSON.parse(stdout)).toEqual([named, named, named, named, "local", "local"]);
  expect(stdout).not.toContain("secret");
});
