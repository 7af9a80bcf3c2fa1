// The real command, killed in the middle of long samples and resumed.
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { replyTo } from "../../lab/cluster/model.ts";
import { listen } from "../../lab/cluster/ports.ts";
import { demand, sourceOf, testOf } from "../../lab/month/program.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { git, repository, write } from "./halves.ts";
import { inProcess } from "./in-process.ts";
import { open } from "./quorum.ts";

const [commands, killedAt] = [10, 8];

const request = z.object({
  seed: z.number(),
  temperature: z.number().optional(),
  messages: z.array(z.object({ role: z.string(), content: z.string().nullish() })),
});

const toolCall = (turn: number, name: string, input: object) => ({
  role: "assistant",
  content: null,
  tool_calls: [
    { id: `call${turn}`, type: "function", function: { name, arguments: JSON.stringify(input) } },
  ],
});

/** An author of code edits, adds a line with each command, and answers. Others answer at once. */
function messageFor(opening: string, turn: number) {
  const isSelfCheck = opening.includes("Create the file src/add.js");
  const content = isSelfCheck
    ? "ANSWER\n@@ src/add.js new\n```\nexport function add(a, b) { return a + b; }\n```"
    : replyTo(opening);
  if (!content.includes("@@ src/addOne.js")) return { role: "assistant", content };
  if (turn === 0) return toolCall(turn, "edit", { edits: content.slice(content.indexOf("@@")) });
  const command = `echo 'export const step${turn} = ${turn};' >> src/addOne.js`;
  if (turn <= commands) return toolCall(turn, "shell", { command });
  return toolCall(turn, "answer", { answer: "as it is" });
}

/** Refuses a temperature, as some servers do. @param isHeld then the call gets no answer. */
async function scriptedServer(isHeld: (turn: number) => boolean) {
  const calls: { readonly sample: string; readonly turn: number; readonly isAnswered: boolean }[] =
    [];
  const server = createServer((incoming, response) => {
    void json(incoming).then((body) => {
      const { seed, temperature, messages } = request.parse(body);
      response.setHeader("content-type", "application/json");
      if (temperature !== undefined) {
        const message = "Unsupported parameter: 'temperature' is not supported with this model.";
        const error = { message, param: "temperature", code: "unsupported_parameter" };
        return void response.writeHead(400).end(JSON.stringify({ error }));
      }
      const opening = `${messages[0]?.content}\n${messages[1]?.content}`;
      const turn = messages.filter(({ role }) => role === "assistant").length;
      const isAnswered = !isHeld(turn);
      calls.push({ sample: `${seed} ${opening}`, turn, isAnswered });
      if (!isAnswered) return;
      const message = messageFor(opening, turn);
      const choices = [{ finish_reason: message.content ? "stop" : "tool_calls", message }];
      response.end(JSON.stringify({ choices, usage: { prompt_tokens: 10, completion_tokens: 5 } }));
    });
  });
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${await listen(server)}/v1`, calls };
}

function prepareRun() {
  const folder = mkdtempSync(join(tmpdir(), "quorum-long-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [repo, keep] = [join(folder, "sums"), join(folder, "run")];
  repository(repo, {
    "package.json": '{"name":"sums","type":"module"}\n',
    "src/same.js": sourceOf("same", 10),
    "test/same.test.js": testOf("same", 10),
    ".github/quorum.yml": "test: node --test --experimental-test-isolation=none\n",
  });
  write(folder, { "issue.md": `# Add addOne\n\n${demand("addOne", 11)}.\n` });
  const args = ["run", "--repo", repo, "--issue", join(folder, "issue.md"), "--keep", keep];
  return { folder, keep, args };
}

function readJournal(keep: string) {
  const journal = openJournal(join(keep, "journal.db"));
  const events = journal.all().flatMap((run) => [...journal.read(run)].flat());
  const conversations = journal.all().flatMap((run) => journal.conversations.keys(run));
  journal.close();
  return { called: events.filter(({ kind }) => kind === "called").length, conversations };
}

it.runIf(isolates)(
  `buys at most five calls again after kill -9, and keeps every edit${needsBubblewrap}`,
  { timeout: 400_000 },
  async () => {
    const { folder, keep, args } = prepareRun();
    let isFirst = true;
    const { url, calls } = await scriptedServer(
      (turn) => isFirst && turn === killedAt && (first.kill("SIGKILL"), true),
    );
    const prices = { QUORUM_PRICE_IN: "1", QUORUM_PRICE_OUT: "1" };
    const model = { OPENAI_BASE_URL: url, OPENAI_API_KEY: "none", QUORUM_MODEL: "scripted" };
    const env = { ...model, ...prices, TMPDIR: folder, XDG_STATE_HOME: folder };
    const first = open(args, env);
    let said = "";
    for (const stream of [first.stdout, first.stderr]) stream.on("data", (text) => (said += text));
    expect(await once(first, "close"), said).toEqual([null, "SIGKILL"]);
    isFirst = false;
    const [before, killed] = [calls.splice(0), readJournal(keep)];
    expect(killed.conversations.length).toBeGreaterThan(0);

    const { code, out, err } = await inProcess(args, env);
    expect({ code, err }, out).toEqual({ code: 0, err: "" });
    const again = calls.filter(({ sample, turn }) =>
      before.some((one) => one.sample === sample && one.turn === turn),
    );
    expect(again.map(({ turn }) => turn)).toContain(killedAt);
    expect(again.length).toBeLessThanOrEqual(5);
    expect(readJournal(keep)).toEqual({ called: killed.called + calls.length, conversations: [] });

    const owner = join(keep, "forge", "maintainer");
    const branch = /quorum\/1-\w+/.exec(out)?.[0];
    const source = git(join(owner, ...readdirSync(owner)), "show", `${branch}:src/addOne.js`);
    const steps = Array.from({ length: commands }, (_, n) => `step${n + 1}`);
    expect(source.match(/step\d+/g)).toEqual(steps);
    expect(out).toMatch(/^note: scripted: does not support "temperature"/m);
    expect(out).not.toMatch(/error|pushed|pull request/i);
  },
);
