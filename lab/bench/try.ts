// `node lab/bench/try.ts CHECKOUT PATCH`: what one try of an edit takes, and what the same edit and
// its tests take by hand in a warm checkout. Both run in the sandbox. Prints the medians as JSON.
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { openCheckout } from "../../src/cli/checkout/checkout.ts";
import { readScoped } from "../../src/cli/checkout/last-commit.ts";
import { provisionsOf } from "../../src/cli/checkout/packages-and-generated-files.ts";
import { openLocalSandbox } from "../../src/cli/checkout/project.ts";
import { assert } from "../../src/core/kernel.ts";
import { isTestPath } from "../../src/core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Tree } from "../../src/core/tree.ts";
import { deletionsToNarrow, withoutCases } from "../../src/core/verify/affected-tests.ts";
import { cachesOf, isRenewedIn } from "../../src/core/verify/dependencies.ts";
import type { SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { trialOf } from "../../src/core/verify/usable-test-command.ts";
import { findVerifiers } from "../../src/engine/verification/tests-or-provers.ts";
import { shellWord } from "../../src/languages/manifests.ts";

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: "string", default: "3" },
    /** By hand, the build runs before the tests too. Needed where they read its output. */
    build: { type: "boolean", default: false },
    /** By hand, this runs before the tests: the part of the build whose output they read. */
    step: { type: "string" },
  },
});
const [path, patch] = positionals;
const usage = "usage: CHECKOUT PATCH [--rounds N] [--build | --step COMMAND]";
assert(path !== undefined && patch !== undefined, usage);

/** Prints the processor time of a job's processes that have ended, in hundredths of a second. */
const printTicks = `cat /proc/[0-9]*/stat 2>&- | awk '{ n += $16 + $17 } END { print "", n }'`;

const checkout = openCheckout(path);
const { project, settings } = await readScoped(checkout, { project: null }, null);
const sandbox = await openLocalSandbox(provisionsOf(checkout));

async function run(job: SandboxJob) {
  const outcome = await sandbox.run(job);
  assert(outcome.kind === "finished", `a job ended as ${JSON.stringify(outcome).slice(-1000)}`);
  return outcome;
}

try {
  const found = await findVerifiers(project, settings, sandbox);
  assert(found.kind === "found", "because" in found ? found.because : "the checkout has no tests");
  const { job, findings } = found;
  const command = `printf %s ${shellWord(readFileSync(patch, "utf8"))} | git apply`;
  const applied = await run({ ...job, setup: null, command, workspace: { name: null } });
  assert(applied.code === 0 && applied.files !== undefined, applied.output);
  const { changes } = applied.files;
  const tests = changes.map((one) => one.path).filter((one) => isTestPath(one, job.tree));
  const edited = withChanges(job.tree, changes);
  const others =
    tests.length === 0
      ? []
      : deletionsToNarrow({ base: job.tree, tree: edited }, tests, [], job.command);
  const [before, after] = [withoutCases(job.tree, others), withoutCases(edited, others)];

  // Some caches serve only a plain call of their tool, so nothing may be added to the command.
  const isTimed = !cachesOf(project).some((one) => one.isRenewedBy && isRenewedIn(one, job));

  async function byQuorum() {
    const [own, start] = [process.cpuUsage(), performance.now()];
    const command = isTimed
      ? `(${job.command}\n); code=$?; ${printTicks}; exit $code`
      : job.command;
    const outcome = await run({ ...job, tree: after, command, buildsOnDemand: others.length > 0 });
    const { user, system } = process.cpuUsage(own);
    const ticks = isTimed ? Number(outcome.output.split(" ").at(-1)) : NaN;
    const cpu = (user + system) / 1e6 + ticks / 100;
    return { outcome, seconds: (performance.now() - start) / 1000, cpu };
  }

  /** Only the commands count, not the sandbox around them. */
  async function byHand(name: string) {
    const steps = [(options.build ? job.setup : options.step) ?? [], job.command].flat();
    const all = steps.map((one) => `(${one}\n)`).join(" && ");
    const timed = `TIMEFORMAT=' %R %U %S'; time { ${all}; }`;
    const on = (tree: Tree) => run({ ...job, tree, command: timed, workspace: { name } });
    await on(job.tree);
    if (others.length > 0) await on(before);
    const outcome = await on(after).finally(() => sandbox.release(name));
    const [seconds = NaN, user = NaN, system = NaN] = outcome.output
      .split(" ")
      .slice(-3)
      .map(Number);
    return { outcome, seconds, cpu: user + system };
  }

  const rounds = [];
  for (let round = 0; round < Number(options.rounds); round += 1) {
    rounds.push({ hand: await byHand(`round ${round}`), quorum: await byQuorum() });
  }
  const median = (values: readonly number[]): number =>
    Math.round(100 * (values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN)) / 100;
  const summarize = (runs: readonly Awaited<ReturnType<typeof byHand>>[]) => ({
    seconds: median(runs.map(({ seconds }) => seconds)),
    firstSeconds: median(runs.slice(0, 1).map(({ seconds }) => seconds)),
    cpuSeconds: median(runs.map(({ cpu }) => cpu)),
    tests: runs[0] && trialOf(findings.test, runs[0].outcome).counts,
  });
  console.log(
    JSON.stringify({
      quorum: summarize(rounds.map(({ quorum }) => quorum)),
      byHand: summarize(rounds.map(({ hand }) => hand)),
      ratio: median(rounds.map(({ quorum, hand }) => quorum.seconds / hand.seconds)),
      cpuRatio: median(rounds.map(({ quorum, hand }) => quorum.cpu / hand.cpu)),
    }),
  );
} finally {
  await sandbox.close();
}
