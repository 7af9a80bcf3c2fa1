// The settings file as `doctor --write` leaves it: with the commands and the recipe that worked.
import { isScalar, parseDocument, YAMLMap, type Document } from "yaml";
import type { FoundCommand, TestScript } from "../../languages/tooling.ts";
import { no, ok, type Result } from "../kernel.ts";
import type { Recipe } from "../recipe/recipe.ts";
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
  const text = document.toString({ lineWidth: 0, flowCollectionPadding: false });
  const after = parseLayer(text);
  return after.ok ? ok({ text, added }) : no(after.error);
}

function setKey(document: Document, name: string, value: unknown, source: string): void {
  const key = document.createNode(name);
  if (isScalar(key)) {
    key.commentBefore = ` From ${inOneLine(source)}`;
    key.spaceBefore = true;
  }
  document.set(key, value);
}
