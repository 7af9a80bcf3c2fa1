// Runs a script of any language inside the sandbox. When a row hangs or crashes, the script starts
// again without it; the rows before it run again unreported, because later rows may need their
// effects.
import { assert } from "../core/kernel.ts";
import { parseStoredPath, withChanges, type Change, type Tree } from "../core/tree.ts";
import { crashed, mark, rowsMax, timedOut } from "./scripts.ts";

/** The repository's Node, unless the sandbox names another because that one is too old. */
export const helperNode = '"${QUORUM_NODE:-node}"';

/**
 * A job that runs a language's runtime under the supervisor.
 * @param files the script and its runtime, by path. The runtime prints the marked lines
 * and leaves out the rows whose numbers, from 1, are in the variable QUORUM_SKIP (`,2,5,`).
 * @param program a constant: the shell words that start the runtime.
 */
export function supervised(
  tree: Tree,
  files: Readonly<Record<string, string>>,
  program: string,
): { tree: Tree; command: string } {
  const all = withFiles(tree, { ...files, ".quorum-run.cjs": supervisor });
  return { tree: all, command: `${helperNode} .quorum-run.cjs ${program}` };
}

/** The tree with files of Quorum's own, by path. */
export function withFiles(tree: Tree, files: Readonly<Record<string, string>>): Tree {
  const changes = Object.entries(files).map(([name, content]): Change => {
    const path = parseStoredPath(name);
    assert(path !== null, `${name} is not a path`);
    return { path, entry: { mode: "100644", content } };
  });
  return withChanges(tree, changes);
}

/** Two functions of a supervisor; they need `readFileSync`. */
export const processWatch = String.raw`
// Time spent waiting for a processor does not count: a busy machine gives the same rows.
const waitedNs = {};
function clock(pid) {
  try { waitedNs[pid] = readFileSync("/proc/" + pid + "/schedstat", "utf8").split(" ")[1]; }
  catch { /* The process has ended, so its last reading stands. */ }
  return performance.now() - (waitedNs[pid] ?? 0) / 1e6;
}

// A loop that allocates must be stopped before the sandbox stops the whole job.
function isTooLarge(pid) {
  try { return /VmRSS:\s*(\d+)/.exec(readFileSync("/proc/" + pid + "/status", "utf8"))[1] > 7e5; }
  catch { return false; }
}
`;

const supervisor = String.raw`
const { spawn } = require("node:child_process");
const { readFileSync } = require("node:fs");
const skipped = [];
let reported = 0, timeouts = 0;

// Keeps all rows together within what the sandbox keeps of the output.
function say(kind, text) {
  if (text.length > 2400) {
    text = text.slice(0, 2400) + require("node:crypto").hash("sha256", text);
  }
  console.log("${mark}" + kind + " " + JSON.stringify(text));
}

${processWatch}
function run() {
  const child = spawn("/bin/sh", ["-c", 'exec "$@" 2>&1', "sh", ...process.argv.slice(2)], {
    env: { ...process.env, QUORUM_SKIP: "," + skipped + "," },
    stdio: ["ignore", "pipe", "ignore"],
  });
  let row = 0, open = false, late = false, since = clock(child.pid);
  let rest = "", printed = "", noise = "";
  const timer = setInterval(() => {
    const limitMs = !open ? 20000 : timeouts < 2 ? 3000 : 1000;
    if (clock(child.pid) - since < limitMs && !isTooLarge(child.pid)) return;
    late = child.kill("SIGKILL") || late;
  }, 50);
  const other = (text) => {
    if (!open) noise = (noise + text).slice(-8000);
    else if (printed.length < 1e6) printed = (printed + text).slice(0, 1e6);
  };
  const withPrinted = (text) => (printed ? text + ", prints " + JSON.stringify(printed) : text);
  const finish = (text, ms) => {
    open = false;
    if (row <= reported || row > ${rowsMax}) return;
    reported = row;
    if (ms !== undefined) say("ms", Math.max(0, ms).toFixed(1));
    say("result", text.replaceAll(process.cwd() + "/.quorum-", ""));
  };
  const read = (line) => {
    const found = /${mark}(input|result|end) (".*")$/s.exec(line);
    let text;
    try { text = found && JSON.parse(found[2]); } catch { text = null; }
    if (text === null) return other(line + "\n");
    other(line.slice(0, found.index));
    const ms = clock(child.pid) - since;
    if (row <= ${rowsMax}) since = clock(child.pid);
    if (found[1] === "end") return say("end", "");
    if (found[1] === "result") return finish(withPrinted(text), ms);
    do row += 1; while (skipped.includes(row));
    open = true;
    printed = "";
    if (row > reported && row <= ${rowsMax}) say("input", text);
  };
  child.stdout.setEncoding("utf8").on("data", (chunk) => {
    const lines = chunk.split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop();
    lines.forEach(read);
    if (rest.length > 5e7) rest = "";
  });
  // A process that the script left behind may hold the pipe open.
  child.on("exit", () => setTimeout(() => child.stdout.destroy(), 2000).unref());
  child.on("close", (code) => {
    clearInterval(timer);
    other(rest);
    if (!open || row > ${rowsMax}) {
      console.log(noise);
      if (row > ${rowsMax}) console.log("Only the first ${rowsMax} rows are kept.");
      if (late) console.log("The script ${timedOut}.");
      return;
    }
    if (late) timeouts += 1;
    const crash = code === null || /^(?:fatal error|panic): /m.test(printed);
    finish(late ? "${timedOut}" : crash ? "${crashed}" : withPrinted("exits with code " + code));
    skipped.push(row);
    run();
  });
}
run();
`;
