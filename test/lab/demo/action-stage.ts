// The forge with a small library, whose workflow runs the Action as real processes.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFailed, onTestFinished } from "vitest";
import { maintainer, openActionForge, repository } from "../../../lab/demo/action-forge.ts";
import { nameOf } from "../../../lab/forge/actions/triggers.ts";
import { openSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { offline } from "../../offline.ts";
import { book, issue, library } from "./rounding.ts";

/** A folder with the book, and the sandbox. Both end with the test. */
export async function openGround() {
  const folder = mkdtempSync(join(tmpdir(), "quorum-action-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const opened = await openSandbox({});
  if (!opened.ok) throw new Error(opened.error.because);
  onTestFinished(() => opened.value.close());
  writeFileSync(join(folder, "book.json"), book);
  const stop = new AbortController().signal;
  return { folder, sandbox: opened.value, book: join(folder, "book.json"), stop };
}

export async function actionStage(env: Readonly<Record<string, string>> = {}) {
  const lines: string[] = [];
  onTestFailed(() => console.log(lines.join("\n")));
  const say = (line: string): void => void lines.push(line);
  const opened = await openActionForge({
    ...(await openGround()),
    env: { ...offline, ...env },
    say,
  });
  onTestFinished(opened.close);
  const { admin } = opened.forge;
  await admin.pushDirectory(repository, library, "The library");
  return {
    ...opened,
    admin,
    /** Files the issue, which is #1, and labels it. */
    async label(name: string): Promise<void> {
      await admin.createIssue(repository, maintainer, issue);
      await admin.labelIssue(repository, maintainer, 1, name);
    },
    /** Cause and state of each job that got a runner. */
    jobs: (): readonly string[] =>
      opened.runner.jobs.flatMap((job) =>
        job.hasStarted ? `${nameOf(job.event)} ${job.state}` : [],
      ),
  };
}
