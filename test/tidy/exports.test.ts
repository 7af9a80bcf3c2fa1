// Every export of src and lab is imported somewhere.
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseSync } from "oxc-parser";
import { expect, it } from "vitest";
import { top } from "./source.ts";

/** Loaded by bin/ or by other people's programs. */
const entries = ["src/action.ts", "src/app.ts", "src/cli.ts"];

it("has no export without a user", () => {
  const usedWhole = new Set(entries);
  const used = new Set<string>();
  const exported: { file: string; name: string }[] = [];
  for (const file of globSync("{src,lab,test,scripts}/**/*.ts", { cwd: top })) {
    if (file.endsWith(".d.ts")) continue;
    const text = readFileSync(join(top, file), "utf8");
    // Unlike `sources`, this builds no syntax tree, which takes most of the time.
    const { module } = parseSync(file, text);
    const use = (from: string, name: string | null) => {
      const target = join(dirname(file), from);
      return name === null ? usedWhole.add(target) : used.add(`${target} ${name}`);
    };
    for (const { moduleRequest } of module.dynamicImports) {
      use(text.slice(moduleRequest.start + 1, moduleRequest.end - 1), null);
    }
    for (const { moduleRequest, entries: names } of module.staticImports) {
      for (const { importName } of names) use(moduleRequest.value, importName.name);
    }
    for (const one of module.staticExports.flatMap((statement) => statement.entries)) {
      if (one.moduleRequest) use(one.moduleRequest.value, one.importName.name);
      const { name } = one.exportName;
      if (name !== null && /^(src|lab)\//.test(file)) exported.push({ file, name });
    }
  }
  const unused = exported
    .filter(({ file }) => !usedWhole.has(file))
    .map(({ file, name }) => `${file} ${name}`)
    .filter((one) => !used.has(one));
  expect(exported).not.toEqual([]);
  expect(unused).toEqual([]);
});
