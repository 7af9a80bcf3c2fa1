// Scripts in bash, for command lines, servers, and languages without a harness of their own.
import type { Harness } from "../language/harness.ts";
import { helperNode, withFiles } from "../language/supervisor.ts";
import { shellWord } from "../project/read.ts";

export const shellHarness: Harness = {
  language: "shell",
  setupExample: "make -s",
  instructions: [
    "The script is bash, run in the repository's root after its build. Compile outside of rows.",
    "show 'bin/tool -n 2 in.txt'  # one row: output, exit code, files written below $PWD",
    "serve 8000 'bin/server'; show 'curl localhost:8000/a'  # waits for the port; status and body",
    "One row for each call, an expression that statements may precede:",
    `show_java "$(java_classpath)" 'import a.B;' 'B.f("x")' 'B b = new B(); b.g()'`,
    `show_c '-Iinc src/a.c -lm' '#include "a.h"' 'f(1)' 'char s[9]; g(s); s'  # or show_cpp`,
  ].join("\n"),
  job: (tree, script) => ({
    tree: withFiles(tree, { ".quorum-script.sh": `${script}\n` }),
    command: `${helperNode} .quorum-programs/shell/supervisor.cjs`,
    programs: ["shell"],
  }),
  scriptOf: (setup, calls) => [setup, ...calls.map((call) => `show ${shellWord(call)}`)].join("\n"),
};
