// The program that runs the install scripts of dependencies.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { packageText } from "../../../src/core/package-files.ts";
import { repositoryAfter } from "../../cli/checkout/repository.ts";

it("builds a package without the tools of its own developers", () => {
  const manifest = {
    scripts: { install: "touch built" },
    devEngines: { packageManager: { name: "another" } },
  };
  const cwd = repositoryAfter(
    `mkdir -p node_modules/a; echo '${JSON.stringify(manifest)}' > node_modules/a/package.json`,
  );
  const program = packageText("src/languages/javascript/templates/run-scripts.cjs");
  const env = {
    PATH: process.env["PATH"],
    HOME: cwd,
    QUORUM_BUILD_SECONDS: "60",
    npm_config_update_notifier: "false",
  };
  expect(execFileSync(process.execPath, ["-e", program], { cwd, env }).toString()).toBe("");
  expect(existsSync(`${cwd}/node_modules/a/built`)).toBe(true);
});
