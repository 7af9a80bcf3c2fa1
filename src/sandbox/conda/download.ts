// Runs inside the sandbox: saves one file through the registry proxy, if it has the right checksum.
import { hash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { buffer } from "node:stream/consumers";

const [url = "", sha256 = "", file = ""] = process.argv.slice(2);
const { hostname, port } = new URL(process.env["HTTPS_PROXY"] ?? "");

const request = (path: string): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => get({ hostname, port, path }, resolve).on("error", reject));

function fail(cause: string): never {
  process.stderr.write(`error: ${url} ${cause}\n`);
  process.exit(1);
}

const first = await request(url);
const response = first.headers.location ? await request(first.headers.location) : first;
if (response.statusCode !== 200) fail(`was answered with ${response.statusCode}`);
const content = await buffer(response);
if (hash("sha256", content) !== sha256) fail(`does not have the SHA-256 checksum ${sha256}`);
writeFileSync(file, content);
process.exit(0);
