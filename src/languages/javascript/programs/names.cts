// Loads a package's entry points, and prints the names that users can reach through each.
import type { Scope } from "./scope.cts";

const { failures, scope }: Scope = require("./scope.cjs");

interface Name {
  keys: string[];
  definedAs?: string;
}

const plan: [module: string, file: string][] = JSON.parse(
  require("node:fs").readFileSync(".quorum-names.json", "utf8"),
);
Object(process.stdout)._handle?.setBlocking?.(true);
const write = process.stdout.write.bind(process.stdout);
const exit = process.exit.bind(process);

const namesMax = 20_000;
const loadMsMax = 20_000;
/** A larger object is a table of data, whose keys are no names. */
const constantsMax = 50;
/** The last is left by `util.inherits`, and goes when a class is written in today's syntax. */
const builtIn = new Set("length name prototype constructor arguments caller super_".split(" "));
const roots: unknown[] = [null, Object.prototype, Function.prototype];

/** With the inherited ones. Getters are not run. */
function membersOf(owner: object): Map<string, unknown> {
  const members = new Map<string, unknown>();
  for (let at = owner; !roots.includes(at); at = Object.getPrototypeOf(at)) {
    for (const [key, { value, get }] of Object.entries(Object.getOwnPropertyDescriptors(at))) {
      if (members.has(key) || builtIn.has(key) || key.startsWith("_")) continue;
      members.set(key, get ?? value);
    }
  }
  return members;
}

function* namesOf(value: unknown, keys: string[]): Generator<Name> {
  yield { keys, ...(typeof value === "function" && { definedAs: String(Object(value).name) }) };
  if (keys.length > 2 || Object(value) !== value || Array.isArray(value)) return;
  const members = membersOf(Object(value));
  for (const [key, member] of members) {
    if (member === value) continue;
    const isConstant = /^[A-Z]/u.test(key) && members.size <= constantsMax;
    if (typeof member === "function" || isConstant) yield* namesOf(member, [...keys, key]);
  }
  const prototype = typeof value === "function" && value.prototype;
  for (const key of prototype ? membersOf(prototype).keys() : []) {
    yield { keys: [...keys, "prototype", key] };
  }
}

function listExports(exports: Record<string, unknown>): Name[] {
  const names: Name[] = [{ keys: [] }];
  const own = Object.keys(exports).filter((key) => !key.startsWith("_") && key !== "default");
  // The default export of CommonJS is the object of its named exports, unless it is more than that.
  const isPlain = Object.getPrototypeOf(exports) === Object.prototype && !exports["__esModule"];
  for (const key of isPlain ? own : [...own, "default"]) {
    try {
      if (exports[key] === undefined) continue;
      for (const name of namesOf(exports[key], [key])) {
        const isRepeated = key === "default" && own.includes(name.keys[1] ?? "");
        if (names.length < namesMax && !isRepeated) names.push(name);
      }
    } catch {
      // An export that throws when it is read is of no use to callers either.
    }
  }
  return names;
}

async function main(): Promise<void> {
  for (const [module, file] of plan) {
    const late = new Promise((done) => setTimeout(done, loadMsMax));
    const found = await Promise.race([scope.$load$(file), late]);
    if (found === undefined || failures.has(found)) continue;
    write(`\n@@quorum-names ${JSON.stringify({ module, names: listExports(found) })}\n`);
  }
}

// An entry point may be a program too, which must not end the list.
process.exit = () => {
  throw new Error("The module ends the process.");
};
process.on("uncaughtException", () => {});
void main().then(
  () => exit(0),
  (error) => {
    process.removeAllListeners("uncaughtException");
    throw error;
  },
);
