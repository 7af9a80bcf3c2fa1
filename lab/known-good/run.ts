// `quorum run` in a process of its own, with the scripted model on loopback. Its argument is a
// folder with `entry.json`, `issue.md` and the checkout; it logs calls and jobs there.
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { z } from "zod";
import { guardSecrets } from "../../src/cli/secrets.ts";
import { openTerminal } from "../../src/cli/terminal.ts";
import { Refusal } from "../../src/cli/verb.ts";
import { verb, type RunObserver } from "../../src/cli/verbs/run.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { readOutcome } from "../../src/core/verify/test-report.ts";
import { replyTo, type Reply } from "./agents.ts";
import { entryShape, readCommit } from "./commit.ts";
import type { LoggedCall, LoggedJob } from "./result.ts";

const folder = z.string().parse(process.argv[2]);
const entry = entryShape.parse(JSON.parse(readFileSync(join(folder, "entry.json"), "utf8")));
const log = (file: string, line: LoggedCall | LoggedJob): void =>
  appendFileSync(join(folder, file), `${JSON.stringify(line)}\n`);

const failedTests = new Set<string>();
const toldAuthors: string[] = [];
const known = {
  entry,
  commit: readCommit(entry),
  toldFailing: () => [...failedTests].filter((name) => toldAuthors.some((t) => t.includes(name))),
};

/** A server gets no `prompt.about`, so each prompt ends with the number of its reply. */
const replies: Reply[] = [];

function completionOf(reply: Reply, ticket: number) {
  const tools = [
    ...("commands" in reply ? reply.commands : []).map(
      (command) => ["shell", { command }] as const,
    ),
    ...("probe" in reply ? [["probe", { script: reply.probe }] as const] : []),
  ];
  const calls = tools.map(([name, input], i) => ({
    id: `call_${ticket}_${i}`,
    type: "function",
    function: { name, arguments: JSON.stringify(input) },
  }));
  const message =
    "answer" in reply
      ? { role: "assistant", content: `ANSWER\n${reply.answer}` }
      : { role: "assistant", content: "", tool_calls: calls };
  return { choices: [{ finish_reason: "stop", message }] };
}

const server = createServer((request, response) => {
  void text(request).then((body) => {
    const ticket = Number(/\[known-good reply (\d+)\]/u.exec(body)?.[1]);
    const reply = replies[ticket];
    response.writeHead(reply ? 200 : 404, { "content-type": "application/json" });
    response.end(JSON.stringify(reply ? completionOf(reply, ticket) : {}));
  });
});

/** What the agent was told since its last reply, but for the list of files that it changed. */
function objectionIn({ turns = [], about: { task } }: Prompt): string {
  const last = turns.at(-1);
  if (last === undefined) return "";
  // An examiner calls only its probe, whose rows are no objection.
  const calls = task.role === "examine" ? [] : (last.calls ?? []);
  return [...calls.map(({ result }) => result), last.feedback]
    .join("\n")
    .replace(/^<\/?[^>\n]*[a-z0-9]{12}>$|^\[(?:Changed: .*|No output\.)\]$/gmu, "")
    .trim();
}

/** Whether a job lacks a file of the base that the commit keeps. */
const isNarrowed = ({ tree, project }: SandboxJob): boolean =>
  [...(project?.base.tree.keys() ?? [])].some(
    (path) => !tree.has(path) && !known.commit.paths.includes(path),
  );

const observer: RunObserver = {
  model: (model) => ({
    ...model,
    sample(prompt, ...rest) {
      const { role } = prompt.about.task;
      const objection = objectionIn(prompt);
      if (role === "code" || role === "examine") toldAuthors.push(objection);
      const reply = replyTo(prompt, known);
      const { system, user, turns = [] } = prompt;
      const opening = turns.length === 0 && { system, user };
      const answer = "answer" in reply ? reply.answer : "(commands)";
      log("calls.jsonl", { atMs: performance.now(), role, objection, answer, ...opening });
      const ticket = replies.push(reply) - 1;
      return model.sample(
        { ...prompt, system: `${system}\n[known-good reply ${ticket}]` },
        ...rest,
      );
    },
  }),
  sandbox: (sandbox) => ({
    ...sandbox,
    async run(job) {
      const atMs = performance.now();
      const outcome = await sandbox.run(job);
      if (outcome.kind === "unavailable") return outcome;
      const { tests } = readOutcome(outcome);
      for (const [name, status] of tests) if (status === "failed") failedTests.add(name);
      log("jobs.jsonl", {
        atMs,
        ms: performance.now() - atMs,
        command: job.command.slice(0, 2000),
        setup: job.setup ?? null,
        tests: tests.size,
        isNarrowed: isNarrowed(job),
        ending: outcome.kind === "finished" ? String(outcome.code) : outcome.which,
        tail: outcome.output.slice(-1500),
      });
      return outcome;
    },
  }),
};

await once(server.listen(0, "127.0.0.1"), "listening");
const { port } = z.object({ port: z.number() }).parse(server.address());
process.env["OPENAI_BASE_URL"] = `http://127.0.0.1:${port}/v1`;
guardSecrets();
const values = {
  repo: join(folder, entry.name),
  issue: join(folder, "issue.md"),
  keep: join(folder, "run"),
};
try {
  process.exitCode = await verb.run(values, openTerminal(["run"]), observer);
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  console.error(error.message);
  process.exitCode = 1;
} finally {
  server.close().closeAllConnections();
}
