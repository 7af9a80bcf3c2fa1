// A git server on loopback whose token may only read, and checkouts as CI systems make them.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { onTestFinished } from "vitest";
import { z } from "zod";
import { scratch } from "../../adapters/sandbox/install/registry.ts";
import { git, write } from "../halves.ts";
import { bare } from "../quorum.ts";

export const token = "read-only-token-of-the-job-0123456789";

export const headerOf = (login: string): string =>
  `Basic ${Buffer.from(`${login}:${token}`).toString("base64")}`;

export type Server = Awaited<ReturnType<typeof serve>>;

/** Serves a repository as `octo/hello`. `refused` lists all but reads with this login's token. */
export async function serve(repository: string, login: string) {
  const [read, refused]: [string[], string[]] = [[], []];
  const server = createServer((request, response) => {
    const { url = "", headers } = request;
    const action = /^\/octo\/hello(?:\.git)?\/(info\/refs\?service=)?git-upload-pack$/u.exec(url);
    if (!action || headers.authorization !== headerOf(login)) {
      refused.push(url);
      response.writeHead(action ? 401 : 403).end();
      return;
    }
    read.push(url);
    const [mode, kind] = action[1] ? [["--advertise-refs"], "advertisement"] : [[], "result"];
    const args = ["-c", "uploadpack.allowFilter=true", "upload-pack", "--stateless-rpc", ...mode];
    const env = { ...bare, GIT_PROTOCOL: String(headers["git-protocol"]) };
    const child = spawn("git", [...args, repository], { env });
    response.writeHead(200, { "content-type": `application/x-git-upload-pack-${kind}` });
    child.stdout.pipe(response);
    void buffer(request).then((body) =>
      child.stdin.on("error", () => {}).end(headers["content-encoding"] ? gunzipSync(body) : body),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const site = `http://127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
  const commit = (name: string): string => git(repository, "rev-parse", name).trim();
  return { repository, site, read, refused, commit };
}

/** A detached checkout of one commit. A depth of 0 fetches all branches with their history. */
export function checkOut({ repository, site, commit }: Server, name: string, depth = 1): string {
  const folder = scratch();
  git(folder, "init", "-q");
  git(folder, "remote", "add", "origin", `${site}/octo/hello`);
  const more = depth === 0 ? "+refs/heads/*:refs/remotes/origin/*" : `--depth=${depth}`;
  git(folder, "fetch", "-q", "--no-tags", repository, commit(name), more);
  git(folder, "checkout", "-q", "--detach", commit(name));
  return folder;
}

/** The variables of a job that this event started for a ref. */
export function gitHubJob({ site, commit }: Server, name: string, ref: string, event: object) {
  const temp = scratch();
  const repository = { default_branch: "main" };
  write(temp, { "event.json": JSON.stringify({ repository, ...event }) });
  return {
    GITHUB_ACTIONS: "true",
    GITHUB_SERVER_URL: site,
    GITHUB_REPOSITORY: "octo/hello",
    GITHUB_EVENT_NAME: name,
    GITHUB_EVENT_PATH: join(temp, "event.json"),
    GITHUB_REF: ref,
    GITHUB_SHA: commit(ref),
    RUNNER_TEMP: temp,
  };
}

/** Of pull request 1, from `work` into `main`. */
export const pullEvent = ({ commit }: Server, body: string | null = null) => ({
  pull_request: { title: "Tidy up", body, head: { sha: commit("work") }, base: { ref: "main" } },
});

export const gitLabJob = ({ site, commit }: Server, name: string) => ({
  GITLAB_CI: "true",
  CI_COMMIT_SHA: commit(name),
  CI_DEFAULT_BRANCH: "main",
  CI_JOB_TOKEN: token,
  CI_REPOSITORY_URL: `${site.replace("//", `//gitlab-ci-token:${token}@`)}/octo/hello.git`,
});
