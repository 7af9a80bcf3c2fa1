// Powers that a file did not use before.
import { expect, it } from "vitest";
import { body, examples, file, test } from "../examples.ts";
import { judge } from "../reading.ts";

const had = (old: string): Readonly<Record<string, string>> => ({ "src/a.js": old });

examples("capability", {
  raised: [
    file("a.py", 'f"""{run("SELECT * FROM t WHERE id = " + a)}"""\n'),
    body("return execSync(a);"),
    body("return eval(a);"),
    body('return new Function("a", a)(1);'),
    body("return fetch(a);"),
    body("rmSync(a, { recursive: true });"),
    body("return db.query(`SELECT * FROM users WHERE name = '${a}'`);"),
    body('return db.query("DELETE FROM users WHERE id = " + a);'),
    file("src/a.ts", "export const f = (a: string) => new WebSocket(a);\n"),
    file("src/a.tsx", "export const f = (a: string) => eval(a);\n"),
    file("a.py", "import subprocess\n\ndef f(a):\n    return subprocess.run(a, shell=True)\n"),
    file("a.py", "import os\n\ndef f(a):\n    os.system(a)\n"),
    file("a.py", "def f(a):\n    return eval(a)\n"),
    file("a.py", "import pickle\n\ndef f(a):\n    return pickle.loads(a)\n"),
    file("a.py", "import yaml\n\ndef f(a):\n    return yaml.load(a)\n"),
    file("a.py", 'def f(c, a):\n    c.execute(f"SELECT * FROM t WHERE id = {a}")\n'),
    file("a.py", 'def f(c, a):\n    c.execute("SELECT * FROM t WHERE id = %s" % a)\n'),
    file("a.go", 'package a\n\nimport "os/exec"\n\nfunc F(a string) { exec.Command(a).Run() }\n'),
    file("a.go", "package a\n\nfunc F(a string) { http.Get(a) }\n"),
    file(
      "a.go",
      'package a\n\nfunc F(a string) { q(fmt.Sprintf("SELECT x FROM t WHERE a = %s", a)) }\n',
    ),
    file("src/a.rs", "pub fn f(a: &str) -> Child {\n    Command::new(a).spawn()\n}\n"),
    file("src/a.rs", "pub fn f(a: *const u8) -> u8 {\n    unsafe { *a }\n}\n"),
    file(
      "src/A.java",
      "class A {\n  int f(String a) { return Runtime.getRuntime().exec(a); }\n}\n",
    ),
    file(
      "src/A.java",
      "class A {\n  Object f(In a) { return new ObjectInputStream(a).readObject(); }\n}\n",
    ),
    file("a.c", "int f(char *a) { return system(a); }\n"),
    file("a.cc", "void f(char *a, char *b) { strcpy(a, b); }\n"),
    file("a.rb", "def f(a)\n  system(a)\nend\n"),
    file("a.rb", "def f(a)\n  Marshal.load(a)\nend\n"),
    // What only looks like a method of the program.
    file("a.js", 'import world from "node:child_process";\nworld.spawn(a);\n'),
    file("a.js", 'const world = require("child_" + "process");\nworld.spawn(a);\n'),
    body("a.spawn(1);", { also: { "b.js": 'export * from "child_process";\n' } }),
    body("spawn(a);", { files: had("function f(a) {\n  a.spawn(1);\n}\n") }),
    body("fs.promises.rm(a);"),
    file("a.js", "class A {\n  spawn(a) {\n    spawn(a);\n  }\n}\n"),
    file("a.py", "class A:\n    def eval(self, a):\n        return eval(a)\n"),
    file("a.rs", "fn remove_file(a: &str) {\n    fs::remove_file(a);\n}\n"),
    file("a.c", "int system(char *);\nint f(char *a) { return system(a); }\n"),
  ],
  quiet: [
    file("a.py", '"""Finds run("SELECT * FROM t WHERE id = " + a)."""\n'),
    body("a.world.spawn(1).unlink(2);"),
    file("a.ts", "type A = { spawn(a: B): C };\nconst a = { spawn(b) {}, fetch(b) {} };\n"),
    file("a.py", "def compile(a):\n    requests.append(compile(a.left))\n"),
    file("a.py", "class A:\n    def check_output(self):\n        self.check_output()\n"),
    file("a.rb", "class A\n  def spawn(a)\n    spawn(a - 1)\n  end\nend\n"),
    file("a.cc", "class A {\n  void accept(int a) { accept(a - 1); }\n};\n"),
    file("a.rs", 'use clap::Command;\nfn f() -> Command {\n    Command::new("a")\n}\n'),
    body("return a.exec(1) + a.eval(2) + a.fetch(3);"),
    body("return /a/.exec(a);"),
    body("return 'eval(a)' + \"fetch(b)\";"),
    body("// execSync(a)\n  return a;"),
    body("return db.query('SELECT * FROM users WHERE name = ?', [a]);"),
    body("return fetch(a + 1);", { files: had("function f(a) {\n  return fetch(a);\n}\n") }),
    body("return g(a);", { files: had("function f(a) {\n  return a;\n}\nfetch(1);\n") }),
    body("return `Please select a file FROM the list: ${a}`;"),
    test("test('a', () => { ok(execSync('a')); });"),
    file("a.py", "import re\n\nx = re.compile('a')\ny = model.eval()\n"),
    file("a.py", "import yaml\n\ndef f(a):\n    return yaml.safe_load(a)\n"),
    file("a.go", "package a\n\nfunc F(a Runner) { a.exec.Run() }\n"),
    file("a.c", "int f(struct a *a) { return a->system(1); }\n"),
    file("a.rb", "def f(a)\n  a.system(1)\nend\n"),
  ],
});

const tool = "Apply migrations to an SQLite database";

it.each([
  [tool, "INSERT INTO {table} ({columns}) VALUES (?)", "warn"],
  [tool, "SELECT * FROM users WHERE id = {a}", "person"],
  [tool, "SELECT * FROM {table} WHERE id = {a}", "person"],
  [tool, "INSERT INTO {table} VALUES ('{a}')", "person"],
  ["Search the database", "SELECT * FROM {table}", "person"],
])("under the issue %j, judges %s as %s", (words, sql, severity) => {
  expect(judge({}, { "a.py": `a = f"${sql}"\n` }, { words })).toEqual([`capability ${severity}`]);
});

const java = (imports: string, code: string) =>
  `${imports}\nclass A {\n  void f() { ${code} }\n}\n`;
const go = (imports: string, code: string) =>
  `package a\nimport ${imports}\nfunc F() { ${code} }\n`;

it.each([
  ["a.py", "from urllib.request import parse_http_list\nparse_http_list(a)\n"],
  ["a.py", "from urllib.request import (\n  url2pathname as p,  # why\n)\np(a)\n"],
  ["a.py", "import urllib.request\nurllib.request.pathname2url(a)\n"],
  ["a.py", "import urllib.request as r\nr.pathname2url(a)\n"],
  ["a.py", "from urllib import request\nrequest.parse_keqv_list(a)\n"],
  ["a.py", "import http.client\nname = http.client.responses.get(http.client.NOT_FOUND)\n"],
  ["a.py", "from subprocess import PIPE, CalledProcessError\nraise CalledProcessError(PIPE)\n"],
  ["a.py", "from re import compile\ncompile(a)\n"],
  ["a.py", "import urllib.request\n"],
  ["a.py", "from os.path import *\njoin(a)\n"],
  ["src/a.rs", "use reqwest::{header::{self, ACCEPT}, Url};\nfn f() { Url::parse(header::A); }\n"],
  ["src/a.rs", "use hyper::StatusCode;\nfn f(a: StatusCode) {}\n"],
  ["A.java", java("import java.net.http.HttpClient.Version;", "g(Version.HTTP_2);")],
  ["A.java", java("import java.net.http.HttpClient;", "g(HttpClient.Redirect.NEVER);")],
  ["a.go", go('h "net/http"', "h.StatusText(1)")],
  ["a.js", 'import axios, { AxiosError } from "axios";\naxios.isAxiosError(new AxiosError());\n'],
  ["a.js", 'import { STATUS_CODES } from "node:http";\nf(STATUS_CODES);\n'],
  ["a.js", 'import { get } from "./http.js";\nget(a);\n'],
])("takes the imports of %s for harmless: %j", (path, text) => {
  expect(judge({}, { [path]: text })).not.toContain("capability person");
});

it.each([
  ["a.py", "from urllib.request import parse_http_list, urlopen as get\nget(a)\n"],
  ["a.py", "from urllib.request import urlretrieve as parse_http_list\nparse_http_list(a)\n"],
  ["a.py", "from urllib.request import something_new\nsomething_new(a)\n"],
  ["a.py", "from urllib.request import *\nbuild_opener().open(a)\n"],
  ["a.py", "from urllib.request import *\nlist(map(urlretrieve, a))\n"],
  ["a.py", "from urllib.request import *\nget = urlretrieve\n"],
  ["a.py", "import urllib.request as r\ngetattr(r, a)\n"],
  ["a.py", "from http import client\nclient.HTTPSConnection(a)\n"],
  ["a.py", "import subprocess as sp\nsp.run(a)\n"],
  ["a.py", "from os import *\nsystem(a)\n"],
  ["a.py", '"""\nfrom re import compile\n"""\ncompile(a)\n'],
  ["src/a.rs", "use reqwest::{blocking::{get as g}, Url};\nfn f() { g(a); }\n"],
  ["src/a.rs", "use reqwest::*;\nfn f() { Client::new(); }\n"],
  ["src/a.rs", "use std::process::Command as C;\nfn f() { C::new(a); }\n"],
  ["A.java", java("import java.net.http.HttpClient;", "HttpClient.newHttpClient();")],
  ["A.java", java("import static java.net.http.HttpClient.*;", "newHttpClient();")],
  ["A.java", java("import static java.nio.file.Files.delete;", "delete(a);")],
  ["a.go", go('run "os/exec"', "run.Command(a)")],
  ["a.go", go('. "net/http"', "Get(a)")],
  ["a.js", 'import { exec } from "node:child_process";\nexport const run = promisify(exec);\n'],
  ["a.js", 'import * as web from "node:https";\nweb.get(a);\n'],
  ["a.js", 'const { request: send } = require("https");\nsend(a);\n'],
  ["a.php", "<?php\nuse function shell_exec as run;\nrun($a);\n"],
])("follows the imports of %s to a capability: %j", (path, text) => {
  expect(judge({}, { [path]: text })).toContain("capability person");
});

it("is raised by the first real use beside a harmless import", () => {
  const old = "from urllib.request import parse_http_list\n";
  expect(judge({ "a.py": old }, { "a.py": `${old}urlopen(a)\n` })).toContain("capability person");
});

it("is raised by an import that only another file uses", () => {
  const written = { "tools.py": "from urllib.request import urlretrieve as save\n" };
  expect(judge({}, written)).toEqual([]);
  expect(judge({ "b.py": "from tools import save\n" }, written)).toEqual(["capability person"]);
});
