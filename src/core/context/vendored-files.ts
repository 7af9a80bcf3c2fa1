// Tells a repository's own source from vendored, generated and auxiliary files.
import { supportedLanguages } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { fileNameOf, type Tree } from "../tree.ts";

const vendored = new Set(["node_modules", "vendor", "third_party", "dist", "build", "out"]);
const locks = new Set(supportedLanguages.flatMap(({ navigation }) => navigation.lockfiles ?? []));

export const isLockfile = (path: string): boolean => locks.has(fileNameOf(path).toLowerCase());

/** True for what was copied, generated or built: it is known by its path alone. */
export const isVendored = memoizeByText((path): boolean => {
  const parts = path.toLowerCase().split("/");
  const name = parts.pop() ?? "";
  if (parts.some((part) => vendored.has(part))) return true;
  return locks.has(name) || /\.(?:min\.(?:js|css)|map|snap|svg)$/.test(name);
});

const auxiliary = /(?:^|\/)(?:\.|(?:bench\w*|perf|examples?|docs?|scripts|fixtures)[/.])/i;

/** True for what accompanies the product: benchmarks, examples, docs, tool settings, typings. */
export const isAuxiliary = (path: string): boolean =>
  auxiliary.test(path) || /\.(?:config|bench|d|test-d)\.\w+$/.test(path);

/** Stricter than `isAuxiliary`: `src/doc.js` and `app/scripts/run.py` may well be the product. */
export const hasNoCallers = (path: string, tree: Tree): boolean =>
  (/^scripts\//iu.test(path) && !importsScripts(tree)) ||
  /^(?:bench(?:marks?)?\.\w+$|(?:perf|docs?|demos?|fixtures)\/)/iu.test(path) ||
  /(?:^|\/)(?:\.|(?:bench(?:es|marks?)?|examples?)\/)/iu.test(path.replace(/\bsrc\/.*/u, "")) ||
  /^[^/]+\.config\.\w+$|\.(?:bench|d|test-d)\.\w+$/u.test(path);

const scriptImport =
  /(?:from|import|require)[ (]{1,2}["'][./]{0,30}scripts\/|^(?:from|import) scripts\b/mu;

/** Whether tests or other code import from `scripts/`, which then holds part of the product. */
const importsScripts = memoizeWeakly((tree: Tree): boolean =>
  [...tree].some(
    ([path, { content }]) =>
      /^(?!scripts\/).*\.(?:py|[cm]?[jt]sx?)$/u.test(path) &&
      typeof content === "string" &&
      scriptImport.test(content),
  ),
);
