// Prints a server's responses to the prompts.
// Usage: `node record.ts BASE_URL MODEL "SERVER VERSION"`.
import { httpFetch } from "../../../../src/adapters/http.ts";
import { messagesOf } from "../../../../src/engine/budget/tokens.ts";
import { draw } from "../questions.ts";
import { prompts } from "./prompts.ts";

const [url = "", model = "", server = ""] = process.argv.slice(2);
const responses: Record<string, unknown> = {};
for (const [name, prompt] of Object.entries(prompts)) {
  const response = await httpFetch(`${url}/chat/completions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({
      model,
      messages: messagesOf(prompt),
      max_tokens: prompt.outputTokensMax,
      temperature: draw.temperature,
      seed: draw.seed,
    }),
  });
  responses[name] = { status: response.status, body: await response.json() };
}
process.stdout.write(`${JSON.stringify({ recordedFrom: server, ...responses }, null, 2)}\n`);
