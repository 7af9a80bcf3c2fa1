// The whole app with its real agents, whose model answers from a book of one unit.
import { openBook } from "../../src/adapters/answer-book/model.ts";
import { parseBook } from "../../src/adapters/answer-book/parse.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { gateName } from "../../src/core/run/names.ts";
import { blockedUnits } from "../../src/core/run/next.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import type { Model } from "../../src/engine/ports.ts";
import { until } from "../until.ts";
import { stage, type Scene } from "./stage.ts";

export const quick = "vote: {scripts: 0, replan: false}\n";
export const request = "round(-2.5) should be -3.";
export const rounding = "export function round(x) {\n  return Math.round(x);\n}\n";

export const edit = (path: string, old: string, text: string): string =>
  `@@ ${path}\n<<<<<<< old\n${old}\n=======\n${text}\n>>>>>>> new\n`;

export const fix = (path: string, more = ""): string =>
  edit(path, "  return Math.round(x);", `${more}  return Math.sign(x) * Math.round(Math.abs(x));`);

export interface Script {
  /** The unit's lines of the brief, from `files:` on. */
  readonly unit: string;
  readonly code: string;
  readonly tests?: string;
  /** What authors reply in place of `code`: at first, and once they are told of a problem. */
  readonly first?: string;
  readonly later?: string;
}

/** The text of an answer book. */
export function bookOf(script: Script): string {
  const entry = (text: string) => ({ odds: { wrong: 0 }, right: [{ text }] });
  const brief =
    `kind: change\nunit: Round halves\ndoes: Round away from zero.\n${script.unit}\n` +
    `must: Halves are rounded away from zero.\nquote: ${request}\n`;
  const tests = script.tests && { tests: entry(script.tests) };
  const units = [{ unit: "Round halves", code: entry(script.code), ...tests }];
  const choice = { right: 1, other: 0, none: 0 };
  const odds = { truncated: 0, overlong: 0, misformatted: 0, refusing: 0 };
  return JSON.stringify({ book: 3, choice, odds, brief: entry(brief), units });
}

/** Solves `request` in `src/round.js`, with a test. */
export const halves: Script = {
  unit: "files: src/round.js\ntests: test/halves.test.js",
  code: fix("src/round.js"),
  tests:
    '@@ test/halves.test.js new\n```\nimport { equal } from "node:assert";\n' +
    'import { it } from "node:test";\nimport { round } from "../src/round.js";\n\n' +
    'it("halves", () => equal(round(-2.5), -3));\n```\n',
};

export async function scripted(script: Script, scene: Scene) {
  const book = parseBook(bookOf(script));
  assert(book.ok, JSON.stringify(book));
  const syntax = await openSyntax();
  const answers = openBook({ book: book.value, seed: 1 });
  const prompts: Prompt[] = [];
  const model: Model = {
    ...answers,
    async sample(prompt, draw) {
      prompts.push(prompt);
      const sample = await answers.sample(prompt, draw);
      const turn = prompt.turns?.length ? script.later : script.first;
      const text = prompt.about.task.role === "code" ? turn : undefined;
      return text && sample.kind === "answered" ? { ...sample, text } : sample;
    },
  };
  const agents = openAgents(syntax, machineTimeSlices(), ["book"]);
  const s = await stage({ speed: 20, ...scene, agents, model });
  return {
    ...s,
    /** All that the agents of a role were shown. */
    shown: (role: string) =>
      JSON.stringify(prompts.filter(({ about }) => about.task.role === role)),
    /** Waits for the gate's conclusion on the first pull request. */
    async gated() {
      const read = async () => {
        const [pull] = await s.pulls();
        return pull && { pull, gate: await s.check(pull.head.sha, gateName) };
      };
      await until("the gate concludes", async () => {
        const [issue] = s.events.flatMap((one) => (one.kind === "started" ? one.issue.number : []));
        const blocked = issue === undefined ? [] : blockedUnits(s.run(issue));
        const phase = issue === undefined ? null : s.run(issue).phase;
        assert(phase?.kind !== "failed", JSON.stringify(phase));
        assert(blocked.length === 0, JSON.stringify(blocked));
        return !!(await read())?.gate?.conclusion;
      });
      const found = await read();
      assert(found !== undefined, "the pull request stays");
      return {
        ...found.pull,
        conclusion: found.gate?.conclusion,
        gate: found.gate?.output.summary ?? "",
        evidence: found.gate?.output.text ?? "",
      };
    },
  };
}
