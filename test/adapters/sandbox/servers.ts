// The machine's own servers in place of conda-forge's, so that no test downloads one.
import { existsSync, globSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  combineProvisions,
  type Conda,
  type CondaRequest,
} from "../../../src/adapters/sandbox/provision.ts";
import { no, ok } from "../../../src/core/kernel.ts";

/** `.ci/run` makes a conda-forge environment for each of the other servers in this folder. */
const servers = process.env["TEST_SERVERS"] ?? "/nowhere";
const prefixes: Readonly<Record<string, string | undefined>> = {
  postgresql: globSync("/usr/lib/postgresql/*/bin/initdb").map((path) => dirname(dirname(path)))[0],
  ...Object.fromEntries(
    ["mysql-server", "redis-server", "mongodb"]
      .filter((name) => existsSync(join(servers, name)))
      .map((name) => [name, join(servers, name)]),
  ),
};
export const lacks = (name: string): boolean => prefixes[name] === undefined;
export const needs = (name: string): string =>
  lacks(name) ? ` (skipped: ${name} is not here)` : "";

export const requests: CondaRequest[] = [];
export const conda: Conda = {
  async provide(request) {
    requests.push(request);
    const prefix = request.packages?.includes("postgis")
      ? undefined
      : prefixes[request.main?.name ?? ""];
    if (prefix === undefined) return no({ because: "conda-forge lacks it.", lasting: true });
    const provision = combineProvisions({ mounts: [{ from: prefix, at: prefix }] });
    return ok({ provision, prefix, version: "1.2", versions: new Map() });
  },
};
