// Scripts in Go: a main package below the package under test, so that internal ones can be used.
import { parseStoredPath, textAt, type Path, type Tree } from "../../core/tree.ts";
import { mark, type Harness } from "../scripts.ts";
import { helperNode, supervised } from "../supervisor.ts";

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);
const mainFunction = /^func main\(\)/mu;
const header = /^(?:\s|;|\/\/.*|import\s*(?:\([^)]*\)|[\w.]*\s*"[^"]*"))*/u;
const declaration = /^(?:func (?:\w|\(.*?\) \w+\()|type )(?:.*\{\n[^]*?^\}|.*)/gmu;

/** The harness for scripts about a Go file; null when the file is in no module. */
export function goHarness(path: Path, tree: Tree): Harness | null {
  const folder = folderOf(path);
  const home = `${folder}quorumscript`;
  const name = importPath(tree, folder);
  if (name === null || parseStoredPath(`${home}/script.go`) === null) return null;
  const isCommand = commandSources(tree, folder).length > 0;
  const setupExample = `import "${isCommand ? "fmt" : name}"`;
  return {
    language: "Go",
    setupExample,
    instructions: [
      `The script is a Go program that sees ${isCommand ? "the command's" : "exported"} names:`,
      setupExample,
      "func main() {",
      '  show(`F("a")`, func() any { return values(F("a")) })',
      "}",
      "show (one row: value or panic) and values (for several results) are predefined.",
      "Use names that do not exist yet only inside show: then only that row fails to compile.",
    ].join("\n"),
    job(on, script) {
      const copies = commandSources(on, folder).map((text, i): [string, string] => [
        `${home}/c${i}.go`,
        text.replace(mainFunction, "func commandMain()"),
      ]);
      const files = {
        ...Object.fromEntries(copies),
        [`${home}/script.go`]: program(script),
        [`${home}/show.go`]: runtime,
        ".quorum-root": home,
        ".quorum-build.cjs": builder,
      };
      const job = supervised(on, files, "./.quorum-program");
      return { tree: job.tree, command: `${helperNode} .quorum-build.cjs && ${job.command}` };
    },
    scriptOf: (setup, calls) => [setup, ...calls.map(showCall)].join("\n"),
  };
}

/** Unbalanced text would hide from the builder where its row ends. */
function showCall(call: string): string {
  const code = call.replace(/"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`/gu, "");
  const opened = code.split(/[([{]/u).length - code.split(/[)\]}]/u).length;
  const value =
    opened === 0 && !/["'`]|\/\//u.test(code)
      ? `values(${call.trim()})`
      : 'quorumText("does not compile: syntax error")';
  return `show(${JSON.stringify(call)}, func() any { return ${value} })`;
}

/** Accepts a whole program, or imports followed by declarations and statements. */
function program(script: string): string {
  const text = script.replace(/^package \w+/mu, "");
  if (mainFunction.test(text)) {
    return `package main; ${text.replace(mainFunction, "func quorumScript()")}\n`;
  }
  const imports = header.exec(text)?.[0] ?? "";
  const rest = text.slice(imports.length);
  const body = `func quorumScript() { ${rest.replace(declaration, "")}\n}`;
  return [`package main; ${imports}${body}`, ...(rest.match(declaration) ?? []), ""].join("\n");
}

function importPath(tree: Tree, folder: string): string | null {
  for (let root = folder; ; root = folderOf(root.slice(0, -1))) {
    const path = parseStoredPath(`${root}go.mod`);
    const name = /^\uFEFF?module\s+"?([^\s"]+)/mu.exec((path && textAt(tree, path)) ?? "")?.[1];
    if (name !== undefined) return `${name}/${folder.slice(root.length)}`.slice(0, -1);
    if (root === "") return null;
  }
}

/** A main package cannot be imported, so its sources are compiled with the script. */
const commandSources = (tree: Tree, folder: string): readonly string[] =>
  [...tree.keys()]
    .filter((path) => folderOf(path) === folder && /(?<!_test|_windows|_darwin)\.go$/u.test(path))
    .map((path) => textAt(tree, path) ?? "")
    .filter((text) => /^package main\b/mu.test(text) && !/^\/\/.*build ignore/mu.test(text));

const runtime = String.raw`
package main

import ("fmt"; "os"; "reflect"; "sort"; "strings")

type quorumText string
type quorumValues []any

var quorumCount, quorumOut, quorumSkip = 0, os.Stdout, os.Getenv("QUORUM_SKIP")

func main() { quorumScript(); quorumSay("end", "") }

func values(all ...any) any {
  if len(all) == 1 { return all[0] }
  return quorumValues(all)
}

func show(label string, call func() any) {
  quorumCount++
  if strings.Contains(quorumSkip, fmt.Sprintf(",%d,", quorumCount)) { return }
  quorumSay("input", label)
  defer func() {
    if cause := recover(); cause != nil { quorumSay("result", fmt.Sprint("panics: ", cause)) }
  }()
  quorumSay("result", quorumLiteral(reflect.ValueOf(call()), map[uintptr]bool{}, 0))
}

func quorumSay(kind, text string) {
  var json strings.Builder
  for _, r := range text {
    if r < 32 || r == '"' || r == '\\' { fmt.Fprintf(&json, "\\u%04x", r); continue }
    json.WriteRune(r)
  }
  fmt.Fprintf(quorumOut, "${mark}%s \"%s\"\n", kind, json.String())
}

func quorumLiteral(v reflect.Value, above map[uintptr]bool, depth int) string {
  inner := func(one reflect.Value) string { return quorumLiteral(one, above, depth+1) }
  if depth > 40 { return "..." }
  switch v.Kind() {
  case reflect.Invalid: return "nil"
  case reflect.Interface: return inner(v.Elem())
  case reflect.Ptr, reflect.Map, reflect.Slice, reflect.Func, reflect.Chan:
    if v.IsNil() { return "nil" }
  }
  var parts, private []string
  if v.CanInterface() {
    switch one := v.Interface().(type) {
    case quorumText: return string(one)
    case quorumValues:
      for i := range one { parts = append(parts, inner(v.Index(i))) }
      return "(" + strings.Join(parts, ", ") + ")"
    case error: return fmt.Sprintf("error(%q)", one.Error())
    case fmt.Stringer: return fmt.Sprintf("%T(%q)", one, one.String())
    case []byte: return fmt.Sprintf("[]byte(%q)", one)
    }
  }
  switch v.Kind() {
  case reflect.String: return fmt.Sprintf("%q", v.String())
  case reflect.Func, reflect.Chan, reflect.UnsafePointer: return v.Type().String()
  case reflect.Ptr:
    if above[v.Pointer()] { return "..." }
    above[v.Pointer()] = true
    defer delete(above, v.Pointer())
    return "&" + inner(v.Elem())
  case reflect.Slice, reflect.Array:
    for i := 0; i < v.Len(); i++ { parts = append(parts, inner(v.Index(i))) }
    return "[" + strings.Join(parts, ", ") + "]"
  case reflect.Map:
    for _, key := range v.MapKeys() {
      parts = append(parts, inner(key)+": "+inner(v.MapIndex(key)))
    }
    sort.Strings(parts)
  case reflect.Struct:
    for i := 0; i < v.NumField(); i++ {
      field, list := v.Type().Field(i), &private
      if field.IsExported() { list = &parts }
      *list = append(*list, field.Name+": "+inner(v.Field(i)))
    }
    if parts == nil { parts = private }
  default: return fmt.Sprint(v)
  }
  return v.Type().Name() + "{" + strings.Join(parts, ", ") + "}"
}
`;

// § Compiles a Go script inside the sandbox. A row that does not compile is replaced by its error,
// and the imports and variables that this leaves unused are silenced.

/** A CommonJS program for the tree's root; exits with 1 and the errors when it cannot build. */
const builder = String.raw`
const fs = require("node:fs"), { spawnSync } = require("node:child_process");
const cwd = fs.readFileSync(".quorum-root", "utf8"), file = cwd + "/script.go";
const standard = ("bufio bytes context errors fmt io math net os reflect regexp slices sort " +
  "strconv strings time encoding/json net/url").split(" ");
const texts = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\x60[^\x60]*\x60|\/\/.*|\/\*[^]*?\*\//g;
// One character for each byte, because the compiler's columns count bytes.
let source = fs.readFileSync(file, "latin1");

// Where the first of the given characters outside brackets is, or the enclosing bracket closes.
function scan(code, at, stops) {
  for (let depth = 0; at < code.length; at += 1) {
    if (depth === 0 && stops.includes(code[at])) break;
    if ("([{".includes(code[at])) depth += 1;
    if (")]}".includes(code[at]) && --depth < 0) break;
  }
  return at;
}

// The edit [from, to, text] that answers an error, if there is one.
function editFor(line, column, message) {
  const code = source.replace(texts, (text) => "~".repeat(text.length));
  const start = source.split("\n").slice(0, line - 1).reduce((n, one) => n + one.length + 1, 0);
  // The compiler gives no column beyond 255. Such a line is a long row, whose call comes last.
  const row = code.slice(start).split("\n", 1)[0].lastIndexOf("func(");
  const at = start + (column ? column - 1 : Math.max(0, row));
  if (/imported.* not used|provides package|providing package|is not in std/.test(message)) {
    if (!/not used/.test(message)) console.log(message);
    return [at, source.indexOf('"', source.indexOf('"', at) + 1) + 1, '_ "fmt"'];
  }
  const wanted = standard.find((one) => message === "undefined: " + one.split("/").pop());
  if (wanted) return [0, "package main;".length, 'package main; import "' + wanted + '";'];
  if (/declared (?:and|but) not used/.test(message)) {
    const name = /^\w*/.exec(code.slice(at))[0];
    const bare = source.replace(texts, (one) => (one[0] === "/" ? ";" : "~").repeat(one.length));
    let end = scan(bare, at, ";\n");
    if (!/\bfor [\w, ]*$/.test(code.slice(start, at))) return [end, end, "; _ = " + name];
    end = code.lastIndexOf("}", end);
    return [end, end, "; _ = " + name + ";"];
  }
  for (const call of code.matchAll(/\bshow\(/g)) {
    const inside = call.index + call[0].length;
    const from = scan(code, inside, ",") + 1, to = scan(code, inside, "");
    if (at < from || at > to || to === code.length) continue;
    const body = source.slice(from, to);
    const single = /^\s*func\(\) any \{\s*return (.*?)\s*\}$/s.exec(body)?.[1];
    const lines = body.replace(/[^\n]/g, "");
    const edit = (text) => [from, to, " func() any { " + lines + text + " }"];
    if (single && /^too many return values/.test(message) && !single.startsWith("values(")) {
      return edit("return values(" + single + ")");
    }
    if (single && /no value\) used as value/.test(message)) {
      return edit(single.replace(/^values\(/, "(") + "; return nil");
    }
    return edit("return quorumText(" + JSON.stringify("does not compile: " + message) + ")");
  }
}

for (let round = 0; ; round += 1) {
  fs.writeFileSync(file, source, "latin1");
  // An empty -lang lets the script use "any" where go.mod names an older version.
  const flags = ["-gcflags=-e -lang=", "-ldflags=-s -w", "-o", __dirname + "/.quorum-program"];
  const built = spawnSync("go", ["build", ...flags], { cwd, encoding: "latin1" });
  if (built.status === 0) break;
  const errors = built.stderr ?? "go could not be started: " + built.error.message;
  const found = [...errors.matchAll(/^(?:\S*quorumscript\/|\.\/)?script\.go:(\d+):(\d*):? (.*)/gm)];
  // Errors after a syntax error may only be its consequences.
  const edits = found.slice(0, /syntax error/.test(errors) ? 1 : undefined)
    .map(([, line, column, message]) => editFor(+line, +column, message)).filter(Boolean);
  if (edits.length === 0 || round === 12) {
    process.stdout.write(errors.slice(0, 1100) + "\n", "latin1");
    process.exit(1);
  }
  let limit = Infinity;
  for (const [from, to, text] of edits.sort((a, b) => b[0] - a[0])) {
    if (to > limit) continue;
    source = source.slice(0, from) + text + source.slice(to);
    limit = from;
  }
}
`;
