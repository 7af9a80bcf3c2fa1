// Whole votes in the sandbox, with and without a model.
import { afterAll, describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert, sha } from "../../../src/core/kernel.ts";
import { baseProject, withoutInstall } from "../../../src/engine/verification/sandbox.ts";
import type { CheckAgent } from "../../../src/features/check/engine/context.ts";
import { holdVote } from "../../../src/features/vote/engine/vote.ts";
import { voteText } from "../../../src/features/vote/report/terminal.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { isFull } from "../../full.ts";

type Files = Readonly<Record<string, string>>;

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());

const code = (body: string): Files => ({
  "index.js": `export function round(n) {\n  ${body}\n}\n`,
});
const testOf = (name: string, input: number, wanted: number): Files => ({
  [`${name}.test.js`]:
    'import assert from "node:assert";\nimport { test } from "node:test";\n' +
    `import { round } from "./index.js";\ntest("${name}", () => assert(round(${input}) === ${wanted}));\n`,
});
const base = {
  "package.json": '{ "type": "module", "private": true, "scripts": { "test": "node --test" } }',
  ...code("return Math.round(n);"),
  ...testOf("old", 2.4, 2),
};
const right = code("return Math.sign(n) * Math.round(Math.abs(n));");
const narrow = code("return n === -2.5 ? -3 : Math.round(n);");
const twin = code("return n !== -2.5 ? Math.round(n) : -3;");

async function vote(
  candidates: Readonly<Record<string, Files>>,
  agent: CheckAgent | null = null,
  script?: string,
) {
  assert(sandbox !== null, "these tests are skipped without a sandbox");
  const tree = withFiles(new Map(), base);
  const repository = { installation: 0, id: 1, owner: "a", name: "b" };
  const commit = { head: sha("a".repeat(40)), tree };
  const poll = {
    project: withoutInstall(baseProject(repository, commit, defaultConfig)),
    settings: defaultConfig,
    issue: { title: "Halves round away from zero", body: "round(-2.5) should be -3." },
    givenProbe: script === undefined ? undefined : { script, extension: ".js" },
    entrants: Object.entries(candidates).map(([name, files]) => ({
      name,
      tree: withFiles(tree, files),
    })),
  };
  const { result, commits } = await holdVote(poll, { sandbox, syntax: await openSyntax(), agent });
  return { ...result, commits, standings: result.candidates.map(({ standing }) => standing) };
}

/** Its ballots know that -1.5 rounds to -2, and accept all else. */
function scripted(verdict: string, repair = "Math.sign(n) * Math.round(Math.abs(n))") {
  const ballots: string[] = [];
  const script =
    '```js\nimport { round } from "./index.js";\n' +
    "show(() => round(-2.5));\nshow(() => round(-1.5));\n```";
  const agent: CheckAgent = {
    call(name) {
      let replies = 0;
      return async (prompt) => {
        const whole = JSON.stringify(prompt).replaceAll("\\n", "\n");
        const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
        let text = (replies += 1) === 1 ? script : "none";
        if (name === "repair") {
          text = `@@ index.js\n<<<<<<< old\nMath.round(n)\n=======\n${repair}\n>>>>>>> new`;
        } else if (name !== "probe") {
          ballots.push(whole);
          const row = /^round\(-1\.5\)\n.*\n((?: +\[.*\n)+)/mu.exec(whole)?.[1] ?? "";
          const still = /\[(\d+)\] round\(-1\.5\) still/u.exec(whole)?.[1];
          const named = verdict === "open" ? /(?<=\[)\d+/gu : /\d+(?=\] (?:as today|0))/gu;
          const all = whole.match(/(?<=^ *\[)\d+/gmu) ?? [];
          const wrong = still ?? row.match(named)?.join(" ");
          const example = /^round\(-2\.5\)\n.*\n +\[(\d+)\] -3/mu.exec(whole)?.[1];
          text = `${example ? `asked: ${example}\n` : ""}fine: ${all.filter((one) => one !== example).join(" ")}\n${verdict}: ${wrong ? `${wrong} - it is a half` : "none"}`;
        }
        return { kind: "answered", text, finish: "stop", usage };
      };
    },
    seed: "seed",
    windowTokens: null,
    isShortOfMoney: () => false,
  };
  return { agent, ballots };
}

describe.skipIf(!isolates)(`a vote${needsBubblewrap}`, { timeout: 240_000 }, () => {
  it("asks about the call that divides the most candidates", async () => {
    const { question } = await vote(
      {
        idle: code("return Math.round(+n);"),
        away: right,
        zero: code("return n === -2.5 ? -3 : n === -11.5 ? 0 : Math.round(n);"),
      },
      null,
      'import { round } from "./index.js";\nshow(() => round(-2.5));\nshow(() => round(-11.5));',
    );
    expect(question).toContain("round(-11.5)");
  });

  it("elects without a model the one that passes everybody's tests", async () => {
    const result = await vote({
      narrow: { ...narrow, ...testOf("issue", -2.5, -3) },
      breaking: { ...code("return Math.ceil(n);"), ...testOf("old", 2, 2) },
      right: { ...right, ...testOf("other", -1.5, -2) },
      idle: testOf("more", 1, 1),
      garbled: code("return Math.round(n));"),
    });
    expect(result.standings).toEqual(["behind", "refused", "winner", "left out", "left out"]);
    expect(result.candidates[4]?.reasons).toEqual([expect.stringContaining("build: index.js")]);
    expect(result.offer).toMatchObject({ on: "right", testsOf: ["narrow"], repairs: [] });
    expect(result.commits?.flatMap(({ edits }) => edits)).toMatchObject([
      { path: "issue.test.js" },
    ]);
    expect(voteText(result)).toMatch(/^the test ".*old" +passes +passes +✗ fails +passes$/mu);
    expect(voteText(result)).toMatch(
      /^breaking \(\d+ lines\) is refused:\n {2}it breaks the test/mu,
    );
    expect(voteText(result)).toMatch(/\nWinner: right$/u);
  });

  it.runIf(isFull)(
    "lets no candidate refuse a rival by a test that pins today's fault",
    async () => {
      const result = await vote({
        narrow: { ...narrow, ...testOf("pin", -1.5, -1), ...testOf("pin2", -3.5, -3) },
        right: { ...right, ...testOf("other", -1.5, -2) },
      });
      expect([result.winner, ...result.standings]).toEqual([null, "open", "open"]);
    },
  );

  it.runIf(isFull)(
    "takes a test for outdated that each candidate rewrites in its own way",
    async () => {
      const { standings } = await vote({
        up: { ...code("return Math.ceil(n);"), ...testOf("old", 2.4, 3) },
        exact: { ...code("return n;"), ...testOf("old", 2.4, 2.4) },
      });
      expect(standings).toEqual(["open", "open"]);
    },
  );

  it("elects nobody without a model if nothing shows a change", async () => {
    const { winner, because } = await vote({
      a: code("return Math.round(+n);"),
      b: code("return Math.round(n + 0);"),
    });
    expect([winner, because]).toEqual([null, expect.stringContaining("No test and no call")]);
  });

  it("elects the one right candidate against two that agree, with blind ballots", async () => {
    const { agent, ballots } = scripted("misses");
    const third = { ...right, ...testOf("slip", 1, 2) };
    const result = await vote({ first: narrow, second: twin, third }, agent);
    expect(result.notes).toEqual([expect.stringMatching(/^third fails tests of its own/u)]);
    expect(result.standings).toEqual(["refused", "refused", "winner"]);
    expect(voteText(result)).toMatch(/^round\(-1\.5\) +-1 +✗ -1 +✗ -1 +-2$/mu);
    expect(voteText(result)).toMatch(/^round\(-2\.5\) +-2 +-3 +-3 +-3$/mu);
    expect(ballots.join()).not.toMatch(/third|\] [A-C]( [A-C])*: /u);
  });

  const twins = { a: narrow, b: twin };

  it("offers a repair if all share a fault, once the ballots accept it", async () => {
    const result = await vote(twins, scripted("breaks").agent);
    expect(voteText(result)).toMatch(/\nWinner: a, which has a fault$/u);
    expect(result.offer?.repairs).toEqual([expect.stringContaining("round(-1.5)")]);
    expect(result.offer?.diff).toContain("Math.sign(n)");
  });

  it("elects one that solves part of the issue where none solves all", async () => {
    const result = await vote(twins, scripted("misses").agent);
    expect(voteText(result)).toMatch(/\nWinner: a, which has a fault$/u);
  });

  it("refuses all that miss the issue's example, and still offers a repair", async () => {
    const idle = { a: code("return Math.round(n) + 0;"), b: code("return 0 + Math.round(n);") };
    const { verdict, offer } = await vote(idle, scripted("misses").agent);
    expect([verdict, offer?.on]).toEqual(["refused", "a"]);
  });

  it.each(["Math.ceil(n)", "(n === -1.5 ? 0 : Math.round(n))"])(
    "offers no repair that a test or a ballot refuses: %s",
    async (repair) => {
      const { offer, notes } = await vote(twins, scripted("breaks", repair).agent);
      expect([offer, notes]).toEqual([null, ["A repair of a did not succeed."]]);
    },
  );

  it("elects nobody if no ballot is usable, and still shows what the tests say", async () => {
    const tested = { ...right, ...testOf("other", -1.5, -2) };
    const { verdict, standings, notes } = await vote(
      { narrow, tested },
      scripted("misses: 999\nfine").agent,
    );
    expect([verdict, ...standings]).toEqual(["undecided", "behind", "open"]);
    expect(notes).toEqual([expect.stringContaining("Fixed rules had")]);
  });

  it("asks where the ballots leave the deciding call open, however many agree", async () => {
    const result = await vote({ a: narrow, b: narrow, c: right }, scripted("open").agent);
    expect([result.verdict, ...result.standings]).toEqual(["undecided", "open", "open", "open"]);
    expect(result.question).toContain("What should `round(-1.5)` give?");
  });
});
