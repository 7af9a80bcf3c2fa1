// The App's log: one line per event and action, without secrets at any level.
import { hostname } from "node:os";
import { pino } from "pino";
import { traceIdOf, version } from "../adapters/monitoring/observer.ts";
import { visible } from "../core/report/markdown.ts";
import type { Log } from "../engine/log.ts";
import { redact, redactedJson } from "../engine/secrets.ts";

/** By default JSON, with the level as a number and the message in `msg`. */
export interface LogStyle {
  readonly isPretty?: true;
  /** Elastic Common Schema, which fixes the level's form and the message's field. */
  readonly isEcs?: true;
  readonly namesLevel?: true;
  readonly messageKey?: string;
}

/**
 * @param level the lowest level written: trace, debug, info, warn, error, fatal or silent.
 * @param file null for standard output.
 * @param role of this process, which the Elastic Common Schema has a field for.
 */
export function openLog(
  level: string,
  file: string | null,
  style: LogStyle = {},
  role = "all",
): Log {
  const out = pino.destination({ dest: file ?? 1, sync: true });
  const formatters = style.namesLevel ? { level: (label: string) => ({ level: label }) } : {};
  const logger = pino({ level, formatters, messageKey: style.messageKey ?? "msg" }, out);
  const at =
    (name: keyof Log): Log["info"] =>
    (fields, message) => {
      if (!logger.isLevelEnabled(name)) return;
      const redacted: Record<string, unknown> = JSON.parse(redactedJson(fields));
      if (style.isPretty) out.write(prettyLine(name, redacted, redact(message)));
      else if (style.isEcs) out.write(ecsLine(name, redacted, redact(message), role));
      else logger[name](redacted, redact(message));
    };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

function prettyLine(level: string, fields: object, message: string): string {
  const parts = [
    new Date().toISOString(),
    level.toUpperCase().padEnd(5),
    message,
    ...pairsOf(fields),
  ];
  return `${visible(parts.join(" "))}\n`;
}

/** A nested value gets a dotted name, so that no line holds a JSON object. */
const pairsOf = (fields: object, prefix = ""): readonly string[] =>
  Object.entries(fields).flatMap(([key, value]: [string, unknown]) =>
    typeof value === "object" && value !== null
      ? pairsOf(value, `${prefix}${key}.`)
      : `${prefix}${key}=${JSON.stringify(value)}`,
  );

// Log lines in the Elastic Common Schema (ECS).

const host = hostname();

/**
 * Quorum's own fields go below `quorum`, because ECS defines `event`, `host` and `url` as objects.
 * @param fields and `message` are redacted already.
 */
function ecsLine(
  level: string,
  fields: Record<string, unknown>,
  message: string,
  role: string,
): string {
  const { logger = "quorum", stack, ...own } = fields;
  const { run, because } = own;
  const line = {
    "@timestamp": new Date().toISOString(),
    "log.level": level,
    message,
    "ecs.version": "8.10.0",
    "log.logger": logger,
    "service.name": "quorum",
    "service.version": version,
    "service.node.roles": [role],
    "host.hostname": host,
    "process.pid": process.pid,
    "trace.id": typeof run === "string" ? traceIdOf(run) : undefined,
    "error.message": level === "warn" || level === "error" ? because : undefined,
    "error.stack_trace": stack,
    quorum: own,
  };
  return `${JSON.stringify(line)}\n`;
}
