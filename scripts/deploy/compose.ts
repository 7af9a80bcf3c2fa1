// Reads the services of deploy/compose.yml that run Quorum.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { root } from "./programs.ts";

const strings = z.array(z.string());
const service = z.object({
  command: strings,
  environment: z.record(z.string(), z.string()),
  secrets: strings,
  security_opt: strings,
  ports: strings.default([]),
});

export const services = z
  .object({ services: z.object({ web: service, worker: service }) })
  .parse(parse(readFileSync(join(root, "deploy/compose.yml"), "utf8"), { merge: true })).services;
