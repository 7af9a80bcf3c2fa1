// Messages of model servers, made fit to be recorded: short, one line, without keys.
import { redact } from "../../engine/secrets.ts";

const messageCharsMax = 300;

/** @param key the one in use. Here even a short or partly masked key is removed. */
export function redacted(message: string, key: string): string {
  const line = redact(message)
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim();
  const own = key.length >= 8 ? line.replaceAll(key, "[redacted]") : line;
  return own
    .replace(/\bBearer\s+\S+/gi, "Bearer [redacted]")
    .replace(/\bsk-(?:[\w-]{0,8}\[redacted\]|[\w*.-]{4,})/g, "[redacted]")
    .slice(0, messageCharsMax);
}
