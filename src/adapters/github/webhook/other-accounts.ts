// Keeps out the webhooks of accounts that the app does not serve, and tells them why.
import { z } from "zod";
import { causeOf, type Log } from "../../../engine/log.ts";
import { accountName, unservedText } from "../accounts.ts";
import type { BotIdentity } from "../repository/comments.ts";
import { addressesQuorum } from "../trigger/message.ts";
import { postReply } from "../trigger/reply.ts";
import type { TriggerContext } from "../trigger/start.ts";
import { readWebhook } from "./parse.ts";
import { parsePayload, type WebhookEvent } from "./payload.ts";

interface Parts {
  readonly context: TriggerContext;
  readonly log: Log;
  serves(login: string): Promise<boolean>;
  identity(): Promise<BotIdentity>;
  /** Only a write is left of the delivery, which may wait long for the write limit. */
  replying(delivery: string): void;
}

const originShape = z.object({
  repository: z.object({ owner: accountName }).nullish(),
  installation: z.object({ account: accountName }).nullish(),
});

/** Rejects with OutsideError while GitHub does not say who owns the app. */
export const onlyServedAccounts =
  (parts: Parts, handle: (event: WebhookEvent) => Promise<void>) =>
  async (event: WebhookEvent): Promise<void> => {
    const { repository, installation } = originShape.safeParse(event.payload).data ?? {};
    const account = repository?.owner ?? installation?.account;
    if (!account || (await parts.serves(account))) return await handle(event);
    const fields = { delivery: event.delivery, event: event.name, account };
    parts.log.warn(fields, "webhook ignored: the account is not in QUORUM_ACCOUNTS");
    await tellWhy(parts, event, account).catch((error: unknown) => {
      parts.log.warn({ ...fields, because: causeOf(error) }, "the account was not told");
    });
  };

/** Not `quorum:`, which would mark the request as answered. */
const marker = "<!-- quorum-app:account -->";

/** A label or a command gets one comment on its issue, within the limit for strangers. */
async function tellWhy(parts: Parts, event: WebhookEvent, account: string): Promise<void> {
  const { context } = parts;
  const [payload, own] = [parsePayload(event.payload), await parts.identity()];
  const asked = readWebhook(event.name, payload, own, context.labels);
  if (asked.kind !== "trigger" && !(asked.kind === "comment" && addressesQuorum(asked))) return;
  parts.replying(event.delivery);
  await postReply(context, asked, marker, `${unservedText(account)}, then try again.`, "notice");
}
