// Runs a script as a test of jest or vitest. They stay in this process, which the supervisor ends.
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
  void import(String(process.argv[1]));
}
