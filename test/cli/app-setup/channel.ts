// A server that behaves like smee: it accepts every post, and sends its headers and its parsed body
// to whoever listens at that moment. Source: probot/smee.io, lib/server.js.
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import { onTestFinished } from "vitest";

export async function openChannel() {
  const listeners = new Set<ServerResponse>();
  const state = { connections: 0, isDown: false };
  const send = (data: string): void => listeners.forEach((one) => one.write(`data: ${data}\n\n`));
  const server = createServer((request, response) => {
    if (request.method === "POST") {
      return void json(request).then((body) => {
        send(JSON.stringify({ ...request.headers, body, query: {}, timestamp: 1 }));
        return response.end();
      });
    }
    state.connections += 1;
    if (state.isDown) return void response.writeHead(503).end();
    response.writeHead(200, { "content-type": "text/event-stream" });
    response.write("id: 0\nevent: ready\ndata: {}\n\n");
    listeners.add(response.on("close", () => listeners.delete(response)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  const port = typeof address === "object" && address ? address.port : 0;
  const hangUp = (): void => listeners.forEach((one) => one.destroy());
  return { url: `http://127.0.0.1:${port}/c7e1a9d04b`, state, send, hangUp };
}
