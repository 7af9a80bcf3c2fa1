// Where a checkout is on GitHub, read from its git remote.
import { git, gitFields } from "../checkout/git.ts";

export interface Remote {
  /** Scheme and host of the website, such as `https://github.com`. */
  readonly site: string;
  /** `owner/name`. */
  readonly repository: string;
}

export const githubSite = "https://github.com";

/** The remote `origin`, or else the only one. Null where there is none that could be on GitHub. */
export function remoteOf(folder: string): Remote | null {
  const names = gitFields(folder, "remote");
  const url = git(folder, "remote", "get-url", "--", names.length === 1 ? names.join() : "origin");
  return url.ok ? parseRemote(url.value.trim()) : null;
}

/** Takes https, ssh and `user@host:path`. Credentials in the address are dropped. */
export function parseRemote(text: string): Remote | null {
  const url = URL.parse(text.includes("://") ? text : text.replace(/^([^/:]+):\/?/, "ssh://$1/"));
  const repository = /^\/([\w-]+\/[\w.-]+?)(?:\.git)?\/?$/.exec(url?.pathname ?? "")?.[1];
  if (!url?.hostname || repository === undefined) return null;
  if (/\b(?:gitlab|bitbucket|codeberg)\b/i.test(url.hostname)) return null;
  // People with several accounts name the host `github.com-work` in their SSH settings.
  if (/^(?:ssh\.|www\.)?github(?:\.com)?(?:-[\w-]+)?$/i.test(url.hostname)) {
    return { site: githubSite, repository };
  }
  if (url.protocol.startsWith("http")) return { site: url.origin, repository };
  return url.hostname.includes(".") ? { site: `https://${url.hostname}`, repository } : null;
}
