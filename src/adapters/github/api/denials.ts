// The causes of a 403 that apply to a whole repository, whatever was asked for.
import { OutsideError } from "../../../engine/ports.ts";

/** The app has no access to a repository until a person restores it. */
export class Denied extends OutsideError {
  constructor(message: string) {
    super(message, { outcome: "none", lasting: true });
  }
}

export const archived = "The repository is archived: unarchive it, then comment `/quorum retry`.";

/** GitHub tells them apart only by its message, and single sign-on also by a header. */
const denials: readonly (readonly [sign: RegExp, remedy: string])[] = [
  [
    /IP allow ?list/i,
    "The organization's IP allow list blocks Quorum's server or runner: ask an owner to add the " +
      "server's address to the list, then comment `/quorum retry`.",
  ],
  [
    /SAML|single sign-on|^sso: required/im,
    "The organization requires SAML single sign-on: ask an owner to sign in through SSO and " +
      "install the app again, then comment `/quorum retry`.",
  ],
  [
    /suspended/i,
    "The installation is suspended: unsuspend it in its settings, then comment `/quorum retry`.",
  ],
  [/archived/i, archived],
];

/** @returns the cause and its remedy, or null when the response shows none of these causes. */
export function denialOf(response: {
  readonly status: number | null;
  readonly message: string;
  readonly headers: Readonly<Record<string, string>>;
}): string | null {
  if (response.status !== 403) return null;
  const text = `${response.message}\nsso: ${response.headers["x-github-sso"]}`;
  return denials.find(([sign]) => sign.test(text))?.[1] ?? null;
}

/** @param needed as GitHub's header writes it: "contents=write". Empty when it is not known. */
export const lacking = (needed: string): string =>
  `The app lacks a permission here${needed && ` (it needs ${needed})`}: accept the app's ` +
  "permissions in the installation's settings, then comment `/quorum retry`.";

/** Like `lacking`, for a workflow's token. Of several sets that would do, the first is named. */
export function workflowLacks(needed: string): string {
  const scopes = (needed.split(";")[0] ?? "").replaceAll("_", "-").replaceAll("=", ": ").trim();
  return (
    `The workflow's token lacks a permission: add ${scopes ? `\`${scopes}\`` : "it"} to ` +
    "`permissions:` in Quorum's workflow file, then comment `/quorum retry`."
  );
}
