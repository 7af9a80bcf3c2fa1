// Runs a script as a test of jest or vitest. Jest stays in this process. Vitest starts a worker
// process, because code in a thread can neither change folders nor load many native modules.
const fs: typeof import("node:fs") = require("node:fs");
const path: typeof import("node:path") = require("node:path");

/** What the test file lends to the script. */
export interface HostTest {
  readonly toRoot: string;
  readonly names: { readonly require?: NodeJS.Require };
  readonly globals: typeof globalThis;
  readonly load: (name: string) => Promise<unknown>;
}

function runScript(test: HostTest) {
  // Runners hold output back, but it belongs to the row that prints it.
  const { stdout, stderr } = process;
  stdout.write = stderr.write = (text: string) => fs.writeSync(1, text) >= 0;
  Object.assign(test.globals.console, new (require("node:console").Console)(stdout));
  Object.assign(process, { $quorumTest: test }).removeAllListeners("unhandledRejection");
  require("./show.cjs");
  return new Promise(() => {});
}
module.exports = Object(process).$quorumScript = runScript;

/** A worker writes straight to the supervisor, and the end of its script ends the runner too. */
function followWorkers(): void {
  const processes: typeof import("node:child_process") = require("node:child_process");
  const { fork } = processes;
  function forkWorker(file: string, words: string[], options: object) {
    if (!/node_modules.(?:vitest|tinypool)\b/.test(file)) return fork(file, words, options);
    const worker = fork(file, words, { ...options, stdio: ["ignore", 1, 2, "ipc"] });
    return worker.on("exit", (_, signal) => {
      // With SIGTERM, the runner itself ends a worker whose set-up has failed, and then says why.
      if (signal && signal !== "SIGTERM") process.kill(process.pid, "SIGKILL");
    });
  }
  Object.assign(processes, { fork: forkWorker });
  require("node:module").syncBuiltinESMExports();
}

if (require.main === module) {
  const { runner, home, flags, files } = JSON.parse(fs.readFileSync(".quorum-test", "utf8"));
  for (const [file, text] of files) {
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
  }
  process.env["QUORUM_AS_TEST"] = __filename;
  process.chdir("./" + home);
  const manifest = require.resolve(runner + "/package.json", { paths: [process.cwd()] });
  const { bin } = require(manifest);
  process.argv.splice(1, 1, path.join(manifest, "..", bin[runner] ?? bin), ...flags);
  for (const stream of [process.stderr, process.stdout]) Object(stream)._handle?.setBlocking(true);
  if (runner === "vitest") followWorkers();
  void import(String(process.argv[1]));
}
