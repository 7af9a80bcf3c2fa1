// Go's formatter, which every module is expected to use, and `go vet`.
import { fileLike, type StyleRow } from "../style.ts";

export const style: readonly StyleRow[] = [
  {
    name: "gofmt",
    extensions: "go",
    call: /^go[ -]?fmt\b/u,
    options: /-s\b/u,
    configuredIn: (tree) => fileLike(tree, /^go\.(?:mod|work)$/u),
    commands: (options) => ({ format: `gofmt${options} -w "$@"`, probe: "gofmt </dev/null" }),
  },
  {
    name: "go vet",
    extensions: "go",
    // golangci-lint includes it by default.
    call: /^(?:go[ -]vet|golangci-lint)\b/u,
    configuredIn: (tree) => fileLike(tree, /^\.golangci\./u),
    commands: () => ({
      lint: `dirname -z "$@" | sort -zu | xargs -0 go vet`,
      probe: "go version",
      unresolved: "^vet: ",
    }),
  },
];
