// The order in which jobs of several projects get a slot of the real sandbox.
import { expect, it, onTestFinished } from "vitest";
import { job, projectWith, treeOf } from "./job.ts";
import { isolates, needsBubblewrap, opened } from "./opened.ts";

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
