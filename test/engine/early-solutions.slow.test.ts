// Solvers read the issue for themselves, and begin beside the brief: real agents in a whole run.
import { describe, expect, it } from "vitest";
import { reportOf } from "../../src/core/comparison/coverage.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { regressionFlag } from "../../src/core/election/outcome.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { withFinal } from "../../src/core/pull-request/state.ts";
import { finalPull, unitPull } from "../../src/core/report/pull-request.ts";
import { endingText } from "../../src/cli/ending.ts";
import { countEarlySolvers } from "../../src/core/run/early-solutions.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Started } from "../../src/core/run/started.ts";
import type { Run } from "../../src/core/run/state.ts";
import { textAt, type Path } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { UnitContext } from "../../src/engine/agents/assignment.ts";
import { ownEarlySolution } from "../../src/engine/agents/solving/reuse-early-solution.ts";
import { awaitedPackages } from "../../src/features/new-packages/run.ts";
import { rowMark } from "../../src/languages/scripts.ts";
import { treeOf } from "../core/patch/trees.ts";
import { maintainer } from "../core/run/facts.ts";
import {
  append,
  imports,
  probing,
  right,
  source,
  suite,
  swap,
  testCase,
  usage,
} from "./agents/workplace.ts";
import { realAgents } from "./real.ts";
import { minute, stage, type Play, type Stage } from "./stage.ts";

const issue = { number: 7, title: "Round halves outwards", body: "round(-2.5) should be -3" };
const files = {
  [source]: "export function round(x) {\n  return Math.round(x);\n}\n",
  "src/money.mjs": 'export const currency = "zloty";\n',
  [suite]: imports + testCase("rounds halves up", 2.5, 3),
};

const unitLines = (title: string, path: string, tests = suite): string =>
  `unit: ${title}\ndoes: Use a lookup table.\nchoice: The table is called HALVES.\n` +
  `open: What minus zero gives.\nfiles: ${path}\ntests: ${tests}\n` +
  "must: Halves are also filtered.\nquote: round(-2.5) should be -3\n";
const oneUnit = `kind: change\n${unitLines("Round halves", source)}`;
const twoUnits = oneUnit + unitLines("Name the currency", "src/money.mjs", "none");
const question = "kind: question\nquestion: And ceil?\noption: Too\noption: Not";

const solution = (n: number, code = right): string =>
  swap(`${code} /* solver ${n} */`) + append(testCase("rounds negative halves", -2.5, -3));

/** Runs a probe or the cases of the one test file, on today's code or on the right one. */
const sandbox: Sandbox = {
  async run({ tree }) {
    const read = (wanted: string) =>
      [...tree.keys()].flatMap((path) => (path === wanted && textAt(tree, path)) || []).join();
    const isRight = read(source).includes("Math.sign");
    const round = (x: number) => (isRight ? Math.sign(x) * Math.round(Math.abs(x)) : Math.round(x));
    if (read(".quorum-script") !== "") {
      const lines = ['input "round(-2.5)"', `result "${round(-2.5)}"`, 'end ""'];
      const output = lines.map((line) => `${rowMark}${line}\n`).join("");
      const ran = read(source).includes("unreached") ? "" : reportOf([0]);
      return { kind: "finished", code: 0, output: output + ran, ms: 1 };
    }
    const cases = [...read(suite).matchAll(/test\("(.*)".*\n.*round\((.*)\), (.*)\)/gu)].map(
      ([, title, x, wanted], i) =>
        `${round(Number(x)) === Number(wanted) ? "" : "not "}ok ${i + 1} - ${title}`,
    );
    const output = ["TAP version 13", ...cases, `1..${cases.length}`].join("\n");
    return { kind: "finished", code: Number(output.includes("not ok")), output, ms: 1 };
  },
};

interface Scene extends Pick<Play, "dies" | "commitMs"> {
  readonly terms?: Partial<Started>;
  readonly files?: Readonly<Record<string, string>>;
  readonly vote?: string;
  /** Whether examiners compare a call before they answer. */
  readonly probes?: boolean;
  readonly testAuthors?: number;
  /** Agents hand in their answers by calling the tool, where they have it. */
  readonly callsTools?: true;
  /** How long the first run of the base's tests takes, and what it prints instead of a report. */
  readonly baseTests?: { readonly ms: number; readonly output?: string };
  readonly brief?: (prompt: Prompt) => string;
  readonly code?: (n: number, prompt: Prompt) => string;
  /** How long the agents of a role think, in virtual milliseconds. */
  readonly thinksMs?: Readonly<Record<string, number>>;
}

function playing({ brief = () => oneUnit, code = (n) => solution(n), ...scene }: Scene = {}) {
  const prompts: Prompt[] = [];
  const events: Event[] = [];
  const replyTo = (prompt: Prompt): string => {
    const { task } = prompt.about;
    if (task.role === "brief") return brief(prompt);
    if (task.role === "code") return code(task.n, prompt);
    if (task.role === "approval") return "approve: A";
    if (task.role === "examine" && scene.probes && !prompt.turns?.length)
      return probing("round(-2.5)");
    return task.role === "vote" ? (scene.vote ?? "approve") : "take: A";
  };
  const sleep = (ms: number) =>
    new Promise<void>((resolve) => one.time.at(one.time.now() + ms, resolve));
  const one: Stage = stage({
    ...scene,
    base: treeOf({ ...files, ...scene.files }),
    config: {
      vote: { ...defaultConfig.vote, scripts: 0, testAuthors: scene.testAuthors ?? 0 },
      test: scene.terms?.detectsTests ? null : "node --test",
    },
    terms: { issue, ...scene.terms },
    agents: (usual) => ({ ...realAgents, models: usual.models }),
    sandbox: () => ({
      async run(job) {
        const { ms = 0, output } = scene.baseTests ?? {};
        if (job.command.includes("--test") && one.run().baseTests.kind === "due") await sleep(ms);
        if (output) return { kind: "finished", code: 1, output, ms };
        return { ...(await sandbox.run(job)), ...(ms > 0 && { ms }) };
      },
    }),
    watch: (event) => void events.push(event),
    model: (usual) => ({
      ...usual,
      async sample(prompt) {
        prompts.push(prompt);
        await sleep(scene.thinksMs?.[prompt.about.task.role] ?? 1000);
        const written = replyTo(prompt);
        const text = /^(?:REUSE|PROBE|READ)/u.test(written) ? written : `ANSWER\n${written}`;
        const calls = [{ id: "1", name: "answer", arguments: JSON.stringify({ answer: text }) }];
        const reply = scene.callsTools && prompt.tools ? { text: "", calls } : { text };
        return { kind: "answered", ...reply, finish: "stop", usage };
      },
    }),
  });
  const of = (role: string) => prompts.filter(({ about }) => about.task.role === role);
  return { one, events, of };
}

function textOf(prompt: Prompt | undefined): string {
  assert(prompt !== undefined, "the agent was asked");
  return prompt.system + prompt.user;
}

const design = /lookup table|HALVES|minus zero|also filtered/u;

describe("the solvers of a plan's only unit", () => {
  it.each([
    ["before the brief", { brief: minute }],
    ["after the brief", { code: minute }],
  ])("are paid once when they answer %s, and never see it", async (_, thinksMs) => {
    const { one, of } = playing({ thinksMs });
    await one.play(900);
    expect([of("brief").length, of("code").length]).toEqual([1, 2]);
    await one.play(10 * minute);
    expect(one.run().units[0]?.phase).toMatchObject({ kind: "merged", won: { votes: 2 } });
    expect(of("code")).toHaveLength(2);
    expect(of("code").map(textOf).join()).not.toMatch(design);
    expect(textOf(of("examine")[0])).toContain("What minus zero gives");
    expect(one.run().plan.units[0]?.choices).toBeUndefined();
  });

  it("hear in their own conversation what the try of their early solution finds", async () => {
    const { one, of } = playing({
      code: (n, { turns }) =>
        turns?.length ? swap(right, "Math.floor(x)") : solution(n, "Math.floor(x)"),
    });
    await one.play(10 * minute);
    const [early, next] = of("code").filter(({ about }) => about.task.n === 0);
    expect(next?.turns?.[0]?.feedback).toContain("negative halves");
    expect(textOf(next)).toBe(textOf(early));
    expect(one.run().units[0]?.phase.kind).toBe("merged");
  });

  it("see no design either when they are asked later", async () => {
    const { one, of } = playing({
      brief: () => `kind: change\n${unitLines("Round halves", `${source}#HALVES, src/HALVES.mjs`)}`,
      code: (n) => (n === 0 ? "I cannot." : solution(n)),
    });
    await one.play(10 * minute);
    const later = of("code").filter(({ about }) => about.task.n === 2);
    expect(later).toHaveLength(1);
    expect(textOf(later[0])).not.toMatch(design);
    expect(textOf(later[0])).not.toContain("/* solver");
    expect(textOf(later[0])).toContain("return Math.round(x)");
  });

  it("share the brief's names with a separate author of tests, and nothing else", async () => {
    const { one, of } = playing({ testAuthors: 1, thinksMs: { code: minute, tests: minute } });
    await one.play(30_000);
    for (const text of [of("code")[0], of("tests")[0]].map(textOf)) {
      expect(text).toContain("The table is called HALVES");
      expect(text).not.toMatch(/lookup table|minus zero|also filtered/u);
    }
  });

  it.each([
    ["no contract of the brief", {}, false],
    ["the contracts of a plan that a person approves", { mode: "plan" }, true],
  ] as const)("are bound by %s", async (_, terms, isOffered) => {
    const ruling = { ...issue, body: `${issue.body}. Halves must never be rounded towards zero.` };
    const { one, of } = playing({ terms: { ...terms, issue: ruling } });
    await one.play(900);
    expect(textOf(of("brief")[0]).includes("contract:")).toBe(isOffered);
  });

  it("are not paid again after a crash between early solution and try", async () => {
    const { one, of, events } = playing({ thinksMs: { brief: minute }, commitMs: 20 });
    await one.play(30_000);
    expect(events.filter(({ kind }) => kind === "earlySolutionWritten")).toHaveLength(2);
    one.die();
    await one.play(10 * minute);
    expect(one.run().units[0]?.phase.kind).toBe("merged");
    expect(of("code")).toHaveLength(2);
  });
});

describe("an early solution", () => {
  it("goes to the solver with its number, in the unit that it concerns", async () => {
    const { one, of } = playing({
      brief: () => twoUnits,
      code: (n, { about }) =>
        about.unit?.id === "u2" ? swap("euro", "zloty", "src/money.mjs") : solution(n),
      thinksMs: { code: minute },
    });
    await one.play(5 * minute);
    const inUnit = (id: string) =>
      of("code")
        .slice(2)
        .filter(({ about }) => about.unit?.id === id)
        .map(textOf);
    expect(inUnit("u1").map((text) => text.match(/solver \d/gu))).toEqual([
      ["solver 0"],
      ["solver 1"],
    ]);
    expect(inUnit("u2").join()).not.toMatch(/solver \d/u);
    // Units must fit together, but what the brief makes of the issue stays with the voters.
    expect(inUnit("u1")[0]).toContain("beyond the issue: The table is called HALVES");
    expect(inUnit("u1")[0]).not.toMatch(/also filtered|minus zero/u);
  });

  /** The solvers of the first of two units reply with this. */
  const reusing = (reply: string) =>
    playing({
      brief: () => twoUnits,
      code(n, { about, tools }) {
        const currency = swap("euro", "zloty", "src/money.mjs");
        if (!tools?.some(({ name }) => name === "reuse")) return solution(n) + currency;
        return about.unit?.id === "u1" ? reply : currency;
      },
    });

  it.each([
    `${source} ${suite}`,
    `\`${source}\`, \`${suite}\``,
    ["```text", source, suite, "```"].join("\n"),
  ])("need not be written again for a unit, whose solver names %j", async (paths) => {
    const { one, of } = reusing(`REUSE\n${paths}\nANSWER\nsummary: Halves round outwards.`);
    await one.play(10 * minute);
    const examined = textOf(of("examine").find(({ about }) => about.unit?.id === "u1"));
    expect(examined).toMatch(/solver 0[^]*rounds negative halves/u);
    expect(examined).not.toContain("euro");
    expect(one.run().units[0]?.phase.kind).toBe("merged");
  });

  it.each([
    [`REUSE\n${source} src/other.mjs`, `Name files of your draft: ${source}, src/money.mjs`],
    [`REUSE\n${suite}\nREUSE\n${suite}`, `${suite} has changed since your draft`],
  ])("is not applied for %j", async (reply, cause) => {
    const { one, of } = reusing(reply);
    await one.play(minute);
    const next = of("code").find(({ about, turns }) => about.unit?.id === "u1" && turns?.[0]);
    expect(next?.turns?.[0]?.feedback).toContain(`Nothing was applied. ${cause}`);
  });

  it("is applied to the other files if one has changed", async () => {
    const { one, of } = reusing(`REUSE\n${suite}\nREUSE\n${suite} ${source}`);
    await one.play(minute);
    const next = of("code").find(({ about, turns }) => about.unit?.id === "u1" && turns?.[0]);
    expect(next?.turns?.[0]?.feedback).toContain(`Applied, except: ${suite} has changed`);
  });

  it("is applied to both ends of a move", async () => {
    const { one, of } = playing({
      brief: () => twoUnits,
      code: (n, { tools }) =>
        tools?.some(({ name }) => name === "reuse")
          ? "REUSE\nsrc/money.mjs\nREUSE\nsrc/cash.mjs"
          : `${solution(n)}@@ src/money.mjs move src/cash.mjs\n`,
    });
    await one.play(minute);
    const next = of("code").find(({ about, turns }) => about.unit?.id === "u1" && turns?.[0]);
    expect(next?.turns?.[0]?.feedback).toMatch(/Applied\.[^]*so edit it yourself/u);
  });

  it("is not applied again to a file that an earlier unit has taken", async () => {
    const { one, of } = playing({
      brief: () => twoUnits.replace("files: src/money", "after: 1\nfiles: src/money"),
      code: (n, { tools }) =>
        tools?.some(({ name }) => name === "reuse")
          ? `REUSE\n${source} ${suite}\nANSWER\nsummary: Halves round outwards.`
          : solution(n) + swap("euro", "zloty", "src/money.mjs"),
    });
    await one.play(10 * minute);
    const next = of("code").find(({ about, turns }) => about.unit?.id === "u2" && turns?.[0]);
    expect(next?.turns?.[0]?.feedback).toContain("so edit it yourself");
  });

  it("is applied to a file of the earlier issue on whose patch it was written", async () => {
    const patches = [[{ kind: "append", path: suite as Path, text: "// Earlier.\n" }]] as const;
    const { one, of } = playing({
      terms: { ahead: { stack: { onto: playing().one.started.base.head, patches } } },
      brief: () => `kind: change\n${unitLines("Test halves", suite, "none")}`,
      code: (n, { tools }) =>
        tools?.some(({ name }) => name === "reuse") ? `REUSE\n${suite}` : solution(n),
    });
    await one.play(minute);
    const answers = of("code").flatMap(({ turns }) => turns?.[0]?.feedback ?? []);
    expect(answers).toContainEqual(expect.stringContaining("Applied."));
  });

  it.each([
    ["src/halves.mjs", ["u1", "u2"]],
    ["lib/halves.mjs", ["u1"]],
  ])("keeps the file %s, which no unit names", async (path, ids) => {
    const { one, of } = playing({
      brief: () => twoUnits,
      code: (n) => `${solution(n)}@@ ${path} new\n\`\`\`\nexport const half = 0.5;\n\`\`\`\n`,
      thinksMs: { code: minute },
    });
    await one.play(90_000);
    const shown = of("code").filter((prompt) => textOf(prompt).includes("half = 0.5"));
    expect(new Set(shown.map(({ about }) => about.unit?.id))).toEqual(new Set(ids));
  });

  it("is shown to its author, who has no tools any more, if the run falls back to CI", async () => {
    const { one, of } = playing({
      terms: { detectsTests: true },
      files: { "package.json": '{ "scripts": { "test": "node --test" } }' },
      baseTests: { ms: minute, output: "node: not found" },
      callsTools: true,
    });
    await one.play(10 * minute);
    expect(one.run().baseTests.kind).toBe("ciOnly");
    const [, next] = of("code").filter(({ about }) => about.task.n === 0);
    expect([next?.tools, next?.turns]).toEqual([undefined, []]);
    expect(textOf(next)).toContain("solver 0");
  });

  it("is not offered for an amendment of the code that has replaced it", async () => {
    const { one } = playing({ thinksMs: { examine: 10 * minute } });
    await one.play(minute);
    const task = { role: "code", round: 0, n: 0 } as const;
    const shown = (run: Run) =>
      ownEarlySolution(task, { run, index: 0, unit: run.plan.units[0] } as UnitContext);
    expect(shown(one.run())).toHaveLength(1);
    expect(shown(withFinal(one.run(), { amendments: { from: 0, attempts: 0 } }))).toEqual([]);
  });

  it("is shown to its author again, with a person's answer to the brief's question", async () => {
    const { one, of } = playing({
      brief: ({ user }) => (user.includes("Their decision") ? oneUnit : question),
    });
    await one.play(minute);
    const answer = { kind: "chosen", at: one.time.now(), by: maintainer, unit: null } as const;
    void one.engine().tell(one.started.run, { ...answer, text: "B" });
    await one.play(10 * minute);
    expect(of("code")).toHaveLength(4);
    expect(textOf(of("code")[2])).toMatch(/Their decision: Not[^]*solver 0/u);
    expect(one.run().units[0]?.phase.kind).toBe("merged");
  });

  it.each<[string, Partial<Started>]>([
    ["a plan that a person approves", { mode: "plan" }],
    ["a question", { issue: { ...issue, title: "How are halves rounded?" } }],
  ])("is not written for %s", async (_, terms) => {
    const { one, of } = playing({ terms, thinksMs: { brief: minute } });
    await one.play(30_000);
    expect([of("brief").length, of("code").length]).toEqual([1, 0]);
  });
});

it("binds the solvers of an approved plan only to the answers", async () => {
  const brief = `${oneUnit}open: What NaN gives.\nlikely: NaN stays NaN.\nor: NaN throws.\n`;
  const terms = { mode: "plan" } as const;
  const { one, of } = playing({ terms, brief: () => brief });
  await one.play(minute);
  expect(textOf(of("brief")[0])).toContain("\nlikely: ");
  expect(of("code")).toEqual([]);
  const planAnswers = [{ topic: "What minus zero gives.", answer: "Plain zero." }];
  const sent = { at: one.time.now(), by: maintainer, planAnswers };
  void one.engine().tell(one.started.run, { kind: "approved", ...sent });
  await one.play(10 * minute);
  expect(of("code")).toHaveLength(2);
  for (const text of of("code").map(textOf)) {
    expect(text).toMatch(/You resolve an issue[^]*Their decision: Plain zero/u);
    expect(text).not.toMatch(/lookup table|HALVES|also filtered|NaN stays/u);
  }
  expect(textOf(of("examine")[0])).toMatch(/no decision.*minus zero.*\nThe plan calls.*What NaN/u);
  // The plan's guess would become a demand, so it is only one of the readings.
  const guesses = textOf(of("examine")[0]).match(/.*NaN stays.*\n.*/gu);
  expect(guesses).toEqual(["  2a: NaN stays NaN.\n  2b: NaN throws."]);
  expect(one.run().units[0]?.phase.kind).toBe("merged");
});

describe("work that needs a new package", () => {
  const listing = { "requirements.txt": "six==1.0\n" };
  const withPackage = `${oneUnit}package: decimals 2.0 in requirements.txt\n`;
  const request = "needs package: decimals, for exact halves";
  const hasPackage = ({ about }: Prompt) =>
    [...about.tree.values()].some(({ content }) => content === "six==1.0\ndecimals==2.0\n");

  async function approveAndFinish({ one, of }: ReturnType<typeof playing>) {
    expect(awaitedPackages(one.run())).toMatchObject([{ name: "decimals" }]);
    const before = of("code").length;
    const sent = { at: one.time.now(), by: maintainer, packages: ["decimals"] };
    void one.engine().tell(one.started.run, { kind: "approved", ...sent });
    await one.play(10 * minute);
    const later = of("code").slice(before);
    expect(later.map((prompt) => [hasPackage(prompt), prompt.turns])).toEqual([
      [true, []],
      [true, []],
    ]);
    expect(textOf(later[0])).toMatch(/into the manifest and installed it.*decimals/u);
    expect(one.run().units[0]?.phase.kind).toBe("merged");
  }

  it("stops early solvers as soon as the brief asks for it", async () => {
    const play = playing({
      files: listing,
      brief: () => withPackage,
      code: (n, prompt) =>
        hasPackage(prompt) ? solution(n) : `READ ${source} 1-${(prompt.turns?.length ?? 0) + 1}`,
      thinksMs: { code: minute },
    });
    await play.one.play(10 * minute);
    expect(play.of("code")).toHaveLength(2);
    await approveAndFinish(play);
  });

  it.each([
    ["asks for it too", () => withPackage],
    [
      "has to be written again",
      (prompt: Prompt) => (textOf(prompt).includes("for exact halves") ? withPackage : oneUnit),
    ],
  ])("costs one reply of solvers who say so, if the brief %s", async (_, brief) => {
    const play = playing({
      files: listing,
      brief,
      code: (n, prompt) => (hasPackage(prompt) ? solution(n) : request),
      thinksMs: { brief: minute },
    });
    await play.one.play(10 * minute);
    expect(play.of("code")).toHaveLength(2);
    expect(textOf(play.of("code")[0])).toContain("`needs package:");
    await approveAndFinish(play);
  });
});

describe("the tests on the base", () => {
  it("run beside brief and solvers if they take long, and no answer is tried before", async () => {
    const { one, of } = playing({ baseTests: { ms: 3 * minute } });
    await one.play(2 * minute);
    expect([of("brief").length, of("approval").length, of("code").length]).toEqual([1, 0, 2]);
    expect(textOf(of("code")[0])).toMatch(/how Quorum checks a change[^]*node --test/u);
    expect(one.run()).toMatchObject({
      baseTests: { kind: "due" },
      units: [{ phase: { kind: "waiting" } }],
    });
    await one.play(10 * minute);
    expect(one.run().units[0]?.phase.kind).toBe("merged");
    expect(of("code")).toHaveLength(2);
  });

  it("change no message that a solver has read, and are told at the end", async () => {
    const { one, of } = playing({
      baseTests: { ms: 3 * minute },
      code: (n, { turns }) =>
        turns?.length ? swap(right, "Math.floor(x)") : solution(n, "Math.floor(x)"),
    });
    await one.play(20 * minute);
    const [early, next] = of("code").filter(({ about }) => about.task.n === 0);
    expect(textOf(next)).toBe(textOf(early));
    expect(textOf(early)).not.toContain("The whole suite takes");
    expect(next?.turns?.[0]?.feedback).toMatch(/has been updated:[^]*The whole suite takes/u);
    expect(next?.turns?.[0]?.feedback).not.toContain(issue.body);
  });

  it("do not delay a plan that a person must approve, and go on while it waits", async () => {
    const terms = { mode: "plan" } as const;
    const { one, of } = playing({ terms, baseTests: { ms: 3 * minute } });
    await one.play(2 * minute);
    expect(one.run()).toMatchObject({ baseTests: { kind: "due" }, phase: { kind: "approval" } });
    await one.play(10 * minute);
    expect(one.run()).toMatchObject({ baseTests: { kind: "usable" }, phase: { kind: "approval" } });
    expect(of("code")).toEqual([]);
  });

  it.each([
    ["one unit, whose solvers begin and are not paid again", oneUnit, 2],
    ["two units, which wait for them", twoUnits, 0],
  ])("may still run when a person approves a plan of %s", async (_, plan, solvers) => {
    const terms = { mode: "plan" } as const;
    const { one, of } = playing({ terms, brief: () => plan, baseTests: { ms: 5 * minute } });
    await one.play(2 * minute);
    const planAnswers = [{ topic: "What minus zero gives.", answer: "Plain zero." }];
    const sent = { at: one.time.now(), by: maintainer, planAnswers };
    void one.engine().tell(one.started.run, { kind: "approved", ...sent });
    await one.play(minute);
    expect(one.run().baseTests.kind).toBe("due");
    expect(of("code")).toHaveLength(solvers);
    const clauses = { inputs: [], requires: [], ensures: ["true"], throws: [], mayThrow: [] };
    const contract = { path: source, name: "round", setup: "", call: "", ...clauses };
    const requirements = one.run().requirements.map((each) => ({ ...each, contract }));
    expect(countEarlySolvers({ ...one.run(), requirements })).toBe(0);
    await one.play(20 * minute);
    expect(one.run().units[0]?.phase.kind).toBe("merged");
    const first = of("code").filter(({ about }) => about.unit?.title !== "Name the currency");
    expect(first).toHaveLength(2);
    for (const text of first.map(textOf)) expect(text).toContain("Their decision: Plain zero");
  });

  it("cost no model call if they fail at once", async () => {
    const { one } = playing({ baseTests: { ms: 2000, output: "node: not found" } });
    await one.play(minute);
    expect(one.run()).toMatchObject({ phase: { kind: "failed" }, spend: { calls: 0 } });
  });
});

describe("an existing test that the brief does not call outdated", () => {
  const old = testCase("rounds -2.5 upwards", -2.5, -2);
  const withOld = { [suite]: files[suite] + old };
  const rewritten = swap(testCase("rounds -2.5 outwards", -2.5, -3).trim(), old.trim(), suite);
  const named = "outdated: rounds -2.5 upwards\n";

  it.each<[string, NonNullable<Scene["code"]>]>([
    ["at once", () => named + swap(right) + rewritten],
    ["after its try", (_, { turns }) => (turns?.length ? named : swap(right) + rewritten)],
  ])("is rewritten if a solver names it %s, and two voters accept that", async (_, code) => {
    const { one, of } = playing({ files: withOld, code });
    await one.play(10 * minute);
    const won = { outdated: ["rounds -2.5 upwards"], cases: ["rounds -2.5 outwards"] };
    expect(one.run().units[0]?.phase).toMatchObject({ kind: "merged", won });
    expect([of("brief").length, of("vote").length]).toEqual([1, 2]);
    expect(textOf(of("vote")[0])).toMatch(/-test\("rounds -2.5 upwards[^]*calls outdated/u);
    expect(unitPull(one.run(), 0).body).toContain("rewritten as outdated");
  });

  it("stays if the voters object", async () => {
    const code = () => named + swap(right) + rewritten;
    const vote = "fault: It went upwards.\ncall: round(-2.5)\nshould: -2";
    const { one } = playing({ files: withOld, code, vote });
    await one.play(10 * minute);
    expect(one.run()).toMatchObject({
      merged: 0,
      units: [{ phase: { won: { flags: expect.arrayContaining([regressionFlag]) } } }],
    });
  });

  it("stays if nobody names it", async () => {
    const { one, of } = playing({ files: withOld, code: () => swap(right) + rewritten });
    await one.play(10 * minute);
    expect([one.run().merged, of("examine").length]).toEqual([0, 0]);
  });
});

it("verifies a plain change of conftest.py, and asks for no review", async () => {
  const { one } = playing({
    files: { "test/conftest.py": "A = 1\n" },
    code: (n) => solution(n) + swap("A = 1\nB = 2", "A = 1", "test/conftest.py"),
  });
  await one.play(10 * minute);
  const won = { flags: [], warned: ["build-file"] };
  expect(one.run().units[0]?.phase).toMatchObject({ kind: "merged", won });
});

it.each([
  ["Makefile", "all: round", "all: round money"],
  ["test/conftest.py", "import shop", "import shop.money"],
  ["test/fixtures/esm/package.json", '{ "type": "commonjs" }', '{ "type": "module" }'],
])(
  "lets a solver change %s, which the brief does not name, for a review",
  async (path, old, text) => {
    const { one } = playing({
      files: { [path]: `${old}\n` },
      code: (n) => solution(n) + swap(text, old, path),
    });
    await one.play(10 * minute);
    const phase = {
      kind: "elected",
      verifiedOnto: expect.any(String),
      won: { flags: ["build-file"] },
    };
    expect(one.run().units[0]?.phase).toMatchObject(phase);
  },
);

describe("a rearrangement before a feature", () => {
  const first = `rearrange: Split the rounding\ndoes: Move it.\nfiles: ${source}\n`;
  const brief = () => `kind: change\n${first}${unitLines("Round halves", source)}`;
  const crowded = { [source]: `${files[source]}const unused = 1;\n${"// More.\n".repeat(400)}` };

  it.each([
    ["is a unit of its own", "2", true, "No result changes in 1 compared call, covering 100%"],
    ["is left out if its lines did not run", "'unreached'", true, "calls run 0% of its lines"],
    ["is left out if a result changes", "Math.sign(1)", true, "it changes the result of round"],
    ["is left out if nothing was compared", "2", false, "no call compared its results"],
  ])("%s", async (title, value, probes, said) => {
    const code = (n: number, prompt: Prompt) =>
      prompt.system.includes("This is a refactoring")
        ? swap(`unused = ${value}`, "unused = 1")
        : solution(n);
    const { one, of } = playing({ files: crowded, brief, code, probes });
    await one.play(30 * minute);
    expect(one.run().merged).toBe(2);
    expect(finalPull(one.run(), false).body).toContain(said);
    const place = { repo: "r", git: "g", journal: "j", seed: "7", folder: "f", kept: false };
    expect(endingText(one.run(), place).replaceAll(/\s+/gu, " ")).toContain(said);
    for (const role of ["code", "examine"])
      expect(textOf(of(role).at(-1)).includes("Split the rounding")).toBe(
        !title.includes("left out"),
      );
    expect(textOf(of("code").at(-1))).not.toMatch(design);
  });

  it("is refused where no file is crowded", async () => {
    const { one, of } = playing({ brief });
    await one.play(minute);
    expect(of("brief")[1]?.turns?.[0]?.feedback).toContain("no `rearrange:` is allowed here");
  });
});
