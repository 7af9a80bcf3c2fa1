// Whole checks in the sandbox, with and without a model.
import { afterAll, describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";
import type { Sandbox } from "../../../src/core/verify/sandbox-port.ts";
import { baseProject } from "../../../src/engine/verification/sandbox.ts";
import type { CheckAgent, CheckedChange } from "../../../src/features/check/engine/context.ts";
import { checkMarkdown, checkSarif, checkText } from "../../../src/features/check/report/result.ts";
import { examineChange } from "../../../src/features/vote/engine/examine-change.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { nodeTest } from "../../cli/halves.ts";
import { edit, probing, scripted } from "../scripted.ts";
import { sharingJobs, withFewerVariants } from "../sharing.ts";

type Files = Readonly<Record<string, string>>;

const source = (first: string, second = "return text.length;") =>
  `export function initial(text) {\n  ${first}\n}\n\nexport function size(text) {\n  ${second}\n}\n`;
const testOf = (name: string, body: string) =>
  'import assert from "node:assert";\nimport { test } from "node:test";\n' +
  `import { initial } from "../index.js";\ntest("${name}", () => { ${body} });\n`;
const library: Files = {
  "package.json": '{"type": "module", "main": "index.js", "scripts": {"test": "node --test"}}',
  "index.js": source("return text.charAt(0).toUpperCase();"),
  "test/a.test.js": testOf("first letter", 'assert.equal(initial("ab"), "A");'),
};
const throwing = { "index.js": source("return text[0].toUpperCase();", "return +text.length;") };
/** Several tests check this change, and so share its jobs. */
const careless = {
  ...throwing,
  "test/b.test.js": testOf("idle", 'assert.equal(initial("z"), "Z");'),
  "bench/run.js": "console.time();\n",
};

/** A program whose tests make no call that could be varied. */
const program = (body: string): Files => ({
  greet: `#!/bin/sh\n${body}\n`,
  "package.json": library["package.json"] ?? "",
  "test/a.test.js": 'import { test } from "node:test";\ntest("nothing", () => {});\n',
});
const greeting = program('echo "hello ${1:-world}"');
const probe = probing("show 'sh greet'\nshow 'sh greet you'\nshow 'date +%N'");

const real = isolates ? await opened() : null;
afterAll(() => real?.close());
const shared = sharingJobs(real as Sandbox);
const settings = { ...defaultConfig, test: nodeTest };
/** The test command is detected, so npm starts a process for each file. */
const detecting = { settings: defaultConfig };

async function check(
  base: Files,
  changed: Files,
  agent: CheckAgent | null = null,
  more: Partial<CheckedChange> & { readonly mayFix?: boolean } = {},
) {
  const tree = withFiles(new Map(), base);
  const repository = { installation: 0, id: 1, owner: "a", name: "b" };
  const change = {
    project: baseProject(repository, { head: sha("a".repeat(40)), tree }, defaultConfig),
    settings,
    head: withFiles(tree, changed),
    description: "Tidy up",
    trustsManifests: true,
    probes: [],
    ...more,
  };
  const view = shared();
  const sandbox: Sandbox = { ...view, run: (job) => view.run(withFewerVariants(job)) };
  return examineChange(change, { sandbox, syntax: await openSyntax(), agent }, more.mayFix);
}

describe.skipIf(!isolates)(`a check${needsBubblewrap}`, () => {
  it("finds a call that now throws, its line, and what proves nothing", async () => {
    expect(await check(library, careless)).toMatchObject({
      verdict: "regression",
      findings: [
        {
          call: expect.stringContaining('initial("")'),
          before: '""',
          after: expect.stringContaining("throws TypeError"),
          cause: { path: "index.js", line: 2, isProved: true },
        },
      ],
      idleTests: ["idle"],
      coverage: { lines: 2, ran: 1, unreached: [{ path: "index.js", lines: [6] }] },
    });
  });

  it("accepts a failure that the change's tests expect", async () => {
    const test = { "test/b.test.js": testOf("refuses", 'assert.throws(() => initial(""));') };
    expect(await check(library, { ...throwing, ...test })).toMatchObject({
      verdict: "passed",
      findings: [{ kind: "asked" }],
      idleTests: [],
    });
  });

  it("finds a call that fails after its test was deleted", async () => {
    const guarded = source('if (!text) return "";\n  return text[0].toUpperCase();');
    const base = { ...library, "index.js": guarded, "test/a.test.js": testOf("a", 'initial("");') };
    const changed = {
      "index.js": source("return text[0].toUpperCase();"),
      "test/a.test.js": testOf("a", ""),
    };
    expect(await check(base, changed)).toMatchObject({
      verdict: "regression",
      findings: [{ call: expect.stringContaining('initial("")') }],
    });
  });

  it("does not pass a removal that nothing ran", async () => {
    const first = "return text.charAt(0).toUpperCase();";
    const guarded = source(first, "if (!text) return 0;\n  return text.length;");
    expect(await check({ ...library, "index.js": guarded }, library)).toMatchObject({
      verdict: "unjudged",
      coverage: { unreached: [{ path: "index.js", lines: [6] }] },
    });
  });

  it("compares the callers of code that reads a changed data file", async () => {
    const reader = `import { readFileSync as read } from "node:fs";
      export const initial = () => JSON.parse(read(new URL("words.json", import.meta.url))).a;`;
    const test = testOf("runs", "initial();");
    const base = { ...library, "index.js": reader, "test/a.test.js": test };
    expect(
      await check({ ...base, "words.json": '{"a": 1}' }, { "words.json": '{"b": 1}' }),
    ).toMatchObject({
      findings: [{ before: "1", after: "undefined", cause: { path: "words.json", line: 1 } }],
    });
  });

  it("tries a varied call of an earlier commit again, which a search would not find", async () => {
    const { probes = [] } = await check(library, careless);
    const rare = probes.map((one) => ({
      ...one,
      script: one.script.replace('[""]', '["seldom"]'),
    }));
    const first = `if ([...text].reverse().join("") === "modles") throw 1;
      return text.charAt(0).toUpperCase();`;
    const { findings } = await check(library, { "index.js": source(first) }, null, {
      probes: rare,
    });
    expect(findings).toMatchObject([{ kind: "regression", call: 'initial("seldom")' }]);
  });

  it("reports a test that the change breaks", async () => {
    const result = await check(
      library,
      { "index.js": "export const other = 1;\n" },
      null,
      detecting,
    );
    expect(result).toMatchObject({ verdict: "regression", brokenTests: [expect.any(String)] });
  });

  it("does not pass a change whose own test fails", async () => {
    const result = await check(library, { "test/b.test.js": testOf("red", "assert.fail();") });
    expect(result).toMatchObject({ verdict: "unjudged", because: "New tests fail: red." });
  });

  it.each([
    ['assert.equal(initial("b"), "C");', 'assert.equal(initial("c"), "D");', "unjudged"],
    ['throw new Error("no database");', "initial(null);", "unjudged"],
    ['throw new Error("no database");', 'throw new Error("no database");', "passed"],
  ])("holds a base that fails with `%s` against a new `%s`: %s", async (old, own, verdict) => {
    const base = { ...library, "test/b.test.js": testOf("old", old) };
    expect(await check(base, { "test/c.test.js": testOf("own", own) })).toMatchObject({ verdict });
  });

  it.each<[string, string, Partial<CheckedChange>]>([
    ["a test names it", '"NOTES.md"', {}],
    ["all tests are asked for", '"NOTES.m" + "d"', { runsAllTests: true }],
  ])("runs the tests for a document if %s", async (_, name, more) => {
    const body = `assert.ok(process.getBuiltinModule("fs").readFileSync(${name}).includes("a"));`;
    const base = { ...library, "NOTES.md": "a", "test/b.test.js": testOf("reads", body) };
    expect(await check(base, { "NOTES.md": "b" }, null, more)).toMatchObject({
      verdict: "regression",
    });
  });

  it("runs nothing for a document that only people read", async () => {
    expect(await check(library, { "README.md": "Hello" })).toMatchObject({
      verdict: "passed",
      notes: [expect.stringContaining("nothing was run")],
    });
  });

  it("does not pass a change to a language whose tests did not run", async () => {
    const base = {
      ...library,
      "api/sum.py": "def total(a):\n    return a\n",
      "api/test_sum.py": "from sum import total\ndef test_total():\n    assert total(1) == 1\n",
    };
    const harmless = { "index.js": source("return text.slice(0, 1).toUpperCase();") };
    const broken = { ...harmless, "api/sum.py": "def total(a):\n    return 0\n" };
    expect(await check(base, broken)).toMatchObject({
      verdict: "unjudged",
      because: expect.stringContaining("did not run, such as api/test_sum.py"),
    });
    expect(await check(base, harmless)).toMatchObject({ verdict: "passed" });
  });

  it("keeps what it has proved when the model fails", async () => {
    const call = () => () => Promise.reject(new Error("no credit"));
    const agent = { ...scripted({}).agent, call, isLasting: () => true };
    const { verdict, notes } = await check(library, careless, agent);
    expect([verdict, notes[0]]).toEqual(["regression", "The model came to no verdict: no credit."]);
  });

  it("uses tests that only the change makes run", async () => {
    const broken = { ...library, "test/a.test.js": 'import "absent";\n' };
    const notes = [expect.stringContaining("run only with the change")];
    expect(await check(broken, library, null, detecting)).toMatchObject({
      verdict: "passed",
      notes,
    });
  });

  it("finds a hang, and its line among many edits", async () => {
    const constants = (n: number) =>
      Array.from({ length: 12 }, (_, i) => `const a${i} = ${n};\n\n`).join("");
    const wait = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";
    const hanging = source(`while (!text) ${wait} return text.charAt(0).toUpperCase();`);
    const base = { ...library, "index.js": constants(1) + library["index.js"] };
    const changed = { "index.js": constants(2) + hanging };
    expect(await check(base, changed)).toMatchObject({
      verdict: "regression",
      findings: [{ after: "did not end in time", cause: { line: 26, isProved: true } }],
    });
  });

  it("names the whole title of a test that is gone", async () => {
    const title = "one word; two words. Both count";
    const { flags } = await check(
      { ...library, "test/b.test.js": testOf(title, "") },
      { "test/b.test.js": testOf("nothing", "") },
    );
    expect(flags.map(({ text }) => text)).toEqual([`the test "${title}" is gone`]);
  });

  it("does not pass another version of an imported package without a comparison", async () => {
    const using = (version: string) => ({
      "package.json": `{"type": "module", "scripts": {"test": "node --test"},
        "peerDependencies": {"ms": "${version}"},
        "peerDependenciesMeta": {"ms": {"optional": true}}}`,
    });
    const base = { ...library, ...using("1.0.0"), "time.js": 'export { default } from "ms";\n' };
    expect(await check(base, using("2.0.0"))).toMatchObject({
      verdict: "unjudged",
      because: expect.stringMatching(/updates ms, which time\.js uses/u),
    });
  });

  it("flags a weakened test", async () => {
    const { flags } = await check(library, { "test/a.test.js": testOf("first letter", "") });
    const text = expect.stringMatching(/^\d assertions became 0$/u);
    expect(flags).toEqual([{ id: "test-weakened", path: "test/a.test.js", line: null, text }]);
  });

  it("does not pass a change of which it compared no call", async () => {
    expect(await check(greeting, program('echo "hello $1"'))).toMatchObject({
      verdict: "unjudged",
    });
  });

  it("tells the agent which lines are uncompared, and counts those that it reaches", async () => {
    const script = probing('import { size } from "./index.js";\nshow(() => size("ab"));');
    const { agent, prompts } = scripted({ "examination 1": [script] });
    const same = source("return text.charAt(0).toUpperCase();", "return +text.length;");
    const result = await check(library, { "index.js": same }, agent);
    expect(prompts[0]?.user).toContain("index.js:6");
    expect(result).toMatchObject({ verdict: "passed", findings: [], coverage: { compared: 1 } });
  });

  const [bad, fine] = [
    "fault: The default is lost.\ncall: $ sh greet\nshould: as today",
    "approve\nharmless: Nobody needs the default.\ncall: $ sh greet",
  ];

  it("repeats the probe of an earlier finding until that is fixed", async () => {
    const agentWith = (probes: string[]) =>
      scripted({ "examination 1": [...probes, bad], "vote 2": [bad] }).agent;
    const broken = program('echo "hello $1"');
    const { probes = [] } = await check(greeting, broken, agentWith([probe]));
    const blind = probing("show 'sh greet you'");
    expect(await check(greeting, broken, agentWith([blind]), { probes })).toMatchObject({
      verdict: "regression",
      findings: [{ call: "sh greet" }],
      probes,
    });
    const fixed = program('echo hello "${1:-world}"');
    expect(await check(greeting, fixed, agentWith([blind]), { probes })).toMatchObject({
      verdict: "passed",
      probes: [],
    });
  });

  it("counts no line of a benchmark", async () => {
    const { coverage } = await check(library, careless);
    expect(coverage?.lines).toBe(2);
  });

  it("shows a wrong result of a new option, but not as a regression", async () => {
    const call = bad.replace("greet", "greet --twice");
    const { agent } = scripted({ "examination 1": [call], "vote 2": [call] });
    const head = program('[ "$1" = --twice ] || echo "hello ${1:-world}"');
    expect(await check(greeting, head, agent, { description: "Add --twice." })).toMatchObject({
      verdict: "passed",
      findings: [{ kind: "difference", call: "sh greet --twice" }],
    });
  });

  it.each([
    ["two objections", [bad, bad], "regression", "regression"],
    ["two approvals", [fine, fine], "passed", "harmless"],
    ["an outvoted objection", [bad, fine, fine, fine], "passed", "difference"],
    ["an outvoted approval", [fine, bad, bad, bad], "regression", "regression"],
    ["divided voters", [fine, bad, fine, bad, fine, bad], "unjudged", "difference"],
  ])("judges a command line after %s", async (_, [first = "", ...votes], verdict, kind) => {
    const replies = Object.fromEntries(votes.map((text, i) => [`vote ${i + 2}`, [text]]));
    const { agent, prompts } = scripted({ ...replies, "examination 1": [probe, first] });
    expect(await check(greeting, program('echo "hello $1"'), agent)).toMatchObject({
      verdict,
      findings: [{ kind, call: "sh greet", before: expect.stringContaining("hello world") }],
    });
    expect(prompts).toHaveLength(2 + votes.length);
    expect(prompts.at(-1)?.user).not.toMatch(/is lost|Nobody needs/u);
  });

  it("asks one more voter about a failure that only the last has seen", async () => {
    const first = probing("show 'sh greet you'");
    const { agent, prompts } = scripted({ "examination 1": [first], "vote 2": [probe] });
    await check(greeting, program('echo "hi ${1?}"'), agent);
    expect(prompts.at(-1)).toMatchObject({
      about: { task: { n: 2 } },
      user: expect.stringContaining("now: exits with code"),
    });
  });

  it("lets agents cite a varied call, and offers its correction with a test", async () => {
    const objection = 'fault: Empty text throws.\ncall: initial("")\nshould: as today';
    const correction = [
      edit("index.js", "text[0]", '(text[0] ?? "")'),
      edit("test/b.test.js", '"Z");', '"Z"); assert.equal(initial(""), "");'),
    ].join("\n");
    const { agent } = scripted({
      "examination 1": [objection],
      "vote 2": [objection],
      "fix: examination 1": [`summary: Guarded.\n${correction}`],
    });
    const result = await check(library, careless, agent, { mayFix: true });
    expect(result).toMatchObject({
      verdict: "regression",
      findings: [{ reason: "Empty text throws.", cause: { line: 2, isProved: true } }],
      fix: { repairs: ["Empty text throws."] },
      commits: [{ edits: [{ path: "index.js" }, { path: "test/b.test.js" }] }],
    });
  });

  it("shows each limitation of its voters and its corrector once", async () => {
    const objection = 'fault: Empty text throws.\ncall: initial("")\nlimitation: No emoji.';
    const { agent } = scripted({
      "examination 1": [objection],
      "vote 2": [objection],
      "fix: examination 1": [
        `summary: Guarded.\nlimitation: No null.\n${edit("index.js", "text[0]", '(text[0] ?? "")')}`,
        "ANSWER as it is",
      ],
    });
    const result = await check(library, careless, agent, { mayFix: true });
    expect(result.notes.filter((one) => one.includes("limitation"))).toEqual([
      "An agent states a limitation: No emoji.",
      "An agent states a limitation: No null.",
    ]);
  });

  it("formats a fix, builds its committed output, and asks one voter about it", async () => {
    const objection = 'fault: Empty text throws.\ncall: initial("")\nshould: as today';
    const correction = [
      edit("index.js", "text[0]", '(text[0]??"")'),
      edit("test/a.test.js", '"A");', '"A"); assert.equal(initial(""), "");'),
    ].join("\n");
    const { agent, prompts } = scripted({
      "examination 1": [objection],
      "vote 2": [objection],
      "fix: examination 1": [`summary: Guarded.\n${correction}`],
    });
    const withCopy = (files: Files) => ({ ...files, "dist/index.js": files["index.js"] ?? "" });
    const tools = { format: "sed -i 's/]??/] ?? /' {files}", setup: "cp index.js dist/index.js" };
    const terms = { mayFix: true, settings: { ...settings, ...tools } };
    const { fix } = await check(withCopy(library), withCopy(throwing), agent, terms);
    expect(fix?.diff).toContain("dist/index.js");
    expect(fix?.diff.match(/^\+.*text\[0\] \?\? ""/gmu)).toHaveLength(2);
    expect(prompts.filter(({ user }) => user.includes("<the correction "))).toHaveLength(1);
  });

  it.each([
    [false, "passed"],
    [true, "regression"],
  ])("holds a change against its issue, with failOnFaults %s", async (failOnFaults, verdict) => {
    const claims = [
      "fault: A third name is lost.\ncall: $ sh greet a b c\nshould: a b c\nquote: Greet all names",
      "fault: It is too quiet.\ncall: $ sh greet a\nshould: HELLO\nquote: shout every word",
      "decision: Spaces divide names.\ncall: $ sh greet a b\nor: Commas do.",
    ];
    const { agent } = scripted({ "examination 1": [probe, claims.join("\n")] });
    const terms = {
      issue: "Greet all names.",
      settings: { ...settings, pulls: { failOnFaults } },
    };
    const result = await check(greeting, program("echo hello ${1:-world} $2"), agent, terms);
    expect(result).toMatchObject({
      verdict,
      faults: [
        { call: "sh greet a b c", before: 'prints "hello a\\n"', after: 'prints "hello a b\\n"' },
      ],
      decisions: [{ call: "sh greet a b", others: ["Commas do."] }],
    });
    expect(checkText(result)).toMatch(
      /^Fault: A third name[^]*says “Greet all names”[^]*\n1 fault\./u,
    );
    expect(checkMarkdown(result)).toContain("Decision: Spaces divide names");
    expect(checkSarif(result).runs[0]?.results.map(({ ruleId }) => ruleId)).toContain("fault");
  });

  it("reports a crash of a new option as a fault, and tells the next voter", async () => {
    const { agent, prompts } = scripted({
      "examination 1": ["fault: It fails.\ncall: $ sh greet --twice\nshould: as today"],
    });
    const head = program('[ "$1" != --twice ] && echo "hello ${1:-world}"');
    expect(await check(greeting, head, agent, { issue: "Add --twice." })).toMatchObject({
      verdict: "passed",
      findings: [],
      faults: [{ says: "It fails." }],
    });
    expect(prompts.at(-1)?.user).toContain("It fails: `sh greet --twice`");
  });

  it("fails for a regression that quotes the issue, and says so in other words", async () => {
    const quoting = bad.replace("as today", "the world, as before\nquote: Keep the default");
    const { agent } = scripted({ "examination 1": [quoting], "vote 2": [quoting] });
    const terms = { issue: "Keep the default name." };
    const result = await check(greeting, program('echo "hello $1"'), agent, terms);
    expect(result.verdict).toBe("regression");
  });

  it("keeps two faults that one call shows after different set-ups", async () => {
    const about = (name: string) => [
      `setup: $ who=${name}\nfault: ${name} is quiet.\ncall: $ sh greet $who\nquote: Shout all names`,
    ];
    const { agent } = scripted({ "examination 1": about("Ann"), "vote 2": about("Bob") });
    const terms = { issue: "Shout all names." };
    const { faults } = await check(greeting, program('echo "hello $1"'), agent, terms);
    expect(faults?.map(({ says }) => says)).toEqual(["Ann is quiet.", "Bob is quiet."]);
  });
});
