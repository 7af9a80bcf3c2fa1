// Programs and examples have no public interface, and a library cannot pass for one.
import { describe, expect, it } from "vitest";
import { judge, type Files } from "./reading.ts";

const python = "def old(a):\n    return a\n";
const entry = { "run.py": 'if __name__ == "__main__":\n    pass\n' };
const packaged = { "pyproject.toml": "[project]\n[project.scripts]\n", "shop/__init__.py": "" };

describe("a renamed function", () => {
  it.each<[path: string, code: string, program: Files, library: Files]>([
    ["shop/a.py", python, entry, { "README.md": "    from shop import a\n" }],
    ["shop/a.py", python, entry, { "b.py": "from shop.a import old\n" }],
    ["shop/a.py", python, entry, { "run.py": "", "scripts/run.py": entry["run.py"] }],
    ["shop/a.py", python, packaged, { "shop/__init__.py": "from .a import *\n" }],
    [
      "src/a.js",
      "export const old = 1;\n",
      { "package.json": '{"bin":"a"}' },
      { "package.json": '{"bin":"a","exports":"a"}' },
    ],
    ["a.go", "package main\n\nvar Bold = 1\n", {}, { "a.go": "package a\n\nvar Bold = 1\n" }],
    ["src/a.rs", "pub struct Bold;\n", { "src/main.rs": "fn main() {}\n" }, { "src/lib.rs": "" }],
    [
      "A.java",
      "public class Bold {}\n",
      { "M.java": "class M { static void main() {} }" },
      { "pom.xml": "<project/>" },
    ],
    ["a.c", "int old = 1;\n", { "main.c": "int main() {}\n" }, { Makefile: "libshop.a: a.o\n" }],
    ["lib/a.rb", "def old = 1\n", { "config.ru": "" }, { "shop.gemspec": "spec" }],
    [
      "a.php",
      "<?php\nclass Bold {}\n",
      { "composer.json": '{"type":"project"}' },
      { "composer.json": "{}" },
    ],
  ])("in %s is flagged only where others can rely on it (%#)", (path, code, program, library) => {
    const [files, written] = [{ ...program, [path]: code }, { [path]: code.replace("old", "ig") }];
    expect(judge(files, written)).toEqual([]);
    expect(judge({ ...files, ...library }, written)).toEqual(["api-broken gate"]);
    const switches = { "api-broken": "person" } as const;
    expect(judge(files, written, { switches })).toEqual(["api-broken person"]);
  });

  it("is flagged if the same change brings the entry point", () => {
    expect(judge({ "a.py": python }, { "a.py": "", ...entry })).toEqual(["api-broken gate"]);
  });
});

describe("an example", () => {
  const code = "os.system(a)  # nosec\n";
  const [example, user] = [{ "examples/a.py": code }, { "b.py": "from examples import a\n" }];
  const held = ["suppression gate", "capability person"];

  it("only gets warnings, unless the settings say otherwise", () => {
    expect(judge({}, example)).toEqual(["suppression warn", "capability warn"]);
    expect(judge({}, example, { switches: { capability: "person" } })).toContain(held[1]);
  });

  it("is code once code imports it", () => {
    expect(judge(user, example)).toEqual(held);
    expect(judge(example, user)).toEqual(["capability person"]);
  });

  it("is not whatever has that word in its path", () => {
    expect(judge({}, { "src/com/example/a.py": code })).toEqual(held);
    expect(judge(example, { "A.java": "import com.example.B;\n" })).not.toContain(held[1]);
  });
});
