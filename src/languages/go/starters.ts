// A new Go module.
import type { Starter } from "../starter.ts";

const packageOf = (name: string): string => name.replaceAll("-", "");

export const starters: readonly Starter[] = [
  {
    id: "go",
    language: "Go",
    runner: "go test",
    layout: (name) =>
      `module ${name}, package ${packageOf(name)} at the top, tests beside the code in *_test.go`,
    manifest: "go.mod",
    packages: [],
    test: { command: "go test -json ./..." },
    testPaths: /(?:_test\.go|\/)$/u,
    files: (name) => ({
      "go.mod": [`module ${name}`, "", "go 1.22"],
      "doc.go": [
        `// Package ${packageOf(name)} is the module's public interface.`,
        `package ${packageOf(name)}`,
      ],
      "package_test.go": [
        `package ${packageOf(name)}`,
        "",
        "import (",
        '\t"go/build"',
        '\t"testing"',
        ")",
        "",
        "func TestPackageLoads(t *testing.T) {",
        '\tif _, err := build.ImportDir(".", 0); err != nil {',
        "\t\tt.Fatal(err)",
        "\t}",
        "}",
      ],
    }),
    ignored: ["*.test"],
    steps: [
      "- uses: actions/setup-go@v5",
      "  with:",
      "    go-version: stable",
      "- run: go test ./...",
    ],
  },
];
