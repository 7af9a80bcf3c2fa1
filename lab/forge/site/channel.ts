// A channel like smee's, through which an app on this machine gets the forge's webhooks. It accepts
// every post, and sends its headers and its parsed body to whoever listens at that moment.
import type { ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import type { Forge } from "../forge.ts";

const path = "/webhook-channel";

/** @returns the channel's address, for WEBHOOK_PROXY_URL. */
export function openChannel(forge: Forge): string {
  const listeners = new Set<ServerResponse>();
  forge.addSite((request, response) => {
    if (request.url !== path) return false;
    if (request.method !== "POST") {
      response.writeHead(200, { "content-type": "text/event-stream" });
      response.write("event: ready\ndata: {}\n\n");
      listeners.add(response.on("close", () => listeners.delete(response)));
      return true;
    }
    const relay = (body: unknown): ServerResponse => {
      const data = JSON.stringify({ ...request.headers, body });
      for (const listener of listeners) listener.write(`data: ${data}\n\n`);
      return response.end();
    };
    json(request).then(relay, () => response.writeHead(400).end());
    return true;
  });
  return forge.url + path;
}
