// Spotless, which formats Java from Maven or Gradle.
import { hasFile } from "../manifests.ts";
import { fileWith, type StyleRow } from "../style.ts";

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
