// Adds to a job what runs beside the repository's code: a language's programs, and the libraries
// that they use.
import { readdirSync, readFileSync } from "node:fs";
import { createRequire, stripTypeScriptTypes } from "node:module";
import { dirname, join } from "node:path";
import { memoizeByText } from "../../core/kernel.ts";
import { packageFile } from "../../core/package-files.ts";
import type { PrepareFailure, SandboxJob } from "../../core/verify/sandbox-port.ts";
import { withFiles } from "../../languages/supervisor.ts";
import { supportedLanguages } from "../../languages/table.ts";
import type { Install } from "../../languages/tooling.ts";
import type { Provision } from "./provision.ts";

/** A `.cts` file becomes a `.cjs` file, because the repository's Node may not read types. */
const readPrograms = memoizeByText((name) => {
  const folder = join(packageFile("src/languages"), name, "programs");
  const files = readdirSync(folder, { withFileTypes: true }).filter((one) => one.isFile());
  const own = files.map((file) => {
    const path = `.quorum-programs/${name}/${file.name}`;
    const text = readFileSync(join(folder, file.name), "utf8");
    return path.endsWith(".cts")
      ? ([path.replace(/cts$/u, "cjs"), withoutTypes(text)] as const)
      : ([path, text] as const);
  });
  const needsJsonc = own.some(([, text]) => text.includes("./node_modules/jsonc-parser"));
  const libraries = needsJsonc ? jsoncFiles() : [];
  return [...own, ...libraries.map(([path, text]) => [`.quorum-programs/${name}/${path}`, text])];
});

/** The library with which the programs read tsconfig.json. The release bundle copies it. */
export function jsoncFiles(): readonly (readonly [string, string])[] {
  const manifest = createRequire(import.meta.url).resolve("jsonc-parser/package.json");
  return filesOf("jsonc-parser", dirname(manifest)).filter(([path]) => !path.includes("/esm/"));
}

/** Node would warn the user's terminal that this function is experimental. */
function withoutTypes(text: string): string {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return stripTypeScriptTypes(text);
  } finally {
    process.emitWarning = emitWarning;
  }
}

/** They are added here, so that they never travel to another worker. */
export function withPrograms(job: SandboxJob): SandboxJob {
  const files = (job.programs ?? []).flatMap(readPrograms);
  return job.programs ? { ...job, tree: withFiles(job.tree, Object.fromEntries(files)) } : job;
}

/**
 * The code of amaro, with which the programs read TypeScript. It has megabytes, so jobs get it as a
 * mount. The release bundle copies it.
 */
export const amaroFolder = (): string => dirname(createRequire(import.meta.url).resolve("amaro"));

// A job can name a property-testing library, which is supplied because a repository may have none.

export const libraryInstalls = supportedLanguages.flatMap(
  ({ properties }) => properties?.install ?? [],
);

/** The install of a library that Quorum does not have itself. */
export const libraryInstall = ({ library }: SandboxJob): Install | undefined =>
  supportedLanguages.find(({ properties }) => properties?.library === library)?.properties?.install;

/** Tells a job why its library is missing, and whether the cause is temporary. */
export const withoutLibrary = ({ because, lasting }: PrepareFailure): Partial<Provision> => ({
  env: {
    QUORUM_LIBRARY_PROBLEM: because.replaceAll("\0", "").slice(0, 1000),
    ...(!lasting && { QUORUM_LIBRARY_OUTAGE: "1" }),
  },
});

let knownLibraryFiles: Readonly<Record<string, string>> | null = null;

/**
 * The files of Quorum's own fast-check and of its one dependency, by a path that starts
 * with `node_modules/`. The release bundle copies them. Throws where they are not installed.
 */
export function libraryFiles(): Readonly<Record<string, string>> {
  if (knownLibraryFiles !== null) return knownLibraryFiles;
  const main = createRequire(import.meta.url).resolve("fast-check");
  const random = createRequire(main).resolve("pure-rand/utils/skipN");
  knownLibraryFiles = Object.fromEntries([
    ...filesOf("fast-check", join(dirname(main), "..")),
    ...filesOf("pure-rand", join(dirname(random), "../..")),
  ]);
  return knownLibraryFiles;
}

function filesOf(name: string, folder: string): readonly (readonly [string, string])[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((path) => /\.js(?:on)?$/u.test(path) && !path.includes("node_modules"))
    .map((path) => [`node_modules/${name}/${path}`, readFileSync(join(folder, path), "utf8")]);
}

/** They are added here, so that they never travel to another worker. */
export function withLibraryFiles(job: SandboxJob): SandboxJob {
  if (job.library !== "fast-check") return job;
  const own = Object.entries(libraryFiles()).map(
    ([path, text]) => [`.quorum-library/${path}`, text] as const,
  );
  return { ...job, tree: withFiles(job.tree, Object.fromEntries(own)) };
}
