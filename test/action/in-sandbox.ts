// A program: opens the sandbox as the action does, runs the given jobs, and prints what they said.
import { z } from "zod";
import { openRunnerSandbox } from "../../src/action/sandbox.ts";
import { assert } from "../../src/core/kernel.ts";
import type { Log } from "../../src/engine/log.ts";
import { job, projectWith, treeOf } from "../adapters/sandbox/job.ts";

const jobs = z.array(z.object({ command: z.string(), files: z.record(z.string(), z.string()) }));
const lines: string[] = [];
const note: Log["info"] = (fields, message) =>
  void lines.push([message, ...Object.values(fields)].join(": "));
const log = { debug: note, info: note, warn: note, error: note };
const opened = await openRunnerSandbox(process.env, log);
assert(opened.ok, opened.ok ? "" : opened.error.because);
const outputs: string[] = [];
for (const { command, files } of jobs.parse(JSON.parse(process.argv[2] ?? ""))) {
  const tree = treeOf(files);
  const outcome = await opened.value.run(
    job(command, { tree, project: projectWith(tree), limitMs: 60_000 }),
  );
  outputs.push(outcome.kind === "unavailable" ? outcome.because : outcome.output);
}
await opened.value.close();
console.log(JSON.stringify({ log: lines.join("\n"), outputs }));
