// The base of a change. A CI job's shallow checkout lacks it, so there it is fetched from the job's
// repository into temporary folders, and the checkout is still only read.
import { git as gitInCopy } from "../../adapters/git/git.ts";
import { withTemporaryFolder } from "../../adapters/make-folder.ts";
import { OutsideError } from "../../engine/ports.ts";
import type { Environment } from "../../service/settings.ts";
import { commitMessages, findMergeBase } from "../checkout/change.ts";
import { requireFilesOf, type Checkout } from "../checkout/checkout.ts";
import { git, isShallow } from "../checkout/git.ts";
import { Refusal } from "../verb.ts";
import { hasCommit, readCiJob, type CiJob } from "./job.ts";

interface Base {
  readonly name: string;
  readonly commit: string;
  /** What the author says of the change: its pull request in a job, and its commit messages. */
  readonly description: string;
  /** Puts the commit's files into a bare repository. Absent if the checkout has them. */
  readonly fetchInto?: (dir: string) => Promise<void>;
}

/** Throws Refusal. @param given the value of `--base`. */
export async function findBase(
  checkout: Checkout,
  given: string | null,
  env: Environment,
  stop: AbortSignal,
): Promise<Base> {
  const job = readCiJob(checkout, env);
  if (job === null) return baseInCheckout(checkout, given);
  const target = given ?? job.target;
  function local(): Base {
    const found = baseInCheckout(checkout, target);
    requireFilesOf(checkout.path, found.commit);
    return found;
  }
  const remote = () => fetchBase(checkout, target, openRemote(job, env, stop), job);
  // A runner that reuses a shallow clone keeps the branches of earlier jobs, which are out of date.
  const mayBeStale = target.startsWith("origin/") && isShallow(checkout.path);
  let base: Base;
  try {
    base = mayBeStale ? await remote() : local();
  } catch (error) {
    if (!(error instanceof Refusal) || stop.aborted) throw error;
    const name = `${target} of the clone, since the server's could not be fetched`;
    base = mayBeStale ? { ...orThrow(local, error), name } : await remote();
  }
  return { ...base, description: `${job.description}\n\n${base.description}`.trim() };
}

function baseInCheckout(checkout: Checkout, target: string | null): Base {
  const found = findMergeBase(checkout, target);
  return { ...found, description: commitMessages(checkout, found.commit) };
}

function orThrow(find: () => Base, refusal: Refusal): Base {
  try {
    return find();
  } catch (error) {
    throw error instanceof Refusal ? refusal : error;
  }
}

type Fetch = (dir: string, option: string, refspecs: readonly string[]) => Promise<void>;

/** The history is fetched without files, which is small, and gives the exact merge base. */
async function fetchBase(checkout: Checkout, target: string, fetch: Fetch, job: CiJob) {
  const [, name = "", suffix = ""] = /^([^~^]*)(.*)$/su.exec(target) ?? [];
  const ref = name.replace(/^origin\/(?!HEAD$)/u, "refs/heads/").replace(/^origin\//u, "");
  // The server does not know commits that an earlier step has added.
  const head = name !== "HEAD" && hasCommit(checkout, job.commit) ? job.commit : checkout.head;
  const refspecs = [`${head}:refs/head`, `${name === "HEAD" ? head : ref}:refs/target`];
  return await withTemporaryFolder("quorum-history-", async (dir) => {
    await gitInCopy(dir, ["init", "--bare", "--template="]);
    await fetch(dir, "--filter=tree:0", refspecs);
    const common = git(dir, "--git-dir=.", "merge-base", head, `refs/target${suffix}`);
    if (!common.ok) {
      throw new Refusal(`HEAD has no commit in common with ${target}. Name another base.`);
    }
    const commit = common.value.trim();
    return {
      name: target,
      commit,
      description: commitMessages({ ...checkout, path: dir, head }, commit),
      fetchInto: (copy: string) => fetch(copy, "--depth=1", [`${commit}:refs/heads/base`]),
    };
  });
}

/** How the job reaches its server. */
const networkVariable = /^(?:(?:https?|all|no)_proxy|GIT_SSL_\w+|SSL_CERT_(?:FILE|DIR))$/iu;

/** The token goes into a variable of git's process alone, and so into no file or command line. */
function openRemote({ url, header, remedy }: CiJob, job: Environment, signal: AbortSignal): Fetch {
  const authority = job["CI_SERVER_TLS_CA_FILE"];
  const network = Object.entries(job).flatMap(([name, value]) =>
    value && networkVariable.test(name) ? [[name, value] as const] : [],
  );
  const env = {
    ...(authority && { GIT_SSL_CAINFO: authority }),
    ...Object.fromEntries(network),
    GIT_ALLOW_PROTOCOL: "https:http",
    GIT_TERMINAL_PROMPT: "0",
    // A server that sends nothing for five minutes is given up.
    GIT_HTTP_LOW_SPEED_LIMIT: "1",
    GIT_HTTP_LOW_SPEED_TIME: "300",
    GIT_CONFIG_COUNT: "1",
    GIT_CONFIG_KEY_0: `http.${url}.extraHeader`,
    GIT_CONFIG_VALUE_0: header ?? "",
  };
  return async (dir, option, refspecs) => {
    const args = ["fetch", "--quiet", "--no-tags", option, "--end-of-options", url, ...refspecs];
    try {
      await gitInCopy(dir, args, { env, signal });
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof OutsideError)) throw error;
      if (/not our ref|unadvertised object|couldn't find remote ref/u.test(error.message)) {
        throw new Refusal(
          `${url} does not have a commit or branch that this check needs, as after a force push. ` +
            `Name another base, such as HEAD^. (${error.message})`,
        );
      }
      throw new Refusal(
        `The checkout lacks the base, and it could not be fetched from ${url}. ${remedy} ` +
          `(${error.message})`,
      );
    }
  };
}
