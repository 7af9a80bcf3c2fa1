// Builds the folder `bundle/`: the action's code and all that it loads, except native parts.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { amaroFolder, jsoncFiles, libraryFiles } from "../../src/adapters/sandbox/programs.ts";
import { playwrightFolder } from "../../src/adapters/sandbox/services/browser.ts";
import { grammarOf, languages } from "../../src/languages/table.ts";
import { licenceText, packageOf } from "./packages.ts";

const entry = "src/action.ts";

/**
 * The layout is that of the compiled package, so `packageFile` works unchanged.
 * Throws when an import cannot be bundled, or a package is not the lockfile's version.
 * @param root an installed checkout.
 */
export async function buildBundle(root: string, bundle: string): Promise<void> {
  const modules = await bundleFrom(root, bundle, [entry]);
  const grammars = languages.map((name) => `node_modules/${grammarOf(name).wasm}`);
  const amaro = "node_modules/amaro";
  const supplied = [...Object.keys(libraryFiles()), ...jsoncFiles().map(([path]) => path)];
  const copied = [...grammars, ...supplied, `${amaro}/package.json`];
  for (const path of copied) cpSync(join(root, path), join(bundle, path));
  cpSync(amaroFolder(), join(bundle, amaro, "dist"), { recursive: true });
  const playwright = "node_modules/playwright-core";
  // Its types and its viewers for people are half of it, and no session of a browser loads them.
  const filter = (path: string): boolean => !/playwright-core\/(?:types|lib\/vite)$/.test(path);
  cpSync(playwrightFolder(), join(bundle, playwright), { recursive: true, filter });
  const runtime = "web-tree-sitter.wasm";
  cpSync(join(root, "node_modules/web-tree-sitter", runtime), join(bundle, "src/core", runtime));
  const packages = new Set(
    [...modules, ...copied, playwright].flatMap((path) => packageOf(path) ?? []),
  );
  writeFileSync(join(bundle, "LICENSES.txt"), licenceText(root, [...packages].toSorted()));
}

/** Adds entries until it has every module that the code finds by path. @returns all modules. */
async function bundleFrom(root: string, bundle: string, entries: string[]): Promise<string[]> {
  const build = await rolldown({
    cwd: root,
    input: Object.fromEntries(entries.map((path) => [path.replace(/\.ts$/, ""), path])),
    platform: "node",
    // The main form of jsonc-parser requires its parts in a way that no bundler follows.
    resolve: { symlinks: false, alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" } },
    // web-tree-sitter has an `eval` for JavaScript that a grammar embeds.
    checks: { eval: false },
  });
  const options = {
    dir: bundle,
    // package-files.ts and web-tree-sitter find files from their own place: it must be src/core/.
    chunkFileNames: "src/core/[name]-[hash].js",
    codeSplitting: { groups: [{ name: "package-files", test: /core[\\/]package-files\.ts$/ }] },
  };
  const chunks = (await build.generate(options)).output.filter((one) => one.type === "chunk");
  const modules = chunks
    .flatMap((chunk) => chunk.moduleIds)
    .map((id) => id.replace(`${root}/`, ""));
  const byPath = modules
    .filter((path) => /^(?:src|lab)\//.test(path))
    .flatMap(
      (path) =>
        readFileSync(join(root, path), "utf8").match(/(?<=packageFile\(\s*")[^"]+\.ts/g) ?? [],
    );
  const all = [...new Set([...entries, ...byPath])];
  if (all.length > entries.length) return await bundleFrom(root, bundle, all);
  const outside = chunks
    .flatMap((chunk) => [...chunk.imports, ...chunk.dynamicImports])
    .filter((name) => !isBuiltin(name) && !chunks.some((chunk) => chunk.fileName === name));
  if (outside.length > 0) throw new Error(`These cannot be bundled: ${outside.join(", ")}.`);
  await build.write(options);
  return modules;
}
