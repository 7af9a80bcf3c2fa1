// The registry proxy between a real client and loopback servers.
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { TLSSocket } from "node:tls";
import { ProxyAgent, request } from "undici";
import { expect, it, onTestFinished } from "vitest";
import type { Route } from "../../../../src/adapters/sandbox/install/registries.ts";
import {
  newAuthority,
  openProxy,
} from "../../../../src/adapters/sandbox/install/registry-proxy.ts";
import { listener, portOf, scratch, token } from "./registry.ts";

const route = (url: string, upstream = url): Route => ({ url, upstream, authorization: token });

async function proxied(routes: readonly Route[], httpProxy = "") {
  const path = join(scratch(), "socket");
  const proxy = await openProxy(path, routes, { httpProxy, httpsProxy: "", noProxy: "" });
  const port = await portOf(createServer((one) => pipeline(one, connect(path), one, () => {})));
  const requestTls = { ca: proxy.certificate };
  const dispatcher = new ProxyAgent({ uri: `http://127.0.0.1:${port}`, requestTls });
  onTestFinished(() => dispatcher.destroy().then(() => proxy.close()));
  async function send(url: string, options: Parameters<typeof request<null>>[1] = {}) {
    const { statusCode, headers, body } = await request(url, { ...options, dispatcher });
    return { status: statusCode, headers, text: await body.text() };
  }
  return { send, problems: () => Object.fromEntries(proxy.problems) };
}

it("adds the credentials, and passes on only known headers", async () => {
  const { url, alias, requests } = await listener((_, out) =>
    out.writeHead(200, { "set-cookie": token, etag: "1" }).end("ok"),
  );
  const { send } = await proxied([route(alias, url)]);
  const headers = { authorization: "own", "x-http-method-override": "PUT", accept: "a/b" };
  const response = await send(`${alias}a`, { headers });
  expect(response).toMatchObject({ status: 200, text: "ok", headers: { etag: "1" } });
  expect(JSON.stringify(response)).not.toContain(token);
  expect(requests[0]?.headers).toMatchObject({ authorization: token, accept: "a/b" });
  expect(requests[0]?.headers).not.toHaveProperty("x-http-method-override");
});

it("blocks writes, other paths and other servers", async () => {
  const [registry, other] = [await listener(), await listener()];
  const { send, problems } = await proxied([route(`${registry.url}npm/`)]);
  expect((await send(`${registry.url}npm/a`, { method: "PUT", body: "a" })).status).toBe(405);
  const urls = [`${registry.url}b`, `${registry.url}npm/..%2fb`, other.alias];
  for (const url of urls) expect((await send(`${url}?query`)).status).toBe(403);
  expect(Object.keys(problems())).toEqual(urls);
  expect([...registry.requests, ...other.requests]).toHaveLength(0);
});

it("follows redirects only to allowed servers, each with its own credentials", async () => {
  const [storage, other] = [await listener(), await listener()];
  const targets = new Map([
    ["/stored", `${storage.url}a?signature`],
    ["/other", `${other.url}signature`],
    ["/moved", "/moved/"],
  ]);
  const { url, alias } = await listener((asked, out) =>
    out.writeHead(302, { location: targets.get(asked.url ?? "") ?? "/?again" }).end(),
  );
  const open = { ...route(storage.url), authorization: null };
  const { send, problems } = await proxied([route(alias, url), route(url), open]);
  expect(await send(`${alias}stored`)).toMatchObject({ status: 200, text: "ok" });
  expect(storage.requests.map((one) => one.headers.authorization)).toEqual([undefined]);
  expect((await send(`${alias}moved`)).headers["location"]).toBe(`${alias}moved/`);
  expect((await send(`${alias}loop`)).text).toContain("too many redirects");
  expect((await send(`${alias}other`)).status).toBe(403);
  expect(other.requests).toHaveLength(0);
  expect(problems()).toEqual({ [other.url]: { kind: "blocked" } });
});

it("withholds error pages, and forgets an outage once the retry succeeds", async () => {
  const statuses = [401, 503, 404];
  const { url } = await listener((_, out) => out.writeHead(statuses.shift() ?? 0).end(token));
  const { send, problems } = await proxied([route(url)]);
  for (const kind of ["denied", "outage", undefined]) {
    expect((await send(url)).text).not.toContain(token);
    expect(problems()[url]?.kind).toBe(kind);
  }
});

it("records a download that breaks off as an outage", async () => {
  const { url } = await listener((_, out) => out.write("a", () => out.socket?.end()));
  const { send, problems } = await proxied([route(url)]);
  await expect(send(url)).rejects.toThrow("closed");
  await expect.poll(() => problems()[url]?.kind).toBe("outage");
});

it("verifies the registry's certificate", async () => {
  const secureContext = await (await newAuthority()).issue("127.0.0.1");
  const server = createServer((socket) => {
    new TLSSocket(socket, { isServer: true, secureContext }).on("error", () => {});
  });
  const url = `https://127.0.0.1:${await portOf(server)}/`;
  const { send, problems } = await proxied([route(url)]);
  expect((await send(url)).status).toBe(424);
  expect(problems()[url]?.kind).toBe("untrusted");
});

it("goes through the operator's proxy", async () => {
  const [registry, outer] = [await listener(), await listener()];
  const tunnels: unknown[] = [];
  outer.server.on("connect", ({ url }, socket) => {
    tunnels.push(url);
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    registry.server.emit("connection", socket);
  });
  const { send } = await proxied([route(registry.url)], outer.url);
  expect((await send(registry.url)).text).toBe("ok");
  expect(tunnels).toEqual([`127.0.0.1:${registry.port}`]);
});

it("relays a fetch from an allowed git repository, and no push or other POST", async () => {
  const { url, requests } = await listener((asked, out) => asked.pipe(out));
  const { send } = await proxied([route(`${url}ann/a/`)]);
  const post = (path: string, service: string, body = "want") => {
    const headers = { "content-type": `application/x-git-${service}-request` };
    return send(url + path, { method: "POST", headers, body });
  };
  expect((await post("ann/a.git/git-upload-pack", "upload-pack")).text).toBe("want");
  const refused = [
    await post("ann/a.git/git-receive-pack", "receive-pack"),
    await post("ann/a.git/git-upload-pack", "receive-pack"),
    await post("ann/a.git/git-upload-pack?service=git-receive-pack", "upload-pack"),
    await post("ann/a.git/git-upload-pack", "upload-pack", "x".repeat(5_000_000)),
    await post("ann/a.github.io/git-upload-pack", "upload-pack"),
  ];
  expect(refused.map(({ status }) => status)).toEqual([405, 405, 405, 405, 403]);
  expect(requests).toHaveLength(1);
});
