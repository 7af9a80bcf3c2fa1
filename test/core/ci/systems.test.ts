// Which CI systems a base shows, and which of them have yet to report on a commit.
import { expect, it } from "vitest";
import type { Check } from "../../../src/core/ci/ci-passed-or-failed.ts";
import { otherSystems, unheardSystems } from "../../../src/core/ci/what-counts-as-ci.ts";

const passed = { status: "completed", conclusion: "success", url: null, summary: "" } as const;
const status = (name: string): Check => ({ ...passed, app: "status", name });
const checkRun = (app: string, name = "test"): Check => ({ ...passed, app, name });

it.each([
  [status("continuous-integration/jenkins/branch"), ["Jenkins"]],
  [status("ci/circleci: deploy"), ["CircleCI"]],
  [status("buildkite/shop"), ["Buildkite"]],
  [checkRun("circleci-checks"), ["CircleCI"]],
  [checkRun("our-builder"), ["our-builder"]],
  [status("build-farm/linux"), ["build-farm"]],
  [checkRun("github-actions"), []],
  [checkRun("dependabot"), []],
  [status("Vercel – shop"), []],
  [status("netlify/shop/deploy-preview"), []],
  [status("codecov/patch"), []],
])("%j on the base shows %j", (check, systems) => {
  expect(otherSystems([check], [])).toEqual(systems);
});

it.each([
  ["Jenkinsfile", ["Jenkins"]],
  [".circleci/config.yml", ["CircleCI"]],
  [".buildkite/pipeline.yml", ["Buildkite"]],
  ["examples/Jenkinsfile", []],
])("the file %s shows %j", (path, systems) => {
  expect(otherSystems([], [path])).toEqual(systems);
});

it("a file that is left over does not count beside a system that reports", () => {
  expect(otherSystems([status("buildkite/shop")], [".travis.yml"])).toEqual(["Buildkite"]);
});

it("a system has reported under any of its contexts", () => {
  const checks = [status("continuous-integration/jenkins/pr-merge"), checkRun("github-actions")];
  expect(unheardSystems(["Buildkite", "Jenkins"], checks)).toEqual(["Buildkite"]);
});
