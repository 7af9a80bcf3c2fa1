// Which checks that fail on the base a pull request may go on without.
import { expect, it } from "vitest";
import type { Check } from "../../../src/core/ci/ci-passed-or-failed.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { GitHubContext } from "../../../src/engine/actions/context.ts";
import { findChecksToSetAside } from "../../../src/features/red-ci/engine/choose-remedy.ts";
import { base, fold, line, sandboxed, startedWith } from "../../core/run/facts.ts";

const nightly = { name: "nightly", status: "completed", conclusion: "failure" } as Check;
const github = { head: async () => base, checks: async () => [nightly] };
const checks = { ...startedWith().config.checks, required: [{ name: "test", app: null }] };

function runWith(test: object | null): Run {
  const config = { ...(test && sandboxed.config), checks };
  const run = fold(startedWith({ sandboxed: test !== null, config }));
  return test ? ({ ...run, baseTests: { kind: "usable", findings: { test } } } as Run) : run;
}

it.each([
  ["the whole suite", {}, false, [nightly]],
  ["a part of the suite", { part: {} }, false, []],
  ["only the build", { isBuildOnly: true }, false, []],
  ["nothing", null, false, []],
  ["nothing, but a person approves", null, true, [nightly]],
])(
  "judges a check that is red on the base, where the sandbox runs %s",
  async (_, test, isApproved, aside) => {
    const context = { run: runWith(test), github } as unknown as GitHubContext;
    const pull = { head: line, target: "main", isApproved };
    expect(await findChecksToSetAside([nightly], pull, context)).toEqual(aside);
  },
);
