// Compiles a script. A row that does not compile is replaced by its error.
const fs = require("node:fs"), { spawnSync } = require("node:child_process");
const cwd = fs.readFileSync(".quorum-root", "utf8"), file = cwd + "quorum_script.rs";
const texts = /\bb?r(#*)"[^]*?"\1|"(?:\\[^]|[^"\\])*"|'(?:\\.|[^'\\])'|\/\/.*/g;
// One character for each byte, because the compiler's positions count bytes.
let source = fs.readFileSync(file, "latin1");

// The edit [from, to, text] that answers an error, if there is one.
function editFor(error, { byte_start: at, byte_end: end }) {
  const code = source.replace(texts, (text) => "~".repeat(text.length));
  if (error.code?.code === "E0432" && !code.startsWith("::", end)) return [at, end, "{}"];
  for (const call of code.matchAll(/\bshow\(/g)) {
    let to = call.index + call[0].length, from = 0;
    for (let depth = 0; to < code.length; to += 1) {
      if (depth === 0 && code[to] === ",") from ||= to + 1;
      if ("([{".includes(code[to])) depth += 1;
      if (")]}".includes(code[to]) && --depth < 0) break;
    }
    if (from === 0 || at < call.index || at > to || to === code.length) continue;
    return [from, to, '|| QuorumText(r####"does not compile: ' + error.message + '"####)'];
  }
}

for (let round = 0; ; round += 1) {
  const words = "build --offline --quiet --bin quorum_script --message-format=json".split(" ");
  const env = { ...process.env, CARGO_PROFILE_DEV_DEBUG: "0", CARGO_INCREMENTAL: "0" };
  const built = spawnSync("cargo", words, { cwd, env, encoding: "latin1", maxBuffer: 1e8 });
  const events = (built.stdout?.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));
  if (built.status === 0) {
    fs.symlinkSync(events.findLast((one) => one.executable).executable, ".quorum-program");
    break;
  }
  const errors = events.map((one) => one.message).filter((one) => one?.level === "error");
  const edits = errors.flatMap((error) => error.spans
    .filter((span) => span.is_primary && span.file_name.endsWith("quorum_script.rs"))
    .map((span) => editFor(error, span))).filter(Boolean);
  if (edits.length === 0 || round === 6) {
    const text = errors.map((one) => one.rendered).join("").slice(0, 1100);
    process.stdout.write((text || built.stderr || "cargo could not be started") + "\n", "latin1");
    process.exit(1);
  }
  let limit = Infinity;
  for (const [from, to, text] of edits.sort((a, b) => b[0] - a[0])) {
    if (to > limit) continue;
    source = source.slice(0, from) + text + source.slice(to);
    limit = from;
  }
  fs.writeFileSync(file, source, "latin1");
}
