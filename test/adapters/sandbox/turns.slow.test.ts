// The order in which jobs of several projects get a slot of the real sandbox.
import { expect, it, onTestFinished } from "vitest";
import { job, projectWith, treeOf } from "./job.ts";
import { finished, isolates, needsBubblewrap, opened } from "./opened.ts";

it.skipIf(!isolates)(`serves projects in turn${needsBubblewrap}`, async () => {
  const sandbox = await opened({ slots: 1 });
  onTestFinished(() => sandbox.close());
  const ended: string[] = [];
  const run = async (id: string): Promise<void> => {
    await sandbox.run(job("true", { project: { ...projectWith(treeOf({})), id } }));
    ended.push(id);
  };
  await Promise.all([run("octo/large"), run("octo/small")]);
  ended.length = 0;
  const backlog = Array.from({ length: 10 }, () => run("octo/large"));
  await Promise.race(backlog);
  await Promise.all([run("octo/small"), ...backlog]);
  expect(ended.indexOf("octo/small")).toBeLessThan(7);
});

it.skipIf(!isolates)(`runs no job beside an exclusive one${needsBubblewrap}`, async () => {
  const sandbox = await opened({ slots: 2 });
  onTestFinished(() => sandbox.close());
  const command = "date +%s%3N; head -c 100M /dev/zero | md5sum >/dev/null; date +%s%3N";
  const run = async (isExclusive: boolean) => {
    const { output } = finished(await sandbox.run(job(command, { isExclusive })));
    const [start = NaN, end = NaN] = output.split("\n").map(Number);
    return { start, end };
  };
  const [alone, other] = await Promise.all([run(true), run(false)]);
  const overlapMs = Math.min(alone.end, other.end) - Math.max(alone.start, other.start);
  expect(overlapMs).toBeLessThanOrEqual(0);
});
