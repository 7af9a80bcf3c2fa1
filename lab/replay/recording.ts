// A run's exchanges with a chat-completions server: recording them, and serving them again at once.
import { appendFileSync, readFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text as bodyOf } from "node:stream/consumers";
import { z } from "zod";
import { digest } from "../../src/core/kernel.ts";

const requestShape = z.object({
  stream: z.boolean().optional(),
  messages: z.array(
    z.object({
      role: z.string(),
      content: z.unknown(),
      tool_calls: z.array(z.object({ function: z.object({ arguments: z.string() }) })).nullish(),
    }),
  ),
});
type Request = z.output<typeof requestShape>;

/** One line of a recording. */
const exchangeShape = z.object({ question: z.string(), variant: z.string(), reply: z.unknown() });

/**
 * A question is known by its agent's role and by what that agent has said so far, so that other
 * timings in the output of its tools do not matter. Samples differ in a question's last line.
 */
function identify({ messages }: Request) {
  const textOf = (content: unknown) => (typeof content === "string" ? content : "");
  const said = messages
    .filter(({ role }) => role === "assistant")
    .map((one) => [textOf(one.content), one.tool_calls?.map((call) => call.function.arguments)]);
  const asked = textOf(messages.find(({ role }) => role === "user")?.content);
  return {
    question: `${textOf(messages[0]?.content).slice(0, 30)}… ${digest(JSON.stringify(said))}`,
    variant: asked.trim().split("\n").at(-1) ?? "",
  };
}

type Reply = readonly [status: number, body: unknown];
type Answerer = (request: Request, body: string, from: IncomingMessage) => Promise<Reply> | Reply;

const refusal = (message: string): Reply => [400, { error: { message } }];

/** Passes each question to the server at `upstream`, and appends its answer to the file. */
export const recordTo =
  (file: string, upstream: string): Answerer =>
  async (request, body, { headers: { authorization = "" } }) => {
    const headers = { authorization, "content-type": "application/json" };
    const answer = await fetch(`${upstream}/chat/completions`, { method: "POST", headers, body });
    const reply: unknown = await answer.json();
    if (answer.ok) appendFileSync(file, `${JSON.stringify({ ...identify(request), reply })}\n`);
    return [answer.status, reply];
  };

/** @param missed hears of each question that the recording lacks. */
export function replayFrom(file: string, missed: (question: string) => void): Answerer {
  const lines = readFileSync(file, "utf8").trim().split("\n");
  const unused = lines.map((line) => exchangeShape.parse(JSON.parse(line)));
  return (request) => {
    const { question, variant } = identify(request);
    const fitting = unused.filter((one) => one.question === question);
    const found = fitting.find((one) => one.variant === variant) ?? fitting[0];
    if (found) return [200, unused.splice(unused.indexOf(found), 1)[0]?.reply];
    missed(question);
    return refusal("no recorded answer fits");
  };
}

/** Listens on the loopback. Streams are refused, so that a client asks without one. */
export async function serve(answer: Answerer) {
  async function replyTo(from: IncomingMessage): Promise<Reply> {
    if (from.method === "GET") return [200, { object: "list", data: [] }];
    const body = await bodyOf(from);
    const request = requestShape.parse(JSON.parse(body));
    return request.stream ? refusal("stream is not supported") : answer(request, body, from);
  }
  const server = createServer({ requestTimeout: 0 }, (from, to) => {
    void replyTo(from)
      .catch((error: unknown) => refusal(String(error)))
      .then(([status, body]) =>
        to.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body)),
      );
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}/v1`, close: () => server.close().closeAllConnections() };
}
