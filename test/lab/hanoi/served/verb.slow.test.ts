// `hanoi --model openai` as a process, against a model server of the test's own.
import { once } from "node:events";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { openKept, readKept } from "../../../../lab/hanoi/served/kept.ts";
import { answerText, questionText } from "../../../../lab/hanoi/served/prompt.ts";
import { stepsUpTo } from "../../../../lab/hanoi/served/step.ts";
import { verb } from "../../../../lab/hanoi/verb.ts";
import { openTerminal } from "../../../../src/cli/terminal.ts";
import { completion, saying } from "../../../adapters/models/questions.ts";
import { inProcess } from "../../../cli/in-process.ts";
import { open } from "../../../cli/quorum.ts";
import { until } from "../../../until.ts";

const asked = z.object({ seed: z.number(), messages: z.array(z.object({ content: z.string() })) });
const rights = new Map([...stepsUpTo(4)].map((s) => [questionText(s), answerText(s.right)]));

/** Answers rightly. @param statusOf of the nth call, from 1; null leaves it unanswered. */
async function serve(statusOf: (nth: number) => number | null) {
  const answered: number[] = [];
  let calls = 0;
  const server = createServer((request, reply) => {
    void json(request).then((body) => {
      const { seed, messages } = asked.parse(body);
      const status = statusOf((calls += 1));
      if (status === null) return;
      if (status === 200) answered.push(seed);
      const text = rights.get(messages.at(-1)?.content ?? "");
      const good = completion(saying(text), { usage: null });
      reply.writeHead(status, { "content-type": "application/json", "retry-after-ms": "1" });
      reply.end(JSON.stringify(status === 200 ? good : { error: { message: "Not now" } }));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = z.object({ port: z.number() }).parse(server.address());
  const env = { OPENAI_BASE_URL: `http://127.0.0.1:${port}/v1`, QUORUM_MODEL: "small" };
  return { answered, env };
}

function newFile(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorum-hanoi-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, "answers.jsonl");
}

it("resumes after kill -9 without asking twice, and reports again without a model", async () => {
  const { answered, env } = await serve((nth) => (nth === 2 ? 503 : nth === 8 ? null : 200));
  const file = newFile();
  const args = ["hanoi", "--model", "openai", "--disks", "4", "--keep", file, "--json"];
  const child = open(args, env);
  onTestFinished(() => void child.kill("SIGKILL"));
  await until("all but one answer of step 3", () => readKept(file)?.answers.length === 8);
  child.kill("SIGKILL");
  await once(child, "close");
  appendFileSync(file, '[3,3,0,1,"stop","mo');

  const resumed = await inProcess(args, env);
  expect(resumed.code).toBe(0);
  expect(JSON.parse(resumed.out)).toMatchObject({
    model: "small",
    towers: [{ steps: 7 }, { steps: 15 }],
    all: { steps: 22, calls: 66, right: 22, wrongAlone: 0, firstErrorVoted: null },
  });
  expect([answered.length, new Set(answered).size]).toEqual([66, 66]);
  expect((await inProcess(["hanoi", "--keep", file, "--json"])).out).toBe(resumed.out);
});

it("stops at a failure that no retry can fix, and names it", async () => {
  const { env } = await serve(() => 404);
  const { code, err } = await inProcess(["hanoi", "--model", "openai", "--keep", newFile()], env);
  expect([code, err]).toEqual([1, expect.stringContaining("check QUORUM_MODEL")]);
});

const terms = { model: "small", prompt: "a", k: 3, calls: 12, temperature: 0.5, seed: 1 };
const head = `${JSON.stringify(terms)}\n`;

it.each([
  ["my notes", "Line 1 of"],
  [`${head}[3,1]\n`, "Line 2 of"],
  [head.replace("small", "large"), "measured with model large, not small"],
])("refuses the file %j and leaves it as it is", (text, message) => {
  const file = newFile();
  writeFileSync(file, text);
  expect(() => openKept(file, terms)).toThrow(message);
  expect(readFileSync(file, "utf8")).toBe(text);
});

it("names a file that cannot be written", () => {
  expect(() => openKept(join(newFile(), "below"), terms)).toThrow(/cannot be kept .*ENOENT/);
});

it.each([
  [{ model: "openai" }, "needs --keep FILE"],
  [{ model: "book", keep: "" }, '--model is "openai"'],
  [{ keep: "", p: "0.9" }, "--p is for the simulated model"],
  [{ minutes: "5" }, "--minutes needs --model openai"],
  [{ keep: "", k: "2" }, "--k needs --model openai"],
  [{ model: "openai", keep: "", calls: "2" }, "--calls must be a whole number from 3"],
  [{ keep: "" }, "has no answers"],
])("refuses the options %j", async (values, message) => {
  const given = { ...values, ...("keep" in values && { keep: newFile() }) };
  await expect(verb.run(given, openTerminal([]))).rejects.toThrow(message);
});
