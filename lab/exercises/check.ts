// What an answer does: its code as a run would apply it, and assertions run on it in the sandbox.
import { z } from "zod";
import { Refusal } from "../../src/cli/verb.ts";
import { assert } from "../../src/core/kernel.ts";
import { applyEdits } from "../../src/core/patch/apply.ts";
import type { Edit } from "../../src/core/patch/edit.ts";
import { parsedAt, type Syntax } from "../../src/core/patch/syntax-port.ts";
import { voteKey } from "../../src/core/patch/vote-key.ts";
import { readReply } from "../../src/core/prompts/tools.ts";
import { resolvePath, withChanges, type Tree } from "../../src/core/tree.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import { declarationEdits, declarationsIn } from "../../src/features/short-prompts/model.ts";
import { codeIn } from "../../src/features/short-prompts/prompts.ts";
import { outputTokensMax, sampleOf, type Kept } from "./draw.ts";
import { filesOf, type Exercise } from "./exercise.ts";

export interface Tools {
  readonly sandbox: Sandbox;
  readonly syntax: Syntax;
}

const outcome = z.object({ got: z.string(), holds: z.boolean() });
type Outcome = z.output<typeof outcome>;

/** An answer that can be applied. */
export interface Checked {
  readonly key: string;
  readonly isRight: boolean;
  /** Of the example, and then of the model's own assertions. */
  readonly seen: readonly Outcome[];
}

function pathOf(name: string) {
  const path = resolvePath(new Map(), name);
  assert(path !== null, "the files of an exercise have valid paths");
  return path;
}

const treeOf = (files: Readonly<Record<string, string>>): Tree =>
  new Map(
    Object.entries(files).map(([name, content]) => [pathOf(name), { mode: "100644", content }]),
  );

/** Null for a reply that was cut off, does not parse, or lacks the function. */
export function editsOf(exercise: Exercise, kept: Kept, syntax: Syntax): readonly Edit[] | null {
  const reply = readReply(sampleOf(kept), outputTokensMax);
  const path = pathOf(exercise.path);
  const tree = treeOf(filesOf(exercise));
  const parsed = parsedAt(tree, path, syntax);
  if (reply.kind !== "answer" || parsed === null) return null;
  const read = declarationEdits(
    codeIn(reply.body),
    { tree, path, parsed },
    declarationsIn(parsed),
    syntax,
  );
  return read.ok ? read.value : null;
}

/** The distinct one-line assertions in a model's tests. */
export const assertionsIn = (tests: readonly Kept[]): readonly string[] => [
  ...new Set(
    tests
      .flatMap(({ text }) => text.split("\n").map((line) => line.trim()))
      .filter((line) => /^assert\.\w*[eE]qual\(/u.test(line) && /\);|\)$/u.test(line)),
  ),
];

const assertion = ([call, expected]: readonly [string, string]): string =>
  `assert.deepEqual(${call}, ${expected});`;

/** Throws Refusal if the sandbox gives no verdict. @param own assertions that the model wrote. */
export async function check(
  exercise: Exercise,
  edits: readonly Edit[],
  own: readonly string[],
  tools: Tools,
): Promise<Checked> {
  const before = treeOf(filesOf(exercise));
  const changes = applyEdits(before, edits);
  assert(changes.ok, "edits that were made for a file apply to it");
  const after = withChanges(before, changes.value);
  const example = assertion([exercise.example.call, exercise.example.expected]);
  const run = (lines: readonly string[]) => outcomesOf(exercise, after, lines, tools.sandbox);
  const hidden = await run([example, ...exercise.hidden.map(assertion)]);
  const others = own.filter((line) => line !== example);
  return {
    key: voteKey(before, changes.value, tools.syntax),
    isRight: hidden.every(({ holds }) => holds),
    seen: others.length > 0 ? await run([example, ...others]) : hidden.slice(0, 1),
  };
}

const probe = ({ name, path }: Exercise, lines: readonly string[]): string => `
import { writeSync } from "node:fs";
import { inspect, isDeepStrictEqual } from "node:util";
import { runInThisContext } from "node:vm";
import { ${name} } from "./${path}";
globalThis.${name} = ${name};
globalThis.assert = new Proxy({}, { get: () => (...pair) => pair });
for (const line of ${JSON.stringify(lines)}) {
  let outcome = { got: "throws", holds: false };
  try {
    const [got, expected] = runInThisContext(line, { timeout: 3000 });
    outcome = { got: inspect(got, { depth: 9 }), holds: isDeepStrictEqual(got, expected) };
  } catch {}
  writeSync(3, JSON.stringify(outcome) + "\\n");
}`;

async function outcomesOf(exercise: Exercise, tree: Tree, lines: readonly string[], on: Sandbox) {
  const ran = await on.run({
    tree: new Map([...tree, ...treeOf({ "probe.js": probe(exercise, lines) })]),
    command: "node --max-old-space-size=256 probe.js 3>&1 >/dev/null 2>&1",
    limitMs: 120_000,
  });
  if (ran.kind === "unavailable") throw new Refusal(ran.because);
  const printed = ran.output.split("\n").filter((line) => line.startsWith("{"));
  return lines.map((_, i): Outcome => {
    const line = printed[i];
    return line === undefined ? { got: "crashes", holds: false } : outcome.parse(JSON.parse(line));
  });
}
