// A model server over HTTP that holds every request until the test releases it.
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";

/** After `release`, every request is answered at once with `content`. */
export async function holdingServer(content: string) {
  const held = new Set<ServerResponse>();
  const calls = { received: 0, aborted: 0 };
  let released = false;
  const answer = (response: ServerResponse): void => {
    const choices = [{ index: 0, finish_reason: "stop", message: { role: "assistant", content } }];
    const usage = { prompt_tokens: 10, completion_tokens: 5, total_tokens: 15 };
    held.delete(response);
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ id: "1", object: "chat.completion", choices, usage }));
  };
  const server = createServer((request, response) => {
    request.resume();
    calls.received += 1;
    if (released) return answer(response);
    held.add(response);
    response.once("close", () => {
      if (held.delete(response)) calls.aborted += 1;
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  const port = typeof address === "object" && address ? address.port : 0;
  return {
    url: `http://127.0.0.1:${port}/v1`,
    calls,
    release(): void {
      released = true;
      for (const response of held) answer(response);
    },
    close(): void {
      server.close();
      server.closeAllConnections();
    },
  };
}
