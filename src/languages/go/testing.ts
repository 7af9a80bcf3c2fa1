// How tests in Go are found, run and read.
import { appended, type Testing } from "../testing.ts";
import { readableGo, readGo, whyGo } from "./go-test.ts";

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:go test|gotestsum|ginkgo)\b/u],
    setups: [
      {
        program: "go",
        actions: /\/setup-go$/u,
        input: "go-version",
        images: /^golang$/u,
        allowsNewer: "always",
      },
    ],
    toolVariables: /^(?:CGO_|GO(?:111MODULE|ARCH|OS|FLAGS|PATH|ROOT|PROXY|TOOLCHAIN|\w*CACHE)$)/u,
  },
  runners: [
    {
      id: "go",
      name: "go test",
      command: "go test -v ./...",
      read: readGo,
      why: whyGo,
      isExample: true,
    },
  ],
  compiledTests: { paths: /_test\.go$/u, sharesFolder: true },
  withFailingTest,
  readable: readableGo,
  noise: /^\s*(?:=== (?:RUN|PAUSE|CONT)|--- PASS)/u,
};

function withFailingTest(text: string, n: number): string | null {
  if (!/^func Test\w*\(\w+ \*testing\.T\)/mu.test(text)) return null;
  return appended(text, `func TestQuorumControl${n}(t *testing.T) {`, '\tt.Fatal("control")', "}");
}
