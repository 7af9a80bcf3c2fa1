// A program: prints what Quorum shows of every recorded journal, with the rules of the election
// changed as its argument says. That is a JSON list of a file, a text in it, and its replacement.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";

const changes: readonly (readonly [string, string, string])[] = JSON.parse(process.argv[2] ?? "[]");

registerHooks({
  load(url, context, next) {
    const change = changes.find(([file]) => url.endsWith(file));
    if (!change) return next(url, context);
    const [file, text, replacement] = change;
    const source = readFileSync(new URL(url), "utf8");
    assert(source.includes(text), `${file} no longer has the rule ${text}`);
    return { ...next(url, context), source: source.replace(text, replacement) };
  },
});

const { readings } = await import("./readings.ts");
console.log(JSON.stringify(await readings()));
