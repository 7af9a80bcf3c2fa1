// Job logs: their text, and the other origin from which GitHub lets them be downloaded.
// Source: GitHub docs, "Download job logs for a workflow run": the link expires after a minute.
import { randomUUID } from "node:crypto";
import { createServer, type Server } from "node:http";

interface LogStore {
  /** The caller lets it listen. */
  readonly server: Server;
  /** @returns the path under which the text is served for a minute. */
  link(log: string): string;
}

const linkMs = 60_000;

/** The link itself is the credential: a request that brings another one is refused. */
export function makeLogStore(now: () => number): LogStore {
  const links = new Map<string, { readonly log: string; readonly until: number }>();
  const server = createServer((request, response) => {
    const found = links.get(request.url ?? "");
    if (!found || found.until < now() || request.headers.authorization !== undefined) {
      response.writeHead(403).end("The request could not be authenticated.");
    } else response.writeHead(200, { "content-type": "text/plain" }).end(found.log);
  });
  return {
    server,
    link(log) {
      const path = `/job-logs.txt?sig=${randomUUID()}`;
      links.set(path, { log, until: now() + linkMs });
      return path;
    },
  };
}

const endings: Readonly<Record<string, string>> = {
  failure: "Process completed with exit code 1.",
  cancelled: "The operation was canceled.",
  timed_out: "The job has exceeded the maximum execution time.",
};

/** As a runner writes it. Output that has an `##[error]` line of its own gets no other. */
export function logOf(
  commands: readonly string[],
  { conclusion, output }: { readonly conclusion: string; readonly output: string },
  at: number,
): string {
  const ending = output.includes("##[error]") ? undefined : endings[conclusion];
  const lines = [
    "##[group]Runner Image",
    "Image: forge",
    "##[endgroup]",
    `##[group]Run ${commands[0]?.split("\n")[0] ?? ""}`,
    ...commands.flatMap((one) => one.split("\n")).map((line) => `\u001B[36;1m${line}\u001B[0m`),
    "shell: /usr/bin/bash -e {0}",
    "##[endgroup]",
    ...output.trimEnd().split("\n"),
    ...(ending ? [`##[error]${ending}`] : []),
    "Post job cleanup.",
    "Cleaning up orphan processes",
  ];
  const stamp = new Date(at).toISOString().replace("Z", "0000Z");
  return `\uFEFF${lines.map((line) => `${stamp} ${line}\n`).join("")}`;
}
