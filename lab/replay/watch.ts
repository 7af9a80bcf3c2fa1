// Loaded into the process of a replayed run, where it prints the sandbox's jobs at the end.
import { subscribe } from "node:diagnostics_channel";
import { isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import type { SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { treeDigest } from "../../src/engine/tree/digest.ts";
import { jobTables, kindOf, type TimedJob } from "./jobs.ts";

const ended: { readonly job: SandboxJob; readonly ms: number }[] = [];
subscribe("quorum:job", (message) => void ended.push(message as (typeof ended)[number]));

function timedJobOf({ job, ms }: (typeof ended)[number]): TimedJob {
  const code = [...job.tree].filter(
    ([path]) => !/\.quorum-|quorumscript\//u.test(path) && !isTestPath(path, job.tree),
  );
  // A job that may skip its build only resets the times of files.
  const builds = Boolean(job.setup) && !job.setup?.includes(".quorum-probe");
  return { kind: kindOf(job), code: treeDigest(new Map(code)).slice(0, 12), builds, ms };
}

process.on("exit", () => {
  if (ended.length > 0) console.log(`\n${jobTables(ended.map(timedJobOf))}`);
});
