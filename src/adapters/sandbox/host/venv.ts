// A checkout's Python environment inside: it imports the tree under test.
import { existsSync, readdirSync, readFileSync, realpathSync, symlinkSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { insideTree } from "../bubblewrap.ts";
import { holds, relocate, replaceFile } from "./relocate.ts";

/** People keep passwords in pip.conf and in activation scripts; neither is needed. */
const needed = /^(?:pyvenv\.cfg$|(?:bin|include|lib|lib64|share|src)(?:\/|$))/u;
const activation = /^bin\/(?:pre|post)?(?:de)?activate/iu;
const interpreter = /^bin\/python[\d.]*$/u;
const editable = /\.(?:pth|egg-link)$|^_.*\.py$/u;

/** A line of a .pth file: site-packages is the last of `sys.path` when the first of them is run. */
const treeFirst = `import sys; sys.path[-1:-1] = ["${insideTree}/src", "${insideTree}"]\n`;

export const isLeftOut = (path: string): boolean =>
  !needed.test(path) || activation.test(path) || interpreter.test(path);

/** Of an interpreter's folder, the packages and their programs make an environment. */
export const isNoPackage = (path: string): boolean =>
  !/^bin(?:\/|$)|^lib(?:\/python[^/]+(?:\/site-packages(?:\/.*)?)?)?$/u.test(path) ||
  isLeftOut(path);

interface Origin {
  /** A virtual environment at the top of the checkout, or the interpreter's own folder. */
  readonly original: string;
  readonly checkout: string;
  readonly python: string;
}

/** Makes the mirror of an environment work inside. Throws when it cannot be read. */
export function adaptVenv(from: string, { original: folder, checkout, python }: Origin): void {
  if (!holds(from, "bin")) throw new Error(`${folder} has no folder bin of its own`);
  const at = `${insideTree}/${basename(from)}`;
  const moves = [
    [realpathSync(folder), at],
    [checkout, insideTree],
  ] as const;
  relocate(from, "bin", /./u, moves);
  for (const version of readdirSync(join(from, "lib"))) {
    const site = `lib/${version}/site-packages`;
    if (!holds(from, site)) continue;
    relocate(from, site, editable, moves);
    if (hasLocalCopy(join(from, site))) replaceFile(join(from, site, "00-tree.pth"), treeFirst);
  }
  for (const name of readdirSync(join(folder, "bin"))) {
    if (interpreter.test(`bin/${name}`)) symlinkSync(python, join(from, "bin", name));
  }
  const file = join(folder, "pyvenv.cfg");
  const settings = existsSync(file)
    ? readFileSync(file, "utf8")
    : "home =\ninclude-system-site-packages = false\n";
  const home = `home = ${dirname(python)}`;
  replaceFile(join(from, "pyvenv.cfg"), settings.replace(/^home *=.*$/mu, home));
  if (basename(from) !== ".venv") symlinkSync(basename(from), join(dirname(from), ".venv"));
}

/** Whether `pip install .` left a copy of the code, which would be tested instead (PEP 610). */
function hasLocalCopy(site: string): boolean {
  return readdirSync(site).some((name) => {
    const record = join(site, name, "direct_url.json");
    const text = existsSync(record) ? readFileSync(record, "utf8") : "";
    return text.includes('"file://') && !/"editable": ?true/u.test(text);
  });
}
