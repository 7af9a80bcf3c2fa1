// Runs a script. When a row hangs or crashes, the script starts again without that row.
const { spawn } = require("node:child_process");
const skipped = [];
let reported = 0, timeouts = 0, slowestMs = 0;
// A test runner and its compiler need more memory, and more time to start.
const room = require("node:fs").existsSync(".quorum-test") ? 3 : 1;

// After two rows have hung, more are likely to. A row that took long and ended shows that this code
// or this machine is slow, so later ones get more time.
function rowLimitMs() {
  const usualMs = Math.max(timeouts < 2 ? 3000 : 1000, Math.min(3 * slowestMs, 10000));
  return usualMs * Number(process.env.QUORUM_ROW_FACTOR ?? 1);
}

// Keeps all rows together within what the sandbox keeps of the output.
function say(kind, text) {
  if (text.length > 2400) {
    text = text.slice(0, 2400) + require("node:crypto").hash("sha256", text);
  }
  console.log("{{mark}}" + kind + " " + JSON.stringify(text));
}

// {{processWatch}}
function run() {
  const child = spawn("/bin/sh", ["-c", 'exec "$@" 2>&1', "sh", ...process.argv.slice(2)], {
    env: { ...process.env, QUORUM_SKIP: "," + skipped + "," },
    stdio: ["ignore", "pipe", "ignore"],
  });
  let row = 0, open = false, late = false, since = clock(child.pid);
  let rest = "", printed = "", noise = "";
  const timer = setInterval(() => {
    const limitMs = open ? rowLimitMs() : 20000 * room;
    const isInTime = clock(child.pid) - since < limitMs;
    // A test runner may have a worker process for the script.
    const pids = room > 1 ? familyOf(child.pid) : [child.pid];
    if (isInTime && !pids.some((pid) => isTooLarge(pid, Math.min(room, 2)))) return;
    late = child.kill("SIGKILL") || late;
    for (const pid of pids.slice(1)) try { process.kill(pid, "SIGKILL"); } catch {}
  }, 50);
  const other = (text) => {
    if (!open) noise = (noise + text).slice(-8000);
    else if (printed.length < 1e6) printed = (printed + text).slice(0, 1e6);
  };
  const withPrinted = (text) => (printed ? text + ", prints " + JSON.stringify(printed) : text);
  const finish = (text, ms) => {
    open = false;
    if (row <= reported || row > "{{rowsMax}}") return;
    reported = row;
    if (ms !== undefined) say("ms", Math.max(0, ms).toFixed(1));
    say("result", text.replaceAll(process.cwd() + "/.quorum-", ""));
  };
  const read = (line) => {
    const found = /{{mark}}(input|result|end) (".*")$/s.exec(line);
    let text;
    try { text = found && JSON.parse(found[2]); } catch { text = null; }
    if (text === null) return other(line + "\n");
    other(line.slice(0, found.index));
    const ms = clock(child.pid) - since;
    if (row <= "{{rowsMax}}") since = clock(child.pid);
    if (found[1] === "end") return say("end", "");
    if (found[1] === "result") {
      slowestMs = Math.max(slowestMs, ms);
      return finish(withPrinted(text), ms);
    }
    do row += 1; while (skipped.includes(row));
    open = true;
    printed = "";
    if (row > reported && row <= "{{rowsMax}}") say("input", text);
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
    if (!open || row > "{{rowsMax}}") {
      console.log(noise);
      if (row > "{{rowsMax}}") console.log("Only the first {{rowsMax}} rows are kept.");
      if (late) console.log("The script {{timedOut}}.");
      return;
    }
    const crash = code === null || /^(?:fatal error|panic): /m.test(printed);
    if (late) finish("{{timedOut}}", rowLimitMs());
    else finish(crash ? "{{crashed}}" : withPrinted("exits with code " + code));
    if (late) timeouts += 1;
    skipped.push(row);
    run();
  });
}
run();
