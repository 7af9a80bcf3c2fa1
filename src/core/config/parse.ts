// Reads the text of a settings file, and explains each mistake in it.
import { CST, Lexer, parseDocument, Parser } from "yaml";
import type { z } from "zod";
import { no, ok, type Result } from "../kernel.ts";
import { nearest } from "../text/nearest.ts";
import { schema, type Config } from "./config.ts";
import { keysAt } from "./json-schema.ts";
import { inFileOrder, messageOf, yamlMessage, type Keys } from "./mistakes.ts";
import { tooLenient } from "./red-flags.ts";
import { convertScalars } from "./scalars.ts";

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
  return layer.ok ? aloneConfig(layer.value) : layer;
}

/** The settings of a file whose `extends` cannot be read. The key stays, to tell people so. */
export function aloneConfig(layer: Layer): Result<Config, readonly string[]> {
  const config = configOf([layer]);
  return config.ok && layer.extends ? ok({ ...config.value, extends: layer.extends }) : config;
}

export function parseLayer(text: string): Result<Layer, readonly string[]> {
  if (text.length > configBytesMax) {
    return no([`the file is larger than ${configBytesMax} characters`]);
  }
  if (tooDeep(text)) return no([`the file is nested deeper than ${depthMax} levels`]);
  const document = parseDocument(text, { version: "1.2", uniqueKeys: true });
  const unread = [...document.errors, ...document.warnings];
  if (unread.length > 0) return no(unread.map(yamlMessage));
  let value: unknown;
  try {
    value = document.toJS({ maxAliasCount: 0 });
  } catch {
    return no(["YAML anchors and aliases are not allowed"]);
  }
  convertScalars(document, schema.safeParse(value ?? {}).error?.issues ?? []);
  const given: Mapping = document.toJS() ?? {};
  const read = schema.safeParse(given);
  if (!read.success) {
    const mistakes = inFileOrder(read.error.issues.flatMap(explain), document);
    return no(mistakes.map((one) => one.words));
  }
  const { extends: _name, _extends, ...values } = given;
  return ok({ extends: read.data.extends ?? read.data["_extends"] ?? null, values });
}

/** @param layers each overrides the next: mappings key by key, lists and other values whole. */
export function configOf(layers: readonly Layer[]): Result<Config, readonly string[]> {
  const read = schema.safeParse(layers.map(({ values }) => values).reduce(merged));
  if (!read.success) return no(read.error.issues.flatMap(explain).map((one) => one.words));
  if (read.data.vote.lead < read.data.vote.unanimous) {
    return no([`vote.lead (${read.data.vote.lead}) must not be smaller than vote.unanimous`]);
  }
  const { votesMax, samplesMax, lead } = read.data.vote;
  if (votesMax < lead || samplesMax < votesMax) {
    return no([
      "vote.votesMax must be at least vote.lead, and vote.samplesMax at least vote.votesMax",
    ]);
  }
  const lenient = tooLenient(read.data.redFlags);
  return lenient.length > 0 ? no(lenient) : ok(read.data);
}

const isMapping = (value: unknown): value is Mapping =>
  typeof value === "object" && value !== null && !Array.isArray(value);

function merged(above: Mapping, below: Mapping): Mapping {
  const entries = Object.entries(above).map(([key, value]) => {
    const other = below[key];
    return [key, isMapping(value) && isMapping(other) ? merged(value, other) : value] as const;
  });
  return { ...below, ...Object.fromEntries(entries) };
}

/** Asks the parser token by token: building the document recurses, and quotes can hide brackets. */
function tooDeep(text: string): boolean {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.filter(CST.isCollection).length > depthMax) return true;
  }
  return false;
}

function explain(issue: z.core.$ZodIssue): { readonly at: Keys; readonly words: string }[] {
  const at = issue.path.filter((key) => typeof key !== "symbol");
  const where = at.join(".");
  if (issue.code === "unrecognized_keys") {
    const known = keysAt(at);
    return issue.keys.map((key) => {
      const near = nearest(key, known);
      const full = where ? `${where}.${key}` : key;
      const hint = near ? `did you mean "${near}"?` : `known: ${known.join(", ")}`;
      return { at: [...at, key], words: `unknown key "${full}"; ${hint}` };
    });
  }
  return [{ at, words: `${where || "the file"}: ${messageOf(issue)}` }];
}
