// Git's smart HTTP protocol, answered by git itself. It is outside the API's quota.
import { packetLine } from "../../../src/adapters/github/repository/git-protocol.ts";
import { checkAccess, reads, writes, type Demand } from "../access.ts";
import { gitRun } from "../git.ts";
import { repositoryOnceNamed } from "../moving.ts";
import { unlessListed } from "../ref-lists.ts";
import { badCredentials, notFound, Refusal } from "../refusal.ts";
import { open, type Request, type Route } from "../route.ts";
import { repositoryByName, type Repository } from "../store.ts";
import { inTurn } from "../world.ts";

export const isGitPath = (path: string): boolean =>
  /\.git\/(?:git-(?:upload|receive)-pack|info\/refs)$/.test(path);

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

function repositoryOf(request: Request, demand: Demand): Repository {
  const { world, caller, params } = request;
  const { owner = "", repo = "" } = params;
  // A former name keeps working. Source: GitHub docs, "Renaming a repository".
  const repository =
    repositoryByName(world.store, owner, repo) ?? repositoryOnceNamed(world.store, owner, repo);
  if (repository === null) throw notFound();
  request.demanding(demand);
  checkAccess(caller, repository, demand);
  return repository;
}

/** The credentials and services for which `info/refs` was asked. */
const discovered = new WeakMap<Repository, Set<string>>();

const discovery = open("GET /{owner}/{repo}.git/info/refs", async (request) => {
  const { query, headers } = request;
  const name = /^git-(upload-pack|receive-pack)$/.exec(query.get("service") ?? "")?.[1];
  if (name === undefined) throw new Refusal(403, "Only the smart protocol is served.");
  const repository = repositoryOf(request, (name === "upload-pack" ? reads : writes)("contents"));
  const known = discovered.get(repository) ?? new Set();
  discovered.set(repository, known.add(`${headers.authorization} ${name}`));
  const env = { GIT_PROTOCOL: String(headers["git-protocol"] ?? "") };
  const args = [name, "--stateless-rpc", "--advertise-refs", "."];
  const { out } = await gitRun(repository.dir, args, { env });
  const bytes = Buffer.concat([Buffer.from(`${packetLine(`# service=git-${name}`)}0000`), out]);
  const type = `application/x-git-${name}-advertisement`;
  return { status: 200, bytes, headers: { "content-type": type } };
});

/** Git reports its errors, and the refs that it did not move, inside the response. */
const service = (name: string, demand: Demand, settings: readonly string[]): Route =>
  open(`POST /{owner}/{repo}.git/git-${name}`, async (request) => {
    const { headers, body } = request;
    const repository = repositoryOf(request, demand);
    const isKnown = discovered.get(repository)?.has(`${headers.authorization} ${name}`);
    if (repository.policy?.gitDiscovery === "required" && !isKnown) {
      throw new Refusal(400, "Bad Request");
    }
    const isRequest = headers["content-type"] === `application/x-git-${name}-request`;
    if (!isRequest || !(body instanceof Buffer)) throw new Refusal(415, "Unsupported Media Type");
    const args = [...settings.flatMap((one) => ["-c", one]), name, "--stateless-rpc", "."];
    const env = { GIT_PROTOCOL: String(headers["git-protocol"] ?? "") };
    const run = async () => (await gitRun(repository.dir, args, { input: body, env })).out;
    const read = () =>
      env.GIT_PROTOCOL === "version=2" ? unlessListed(repository, body, run) : run();
    const out = await (demand.level === "write" ? inTurn(repository, run) : read());
    const type = { "content-type": `application/x-git-${name}-result` };
    return { status: 200, bytes: out, headers: type };
  });

/** Here, branches and tags move only through the API, which applies rules and sends webhooks. */
const hidden = ["heads", "tags", "pull"].map((one) => `receive.hideRefs=refs/${one}`);

export const smartHttpRoutes: readonly Route[] = [
  discovery,
  service("upload-pack", reads("contents"), ["uploadpack.allowFilter=true"]),
  service("receive-pack", writes("contents"), [
    ...hidden,
    "receive.fsckObjects=true",
    "receive.autogc=false",
  ]),
];
