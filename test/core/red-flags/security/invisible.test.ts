// Characters that nobody can see.
import { body, examples, f, file, test } from "../examples.ts";

const snapshot = "test/__snapshots__/a.test.ts.snap";
const green = (name: string) => `exports[\`${name}\`] = \`"\u001b[32mok\u001b[39m"\`;\n`;
const twice = (path: string, line: string) => file(path, line + line, { files: { [path]: line } });

examples("invisible", {
  reviewed: [
    twice("src/a.js", "g('\u200b');\n"),
    twice("test/a.test.js", "g('\u001b[1m');\n"),
    file("docs/a.md", "a\u200bb"),
    file("locale/he/app.po", 'msgstr "\u200f%s"'),
  ],
  spoiled: [
    test("g('\u001b[8m');"),
    file("test/run.sh", "echo \u001b[8m"),
    file("testdata/a.golden", "\u001b[1m\u200b"),
    twice("testdata/a.golden", "a\u202e\n"),
    twice("testdata/a.golden", "a\u{e0041}\n"),
    file("a.js", "g('\u200b\u200b\u2066');", { files: { "a.js": "g('\u200b');" } }),
    body("return a\u200b;"),
    body("return '\u202e';"),
    body("return a\u200cb;"),
    file("a.md", "x\u{e0041}"),
    file("AGENTS.md", "a\u202eb"),
    body("\u0007"),
  ],
  quiet: [
    test(green("a") + green("b"), green("a"), snapshot),
    test("\u001b[1mb", undefined, "testdata/b.golden"),
    twice("test/fixtures/a.txt", "a\u200b\n"),
    body("return 'می\u200cخواهم 👩\u200d💻';"),
    body("return a; // naïve café, 日本語"),
    body("return '👩';"),
    body("return a + 1;", { files: { "src/a.js": `\uFEFF${f}` } }),
  ],
});
