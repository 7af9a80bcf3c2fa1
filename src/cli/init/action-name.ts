// What a workflow's `uses:` calls Quorum. No address is guessed: it would get the user's secrets.
import { existsSync, readFileSync } from "node:fs";
import { z } from "zod";
import { packageFile } from "../../core/package-files.ts";
import { git } from "../checkout/checkout.ts";
import { Misuse } from "../verb.ts";
import { githubSite, remoteOf } from "./remote.ts";

const manifest = JSON.parse(readFileSync(packageFile("package.json"), "utf8"));
export const releaseTag = `v${z.object({ version: z.string() }).parse(manifest).version}`;

/** Stands in until Quorum has a public repository. No account on GitHub can have this name. */
export const unpublished = `<owner>/quorum@${releaseTag}`;

export interface ActionName {
  readonly uses: string;
  /** False where nothing shows that `uses` names a release. */
  readonly isReleased: boolean;
}

/**
 * @param given the value of --action. Throws Misuse when it names no action.
 * @param own Quorum's own folder; its remote counts if it is a clone from GitHub.
 */
export function nameAction(given: string | null, own: string): ActionName {
  if (given !== null) {
    if (!/^[\w-]+\/[\w.-]+(?:@\w[\w./-]*)?$/.test(given)) {
      throw new Misuse(
        `--action takes OWNER/REPOSITORY@TAG, such as octo-org/quorum@${releaseTag}.`,
      );
    }
    return { uses: given.includes("@") ? given : `${given}@${releaseTag}`, isReleased: true };
  }
  // An installed copy may lie inside somebody else's repository.
  const remote = existsSync(`${own}/.git`) ? remoteOf(own) : null;
  if (remote?.site !== githubSite) return { uses: unpublished, isReleased: false };
  const isReleased = git(own, "rev-parse", "--verify", `refs/tags/${releaseTag}`).ok;
  return { uses: `${remote.repository}@${releaseTag}`, isReleased };
}
