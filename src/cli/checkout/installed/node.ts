// Whether a checkout's node_modules is what its last commit asks for, before any model call.
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import semver from "semver";
import { z } from "zod";
import { readOrEmpty } from "../../../adapters/read-limited.ts";
import { messageOf } from "../../../core/config/parse.ts";
import { no, ok } from "../../../core/kernel.ts";
import { jsonIn } from "../../../core/text/json.ts";
import { Refusal } from "../../verb.ts";
import { committedFiles, type Checkout } from "../checkout.ts";
import { mismatchFinding, type InstalledFinding } from "./finding.ts";

const versions = z.record(z.string(), z.string()).default({});
const manifestShape = z.looseObject({
  dependencies: versions,
  devDependencies: versions,
  optionalDependencies: versions,
});
const lockShape = z.looseObject({
  packages: z.record(
    z.string(),
    z.looseObject({
      version: z.string().optional(),
      optional: z.boolean().optional(),
      link: z.boolean().optional(),
    }),
  ),
});
type Locked = z.output<typeof lockShape>["packages"];

const npmLocks = ["npm-shrinkwrap.json", "package-lock.json"];
const locks = [...npmLocks, "pnpm-lock.yaml", "yarn.lock", "bun.lock", "bun.lockb"];

/**
 * The lockfiles of npm and pnpm are compared with the record that each leaves in node_modules;
 * otherwise each package that package.json names must be there in a version that fits.
 * Throws Refusal when a committed file is malformed.
 */
export function modulesOf(checkout: Checkout): InstalledFinding {
  const text = checkout.read("package.json");
  if (text === null) return null;
  const manifest = parseCommitted(parseJson(text, "package.json"), manifestShape, "package.json");
  const folders = foldersOf(checkout);
  if (folders.length === 0) return null;
  if (checkout.read("yarn.lock")?.includes("\n__metadata:")) {
    return no("Yarn 2 and later need their own cache in addition to node_modules");
  }
  const folder = join(checkout.path, "node_modules");
  const lock = locks.find((name) => checkout.read(name) !== null);
  const findingOf = (
    wrong: readonly string[],
    against: string,
    summary: string,
  ): InstalledFinding =>
    wrong.length > 0
      ? mismatchFinding("node_modules", against, wrong)
      : ok({ language: "javascript", folders, summary, inputs: ["package.json", ...locks] });
  const agrees = `node_modules agrees with ${lock}`;
  const locked = lock && npmLocks.includes(lock) ? lockedBy(checkout, lock) : null;
  if (lock && locked && existsSync(join(folder, ".package-lock.json"))) {
    const there = installedBy(folder);
    if (there === null) return no("node_modules/.package-lock.json cannot be read");
    return findingOf(lockMismatches(locked, there), lock, agrees);
  }
  if (lock === "pnpm-lock.yaml" && existsSync(join(folder, ".pnpm/lock.yaml"))) {
    const there = pnpmPackages(readFileSync(join(folder, ".pnpm/lock.yaml"), "utf8"));
    const missing = [...pnpmPackages(checkout.read(lock) ?? "")].filter((one) => !there.has(one));
    const wrong = missing.map((one) => `${one} is missing`);
    return findingOf(wrong, lock, agrees);
  }
  const declared = Object.entries({ ...manifest.devDependencies, ...manifest.dependencies }).filter(
    ([name]) => !(name in manifest.optionalDependencies),
  );
  const because = lock === undefined ? "there is no lockfile" : `${lock} was not compared`;
  const summary =
    `${because}: node_modules has the versions that package.json requires; transitive ` +
    "dependencies were not checked";
  return findingOf(manifestMismatches(folder, declared), "package.json", summary);
}

/**
 * Each node_modules beside a package.json. A link could name any folder, so it counts only if it
 * is not committed, and leads to another node_modules.
 */
function foldersOf(checkout: Checkout): readonly string[] {
  const top = realpathSync(checkout.path);
  const nested = committedFiles(checkout)
    .filter((file) => file.endsWith("/package.json") && !file.includes("node_modules/"))
    .map(dirname);
  return [".", ...nested]
    .filter((one) => existsSync(join(top, one, "node_modules")))
    .filter((one) => realpathSync(join(top, one)) === join(top, one))
    .map((one) => join(one, "node_modules"))
    .filter((one) => checkout.read(one) === null)
    .filter((one) => basename(realpathSync(join(top, one))) === "node_modules");
}

/** Names with versions, from the last document: an earlier one lists pnpm itself. */
function pnpmPackages(lock: string): ReadonlySet<string> {
  const last = lock.split(/^---$/mu).at(-1) ?? "";
  const entries = last.matchAll(/^ {2}'?([^\s']+)'?:\r?\n {4}resolution:/gmu);
  return new Set([...entries].map(([, name = ""]) => name));
}

/** @returns the packages of npm's lockfile; null for one from before npm 7, which lists none. */
function lockedBy(checkout: Checkout, lock: string): Locked | null {
  const value = parseJson(checkout.read(lock) ?? "", lock);
  const old = typeof value === "object" && value !== null && !("packages" in value);
  return old ? null : parseCommitted(value, lockShape, lock).packages;
}

/** What npm wrote down of what it installed; null if it is malformed. */
function installedBy(folder: string): Locked | null {
  const file = join(folder, ".package-lock.json");
  return lockShape.safeParse(jsonIn(readOrEmpty(file))).data?.packages ?? null;
}

function lockMismatches(wanted: Locked, there: Locked): readonly string[] {
  return Object.entries(wanted).flatMap(([path, { version, optional, link }]) => {
    const inside = /(?:^|\/)node_modules\//.test(path);
    if (!inside || optional || link) return [];
    const found = there[path]?.version;
    if (found === version) return [];
    const name = path.replace(/^.*node_modules\//, "");
    return [found === undefined ? `${name} is missing` : `${name} is ${found}, not ${version}`];
  });
}

/** Presence and version range of what package.json names; other specifiers by presence alone. */
function manifestMismatches(folder: string, declared: readonly (readonly [string, string])[]) {
  return declared.flatMap(([name, wanted]) => {
    const found = versionOf(folder, name);
    if (found === null) return [`${name} is missing`];
    const range = semver.validRange(/^npm:.+@([^@]+)$/.exec(wanted)?.[1] ?? wanted);
    const fits = range === null || semver.satisfies(found, range, { includePrerelease: true });
    return fits ? [] : [`${name} is ${found}, not ${wanted}`];
  });
}

function versionOf(folder: string, name: string): string | null {
  const manifest = jsonIn(readOrEmpty(join(folder, name, "package.json")).trimStart());
  // Not there, or no package: both mean that it must be installed.
  return z.looseObject({ version: z.string() }).safeParse(manifest).data?.version ?? null;
}

function parseCommitted<T>(value: unknown, shape: z.ZodType<T>, file: string): T {
  const read = shape.safeParse(value);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  const at = issue?.path.join(".") ?? "";
  throw unreadableRefusal(file, `${at === "" ? "" : `${at}: `}${issue ? messageOf(issue) : ""}`);
}

function parseJson(text: string, file: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw unreadableRefusal(file, error instanceof Error ? error.message : String(error));
  }
}

const unreadableRefusal = (file: string, because: string): Refusal =>
  new Refusal(
    `The committed ${file} cannot be read (${because}). Correct and commit it. Nothing was ` +
      "started.",
  );
