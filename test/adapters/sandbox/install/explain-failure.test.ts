// Which lines of a failed install or build are shown as its cause.
import { expect, it } from "vitest";
import {
  describeFailedBuilds,
  failureOf,
} from "../../../../src/adapters/sandbox/install/explain-failure.ts";
import { readInstallSettings } from "../../../../src/adapters/sandbox/install/registries.ts";
import { assert } from "../../../../src/core/kernel.ts";

const ended = (...lines: string[]) =>
  ({ kind: "finished", code: 1, output: lines.join("\n"), ms: 1 }) as const;

it.each([
  ["error: no solution", ended("skipped", "error: no solution")],
  [
    "* What went wrong: · No plugin a",
    ended("* What went wrong:", "No plugin a", ...Array<string>(9).fill("> Try")),
  ],
])("gives `%s` as the cause of a failed install, and not its skipped scripts", (cause, outcome) => {
  const settings = readInstallSettings({}, null);
  assert(settings.ok, "the settings are valid");
  const unused = { command: "", inputs: [], registries: [], programs: [], env: {} };
  const install = { ...unused, manager: "m", source: "s", skippedScripts: () => ["a"] };
  expect(failureOf(install, outcome, settings.value, [])?.because).toContain(
    `(s). It exited with 1: ${cause}`,
  );
});

it.each(["Exception: no pkg-config name", "a.c:1: fatal error: a.h", "timeout: sending signal"])(
  "gives `%s` as the cause of a failed build",
  (cause) => {
    const outcome = ended("Build failed: a", "error: Failed to build", cause, "hint: none");
    expect(describeFailedBuilds(outcome)).toEqual([expect.stringContaining(`(${cause})`)]);
  },
);
