// A model server on loopback that records the answers of a real one, or replays them with a delay.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { httpFetch } from "../../src/adapters/http.ts";
import { readCompletion } from "../../src/adapters/models/chat-completions.ts";
import type { ServerAccess } from "../../src/adapters/models/wire.ts";
import { messagesShape, openReplay, type Call, type Messages } from "./recording.ts";

/** Answers one request, given as its text and its messages. */
export type Source = (body: string, messages: Messages) => Promise<Response>;

/** Answers each call `delayMs` after it came. `missed` is told of one that was not recorded. */
export function replaying(
  calls: readonly Call[],
  delayMs: number,
  missed: (messages: Messages) => void,
): Source {
  const replyTo = openReplay(calls);
  return async (body, messages) => {
    const delay = sleep(delayMs);
    const content = replyTo(messages);
    if (content === null) {
      missed(messages);
      return Response.json({ error: { message: "no such call was recorded" } }, { status: 404 });
    }
    await delay;
    const [prompt_tokens, completion_tokens] = [body, content].map((one) => one.length >> 2);
    return Response.json({
      choices: [{ finish_reason: "stop", message: { role: "assistant", content } }],
      usage: { prompt_tokens, completion_tokens },
    });
  };
}

/** Passes each call on as a plain chat completion, and gives `keep` those answered in full. */
export const recording =
  (server: Pick<ServerAccess, "baseUrl" | "apiKey">, keep: (call: Call) => void): Source =>
  async (body, messages) => {
    const response = await httpFetch(`${server.baseUrl.replace(/\/$/u, "")}/chat/completions`, {
      method: "POST",
      headers: { authorization: `Bearer ${server.apiKey}`, "content-type": "application/json" },
      body: JSON.stringify({ ...JSON.parse(body), stream: undefined, stream_options: undefined }),
      redirect: "error",
    });
    if (!response.ok) return response;
    const reply = readCompletion(await response.clone().json());
    if (reply?.ending === "stop" && reply.refusal === null) keep({ messages, reply: reply.text });
    return response;
  };

const requestShape = z.object({ messages: messagesShape });

/** It demands a key of its own, so that nobody else on this machine can spend the real one. */
export async function serve(source: Source) {
  const apiKey = randomBytes(16).toString("hex");
  const prompts: Messages[] = [];
  const server = createServer((request, response) => {
    async function answer(): Promise<void> {
      if (request.headers.authorization !== `Bearer ${apiKey}`)
        return void response.writeHead(401).end();
      const body = await text(request);
      const messages = requestShape.safeParse(JSON.parse(body)).data?.messages;
      if (!messages) return void response.writeHead(400).end("A recording holds no images.");
      prompts.push(messages);
      const given = await source(body, messages);
      const reply = await given.text();
      response.writeHead(given.status, { "content-type": "application/json" }).end(reply);
    }
    // Quorum retries the call, as after any gateway's failure.
    answer().catch(() => response.writeHead(502).end());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = z.object({ port: z.number() }).parse(server.address());
  return {
    baseUrl: `http://127.0.0.1:${port}/v1`,
    apiKey,
    prompts,
    close(): void {
      server.close();
      server.closeAllConnections();
    },
  };
}
