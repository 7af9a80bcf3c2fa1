// What the tests of a checkout need beside its commit: its packages and generated files.
import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { SandboxOptions } from "../../adapters/sandbox/sandbox.ts";
import { orElse } from "../../core/kernel.ts";
import { parseStoredPath, type Entry, type Path, type Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { host } from "../container/host.ts";
import { remoteOf } from "../init/remote.ts";
import { ignoredFiles, originOf, type Checkout } from "./checkout.ts";
import { modulesOf } from "./installed/node.ts";
import { interpreterOf, venvOf } from "./installed/python.ts";

export interface Provisions {
  readonly options: SandboxOptions & Required<Pick<SandboxOptions, "local" | "generated">>;
  /** Why packages that are installed are not used. */
  readonly unfit: readonly string[];
  /** Lines that say what is left out or added; the sandbox names the packages that it uses. */
  readonly lines: readonly string[];
}

/**
 * Nothing of the checkout is executed. Throws Refusal when a manifest is malformed.
 * @param python an interpreter whose own packages count if the checkout has no environment.
 */
export function provisionsOf(checkout: Checkout, python: string | null = null): Provisions {
  const environment = () => venvOf(checkout) ?? (python ? interpreterOf(checkout, python) : null);
  // What a container's host has installed is for another system, or another Node or Python.
  const found = host ? [] : [modulesOf(checkout), environment()].filter((one) => one !== null);
  const remote = remoteOf(checkout.path);
  const local = {
    path: checkout.path,
    origin: originOf(checkout),
    remote: remote && `${remote.site}/${remote.repository}`,
    installed: found.flatMap((one) => (one.ok ? one.value : [])),
    read: (file: string) => checkout.read(file),
  };
  const generated = generatedOf(checkout);
  const names = shortList([...generated.keys()]);
  const unfit = found.flatMap((one) => (one.ok ? [] : one.error));
  return {
    unfit,
    options: { local, generated },
    lines: [
      ...unfit.map((why) => `not used, so Quorum installs: ${why}`),
      ...(names === "" ? [] : [`generated files that tests see as they are now: ${names}`]),
    ],
  };
}

// Files that a build left in a checkout and git ignores. Secrets are ignored files as well, so a
// file is taken only where it shows that it was generated, and nothing in it looks like a secret.

const fileBytesMax = 2 * 1024 * 1024;
const headChars = 400;
const source = /\.(?:pyi?|[cm]?[jt]sx?|go|rs|rb|java|h|hpp|c|cc|cpp)$/u;
const versionFile = /(?:^|\/)_*version_*\.\w+$/u;
const mark = /^\s*(?:#|\/\/|\/?\*|""").*(?:@generated|generated (?:by|from)|auto-?generated)/imu;
const privateName = /(?:^|\/)\.|secret|credential|passw|private|key|env|conf|setting|local(?!e)/iu;
const privateTexts = [
  /(?:secret|token|passw|pwd|credential|auth(?!or)|key|dsn)[^\n=:]{0,40}[=:][^\n]{0,40}["'`]/iu,
  /:\/\/[^\s/@]{1,200}@/u,
  /PRIVATE KEY/u,
];

/**
 * Version files, compiled message catalogues, and source that names its generator. Folders that are
 * ignored as a whole stay out: an old `dist` would be tested in place of the change.
 */
function generatedOf(checkout: Checkout): Tree {
  const files = new Map<Path, Entry>();
  for (const name of ignoredFiles(checkout)) {
    const path = parseStoredPath(name);
    if (path === null) continue;
    const isCatalogue = path.endsWith(".mo") && checkout.read(`${path.slice(0, -2)}po`) !== null;
    if (!isCatalogue && (!source.test(path) || privateName.test(path))) continue;
    const content = bytesOf(join(checkout.path, path));
    if (content !== null && (isCatalogue || isGenerated(path, content.toString()))) {
      files.set(path, { mode: "100644", content });
    }
  }
  return files;
}

const isGenerated = (path: Path, text: string): boolean =>
  (versionFile.test(path) || mark.test(text.slice(0, headChars))) &&
  !privateTexts.some((pattern) => pattern.test(text));

function bytesOf(path: string): Buffer | null {
  // What its owner cannot read, their tests do not need.
  const file = orElse(() => lstatSync(path), null);
  return file?.isFile() && file.size <= fileBytesMax
    ? orElse(() => readFileSync(path), null)
    : null;
}
