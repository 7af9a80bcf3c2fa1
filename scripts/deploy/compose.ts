// Reads the services of deploy/compose.yml that run Quorum and its database.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { root } from "./programs.ts";

const strings = z.array(z.string()).default([]);
const service = z.object({
  image: z.string(),
  command: strings,
  environment: z.record(z.string(), z.string()),
  secrets: strings,
  read_only: z.boolean().default(false),
  cap_drop: strings,
  security_opt: strings,
  tmpfs: strings,
  volumes: strings,
  ports: strings,
  healthcheck: z.object({ test: strings }).optional(),
});

export type Service = z.output<typeof service>;

export const services = z
  .object({ services: z.object({ web: service, worker: service, postgres: service }) })
  .parse(parse(readFileSync(join(root, "deploy/compose.yml"), "utf8"), { merge: true })).services;
