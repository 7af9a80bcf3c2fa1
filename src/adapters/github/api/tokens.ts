// Installation tokens, each for one repository and one phase's permissions, kept under 50 minutes.
import { createAppAuth } from "@octokit/auth-app";
import type { Octokit } from "@octokit/rest";
import { z } from "zod";
import { sharedRepository } from "../../../core/config/account-presets.ts";
import type { RepositoryRef } from "../../../core/run/names.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import {
  appLacksText,
  Denied,
  malformedResponseError,
  readFailure,
  shortMessage,
  timeoutMs,
  toOutsideError,
  type RequestFailure,
} from "./errors.ts";

/** read: look · refs: objects and branches · talk: comments, pull requests, checks · merge. */
export type TokenPhase =
  "read" | "refs" | "talk" | "merge" | "actions" | "shared" | "rerun" | "workflows" | "issues";

/** The least that each phase needs. `list` names the repositories of an installation. */
export const phasePermissions = {
  read: {
    metadata: "read",
    contents: "read",
    issues: "read",
    pull_requests: "read",
    checks: "read",
    statuses: "read",
  },
  refs: { metadata: "read", contents: "write" },
  talk: {
    metadata: "read",
    // GitHub reads both refs of a pull request before it opens one.
    contents: "read",
    issues: "write",
    pull_requests: "write",
    checks: "write",
  },
  // Also for ending a draft, which GitHub refuses without `contents: write`.
  merge: { metadata: "read", contents: "write", pull_requests: "write" },
  // Separate from `read`: GitHub refuses a whole token for one permission that was not accepted.
  actions: { metadata: "read", actions: "read" },
  // For the account's `.github` repository instead of the run's.
  shared: { metadata: "read", contents: "read" },
  // Not in the manifest: an operator adds it to have failed jobs run again.
  rerun: { metadata: "read", actions: "write" },
  // Not in the manifest either. It repeats a push or a merge that was refused for a workflow.
  workflows: { metadata: "read", contents: "write", pull_requests: "write", workflows: "write" },
  // For the welcome, which must also work where it has to report a missing permission.
  issues: { metadata: "read", issues: "write" },
  list: { metadata: "read" },
} as const;

export const repositoryShape = z.object({
  id: z.number(),
  name: z.string(),
  owner: z.object({ login: z.string() }),
  default_branch: z.string(),
  archived: z.boolean().optional(),
});
export type RepositoryDescription = z.output<typeof repositoryShape>;

const tokenShape = z.object({
  token: z.string(),
  repositories: z.array(repositoryShape).catch([]),
});

export type Tokens = ReturnType<typeof makeTokens>;

/** A token was asked for with more than the installation accepted. */
class NotGranted extends Denied {}

const doing = "asking for an installation token";

/** Why GitHub gives no token, in words about the installation rather than about the request. */
function tokenError(
  failure: RequestFailure,
  phase: TokenPhase | "list",
  now: number,
): OutsideError {
  const said = shortMessage(failure.message);
  const what = `While ${doing}, GitHub answered ${failure.status} (${said}).`;
  if (failure.status === 422 && (phase === "shared" || /permission/i.test(failure.message))) {
    const needed = Object.entries(phasePermissions[phase]).map((one) => one.join("="));
    return new NotGranted(`${what} ${appLacksText(needed.join(", "))}`);
  }
  const remedy = remedies[failure.status ?? 0];
  return remedy ? new Denied(`${what} ${remedy}`) : toOutsideError(failure, doing, false, now);
}

const remedies: Readonly<Record<number, string>> = {
  401:
    "It rejected the app's key: check APP_ID, the private key and this machine's clock, " +
    "then comment `/quorum retry`.",
  404: "The app is not installed there any more: install it again, then comment `/quorum retry`.",
  422:
    "The app was removed from this repository, or the repository was transferred or deleted: " +
    "install the app on it, then comment `/quorum retry`.",
};

async function isGranted(token: Promise<string>): Promise<boolean> {
  try {
    await token;
    return true;
  } catch (error) {
    if (error instanceof NotGranted) return false;
    throw error;
  }
}

function throwUnreadable(): never {
  throw malformedResponseError(doing, false);
}

function scopeOf(repository: number | null, phase: TokenPhase | "list") {
  if (phase === "shared") return { repositories: [sharedRepository] };
  return repository === null ? {} : { repository_ids: [repository] };
}

const keepMs = 49 * 60_000;
/** Signing costs more than a request, and a JSON web token is valid for over nine minutes. */
const signatureKeepMs = 10_000;

export function makeTokens(
  app: { readonly appId: number; readonly privateKey: string },
  octokit: Octokit,
  clock: Clock,
) {
  const auth = createAppAuth({ ...app, request: octokit.request });
  const kept = new Map<string, { readonly token: Promise<string>; readonly until: number }>();

  let signed = { token: "", at: -Infinity };

  const sign = async (): Promise<string> => {
    const at = Date.now();
    if (Math.abs(at - signed.at) < signatureKeepMs) return signed.token;
    try {
      return (signed = { token: (await auth({ type: "app" })).token, at }).token;
    } catch (error) {
      throw toOutsideError(readFailure(error), "signing as the app", false, clock.now());
    }
  };

  const mint = async (
    installation: number,
    repository: number | null,
    phase: TokenPhase | "list",
  ) => {
    const answer = await octokit
      .request("POST /app/installations/{installation_id}/access_tokens", {
        installation_id: installation,
        ...scopeOf(repository, phase),
        permissions: phasePermissions[phase],
        headers: { authorization: `bearer ${await sign()}` },
        request: { signal: AbortSignal.timeout(timeoutMs) },
      })
      .catch((error: unknown) => {
        throw tokenError(readFailure(error), phase, clock.now());
      });
    return tokenShape.safeParse(answer.data).data ?? throwUnreadable();
  };

  const keep = (installation: number, repository: number | null, phase: TokenPhase | "list") => {
    const key = `${installation}/${repository ?? "*"}/${phase}`;
    const found = kept.get(key);
    if (found && found.until > clock.now()) return found.token;
    const token = mint(installation, repository, phase).then((made) => made.token);
    // Oldest first, so the expired ones are at the front.
    for (const [old, { until }] of kept) {
      if (until > clock.now()) break;
      kept.delete(old);
    }
    kept.set(key, { token, until: clock.now() + keepMs });
    // Only optional permissions stay refused; for the others, a retry must ask again.
    token.catch((error: unknown) => {
      const isOptional = ["actions", "rerun", "workflows"].includes(phase);
      if (!isOptional || !(error instanceof NotGranted)) kept.delete(key);
    });
    return token;
  };

  /** A token for exactly this repository. Throws OutsideError when GitHub gives none. */
  const token = ({ installation, id }: RepositoryRef, phase: TokenPhase) =>
    keep(installation, id, phase);

  return {
    token,
    /** Whether the installation accepted a phase's permissions. Throws like token() otherwise. */
    grants: (repository: RepositoryRef, phase: TokenPhase) => isGranted(token(repository, phase)),
    /** A token that can list an installation's repositories and nothing else. */
    listing: (installation: number) => keep(installation, null, "list"),
    /** The repository with this id as GitHub shows it now. Throws like token(). */
    describe: async ({ installation, id }: RepositoryRef) =>
      (await mint(installation, id, "list")).repositories[0] ?? throwUnreadable(),
    /** The app's own short-lived JWT, for /app routes. */
    app: sign,
    /** Forgets every token of an installation. */
    drop(installation: number) {
      for (const key of kept.keys()) if (key.startsWith(`${installation}/`)) kept.delete(key);
    },
  };
}
