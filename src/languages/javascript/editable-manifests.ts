// What agents may edit in package.json and deno.json, and how a new command is installed.
import {
  isFreeCommand,
  parseStrictJson,
  undoScript,
  type ManifestEdit,
  type ManifestFormat,
} from "../editable-manifests.ts";
import { entriesOf, field, readText, shellWord } from "../manifests.ts";
import { wordSet } from "../red-flags.ts";

const tools = wordSet([
  "node npm npx pnpm yarn bun deno tsc tsx ts-node turbo nx lerna eslint prettier",
  "jest vitest mocha ava tap tape uvu jasmine karma nyc playwright cypress",
]);

function commandsIn(manifest: unknown): ReadonlyMap<string, unknown> {
  const [bin, name] = [field(manifest, "bin"), String(field(manifest, "name"))];
  // npm names a command after its file, or after the package.
  const named = (path: unknown, file = path) => [String(path).replace(/^.*\//u, ""), file] as const;
  if (Array.isArray(bin)) return new Map(bin.map((file) => named(file)));
  return new Map(typeof bin === "string" ? [named(name, bin)] : entriesOf(bin));
}

/** A package's commands are installed beside each link to it, so only in a workspace. */
function linkCommands({ tree, folder, installed, edited }: ManifestEdit): string | null {
  const [old, now] = [commandsIn(installed), commandsIn(edited)];
  const steps = [...new Set([...old.keys(), ...now.keys()])]
    .filter((name) => old.get(name) !== now.get(name) && isFreeCommand(name, tools))
    .flatMap((name) => {
      const [at, file] = [`"$m/.bin/${name}"`, shellWord(`/w/${folder}${String(now.get(name))}`)];
      const program = `#!/bin/sh\n[ -x ${file} ] && exec ${file} "$@"\nexec node ${file} "$@"`;
      const remove = `mv ${at} ${at}~ && echo mv -f "'"${at}"~'" "'"${at}"'" >>${undoScript}`;
      const add = `[ -e ${at} ] || { printf %s ${shellWord(program)} >${at}; chmod +x ${at}
        echo rm -f "'"${at}"'" >>${undoScript}; }`;
      if (!old.has(name)) return `command -v ${name} >/dev/null || ${add}`;
      return now.has(name) ? [remove, add] : remove;
    });
  if (steps.length === 0 || folder === "") return null;
  const modules = [...tree.keys()]
    .filter((path) => /^(?:[\w@./ -]+\/)?package\.json$/u.test(path))
    .map((path) => shellWord(`./${path.replace(/package\.json$/u, "node_modules")}`));
  const name = shellWord(String(field(installed, "name")));
  return `for m in ${modules.join(" ")}; do [ -e "$m"/${name} ] || continue
    mkdir -p "$m/.bin"; ${steps.join("\n")}; done 2>/dev/null`;
}

/** By subpath: a file, or conditions that choose one. */
function exportsIn(manifest: unknown): ReadonlyMap<string, unknown> {
  const all = field(manifest, "exports") ?? [field(manifest, "main"), field(manifest, "module")];
  const subpaths = entriesOf(all).filter(([key]) => key.startsWith("."));
  return new Map(subpaths.length > 0 ? subpaths : [[".", all]]);
}

function codeFilesIn(target: unknown): readonly string[] {
  if (typeof target !== "string") return entriesOf(target).flatMap(([, one]) => codeFilesIn(one));
  return /\.d\.[cm]?ts$/u.test(target) ? [] : [target];
}

const withoutTypes = (target: unknown): string =>
  JSON.stringify(target, (key, value: unknown) =>
    key === "types" && codeFilesIn(value).length === 0 ? undefined : value,
  );

function findSplitExport(old: unknown, now: unknown): string | undefined {
  const had = exportsIn(old);
  const isChanged = (name: string, target: unknown): boolean =>
    had.has(name) && withoutTypes(had.get(name)) !== withoutTypes(target);
  return [...exportsIn(now)].find(
    ([name, target]) => isChanged(name, target) && new Set(codeFilesIn(target)).size > 1,
  )?.[0];
}

export const editableManifests: readonly ManifestFormat[] = [
  {
    file: "package.json",
    parse: parseStrictJson,
    // `imports`, `browser` and `type` are left out, because they decide what a test file loads.
    editable: wordSet([
      "exports main module types typings typesVersions bin man files sideEffects",
      "description keywords",
    ]),
    exceptions(manifest, tree) {
      // Since version 2, Yarn locks the commands too, and would refuse to install.
      const isLocked = readText(tree, "yarn.lock")?.includes("\n__metadata:");
      const commands = [...commandsIn(manifest)]
        .filter(([name]) => isLocked || !isFreeCommand(name, tools))
        .map(([name, file]) => `bin ${name} = ${String(file)}`);
      // Such a condition would give the tests other code than the users.
      const exported = JSON.stringify(field(manifest, "exports") ?? null);
      return /"(?:test|jest|vitest)":/u.test(exported) ? [...commands, exported] : commands;
    },
    findSplitExport,
    activate: linkCommands,
  },
  { file: "deno.json", parse: parseStrictJson, editable: wordSet(["exports publish"]) },
];
