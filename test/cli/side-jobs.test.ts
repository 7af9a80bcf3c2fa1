// A second search for the test command repeats only the suite that the first one chose.
import { expect, it } from "vitest";
import { rememberSideJobs } from "../../src/cli/checkout/side-jobs.ts";
import { ok } from "../../src/core/kernel.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { job, projectWith, treeOf } from "../adapters/sandbox/job.ts";

const commands = ["red", "quick", "missing", "late", "chosen"];

/** @returns a search, which gives the commands that really ran. */
function searches(first: unknown = null) {
  let stored = first;
  const file = { read: () => stored, write: (value: unknown) => void (stored = value) };
  return async (line: string, chosen: string | null = "chosen") => {
    const ran: string[] = [];
    const real: Sandbox = {
      prepare: () => Promise.resolve(ok({ lines: [line], warnings: [] })),
      run({ command }) {
        ran.push(command);
        const ended = { output: command, ms: command === "quick" ? 10 : 9000 };
        return Promise.resolve(
          command === "late"
            ? { kind: "limit", which: "wall", ...ended }
            : { kind: "finished", code: command === "missing" ? 127 : 1, ...ended },
        );
      },
    };
    const { sandbox, finish } = rememberSideJobs(real, file);
    await sandbox.prepare(projectWith(treeOf({})));
    for (const one of commands) expect(await sandbox.run(job(one))).toMatchObject({ output: one });
    finish(chosen === null ? null : job(chosen));
    return ran;
  };
}

it("skips a slow job that was not chosen, in every later search", async () => {
  const search = searches("a damaged file");
  expect(await search("install: npm")).toEqual(commands);
  expect(await search("install: npm (cached)")).toEqual(commands.slice(1));
  expect(await search("install: npm (cached)")).toEqual(commands.slice(1));
});

it("runs everything with another toolchain, and after a search that found nothing", async () => {
  const search = searches();
  await search("Node 22");
  expect(await search("Node 24", null)).toEqual(commands);
  expect(await search("Node 24")).toEqual(commands);
});
