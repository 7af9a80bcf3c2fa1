// A host may omit the tools of a server that is slow to start, so `quorum mcp` loads little.
import { expect, it } from "vitest";
import { sources } from "./source.ts";

it("lists its tools before it loads languages, settings or the sandbox", () => {
  const importsOf = new Map(sources("src").map(({ file, imports }) => [file, imports]));
  const loaded = new Set(["src/cli.ts", "src/cli/verbs/mcp.ts"]);
  for (const from of loaded) {
    for (const { file, isErased, later } of importsOf.get(from) ?? []) {
      if (file !== null && !isErased && !later) loaded.add(file);
    }
  }
  expect(loaded).toContain("src/cli/agents/mcp-server.ts");
  const large = /languages\/table|config\/settings|red-flags|adapters\/sandbox/u;
  expect([...loaded].filter((file) => large.test(file))).toEqual([]);
});
