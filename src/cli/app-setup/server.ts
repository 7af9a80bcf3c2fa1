// Serves the setup on the loopback interface only, on a port of its own that no proxy forwards to.
import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { openServer, type HttpServer } from "../../service/http-server.ts";
import { makeFlow, type Answer, type Flow, type FlowParts } from "./flow.ts";
import { messagePage } from "./pages.ts";

interface SetupParts extends Omit<FlowParts, "offer"> {
  /** Prints a one-time link. */
  offer(link: string): void;
  /** The last page was sent, or the browser left before. */
  ended(): void;
}

const formBytesMax = 16 * 1024;

const headers = {
  "content-type": "text/html; charset=utf-8",
  "content-security-policy":
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'",
  // The form's address is a secret.
  "referrer-policy": "strict-origin",
  "cache-control": "no-store",
  "x-content-type-options": "nosniff",
};

export async function openSetup(parts: SetupParts): Promise<HttpServer> {
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const answer = await answerTo(request, flow);
    if ("location" in answer) {
      response.writeHead(303, { ...headers, location: answer.location }).end();
    } else response.writeHead(answer.status, headers).end(answer.page.markup);
    if (answer.isLast) parts.ended();
  };
  const server = await openServer(
    (request, response) => void serve(request, response).catch(() => response.destroy()),
    "127.0.0.1",
    0,
  );
  const flow = makeFlow({ ...parts, offer: (path) => parts.offer(server.url + path) });
  return server;
}

async function answerTo(request: IncomingMessage, flow: Flow): Promise<Answer> {
  const { host = "", origin = `http://${host}`, "content-length": length } = request.headers;
  // Another site's name that resolves to this machine is refused. A tunnel may change the port.
  const isOwn = /^(?:127\.0\.0\.1|localhost):\d{1,5}$/.test(host);
  const url = URL.parse(`http://${host}${request.url}`);
  const isForm =
    request.method === "POST" && origin === `http://${host}` && Number(length) <= formBytesMax;
  if (!isOwn || url === null || (request.method !== "GET" && !isForm)) {
    const page = messagePage("This request is refused", "Open the link that the terminal shows.");
    return { status: 403, page };
  }
  if (!isForm) return await flow(url, null);
  const fields = [...new URLSearchParams(await text(request))];
  return await flow(url, Object.fromEntries(fields.map(([name, value]) => [name, value.trim()])));
}
