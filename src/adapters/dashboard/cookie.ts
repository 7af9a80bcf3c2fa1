// Encrypted cookies with an expiry. Every process that has the secret can read them.
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import type { z } from "zod";
import type { Instant } from "../../core/kernel.ts";

interface CookieTerms<T> {
  readonly name: string;
  readonly secret: string;
  readonly shape: z.ZodType<T>;
  readonly path: string;
  readonly isSecure: boolean;
  readonly lifeMs: number;
  readonly now: () => Instant;
}

interface Cookie<T> {
  /** @returns the value of a Set-Cookie header. */
  set(value: T): string;
  readonly cleared: string;
  /** @param header the Cookie header. @returns null if it is missing, changed or expired. */
  read(header: string): T | null;
}

const [ivBytes, tagBytes] = [12, 16];

export function makeCookie<T>(terms: CookieTerms<T>): Cookie<T> {
  const { secret, shape, path, isSecure, lifeMs, now } = terms;
  // With this prefix, browsers let no other subdomain set the cookie.
  const name = isSecure ? `__Host-${terms.name}` : terms.name;
  const key = Buffer.from(hkdfSync("sha256", secret, "", `quorum cookie ${name}`, 32));
  const line = (value: string, ms: number): string =>
    `${name}=${value}; Path=${path}; Max-Age=${Math.floor(ms / 1000)}; HttpOnly; SameSite=Lax` +
    (isSecure ? "; Secure" : "");

  const decrypted = (text: string): T | null => {
    const bytes = Buffer.from(text, "base64url");
    try {
      const iv = bytes.subarray(0, ivBytes);
      const cipher = createDecipheriv("aes-256-gcm", key, iv, { authTagLength: tagBytes });
      cipher.setAuthTag(bytes.subarray(-tagBytes));
      const clear = [cipher.update(bytes.subarray(ivBytes, -tagBytes)), cipher.final()];
      const [until, value]: unknown[] = JSON.parse(Buffer.concat(clear).toString());
      return Number(until) > now() ? shape.parse(value) : null;
    } catch {
      return null;
    }
  };

  return {
    cleared: line("", 0),
    set(value) {
      const iv = randomBytes(ivBytes);
      const cipher = createCipheriv("aes-256-gcm", key, iv);
      const hidden = [cipher.update(JSON.stringify([now() + lifeMs, value])), cipher.final()];
      const bytes = Buffer.concat([iv, ...hidden, cipher.getAuthTag()]);
      return line(bytes.toString("base64url"), lifeMs);
    },
    read(header) {
      const pair = header.split("; ").find((one) => one.startsWith(`${name}=`));
      return pair === undefined ? null : decrypted(pair.slice(name.length + 1));
    },
  };
}
