// A model server that answers the cluster's issues correctly after a set time, and logs each call.
import { hash } from "node:crypto";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { z } from "zod";
import { demand, demandsIn, sourceOf, testOf } from "../month/program.ts";
import { probeText } from "../probing.ts";
import { listen } from "./ports.ts";

export interface Call {
  /** Equal for the same turn of the same sample. */
  readonly key: string;
  /** Equal for all turns of a sample. */
  readonly sample: string;
  /** The number of replies before it in its conversation. */
  readonly turn: number;
  /** The API key, which names a worker. */
  readonly by: string;
  readonly from: number;
  readonly to: number;
  readonly isAnswered: boolean;
  readonly tokens: number;
}

const requestShape = z.object({
  seed: z.number(),
  messages: z.array(z.object({ role: z.string(), content: z.string() })),
});

/**
 * @param onCall is told the worker when a call arrives.
 * @param commands how many the authors of code run before they answer, on three of ten issues.
 */
export async function openModelServer(
  latencyMs: number,
  onCall: (by: string) => void,
  commands = 0,
) {
  const calls: Call[] = [];
  const server = createServer((request, response) => {
    const by = request.headers.authorization?.replace("Bearer ", "") ?? "";
    const answer = ({ seed, messages }: z.output<typeof requestShape>): void => {
      if (response.destroyed) return;
      const prompt = messages.map(({ content }) => content).join("\n");
      const turn = messages.filter(({ role }) => role === "assistant").length;
      const reply = replyTo(prompt);
      const isLong = /^@@ src\/add\d*[147]\.js/mu.test(reply) && turn < commands;
      const content = isLong ? `SHELL\n${fenced(`echo step ${turn}\n`)}` : reply;
      const message = { role: "assistant", content };
      const [input, output] = [prompt, message.content].map((one) => Math.ceil(one.length / 4));
      const usage = { prompt_tokens: input, completion_tokens: output };
      const key = hash("sha256", `${seed} ${prompt}`).slice(0, 12);
      const opening = messages.slice(0, 2).map((one) => one.content);
      const sample = hash("sha256", `${seed} ${opening.join()}`).slice(0, 12);
      const call = {
        key,
        sample,
        turn,
        by,
        from: Date.now(),
        tokens: (input ?? 0) + (output ?? 0),
      };
      const timer = setTimeout(() => {
        response.off("close", abandon);
        calls.push({ ...call, to: Date.now(), isAnswered: true });
        response.setHeader("content-type", "application/json");
        response.end(JSON.stringify({ choices: [{ finish_reason: "stop", message }], usage }));
      }, latencyMs);
      const abandon = (): void => {
        clearTimeout(timer);
        calls.push({ ...call, to: Date.now(), isAnswered: false });
      };
      response.once("close", abandon);
      onCall(by);
    };
    json(request)
      .then((body) => answer(requestShape.parse(body)))
      .catch(() => response.writeHead(400).end());
  });
  const url = `http://127.0.0.1:${await listen(server)}/v1`;
  return { url, calls, close: () => server.close().closeAllConnections() };
}

const fenced = (text: string): string => `\`\`\`\n${text}\`\`\``;

/** A server gets no `prompt.about`, so the role is told by the form that the answer must have. */
export function replyTo(prompt: string): string {
  // A command's self-check has no such issue, and asks for a function `add`.
  const [name, result] = Object.entries(demandsIn(prompt))[0] ?? ["add", 0];
  const [code, test] = [`src/${name}.js`, `test/${name}.test.js`];
  if (prompt.includes("\napprove: ")) {
    const letters = [...prompt.matchAll(/^<brief (\w+) /gmu)].map(([, letter]) => letter);
    return `ANSWER\napprove: ${letters.join(" ")}`;
  }
  if (prompt.includes("\nkind: change\n")) {
    return (
      `ANSWER\nkind: change\nunit: Add ${name}\ndoes: ${demand(name, result)}.\nlines: 3\n` +
      `files: ${code}\ntests: ${test}\nmust: ${name}(10) returns ${result}.\nquote: ${name}(10)`
    );
  }
  if (prompt.includes("\ndecision: ")) {
    const script = `import { ${name} } from "./${code}";\nshow(() => ${name}(10));`;
    return `${probeText(script)}ANSWER as it is`;
  }
  if (prompt.includes("\nshould: ")) return "ANSWER\napprove";
  if (prompt.includes("You write the tests")) {
    return `ANSWER\n@@ ${test} new\n${fenced(testOf(name, result))}`;
  }
  if (!prompt.includes("\n<<<<<<< old\n")) return "ANSWER as it is";
  return `ANSWER\n@@ ${code} new\n${fenced(sourceOf(name, result))}`;
}
