// Reads the text of a settings file, and explains each mistake in it.
import {
  CST,
  isNode,
  isScalar,
  Lexer,
  parseDocument,
  Parser,
  type Document,
  type YAMLError,
} from "yaml";
import { z } from "zod";
import { no, ok, type Result } from "../kernel.ts";
import { nearestWord } from "../text/nearest.ts";
import { seeUpgradeStep } from "../text/upgrade-step.ts";
import { configSchema, leniencyMistakes, retiredKeys, type Config } from "./settings.ts";

/** A larger file is refused unread. */
export const configBytesMax = 65_536;
const depthMax = 20;

/** The values that one file sets. Each is valid by itself; they may still contradict each other. */
export interface Layer {
  readonly extends: string | null;
  readonly values: Mapping;
}

type Mapping = Readonly<Record<string, unknown>>;

/**
 * Reads the YAML text. Fails with one sentence per mistake, each naming the key and, for an unknown
 * key, the nearest known one; never returns a partial configuration.
 */
export function parseConfig(text: string): Result<Config, readonly string[]> {
  const layer = parseLayer(text);
  return layer.ok ? configOfSingleLayer(layer.value) : layer;
}

/** The settings of a file whose `extends` cannot be read. The key stays, to tell people so. */
export function configOfSingleLayer(layer: Layer): Result<Config, readonly string[]> {
  const config = configOf([layer]);
  return config.ok && layer.extends ? ok({ ...config.value, extends: layer.extends }) : config;
}

export function parseLayer(text: string): Result<Layer, readonly string[]> {
  if (text.length > configBytesMax) {
    return no([`the file is larger than ${configBytesMax} characters`]);
  }
  if (isTooDeep(text)) return no([`the file is nested deeper than ${depthMax} levels`]);
  const document = parseDocument(text, { version: "1.2", uniqueKeys: true });
  const unread = [...document.errors, ...document.warnings];
  if (unread.length > 0) return no(unread.map(yamlMessage));
  let value: unknown;
  try {
    value = document.toJS({ maxAliasCount: 0 });
  } catch {
    return no(["YAML anchors and aliases are not allowed"]);
  }
  convertScalars(document, configSchema.safeParse(value ?? {}).error?.issues ?? []);
  const given: Mapping = document.toJS() ?? {};
  const read = configSchema.safeParse(given);
  if (!read.success) {
    const mistakes = inFileOrder(read.error.issues.flatMap(explainIssue), document);
    return no(mistakes.map((one) => one.words));
  }
  const { extends: _name, _extends, ...values } = given;
  return ok({ extends: read.data.extends ?? read.data["_extends"] ?? null, values });
}

/** @param layers each overrides the next: mappings key by key, lists and other values whole. */
export function configOf(layers: readonly Layer[]): Result<Config, readonly string[]> {
  const read = configSchema.safeParse(layers.map(({ values }) => values).reduce(mergeMappings));
  if (!read.success) return no(read.error.issues.flatMap(explainIssue).map((one) => one.words));
  if (read.data.vote.lead < read.data.vote.unanimous) {
    return no([`vote.lead (${read.data.vote.lead}) must not be smaller than vote.unanimous`]);
  }
  const { votesMax, samplesMax, lead } = read.data.vote;
  if (votesMax < lead || samplesMax < votesMax) {
    return no([
      "vote.votesMax must be at least vote.lead, and vote.samplesMax at least vote.votesMax",
    ]);
  }
  const lenient = leniencyMistakes(read.data.redFlags);
  return lenient.length > 0 ? no(lenient) : ok(read.data);
}

const isMapping = (value: unknown): value is Mapping =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function mergeMappings(above: Mapping, below: Mapping): Mapping {
  const entries = Object.entries(above).map(([key, value]) => {
    const other = below[key];
    return [
      key,
      isMapping(value) && isMapping(other) ? mergeMappings(value, other) : value,
    ] as const;
  });
  return { ...below, ...Object.fromEntries(entries) };
}

/** Asks the parser token by token: building the document recurses, and quotes can hide brackets. */
function isTooDeep(text: string): boolean {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.filter(CST.isCollection).length > depthMax) return true;
  }
  return false;
}

function explainIssue(issue: z.core.$ZodIssue): { readonly at: Keys; readonly words: string }[] {
  const at = issue.path.filter((key) => typeof key !== "symbol");
  const where = at.join(".");
  if (issue.code === "unrecognized_keys") {
    const known = keysAt(at);
    return issue.keys.map((key) => {
      const near = nearestWord(key, known);
      const full = where ? `${where}.${key}` : key;
      if (retiredKeys.includes(full))
        return { at: [...at, key], words: `delete "${full}"; ${seeUpgradeStep(full)}` };
      const hint = near ? `did you mean "${near}"?` : `known: ${known.join(", ")}`;
      return { at: [...at, key], words: `unknown key "${full}"; ${hint}` };
    });
  }
  return [{ at, words: `${where || "the file"}: ${messageOf(issue)}` }];
}

// Validation messages for YAML files, in file order.

/** Keys and indexes from the top of the file to a value. */
type Keys = readonly (string | number)[];

/** Where the deepest part of the path that exists begins in the text; 0 when there is none. */
export function offsetOf(at: Keys, document: Document): number {
  for (let depth = at.length; depth >= 0; depth -= 1) {
    const node: unknown = document.getIn(at.slice(0, depth), true);
    if (isNode(node) && node.range) return node.range[0];
  }
  return 0;
}

/** The mistakes as they follow one another in the file; those at one place keep their order. */
export const inFileOrder = <T extends { readonly at: Keys }>(
  mistakes: readonly T[],
  document: Document,
): readonly T[] => mistakes.toSorted((a, b) => offsetOf(a.at, document) - offsetOf(b.at, document));

/** The YAML reader's own sentence with its line, without the excerpt that it announces. */
export const yamlMessage = (error: YAMLError): string =>
  (error.message.split("\n")[0] ?? "").replace(/:$/, "");

/** What a value must be. Custom messages of the schema are passed through. */
export function messageOf(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case "invalid_type":
      if (issue.message.endsWith("received undefined")) return "is missing";
      return `must be ${kinds[issue.expected] ?? issue.expected}`;
    case "invalid_value":
      return `must be ${issue.values.map((one) => JSON.stringify(one)).join(" or ")}`;
    case "too_small":
      if (issue.origin === "string" || issue.origin === "array") return "must not be empty";
      return `must be at least ${issue.minimum}`;
    case "too_big":
      if (issue.origin === "string") return `must have at most ${issue.maximum} characters`;
      if (issue.origin === "array") return `must have at most ${issue.maximum} entries`;
      return `must be at most ${issue.maximum}`;
    default:
      return issue.message.startsWith("Invalid") ? "is not valid here" : issue.message;
  }
}

const kinds: Readonly<Record<string, string>> = {
  int: "a whole number",
  number: "a number",
  string: "a string",
  boolean: "true or false",
  array: "a list",
  object: "a mapping",
  record: "a mapping",
};

// Numbers and booleans that were typed as text, and the reverse. They are converted only where a
// setting expects it.

/** Replaces each value that an issue is about, if it has only one possible meaning. */
function convertScalars(document: Document, issues: readonly z.core.$ZodIssue[]): void {
  for (const issue of issues) {
    const text = document.getIn(issue.path);
    const value = typeof text === "string" ? scalarOf(text.trim()) : null;
    const expected =
      issue.code === "invalid_type"
        ? issue.expected === typeof value
        : issue.code === "invalid_value" && issue.values.includes(value);
    if (value !== null && expected) document.setIn(issue.path, value);
    if (issue.code === "invalid_type" && issue.expected === "string")
      keepAsTyped(document, issue.path);
  }
}

/** In a recipe, `3.10` is a version and not the number 3.1, and `true` is a variable's text. */
function keepAsTyped(document: Document, path: readonly PropertyKey[]): void {
  const node = document.getIn(path, true);
  const isRecipe = path.includes("recipe") || path[0] === "application";
  if (isRecipe && isScalar(node) && node.value !== null) node.value = node.source;
}

function scalarOf(text: string): number | boolean | null {
  if (/^(?:true|yes|on)$/i.test(text)) return true;
  if (/^(?:false|no|off)$/i.test(text)) return false;
  // "1.000" is one or a thousand, depending on who typed it.
  if (/^[1-9]\d{0,2}\.\d{3}$/.test(text)) return null;
  const isNumber = /^[+-]?\d+(?:_\d{3})*(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(text);
  return isNumber ? Number(text.replaceAll("_", "")) : null;
}

// The settings as a JSON Schema, which also says which keys exist where.

export type JsonSchema = z.core.JSONSchema.JSONSchema;

/** What a settings file may contain. */
export const jsonSchema = (): JsonSchema =>
  z.toJSONSchema(configSchema, { io: "input", target: "draft-7" });

/** The keys of the mapping at this path; none where it is no fixed mapping. */
export function keysAt(path: readonly (string | number)[]): string[] {
  const found = path.reduce(
    (nodes, key) => nodes.flatMap((one) => schemasBelow(one, key)),
    alternativesOf(jsonSchema()),
  );
  return found.flatMap((one) => Object.keys(one.properties ?? {}));
}

function schemasBelow(node: JsonSchema, key: string | number): JsonSchema[] {
  const inner =
    typeof key === "number" ? node.items : (node.properties?.[key] ?? node.additionalProperties);
  return typeof inner === "object" && !Array.isArray(inner) ? alternativesOf(inner) : [];
}

const alternativesOf = (node: JsonSchema): JsonSchema[] =>
  node.anyOf?.flatMap(alternativesOf) ?? [node];
