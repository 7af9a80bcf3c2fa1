// Git's smart HTTP protocol for fetching, answered by git itself. It is outside the API's quota.
import { checkAccess, reads } from "../access.ts";
import { gitRun } from "../git.ts";
import { repositoryOnceNamed } from "../moving.ts";
import { badCredentials, notFound, Refusal } from "../refusal.ts";
import { open, type Route } from "../route.ts";
import { repositoryByName } from "../store.ts";

export const isUploadPack = (path: string): boolean => path.endsWith(".git/git-upload-pack");

/**
 * Git takes a token only as a password. Throws 401 for any other credentials.
 * Source: GitHub docs, "Authenticating as a GitHub App installation".
 * @returns the header with which the API would take the same token.
 */
export function asApiCredentials(authorization: string | undefined): string {
  const encoded = /^basic (\S+)$/i.exec(authorization ?? "")?.[1] ?? "";
  const token = /^[^:]+:(\S+)$/.exec(Buffer.from(encoded, "base64").toString())?.[1];
  if (token === undefined) throw badCredentials();
  return `token ${token}`;
}

export const uploadPackRoutes: readonly Route[] = [
  open("POST /{owner}/{repo}.git/git-upload-pack", async (request) => {
    const { world, caller, params, headers, body } = request;
    const { owner = "", repo = "" } = params;
    // Fetching from a former name keeps working. Source: GitHub docs, "Renaming a repository".
    const repository =
      repositoryByName(world.store, owner, repo) ?? repositoryOnceNamed(world.store, owner, repo);
    if (repository === null) throw notFound();
    request.demanding(reads("contents"));
    checkAccess(caller, repository, reads("contents"));
    const isRequest = headers["content-type"] === "application/x-git-upload-pack-request";
    if (!isRequest || !(body instanceof Buffer)) throw new Refusal(415, "Unsupported Media Type");
    const args = ["-c", "uploadpack.allowFilter=true", "upload-pack", "--stateless-rpc", "."];
    const env = { GIT_PROTOCOL: String(headers["git-protocol"] ?? "") };
    // Git reports its errors inside the response.
    const { out } = await gitRun(repository.dir, args, { input: body, env });
    const type = { "content-type": "application/x-git-upload-pack-result" };
    return { status: 200, bytes: out, headers: type };
  }),
];
