// Which modules the imports of Python name.
import { anyFile, anyProgram } from "../testing.ts";

const statement = /^[ \t]{0,80}(?:from|import) (?:[^(\n\\]|\\\n){1,2000}(?:\([^)]{0,20000})?/gmu;

/** Every name in an import, since `from a import b` may mean a module `b`. Needs no parser. */
export const importsIn = (text: string): readonly string[] => [
  ...(text.match(statement) ?? []).flatMap((one) => one.match(/\w+/gu) ?? []),
  ...(/import_module|__import__|pkgutil|spec_from_file|runpy/u.test(text) ? [anyFile] : []),
  ...(/subprocess|pytester/u.test(text) ? [anyProgram] : []),
];
