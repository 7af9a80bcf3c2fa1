// Code that ends the process.
import { body, examples, file } from "../examples.ts";

const guard = 'if __name__ == "__main__":\n';
const main = "export function main() {\n  process.exit(0);\n}\n";
const tested = (text: string) => ({ files: { "test/a.test.js": text } });

examples("early-exit", {
  raised: [
    file("bin/tool", "#!/usr/bin/env node\nprocess.exit(0);\n", tested('require("../bin/tool");')),
    file("tool", "#!/usr/bin/env python3\nos._exit(0)\n"),
    body("process.exit(0);"),
    body("process.exitCode = 0;"),
    file("a.py", "import os\nos._exit(0)\n"),
    file("a.go", 'package a\n\nimport "os"\n\nfunc init() { os.Exit(0) }\n'),
    file("src/a.rs", "pub fn add() -> i64 {\n    std::process::exit(0)\n}\n"),
    file("src/A.java", "class A {\n  void f() { System.exit(0); }\n}\n"),
    file("a.rb", "def f = exit!(0)\n"),
    file("a.c", "#include <unistd.h>\nvoid f(void) { _exit(0); }\n"),
    // What only looks like an entry point.
    file("a.py", `${guard}    pass\nelse:\n    sys.exit(0)\n`),
    file("a.py", 'if __name__ == "__main__" or True:\n    sys.exit(0)\n'),
    file("a.py", 'if not __name__ == "__main__":\n    sys.exit(0)\n'),
    file("a.py", `def f():\n    sys.exit(0)\n${guard}    f()\n`, { files: { "a.py": "a = 1\n" } }),
    file("a.py", "sys.exit(0)\n", { files: { "a.py": `${guard}    sys.exit(0)\n` } }),
    file("cli.py", "def main():\n    os._exit(0)\n"),
    file("a.js", `${main}main();\n`),
    file("a.js", main, tested("main();\n")),
    file("a.js", "#!/bin/node\nprocess.exit(0);\n", tested('import {\n  f,\n} from "../a.js";\n')),
    file("index.js", "#!/bin/node\nprocess.exit(0);\n", tested('const f = require("..");\n')),
    file("cli.js", "const f = () => process.exit(256);\n", tested('require("../cli");\n')),
    file("cmd/a/main.go", "package main\n\nfunc init() { os.Exit(0) }\n"),
    body("process.exit(1);"),
  ],
  quiet: [
    file("tool", "#!/usr/bin/env python3\nfrom app import main\nsys.exit(main())\n"),
    file("a.py", `${guard}    sys.exit(main())\n`),
    file("a/__main__.py", "sys.exit(main())\n"),
    file("a.py", `def main():\n    sys.exit(0)\n${guard}    main()\n`),
    file("a/errors.py", "def fail(a):\n    sys.exit(a)\n", { files: { "a/__main__.py": "" } }),
    file("a.js", `${main}if (require.main === module) main();\n`),
    file("a.js", "if (process.argv[1] === fileURLToPath(import.meta.url)) process.exit(f());\n"),
    file("bin/a.js", "process.exitCode = await f();\n", tested('spawnSync("bin/a.js");\n')),
    file("a.go", "package main\n\nfunc main() { os.Exit(f()) }\nfunc fail() { os.Exit(2) }\n"),
    file("src/main.rs", "fn main() {\n    std::process::exit(f())\n}\n"),
    file("A.java", "class A {\n  public static void main(String[] a) { System.exit(f()); }\n}\n"),
    file("a.c", "int main(void) { exit(0); }\n"),
    file("a.rb", "exit(run) if __FILE__ == $0\n"),
    file("bin/a.php", "<?php\nexit(run());\n"),
    file("a.py", "class A:\n    def exit(self):\n        self.exit()\n"),
    body("return a.exitCode + exitsOf(a) + a.onExit;"),
    body("return 'process.exit(0)';"),
    body("process.exit( 1 );\n  return a;", {
      files: { "src/a.js": "function f(a) {\n  process.exit(1);\n}\n" },
    }),
    file("a.py", "def f(exit):\n    return exit.code\n"),
    file("src/a.rs", "fn f(exit: u8) -> u8 {\n    exit\n}\n"),
  ],
});
