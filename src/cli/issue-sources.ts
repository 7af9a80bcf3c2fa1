// Where a local run reads what its issue refers to: beside the file, in the checkout, on GitHub.
import {
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { machineClock } from "../adapters/clock.ts";
import { makePersonalSources } from "../adapters/github/attachments-and-links.ts";
import { gitUrl } from "../adapters/github/repository/git-protocol.ts";
import { isLocal } from "../adapters/http.ts";
import { no, ok } from "../core/kernel.ts";
import type { Bytes, LocalSources, Sources } from "../engine/ports.ts";
import { registerSecrets } from "../engine/secrets.ts";
import { isHash } from "../features/linked-material/engine.ts";
import { materialLimits } from "../features/linked-material/model/material.ts";
import type { Environment } from "../service/settings.ts";
import type { Checkout } from "./checkout/checkout.ts";
import { git } from "./checkout/git.ts";
import { githubSite, remoteOf } from "./init/remote.ts";

interface Places {
  readonly issueFile: string;
  readonly checkout: Pick<Checkout, "path">;
  /** The run's folder. */
  readonly folder: string;
}

export function localSources({ issueFile, checkout, folder }: Places, env: Environment): Sources {
  const remote = remoteOf(checkout.path);
  const configured = env["GITHUB_API_URL"]?.trim().replace(/\/+$/u, "");
  const expected = configured ? gitUrl(configured) : githubSite;
  const origin = remote?.site ?? expected;
  const usual = origin === githubSite ? "https://api.github.com" : `${origin}/api/v3`;
  const apiUrl = configured && origin === expected ? configured : usual;
  // A token is for github.com or for the server that the person named, not for any remote.
  const mayHaveToken = origin === expected && (apiUrl.startsWith("https:") || isLocal(apiUrl));
  const tokens = ["GH_TOKEN", "GITHUB_TOKEN"].flatMap((name) => env[name]?.trim() || []);
  // A log beside the issue can hold a token that this run does not use.
  registerSecrets(tokens);
  const token = (mayHaveToken && tokens[0]) || "";
  const copies = join(folder, "images");
  const local: LocalSources = {
    beside: (path) => readBeside(issueFile, path),
    committed(revision, path) {
      for (const name of refNamesOf(revision)) {
        const blob = git(checkout.path, "cat-file", "blob", `${name}:${path}`);
        if (blob.ok)
          return blob.bytes.length > materialLimits.fileBytes ? tooLarge : ok(blob.bytes);
      }
      return null;
    },
    keep(sha256, bytes) {
      mkdirSync(copies, { recursive: true });
      writeFileSync(join(copies, sha256), bytes, { flush: true });
    },
    kept: (sha256) =>
      existsSync(join(copies, sha256)) ? readFileSync(join(copies, sha256)) : null,
  };
  const site = { origin, repository: remote?.repository ?? null };
  return { ...makePersonalSources(site, apiUrl, token, machineClock), local };
}

/** An address names a branch as it is on GitHub, and never uncommitted work such as `stash`. */
function refNamesOf(revision: string): readonly string[] {
  if (revision === "HEAD") return [revision];
  const refs = ["remotes/origin", "tags", "heads"].map((kind) => `refs/${kind}/${revision}`);
  return isHash(revision) ? [...refs, revision] : refs;
}

const tooLarge = no({ because: `it has more than ${materialLimits.fileBytes / 1e6} MB` });

const secretWords =
  "(?:secret|credential|password|token|(?:api|private)[_-]?key|service[_-]?account)s?";

/** Hidden files and folders, keys, and files that are named after what they guard. */
const secretPaths = [
  /(?:^|\/)\./u,
  /\.(?:env|pem|key|p8|p12|pfx|ppk|jks|keystore|kdbx|gpg|asc|ovpn|tfvars|tfstate)(?:\.[^/]*)?$/iu,
  /(?:^|\/)(?:id_(?:rsa|dsa|ecdsa|ed25519)[^/]*|_netrc|kubeconfig|htpasswd|shadow)$/iu,
  // A screenshot or log with such a word in its name is about the topic, as `password-form.png`.
  new RegExp(`(?:^|[/._-])${secretWords}(?![a-z])(?:/|[^/]*$(?<!png|jpe?g|gif|webp|\\.log))`, "iu"),
];

function readBeside(issueFile: string, path: string): Bytes | null {
  const outside = no({ because: "it is outside the issue's folder" });
  try {
    const issue = realpathSync(issueFile);
    const folder = dirname(issue);
    const written = relative(folder, resolve(folder, path));
    if (/^\.\.(?:\/|$)/u.test(written)) return outside;
    const real = realpathSync(join(folder, written));
    const inside = relative(folder, real);
    if (/^\.\.(?:\/|$)/u.test(inside)) return outside;
    if (real === issue) return null;
    if (secretPaths.some((pattern) => pattern.test(written) || pattern.test(inside))) {
      return no({ because: "it is hidden, or its name suggests that it holds secrets" });
    }
    const stats = statSync(real);
    if (!stats.isFile()) return no({ because: "it is not a file" });
    return stats.size > materialLimits.fileBytes ? tooLarge : ok(readFileSync(real));
  } catch (error) {
    const isDenied = error instanceof Error && "code" in error && error.code === "EACCES";
    return isDenied ? no({ because: "this user may not read it" }) : null;
  }
}
