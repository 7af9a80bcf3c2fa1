// The App's log: one line of JSON per event and action, without secrets at any level.
import { pino } from "pino";
import type { Log } from "./engine/log.ts";
import { redact, redactedJson } from "./engine/secrets.ts";

/**
 * @param level the lowest level written: trace, debug, info, warn, error, fatal or silent.
 * @param file null for standard output.
 */
export function openLog(level: string, file: string | null): Log {
  const logger = pino({ level }, pino.destination({ dest: file ?? 1, sync: true }));
  const at =
    (name: keyof Log): Log["info"] =>
    (fields, message) => {
      if (!logger.isLevelEnabled(name)) return;
      const redacted: unknown = JSON.parse(redactedJson(fields));
      logger[name](redacted, redact(message));
    };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}
