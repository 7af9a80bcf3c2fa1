// Which package manager a repository uses, and which version of it.
import { field, hasFile, readJson, readText, stringsOf } from "../manifests.ts";
import type { InstallOptions, ToolchainNeed } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";

export interface Manager {
  readonly program: "npm" | "pnpm" | "yarn" | "bun";
  /** Yarn 2 or later, which shares little but the name with Yarn 1. */
  readonly isBerry: boolean;
  /** The npm package that provides it; null for npm and Bun, which are toolchains. */
  readonly spec: string | null;
  readonly lockfile: string | null;
}

const allLockfiles = [
  ["pnpm", "pnpm-lock.yaml"],
  ["npm", "npm-shrinkwrap.json"],
  ["npm", "package-lock.json"],
  ["yarn", "yarn.lock"],
  ["bun", "bun.lock"],
  ["bun", "bun.lockb"],
] as const;
const settings = [
  ["pnpm", "pnpm-workspace.yaml"],
  ["yarn", ".yarnrc.yml"],
] as const;

/** The `packageManager` field decides, then the lockfile, then a manager's settings file. */
export function managerOf(tree: Tree, options?: InstallOptions): Manager {
  const lockfiles = allLockfiles.filter(([one]) => one !== "bun" || !options?.usesOnlyNode);
  const manifest = readJson(tree, "package.json");
  const engine = (key: string) => stringsOf(field(manifest, "devEngines", "packageManager", key));
  const [declared = [...engine("name"), ...engine("version")].join("@")] = stringsOf(
    field(manifest, "packageManager"),
  );
  const [, name, version] = /^(\w+)(?:@[\^~]?(\d[\w.-]*))?/u.exec(declared) ?? [];
  const [program] = lockfiles.find(([one]) => one === name) ??
    [...lockfiles, ...settings].find(([, file]) => hasFile(tree, file)) ?? ["npm"];
  const [, lockfile = null] =
    lockfiles.find(([one, file]) => one === program && hasFile(tree, file)) ?? [];
  if (program === "npm" || program === "bun")
    return { program, isBerry: false, spec: null, lockfile };
  const lock = readText(tree, lockfile ?? "") ?? "";
  const wanted =
    (name === program ? version : undefined) ??
    (program === "pnpm" ? pnpmFor(lock) : yarnFor(lock, hasFile(tree, ".yarnrc.yml")));
  const isBerry = program === "yarn" && Number.parseInt(wanted, 10) > 1;
  const spec = `${isBerry ? "@yarnpkg/cli-dist" : program}@${wanted}`;
  return { program, isBerry, spec, lockfile };
}

export function bunNeeds(tree: Tree, options?: InstallOptions): readonly ToolchainNeed[] {
  if (!hasFile(tree, "package.json") || managerOf(tree, options).program !== "bun") return [];
  const manifest = readJson(tree, "package.json");
  const named = [
    [".bun-version", readText(tree, ".bun-version")],
    ["packageManager in package.json", field(manifest, "packageManager")],
    ["engines in package.json", field(manifest, "engines", "bun")],
  ] as const;
  const [version = null] = named.flatMap(([source, value]) => {
    const range = /^(?:bun@|v)?([\^~<>= ]*\d[^+\r\n]*)/u.exec(stringsOf(value)[0] ?? "")?.[1];
    return range === undefined ? [] : [{ range, source }];
  });
  return [{ program: "bun", version }];
}

/** `bun test` would start Bun's own test runner. */
export const testScriptCall = ({ program }: Manager): string =>
  program === "bun" ? "bun run test" : `${program} test`;

/** A major version that accepts the lockfile's format unchanged. */
function pnpmFor(lock: string): string {
  const format = Number(/^lockfileVersion: ['"]?([\d.]+)/mu.exec(lock)?.[1] ?? 9);
  if (format < 6) return "7";
  return format < 7 ? "8" : "10";
}

function yarnFor(lock: string, hasBerrySettings: boolean): string {
  const format = /^__metadata:\n +version: (\d+)/mu.exec(lock)?.[1];
  if (format === undefined) return lock === "" && hasBerrySettings ? "4" : "1";
  return Number(format) < 7 ? "3" : "4";
}
