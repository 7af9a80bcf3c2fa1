// A local run that waits for a person: its question and `--choose`, its budget and `--budget`.
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { completion, saying } from "../adapters/models/questions.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";
import { inFormat } from "../golden/golden.ts";

const selfCheck = "@@ src/add.js new\n```\nexport const add = (a, b) => a + b;\n```";

/** `quorum run` in one kept folder, whose server passes the self-check, then gives `replies`. */
async function keptRun(prices = {}, limits = "") {
  const folder = mkdtempSync(join(tmpdir(), "quorum-choose-"));
  const [repo, issue] = [join(folder, "repo"), join(folder, "issue.md")];
  mkdirSync(repo);
  // With a separate author of tests, no solver takes the replies that are meant for the brief.
  const vote = "vote:\n  proposals: 1\n  ballots: 1\n  testAuthors: 1\n";
  const settings = { ".github/quorum.yml": `test: ${halves.nodeTest}\n${vote}${limits}` };
  halves.repository(repo, { ...halves.committed, ...settings });
  halves.write(repo, halves.installed);
  writeFileSync(issue, halves.issue);
  let left: string[] = [];
  const server = createServer((request, response) => {
    request.resume();
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify(completion(saying(`ANSWER ${left.shift()}`))));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  const address = server.address();
  const url = `http://127.0.0.1:${typeof address === "object" ? address?.port : 0}/v1`;
  const env = { OPENAI_BASE_URL: url, QUORUM_MODEL: "m", XDG_STATE_HOME: folder, ...prices };
  const args = ["run", "--repo", repo, "--issue", issue, "--keep", join(folder, "kept")];
  const run = (more: readonly string[], ...replies: readonly string[]) => {
    left = more.length === 0 ? [selfCheck, ...replies] : [...replies];
    return inProcess([...args, "--model", "openai", ...more], env);
  };
  return Object.assign(run, { journal: join(folder, "kept/journal.db") });
}

/** Writes a journal again without its outcomes, as earlier releases wrote it. */
async function lowerToFormat2(file: string): Promise<void> {
  const newer = openJournal(file);
  const runs = newer.all().map((id) => ({ id, events: [...newer.read(id)].flat() }));
  newer.close();
  rmSync(file);
  const older = openJournal(file);
  for (const { id, events } of runs) {
    const kept = events.filter(({ kind }) => kind !== "decided");
    older.append(
      id,
      0,
      kept.map((one) => (one.kind === "started" ? inFormat(2, one) : one)),
    );
  }
  await older.flush();
  older.close();
}

it.skipIf(!isolates)(`takes --choose in a run of format 2${needsBubblewrap}`, async () => {
  const run = await keptRun();
  await run([], "kind: question\nquestion: Which way?\noption: Up\noption: Down", "approve: A");
  await lowerToFormat2(run.journal);
  const replies = ["kind: holds\nreply: It rounds down.", "as it is", "approve: A"];
  expect(await run(["--choose", "B"], ...replies)).toMatchObject({ code: 0 });
});

it.skipIf(!isolates)(
  `repeats a question until --choose answers it${needsBubblewrap}`,
  async () => {
    const run = await keptRun();
    expect(await run(["--choose", "A"])).toMatchObject({ code: 2 });
    const asking = {
      code: 1,
      out: expect.stringMatching(/\n2 model calls[^]*B {2}Down[^]*--choose A/),
    };
    const first = await run(
      [],
      "kind: question\nquestion: Which way?\noption: Up\noption: Down",
      "approve: A",
    );
    expect(first).toMatchObject(asking);
    expect(await run([])).toMatchObject(asking);
    expect(await run(["--choose", "C"])).toMatchObject({
      code: 1,
      err: expect.stringContaining("answer with A, B or your own words"),
    });
    expect(
      await run(["--choose", "B"], "kind: holds\nreply: It rounds down.", "as it is", "approve: A"),
    ).toMatchObject({
      code: 0,
      out: expect.stringMatching(/chose: B[^]*done · holds already[^]*It rounds down\./),
    });
  },
  300_000,
);

it.skipIf(!isolates)(
  `continues a kept run with a higher --budget${needsBubblewrap}`,
  async () => {
    // A call costs $0.0005 and is reserved at $1.
    const prices = { QUORUM_PRICE_IN: "0", QUORUM_PRICE_OUT: "100" };
    const run = await keptRun(prices, "limits: {outputTokensMax: 10000}\n");
    expect(await run(["--budget", "ten"])).toMatchObject({ code: 2 });
    const question = "kind: question\nquestion: Which way?\noption: Up\noption: Down";
    expect(await run(["--budget", "1.0001"], selfCheck, question)).toMatchObject({
      code: 1,
      out: expect.stringMatching(/\n1 model call[^]*the same command with --budget 3/),
    });
    expect((await run(["--budget", "0.5"])).err).toContain("the budget is already $1.00");
    const { out } = await run(["--budget", "$10"], "approve: A");
    expect(out).toMatch(/of \$10\.00.*\n2 model calls[^]*Which way\?/);
  },
  300_000,
);
