// A plan of new modules, with the real engine, agents and sandbox.
import { expect, it } from "vitest";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { blockedUnits } from "../../../src/core/run/next.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { agents, fenced, swap, usage } from "../../engine/agents/workplace.ts";
import { realSandbox } from "../../engine/real-sandbox.ts";
import { minute, stage } from "../../engine/stage.ts";

const header = 'import assert from "node:assert/strict";\nimport { test } from "node:test";\n';
const create = (path: string, text: string): string => `@@ ${path} new\n${fenced(text)}`;
const types = "export interface Digit {\n  kind: string;\n  value: number;\n}";
const revised = types.replace("Digit", "Token");
const parser = "unit: Parse\ndoes: Read.\nfiles: src/parse.ts\ntests: test/parse.test.ts\nafter: 1";
const brief = `unit: Types\ndoes: Declare.\ntests: none\ninterface: src/types.ts\n${types}
${parser}\nmust: Parses.\nquote: Parse a digit.\ncall: parse("1")\ngives: 1
interface: src/parse.ts\n${fenced("export function parse(text: string): object;")}
unit: Move\ndoes: Move the file to src/read.ts.\nfiles: src/parse.ts, src/read.ts
tests: test/parse.test.ts`;
const newBrief = `unit: Revise\ndoes: Rename.\ntests: none\nrevises: src/types.ts
interface: src/types.ts\n${fenced(revised)}${parser}\ncovers: R1`;

const solution = (n: number): string => `export function parse(text: string): object {
  if (text === "") throw new Error("wording ${n}");
  const [kind, value] = ["digit", Number(text)];
  return ${n === 0 ? "{ kind, value }" : "{ value, kind }"};
}`;

function replyTo({ about: { task, unit }, user, turns = [] }: Prompt): string {
  if (task.role === "brief") return unit ? newBrief : brief;
  if (task.role === "approval") return "approve: A";
  if (task.role === "vote") return "approve";
  if (task.role === "examine") {
    const from = `import { parse } from "./${unit?.files.at(-1)}";`;
    const probe = fenced(`${from}\nshow(() => parse(""));\nshow(() => parse("1"));`);
    return `${unit?.tests.length ? `PROBE\n${probe}` : ""}ANSWER as it is`;
  }
  if (unit?.title === "Types") return create("src/types.ts", types);
  if (unit?.title === "Revise") return swap("Token", "Digit", "src/types.ts");
  if (unit?.title === "Move") {
    if (task.role === "tests") {
      const edit = swap("src/read.ts", "src/parse.ts", "test/read.test.ts");
      return `@@ test/parse.test.ts move to test/read.test.ts\n${edit}`;
    }
    return turns.length > 0 ? "ANSWER as it is" : "@@ src/parse.ts move to src/read.ts";
  }
  if (task.role === "tests") {
    const text = `${header}import { parse } from "../src/parse.ts";
test("reads", () => assert.equal(parse("1").value, 1));\n${"// A note.\n".repeat(450)}`;
    return create("test/parse.test.ts", text);
  }
  if (user.includes("interface Digit")) return "ANSWER\nwrong interface: it needs Token";
  const forgets = task.n === 0 && turns.length === 0;
  return create("src/parse.ts", solution(task.n).slice(forgets ? "export ".length : 0));
}

const compiler = "#!/bin/sh\ngrep -rl Undeclared src | sed 's/$/(1,1): error TS2304: unknown/'\n";
const base = treeOf({
  "tsconfig.json": "{}",
  "node_modules/.bin/tsc": { mode: "100755", content: compiler },
  "src/version.ts": "export const version = 1;\n",
  "test/setup.test.ts": `${header}test("runs", () => assert.ok(process.version));\n`,
});

async function played() {
  const prompts: Prompt[] = [];
  const one = stage({
    base,
    terms: { issue: { number: 7, title: "Digits", body: "Parse a digit. ".repeat(300) } },
    config: {
      test: "node --test --test-isolation=none test/*.test.ts",
      limits: { ...stage().started.config.limits, testRuns: 1 },
      vote: {
        ...stage().started.config.vote,
        unanimous: 3,
        lead: 5,
        votesMax: 9,
        samplesMax: 12,
        testAuthors: 2,
        scripts: 2,
        ballots: 3,
        replan: true,
      },
    },
    ...(await realSandbox()),
    agents: ({ models }) => ({
      ...agents,
      models,
      sample: (action, place) =>
        agents.sample(action, place, async (prompt) => {
          prompts.push(prompt);
          return { kind: "answered", text: replyTo(prompt), finish: "stop", usage };
        }),
    }),
  });
  await one.play(60 * minute);
  return { one, prompts };
}

it.skipIf(!isolates)(
  "builds, revises and moves modules without a person",
  async () => {
    const { one, prompts } = await played();
    const run = one.run();
    expect(blockedUnits(run)).toEqual([]);
    expect(run.phase).toEqual({ kind: "done" });
    expect(run.plan.entry).toEqual(["src/parse.ts"]);
    const files = Object.fromEntries(one.summary().files);
    expect(files["src/types.ts"]).toContain("Token");
    expect(files["src/read.ts"]).toContain("function parse");
    expect(files["src/parse.ts"]).toBeUndefined();

    const of = (id: string) => prompts.filter(({ about }) => about.unit?.id === id);
    // Three solvers, an examiner and five voters; then also two authors of tests and a second try.
    expect([of("u1").length, of("u4").length]).toEqual([9, 12]);
    expect(of("u4").flatMap(({ turns }) => turns?.[0]?.feedback ?? [])).toEqual([
      expect.stringContaining("not exported: src/parse.ts#parse"),
    ]);
    for (const { user } of [...of("u3"), ...of("u4")]) {
      expect(user).toContain("interface Token");
      expect(user).toContain("parse(text: string): object;");
      expect(user).not.toMatch(/interface Digit|find module|Error: wording/u);
    }
  },
  300_000,
);
