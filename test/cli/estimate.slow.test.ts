// The estimate of `quorum run`, which learns from earlier runs without `--keep`.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { completion, saying } from "../adapters/models/questions.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { replyTo } from "./adding.ts";
import * as halves from "./halves.ts";
import { inProcess } from "./in-process.ts";

it.skipIf(!isolates)(`estimates a run from the one before it${needsBubblewrap}`, async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-estimate-"));
  const repo = join(folder, "repo");
  halves.repository(repo, halves.configured);
  halves.write(repo, halves.installed);
  halves.write(folder, { "issue.md": "# Add numbers\n\nadd(1, 2) should be 3.\n" });
  const usage = { prompt_tokens: 900, completion_tokens: 100, total_tokens: 1000 };
  const server = createServer((request, response) => {
    void text(request).then((prompt) => {
      response.setHeader("content-type", "application/json");
      return response.end(JSON.stringify(completion(saying(replyTo(prompt)), { usage })));
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true });
  });
  const address = server.address();
  const run = () =>
    inProcess(["run", "--repo", repo, "--issue", join(folder, "issue.md")], {
      OPENAI_BASE_URL: `http://127.0.0.1:${typeof address === "object" ? address?.port : 0}/v1`,
      QUORUM_MODEL: "m",
      QUORUM_PRICE_IN: "10",
      QUORUM_PRICE_OUT: "10",
      XDG_STATE_HOME: folder,
      TMPDIR: folder,
    });
  const first = await run();
  expect(first.out + first.err).toMatch(/\nestimated cost: .* rough default[^]*u1 solution 1/);
  expect(first.out).toContain("Quorum: done");
  const spent = /Quorum: done.*(\$[\d.]+) of/.exec(first.out)?.[1];
  expect((await run()).out.match(/^estimated cost: .*/gm)).toEqual([
    expect.stringMatching(`usually \\${spent}, .* Based on 1 finished run`),
  ]);
});
