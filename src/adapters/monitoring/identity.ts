// How logs, metrics and traces name this service and a run, so that they can be joined.
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { packageFile } from "../../core/package-files.ts";

export const version: string = JSON.parse(
  readFileSync(packageFile("package.json"), "utf8"),
).version;

/** 32 hex digits. Derived from the run, so that every process arrives at the same. */
export const traceIdOf = (run: string): string => hash("sha256", `trace ${run}`).slice(0, 32);
