// A local run from a repository without code to a finished package that needs no registry.
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { scratch } from "../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../adapters/sandbox/opened.ts";
import { git, repository } from "./halves.ts";
import { inProcess } from "./in-process.ts";
import { build } from "./new-project.ts";

const approving = (...approve: string[]) => ({ packages: { approve, reject: null } });

it.skipIf(!isolates)(
  `builds a project after its approval and a review${needsBubblewrap}`,
  async () => {
    const folder = scratch();
    const repo = join(folder, "repo");
    const settings = { vote: { scripts: 0, testAuthors: 1 }, limits: { testRuns: 1 } };
    repository(repo, { LICENSE: "MIT\n", ".github/quorum.yml": JSON.stringify(settings) });
    const doctor = () => inProcess(["doctor", "--repo", repo, "--runs", "1"]);
    expect(await doctor()).toMatchObject({ code: 0, out: expect.stringContaining("has no code") });

    expect((await build(folder)).screen).toMatch(
      /runner: node:test[^]*1b: A text[^]*--approve javascript\n/,
    );
    const second = await build(folder, { packages: { approve: [], reject: "too small" } });
    expect(second.run).toMatchObject({ phase: { kind: "approval" }, briefing: { attempt: 2 } });
    await expect(build(folder, approving("go"))).rejects.toThrow("needs --approve javascript");

    // A change that does not exist yet cannot be approved.
    const early = { ...approving("javascript", "u1", "all"), choice: "1b" };
    const waiting = await build(folder, early);
    expect(waiting.run.answeredQuestions).toMatchObject([
      { answer: "A text is read as a number." },
    ]);
    expect(waiting.screen).toMatch(
      /needs a person · (\d) of \1 units merged[^]*easy to read[^]*--approve u1\n/,
    );
    expect(waiting.run.units[0]?.spend.tokens).toBe(0);

    expect(waiting.screen).not.toContain("ready to merge");
    const twin = scratch();
    cpSync(folder, twin, { recursive: true });
    expect((await build(twin, approving("all"))).screen).toContain("verified and ready to merge");
    expect((await build(twin)).screen).toContain("verified and ready to merge");

    const said: string[] = [];
    const { run, copy, screen } = await build(folder, {
      approves: (_, name) => Promise.resolve(name === "u1"),
      say: (line) => void said.push(line),
    });
    expect(said.join()).not.toMatch(/estimated cost| 0 calls/);
    expect(screen).not.toContain("What changes for callers");
    expect(screen).toMatch(/verified and ready to merge[^]*To add CI/);
    git(repo, "pull", "-q", "--ff-only", copy, run.branch.name);
    const { engines } = JSON.parse(readFileSync(join(repo, "package.json"), "utf8"));
    expect(engines).toEqual({ node: `>=${Number.parseInt(process.versions.node)}` });
    expect((await doctor()).out).toMatch(/2 passed[^]*verifies changes with `npm test`/);
  },
  240_000,
);
