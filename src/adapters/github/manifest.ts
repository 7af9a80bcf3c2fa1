// The app's permissions and events as app.yml states them: one source for GitHub and the forge.
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { z } from "zod";
import { packageFile } from "../../core/package-files.ts";

const file = packageFile("app.yml");

const shape = z.object({
  description: z.string(),
  default_permissions: z.record(z.string(), z.enum(["read", "write"])),
  default_events: z.array(z.string()),
});

const manifest = shape.parse(parse(readFileSync(file, "utf8")));

export const { description } = manifest;
export const permissions = manifest.default_permissions;
export const events = manifest.default_events;
