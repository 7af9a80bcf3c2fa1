// Log lines in the Elastic Common Schema (ECS).
import { hostname } from "node:os";
import { traceIdOf, version } from "./observer.ts";

const host = hostname();

/**
 * Quorum's own fields go below `quorum`, because ECS defines `event`, `host` and `url` as objects.
 * @param fields and `message` are redacted already.
 */
export function ecsLine(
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
