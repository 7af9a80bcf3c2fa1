// The App's HTTP server, with graceful shutdown.
import { createServer } from "node:http";
import type { HttpHandler } from "../adapters/github/webhook-endpoint.ts";

export interface HttpServer {
  readonly url: string;
  /** Takes nothing new, lets the answers in progress out, and hangs up on who stays connected. */
  close(): Promise<void>;
}

/**
 * Longer than the 60 s for which usual proxies keep an idle connection: were it shorter, a request
 * could meet a connection that this side is closing, and a delivery would be lost until the sweep.
 */
const keepAliveMs = 75_000;
/** Senders that are slower than this at the end are cut off; the sweep asks for them again. */
const goodbyeMs = 5000;

/** @param port 0 takes any that is free. Rejects when the address cannot be had. */
export async function openServer(
  handler: HttpHandler,
  host: string,
  port: number,
): Promise<HttpServer> {
  const server = createServer({ keepAliveTimeout: keepAliveMs }, (request, response) => {
    response.once("close", () => {
      if (!server.listening) setImmediate(() => server.closeIdleConnections());
    });
    handler(request, response);
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, host, resolve);
  });
  const address = server.address();
  const taken = address && typeof address === "object" ? address.port : 0;
  return {
    url: `http://${host.includes(":") ? `[${host}]` : host}:${taken}`,
    close: () =>
      new Promise((resolve) => {
        const late = setTimeout(() => server.closeAllConnections(), goodbyeMs);
        server.close(() => {
          clearTimeout(late);
          resolve();
        });
      }),
  };
}
