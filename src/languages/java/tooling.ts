// How Java repositories are installed, tested and formatted, with Maven or Gradle.
import { memoizeWeakly, no, ok } from "../../core/kernel.ts";
import { readXmlDocuments, type XmlElement } from "../../core/text/xml.ts";
import type { Tree } from "../../core/tree.ts";
import { hasFile, readText, shellWord } from "../manifests.ts";
import { urlsIn, type Dependency, type Packaging } from "../packages.ts";
import { fileWith, type StyleRow } from "../style.ts";
import { foldersWith, type BuildCache } from "../testing.ts";
import {
  mavenCentral,
  offlineVariables,
  registriesOf,
  type Install,
  type ToolchainNeed,
  type Tooling,
} from "../tooling.ts";
import { firstVersionOf, matchIn, pinnedVersionOf } from "../versions.ts";

// What the commands for Maven and Gradle share.

/** A build is too short to gain from the optimizing compiler. */
const quickStart = "-XX:TieredStopAtLevel=1";

/** Java reads neither HTTPS_PROXY nor SSL_CERT_FILE, so `$jvm` gets options for both. */
const proxyOptions = [
  "t=$(mktemp -d); proxy=${HTTPS_PROXY#*//}; host=${proxy%:*}; port=${proxy#*:}",
  'keytool -importcert -noprompt -file "$SSL_CERT_FILE" -keystore $t/trust -storepass changeit' +
    " 2>/dev/null",
  `jvm="${quickStart} -Dhttps.proxyHost=$host -Dhttps.proxyPort=$port"`,
  'jvm="$jvm -Dhttp.proxyHost=$host -Dhttp.proxyPort=$port -Dhttp.nonProxyHosts="',
  'jvm="$jvm -Djavax.net.ssl.trustStore=$t/trust -Djavax.net.ssl.trustStorePassword=changeit"',
];

/** The same for any command. Maven reads Java's proxy options only if it is told to. */
const proxyForAll = [
  "if command -v keytool >/dev/null; then",
  ...proxyOptions,
  'jvm="$jvm -Daether.connector.http.useSystemProperties=true"',
  'export JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS $jvm"',
  "fi",
].join("\n");

/** The rest of an install runs in a copy of the tree, so that no compiled class is cached. */
const installPrelude = ["set -e", ...proxyOptions, "cp -R . $t/tree; cd $t/tree"];

/** Prints every module's reports after a command, in a fixed order, without fixtures. */
const withReports = (command: string, folder: string): string =>
  `${command}; r=$?; echo; find . -path '*/${folder}/TEST-*.xml' ! -path '*/resources/*' ` +
  "! -path '*/test-classes/*' -print0 | sort -z | " +
  "xargs -0r grep -ahv '^ *<property .*/>$'; exit $r";

// Which build tool and JDK a Java repository uses. Maven is preferred where it has both tools.

const pom = "pom.xml";
const buildFiles = [
  pom,
  "build.gradle",
  "build.gradle.kts",
  "settings.gradle",
  "settings.gradle.kts",
];
const buildFile = (tree: Tree) => buildFiles.filter((name) => hasFile(tree, name)).slice(0, 1);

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
  const release = /^(?:[a-z]\w*-)*(?:1\.)?(\d+)/u;
  const pinned = firstVersionOf([
    matchIn(tree, ".java-version", release),
    matchIn(tree, ".sdkmanrc", /^java=(\d+)/mu),
    pinnedVersionOf(tree, ["java"], release),
    matchIn(tree, build, /(?:JavaLanguageVersion\.of|jvmToolchain)\((\d+)/u),
  ]);
  const oldest = firstVersionOf([
    matchIn(tree, build, /<(?:maven\.compiler\.(?:release|target)|release|java\.version)>(\d\d)</u),
    matchIn(tree, build, /Compatibility\s*=\s*(?:JavaVersion\.VERSION_|["'])?(\d\d)/u),
  ]);
  return pinned ?? (oldest && { ...oldest, range: `>=${oldest.range}` });
}

// Gradle. Jobs use the host's, because a wrapper downloads its own from GitHub, which is not a
// package registry.

const gradleTest = withReports("gradle --offline -q --continue test", "test-results/*");

function gradleNeed(tree: Tree): ToolchainNeed {
  const source = "gradle/wrapper/gradle-wrapper.properties";
  const named = /^distributionUrl.*\/gradle-(\d+\.\d+)/mu.exec(readText(tree, source) ?? "")?.[1];
  return { program: "gradle", version: named ? { range: `^${named}`, source } : null };
}

/** Gradle resolves a task's inputs before its first action, which here ends the task. */
const skipTests =
  "allprojects { tasks.withType(Test).configureEach { " +
  "doFirst { throw new StopExecutionException() } } }";

const gradleInput =
  /\.gradle(?:\.kts)?$|\.lockfile$|(?:^|\/)gradle\.properties$|^(?:gradle|buildSrc)\//u;

const gradleInstall = (tree: Tree, source: string): Install => ({
  manager: "Gradle",
  shown: "gradle test, with no test selected",
  source,
  command: [
    ...installPrelude,
    `echo ${shellWord(skipTests)} >$t/skip.gradle`,
    "JAVA_TOOL_OPTIONS=$jvm gradle -q --no-daemon --no-build-cache -I $t/skip.gradle test",
    "rm -rf ~/.gradle/daemon",
  ].join("\n"),
  inputs: [...tree.keys()].filter((path) => gradleInput.test(path)),
  registries: registriesOf.gradle,
  programs: [],
  env: { GRADLE_OPTS: "-Dorg.gradle.daemon=false" },
});

// Maven.

/** Without the option, one failing test would skip every module that depends on its own. */
const mavenTest = withReports("mvn -B -o -q test -Dmaven.test.failure.ignore", "surefire-reports");

/** For projects without a wrapper. Many refuse the older Maven of Linux distributions. */
const defaultVersion = "3.9.11";

const proxyXml = (protocol: string): string =>
  `<proxy><id>${protocol}</id><protocol>${protocol}</protocol>` +
  "<host>$host</host><port>$port</port></proxy>";
const proxies = proxyXml("https") + proxyXml("http");

/**
 * `dependency:go-offline` misses what plugins resolve as they run, such as Surefire's provider. So
 * the build runs up to its tests, with a filter that matches their classes and no method.
 */
function mavenInstall(tree: Tree): Install {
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
      `if curl -fsSL -o $t/maven.tgz ${mavenCentral}${archive}; then`,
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

// The classes that Maven and Gradle compiled, and their records of them.

export const caches = (tree: Tree): readonly BuildCache[] =>
  hasFile(tree, "pom.xml") ? mavenCaches(tree) : gradleCaches(tree);

const outputPaths = (folders: readonly string[], output: string, names: readonly string[]) =>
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
      paths: outputPaths(modules, "target", ["classes", "test-classes", "maven-status"]),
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
  const compiled = outputPaths(modules, "build", ["classes", "generated", "kotlin", "tmp"]);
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

const elementsOf = (text: string) => readXmlDocuments(text, /^/gu)[0] ?? [];
const childOf = (one: XmlElement | undefined, tag: string) =>
  one?.children.find(({ name }) => name === tag);
const textOf = (one: XmlElement | undefined, tag: string) => childOf(one, tag)?.text.trim();

const modulesIn = memoizeWeakly((tree: Tree) =>
  foldersWith(tree, /^pom\.xml$/u).map((folder) =>
    textOf(elementsOf(readText(tree, folder + pom) ?? "").at(-1), "artifactId"),
  ),
);

function declared(tree: Tree, path: string): readonly Dependency[] {
  const text = readText(tree, path) ?? "";
  if (!path.endsWith(".xml")) {
    const names = text.match(/(?<=["'])[\w-]+\.[\w.-]+:[\w.-]+(?=[:"'])/gu) ?? [];
    return [
      ...names.map((name) => ({ name })),
      ...urlsIn(text.match(/maven\b[^}]*/gu)?.join() ?? ""),
    ];
  }
  return elementsOf(text).flatMap((one) => {
    if (/^(?:pluginR|r)epository$/u.test(one.name)) return urlsIn(textOf(one, "url") ?? "");
    const artifact = textOf(one, "artifactId");
    if (!artifact || one.name === "exclusion" || modulesIn(tree).includes(artifact)) return [];
    const name = `${textOf(one, "groupId") ?? "org.apache.maven.plugins"}:${artifact}`;
    // Maven's own plugins are part of Maven.
    return /^org\.apache\.maven\.plugins:maven-[a-z]{1,12}-plugin$/u.test(name) ? [] : { name };
  });
}

/** The element that holds a dependency's version, which may be a property; undefined if none. */
function versionElementOf(elements: readonly XmlElement[], name: string) {
  const [version] = elements
    .filter((one) => `${textOf(one, "groupId")}:${textOf(one, "artifactId")}` === name)
    .flatMap((one) => childOf(one, "version") ?? []);
  const property = /^\$\{(.+)\}$/u.exec(version?.text.trim() ?? "")?.[1];
  return property ? childOf(childOf(elements.at(-1), "properties"), property) : version;
}

/** Adds a dependency to pom.xml. Maven has no command for that, and no lockfile. */
export const packaging: Packaging = {
  manifests: /(?:^|\/)pom\.xml$/u,
  names: /^[\w.-]+:[\w.-]+$/u,
  ecosystem: "maven",
  registries: registriesOf.maven,
  inputs: /(?:^|\/)(?:pom\.xml|\.mvn\/extensions\.xml)$|\.gradle(?:\.kts)?$|\.versions\.toml$/u,
  declared,
  add(tree, { name, version, dev, manifest }) {
    if (version === null) return no(`Maven needs a version for ${name}`);
    const text = readText(tree, manifest) ?? "";
    const [groupId, artifactId] = name.split(":");
    const elements = elementsOf(text);
    const stated = versionElementOf(elements, name);
    if (stated?.end) {
      const start = text.indexOf(">", stated.start) + 1;
      return ok({ text: text.slice(0, start) + version + text.slice(stated.end) });
    }
    const project = elements.find(({ parent }) => parent === null);
    const list = project?.children.find(
      (one) => one.name === "dependencies" && one.end !== one.start,
    );
    const end = (list ?? project)?.end;
    if (project?.name !== "project" || !end) return no(`${manifest} cannot be read`);
    if (list && text.slice(list.start, end).includes(`<artifactId>${artifactId}<`)) {
      return no(`${manifest} inherits the version of ${name}; name the POM or parent that sets it`);
    }
    const step = /^([ \t]+)<modelVersion/mu.exec(text)?.[1] ?? "  ";
    const inside = (tag: string, lines: readonly string[]): readonly string[] => [
      `<${tag}>`,
      ...lines.map((line) => step + line),
      `</${tag}>`,
    ];
    const fields = Object.entries({ groupId, artifactId, version, ...(dev && { scope: "test" }) });
    const own = inside(
      "dependency",
      fields.map(([tag, value]) => `<${tag}>${value}</${tag}>`),
    );
    const lines = inside("dependencies", own).map((line) => `\n${step}${line}`);
    const at = text.slice(0, end).trimEnd().length;
    const added = (list ? lines.slice(1, -1) : lines).join("");
    return ok({ text: text.slice(0, at) + added + text.slice(at) });
  },
};

/** Spotless, which formats Java from Maven or Gradle. */
export const style: readonly StyleRow[] = [
  {
    name: "spotless",
    extensions: "java",
    call: /^(?:mvn|gradle)w? .*\bspotless/u,
    configuredIn: (tree) =>
      fileWith(tree, ["pom.xml", "build.gradle", "build.gradle.kts"], /com\.diffplug\.spotless/u),
    commands(_options, tree) {
      const format = hasFile(tree, "pom.xml")
        ? "mvn -B -q -o spotless:apply"
        : "gradle --offline --no-daemon -q spotlessApply";
      // It loads its formatters only when it uses them.
      return { format, probe: format };
    },
  },
];
