// Exercises in the real sandbox: their hidden tests, and whole runs with short prompts.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { check, editsOf } from "../../../lab/exercises/check.ts";
import { draw, promptOf, readKept, sampleOf, type Kept } from "../../../lab/exercises/draw.ts";
import { readExercises, sourceOf, type Exercise } from "../../../lab/exercises/exercise.ts";
import { runExercise } from "../../../lab/exercises/run.ts";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { openLocalSandbox } from "../../../src/cli/checkout/project.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import type { Model } from "../../../src/engine/ports.ts";

const tools = { syntax: await openSyntax(), sandbox: await openLocalSandbox() };
const scratch = mkdtempSync(join(tmpdir(), "quorum-test-"));
afterAll(async () => {
  await tools.sandbox.close();
  rmSync(scratch, { recursive: true });
});

const exercises = readExercises();
const [digits] = exercises;
if (digits?.name !== "sumDigits") throw new Error("the first exercise has changed");
const stop = new AbortController().signal;

const kept = (exercise: Exercise, body: string, n = 0): Kept => {
  const text = `\`\`\`js\n${sourceOf(exercise, body).replace("export ", "")}\`\`\``;
  return { exercise: exercise.name, role: "code", n, text, finish: "stop" };
};

const checked = (exercise: Exercise, body: string, own: readonly string[] = []) =>
  check(exercise, editsOf(exercise, kept(exercise, body), tools.syntax) ?? [], own, tools);

const modelOf = (reply: (prompt: Prompt) => string): Model => ({
  costMax: () => 0,
  sample: (prompt) => Promise.resolve(sampleOf({ text: reply(prompt), finish: "stop" })),
});

const signed = "return [...String(n)].reduce((sum, digit) => sum + Number(digit), 0);";

describe("an exercise", () => {
  it.each(exercises)("$name is met by its solution", async (one) => {
    expect((await checked(one, one.solution)).isRight).toBe(true);
  });

  it("is not met by code that only gives the example, and shows what else it gives", async () => {
    const own = ["assert.equal(sumDigits(-1), 1);", "assert.equal(missing(), 1);"];
    expect(await checked(digits, signed, own)).toMatchObject({
      isRight: false,
      seen: [
        { got: "6", holds: true },
        { got: "NaN", holds: false },
        { got: "throws", holds: false },
      ],
    });
  });

  it("is not met by code that exits", async () => {
    expect((await checked(digits, "process.exit(0);")).isRight).toBe(false);
  });
});

it("draws each answer once", async () => {
  const file = join(scratch, "answers.jsonl");
  const asked: Prompt[] = [];
  const model = modelOf((prompt) => `answer ${asked.push(prompt)}`);
  await draw([digits], file, { model, stop, say: () => undefined });
  await draw([digits], file, { model, stop, say: () => undefined });
  expect([asked.length, readKept(file).length]).toEqual([12, 12]);
  expect(asked[1]).toMatchObject(promptOf(digits, "code", 1));
});

/** Tests a negative number, and objects to a patch that fails it. */
const judge = modelOf(({ about: { task } }) => {
  if (task.role === "vote") {
    const objection = [
      `setup: import { sumDigits } from "./${digits.path}";`,
      `fault: The sign counts.\ncall: sumDigits(-12)\nshould: 3\nquote: ${digits.task}`,
    ];
    return `ANSWER\n${task.patch.diff.includes(signed) ? objection.join("\n") : "approve"}`;
  }
  const test = 'test("ignores the sign", () => assert.equal(sumDigits(-12), 3));';
  return `ANSWER\n@@ test/sumDigits.test.js append\n\`\`\`\n${test}\n\`\`\``;
});

describe("a whole run with short prompts", () => {
  const vote = { ...defaultConfig.vote, proposals: 1, replan: false };
  const test = "node --test --experimental-test-isolation=none";
  const config = { ...defaultConfig, test, shortPrompts: true, vote };
  const run = (name: string, bodies: readonly string[]) =>
    runExercise(
      digits,
      bodies.map((body, n) => kept(digits, body, n)),
      {
        ...tools,
        config,
        stop,
        folder: join(scratch, name),
        chosen: { model: judge, models: ["m"] },
      },
    );

  it("elects right answers over a first, wrong one, and keeps the result", async () => {
    const bodies = [signed, ...Array.from({ length: 3 }, () => digits.solution)];
    const choice = await run("mixed", bodies);
    expect(choice.outcome).toBe("solved");
    expect(await run("mixed", bodies)).toEqual(choice);
    await expect(run("mixed", [signed])).rejects.toThrow("is of other answers");
  });

  it("asks a person when all answers share a mistake", async () => {
    expect((await run("wrong", [signed, signed, signed])).outcome).toBe("asked");
  });
});
