// What TypeScript's incremental builds keep.
import { field, pathFrom, readJson } from "../../project/read.ts";
import { textAt, type Tree } from "../../tree.ts";
import type { BuildCache } from "../caches.ts";

const plainCall = /^(?:npx )?tsc(?: (?:-b|--build|-p|--project)(?: [\w.][\w./-]*)?)?$/u;
const scriptCall = /^(?:npm|pnpm|yarn|bun) run ([\w:-]+)$/u;
/** With these, the compiler writes outside `outDir`, or may leave an old file there. */
const unsafeOption =
  /"(?:declarationDir|outFile|allowJs|checkJs|assumeChanges\w+)"|"files":\s*\[\s*"/u;

/** The compiler's record is valid only together with all that it wrote. */
export function caches(tree: Tree): readonly BuildCache[] {
  const configs = [...tree.keys()]
    .filter((path) => /(?:^|\/)tsconfig[\w.-]*\.json$/u.test(path))
    // These files have comments, so they are not JSON.
    .map((path) => ({ path, text: (textAt(tree, path) ?? "").replace(/^\s*\/[/*].*/gmu, "") }));
  const has = (option: RegExp): boolean => configs.some(({ text }) => option.test(text));
  if (!has(/"(?:incremental|composite)":\s*true/u) || has(unsafeOption)) return [];
  const paths = configs.flatMap(({ path, text }) => {
    const output = /"outDir":\s*"([\w./-]+)"/u.exec(text)?.[1];
    return output ? [pathFrom(path, output), path.replace(/json$/u, "tsbuildinfo")] : [];
  });
  if (paths.length === 0) return [];
  return [
    {
      paths,
      sources: /\.[cm]?[jt]sx?$/u,
      standalone: /\.[cm]?js$/u,
      holdsOutput: true,
      isRenewedBy: (command) => callsOnlyCompiler(command, tree),
    },
  ];
}

function callsOnlyCompiler(command: string, tree: Tree): boolean {
  const name = scriptCall.exec(command)?.[1];
  if (name === undefined) return plainCall.test(command);
  const scripts = field(readJson(tree, "package.json"), "scripts");
  const [before, own, after] = ["pre", "", "post"].map((when) => field(scripts, when + name));
  return !before && !after && typeof own === "string" && plainCall.test(own);
}
