// Prints the regular expressions of src as JSON: literals, and those that pure code builds on load.
import { join } from "node:path";
import { layerOf } from "../tidy/layers.ts";
import { lineAt, sources, top } from "../tidy/source.ts";

const found = new Map<string, { source: string; flags: string; at: string }>();
const note = ({ source, flags }: RegExp, at: string): void => {
  found.set(`/${source}/${flags}`, { source, flags, at });
};

const files = sources("src");
for (const { file, lines, nodes } of files) {
  for (const { value, start } of nodes) {
    if (value instanceof RegExp) note(value, `${file}:${lineAt(lines.join("\n"), start)}`);
  }
}

globalThis.RegExp = new Proxy(RegExp, {
  construct(Real, [source, flags]: [string, string]) {
    const made = new Real(source, flags);
    const caller = new Error().stack?.split("\n")[2] ?? "";
    const [at] = /src\/(?:core|languages|features)\/[^:]+:\d+/.exec(caller) ?? [];
    if (at && !caller.includes("node_modules")) note(made, at);
    return made;
  },
});
for (const { file } of files) if (layerOf(file).kind === "pure") await import(join(top, file));

console.log(JSON.stringify([...found.values()]));
