// The compiler cannot see into a file of prompts, so this holds each against the code beside it.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { sources, top, type Node } from "./source.ts";

const files = globSync("src/**/*.yaml", { cwd: top }).toSorted();
const shown = (key: unknown, names: readonly unknown[]): string =>
  `${String(key)}(${[...new Set(names.map(String))].toSorted().join(", ")})`;
const nameOf = (node: unknown): unknown => (node as Node | undefined)?.["name"];

it.each(files)("uses each text of %s, with exactly its values", (file) => {
  const texts: Record<string, string> = parse(readFileSync(join(top, file), "utf8"));
  const offered = Object.entries(texts).map(([key, text]) =>
    shown(key, text.match(/(?<=\{\{)\w+(?=\}\})/gu) ?? []),
  );
  const source = sources("src").find((one) => one.file === file.replace(/yaml$/u, "ts"));
  expect(source?.lines).toContain(`const prompts = openPrompts("${file}");`);
  const used = (source?.nodes ?? [])
    .filter((node) => node.type === "CallExpression" && nameOf(node["callee"]) === "prompts")
    .map((call) => {
      const [key, values] = call["arguments"] as readonly (Node | undefined)[];
      const properties = (values?.["properties"] ?? []) as readonly Node[];
      return shown(
        key?.["value"],
        properties.map((one) => nameOf(one["key"])),
      );
    });
  expect([...new Set(used)].toSorted()).toEqual(offered.toSorted());
});
