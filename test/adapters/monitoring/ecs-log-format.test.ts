// The log in the Elastic Common Schema.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { traceIdOf, version } from "../../../src/adapters/monitoring/observer.ts";
import { openLog } from "../../../src/service/log.ts";

it("writes ECS fields, and keeps Quorum's own from colliding with them", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-ecs-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const log = openLog("info", join(folder, "log"), { isEcs: true, messageKey: "text" }, "worker");
  log.debug({}, "left out");
  log.info({ event: "issues", url: "http://a", message: "inner" }, "webhook");
  log.error({ run: "7/1-abcd", because: "no", stack: "Error: no\n at f" }, "a bug");
  const lines = readFileSync(join(folder, "log"), "utf8").trimEnd().split("\n");
  const common = {
    "@timestamp": expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/),
    "ecs.version": "8.10.0",
    "log.logger": "quorum",
    "service.name": "quorum",
    "service.version": version,
    "service.node.roles": ["worker"],
    "host.hostname": hostname(),
    "process.pid": process.pid,
  };
  expect(lines.map((line): unknown => JSON.parse(line))).toEqual([
    {
      ...common,
      "log.level": "info",
      message: "webhook",
      quorum: { event: "issues", url: "http://a", message: "inner" },
    },
    {
      ...common,
      "log.level": "error",
      message: "a bug",
      "trace.id": traceIdOf("7/1-abcd"),
      "error.message": "no",
      "error.stack_trace": "Error: no\n at f",
      quorum: { run: "7/1-abcd", because: "no" },
    },
  ]);
});
