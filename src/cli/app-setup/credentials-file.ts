// The file in the data folder that holds what the setup page obtained, by the names of variables.
import { randomUUID } from "node:crypto";
import { existsSync, realpathSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { z } from "zod";
import { readLimited } from "../../adapters/read-limited.ts";
import { no, ok, type Result } from "../../core/kernel.ts";

const text = z.string().optional();
const shape = z.object({
  app: z.object({
    APP_ID: z.string(),
    PRIVATE_KEY: z.string(),
    WEBHOOK_SECRET: z.string(),
    GITHUB_API_URL: z.string(),
    WEBHOOK_PATH: text,
    WEBHOOK_PROXY_URL: text,
    GITHUB_CLIENT_ID: text,
    GITHUB_CLIENT_SECRET: text,
    QUORUM_DASHBOARD_URL: text,
  }),
  model: z.object({ OPENAI_API_KEY: text, OPENAI_BASE_URL: text, QUORUM_MODEL: text }).optional(),
});

export type SavedCredentials = z.output<typeof shape>;

export const savedPath = (data: string): string => resolve(data, "credentials.json");

/** @returns null when there is no file. The error never quotes the file's content. */
export function readSaved(data: string): Result<SavedCredentials | null, string> {
  const path = savedPath(data);
  try {
    return ok(shape.parse(JSON.parse(readLimited(path).toString())));
  } catch (error) {
    const code: unknown = error instanceof Error ? Reflect.get(error, "code") : undefined;
    if (code === "ENOENT" || code === "ENOTDIR") return ok(null);
    return no(
      typeof code === "string"
        ? `${path} cannot be read (${code}): start Quorum as the user who owns it`
        : `${path} is damaged: restore it, or delete it to create a new app`,
    );
  }
}

/** The file appears whole or not at all, and only its owner can ever read it. Throws. */
export function writeSaved(data: string, saved: SavedCredentials): void {
  const draft = `${savedPath(data)}.${randomUUID()}`;
  const json = `${JSON.stringify(saved, null, 2)}\n`;
  // The data folder is inside the working folder by default, which may be a checkout.
  const ignore = resolve(data, ".gitignore");
  if (!existsSync(ignore)) writeFileSync(ignore, "credentials.json*\n");
  try {
    writeFileSync(draft, json, { mode: 0o600, flag: "wx", flush: true });
    renameSync(draft, savedPath(data));
  } finally {
    rmSync(draft, { force: true });
  }
}

/** Every sandbox job sees `/usr`, with the rights of the service's user. The path must exist. */
export const isSeenBySandbox = (path: string): boolean =>
  process.platform === "linux" && `${realpathSync(path)}/`.startsWith("/usr/");
