// Which build tool and JDK a Java repository uses. Maven is preferred where it has both tools.
import { hasFile, readText } from "../manifests.ts";
import type { ToolchainNeed, Tooling } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { gradleInstall, gradleNeed, gradleTest } from "./gradle.ts";
import { proxyForAll } from "./jvm.ts";
import { mavenInstall, mavenTest } from "./maven.ts";

const pom = "pom.xml";
const names = [pom, "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts"];
const buildFile = (tree: Tree) => names.filter((name) => hasFile(tree, name)).slice(0, 1);

export const tooling: Tooling = {
  toolchains: (tree) =>
    buildFile(tree).flatMap((source) => [
      { program: "java", version: jdkOf(tree, source) },
      ...(source === pom ? [] : [gradleNeed(tree)]),
    ]),
  installs: (tree) =>
    buildFile(tree).map((source) =>
      source === pom ? mavenInstall(tree) : gradleInstall(tree, source),
    ),
  recipePrelude: { proxy: proxyForAll },
  testCandidates: (tree) =>
    buildFile(tree).map((source) => ({
      kind: "build file",
      command: source === pom ? mavenTest : gradleTest,
      shown: source === pom ? "mvn test" : "gradle test",
      source,
      build: null,
    })),
};

/** A version manager or a Gradle toolchain names one release; a compiler target, the oldest. */
function jdkOf(tree: Tree, build: string): ToolchainNeed["version"] {
  const places = [
    [".java-version", /^(?:[a-z]\w*-)*(?:1\.)?(\d+)/u, ""],
    [".sdkmanrc", /^java=(\d+)/mu, ""],
    [".tool-versions", /^java +(?:[a-z]\w*-)*(\d+)/mu, ""],
    [build, /(?:JavaLanguageVersion\.of|jvmToolchain)\((\d+)/u, ""],
    [build, /<(?:maven\.compiler\.(?:release|target)|release|java\.version)>(\d\d)</u, ">="],
    [build, /Compatibility\s*=\s*(?:JavaVersion\.VERSION_|["'])?(\d\d)/u, ">="],
  ] as const;
  for (const [source, pattern, operator] of places) {
    const release = pattern.exec(readText(tree, source) ?? "")?.[1];
    if (release !== undefined) return { range: operator + release, source };
  }
  return null;
}
