// Whole votes in the sandbox, with and without a model.
import { afterAll, describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert, sha } from "../../../src/core/kernel.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { baseProject, withoutInstall } from "../../../src/engine/verification/sandbox.ts";
import type { CheckAgent } from "../../../src/features/check/engine/context.ts";
import { holdVote } from "../../../src/features/vote/engine/vote.ts";
import { voteText } from "../../../src/features/vote/report/terminal.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { nodeTest } from "../../cli/halves.ts";
import { edit, probing, scripted } from "../scripted.ts";
import { sharingJobs, withFewerVariants } from "../sharing.ts";

type Files = Readonly<Record<string, string>>;

const real = isolates ? await opened() : null;
afterAll(() => real?.close());
const shared = real && sharingJobs(real);

const code = (body: string): Files => ({
  "index.js": `export function round(n) {\n  ${body}\n}\n`,
});
const testOf = (name: string, input: number, wanted: number): Files => ({
  [`${name}.test.js`]:
    'import assert from "node:assert";\nimport { test } from "node:test";\n' +
    `import { round } from "./index.js";\ntest("${name}", () => assert(round(${input}) === ${wanted}));\n`,
});
const base = {
  "package.json": '{ "type": "module", "private": true }',
  ...code("return Math.round(n);"),
  ...testOf("old", 2.4, 2),
};
const right = code("return Math.sign(n) * Math.round(Math.abs(n));");
const narrow = code("return n === -2.5 ? -3 : Math.round(n);");
const twin = code("return n !== -2.5 ? Math.round(n) : -3;");

/** @param more further files of the base. A package.json among them names the test command. */
async function vote(
  candidates: Readonly<Record<string, Files>>,
  agent: CheckAgent | null = null,
  script?: string,
  more: Files = {},
) {
  assert(shared !== null, "these tests are skipped without a sandbox");
  const view = shared();
  const sandbox = { ...view, run: (job: SandboxJob) => view.run(withFewerVariants(job)) };
  const tree = withFiles(new Map(), { ...base, ...more });
  const repository = { installation: 0, id: 1, owner: "a", name: "b" };
  const commit = { head: sha("a".repeat(40)), tree };
  const poll = {
    project: withoutInstall(baseProject(repository, commit, defaultConfig)),
    settings: { ...defaultConfig, test: "package.json" in more ? null : nodeTest },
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

const probe = probing(
  'import { round } from "./index.js";\nshow(() => round(-2.5));\nshow(() => round(-1.5));',
);
const claim = (kind: string) => `${kind}: Other halves still round up.\ncall: round(-1.5)`;
const objection = `setup: import { round } from "./index.js";\n${claim("fault")}\nshould: -2\nquote: round away from zero`;
const correction = (text = "Math.sign(n) * Math.round(Math.abs(n))") =>
  [
    edit("index.js", "Math.round(n)", text),
    edit("old.test.js", "=== 2));", '=== 2));\ntest("half", () => assert(round(-1.5) === -2));'),
  ].join("\n");
const examining = (...answers: string[]) => scripted({ "examination 1": [probe, ...answers] });

describe.skipIf(!isolates)(`a vote${needsBubblewrap}`, { timeout: 240_000 }, () => {
  it("continues an examination whose question an upgrade has reworded", async () => {
    const stored = new Map<string, string>();
    const saved = (name: string) => ({
      load: async () => stored.get(name) ?? null,
      async save(json: string) {
        const older = { ...JSON.parse(json), subject: "other", promptVersion: undefined };
        stored.set(name, JSON.stringify(older));
      },
    });
    const { agent } = examining();
    const turns: number[] = [];
    const call: CheckAgent["call"] = (name) => (prompt) =>
      turns.push(prompt.turns?.length ?? 0) > 1
        ? Promise.reject(new Error("killed"))
        : agent.call(name)(prompt);
    const hold = () => vote({ right, narrow }, { ...agent, saved, call });
    await expect(hold()).rejects.toThrow("killed");
    await expect(hold()).rejects.toThrow("killed");
    expect(turns).toEqual([0, 1, 1]);
  });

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

  it("lets no candidate refuse a rival by a test that pins today's fault", async () => {
    const result = await vote({
      narrow: { ...narrow, ...testOf("pin", -1.5, -1), ...testOf("pin2", -3.5, -3) },
      right: { ...right, ...testOf("other", -1.5, -2) },
    });
    expect([result.winner, ...result.standings]).toEqual([null, "open", "open"]);
  });

  it("takes a test for outdated that each candidate rewrites in its own way", async () => {
    const { standings } = await vote({
      up: { ...code("return Math.ceil(n);"), ...testOf("old", 2.4, 3) },
      exact: { ...code("return n;"), ...testOf("old", 2.4, 2.4) },
    });
    expect(standings).toEqual(["open", "open"]);
  });

  it("lets no examiner call a whole test command outdated that still fails", async () => {
    const { winner, because } = await vote(
      { up: code("return Math.ceil(n);"), narrow },
      examining("ANSWER\nsummary: It is best.\noutdated: the test command", "ANSWER as it is")
        .agent,
      undefined,
      {
        "package.json": '{ "type": "module", "scripts": { "test": "node test.js" } }',
        "test.js": 'import { round } from "./index.js";\nprocess.exit(round(2.4) - 2);\n',
      },
    );
    expect([winner, because]).toEqual([null, "The best candidate breaks an existing test."]);
  });

  it("elects nobody without a model if nothing shows a change", async () => {
    const { winner, because } = await vote({
      a: code("return Math.round(+n);"),
      b: code("return Math.round(n + 0);"),
    });
    expect([winner, because]).toEqual([null, expect.stringContaining("No test and no call")]);
  });

  it("lets nobody win without a model by rewriting a test", async () => {
    const up = { ...code("return Math.ceil(n);"), ...testOf("old", 2.4, 3) };
    expect((await vote({ up, right })).standings).toEqual(["open", "open"]);
  });

  it("names no winner with a fault that no voter corrects", async () => {
    const replies = { "examination 1": [probe, "summary: Short."], "vote 1": [objection] };
    const { winner, because } = await vote({ narrow, right }, scripted(replies).agent);
    expect([winner, because]).toEqual([null, expect.stringContaining("could correct")]);
  });

  it("names the shorter of two that behave alike, and says that they tie", async () => {
    const long = code("const size = Math.round(Math.abs(n));\n  return Math.sign(n) * size;");
    const short = {
      ...code("return Math.sign(n) * Math.round(Math.abs(n));"),
      ...testOf("other", -1.5, -2),
    };
    const result = await vote({ long, narrow, short });
    expect([result.winner, ...result.standings]).toEqual(["short", "equal", "behind", "winner"]);
    expect(voteText(result)).toContain("short ties with long: no test or call tells them apart.");
  });

  it("elects nobody without a model for agreement alone", async () => {
    const script = 'import { round } from "./index.js";\nshow(() => round(-1.5));';
    const result = await vote({ narrow, twin, right }, null, script);
    expect([result.verdict, ...result.standings]).toEqual(["undecided", "open", "open", "open"]);
    expect(voteText(result)).toMatch(/^round\(-1\.5\) +-1 +-1 +-1 +-2$/mu);
  });

  it("names the candidate that the examiner takes, with only the rows that decide", async () => {
    const unshown = "worse: The example fails.\ncall: round(-2.5)";
    const asked = "asked: A half rounds down.\ncall: round(-2.5)";
    const { agent, prompts } = examining(
      `take: C\nsummary: Versions A and B know one half.\n${claim("worse")}\n${unshown}\n${asked}`,
    );
    const result = await vote({ ann: narrow, bob: twin, carol: right }, agent);
    expect(result).toMatchObject({
      standings: ["refused", "refused", "winner"],
      why: "ann and bob know one half.",
      rows: [{ says: "Asked for: A half rounds down." }, { says: "Other halves still round up." }],
      offer: null,
    });
    expect(voteText(result)).toMatch(/round\(-1\.5\) +-1 +✗ -1 +✗ -1 +-2$/mu);
    expect(prompts.map(({ system, user }) => system + user).join()).not.toContain("carol");
  });

  it("shows the limitations that its examiner states", async () => {
    const { agent } = examining("summary: It is best.\nlimitation: Texts are not rounded.");
    expect(voteText(await vote({ right, narrow }, agent))).toContain(
      "An agent states a limitation: Texts are not rounded.",
    );
  });

  const twins = { a: narrow, b: twin };

  it("offers the corrected form with its decisions, but none that breaks a test", async () => {
    const decision = "decision: A half is a number.\ncall: round(-2.5)\nor: It is a text.";
    const { agent, prompts } = examining(
      `${claim("fault")}\n${decision}\n${correction("Math.ceil(n)")}`,
      `summary: Mended.\n${edit("index.js", "Math.ceil(n)", "Math.sign(n) * Math.round(Math.abs(n))")}`,
    );
    const result = await vote(twins, agent);
    expect(prompts[2]?.turns?.at(-1)?.feedback).toContain("Existing tests fail");
    expect(voteText(result)).toMatch(/corrected: -2\n.*\nWinner: a, which has a fault$/su);
    expect(result).toMatchObject({
      standings: ["winner", "behind"],
      offer: {
        repairs: ["Other halves still round up."],
        diff: expect.stringContaining("sign(n)"),
      },
      decisions: [{ call: "round(-2.5)", before: "-2", after: "-3" }],
    });
  });

  it("offers what a voter has corrected, once another approves", async () => {
    const { agent, prompts } = scripted({
      "examination 1": [probe, "summary: It is short."],
      "vote 1": [`${objection}\n${correction()}`],
    });
    const { offer } = await vote({ narrow, right }, agent);
    expect(offer).toMatchObject({ on: "narrow", repairs: ["Other halves still round up."] });
    expect(prompts.filter(({ about }) => about.task.role === "vote")).toHaveLength(2);
  });

  it("refuses all if none solves the issue, and still offers a branch", async () => {
    const idle = { a: code("return Math.round(n) + 0;"), b: code("return 0 + Math.round(n);") };
    const { agent } = examining(`unsolved\n${claim("fault")}\n${correction()}`);
    const { verdict, offer } = await vote(idle, agent);
    expect([verdict, offer?.on]).toEqual(["refused", "a"]);
  });

  it("names no winner that breaks a test, whatever the examiner says", async () => {
    const { agent } = examining("summary: It is best.", "ANSWER as it is", "ANSWER as it is");
    const { winner, because } = await vote({ up: code("return Math.ceil(n);"), right }, agent);
    expect([winner, because]).toEqual([null, "The best candidate breaks an existing test."]);
  });

  it("elects nobody if no examination is usable, and still shows what the tests say", async () => {
    const tested = { ...right, ...testOf("other", -1.5, -2) };
    const { verdict, standings, because, candidates } = await vote(
      { narrow, tested },
      scripted({}).agent,
    );
    expect([verdict, ...standings]).toEqual(["undecided", "behind", "open"]);
    expect(because).toContain("election has no result: no examination was usable");
    expect(candidates[0]?.reasons).toEqual(['it fails the new test "other" of tested']);
  });

  it("gives the model's failure as the cause", async () => {
    const call = () => () => Promise.reject(new Error("no credit"));
    const agent = { ...scripted({}).agent, call, isLasting: () => true };
    const { because } = await vote({ narrow, right }, agent);
    expect(because).toBe("The model's election has no result: no credit");
  });

  it("lets nobody win without a model by a test of its own helper", async () => {
    const helper = {
      "index.js": `${code("return Math.round(n);")["index.js"]}export const half = () => 0.5;\n`,
      "half.test.js":
        'import { test } from "node:test";\nimport * as all from "./index.js";\n' +
        'test("half", () => all.half());\n',
    };
    expect((await vote({ helper, right })).standings).toEqual(["open", "open"]);
  });

  it("names no winner that crashes where a faultless rival works", async () => {
    const guard = "if (n === 7) throw new RangeError();";
    const { agent } = examining(
      [
        'setup: import { round } from "./index.js";\nfault: Seven throws.\ncall: round(7)',
        edit("index.js", guard, ""),
        edit("old.test.js", "=== 2));", '=== 2));\ntest("seven", () => assert(round(7) === 7));'),
      ].join("\n"),
    );
    const crashing = code(`${guard}\n  return n < 0 ? -Math.round(-n) : Math.round(n);`);
    expect(await vote({ crashing, right }, agent)).toMatchObject({
      winner: null,
      standings: ["open", "open"],
      offer: { on: "crashing", repairs: ["Seven throws."] },
    });
  });

  it("names each candidate that has a rare fault", async () => {
    const { agent } = examining(`summary: It is short.\n${claim("remote")}`);
    const { notes } = await vote({ narrow, right, twin }, agent);
    expect(notes).toContainEqual(expect.stringMatching(/^A rare fault stays in narrow and twin:/u));
  });
});
