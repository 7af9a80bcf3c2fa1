// The registry proxy of one install. It terminates every tunnel, so it sees each whole request.
import type { LookupAddress } from "node:dns";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { createServer } from "node:http";
import type { LookupFunction } from "node:net";
import type { Duplex } from "node:stream";
import { TLSSocket, type SecureContext } from "node:tls";
import { EnvHttpProxyAgent } from "undici";
import { verifiedTls } from "../../http.ts";
import type { Downloads } from "./downloads.ts";
import type { Route } from "./registries.ts";
import type { InstallSettings } from "./settings.ts";
import { newAuthority } from "./authority.ts";
import { answer, relay, type Problem } from "./relay.ts";

interface RegistryProxy {
  /** The certificate that clients must trust, in PEM format. */
  readonly certificate: string;
  /** By URL, without query or credentials. */
  readonly problems: ReadonlyMap<string, Problem>;
  close(): Promise<void>;
}

const hostsMax = 100;
const problemsMax = 1000;
const connectionsMax = 512;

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
  const connect = { ...verifiedTls.connect, lookup: lookUpOnce() };
  const dispatcher = new EnvHttpProxyAgent({ ...outbound, ...verifiedTls, connect });
  const problems = new Map<string, Problem>();
  const contexts = new Map<string, Promise<SecureContext>>();
  const tunnels = new WeakMap<Duplex, string>();
  const sockets = new Set<Duplex>();

  function record({ origin, pathname }: URL, problem: Problem | null): void {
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
    const path = request.url ?? "";
    const url = URL.parse(path.startsWith("/") ? (tunnels.get(request.socket) ?? "") + path : path);
    if (url === null) answer(response, 400, "not a proxy request");
    else void relay({ routes, dispatcher, record, downloads }, url, request, response);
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
