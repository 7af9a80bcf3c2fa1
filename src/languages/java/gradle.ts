// How Gradle builds are installed and tested. They use the host's Gradle, because a wrapper
// downloads its own from GitHub, which is not a package registry.
import { readText, shellWord } from "../manifests.ts";
import type { Install, ToolchainNeed } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { registriesOf } from "../registries.ts";
import { installPrelude, withReports } from "./jvm.ts";

export const gradleTest = withReports("gradle --offline -q --continue test", "test-results/*");

export function gradleNeed(tree: Tree): ToolchainNeed {
  const source = "gradle/wrapper/gradle-wrapper.properties";
  const named = /^distributionUrl.*\/gradle-(\d+\.\d+)/mu.exec(readText(tree, source) ?? "")?.[1];
  return { program: "gradle", version: named ? { range: `^${named}`, source } : null };
}

/** Gradle resolves a task's inputs before its first action, which here ends the task. */
const skipTests =
  "allprojects { tasks.withType(Test).configureEach { " +
  "doFirst { throw new StopExecutionException() } } }";

const input = /\.gradle(?:\.kts)?$|\.lockfile$|(?:^|\/)gradle\.properties$|^(?:gradle|buildSrc)\//u;

export const gradleInstall = (tree: Tree, source: string): Install => ({
  manager: "Gradle",
  shown: "gradle test, with no test selected",
  source,
  command: [
    ...installPrelude,
    `echo ${shellWord(skipTests)} >$t/skip.gradle`,
    "JAVA_TOOL_OPTIONS=$jvm gradle -q --no-daemon --no-build-cache -I $t/skip.gradle test",
    "rm -rf ~/.gradle/daemon",
  ].join("\n"),
  inputs: [...tree.keys()].filter((path) => input.test(path)),
  registries: registriesOf.gradle,
  programs: [],
  env: { GRADLE_OPTS: "-Dorg.gradle.daemon=false" },
});
