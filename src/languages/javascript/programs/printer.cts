// Prints a value as its caller sees it, in the same words on every run.
const { inspect, types }: typeof import("node:util") = require("node:util");

// Jest gives each test its own built-in classes, which `instanceof` would not recognize.
const isIterator = (value: object): value is { take(count: number): Iterable<unknown> } =>
  "next" in value && String(Object(value).take) === "function take() { [native code] }";

const topOf = (one: object, above = Object.getPrototypeOf(one)): object =>
  above ? topOf(above) : one;

const errorText = (error: { name: string; message: unknown }) =>
  (error.name === "Error" ? error.constructor.name : error.name) +
  ": " +
  String(error.message).replace(/\nRequire stack:.*/s, "");

function literal(value: unknown, above: readonly object[] = []): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return "[Function]";
  if (typeof value !== "object" || value === null) return inspect(value);
  if (above.includes(value)) return "[Circular]";
  if (above.length > 40) return "...";
  if (value instanceof Error || types.isNativeError(value)) return errorText(value);
  if (types.isRegExp(value)) return String(value);
  const inner = (one: unknown) => literal(one, [...above, value]);
  const proto = Object.getPrototypeOf(value);
  const name = (proto?.constructor?.name ?? "").replace(/^(?:Object|Array)$/, "");
  const field = (key: string) => {
    const start = (/^[\w$]+$/.test(key) ? key : JSON.stringify(key)) + ": ";
    try {
      return start + inner(Reflect.get(value, key));
    } catch {
      return start + "[throws]";
    }
  };
  if (Array.isArray(value)) {
    const named = Object.keys(value).filter((key) => !/^\d+$/.test(key));
    const items = Array.from(value, (one, i) => (i in value ? inner(one) : "<empty>"));
    return "[" + [...items, ...named.map(field)].join(", ") + "]";
  }
  if (types.isArrayBuffer(value)) return inner(new Uint8Array(value));
  const kinds = [Map, Set, URLSearchParams],
    checks = [types.isMap, types.isSet, types.isTypedArray];
  if (kinds.some((kind) => value instanceof kind) || checks.some((is) => is(value)))
    return name + "(" + inner([...(value as Iterable<unknown>)]) + ")";
  if (isIterator(value)) return "Iterator(" + inner([...value.take(1000)]) + ")";
  let keys = Object.keys(value);
  if (name) {
    if ("toJSON" in value && typeof value.toJSON === "function")
      return name + "(" + inner(value.toJSON()) + ")";
    // Private fields differ between equally good implementations; getters are what callers see.
    for (let p = proto; p && above.length < 3; p = Object.getPrototypeOf(p)) {
      const members = Object.entries(Object.getOwnPropertyDescriptors(p));
      keys.push(...members.filter(([, one]) => one.get).map(([key]) => key));
    }
    const visible = [...new Set(keys)].filter((key) => !key.startsWith("_"));
    if (!visible.length && value.toString !== topOf(proto).toString) {
      return name + "(" + inner(String(Object(value))) + ")";
    }
    keys = (visible.length ? visible : Object.keys(value)).sort();
  }
  return (name && name + " ") + (keys.length ? "{ " + keys.map(field).join(", ") + " }" : "{}");
}

const api = { errorText, literal };
export type Printer = typeof api;
module.exports = api;
