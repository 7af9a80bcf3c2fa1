// Later changes of an elected patch, on the forge and in a real sandbox: the rest of the patch
// stays, and they cost a fraction of the run. The sample's issue is one unit, and each agent takes
// one look before it answers.
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { probeText } from "../../lab/probing.ts";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import { differingPaths, editsBetween, treeAfter } from "../../src/adapters/answer-book/patches.ts";
import { machineTimeSlices } from "../../src/adapters/clock.ts";
import { openSyntax } from "../../src/adapters/syntax/open.ts";
import { assert } from "../../src/core/kernel.ts";
import { packageText } from "../../src/core/package-files.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { blockedUnits } from "../../src/core/run/next.ts";
import { textAt, type Tree } from "../../src/core/tree.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { readFolder } from "../../lab/demo/folder.ts";
import { bookOf, sample } from "../adapters/answer-book/stage.ts";
import { isolates, opened } from "../adapters/sandbox/opened.ts";
import { pathAt } from "../core/patch/trees.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { edit } from "./scripted.ts";
import { name, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

const base = sample.tree;
const { units } = bookOf(packageText("sample/answers.yaml"));
const [decision] = units[1]?.decisions ?? [];
const probe = probeText(units[1]?.scripts[0] ?? "");

const withEdits = (start: Tree, ...answers: readonly string[]): Tree =>
  answers.reduce((tree, edits) => {
    const after = treeAfter(tree, edits);
    assert(after !== null, `these edits apply: ${edits}`);
    return after;
  }, start);

const solved = withEdits(
  base,
  ...units.flatMap(({ code, tests }) => [code, ...tests].map((one) => one.right[0]?.text ?? "")),
);
const under = (folder: string) =>
  differingPaths(base, solved)
    .filter((path) => path.startsWith(folder))
    .join(", ");
const brief = `ANSWER
kind: change
unit: Add joins and keys
does: Add all six.
lines: 80
files: ${under("src")}
tests: ${under("test")}
outdated: every spelling is its own group
must: Two tables can be joined.
quote: Add a module \`src/join.js\``;

function replyTo({ about: { task }, turns = [] }: Prompt, correction: string): string {
  const compares = task.role === "examine" && task.purpose === "compare";
  if (task.role === "approval") return "ANSWER\napprove: A";
  if (task.role === "message") return "ANSWER\n1: code: Add the licence.";
  if (task.role === "describe") return "ANSWER\n<overview>\nTables can be joined.\n</overview>";
  if (turns.length === 0) return compares || task.role === "vote" ? probe : "READ src/index.js";
  if (task.role === "brief") return brief;
  if (task.role === "code") return `ANSWER\n${editsBetween(base, solved)}`;
  if (task.role === "vote") return "ANSWER\napprove";
  if (!compares) return `ANSWER\ncommit: Correct it\n${correction}`;
  return `ANSWER as it is\ndecision: ${decision?.says}\ncall: ${decision?.call}\nor: ${decision?.or}`;
}

interface Story {
  readonly correction: string;
  /** What CI says against a tree; empty where it passes. */
  readonly complaint?: (tree: Tree) => string;
}

async function begin(story: Story) {
  const { complaint } = story;
  const sandbox = await opened();
  onTestFinished(() => sandbox.close());
  const [prompts, checked]: [Prompt[], Tree[]] = [[], []];
  const textsOf = (tree: Tree, paths = [...tree.keys()]) =>
    Object.fromEntries(paths.map((path) => [path, textAt(tree, path) ?? ""]));
  const s = await stage({
    bare: true,
    files: textsOf(base),
    speed: 20,
    sandbox,
    agents: openAgents(await openSyntax(), machineTimeSlices(), ["scripted"]),
    model: {
      costMax: () => 0,
      async sample(prompt) {
        prompts.push(prompt);
        return completeSample(prompt, replyTo(prompt, story.correction));
      },
    },
    async ci({ dir, branch }) {
      const tree = readFolder(dir);
      if (branch !== "main") checked.push(tree);
      const output = (branch !== "main" && complaint?.(tree)) || "";
      return { conclusion: output ? "failure" : "success", output };
    },
  });
  const { admin } = s.forge;
  function push(edits: string): Promise<unknown> {
    const tree = withEdits(base, edits);
    const files = textsOf(tree, [...differingPaths(base, tree)]);
    return admin.pushCommit(name, "ann", { branch: "main", message: "Other work" }, files);
  }
  await admin.labelIssue(
    name,
    "ann",
    await admin.createIssue(name, "ann", sample.issue),
    "quorum:auto",
  );
  await until("the run starts", () => s.events.length > 0);
  return { ...s, admin, push, prompts, checked };
}

type Begun = Awaited<ReturnType<typeof begin>>;

const ready = (s: Begun, elections: number) =>
  until("the pull request is ready", () => {
    const run = s.run(1);
    expect(blockedUnits(run)).toEqual([]);
    const isGreen = run.final.ci?.head === run.branch.head && run.final.ci.ci === "green";
    const decided = s.events.filter((one) => one.kind === "decided" && one.of === "code");
    const described = s.events.filter((one) => one.kind === "described");
    const isDone = decided.length >= elections && described.length >= elections;
    return run.phase.kind === "review" && isGreen && isDone;
  });

/**
 * @param told what the corrector must have read.
 * @param readers how often an agent reads a failed check before that.
 */
async function expectRevised(s: Begun, wanted: Tree, told: string, readers = 0): Promise<void> {
  await ready(s, 2);
  expect(differingPaths(s.checked.at(-1) ?? base, wanted)).toEqual([]);
  expect((await s.pulls())[0]?.body).toMatch(/^1\. .*An unknown kind of join/mu);
  const end = s.events.findIndex((one) => one.kind === "described");
  const [first = [], later = []] = [s.events.slice(0, end), s.events.slice(end)].map((events) =>
    events.flatMap((one) => (one.kind === "called" ? one.inputTokens + one.outputTokens : [])),
  );
  const asked = s.prompts.slice(first.length);
  const sum = (tokens: readonly number[]) => tokens.reduce((a, b) => a + b, 0);
  const roles = asked.map(({ about }) => about.task.role);
  const reading = Array.from({ length: readers }, () => "message");
  expect(roles).toEqual([...reading, "examine", "examine", "vote", "vote", "describe"]);
  expect(asked[readers]?.user).toContain(told);
  expect(sum(later) / sum(first)).toBeLessThanOrEqual(1 / 4);
}

describe.runIf(isolates)("one corrector and one voter", () => {
  it("add the line that CI asks for", async () => {
    const correction = edit("src/join.js", "// Joins:", "// Licence: MIT\n// Joins:");
    const complaint = (tree: Tree) =>
      textAt(tree, pathAt("src/join.js"))?.includes("MIT")
        ? ""
        : "Error: src/join.js has no licence";
    const s = await begin({ correction, complaint });
    await expectRevised(s, withEdits(solved, correction), "has no licence", 1);
  });

  it("resolve a conflict", async () => {
    const theirs = edit("src/index.js", "compareCells, ", "compareCells, compareCells as order, ");
    const s = await begin({
      correction: edit("src/index.js", "isNumeric, ", "isNumeric, keyOf, "),
    });
    await ready(s, 1);
    await s.push(theirs);
    await expectRevised(s, withEdits(solved, theirs), "compareCells as order");
  });

  it("rename what a reviewer asks for", async () => {
    const renamed =
      edit("src/join.js", "const unmatched", "const blanks") +
      edit("src/join.js", "?? unmatched", "?? blanks");
    const s = await begin({ correction: `COMMENT 1: Renamed it.\n${renamed}` });
    await ready(s, 1);
    await s.admin.reviewLines(name, "ann", 2, {
      comments: [{ path: "src/join.js", body: "Call it `blanks`." }],
    });
    await expectRevised(s, withEdits(solved, renamed), "Call it `blanks`.");
  });

  it("carry out an overruled decision", async () => {
    const correction = decision?.overruled ?? "";
    const s = await begin({ correction });
    await ready(s, 1);
    await s.admin.comment(name, "ann", 2, "/quorum choose 1b");
    await expectRevised(s, withEdits(solved, correction), "It throws a RangeError.");
  });

  it("follow up a merge, and change the merged test of an answer that is taken back", async () => {
    const story = { correction: decision?.overruled ?? "" };
    const overruled = withEdits(solved, story.correction);
    const s = await begin(story);
    async function followUp(pull: number, answer: string, wanted: Tree): Promise<void> {
      await s.admin.mergePull(name, "ann", pull, "squash");
      const before = s.prompts.length;
      await s.admin.comment(name, "ann", 1, `/quorum choose ${answer}`);
      await ready(s, pull);
      expect(differingPaths(s.checked.at(-1) ?? base, wanted)).toEqual([]);
      const agents = s.prompts.slice(before).filter(({ turns }) => !turns?.length);
      expect(agents.map(({ about }) => about.task.role)).toEqual(["examine", "vote", "describe"]);
      for (const { user } of agents.slice(0, 2))
        expect(user).toContain(phrases.followUpRequirement);
    }
    await ready(s, 1);
    await followUp(2, "1b", overruled);
    const edits =
      edit(
        "src/join.js",
        "throw new RangeError(`unknown kind of join: ${kind}`)",
        'kind = "inner"',
      ) +
      edit(
        "test/join.test.js",
        'assert.throws(() => join(people, trips, "city", "right"), RangeError)',
        'assert.deepEqual(join(people, trips, "city", "right"), join(people, trips, "city"))',
      );
    story.correction = `outdated: an unknown kind of join is refused\n${edits}`;
    await followUp(3, "1a", withEdits(overruled, edits));
  });
});
