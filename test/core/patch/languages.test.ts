// Answers in each language, opened the way the product opens them: place, indent, imports, flags.
import { describe, expect, it } from "vitest";
import { voteKey } from "../../../src/core/patch/vote-key.ts";
import { rulesOf, type Language } from "../../../src/languages/table.ts";
import { flagsOf, keyOf, syntax, type Asked } from "../red-flags/reading.ts";
import { treeOf } from "./trees.ts";

interface Case {
  readonly path: string;
  readonly text: string;
  readonly symbol: string;
  /** A right answer, at the margin. */
  readonly answer: string;
  /** With another signature. */
  readonly signature: string;
  /** With something else beside it. */
  readonly more: string;
  /** The whole file with the answer and other imports. */
  readonly after: string;
}

const cases: readonly (readonly [language: Language, one: Case])[] = [
  [
    "python",
    {
      path: "a.py",
      text:
        "import a\nimport b\n\n\nclass A:\n    # why\n    def f(self, x):\n" +
        "        return x\n\n    y = 1\n",
      symbol: "A.f",
      answer: 'def f(self, x):\n    y = """\ns"""\n    return y + x',
      signature: "def f(self, y):\n    return y",
      more: "def f(self, x):\n    return 1\n\nz = 2",
      after:
        'import b\nfrom c import d\n\n\nclass A:\n    def f(self, x):\n        y = """\ns"""\n' +
        "        return y + x\n\n    y = 1\n",
    },
  ],
  [
    "go",
    {
      path: "a.go",
      text:
        'package p\n\nimport (\n\t"a"\n\t"b"\n)\n\n// F does.\nfunc F(x int) int {\n' +
        "\treturn x\n}\n\nvar y = 1\n",
      symbol: "F",
      answer: "// F does.\nfunc F(x int) int {\n\ty := x\n\treturn y + 1\n}",
      signature: "func F(x int64) int {\n\treturn 1\n}",
      more: "func F(x int) int {\n\treturn 1\n}\n\nvar z = 2",
      after:
        'package p\n\nimport (\n\t"b"\n)\nimport "c"\n\n// F does.\nfunc F(x int) int {\n' +
        "\ty := x\n" +
        "\treturn y + 1\n}\n\nvar y = 1\n",
    },
  ],
  [
    "rust",
    {
      path: "a.rs",
      text:
        "use a::b;\nuse c;\n\nimpl S {\n    /// Does.\n" +
        "    pub fn f(&self, x: u8) -> u8 {\n        x\n    }\n}\n\nconst Y: u8 = 1;\n",
      symbol: "S.f",
      answer: "/// Does.\npub fn f(&self, x: u8) -> u8 {\n    let y = x;\n    y + 1\n}",
      signature: "fn f(&self, x: u8) -> u8 {\n    x\n}",
      more: "pub fn f(&self, x: u8) -> u8 {\n    1\n}\n\nfn g() {}",
      after:
        "use c;\nuse d;\n\nimpl S {\n    /// Does.\n    pub fn f(&self, x: u8) -> u8 {\n" +
        "        let y = x;\n" +
        "        y + 1\n    }\n}\n\nconst Y: u8 = 1;\n",
    },
  ],
  [
    "java",
    {
      path: "A.java",
      text:
        "package p;\n\nimport a.B;\n\nclass A {\n    int f(int x) {\n        return x;\n" +
        "    }\n\n    int y = 1;\n}\n",
      symbol: "A.f",
      answer: "int f(int x) {\n    int y = x;\n    return y + 1;\n}",
      signature: "long f(int x) {\n    return x;\n}",
      more: "int f(int x) {\n    return 1;\n}\n\nint z = 2;",
      after:
        "package p;\n\nimport a.C;\n\nclass A {\n    int f(int x) {\n        int y = x;\n" +
        "        return y + 1;\n" +
        "    }\n\n    int y = 1;\n}\n",
    },
  ],
  [
    "c",
    {
      path: "a.c",
      text:
        '#include <a.h>\n#include "b.h"\n\nstatic int f(int x)\n{\n\treturn x;\n}\n\n' +
        "int y = 1;\n",
      symbol: "f",
      answer: "static int f(int x)\n{\n\tint y = x;\n\treturn y + 1;\n}",
      signature: "static int f(long x)\n{\n\treturn x;\n}",
      more: "static int f(int x)\n{\n\treturn 1;\n}\n\nint z = 2;",
      after:
        '#include "b.h"\n#include <c.h>\n\nstatic int f(int x)\n{\n\tint y = x;\n' +
        "\treturn y + 1;\n}\n\nint y = 1;\n",
    },
  ],
  [
    "cpp",
    {
      path: "a.h",
      text:
        "#ifndef A_H\n#define A_H\n#include <a>\n\nnamespace n {\nclass A {\n public:\n" +
        "  int f(int x) const { return x; }\n  int y = 1;\n};\n}\n#endif\n",
      symbol: "n.A.f",
      answer: "int f(int x) const {\n  auto y = x;\n  return y + 1;\n}",
      signature: "int f(int x) {\n  return x;\n}",
      more: "int f(int x) const {\n  return 1;\n}\nint z = 2;",
      after:
        "#ifndef A_H\n#define A_H\n#include <b>\n\nnamespace n {\nclass A {\n public:\n" +
        "  int f(int x) const {\n" +
        "    auto y = x;\n    return y + 1;\n  }\n  int y = 1;\n};\n}\n#endif\n",
    },
  ],
  [
    "ruby",
    {
      path: "a.rb",
      text:
        'require "a"\nrequire "b"\n\nclass A\n  # Does.\n  def f(x)\n    x\n  end\n\n' +
        "  Y = 1\nend\n",
      symbol: "A.f",
      answer: "# Does.\ndef f(x)\n  y = <<~T\n    a\n  T\n  y + x\nend",
      signature: "def f(x, y)\n  x\nend",
      more: "def f(x)\n  1\nend\n\nZ = 2",
      after:
        'require "b"\nrequire "c"\n\nclass A\n  # Does.\n  def f(x)\n    y = <<~T\n    a\n' +
        "  T\n    y + x\n" +
        "  end\n\n  Y = 1\nend\n",
    },
  ],
];

describe.each(cases)("%s", (language, one) => {
  const asked = (text: string, more: Partial<Asked> = {}): Asked => ({
    files: { [one.path]: one.text },
    place: `${one.path}#${one.symbol}`,
    text,
    ...more,
  });
  const classOf = (text: string): string => keyOf(asked(text));

  it("raises no flag for a right answer with other imports", () => {
    const answer = asked(one.after, { place: one.path });
    expect(flagsOf(answer)).toEqual([]);
    expect(keyOf(answer)).toMatch(/^k1:v6:/);
  });

  it("counts a comment for the same class, and what is as it was for no change", () => {
    const comment = `${rulesOf(language).lineComment} Why.\n`;
    expect(classOf(comment + one.answer)).toBe(classOf(one.answer));
    expect(classOf(one.signature)).not.toBe(classOf(one.answer));
    const parsed = syntax.parse(language, one.text);
    const symbol = parsed?.symbols.find((s) => s.name === one.symbol);
    const lineStart = one.text.lastIndexOf("\n", symbol?.start) + 1;
    expect(classOf(one.text.slice(lineStart, symbol?.end))).toBe(voteKey(treeOf({}), [], syntax));
  });

  it("flags a signature that breaks callers in other files", () => {
    const hidden = language === "c" || language === "java";
    expect(flagsOf(asked(one.signature))).toEqual(hidden ? [] : ["api-broken"]);
    expect(flagsOf(asked(one.answer))).toEqual([]);
  });

  it("accepts more than one symbol", () => {
    expect(flagsOf(asked(one.more))).not.toContain("syntax");
  });

  it("flags what cannot be read", () => {
    expect(flagsOf(asked(`${one.answer.slice(0, -3)} ((`))).toContain("syntax");
  });
});
