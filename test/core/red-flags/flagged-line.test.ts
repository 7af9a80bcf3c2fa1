// A flag names the line that raised it, and a repository's habits need no review.
import { describe, expect, it } from "vitest";
import { linesText } from "../../../src/core/red-flags/flag.ts";
import { flagChange } from "../../../src/core/red-flags/raise.ts";
import { lineBullet } from "../../../src/core/report/doubts.ts";
import { file, key } from "./examples.ts";
import { proposed, type Asked } from "./reading.ts";

const raised = (id: string, asked: Asked) =>
  flagChange(proposed(asked)).find((one) => one.id === id);
const changed = (path: string, old: string, text: string, more: Partial<Asked> = {}) =>
  file(path, text, { ...more, files: { ...more.files, [path]: old } });

describe("a flag names its line", () => {
  it.each([
    ["suppression", "a.py", "a = 1  # noqa\n", "a = 1  # noqa\n\nb = 2  # noqa\n", 3],
    ["suppression", "a.rs", "fn a() {}\n", "fn a() {}\n#[allow(dead_code)]\nfn b() {}\n", 2],
    ["early-exit", "src/a.js", "a();\r\n", "a();\r\nb();\r\nprocess.exit(1);\r\n", 3],
    ["capability", "src/a.js", "a();\n", 'a();\neval("1");\n', 2],
    [
      "unreachable",
      "a.js",
      "function f() {\n  g();\n}\n",
      "function f() {\n  return;\n  g();\n}\n",
      3,
    ],
    ["swallowed", "a.js", "a();\n", "a();\ntry {\n  b();\n} catch {\n}\n", 4],
  ])("%s in %s", (id, path, old, text, line) => {
    expect(raised(id, changed(path, old, text))?.lines).toEqual([
      { id, path, line, text: text.split("\n")[line - 1]?.trim() },
    ]);
  });

  it("in the old file, for what is gone", () => {
    const kept = "export function a() {\n  return 1;\n}\n";
    const old = `${kept}/** Doubles. */\nexport function twice(x) {\n  return 2 * x;\n}\n`;
    expect(raised("api-broken", changed("src/a.js", old, kept))?.lines).toMatchObject([
      { line: 5, text: "export function twice(x) {", isOld: true },
    ]);
  });

  it("of a limit that was loosened", () => {
    const waiting = (ms: number) => `const a = { timeout: 9000 };\nconst b = { timeout: ${ms} };\n`;
    const asked = changed("test/a.test.js", waiting(50), waiting(500), { role: "tests" });
    expect(raised("loosened", asked)?.lines).toMatchObject([{ path: "test/a.test.js", line: 2 }]);
    expect(raised("loosened", asked)?.lines.map((one) => lineBullet(one, String))).toEqual([
      "  - test/a.test.js:2: const b = { timeout: 500 };, before const b = { timeout: 50 };",
    ]);
  });

  it("without the line that it replaces, if that may hold a secret", () => {
    const asked = changed(
      "src/a.js",
      'const password = "Tr0ub4dor";\n',
      'const password = eval("a");\n',
    );
    expect(JSON.stringify(raised("capability", asked)?.lines)).toMatch(/^(?!.*Tr0ub).*eval/u);
  });

  it("or its file, if it is about all of that", () => {
    const lines = raised("opaque-file", file("logo.png", "a\0b"))?.lines;
    expect(linesText("opaque-file", lines)).toBe("\n  logo.png");
    expect(raised("large", file("a.txt", "a\nb\n", { patchLinesMax: 1 }))?.lines).toEqual([]);
  });

  it("without the text of a secret", () => {
    const text = `a();\nconst password = "${key("hunter2Hunter2", "x9Qz81LmP0")}";\n`;
    expect(raised("named-secret", changed("src/a.js", "a();\n", text))?.lines).toEqual([
      { id: "named-secret", path: "src/a.js", line: 2, text: "" },
    ]);
  });
});

describe("a suppression", () => {
  const usual = "// eslint-disable-next-line no-console\n";
  const using = (...paths: string[]) => ({
    ".eslintrc": "{}",
    ...Object.fromEntries(paths.map((one) => [one, `${usual}a();\n`])),
  });
  const files = using("b.js", "c.js", "d.js");

  it.each([
    ["that three files use", usual, { files }, "warn", 1],
    ["that two files use", usual, { files: using("b.js", "c.js") }, "gate", 1],
    [
      "of vendored code and prose",
      usual,
      { files: using("b.js", "vendor/c.js", "d.md") },
      "gate",
      1,
    ],
    ["in its other form for one line", "// eslint-disable-line no-console\n", { files }, "warn", 1],
    ["of the whole file", "/* eslint-disable */\n", { files }, "gate", 1],
    ["behind a usual one", `${usual}// @ts-ignore\n`, { files }, "gate", 2],
    ["that the settings name", usual, { files, switches: { suppression: "gate" } }, "gate", 1],
  ] as const)("%s", (_, comment, more, severity, line) => {
    const flag = raised("suppression", changed("a.js", "a();\n", `${comment}a();\n`, more));
    expect(flag).toMatchObject({ severity, lines: [{ line }] });
  });
});
