// A model server that thinks beyond the output limit, counts that only in the total, and bills it.
import { once } from "node:events";
import { createServer } from "node:http";
import { onTestFinished } from "vitest";
import { z } from "zod";
import { completion, saying } from "./questions.ts";

/**
 * Listens until the test ends. Its prices are those of `settings()`.
 * @param thinks the thinking tokens of the nth call, from 0.
 * @param more replaces fields of each response.
 */
export async function thinkingServer(thinks: (nth: number) => number, more: object = {}) {
  const bill = { calls: 0, tokens: 0, microUsd: 0 };
  const server = createServer((request, reply) => {
    const output = 5 + thinks(bill.calls);
    bill.calls += 1;
    bill.tokens += 20 + output;
    bill.microUsd += 20 * 2 + output * 10;
    const usage = { prompt_tokens: 20, completion_tokens: 5, total_tokens: 20 + output };
    request.resume().on("end", () => {
      reply.writeHead(200, { "content-type": "application/json" });
      reply.end(JSON.stringify(completion(saying("right"), { usage, ...more })));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = z.object({ port: z.number() }).parse(server.address());
  const env = {
    OPENAI_BASE_URL: `http://127.0.0.1:${port}/v1`,
    QUORUM_MODEL_TOKENS_PER_MINUTE: "100000000",
  };
  return { bill, env };
}
