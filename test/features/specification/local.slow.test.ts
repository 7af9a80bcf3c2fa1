// A local run builds a specification as a backlog too.
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { coverageDocument } from "../../../src/features/specification/report.ts";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { isolates, needsBubblewrap } from "../../adapters/sandbox/opened.ts";
import { git, repository } from "../../cli/halves.ts";
import { build } from "../../cli/new-project.ts";
import { document, reply } from "./halver.ts";

const withoutThird = (prompt: Prompt): string =>
  reply(prompt).replace(/part: Add third[^]*/u, "unassigned: 3 => nobody needs it");

it.skipIf(!isolates)(
  `ends with the program, its corrected code and the coverage table${needsBubblewrap}`,
  async () => {
    const folder = scratch();
    repository(join(folder, "repo"), { "README.md": document });
    const issue = { title: "Halver", body: "Write a library.\n\nSpecification: README.md" };
    const { run, copy, screen } = await build(folder, { issue }, withoutThird);
    expect(screen).toContain("4 of 4 issues merged");
    expect(git(copy, "show", `${run.branch.name}:src/index.js`)).toContain("Math.floor(x / 2)");
    expect(git(copy, "show", `${run.branch.name}:README.md`)).toMatch(/MUST double[^]*Call it/u);
    expect(coverageDocument(run)).toMatch(/nobody needs it[^]*spec 2a/u);
  },
  240_000,
);
