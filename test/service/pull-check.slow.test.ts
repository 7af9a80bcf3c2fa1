// A fork's pull request is checked by the App as a process, in the real sandbox, across a crash.
import { chmodSync } from "node:fs";
import { text } from "node:stream/consumers";
import { afterEach, describe, expect, it } from "vitest";
import {
  connect,
  hasPostgres,
  needsPostgres,
  outwait,
  usePostgres,
} from "../adapters/postgres/stage.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { listening, name, stage, started, tearDown } from "../cli/verbs/app.ts";
import { reports } from "../flows/checking.ts";
import { makeReader } from "../flows/reader.ts";
import { until } from "../until.ts";
import { quickPace } from "./quick.ts";

afterEach(tearDown);
const postgres = usePostgres();

const source = (start: string) =>
  `export const sum = (all) => all.reduce((a, b) => a + b${start});\n`;
/** The test makes no call, whose variations would take seconds. The probe finds the regression. */
const files = {
  "package.json": '{"name":"sums","type":"module","exports":"./src/sum.js"}\n',
  ".github/quorum.yml": "test: node --test\n",
  "src/sum.js": source(", 0"),
  "test/sum.test.js": `import assert from "node:assert";
import test from "node:test";
import { sum } from "../src/sum.js";
test("exists", () => assert.equal(typeof sum, "function"));
`,
};

const objection =
  'setup: import { sum } from "./src/sum.js";\nfault: No sum.\ncall: sum([])\nshould: as today';

/** It never answers the first voter. */
async function openModel() {
  const asked = { examinations: 0, votes: 0 };
  const answerTo = (prompt: string): string | null => {
    if (prompt.includes("You are a voter")) return (asked.votes += 1) === 1 ? null : objection;
    if (!prompt.includes("You are the examiner")) return "none";
    asked.examinations += 1;
    return objection;
  };
  const { port } = await listening((request, response) => {
    void text(request).then((prompt) => {
      const answer = answerTo(prompt);
      if (answer === null) return;
      const message = { role: "assistant", content: `ANSWER\n${answer}` };
      const usage = { prompt_tokens: 10_000, completion_tokens: 10 };
      response.setHeader("content-type", "application/json");
      response.end(JSON.stringify({ choices: [{ finish_reason: "stop", message }], usage }));
    });
  });
  return { asked, url: `http://127.0.0.1:${port}/v1` };
}

async function expectOneFinding(database = ""): Promise<void> {
  const [s, model] = [await stage(files), await openModel()];
  // Under root, sandbox jobs run as other users.
  chmodSync(s.dir, 0o711);
  const { admin, url } = s.forge;
  const reader = makeReader(`${url}/repos/${name}`, fetch, await admin.createUserToken("octo"));
  const env = {
    ...s.env,
    ...quickPace,
    QUORUM_DATABASE_URL: database,
    OPENAI_BASE_URL: model.url,
    QUORUM_MODEL: "m",
  };
  const first = started(env);
  await first.listens;
  await admin.createUser("eve");
  const change = { "src/sum.js": source(""), ".github/quorum.yml": "test: exit 1\n" };
  const pull = await admin.openForkPull(name, "eve", "Shorten sum", change);
  const head = (await reader.pulls())[0]?.head.sha ?? "";
  const check = () => reader.check(head, "quorum/check");
  const hasEnded = async () => (await check())?.status === "completed";
  await admin.comment(name, "octo", pull, "/quorum check");
  await until("a vote is asked for", () => model.asked.votes > 0 || hasEnded());
  first.child.kill("SIGKILL");
  await first.ended;
  if (database) await outwait(await connect(database), first);

  const second = started(env);
  await second.listens;
  await until("the check ends", hasEnded);
  expect((await check())?.output.summary).toMatch(/src\/sum\.js:1.*sum\(\[\]\)/s);
  expect(await check()).toMatchObject({ conclusion: "failure", output: { annotations_count: 1 } });
  await until("it comments", async () => (await reports(admin, pull)).length === 1);
  expect(model.asked).toEqual({ examinations: 1, votes: 2 });
  const fix = await admin.comment(name, "octo", pull, "/quorum fix 1");
  expect(await reader.answer(pull, fix)).toContain("cannot push to a fork");
  await second.stop();
}

describe.runIf(isolates)(`a check whose process is killed${needsBubblewrap}`, () => {
  it("reports its finding once on SQLite", () => expectOneFinding());

  it.runIf(hasPostgres)(`reports its finding once on PostgreSQL${needsPostgres}`, async () => {
    await expectOneFinding(await postgres.create());
  });
});
