// Anybody can install a public app and spend its model budget, unless the operator lists accounts.
import { z } from "zod";
import type { Log } from "../../engine/log.ts";

/** Logins of users and organizations in lowercase; undefined allows every account. */
export type Accounts = readonly string[] | undefined;

export const isAllowed = (accounts: Accounts, login: string): boolean =>
  accounts === undefined || accounts.includes(login.toLowerCase());

/** A user or organization has a login, an enterprise a slug. */
export const accountName = z
  .object({ login: z.string().optional(), slug: z.string().optional() })
  .nullish()
  .transform((account) => account?.login ?? account?.slug ?? "");

const origin = z.object({
  repository: z.object({ owner: accountName }).nullish(),
  installation: z.object({ account: accountName }).nullish(),
});

interface Event {
  readonly delivery: string;
  readonly name: string;
  readonly payload: unknown;
}

/** Passes on the webhooks of allowed accounts, and logs the others. */
export const onlyAllowed =
  (accounts: Accounts, log: Log, handle: (event: Event) => Promise<void>) =>
  async (event: Event): Promise<void> => {
    if (accounts === undefined) return await handle(event);
    const { repository, installation } = origin.safeParse(event.payload).data ?? {};
    const account = repository?.owner ?? installation?.account;
    if (account === undefined || isAllowed(accounts, account)) return await handle(event);
    const fields = { delivery: event.delivery, event: event.name, account };
    log.warn(fields, "webhook ignored: the account is not in QUORUM_ACCOUNTS");
  };
