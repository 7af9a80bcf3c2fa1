// `run` and `doctor --repo` on a repository whose tests only a setup agent can run.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { replyTo } from "../../lab/cluster/model.ts";
import { demand, sourceOf, testOf } from "../../lab/month/program.ts";
import { listener, scratch } from "../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { nodeTest as test, repository, write } from "./halves.ts";
import { inProcess } from "./in-process.ts";

const request = z.object({ messages: z.array(z.object({ content: z.string().nullish() })) });
const selfCheck =
  "ANSWER\n@@ src/add.js new\n```\nexport function add(a, b) { return a + b; }\n```";

async function prepare() {
  const folder = scratch();
  const repo = join(folder, "sums");
  repository(repo, {
    "package.json": JSON.stringify({ name: "sums", type: "module", scripts: { test } }),
    "src/same.js": `if (!process.env.MODE) throw new Error("no MODE");\n${sourceOf("same", 10)}`,
    "test/same.test.js": testOf("same", 10),
  });
  write(folder, { "issue.md": `# Add addOne\n\n${demand("addOne", 11)}.\n` });
  const setupPrompts: string[] = [];
  const server = await listener((incoming, response) => {
    void json(incoming).then((body) => {
      const [system, user] = request.parse(body).messages;
      const opening = `${system?.content}\n${user?.content}`;
      const isSetup = opening.includes("the simplest recipe") && setupPrompts.push(opening) > 0;
      const usual = () => (opening.includes("file src/add.js") ? selfCheck : replyTo(opening));
      const content = isSetup ? `ANSWER\nenv: {MODE: test}\ntest: ${test}` : usual();
      const choices = [{ finish_reason: "stop", message: { role: "assistant", content } }];
      response.setHeader("content-type", "application/json");
      response.end(JSON.stringify({ choices, usage: { prompt_tokens: 10, completion_tokens: 5 } }));
    });
  });
  const env = {
    OPENAI_BASE_URL: `${server.url}v1`,
    OPENAI_API_KEY: "none",
    QUORUM_MODEL: "scripted",
    QUORUM_PRICE_IN: "1",
    QUORUM_PRICE_OUT: "1",
    TMPDIR: folder,
    XDG_STATE_HOME: folder,
    QUORUM_CACHE: join(folder, "cache"),
  };
  return {
    repo,
    server,
    setupPrompts,
    run: () => inProcess(["run", "--repo", repo, "--issue", join(folder, "issue.md")], env),
    doctor: (...more: string[]) =>
      inProcess(["doctor", "--repo", repo, "--runs", "1", ...more], env),
  };
}

describe.runIf(isolates)(`the setup agent${needsBubblewrap}`, { timeout: 300_000 }, () => {
  it("lets a run reach its branch, and `doctor` then knows the recipe", async () => {
    const { run, doctor, setupPrompts, server } = await prepare();
    const { code, out, err } = await run();
    expect({ code, err }, out).toEqual({ code: 0, err: "" });
    expect(out).toMatch(/^detection is not enough: .*no MODE.*\na setup agent will look for/m);
    expect(out).toMatch(/^setup agent: .* for 15 tokens in 1 call$/m);
    expect(out).toContain(`test command: ${test} (from a setup agent)`);
    expect(setupPrompts).toEqual([expect.not.stringContaining("addOne")]);
    const calls = server.requests.length;
    expect([(await doctor()).code, server.requests.length]).toEqual([0, calls]);
  });

  it("works for `doctor` only with --model, and once, and --write keeps its recipe", async () => {
    const { repo, doctor, setupPrompts, server } = await prepare();
    const free = await doctor();
    expect([free.code, server.requests.length]).toEqual([1, 0]);
    expect(free.out).toMatch(/--model\s+openai/);
    const paid = await doctor("--model", "openai");
    expect([paid.code, setupPrompts.length], paid.out + paid.err).toEqual([0, 1]);
    const calls = server.requests.length;
    expect((await doctor("--model", "openai", "--write")).code).toBe(0);
    expect(server.requests).toHaveLength(calls);
    expect(readFileSync(join(repo, ".github/quorum.yml"), "utf8")).toMatch(/MODE: "?test/);
  });
});
