// A backlog whose first issue changes how the tests run, and on which version.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { isolates, needsBubblewrap, opened } from "../adapters/sandbox/opened.ts";
import { agents } from "../engine/agents/workplace.ts";
import { until } from "../until.ts";
import { closedBy, fileBacklog } from "./backlog.ts";
import { isReady, shown } from "./held.ts";
import { edit } from "./scripted.ts";
import { name, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const create = (path: string, text: string): string => `@@ ${path} new\n\`\`\`\n${text}\n\`\`\`\n`;
const testOf = (call: string, result: number) => `import { equal } from "node:assert";
import { it } from "node:test";
import { ${call} } from "../src/${call}.js";

it("${call}", () => equal(${call}(2), ${result}));`;

const [before, after] = ["node --test test/*.old.js", "node --test test/*.test.js"];
const major = Number.parseInt(process.versions.node, 10);
const files = {
  "package.json": `{\n"type": "module",\n"engines": { "node": ">=20" }\n}\n`,
  "src/twice.js": "export const twice = (x) => 2 * x;\n",
  "test/twice.old.js": `${testOf("twice", 4)}\n`,
  ".github/quorum.yml": `test: ${before}\nvote: {scripts: 0}\nlimits: {testRuns: 1}`,
};

const work = {
  "Unit u1": {
    unit: `files: package.json\ntests: test/twice.test.js\ntest: ${after}\nmust: It moves.\ncheck: read`,
    code:
      edit("package.json", '"engines": { "node": ">=20" }', `"engines": { "node": ">=${major}" }`) +
      "@@ test/twice.old.js delete\n" +
      create("test/twice.test.js", testOf("twice", 4)),
  },
  "Unit u2": {
    unit: "files: src/half.js\ntests: test/half.test.js\nmust: It halves.",
    code:
      create("src/half.js", "export const half = (x) => x / 2;") +
      create("test/half.test.js", testOf("half", 1)),
  },
};

function replyTo({ about: { task, part }, turns = [] }: Prompt): string {
  const { unit, code } = part === "Unit u1" ? work[part] : work["Unit u2"];
  if (task.role === "brief") return `unit: ${part}\ndoes: It is done.\n${unit}\nquote: Do it.`;
  if (task.role === "approval") return "demand: it => A:R1\napprove: A";
  if (task.role === "vote") return "approve";
  return task.role === "code" && turns.length === 0 ? code : "ANSWER as it is";
}

it.skipIf(!isolates)(
  `tests each issue and the final pull request by their own command${needsBubblewrap}`,
  { timeout: 300_000 },
  async () => {
    const sandbox = await opened();
    onTestFinished(() => sandbox.end());
    const sample = async (one: Prompt) => completeSample(one, replyTo(one));
    const s = await stage({
      sandbox,
      agents,
      model: { sample, costMax: () => 0 },
      files,
      bare: true,
    });
    const backlog = await fileBacklog(s.forge, ["ann", "ann"]);
    await backlog.attach();
    await s.forge.admin.labelIssue(name, "ann", backlog.parent, "quorum:auto");
    await shown(s, backlog.parent, isReady);

    const pulls = await s.pulls();
    const final = pulls.find(({ head }) => head.ref.startsWith(`quorum/${backlog.parent}-`));
    expect(closedBy(final?.body)).toEqual([backlog.parent, ...backlog.parts]);
    const inherited = s.events.flatMap((one) =>
      one.kind === "started" ? (one.inheritedTest?.command ?? []) : [],
    );
    expect(inherited).toEqual([before, after]);
    expect(s.run(backlog.parent).baseTests.findings?.test.command).toBe(before);

    await s.forge.admin.pushDirectory(name, { "NOTES.md": "Notes\n" }, "Add notes");
    await until("an update", () => s.events.some(({ kind }) => kind === "finalVerified"));
    expect(s.events.find(({ kind }) => kind === "finalVerified")).toMatchObject({
      verdict: "passed",
    });
  },
);
