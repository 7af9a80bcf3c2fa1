// Signs a webhook as GitHub does.
import { createHmac } from "node:crypto";

/** The header's value for a body. */
export const signWebhook = (body: Uint8Array | string, secret: string): string =>
  `sha256=${createHmac("sha256", secret).update(body).digest("hex")}`;
