// The settings file as `doctor --write` leaves it: with the commands and the recipe that worked.
import { Document, isMap, isScalar, parseDocument, visit, YAMLMap } from "yaml";
import type { FoundCommand, TestScript } from "../../languages/tooling.ts";
import { no, ok, type Result } from "../kernel.ts";
import { restoreEndings } from "../patch/apply.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { decode, decodeText, encode } from "../text/encoding.ts";
import { parseLayer } from "./parse.ts";

type Command = FoundCommand & {
  readonly build: FoundCommand | null;
  readonly script?: TestScript;
  readonly isBuildOnly?: true;
  readonly isSlow?: true;
};

interface WorkingSetup {
  readonly test: Command;
  readonly recipe?: Recipe | undefined;
  /** False leaves the commands to detection. */
  readonly pinsCommands: boolean;
  /** A setup agent wrote a command, so detection would not find it again. */
  readonly needsCommands?: boolean;
}

interface WrittenSettings {
  readonly text: string;
  /** The keys that were added, such as `test` and `recipe.env`. */
  readonly added: readonly string[];
}

const head = "# Quorum's settings for this repository.\nversion: 1\n";

const pinnedCharsMax = 200;

/**
 * A long command that Quorum generates stays detected, so that it stays current. So does a part of
 * a test script, because the rest of the script is only checked beside a detected command. A build
 * that stands in for tests would, as `test`, count as tests.
 */
export function staysDetected(test: Command, detected: readonly Command[]): boolean {
  const { command, build, script, isBuildOnly } = test;
  // A written command would not get the additional time.
  if (isBuildOnly || test.isSlow) return true;
  const isLong = [command, build?.command ?? ""].some(({ length }) => length > pinnedCharsMax);
  return (
    (isLong || script !== undefined) &&
    detected.some((one) => one.command === command && one.build?.command === build?.command)
  );
}

/** A path may contain a line break, which would end the YAML comment that quotes it. */
const inOneLine = (text: string): string => text.replace(/[\s\p{C}]+/gu, " ").slice(0, 200);

/** Like `settingsWith`, for a file that keeps its encoding, byte order mark and line endings. */
export function settingsFileWith(existing: Uint8Array | null, setup: WorkingSetup) {
  const plain = existing && decodeText(existing);
  const written = settingsWith(plain, setup);
  if (!written.ok) return written;
  const { text, added } = written.value;
  const old = decode(existing ?? new Uint8Array());
  const [had, has] = [plain ?? "", text].map((one) => one.replace(/\p{ASCII}/gu, ""));
  if (old.encoding === "windows-1252" && had !== has) {
    return no(["the new settings have non-ASCII characters, so save the file as UTF-8 first"]);
  }
  return ok({ bytes: encode(restoreEndings(old.text, text), old.encoding), added });
}

/**
 * Adds what the file does not set, and changes nothing that it does set.
 * @param existing null if there is no file.
 */
export function settingsWith(
  existing: string | null,
  { test, recipe, pinsCommands, needsCommands }: WorkingSetup,
): Result<WrittenSettings, readonly string[]> {
  const before = parseLayer(existing ?? head);
  if (!before.ok) return before;
  const document: Document = parseDocument(existing ?? head);
  const { source = "", lacks: _lacks, ...fields } = recipe ?? {};
  const commands = Object.entries({ ...(test.build && { setup: test.build }), test });
  const own = (key: string): unknown => document.get(key) ?? undefined;
  // A build and its tests belong together, so neither is written beside another one.
  const fits = commands.every(([key, { command }]) => (own(key) ?? command) === command);
  // A written recipe replaces the agent's stored result, and so its commands.
  if (needsCommands && !(pinsCommands && fits)) {
    const cause = fits ? "cannot be written" : "differ from its `setup` or `test`";
    return no([`the setup agent's commands ${cause}, and its recipe does not work without them`]);
  }
  const added: string[] = [];
  for (const [key, found] of pinsCommands && fits ? commands : []) {
    if (own(key) !== undefined) continue;
    setKey(document, key, found.command, found.source);
    added.push(key);
  }
  for (const [key, value] of Object.entries(fields)) {
    if (document.hasIn(["recipe", key])) continue;
    if (!document.has("recipe")) setKey(document, "recipe", new YAMLMap(), source);
    document.setIn(["recipe", key], document.createNode(value, { aliasDuplicateObjects: false }));
    added.push(`recipe.${key}`);
  }
  if (existing === null && !pinsCommands) {
    const lines = commands.map(([key, one]) => ` ${key}: ${inOneLine(one.shown ?? one.command)}`);
    document.comment = [
      ` Detected from ${inOneLine(test.source)}. Set to override.`,
      ...lines,
    ].join("\n");
  }
  const text = existing === null ? print(document) : printAsTyped(document, existing);
  const after = parseLayer(text);
  return after.ok ? ok({ text, added }) : no(after.error);
}

const print = (document: Document): string =>
  document.toString({ lineWidth: 0, flowCollectionPadding: false });

/**
 * The YAML library would lay out every line anew, so only the new keys are printed, and put into
 * the text as it was typed. That fails where they belong between braces, or have an empty value.
 */
function printAsTyped(document: Document, existing: string): string {
  const typed = /[^\n]$/u.test(existing) ? `${existing}\n` : existing;
  const recipe = document.get("recipe");
  const [start = 0, end = 0] = (isMap(recipe) && recipe.range) || [];
  const indent = " ".repeat(Math.max(0, start - typed.lastIndexOf("\n", start) - 1));
  const at = end === 0 ? 0 : typed.indexOf("\n", end - 1) + 1;
  const inRecipe = end === 0 ? "" : printNewKeys(recipe).replace(/^(?=.)/gmu, indent);
  const text = typed.slice(0, at) + inRecipe + typed.slice(at) + printNewKeys(document.contents);
  const read = parseDocument(text);
  if (read.errors.length === 0 && JSON.stringify(read) === JSON.stringify(document)) return text;
  visit(document, {
    // A password such as 007 would be printed as 7.
    Scalar(_, node) {
      if (typeof node.value === "number" && /^0\d/u.test(node.source ?? ""))
        node.value = node.source;
    },
  });
  return print(document);
}

function printNewKeys(map: unknown): string {
  const added = new YAMLMap();
  added.items = isMap(map) ? map.items.filter(({ key }) => !(isScalar(key) && key.range)) : [];
  return added.items.length === 0 ? "" : print(new Document(added));
}

function setKey(document: Document, name: string, value: unknown, source: string): void {
  const key = document.createNode(name);
  if (isScalar(key)) {
    key.commentBefore = ` From ${inOneLine(source)}`;
    key.spaceBefore = true;
  }
  document.set(key, value);
}
