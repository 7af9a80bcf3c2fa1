// Times a run whose answers come at once. See README.md.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { packageFile } from "../../src/core/package-files.ts";
import { recordTo, replayFrom, serve } from "./recording.ts";

const own = dirname(packageFile("package.json"));
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    recording: { type: "string" },
    record: { type: "string" },
    checkout: { type: "string", default: own },
    program: { type: "boolean" },
  },
});
const scratch = mkdtempSync(join(tmpdir(), "quorum-replay-"));

/** The sample's answer book is a recording too. */
function sampleOptions(): readonly string[] {
  const repo = join(scratch, "library");
  cpSync(join(own, "sample/library"), repo, { recursive: true });
  const author = ["-c", "user.name=Sample", "-c", "user.email=sample@example.com"];
  for (const words of [["init"], ["add", "."], [...author, "commit", "-m", "Start"]])
    execFileSync("git", words, { cwd: repo, stdio: "ignore" });
  const file = (name: string): string => join(own, "sample/series", name);
  return ["--repo", repo, "--issue", file("issue.md"), "--answers", file("answers.yaml")];
}

function openServer(recording: string) {
  if (values.record) return serve(recordTo(recording, values.record));
  return serve(replayFrom(recording, (one) => console.error(`Not in the recording: ${one}`)));
}

const server = values.recording ? await openServer(values.recording) : null;
const options = server ? ["--model", "openai", ...positionals] : sampleOptions();
const quorum = [
  [process.execPath, "--import", packageFile("lab/replay/watch.ts")],
  [join(values.checkout, "bin/quorum.js"), "run", "--timing", "--keep", join(scratch, "run")],
  options,
].flat();
const [program = "", ...words] = values.program ? positionals : quorum;
const env = { QUORUM_SEED: "1", ...process.env, ...(server && { OPENAI_BASE_URL: server.url }) };
const began = performance.now();
const child = spawn(program, words, { env, stdio: ["ignore", "inherit", "inherit"] });
await once(child, "close");
console.log(`\nWhole command: ${((performance.now() - began) / 1000).toFixed(1)} s`);
server?.close();
rmSync(scratch, { recursive: true, force: true });
process.exitCode = child.exitCode ?? 1;
