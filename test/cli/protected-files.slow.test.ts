// A local run commits a workflow, and shows its diff wherever it asks for the review.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { scratch } from "../adapters/sandbox/install/registry.ts";
import { isolates } from "../adapters/sandbox/opened.ts";
import { git, nodeTest, repository, write } from "./halves.ts";
import { inProcess } from "./in-process.ts";

const path = ".github/workflows/ci.yml";
const only = (text: string) => ({ right: [{ text }] });
const book = {
  book: 3,
  odds: { wrong: 0, truncated: 0, overlong: 0, misformatted: 0, refusing: 0 },
  choice: { other: 0, none: 0 },
  brief: only(
    `kind: change\nunit: Add CI\ndoes: Adds it.\nfiles: ${path}\ntests: none\n` +
      "must: There is a workflow.\nquote: Add a workflow\ncheck: read\n",
  ),
  units: [{ unit: "Add CI", code: only(`@@ ${path} new\n\`\`\`\non: push\n\`\`\`\n`) }],
};

it.skipIf(!isolates)(
  "names a workflow in the plan, commits it, and leads with its diff",
  async () => {
    const folder = scratch();
    const at = (name: string): string => join(folder, name);
    const settings = {
      test: nodeTest,
      vote: { scripts: 0, proposals: 1 },
      limits: { testRuns: 1 },
    };
    repository(at("repo"), {
      ".github/quorum.yml": JSON.stringify(settings),
      "test/old.test.js": 'require("node:test")("runs", () => {});\n',
    });
    write(folder, { "issue.md": "# CI\n\nAdd a workflow.\n", "book.json": JSON.stringify(book) });
    const args = ["--repo", at("repo"), "--issue", at("issue.md"), "--answers", at("book.json")];
    const { out } = await inProcess(["run", ...args, "--keep", at("kept")]);
    expect(out).toMatch(/ci\.yml`, so the result will wait[^]*\+on: push[^]*--approve u1/u);
    expect(readFileSync(at("kept/evidence.md"), "utf8")).toContain("+on: push");
    const [, copy = "", branch = ""] = / fetch (\S+) '[^]* merge (\S+)/u.exec(out) ?? [];
    expect(git(copy, "show", `${branch}:${path}`)).toBe("on: push\n");
  },
  120_000,
);
