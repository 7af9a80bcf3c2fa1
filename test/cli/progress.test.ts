// A working command shows that it is alive, on a terminal and in a log.
import { describe, expect, it } from "vitest";
import { schedule } from "../../lab/simulate/schedule.ts";
import { openProgress, openSteps, type ProgressStatus } from "../../src/cli/progress.ts";

const busy: ProgressStatus = {
  activities: ["u1 solution 1: runs npm test", "u1 solution 2: thinks"],
  spent: "$0.12 spent",
};
const erase = "\r\x1b[J";

function working(isTTY: boolean, env = {}) {
  const time = schedule(0);
  const written: string[] = [];
  const stream = () => ({ isTTY, rows: 24, write: (text: string) => written.push(text) > 0 });
  const screen = { stdout: stream(), stderr: stream(), env };
  const progress = openProgress(time, screen);
  const [job, now] = [Promise.withResolvers<void>(), { status: busy }];
  const ended = progress.during(
    () => now.status,
    () => job.promise,
  );
  const until = (seconds: number) => time.run(() => false, seconds * 1000);
  const end = () => (job.resolve(), ended);
  return { ...screen, progress, written, now, until, end };
}

describe("without a terminal", () => {
  it.each([
    [false, {}],
    [true, { TERM: "dumb" }],
  ])("prints a plain line whenever nothing was printed for 24 s", async (isTTY, env) => {
    const { stdout, written, until, end } = working(isTTY, env);
    await until(30);
    stdout.write("an event\n");
    await until(60);
    await end();
    await until(200);
    const doing = "$0.12 spent · u1 solution 1: runs npm test; u1 solution 2: thinks\n";
    expect(written).toEqual([
      `working · 24 s · ${doing}`,
      "an event\n",
      `working · 54 s · ${doing}`,
    ]);
  });

  it("shows the innermost job, and nothing while a person is awaited", async () => {
    const { progress, written, now, until } = working(false);
    await progress.during(
      () => ({ activities: ["installing"] }),
      () => until(25),
    );
    now.status = { activities: [] };
    await until(200);
    expect(written).toEqual(["working · 24 s · installing\n"]);
  });
});

it("shows a step's work and its time on standard error alone", async () => {
  const time = schedule(0);
  const [out, err]: [string[], string[]] = [[], []];
  const into = (lines: string[]) => ({ write: (text: string) => lines.push(text) > 0 });
  const screen = { stdout: into(out), stderr: into(err), env: {} };
  const { listeners, during } = openSteps(time, (step) => screen.stderr.write(step), screen);
  await during(async () => {
    listeners.onStep("testing");
    await time.run(() => false, 4000);
    listeners.onWork("running pytest");
    await time.run(() => false, 30_000);
  });
  expect([out, err]).toEqual([[], ["testing", "working · 24 s · running pytest (20 s)\n"]]);
});

describe("on a terminal", () => {
  it("keeps each step, the time and the money below the output", async () => {
    const { written, until } = working(true);
    await until(3);
    expect(written.at(-1)).toBe(
      `${erase}\x1b[?7l\nworking · 3 s · $0.12 spent\n` +
        "  u1 solution 1: runs npm test\n  u1 solution 2: thinks\x1b[?7h\r\x1b[3A",
    );
    expect(written).toHaveLength(4);
  });

  it("erases the area before other output, and at the end", async () => {
    const { stdout, stderr, written, until, end } = working(true);
    await until(1);
    stderr.write("a warning\n");
    expect(written.slice(-2)).toEqual([erase, "a warning\n"]);
    await until(2);
    await end();
    stdout.write("the result\n");
    await until(60);
    expect(written.slice(-3)).toEqual([expect.stringContaining("working"), erase, "the result\n"]);
  });

  it("leaves the line of a question alone until it is answered", async () => {
    const { stderr, written, until } = working(true);
    stderr.write("Your answer: ");
    await until(5);
    expect(written).toEqual(["Your answer: "]);
    stderr.write("A\r\n");
    await until(6);
    expect(written.at(-1)).toContain("working");
  });

  it("stays within the screen", async () => {
    const { stdout, written, now, until } = working(true);
    stdout.rows = 6;
    now.status = { activities: Array.from({ length: 40 }, (_, n) => `step ${n}`) };
    await until(1);
    expect(written.at(-1)).toContain("1 s\n  step 0\n  step 1\n  and 38 other steps\x1b");
  });
});
