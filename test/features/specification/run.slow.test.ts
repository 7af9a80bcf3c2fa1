// A specification through the engine: real readers and a real planner, a crash, and the table.
import type { Started } from "../../../src/core/run/started.ts";
import { expect, it } from "vitest";
import { land } from "../../../lab/simulate/reviewer.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { coverageDocument } from "../../../src/features/specification/report.ts";
import { coverageRows, missingCitationText } from "../../../src/features/specification/run.ts";
import { unfiledUnits } from "../../../src/features/specification/run/backlog.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { maintainer } from "../../core/run/facts.ts";
import { codeTask, realAgents, sampled } from "../../engine/real.ts";
import { minute, stage } from "../../engine/stage.ts";

const usage = { inputTokens: 10, outputTokens: 10, microUsd: 1 };
const issue = { number: 7, title: "Dates", body: "Implement dates as specified in `spec.md`." };
const document = (sections: number): string =>
  Array.from(
    { length: sections },
    (_, i) => `# Part\nRule ${i + 1} holds.\n${"Text. ".repeat(1000)}\n`,
  ).join("");

const part = (n: number): string => `part: Rule ${n}\ndoes: Add.\nsections: ${n}\n`;

const unit = (n: string): string =>
  `unit: Rule ${n}\ndoes: Add.\nfiles: u${n}/s1.js\ntests: test/u${n}/spec_${n}a
must: It holds.\nquote: Rule ${n} holds`;

function reply({ about: { task, part: title }, turns = [], user }: Prompt, last: number): string {
  if (task.role === "reading") {
    return task.ids
      .map((id) => `section: ${id}\nsummary: On ${id}.\nmust: R.\nquote: Rule ${id}\nexamples: yes`)
      .join("\n");
  }
  if (task.role === "approval") return "approve: A";
  if (user.includes("<the unit to split"))
    return `${part(1)}part: Rest\ndoes: Add.\nsections: 2\nafter: 1`;
  if (user.includes("In full.") && title === null)
    return Array.from({ length: last }, (_, i) => part(i + 1)).join("");
  if (turns.length === 0) return "READ §3";
  if (user.includes("Sections: 4") && title === null) return unit("4");
  const [n] = /\d+$/u.exec(title ?? "") ?? [];
  if (title !== null) return n ? unit(n) : "kind: holds\nreply: It does.\ncommand: true";
  return part(1) + part(2) + (turns.length === 1 ? "" : `unassigned: 3-${last} => later`);
}

function staged(sections: number, terms: Partial<Started> = {}) {
  const prompts: Prompt[] = [];
  const content = new TextEncoder().encode(document(sections));
  const base = treeOf({ "spec.md": { mode: "100644", content } });
  const real = ["reading", "brief", "approval"];
  const play = stage({
    base,
    terms: { issue, ...terms },
    agents: (usual) => ({
      ...usual,
      sample: (action, ...rest) =>
        (real.includes(action.task.role) ? realAgents : usual).sample(action, ...rest),
    }),
    model: (model) => ({
      ...model,
      async sample(prompt, ...rest) {
        const usual = await model.sample(prompt, ...rest);
        if (!real.includes(prompt.about.task.role)) return usual;
        prompts.push(prompt);
        if (prompts.length === 100) play.die();
        return { kind: "answered", text: reply(prompt, sections), finish: "stop", usage };
      },
    }),
  });
  return { play, prompts, base };
}

it("traces sections to tests through the issues, which read nothing again", async () => {
  const { play, prompts, base } = staged(4);
  await play.play(60 * minute);
  const run = play.run();
  expect(run.phase).toEqual({ kind: "done" });
  expect(prompts.filter(({ about }) => about.task.role === "reading")).toHaveLength(2);
  const told = (title: string | null) =>
    JSON.stringify(prompts.filter(({ about }) => about.part === title).map(({ turns }) => turns));
  expect(told(null)).toContain("No issue has the sections 3, 4.");
  expect(told("Rule 2")).toContain("Rule 3 holds.");
  const rows = fullEvidence(run).match(/^\| §.*/gmu) ?? [];
  expect(rows[0]).toContain("3a: R. | **none** later");
  expect(rows[4]).toMatch(/1b: .*\| issue 500, issue 502 \| \*\*none/u);
  expect(rows.at(-1)).toMatch(/2a: R\. \| issue 501, issue 502 \| .*spec\\_2a \| #\d+/u);

  const child = play.child(500) ?? run;
  const { prompt, answer } = await sampled(child, codeTask, base, "@@ spec.md new\n```\nx\n```");
  expect(prompt?.user).toContain("Rule 1 holds.");
  expect(prompt?.user).not.toContain("Rule 2 holds.");
  expect(answer).toMatchObject({ kind: "spoiled", flag: "protected" });
  const tests = await sampled(child, { role: "tests", round: 0, n: 0 }, base, "");
  expect(tests.prompt?.system).toContain("(spec 1a)");
  expect(tests.prompt?.user).toContain("1b Its examples");
  const patch = { key: "", edits: [], lines: 1, flags: [], warned: [] };
  const missing = (diff: string) =>
    child.plan.units.map((unit) => missingCitationText(child, unit, { ...patch, diff }));
  expect(missing("(spec 1a)")).toEqual([null]);
  expect(missing("(spec 2a)")).toEqual(['No title cites a requirement, as in "(spec 1a)".']);
});

it("hands its sections and their coverage on to the next milestone", async () => {
  const { play } = staged(46, {
    issue: { ...issue, body: `${issue.body} In full.` },
    follows: true,
  });
  await play.play(240 * minute);
  const pull = play.github.pulls.find(({ base }) => base === "main");
  assert(pull !== undefined, "the first milestone is proposed");
  land(play, pull, "squash");
  play.engine().wake();
  await play.play(120 * minute);
  const next = play.child(7) ?? play.run();
  expect([next.started.milestone?.number, next.phase.kind]).toEqual([2, "review"]);
  const rows = coverageRows(next).filter(({ requirement }) => requirement.id.endsWith("a"));
  expect(rows.map(({ tests }) => tests.length)).toEqual(Array(46).fill(1));
  const tests = next.plan.units.find(({ newIssue }) => newIssue === "tests");
  expect(play.child(tests?.issue ?? 0)?.started.parent).toMatchObject({ testsBlindly: true });
});

it("lets a maintainer merge and split the issues before they are opened", async () => {
  const { play } = staged(4, { mode: "plan" });
  async function edit(verb: "merge" | "split", ...units: string[]) {
    await play.play(minute);
    const edited = {
      kind: "planEdited",
      at: play.time.now(),
      by: maintainer,
      verb,
      units,
    } as const;
    void play.engine().tell(play.started.run, edited);
    await play.play(minute);
    return play.run().plan.units.map(({ title, sections = [] }) => `${title}: ${sections.join()}`);
  }
  const last = ["Add conformance tests: 1,2", "Write the README: "];
  expect(await edit("merge", "u1", "u2")).toEqual(["Rule 1; Rule 2: 1,2", ...last]);
  expect(await edit("merge", "u1", "u3")).toEqual(["Rule 1; Rule 2: 1,2", ...last]);
  expect(await edit("split", "u1")).toEqual(["Rule 1: 1", "Rest: 2", ...last]);
  expect(play.run().plan.units.every(({ newIssue }) => newIssue)).toBe(true);
  expect([play.run().phase.kind, play.github.issues]).toEqual(["approval", []]);
});

it("tests the sections that are built, however the issues name them", async () => {
  const { play } = staged(4, { mode: "plan" });
  await play.play(minute);
  const run = play.run();
  const testedWith = (...sections: string[]) => {
    const units = run.plan.units.map((one) => ({
      ...one,
      sections: one.newIssue === "tests" ? ["1-3"] : sections,
    }));
    const planned = unfiledUnits({ ...run, plan: { units } });
    return planned.find(({ newIssue }) => newIssue === "tests")?.sections;
  };
  expect(testedWith("1", "2-3")).toEqual(["1-3"]);
  expect(testedWith("1", "3")).toEqual(["1", "3"]);
  expect(testedWith("4")).toBeUndefined();
});

it("solves an issue that names its sections as one issue, and reads no others", async () => {
  const body = "Add it.\n\nSpecification: spec.md\nSections: 4";
  const { play, prompts } = staged(4, { issue: { ...issue, body } });
  await play.play(60 * minute);
  const read = prompts.flatMap(({ about: { task } }) => (task.role === "reading" ? task.ids : []));
  expect([read, play.run().phase.kind, play.github.issues]).toEqual([["4"], "done", []]);
  expect(coverageDocument(play.run())).toMatch(/4a: R\..* \| u1 \| .*spec/u);
});

it("resumes the reading of 5 MB after a crash, and keeps prompts and reports bounded", async () => {
  const { play, prompts } = staged(860);
  await play.play(120 * minute);
  const run = play.run();
  expect([run.phase.kind, play.deaths()]).toEqual(["done", 1]);
  expect(finalPull(run).body).toContain("Fixes #501");
  expect(prompts.filter(({ about }) => about.task.role === "reading").length).toBeLessThan(500);
  expect(Math.max(...prompts.map(({ user }) => user.length))).toBeLessThan(25_000);
  expect(finalPull(run).body.length).toBeLessThanOrEqual(60_000);
  expect(statusComment(run).length).toBeLessThan(10_000);
  expect(coverageDocument(run).match(/^\| §/gmu)).toHaveLength(1720);
});

it("refuses more before any model call or test run", async () => {
  const { play } = staged(900);
  await play.play(minute);
  expect(statusComment(play.run())).toContain("at most 5 MB");
  expect(play.calls.filter((name) => name === "sample" || name === "sandbox")).toEqual([]);
});
