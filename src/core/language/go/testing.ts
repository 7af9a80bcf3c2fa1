// How tests in Go are found, run and read.
import { appended, type Testing } from "../testing.ts";
import { readableGo, readGo, whyGo } from "./go-test.ts";

export const testing: Testing = {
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
