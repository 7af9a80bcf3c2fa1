// Stands in for `docker` and `podman`. Its container has no mounts, so it runs the real relay on
// the host's own paths, or else plays the messages of FAKE_SCRIPT.
import { spawn } from "node:child_process";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";

const args = process.argv.slice(2);
const { FAKE_LOG = "", FAKE_INFO, FAKE_SCRIPT, FAKE_HAS_IMAGE } = process.env;
const log = (entry: object) => appendFileSync(FAKE_LOG, `${JSON.stringify(entry)}\n`);

function fail(words: string): never {
  console.error(words);
  process.exit(125);
}

function runContainer(): void {
  const replaced = args.flatMap((one) => {
    const [, from, at] = /source=([^,]*quorum-files-[^,]*),target=([^,]*)/u.exec(one) ?? [];
    return from ? [[at, readFileSync(from, "utf8")]] : [];
  });
  log({ replaced: Object.fromEntries(replaced) });
  const lines = createInterface({ input: process.stdin });
  lines.on("line", (line) => log(JSON.parse(line)));
  if (FAKE_SCRIPT === undefined) {
    const relay = join(import.meta.dirname, "../../../src/cli/container/relay.ts");
    const child = spawn(process.execPath, [relay], { stdio: ["pipe", "inherit", "inherit"] });
    lines.on("line", (line) =>
      child.stdin.write(
        `${line.replaceAll("/quorum-host", "").replaceAll("/var/tmp", `${FAKE_LOG}-home`)}\n`,
      ),
    );
    lines.on("close", () => child.stdin.end());
    child.on("close", () => process.exit(0));
    return;
  }
  const answers: Record<string, readonly { kind: string }[]> = JSON.parse(FAKE_SCRIPT);
  lines.on("line", (line) => {
    for (const message of answers[JSON.parse(line).kind] ?? []) {
      if (message.kind === "crash") fail("Error: no room");
      console.log(JSON.stringify(message));
      if (message.kind === "ended") process.exit(0);
    }
  });
}

log({ args });
if (args[0] === "info") console.log(FAKE_INFO || fail("Cannot connect to the daemon\nmore"));
else if (args[0] === "image" && !FAKE_HAS_IMAGE) fail("no such image");
else if (args[0] === "pull") fail("denied");
else if (args[0] === "build") console.log("STEP 1");
else if (args[0] === "run") runContainer();
