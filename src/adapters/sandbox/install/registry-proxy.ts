// The registry proxy, which an install's sandbox gets instead of a network. It terminates every
// tunnel with a certificate of its own, so it sees each whole request and relays only allowed ones.
import { KeyObject, webcrypto } from "node:crypto";
import type { LookupAddress } from "node:dns";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import {
  chmod,
  chown,
  mkdtemp,
  open,
  readFile,
  rm,
  writeFile,
  type FileHandle,
} from "node:fs/promises";
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type ServerResponse,
} from "node:http";
import { isIP, type LookupFunction } from "node:net";
import { extname, join } from "node:path";
import type { Duplex } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createSecureContext, TLSSocket, type SecureContext } from "node:tls";
import "reflect-metadata";
import * as x509 from "@peculiar/x509";
import { EnvHttpProxyAgent, type Dispatcher } from "undici";
import { packageFile } from "../../../core/package-files.ts";
import { githubUrl } from "../../../core/verify/git-sources.ts";
import { causeOf } from "../../../engine/log.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { proxyOptions } from "../../http.ts";
import { insideNode } from "../bubblewrap.ts";
import type { Workshop } from "../provision.ts";
import { isPackageFile, type Downloads } from "./cache.ts";
import { routeRequest, type InstallSettings, type Route } from "./registries.ts";

interface Network {
  readonly routes: readonly Route[];
  readonly outbound: InstallSettings["outbound"];
  readonly downloads?: Downloads | undefined;
}

const inside = "/opt/registry";
const port = 3128;
const forwarderSource = packageFile("src/adapters/sandbox/install/forwarder.ts");
const forwarder = `forwarder.m${extname(forwarderSource).slice(1)}`;
const proxyVariables = ["HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"];
const certificateVariables = [
  "SSL_CERT_FILE",
  "NODE_EXTRA_CA_CERTS",
  "REQUESTS_CA_BUNDLE",
  "CURL_CA_BUNDLE",
  "PIP_CERT",
  "CARGO_HTTP_CAINFO",
  "GIT_SSL_CAINFO",
];
/** Lockfiles name GitHub by SSH or git's own protocol, neither of which the proxy relays. */
const githubAliases = [
  "ssh://git@github.com/",
  "ssh://git@github.com:",
  "git+ssh://git@github.com/",
  "git@github.com:",
  "git://github.com/",
  "http://github.com/",
  "https://git@github.com/",
  "https://www.github.com/",
];
const env = Object.fromEntries([
  ["GIT_TERMINAL_PROMPT", "0"] as const,
  ["GIT_CONFIG_COUNT", String(githubAliases.length)] as const,
  ...githubAliases.flatMap((alias, at) => [
    [`GIT_CONFIG_KEY_${at}`, `url.${githubUrl}/.insteadOf`] as const,
    [`GIT_CONFIG_VALUE_${at}`, alias] as const,
  ]),
  ["CARGO_NET_GIT_FETCH_WITH_CLI", "true"] as const,
  ...proxyVariables.map((name) => [name, `http://127.0.0.1:${port}`] as const),
  ...certificateVariables.map((name) => [name, `${inside}/ca.pem`] as const),
]);

/** Starts a proxy, passes on what a job needs to run `command` through it, and stops it again. */
export async function withRegistries<Outcome>(
  { folder: parent, owner }: Pick<Workshop, "folder" | "owner">,
  { routes, outbound, downloads }: Network,
  command: string,
  run: (command: string, access: ReturnType<typeof accessTo>) => Promise<Outcome>,
) {
  const folder = await mkdtemp(join(parent, "proxy-"));
  const handle = await open(folder);
  const share = async (name: string, content: string | Buffer): Promise<void> => {
    await writeFile(join(folder, name), content);
    await chmod(join(folder, name), 0o644);
  };
  try {
    // The path of a socket is limited to 107 bytes, which a temporary folder can exceed.
    const proxy = await openProxy(`/proc/self/fd/${handle.fd}/socket`, routes, outbound, downloads);
    try {
      await share("ca.pem", proxy.certificate);
      await share(forwarder, await readFile(forwarderSource));
      // It may list more paths than fit into an argument.
      await share("command", command);
      if (owner !== null) await chown(folder, owner.uid, owner.gid);
      const start = `${insideNode} --no-warnings ${inside}/${forwarder} ${port} ${inside}/socket`;
      const outcome = await run(
        `${start} ${shellWord(`eval "$(cat ${inside}/command)"`)}`,
        accessTo(folder),
      );
      return { outcome, problems: new Map(proxy.problems) };
    } finally {
      await proxy.close();
    }
  } finally {
    await handle.close();
    await rm(folder, { recursive: true, force: true });
  }
}

const accessTo = (from: string) => ({ mounts: [{ from, at: inside }], env });

interface RegistryProxy {
  /** The certificate that clients must trust, in PEM format. */
  readonly certificate: string;
  /** By URL, without query or credentials. */
  readonly problems: ReadonlyMap<string, DownloadProblem>;
  close(): Promise<void>;
}

const hostsMax = 100;
const problemsMax = 1000;
const connectionsMax = 512;
/** Fewer than the forwarder lets through, so that idle connections cannot starve waiting ones. */
const idleMax = 200;

/**
 * An install opens hundreds of connections to a few hosts. A resolver that limits its rate drops
 * some of the questions, each of which then holds up the others for seconds.
 */
function lookUpOnce(): LookupFunction {
  const known = new Map<string, Promise<LookupAddress[]>>();
  return (hostname, options, done) => {
    const found = known.get(hostname) ?? lookup(hostname, { ...options, all: true });
    known.set(hostname, found);
    found.then(
      (all) => done(null, options.all ? all : (all[0]?.address ?? ""), all[0]?.family),
      (error: NodeJS.ErrnoException) => {
        known.delete(hostname);
        done(error, []);
      },
    );
  };
}

/** Listens on a unix socket. Throws if that fails, or if the operator's proxy is not a URL. */
export async function openProxy(
  socketPath: string,
  routes: readonly Route[],
  outbound: InstallSettings["outbound"],
  downloads?: Downloads,
): Promise<RegistryProxy> {
  const authority = await newAuthority();
  const connect = { ...proxyOptions.connect, lookup: lookUpOnce() };
  // The relay passes on the headers of HTTP/1.1.
  const options = { ...outbound, ...proxyOptions, connect, allowH2: false };
  const dispatcher = new EnvHttpProxyAgent(options);
  const problems = new Map<string, DownloadProblem>();
  const contexts = new Map<string, Promise<SecureContext>>();
  const tunnels = new WeakMap<Duplex, string>();
  const sockets = new Set<Duplex>();

  function record({ origin, pathname }: URL, problem: DownloadProblem | null): void {
    if (problem === null) problems.delete(origin + pathname);
    else if (problems.size < problemsMax) problems.set(origin + pathname, problem);
  }

  // A tunnel to any host opens, so that a refusal has a URL and a status that nobody retries.
  async function openTunnel(host: string, socket: Duplex, head: Buffer): Promise<void> {
    const { origin, hostname, port } = new URL(`http://${host}`);
    if (tunnels.has(socket) || contexts.size > hostsMax) return void socket.destroy();
    const isPlain = port === "" || routes.some(({ url }) => url.startsWith(`${origin}/`));
    const context = contexts.get(hostname) ?? authority.issue(hostname);
    contexts.set(hostname, context);
    const secureContext = await context;
    if (socket.destroyed) return;
    socket.write("HTTP/1.1 200 Connection Established\r\n\r\n");
    socket.unshift(head);
    const inner = isPlain ? socket : new TLSSocket(socket, { isServer: true, secureContext });
    tunnels.set(inner, isPlain ? origin : new URL(`https://${host}`).origin);
    server.emit("connection", inner);
  }

  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    if (sockets.size > idleMax) response.shouldKeepAlive = false;
    const path = request.url ?? "";
    const url = URL.parse(path.startsWith("/") ? (tunnels.get(request.socket) ?? "") + path : path);
    if (url === null) sendAnswer(response, 400, "not a proxy request");
    else void relayRequest({ routes, dispatcher, record, downloads }, url, request, response);
  });
  server.maxConnections = connectionsMax;
  server.on("connection", (socket) => {
    sockets.add(socket);
    socket.on("close", () => sockets.delete(socket)).on("error", () => socket.destroy());
  });
  server.on("connect", (request, socket, head) => {
    openTunnel(request.url ?? "", socket, head).catch(() => socket.destroy());
  });
  await once(server.listen({ path: socketPath, writableAll: true }), "listening");
  return {
    certificate: authority.certificate,
    problems,
    async close() {
      server.close();
      for (const socket of sockets) socket.destroy();
      await dispatcher.destroy();
    },
  };
}

// Relaying one request to a registry. Each redirect is checked like a new request.

/** `blocked` by the proxy, `denied` by the registry, or an `outage` that a retry may get past. */
export type DownloadProblem =
  | { readonly kind: "blocked" }
  | { readonly kind: "denied" | "untrusted" | "outage"; readonly detail: string };

interface Relay {
  readonly routes: readonly Route[];
  readonly dispatcher: Dispatcher;
  readonly downloads: Downloads | undefined;
  /** Null: the request succeeded, which settles an earlier problem. */
  readonly record: (url: URL, problem: DownloadProblem | null) => void;
}

const redirectsMax = 5;
const requestHeaders = /^(?:accept(?:-encoding)?|user-agent|range|if-[a-z-]+|git-protocol)$/u;
const gitRequestBytesMax = 4 * 1024 * 1024;
/** Cargo and uv ask GitHub's API for a commit, and ask git if that fails. */
const commitLookup = /^https:\/\/api\.github\.com\/repos\/[^/]+\/[^/]+\/commits\//u;
const responseHeaders =
  /^(?:content-(?:type|length|encoding|range)|accept-ranges|etag|last-modified|cache-control)$/u;

const pickHeaders = (headers: IncomingHttpHeaders, names: RegExp) =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => names.test(name)));

function sendAnswer(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { "content-type": "text/plain" }).end(`Quorum's proxy: ${text}\n`);
}

/** The machine is offline, or a firewall is in the way. */
const unreachable = /^E(?:NOTFOUND|AI_AGAIN|CONNREFUSED|(?:NET|HOST)UNREACH|ACCES|PERM)$/u;

/** Never rejects: a failure is answered and recorded. */
async function relayRequest(
  context: Relay,
  url: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  try {
    await followRedirects(context, url, request, response);
  } catch (error) {
    const detail = error instanceof Error && "code" in error ? String(error.code) : "no response";
    // The client hung up.
    if (response.destroyed && !response.errored) return;
    const kind = /CERT|SIGNATURE/u.test(detail) ? "untrusted" : "outage";
    context.record(url, { kind, detail });
    // Package managers retry a 502 for minutes, and pnpm all but a few statuses.
    const final = request.headers["user-agent"]?.startsWith("pnpm") ? 403 : 424;
    const isFinal =
      kind === "untrusted" ||
      unreachable.test(detail) ||
      causeOf(error).includes("Proxy response (4");
    if (response.headersSent) response.destroy();
    else sendAnswer(response, isFinal ? final : 502, detail);
  }
}

async function sendDownload(file: FileHandle, response: ServerResponse): Promise<void> {
  const headers = {
    "content-type": "application/octet-stream",
    "content-length": (await file.stat()).size,
  };
  await pipeline(file.createReadStream(), response.writeHead(200, headers));
}

/**
 * Git reads a repository by a POST that lists the commits which it wants.
 * @returns null for any other POST. Source: Git documentation, gitprotocol-http(5).
 */
async function readGitFetch({ pathname, search }: URL, request: IncomingMessage) {
  const isFetch =
    request.method === "POST" &&
    pathname.endsWith("/git-upload-pack") &&
    search === "" &&
    request.headers["content-type"] === "application/x-git-upload-pack-request";
  if (!isFetch) return null;
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of request as AsyncIterable<Buffer>) {
    bytes += part.length;
    if (bytes <= gitRequestBytesMax) parts.push(part);
  }
  const headers = pickHeaders(request.headers, /^content-(?:type|encoding)$/u);
  return bytes > gitRequestBytesMax ? null : { body: Buffer.concat(parts), headers };
}

async function followRedirects(
  { routes, dispatcher, record, downloads }: Relay,
  asked: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const fetch = await readGitFetch(asked, request);
  const method = fetch ? "POST" : (["GET", "HEAD"] as const).find((one) => one === request.method);
  if (method === undefined) return sendAnswer(response, 405, "only GET, HEAD and git fetch");
  const first = routeRequest(routes, asked);
  if (!first && commitLookup.test(asked.href)) return sendAnswer(response, 404, "ask git");
  const name = downloads ? downloadName(routes, asked, request) : null;
  const file = name === null ? null : await downloads?.find(name);
  if (file) return await sendDownload(file, response);
  const closed = new AbortController();
  response.once("close", () => closed.abort());
  let url = asked;
  for (let redirects = 0; redirects <= redirectsMax; redirects += 1) {
    const allowed = routeRequest([...routes, ...(first?.route.redirects ?? [])], url);
    if (allowed === null) {
      // The path of a redirect may be signed.
      record(redirects === 0 ? url : new URL("/", url), { kind: "blocked" });
      return sendAnswer(response, 403, "not an allowed registry");
    }
    const { route, target } = allowed;
    const { statusCode, headers, body } = await dispatcher.request({
      origin: target.origin,
      path: target.pathname + target.search,
      method,
      body: fetch?.body ?? null,
      headers: {
        ...fetch?.headers,
        ...pickHeaders(request.headers, requestHeaders),
        ...(name !== null && { "accept-encoding": "identity" }),
        ...(route.authorization && { authorization: route.authorization }),
      },
      signal: closed.signal,
    });
    record(asked, problemOf(statusCode));
    if (statusCode < 300 || statusCode === 304) {
      const isKept = name !== null && statusCode === 200 && isCheckable(headers);
      const passed = isKept && downloads ? downloads.keep(name, body) : body;
      return pipeline(
        passed,
        response.writeHead(statusCode, pickHeaders(headers, responseHeaders)),
      );
    }
    // An error page may repeat the request's credentials.
    await body.dump();
    const { location } = headers;
    if (statusCode >= 400 || typeof location !== "string") {
      return sendAnswer(response, statusCode, `the registry answered ${statusCode}`);
    }
    url = new URL(location, target);
    // Relative links need the final address. A signed URL is a credential and stays here.
    if (redirects === 0 && url.search === "" && url.href.startsWith(route.upstream)) {
      const moved = route.url + url.href.slice(route.upstream.length);
      return void response.writeHead(statusCode, { location: moved }).end();
    }
  }
  sendAnswer(response, 424, "too many redirects");
}

/** Null for what is not kept. A repository that loses a registry also loses its downloads. */
function downloadName(routes: readonly Route[], url: URL, request: IncomingMessage): string | null {
  const allowed = routeRequest(routes, url);
  const isWhole = request.method === "GET" && request.headers.range === undefined;
  if (allowed === null || !isWhole || !isPackageFile(url)) return null;
  // The sandbox chooses this header, for which a registry may send a description instead.
  return `${allowed.target.href} ${allowed.route.authorization !== null} ${request.headers.accept}`;
}

/** The body is the file itself, and a connection that breaks cannot pass for its end. */
const isCheckable = (headers: IncomingHttpHeaders): boolean =>
  !("content-encoding" in headers) &&
  ("content-length" in headers || "transfer-encoding" in headers);

function problemOf(status: number): DownloadProblem | null {
  const detail = `HTTP ${status}`;
  if (status === 401 || status === 403) return { kind: "denied", detail };
  return status >= 500 || status === 408 || status === 429 ? { kind: "outage", detail } : null;
}

/** A certificate authority that only one install trusts. Its keys never leave memory. */
interface Authority {
  /** The authority's certificate in PEM format. */
  readonly certificate: string;
  /** @param hostname as in a URL: an IPv6 address has brackets. */
  issue(hostname: string): Promise<SecureContext>;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const dayMs = 86_400_000;
const newKeys = () => webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);

/** Certificates carry the extensions that strict RFC 5280 validation requires. */
export async function newAuthority(): Promise<Authority> {
  const [own, server] = await Promise.all([newKeys(), newKeys()]);
  const key = KeyObject.from(server.privateKey).export({ type: "pkcs8", format: "pem" });
  const issuer = "CN=Quorum registry proxy CA";
  async function sign(subject: string, { publicKey }: typeof own, extensions: x509.Extension[]) {
    const certificate = await x509.X509CertificateGenerator.create({
      subject,
      issuer,
      publicKey,
      signingKey: own.privateKey,
      signingAlgorithm: algorithm,
      notBefore: new Date(Date.now() - dayMs),
      notAfter: new Date(Date.now() + 30 * dayMs),
      extensions: [
        ...extensions,
        await x509.SubjectKeyIdentifierExtension.create(publicKey),
        await x509.AuthorityKeyIdentifierExtension.create(own.publicKey),
      ],
    });
    return `${certificate.toString("pem")}\n`;
  }
  return {
    certificate: await sign(issuer, own, [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
    ]),
    async issue(hostname) {
      const value = hostname.replace(/^\[|\]$/gu, "");
      const cert = await sign("CN=Quorum registry proxy", server, [
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
        new x509.SubjectAlternativeNameExtension([{ type: isIP(value) ? "ip" : "dns", value }]),
      ]);
      return createSecureContext({ key, cert });
    },
  };
}
