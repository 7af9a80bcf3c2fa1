// The classes that Maven and Gradle compiled, and their records of them.
import { hasFile, readText } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";
import { type BuildCache, foldersWith } from "../caches.ts";
import { gradleTest } from "./gradle.ts";
import { mavenTest } from "./maven.ts";

export const caches = (tree: Tree): readonly BuildCache[] =>
  hasFile(tree, "pom.xml") ? mavenCaches(tree) : gradleCaches(tree);

const below = (folders: readonly string[], output: string, names: readonly string[]) =>
  folders.flatMap((folder) => names.map((name) => `${folder}${output}/${name}`));

/** With these, classes are not compiled again when one that they use changes, or are rewritten. */
const unsafe = new RegExp(
  "useIncrementalCompilation|staleMillis|kotlin|scala|groovy|aspectj|enhance|" +
    "antrun|exec-maven-plugin|<missing>|<exists>|" +
    String.raw`compiler-plugin</artifactId>\s*<version>(?:2\.|3\.0)`,
  "iu",
);
/** A task with a condition of its own may skip what exists. */
const conditional = /onlyIf|upToDateWhen|\.exists\(\)/u;
const plainMaven =
  /^mvn(?: -[Boq])* (?:compile|test-compile|test|package|verify)(?: -Dsurefire\.\w+=\w+)*$/u;
const plainGradle = /^gradle(?: --offline| -q| --continue)* (?:classes|testClasses|test|check)$/u;

function mavenCaches(tree: Tree): readonly BuildCache[] {
  const modules = foldersWith(tree, /^pom\.xml$/u);
  if (modules.some((folder) => unsafe.test(readText(tree, `${folder}pom.xml`) ?? ""))) return [];
  return [
    {
      paths: below(modules, "target", ["classes", "test-classes", "maven-status"]),
      fill: "mvn -B -o -q test-compile",
      sources: /\.java$/u,
      holdsOutput: true,
      isRenewedBy: (command) => command === mavenTest || plainMaven.test(command),
    },
  ];
}

function gradleCaches(tree: Tree): readonly BuildCache[] {
  const modules = foldersWith(tree, /^(?:build|settings)\.gradle(?:\.kts)?$/u);
  const scripts = [...tree.keys()].filter((path) => /\.gradle(?:\.kts)?$/u.test(path));
  const hasConditions = scripts.some((path) => conditional.test(readText(tree, path) ?? ""));
  if (!modules.includes("") || hasConditions) return [];
  const compiled = below(modules, "build", ["classes", "generated", "kotlin", "tmp"]);
  return [
    {
      paths: [".gradle", "~/.gradle/caches", ...compiled],
      fill: "gradle --offline -q testClasses",
      sources: /^(?!buildSrc\/).*\.(?:java|kt|groovy)$/u,
      standalone: /(?:^|\/)src\/test\/.*\.(?:java|kt|groovy)$/u,
      holdsOutput: true,
      isRenewedBy: (command) => command === gradleTest || plainGradle.test(command),
    },
  ];
}
