// The settings as a JSON Schema, which also says which keys exist where.
import { z } from "zod";
import { retiredKeys, schema } from "./config.ts";

export type JsonSchema = z.core.JSONSchema.JSONSchema;

/** What a settings file may contain, retired keys included. */
export const jsonSchema = (): JsonSchema =>
  z.toJSONSchema(schema, { io: "input", target: "draft-7" });

/** The keys of the mapping at this path that have an effect; none where it is no fixed mapping. */
export function keysAt(path: readonly (string | number)[], root = jsonSchema()): string[] {
  const found = path.reduce((nodes, key) => nodes.flatMap((one) => below(one, key)), forms(root));
  const keys = found.flatMap((one) => Object.keys(one.properties ?? {}));
  return keys.filter((key) => !retiredKeys.includes([...path, key].join(".")));
}

function below(node: JsonSchema, key: string | number): JsonSchema[] {
  const inner =
    typeof key === "number" ? node.items : (node.properties?.[key] ?? node.additionalProperties);
  return typeof inner === "object" && !Array.isArray(inner) ? forms(inner) : [];
}

const forms = (node: JsonSchema): JsonSchema[] => node.anyOf?.flatMap(forms) ?? [node];
