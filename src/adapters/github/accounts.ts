// Whom the app serves. Anybody can install a public app and would spend its model budget, so that
// is only its owner, unless the operator says otherwise.
import { z } from "zod";

/** Logins of users and organizations in lowercase, or everybody. */
export type Accounts = readonly string[] | "*";

export const isAmong = (accounts: Accounts, login: string): boolean =>
  accounts === "*" || accounts.includes(login.toLowerCase());

/** A user or organization has a login, an enterprise a slug. */
const accountShape = z
  .object({ login: z.string().optional(), slug: z.string().optional() })
  .nullish();

const nameOf = (account: z.output<typeof accountShape>): string =>
  account?.login ?? account?.slug ?? "";

export const accountName = accountShape.transform(nameOf);

/**
 * The app's owner, and the accounts that it serves by default. An enterprise has no repositories,
 * and GitHub lets only its organizations install its apps.
 * Source: GitHub docs, "Making a GitHub App public or private".
 */
export const ownerShape = accountShape.transform((owner): { name: string; accounts: Accounts } => ({
  name: nameOf(owner),
  accounts: owner?.login ? [owner.login.toLowerCase()] : owner?.slug ? "*" : [],
}));

export const unservedText = (login: string): string =>
  `The account ${login} may not use this app: ask its operator to add the account to ` +
  "QUORUM_ACCOUNTS";
