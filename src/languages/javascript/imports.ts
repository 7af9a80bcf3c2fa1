// The names of what a JavaScript or TypeScript file imports, read without a parser.
import { anyFile, anyProgram, moduleName } from "../testing.ts";

const specifier = /\b(?:from|import|require|Actual|mock|rewire)[\s(]{0,40}["']([^"'\n]{1,300})/gu;
const computed = /\b(?:require|import)\((?!\s{0,40}["'][^"'\n]{1,300}["']\s{0,40}[,)])/u;
const globbing = /import\.meta\.glob|require\.context/u;
const spawning = /child_process|worker_threads|\bexeca\b/u;
/** A folder whose entry has no name here, or a compiler's output, which may hold any file. */
const opaque = /(?:^|\/)\.{1,2}\/?$|^\.\.?\/(?:.*\/)?(?:dist|build|out)(?:\/|$)/u;

export function importsIn(text: string): readonly string[] {
  const names = Array.from(text.matchAll(specifier), ([, name = ""]) => {
    if (opaque.test(name)) return [anyFile];
    const parts = name.split("/").filter((part) => part !== "");
    return (name.startsWith(".") ? parts.slice(-1) : parts).map(moduleName);
  });
  return [
    ...names.flat(),
    ...(computed.test(text) || globbing.test(text) ? [anyFile] : []),
    ...(spawning.test(text) ? [anyProgram] : []),
  ];
}
