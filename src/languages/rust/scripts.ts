// Scripts in Rust: one more binary of the library's crate. A row that does not compile is replaced
// by its error.
import { parseStoredPath, textAt, type Path, type Tree } from "../../core/tree.ts";
import { mark, type Harness } from "../scripts.ts";
import { helperNode, supervised } from "../supervisor.ts";

const target = '\n[[bin]]\nname = "quorum_script"\npath = "quorum_script.rs"\nedition = "2021"\n';

/** The harness for scripts about a Rust file; null unless it is part of a library crate. */
export function rustHarness(path: Path, tree: Tree): Harness | null {
  const root = /^(.*\/)?src\//u.exec(path)?.[1] ?? "";
  const read = (from: Tree, name: string): string | null => {
    const file = parseStoredPath(root + name);
    return file && (textAt(from, file)?.replace(/^\uFEFF/u, "") ?? null);
  };
  const manifest = read(tree, "Cargo.toml") ?? "";
  const nameIn = (table: string) =>
    new RegExp(`^\\[${table}\\](?:(?!^\\[)[^])*?^name\\s*=\\s*"(.+?)"`, "mu").exec(manifest)?.[1];
  const name = nameIn("lib") ?? nameIn("package");
  if (name === undefined || parseStoredPath(`${root}quorum_script.rs`) === null) return null;
  if (read(tree, "src/lib.rs") === null && !manifest.includes("[lib]")) return null;
  const setupExample = `use ${name.replaceAll("-", "_")}::*;`;
  return {
    language: "Rust",
    setupExample,
    instructions: [
      "The script is the body of a Rust main() that sees the crate's public items:",
      setupExample,
      "show() is predefined and prints one row: the Debug value or the panic.",
      'show("f(2, 1)", || f(2, 1));',
      "Use names that do not exist yet only inside show: then only that row fails to compile.",
    ].join("\n"),
    job(on, script) {
      const start = /^fn main\(\)/mu.test(script) ? "main();" : "";
      const files = {
        [`${root}Cargo.toml`]: (read(on, "Cargo.toml") ?? "") + target,
        [`${root}quorum_script.rs`]: `fn script() { ${script}\n;${start} }${runtime}`,
        ".quorum-root": `./${root}`,
        ".quorum-build.cjs": builder,
      };
      const job = supervised(on, files, "./.quorum-program");
      return { tree: job.tree, command: `${helperNode} .quorum-build.cjs && ${job.command}` };
    },
    scriptOf: (setup, calls) =>
      [setup, ...calls.map((call) => `show(r####"${call}"####, || { ${call} });`)].join("\n"),
  };
}

const builder = String.raw`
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
`;

const runtime = String.raw`
struct QuorumText(&'static str);
impl std::fmt::Debug for QuorumText {
  fn fmt(&self, f: &mut std::fmt::Formatter) -> std::fmt::Result { f.write_str(self.0) }
}

fn main() { script(); quorum_say("end", "") }

fn quorum_say(kind: &str, text: &str) {
  let json: String = text.chars().map(|c| {
    if c < ' ' || c == '"' || c == '\\' { format!("\\u{:04x}", c as u32) } else { c.to_string() }
  }).collect();
  println!("${mark}{} \"{}\"", kind, json);
}

// Joins the lines of {:#?}, sorting maps and sets, whose order changes from run to run.
fn quorum_join(lines: &mut std::str::Lines, sorted: bool) -> (String, String) {
  let (mut items, mut closing) = (Vec::new(), String::new());
  while let Some(line) = lines.next() {
    let mut item = line.trim().to_string();
    if item.starts_with([')', ']', '}']) { closing = item; break; }
    while item.ends_with(['(', '[', '{']) {
      let (inner, end) = quorum_join(lines, item == "{" || item.ends_with(": {"));
      item = item + &inner + &end;
      if end.is_empty() { break; }
    }
    items.push(item.trim_end_matches(',').to_string());
  }
  if sorted { items.sort(); }
  (items.join(", "), closing)
}

fn show<T: std::fmt::Debug>(label: impl std::fmt::Display, call: impl FnOnce() -> T) {
  use std::{panic, sync::atomic::{AtomicUsize, Ordering}};
  static NEXT: AtomicUsize = AtomicUsize::new(1);
  let number = format!(",{},", NEXT.fetch_add(1, Ordering::SeqCst));
  if std::env::var("QUORUM_SKIP").unwrap_or_default().contains(&number) { return; }
  quorum_say("input", &label.to_string());
  panic::set_hook(Box::new(|_| {}));
  let outcome = panic::catch_unwind(panic::AssertUnwindSafe(|| format!("{:#?}", call())));
  drop(panic::take_hook());
  quorum_say("result", &match outcome {
    Ok(text) if !text.contains('\n') => text,
    Ok(text) => quorum_join(&mut text.lines(), false).0,
    Err(cause) => format!("panics: {}", cause.downcast_ref::<String>().map(String::as_str)
      .or(cause.downcast_ref::<&str>().copied()).unwrap_or("")),
  });
}
`;
