// Shell scripts run in the sandbox on a command line, a server, and Java, C and C++ libraries.
import { spawnSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { shellHarness } from "../../../src/core/comparison/harness.ts";
import { readRows } from "../../../src/core/comparison/script-output.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";

const lacks = (tool: string): boolean => spawnSync("sh", ["-c", `command -v ${tool}`]).status !== 0;

let sandbox: OpenSandbox;

async function run(files: Readonly<Record<string, string>>, script: string, after = "") {
  const tree = treeOf(files);
  const job = { ...shellHarness.job(tree, script), project: projectWith(tree), limitMs: 150_000 };
  const outcome = await sandbox.run({ ...job, command: `${job.command}\n${after}` });
  const { rows, ended, noise } = readRows(finished(outcome).output);
  expect(rows.filter(({ ms }) => ms === undefined)).toEqual([]);
  const shown = rows.map(({ input, result }) => `${input} → ${result}`);
  return [...shown, noise, ended ? "ended" : "stopped"].filter(Boolean).join("\n");
}

// While the first waits for its hang to be ended, the others take turns in the second slot.
describe.skipIf(!isolates)("a shell script", { concurrent: true, timeout: 180_000 }, () => {
  beforeAll(async () => void (sandbox = await opened({ slots: 2 })));
  afterAll(() => sandbox.close());

  it("shows output, exit codes and files, and goes on after a crash or a hang", async (test) => {
    const script = `set -euo pipefail
      greet() { echo "hi $1"; }
      show 'greet é'
      show 'wrong usage' 'echo no >&2; exit 2'
      show 'sort in >out; rm in'
      show 'echo a >/tmp/b'
      show 'printf "\\377"'
      show 'missing'
      show 'if'
      show 'sh -c "kill -SEGV \\$\\$"'
      show 'sleep 999 | cat'
      show 'yes'
      echo out | while read -r name; do show "cat $name"; done`;
    test.expect(await run({ in: "b\na\n" }, script)).toMatchInlineSnapshot(`
      "greet é → prints "hi é\\n"
      wrong usage → exits with code 2, prints "no\\n"
      sort in >out; rm in → deletes in, writes out: "a\\nb\\n"
      echo a >/tmp/b → writes /tmp/b: "a\\n"
      printf "\\377" → prints 1 bytes (digest a8100ae6aa19)
      missing → exits with code 127, prints "missing: command not found\\n"
      if → exits with code 2, prints "syntax error: unexpected end of file\\n"
      sh -c "kill -SEGV \\$\\$" → crashed the process
      sleep 999 | cat → did not end in time
      yes → did not end in time
      cat out → prints "a\\nb\\n"
      ended"
    `);
  });

  it("says why it stopped early", async ({ expect }) => {
    const script = "set -e; show true; serve 8000 'echo broken; exit 1'; show false";
    expect(await run({}, script)).toMatchInlineSnapshot(`
      "true → prints nothing
      broken
      Nothing listens on port 8000.
      stopped"
    `);
  });

  it.skipIf(lacks("curl"))("shows status and body, and stops its server", async ({ expect }) => {
    const server = `require("http").createServer(({ url }, response) => {
      require("fs").appendFileSync("log", String(Math.random()));
      response.writeHead(url === "/a" ? 200 : 404).end(url);
    }).listen(8000, "127.0.0.1")`;
    const script = `serve 8000 'node a.js'
      show 'curl localhost:8000/a'
      show 'curl -d x localhost:8000/b | tr b c'`;
    const after = "curl -s localhost:8000/a || echo closed";
    expect(await run({ "a.js": server }, script, after)).toMatchInlineSnapshot(`
      "curl localhost:8000/a → HTTP 200, prints "/a"
      curl -d x localhost:8000/b | tr b c → HTTP 404, prints "/c"
      closed
      ended"
    `);
  });

  it.skipIf(lacks("javac"))("compiles each Java call alone", async ({ expect }) => {
    const source = `package a; public class B {
      public static int[] f(int n) { return new int[] { 1 / n }; }
      public void g() { System.out.print("g"); }
    }`;
    const script = `show_java "$(java_classpath)" 'import a.B;' 'B.f(1)' 'B.f(0)' 'B.h()' 'B.f(' \\
      'B b = new B(); b.g()' 'List.of("é;", new B())'`;
    expect(await run({ "src/main/java/a/B.java": source }, script)).toMatchInlineSnapshot(`
      "B.f(1) → [1]
      B.f(0) → throws ArithmeticException: / by zero
      B.h() → does not compile: cannot find symbol: method h()
      B.f( → does not compile: ')' or ',' expected
      B b = new B(); b.g() → prints "g"
      List.of("é;", new B()) → ["é;", a.B]
      ended"
    `);
  });

  it.skipIf(lacks("c++"))("compiles each C and C++ call alone", async ({ expect }) => {
    const files = {
      "a.h": "int f(int *n); void g(char *s);",
      "a.c": "int f(int *n) { return *n; } void g(char *s) { *s = 'g'; } int main() {}",
    };
    const script = `show_c '*.c' '#include "a.h"' 'f((int[]){1, 2})' 'f(NULL)' 'h()' \\
        'char s[2] = ""; g(s); s' 'char c; g(&c)' '0.5'
      show_cpp '' '#include <vector>' 'std::vector<std::string>{"a", "b"}' 'std::stoi("x")'`;
    expect(await run(files, script)).toMatchInlineSnapshot(`
      "f((int[]){1, 2}) → 1
      f(NULL) → crashed the process
      h() → does not compile: implicit declaration of function 'h' [-Wimplicit-function-declaration]
      char s[2] = ""; g(s); s → "g"
      char c; g(&c) → prints nothing
      0.5 → 0.5
      std::vector<std::string>{"a", "b"} → ["a", "b"]
      std::stoi("x") → throws std::invalid_argument: stoi
      ended"
    `);
  });
});
