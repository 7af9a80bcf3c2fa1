// `node lab/bench/probe.ts CHECKOUT PROBE`: sends a probe to `quorum mcp` five times. Prints the
// last answer and the milliseconds of each.
import { readFileSync } from "node:fs";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { assert } from "../../src/core/kernel.ts";
import { packageFile } from "../../src/core/package-files.ts";

const [repo, file] = process.argv.slice(2);
assert(!!repo && !!file, "a checkout and a probe are named");
const client = new Client({ name: "bench", version: "1" });
const args = [packageFile("bin/quorum.js"), "mcp", "--repo", repo, "--wait", "600"];
const env = process.env as Record<string, string>;
await client.connect(new StdioClientTransport({ command: process.execPath, args, env }));
const times: number[] = [];
for (let n = 1; n <= 5; n += 1) {
  // No two scripts are the same, so that no result can be reused.
  const script = readFileSync(file, "utf8") + "\n".repeat(n);
  const start = performance.now();
  const { content } = await client.callTool(
    { name: "probe", arguments: { script } },
    { timeout: 600_000 },
  );
  times.push(Math.round(performance.now() - start));
  if (n === 5) console.log(content.map((one) => (one.type === "text" ? one.text : "")).join());
}
console.log(times.join(" "));
await client.close();
