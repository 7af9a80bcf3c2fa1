// Compiles a script. A row that does not compile is replaced by its error, and the imports and
// variables that this leaves unused are silenced. Exits with 1 and the errors if it cannot build.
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
    if (single && message.startsWith("too many return values") && !single.startsWith("values(")) {
      return edit("return values(" + single + ")");
    }
    if (single && /no value\) used as value/.test(message)) {
      return edit(single.replace(/^values\(/, "(") + "; return nil");
    }
    return edit("return quorumText(" + JSON.stringify("does not compile: " + message) + ")");
  }
}

// A script that names its package becomes a test of it. The function gives the arguments of `go`.
function writeTest(name) {
  const [release] = /go1\.\d+/.exec(spawnSync("go", ["version"], { cwd }).stdout);
  const write = (to, text) => fs.writeFileSync(`${cwd}/../quorum_${to}_test.go`,
    `//go:build ${release}\n\npackage ${name}; import quorumT "testing";${text}`, "latin1");
  write("script", source.replace("package main;", "/*line script.go:1:14*/") + "var t *quorumT.T");
  write("show", fs.readFileSync(cwd + "/show.go", "latin1").replace("package main", "")
    .replace("main() {", "TestQuorumScript(own *quorumT.T) { t = own;"));
  const start = 'cd "$(cat .quorum-root)/.." && exec quorumscript/test -test.run=TestQuorumScript';
  fs.writeFileSync(".quorum-program", "#!/bin/sh\n" + start, { mode: 0o755 });
  return ["test", "-c", "-vet=off", "-gcflags=-e", "-o", "test", ".."];
}

const own = fs.existsSync(".quorum-package") && fs.readFileSync(".quorum-package", "utf8");
for (let round = 0; ; round += 1) {
  fs.writeFileSync(file, source, "latin1");
  // An empty -lang lets the script use "any" where go.mod names an older version.
  const flags = ["-gcflags=-e -lang=", "-ldflags=-s -w", "-o", __dirname + "/.quorum-program"];
  const words = own ? writeTest(own) : ["build", ...flags];
  const built = spawnSync("go", words, { cwd, encoding: "latin1" });
  if (built.status === 0) break;
  const errors = built.stderr ?? "go could not be started: " + built.error.message;
  const found = [...errors.matchAll(/^(?:\S*quorumscript\/|\.\.?\/)?script\.go:(\d+):(\d*):? (.*)/gm)];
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
