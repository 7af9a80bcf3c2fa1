// Finds the package's own files, both in a checkout and in the compiled package. They are as
// constant as its modules, so this is the only I/O that pure code may use.
import { readFileSync } from "node:fs";
import { extname, join } from "node:path";

const extension = extname(import.meta.filename);
/** The folder that contains src/: the package root in a checkout, dist/ when compiled. */
const codeRoot = join(import.meta.dirname, "../..");
const packageRoot = extension === ".ts" ? codeRoot : join(codeRoot, "..");

/**
 * @param path from the repository root. Anything but a module must be in `files` of package.json.
 * @returns the absolute path. In the compiled package, a `.ts` module resolves to its `.js` file.
 */
export function packageFile(path: string): string {
  return path.endsWith(".ts")
    ? join(codeRoot, path.replace(/\.ts$/, extension))
    : join(packageRoot, path);
}

/** The text of a file that is no module, such as a style sheet or a program in another language. */
export const packageText = (path: string): string => readFileSync(packageFile(path), "utf8");
