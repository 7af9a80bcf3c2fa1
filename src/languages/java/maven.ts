// How Maven projects are installed and tested.
import { readText } from "../manifests.ts";
import type { Install } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { central, offlineVariables, registriesOf } from "../registries.ts";
import { installPrelude, quickStart, withReports } from "./jvm.ts";

/** Without the option, one failing test would skip every module that depends on its own. */
export const mavenTest = withReports(
  "mvn -B -o -q test -Dmaven.test.failure.ignore",
  "surefire-reports",
);

/** For projects without a wrapper. Many refuse the older Maven of Linux distributions. */
const defaultVersion = "3.9.11";

const proxy = (protocol: string): string =>
  `<proxy><id>${protocol}</id><protocol>${protocol}</protocol>` +
  "<host>$host</host><port>$port</port></proxy>";
const proxies = proxy("https") + proxy("http");

/**
 * `dependency:go-offline` misses what plugins resolve as they run, such as Surefire's provider. So
 * the build runs up to its tests, with a filter that matches their classes and no method.
 */
export function mavenInstall(tree: Tree): Install {
  const wrapper = readText(tree, ".mvn/wrapper/maven-wrapper.properties") ?? "";
  const version =
    /^distributionUrl.*\/apache-maven-(\d[\w.-]*)-bin\./mu.exec(wrapper)?.[1] ?? defaultVersion;
  const archive = `org/apache/maven/apache-maven/${version}/apache-maven-${version}-bin.tar.gz`;
  return {
    manager: "Maven",
    shown: "mvn test, with no test selected",
    source: "pom.xml",
    command: [
      ...installPrelude,
      `if curl -fsSL -o $t/maven.tgz ${central}${archive}; then`,
      "  mkdir -p ~/.maven; tar -xzf $t/maven.tgz -C ~/.maven --strip-components=1",
      "  PATH=~/.maven/bin:$PATH",
      "fi",
      `echo "<settings><proxies>${proxies}</proxies></settings>" >$t/proxy.xml`,
      "MAVEN_OPTS=$jvm mvn -B -q -gs $t/proxy.xml test '-Dtest=*#quorumNoTest' \\",
      "  -DfailIfNoTests=false -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.failure.ignore",
      // Downloads the formatter.
      ...(readText(tree, "pom.xml")?.includes("com.diffplug.spotless")
        ? ["MAVEN_OPTS=$jvm mvn -B -q -gs $t/proxy.xml spotless:check || true"]
        : []),
    ].join("\n"),
    inputs: [...tree.keys()].filter((path) => /(?:^|\/)pom\.xml$|^\.mvn\//u.test(path)),
    registries: registriesOf.maven,
    programs: ["~/.maven/bin"],
    env: { ...offlineVariables.maven, MAVEN_OPTS: quickStart },
  };
}
