// A local run's question: asked on the terminal, repeated by `--keep`, answered by `--choose`.
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { describe, expect, it, onTestFinished } from "vitest";
import { askOnTerminal } from "../../src/cli/choose.ts";
import { completion, saying } from "../openai/questions.ts";
import { isolates, needsBubblewrap } from "../sandbox/opened.ts";
import * as halves from "./halves.ts";
import { quorum } from "./quorum.ts";

describe("a question on the terminal", () => {
  const question = { text: "Up or down?", options: ["Up", "Down"] };

  it.each([
    ["z\nb\n", "b"],
    [" To even \n", "To even"],
    ["\nb\n", null],
    ["", null],
  ])("takes %j as %j", async (typed, answer) => {
    const [input, output] = [new PassThrough().end(typed), new PassThrough()];
    expect(await askOnTerminal(question, new AbortController().signal, input, output)).toBe(answer);
    expect(String(output.read())).toContain("Up or down?\n  A  Up\n  B  Down");
  });

  it("ends when the run is interrupted", async () => {
    const stop = new AbortController();
    const asked = askOnTerminal(question, stop.signal, new PassThrough(), new PassThrough());
    stop.abort();
    expect(await asked).toBeNull();
  });
});

/** `quorum run` in one kept folder, whose server passes the self-check, then gives `replies`. */
async function keptRun() {
  const folder = mkdtempSync(join(tmpdir(), "quorum-choose-"));
  const [repo, issue] = [join(folder, "repo"), join(folder, "issue.md")];
  mkdirSync(repo);
  const settings = { ".github/quorum.yml": "vote:\n  proposals: 1\n  ballots: 1\n  runoff: 2\n" };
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
  const env = { OPENAI_BASE_URL: url, QUORUM_MODEL: "m", XDG_STATE_HOME: folder };
  const args = ["run", "--repo", repo, "--issue", issue, "--keep", join(folder, "kept")];
  return (more: readonly string[], ...replies: readonly string[]) => {
    const selfCheck = "@@ src/add.js new\n```\nexport const add = (a, b) => a + b;\n```";
    left = more.length === 0 ? [selfCheck, ...replies] : [...replies];
    return quorum([...args, "--model", "openai", ...more], env);
  };
}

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
    expect(first.out.match(/`vote.runoff`/g)).toHaveLength(1);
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
