// Writes docs/quorum.schema.json: the settings' schema, described by the table in docs/settings.md.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { jsonSchema, type JsonSchema } from "../src/core/config/parse.ts";
import { leniencyMistakes } from "../src/core/config/settings.ts";
import { severities } from "../src/core/red-flags/flag.ts";

const docs = join(import.meta.dirname, "../docs");
export const schemaPath = join(docs, "quorum.schema.json");

/** The last cell of each row whose first is a key, without links. */
function meanings(): ReadonlyMap<string, string> {
  const page = readFileSync(join(docs, "settings.md"), "utf8");
  const rows = page.matchAll(/^\| `([\w.]+)` \| [^|]+ \| (.+) \|$/gm);
  const unlinked = (text: string): string => text.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, "$1");
  return new Map([...rows].map(([, key = "", meaning = ""]) => [key, unlinked(meaning)]));
}

function described(node: JsonSchema, at: string, words: ReadonlyMap<string, string>): JsonSchema {
  const [, flag] = /^redFlags\.(.+)/u.exec(at) ?? [];
  const allowed = (["off", ...severities] as const).filter(
    (to) => flag && leniencyMistakes({ [flag]: to }).length === 0,
  );
  const entries = Object.entries(node.properties ?? {}).map(([key, inner]) => {
    const path = at === "" ? key : `${at}.${key}`;
    return [key, typeof inner === "object" ? described(inner, path, words) : inner] as const;
  });
  const description = words.get(at);
  return {
    ...(description && { description }),
    ...node,
    ...(flag && { enum: allowed }),
    ...(entries.length > 0 && { properties: Object.fromEntries(entries) }),
  };
}

export function schemaText(): string {
  const schema = { title: "Quorum's settings", ...described(jsonSchema(), "", meanings()) };
  return `${JSON.stringify(schema, null, 1)}\n`;
}

if (import.meta.main) writeFileSync(schemaPath, schemaText());
