// What the corrector starts from on the forge, and what happens when it cannot help.
import { afterEach, expect, it, onTestFinished } from "vitest";
import type { CiJob } from "../../lab/forge/forge.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { openPrompts } from "../../src/core/text/templates.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { planOf } from "../core/run/facts.ts";
import {
  agents,
  append,
  imports,
  setup,
  source,
  suite,
  swap,
  testCase,
} from "../engine/agents/workplace.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { reports } from "./checking.ts";
import { isReady, isUnitBlocked, shown } from "./held.ts";
import { created, failure, mendingStage } from "./mending.ts";
import { edit, rounding } from "./scripted.ts";
import { name, settings, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const purposeOf = ({ about: { task } }: Prompt) =>
  task.role === "examine" ? task.purpose : task.role;

const examinePrompts = openPrompts("src/core/prompts/examine.yaml");
const questions = {
  patch: examinePrompts("vote"),
  correction: examinePrompts("checkCorrection", { settle: "by reading" }),
};

function redAtFirst() {
  let first: string | undefined;
  return async ({ sha }: CiJob) =>
    sha === (first ??= sha)
      ? failure("Error: not so")
      : ({ conclusion: "success", output: "" } as const);
}

it("keeps a unit's edits that do not conflict with another's, and shows the rest", async () => {
  const sharing = (id: string) => ({ ...unit(id), files: [`${id}.txt`] });
  function mind(prompt: Prompt): string | null {
    const id = prompt.about.unit?.id ?? "";
    if (purposeOf(prompt) === "repair") return `ANSWER\n${edit("list.txt", ".", ` and ${id}.`)}`;
    if (purposeOf(prompt) !== "code") return null;
    return `ANSWER\n${edit("list.txt", "nothing", id)}${created(`${id}.txt`, "right")}`;
  }
  const plan = planOf(sharing("u1"), sharing("u2"));
  const s = await mendingStage({ plan, files: { "list.txt": "We have nothing.\n" } }, mind);
  await s.begin();
  await s.finished();
  expect(winnerOf(s.run(1).units.find(({ attempt }) => attempt === 2))?.diff).toMatch(
    /\+right[^]*\+We have u\d and u\d\./u,
  );
  for (const role of ["examine", "vote"] as const) {
    expect(s.read(role)).toMatch(
      new RegExp(`<${phrases.conflictingEditsSection} \\S+>\n@@ list.txt\n<+ old\nnothing`, "u"),
    );
  }
  expect(s.prompts.map(purposeOf).filter((one) => one === "code")).toHaveLength(4);
});

it("has the whole patch judged if the corrector drops most of a conflicting edit", async () => {
  const sharing = (id: string) => ({ ...unit(id), files: [`${id}.txt`] });
  function mind(prompt: Prompt): string | null {
    if (purposeOf(prompt) === "repair") return `ANSWER\n${edit("list.txt", ".", "!")}`;
    const lines = `${prompt.about.unit?.id}\n`.repeat(9);
    return purposeOf(prompt) === "code" ? `ANSWER\n${edit("list.txt", "nothing", lines)}` : null;
  }
  const plan = planOf(sharing("u1"), sharing("u2"));
  const s = await mendingStage({ plan, files: { "list.txt": "We have nothing.\n" } }, mind);
  await s.begin();
  await s.finished();
  expect(s.prompts.at(-1)?.system).toContain(questions.patch);
});

it.each([
  [1, "patch"],
  [9, "correction"],
] as const)(
  "a merge of the base that restores %i of 9 lines asks voters: %s",
  async (count, question) => {
    const [ours, middle] = ["ours\n", "a\nb\nc\nd\n"];
    function mind(prompt: Prompt): string | null {
      if (purposeOf(prompt) === "repair")
        return `ANSWER\n${edit("list.txt", "theirs", `${ours.repeat(count)}theirs`)}`;
      const edits =
        edit("list.txt", "first", ours.repeat(9)) + edit("list.txt", "last", "kept\n".repeat(20));
      return purposeOf(prompt) === "code" ? `ANSWER\n${edits}` : null;
    }
    const plan = planOf({ ...unit("u1"), files: ["list.txt"], lines: 30 });
    const s = await mendingStage({ plan, files: { "list.txt": `first\n${middle}last\n` } }, mind);
    await s.begin();
    await shown(s, 1, isReady);
    const theirs = { "list.txt": `theirs\n${middle}last\n` };
    await s.admin.pushCommit(name, "ann", { branch: "main", message: "By hand" }, theirs);
    await s.within(3_600_000, () => Boolean(winnerOf(s.run(1).units[1])));
    expect(s.prompts.at(-1)?.system).toContain(questions[question]);
  },
);

it.each([
  ["expect(f('a')).toBe(2);", "patch"],
  ["expect(f('a')).not.toBe(1);", "patch"],
  ["f('a');", "patch"],
  ['expect(\n  f("a"),\n).toBe(1);', "correction"],
] as const)("a repair that turns an assertion into %j asks voters: %s", async (line, question) => {
  const [path, assertion] = ["test/f.test.js", "expect(f('a')).toBe(1);"];
  const text = `it("gives one", () => {\n${assertion}\nexpect(f("")).toBe(0);\n});`;
  function mind(prompt: Prompt): string | null {
    if (purposeOf(prompt) === "repair") return `ANSWER\n${edit(path, assertion, line)}`;
    return purposeOf(prompt) === "tests" ? `ANSWER\n${created(path, text)}` : null;
  }
  const plan = planOf({ ...unit("u1"), tests: [path] });
  const s = await mendingStage({ plan, ci: redAtFirst() }, mind);
  await s.begin();
  await shown(s, 1, isReady);
  expect(s.read("vote")).toContain("<the correction ");
  expect(s.prompts.at(-1)?.system).toContain(questions[question]);
});

it("solves afresh if no corrector succeeds, and keeps the decisions' numbers", async () => {
  const decisions = ["It is short.", "It is English."];
  function mind(prompt: Prompt): string | null {
    if (purposeOf(prompt) === "repair") return "ANSWER\n@@ nowhere.txt delete";
    if (purposeOf(prompt) === "compare")
      return `ANSWER as it is\ndecision: ${decisions.shift()}\nor: It is not.`;
    return prompt.user.includes(`<${phrases.earlierChangeSection} `)
      ? `ANSWER\n${created("u1/s1.txt", "better")}`
      : null;
  }
  // Without this permission, there is no log of the job.
  const s = await mendingStage({ ci: redAtFirst(), permissions: { actions: undefined } }, mind);
  await s.begin();
  await shown(s, 1, isReady);
  expect(s.read("code")).toMatch(
    new RegExp(`<${phrases.earlierChangeSection} \\S+>\n[^<]*\\+right`, "u"),
  );
  expect(s.read("code")).not.toContain(`<${phrases.ciLogSection}`);
  expect((await s.pulls())[0]?.body).toMatch(/1\. It is short\.[^]*2\. It is English\./u);
  expect(s.run(1).units[0]?.attempt).toBe(2);
});

it("asks for a re-run, and pushes nothing, if the corrector calls red CI chance", async () => {
  const s = await mendingStage({ ci: redAtFirst() }, (prompt) =>
    purposeOf(prompt) === "repair" ? "ANSWER again" : null,
  );
  await s.begin();
  await s.says(phrases.rerunJobs);
  expect(s.prompts.slice(-2).map(purposeOf)).toEqual(["repair", "vote"]);
  const heads = s.events.flatMap((one) => (one.kind === "pushed" ? one.head : []));
  expect([s.run(1).units[0]?.attempt, new Set(heads).size]).toEqual([2, 1]);
});

it("starts from the elected patch when a closed pull request is retried", async () => {
  function mind(prompt: Prompt): string | null {
    if (purposeOf(prompt) === "repair") return "ANSWER as it is";
    // The red flag keeps the pull request waiting for a review.
    return purposeOf(prompt) === "code" ? `ANSWER\n${created("a.py", "x = 1  # noqa")}` : null;
  }
  const plan = planOf({ ...unit("u1"), files: ["a.py"] }, unit("u2", ["u1"]));
  const held = { ".github/quorum.yml": `${settings}redFlags: {suppression: person}\n` };
  const s = await mendingStage({ plan, files: held }, mind);
  await s.begin();
  await s.within(600_000, () => s.run(1).units[0]?.pull === 2);
  const [won, asked] = [winnerOf(s.run(1).units[0]), s.prompts.length];
  await s.admin.closePull(name, "ann", 2);
  await shown(s, 1, isUnitBlocked);
  const closed = s.events.find((event) => event.kind === "displaced");
  expect(closed).toMatchObject({ because: "pull closed", detail: expect.stringContaining("#2") });
  await s.admin.comment(name, "ann", 1, "/quorum retry");
  await s.within(600_000, () => s.run(1).units[0]?.describedAttempt === 2);
  expect(s.prompts.slice(asked).map(purposeOf)).toEqual(["repair", "vote"]);
  expect(s.read("examine")).toContain(closed?.detail.split(";")[0]);
  expect(winnerOf(s.run(1).units[0])?.diff).toBe(won?.diff);
});

it.runIf(isolates)("corrects another's pull request without a brief or solvers", async () => {
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const prompts: Prompt[] = [];
  function replyTo(prompt: Prompt): string {
    if (prompt.about.unit === null)
      return `setup: ${setup}\nfault: It rounds up.\ncall: round(2.1)\nshould: as today`;
    if (purposeOf(prompt) === "vote") return "approve";
    const tries = [
      append(testCase("keeps whole numbers", 2, 2)),
      swap("Math.round(+x)", "Math.ceil(+x)"),
      append(testCase("rounds down", 2.1, 2)),
    ];
    return tries[prompt.turns?.length ?? 0] ?? "";
  }
  const files = {
    ".github/quorum.yml": "test: node --test\n",
    [source]: rounding,
    [suite]: imports + testCase("rounds halves up", 2.5, 3),
  };
  async function sample(prompt: Prompt) {
    if (prompt.about.task.role !== "describe") prompts.push(prompt);
    return completeSample(prompt, `ANSWER\n${replyTo(prompt)}`);
  }
  const model = { costMax: () => 0, sample };
  const s = await stage({
    bare: true,
    files,
    speed: 20,
    sandbox,
    agents,
    model,
  });
  const { admin } = s.forge;
  const change = { [source]: rounding.replace("Math.round(x)", "Math.ceil(+x)") };
  await admin.pushCommit(name, "ann", { branch: "feature", message: "Take text" }, change);
  await admin.openPull(name, "ann", {
    title: "Take text",
    body: "",
    head: "feature",
    base: "main",
  });
  await admin.comment(name, "ann", 1, "/quorum check");
  await until("the check reports", async () => (await reports(admin, 1)).length > 0);
  prompts.length = 0;
  await admin.comment(name, "ann", 1, "/quorum fix");
  await until("the fix is proposed", async () => (await s.pulls()).length === 2);
  expect(prompts.map(purposeOf)).toEqual(["repair", "repair", "repair", "vote"]);
  expect(prompts[2]?.turns?.map(({ feedback }) => feedback)).toEqual([
    expect.stringContaining(phrases.editsLackCode),
    expect.stringContaining(phrases.casesShowNothingNew),
  ]);
  expect(prompts[0]?.user).toMatch(/round\(2\.1\)[^]*<the patch \S+>\n[^<]*Math\.ceil/u);
  expect((await s.pulls())[1]).toMatchObject({ draft: false, base: { ref: "feature" } });
  expect(winnerOf(s.run(2).units[0])).toMatchObject({
    cases: ["keeps whole numbers", "rounds down"],
    flags: [],
    examined: {},
    agreed: [],
    disagreed: [],
  });
  expect(s.run(2).started.corrects).toBeDefined();
});
