// `quorum timing` records a run from a model server, and replays it without that server.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { serve } from "../../../lab/timing/server.ts";
import { completion, saying } from "../../adapters/models/questions.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { replyTo } from "../../cli/adding.ts";
import * as halves from "../../cli/halves.ts";
import { quorum } from "../../cli/quorum.ts";

it.skipIf(!isolates)(
  `records a run and replays it${needsBubblewrap}`,
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "quorum-timed-"));
    const [repo, file] = [join(folder, "repo"), join(folder, "calls.jsonl")];
    halves.repository(repo, halves.configured);
    halves.write(repo, halves.installed);
    halves.write(folder, { "issue.md": "# Add numbers\n\nadd(1, 2) should be 3.\n" });
    const usage = { prompt_tokens: 9000, completion_tokens: 9, prompt_cache_hit_tokens: 1 };
    const real = await serve(async (body) =>
      Response.json(completion(saying(replyTo(body)), { usage })),
    );
    onTestFinished(() => {
      real.close();
      rmSync(folder, { recursive: true });
    });
    expect((await fetch(`${real.baseUrl}/chat/completions`)).status).toBe(401);
    const timing = (...more: string[]) =>
      quorum(["timing", "--repo", repo, "--issue", join(folder, "issue.md"), ...more], {
        OPENAI_BASE_URL: real.baseUrl,
        OPENAI_API_KEY: real.apiKey,
        XDG_STATE_HOME: folder,
        TMPDIR: folder,
      });

    const recorded = await timing("--record", file);
    expect(recorded.out + recorded.err).toMatch(/Quorum: done.*\n.* input tokens \(\d+ cached\)/);
    const calls = real.prompts.length;
    const replayed = await timing("--replay", file, "--delay", "0");
    expect(replayed.out + replayed.err).toMatch(/Quorum: done[^]*running tests[^]*everything else/);
    expect(replayed.out).toContain(`Prompts: in ${calls} calls`);
    expect([replayed.code, real.prompts.length]).toEqual([0, calls]);
    expect(readFileSync(file, "utf8")).not.toContain(real.apiKey);

    expect((await timing("--record", file)).err).toContain("cannot be created");
    writeFileSync(file, "");
    const missed = await timing("--replay", file, "--delay", "0");
    expect([missed.code, missed.err]).toEqual([1, expect.stringContaining("has no answer to")]);
  },
  180_000,
);
