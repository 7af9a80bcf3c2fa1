// What real agents may not change, and what waits for a person, seen on the forge.
import { execFileSync } from "node:child_process";
import { afterEach, expect, it } from "vitest";
import { asksOf } from "../../src/core/report/headline.ts";
import { sentence } from "../../src/core/report/markdown.ts";
import { scratch } from "../adapters/sandbox/install/registry.ts";
import { write } from "../cli/halves.ts";
import { until } from "../until.ts";
import { edit, fix, quick, request, rounding, scripted } from "./scripted.ts";
import { tearDown } from "./stage.ts";

afterEach(tearDown);

const unit = "files: round.js\ntests: none";
const licence = "// Copyright 2020 Ann. MIT licence.";
const workflow = ".github/workflows/ci.yml";
const base = { "round.js": `${licence}\n${rounding}`, ".github/quorum.yml": quick };

it("refuses a workflow change, and leaves the issue open with a patch that applies", async () => {
  const ci = "on: pull_request\njobs: {test: {steps: [{run: check}]}}\n";
  const code = fix("round.js");
  const first = `ANSWER\n${code}` + edit(workflow, "on: pull_request", "on: [push, pull_request]");
  const files = { ...base, [workflow]: ci };
  const s = await scripted({ unit, code, first, later: "ANSWER as it is" }, { files });
  await s.labelled("quorum:auto", `${request} Also run CI on every push.`);
  const pull = await s.gated();
  const git = (...args: string[]) =>
    execFileSync("git", ["-C", s.forge.repositoryDir("octo/hello"), ...args], { encoding: "utf8" });
  expect(git("diff", "--name-only", "main", pull.head.sha)).toBe("round.js\n");
  expect(pull.title).toMatch(/\(in part\)$/u);
  expect(pull.body).not.toMatch(/fixes #/iu);
  expect(pull.gate).toMatch(/⏳ .*approv/u);

  const input = /`git apply`[^]*?```diff\n([^]*?)```/u.exec(pull.body ?? "")?.[1];
  const cwd = scratch();
  write(cwd, { [workflow]: ci });
  execFileSync("git", ["apply"], { cwd, input });
  expect(execFileSync("cat", [workflow], { cwd, encoding: "utf8" })).toContain("[push, pull_");
});

it.each([
  ["a protected file", "@@ CODEOWNERS new\n```\n* @eve\n```\n", /CODEOWNERS/u],
  ["too many files", "@@ b.js new\n```\nexport const b = 1;\n```\n", / 2 files\b.* 1\b/u],
  [
    "a secret",
    edit(
      "round.js",
      "export function",
      `const key = "${"ghp_" + "aB3x".repeat(9)}";\nexport function`,
    ),
    /secret/u,
  ],
])("pushes nothing of answers with %s, and says why", async (_, more, cause) => {
  const files = { ...base, ".github/quorum.yml": `${quick}limits: {filesPerUnitMax: 1}\n` };
  const code = fix("round.js") + more;
  const s = await scripted({ unit, code, later: `ANSWER anew\n${code}` }, { files });
  const issue = await s.labelled("quorum:auto", request);
  await until("a person is needed", () => asksOf(s.run(issue)).length > 0);
  const because = asksOf(s.run(issue))[0]?.because ?? "";
  expect(because).toMatch(cause);
  const status = await s.told(issue, sentence(because, 600));
  expect(status).not.toContain("aB3xaB3x");
  expect(await s.pulls()).toEqual([]);
});

it("holds a changed licence header for a review, and flags too many lines", async () => {
  const files = { ...base, ".github/quorum.yml": `${quick}limits: {patchLinesMax: 1}\n` };
  const code = fix("round.js") + edit("round.js", licence, "// Copyright 2026 Eve.");
  const s = await scripted({ unit, code }, { files });
  await s.labelled("quorum:auto", request);
  expect(await s.gated()).toMatchObject({
    conclusion: "action_required",
    gate: expect.stringMatching(/⏳ .*: licence\b/u),
    body: expect.stringContaining("- `large`: "),
  });
});
