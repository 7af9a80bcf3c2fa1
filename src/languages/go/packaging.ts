// Adds a module with `go get`.
import { no, ok } from "../../core/kernel.ts";
import { folderOf, type Packaging } from "../packages.ts";
import { hasFile, shellWord } from "../manifests.ts";

export const packaging: Packaging = {
  manifests: /(?:^|\/)go\.mod$/u,
  names: /^[a-z\d-]+(?:\.[a-z\d-]+)+(?:\/[\w.-]+)*$/u,
  ecosystem: "go",
  locked: (name) => [String.raw`^(?:require |\t)${name} v(\S+)`],
  add(tree, wanted) {
    const { name, version } = wanted;
    const folder = folderOf(wanted);
    if (hasFile(tree, `${folder}vendor/modules.txt`)) {
      return no(`Quorum cannot update ${folder}vendor, so a person has to add modules`);
    }
    const steps = [
      `cd ${shellWord(`./${folder}`)}`,
      // In a module that is not tidy, tidying could add modules that nobody approved.
      "finish=$(go mod tidy -diff >/dev/null 2>&1 && echo mod tidy || echo get ./quorumimport)",
      `go get ${name}@${version === null ? "latest" : `v${version}`}`,
      // Without an import, the module would be marked as indirect.
      `p=$(go list -e -f '{{if .GoFiles}}{{.ImportPath}}{{end}}' ${name} ${name}/... | ` +
        "grep -v /internal | head -n 1)",
      "mkdir -p quorumimport",
      "file=$(mktemp quorumimport/XXXX.go)",
      String.raw`printf 'package quorumimport\nimport _ "%s"\n' "$p" >$file`,
      "go $finish",
    ];
    return ok({ command: steps.join(" && "), lockfiles: [`${folder}go.sum`, "go.work.sum"] });
  },
};
