// Scripts in Go: a main package below the package under test, so that internal ones can be used.
import { parseStoredPath, type Path, textAt, type Tree } from "../../core/tree.ts";
import { type Harness, mark } from "../scripts.ts";
import { helperNode, supervised } from "../supervisor.ts";
import { builder } from "./script-builder.ts";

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
