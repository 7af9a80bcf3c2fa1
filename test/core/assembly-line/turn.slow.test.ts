// What happens to an issue while it waits for its turn, and when that comes.
import { expect, it } from "vitest";
import { messageOf } from "../../../lab/simulate/messages.ts";
import { assert, ok } from "../../../src/core/kernel.ts";
import { messageTask } from "../../../src/core/prompts/prompt.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { minute } from "../../engine/stage.ts";
import { treeOf } from "../patch/trees.ts";
import { issues, lineOfIssues, stuckMerges, withEdits, type Turn } from "./line.ts";

type Line = ReturnType<typeof lineOfIssues>;

const create = (path: string, text = "right") => ({ kind: "create", path, text });
const isFirstExaminer = ({ of, task }: Turn): boolean => of === "u1" && task.role === "examine";
const isCorrector = ({ task }: Turn): boolean =>
  task.role === "examine" && task.purpose === "repair";

function runOn(one: Line, issue: number) {
  const run = one.child(issue);
  assert(run !== null, `#${issue} has a run`);
  return run;
}

const eventsOn = (one: Line, issue: number): readonly Event[] =>
  [...one.journal.read(runOn(one, issue).started.run)].flat();

const budgetFailuresOn = (one: Line, issue: number) =>
  eventsOn(one, issue).filter((event) => event.kind === "actionFailed" && event.budget);

/** The first examiner adds a file, which the second solver has written too. */
const conflicting = () =>
  lineOfIssues({
    plan: issues(2),
    minutesOf: (turn) => (isFirstExaminer(turn) || isCorrector(turn) ? 30 : 0),
    answer: (turn, usual) =>
      isFirstExaminer(turn) || (turn.of === "u2" && !isCorrector(turn))
        ? withEdits(usual, create(`${turn.of}/s1.txt`), create("notes.txt"))
        : undefined,
  });

it("pushes no draft without the code that the work was built on", async () => {
  const one = conflicting();
  await one.play(45 * minute);
  expect(one.turnsOf("u2", "examine").filter(isCorrector)).toHaveLength(1);
  void one.engine().tell(runOn(one, one.b).started.run, { kind: "stopped", ...one.said() });
  await one.play(10 * minute);
  const trees = [...one.github.commits.values()].map(({ tree }) => [...tree.keys()].join());
  expect(trees.filter((paths) => paths.includes("u2/") && !paths.includes("u1/"))).toEqual([]);
  await one.tell({ kind: "retried", ...one.said() }, runOn(one, one.b).started.run);
  await one.play();
  expect(one.violations()).toEqual([]);
});

it("does not halt for money at its turn while the budget is ample", async () => {
  const one = conflicting();
  await one.play();
  expect(one.violations()).toEqual([]);
  expect(budgetFailuresOn(one, one.b)).toEqual([]);
});

it("reads a comment on an issue that waits", async () => {
  let replies = 0;
  const one = lineOfIssues({
    plan: issues(9),
    minutesOf: () => 0,
    repository: stuckMerges,
    agents: (usual) => ({
      ...usual,
      async interpret(_message, { tree }, call) {
        const about = { task: messageTask, unit: null, part: null, tree };
        await call({ about, system: "read", user: "a comment", outputTokensMax: 10 });
        replies += 1;
        return ok({ reply: "The issue asks for it." });
      },
    }),
  });
  await one.play(10 * minute);
  const waiting = runOn(one, one.b);
  expect(one.status()).toContain(`goes on when #${one.a} is merged`);
  await one.tell(messageOf(waiting, "Why this word?", one.time.now()), waiting.started.run);
  expect(replies).toBe(1);
});

it("corrects a finished issue at once, while the one on top of it is still examined", async () => {
  let hasPushed = false;
  const one: Line = lineOfIssues({
    plan: issues(2),
    minutesOf: ({ of, task }) => (task.role !== "examine" ? 0 : of === "u1" ? 5 : 120),
    repository: (inner) => ({
      ...inner,
      merge(...request) {
        const { name, head } = one.run().branch;
        if (!hasPushed && head) {
          const tree = treeOf({ "test/old.txt": "right", "u1/s1.txt": "by hand" });
          const commit = one.github.commit(tree, [head], "person");
          hasPushed = one.github.move(name, head, commit, one.time.now(), "person");
        }
        return inner.merge(...request);
      },
    }),
  });
  await one.play(30 * minute);
  expect(hasPushed).toBe(true);
  expect(one.turnsOf("u1", "examine").filter(isCorrector)).not.toEqual([]);
  // Anybody may reopen the pull request that was given up, so it must not keep its pass.
  const [given] = one.github.pulls;
  expect(given?.state).toBe("closed");
  expect(one.github.gates.findLast(({ pull }) => pull === given?.number)?.passes).toBe(false);
});

it("goes on without newer code after a bug in merging it forward", async () => {
  const one = lineOfIssues({
    plan: issues(2),
    around: (_run, { kind }, work) =>
      kind === "mergeForward" ? Promise.reject(new TypeError("planted")) : work(),
  });
  await one.play();
  expect(one.violations()).toEqual([]);
});
