// The packages that a JavaScript repository declares, and how npm, pnpm and Yarn add and lock them.
import { satisfies } from "semver";
import { memoizeByText, memoizeWeakly, no, ok } from "../../core/kernel.ts";
import { jsonIn } from "../../core/text/json.ts";
import { fileNameOf, folderPrefixOf, type Tree } from "../../core/tree.ts";
import {
  entriesOf,
  field,
  foldersUpFrom,
  readJson,
  readText,
  readYaml,
  shellWord,
  stringsOf,
  subtree,
} from "../manifests.ts";
import {
  fromUrl,
  inOwnFolder,
  urlsIn,
  type Dependency,
  type Lock,
  type Packaging,
} from "../packages.ts";
import { npmRegistryUrl, registriesOf } from "../tooling.ts";
import {
  berryProxy,
  dependenciesOf,
  dependencyKinds,
  guardGitDependencies,
  managerOf,
  managerSetup,
  workspaceOf,
  type PackageManager,
  type WorkspacePackage,
} from "./install.ts";

export const packaging: Packaging = {
  manifests: /(?:^|\/)package\.json$/u,
  // `user/repo` would be fetched from GitHub.
  names: /^(?:@[\w.-]+\/)?[\w.-]+$/u,
  ecosystem: "npm",
  registries: registriesOf.npm,
  locked: (name) => [
    String.raw`[/"]node_modules/${name}": \{\s*"version": "(.+?)"`,
    String.raw`^  '?/?${name}[@/](\d[\w.+-]*)`,
    String.raw`^"?${name}@.*:\r?\n  version:? "?([\w.+-]+)`,
  ],
  inputs: new RegExp(
    String.raw`(?:^|/)(?:package\.json|pnpm-workspace\.yaml|\.npmrc|\.yarnrc(?:\.yml)?|` +
      String.raw`bunfig\.toml|deno\.jsonc?|patches/[^/]+\.patch)$`,
    "u",
  ),
  declared,
  locks: /(?:^|\/)(?:(?:package-lock|npm-shrinkwrap)\.json|pnpm-lock\.yaml|yarn\.lock)$/u,
  lock: inOwnFolder(lock),
  add(tree, { name, version, dev, manifest }) {
    const folder = folderPrefixOf(manifest);
    if (folder !== "" && !workspaceOf(tree)?.members.some((one) => one.folder === folder)) {
      return no(`${manifest} is not in a workspace of the top package.json`);
    }
    const foreign = foreignFileIn(tree);
    if (foreign) return no(`Quorum cannot update ${foreign}, so a person has to add packages`);
    const manager = managerOf(tree);
    // An upgrade leaves a package in its group.
    const isShipped = field(readJson(tree, manifest), "dependencies", name) !== undefined;
    const spec = `${dev && !isShipped ? "-D " : ""}${name}${version ? `@${version}` : ""}`;
    const add = `(cd ${shellWord(`./${folder}`)} && ${managerCall(tree, manager, spec)})`;
    return ok({
      command: [...managerSetup(tree, manager), guardGitDependencies, add].join(" && "),
      lockfiles: [manager.lockfile ?? [], "pnpm-workspace.yaml"].flat(),
    });
  },
};

const foreignFileIn = (tree: Tree) =>
  [...tree.keys()].find((path) =>
    /^(?:node_modules\/|\.yarn\/cache\/|\.pnp\.cjs$|(?:bun|deno)\.lockb?$)/u.test(path),
  );

/** Brings the lockfile up to date. @param added the arguments that add a package first. */
function managerCall(tree: Tree, manager: PackageManager, added?: string): string {
  const { program, isBerry, lockfile } = manager;
  const verb = added ? `add ${added}` : "install";
  if (isBerry) {
    const mutable = "YARN_ENABLE_IMMUTABLE_INSTALLS=0";
    return `${berryProxy} ${mutable} yarn ${verb} --mode=update-lockfile`;
  }
  if (program === "yarn") return `yarn ${verb} --ignore-scripts --ignore-workspace-root-check`;
  if (program === "pnpm") {
    // It refuses to work beside packages that another store provided.
    const elsewhere = "--config.modules-dir=.unused --config.engine-strict=false";
    const own = added ? "--ignore-workspace-root-check" : "--no-frozen-lockfile";
    return `pnpm ${verb} --lockfile-only --ignore-scripts ${own} ${elsewhere}`;
  }
  const format = field(readJson(tree, lockfile ?? ""), "lockfileVersion");
  const call =
    `npm ${verb} --package-lock-only --ignore-scripts --engine-strict=false` +
    (typeof format === "number" ? ` --lockfile-version=${format}` : "") +
    // The first format is that of npm 6, which installs no peers.
    (format === 1 ? " --legacy-peer-deps" : "");
  // A new package may conflict with a peer that the work will remove or upgrade.
  return added ? `{ ${call} 2>/dev/null || ${call} --force; }` : call;
}

const resolvedFields = [
  ...dependencyKinds,
  ..."name overrides resolutions pnpm dependenciesMeta peerDependenciesMeta".split(" "),
];
const copiedByNpm = ["version", "bin", "engines", "license", "bundleDependencies", "workspaces"];

function lock(tree: Tree, name: string): Lock | null {
  const [manager, workspace] = [managerOf(tree), workspaceOf(tree)];
  if (manager.lockfile !== name || !workspace || foreignFileIn(tree)) return null;
  const steps = [...managerSetup(tree, manager), guardGitDependencies, managerCall(tree, manager)];
  // Yarn 1 is set up by an edit of its lockfile, which may be new.
  if (manager.program === "yarn") steps.unshift("touch yarn.lock");
  const isNpm = manager.program === "npm";
  const fields = [...resolvedFields, ...(isNpm ? copiedByNpm : manager.isBerry ? ["bin"] : [])];
  const packages = [workspace.root, ...workspace.members].flatMap((one) => [
    one,
    ...dependenciesOf(one.manifest).flatMap(([, spec]) => {
      const path = /^(?:file:|(?=\.))(.+)/u.exec(stringsOf(spec).join())?.[1];
      return path ? workspace.find(one, [path]) : [];
    }),
  ]);
  return {
    command: steps.join(" && "),
    basis: [
      packages.map(({ folder, manifest }) => [folder, fields.map((key) => field(manifest, key))]),
      readYaml(tree, "pnpm-workspace.yaml"),
      field(readYaml(tree, ".yarnrc.yml"), "packageExtensions"),
    ],
    finish: isNpm ? withoutNpmLeftovers : withOldYarnHosts,
  };
}

/** npm keeps the entry of a folder that nothing uses, and names a nameless project after /w. */
function withoutNpmLeftovers(text: string, old: string): string {
  const written = jsonIn(text);
  const isRenamed = old !== "" && field(written, "name") === "w";
  const dropsExtraneous = text.includes('"extraneous"') && !old.includes('"extraneous"');
  if (typeof written !== "object" || (!isRenamed && !dropsExtraneous)) return text;
  const isLeftover = (value: unknown) => dropsExtraneous && field(value, "extraneous") === true;
  return `${JSON.stringify(
    { ...written, ...(isRenamed && { name: field(jsonIn(old), "name") }) },
    (_, value: unknown) => (isLeftover(value) ? undefined : value),
    /^[ \t]+/mu.exec(text)?.[0],
  )}\n`;
}

/** Puts back the URLs that `managerSetup` changed. */
const withOldYarnHosts = (text: string, old: string): string =>
  old.includes(yarnRegistryUrl)
    ? text.replace(/^ {2}resolved .*/gmu, (line) =>
        old.includes(line) ? line : line.replace(npmRegistryUrl, yarnRegistryUrl),
      )
    : text;

const yarnRegistryUrl = "https://registry.yarnpkg.com";

function declared(tree: Tree, path: string): readonly Dependency[] {
  const [name, text] = [fileNameOf(path), readText(tree, path) ?? ""];
  if (name.endsWith(".patch")) return [];
  if (name.startsWith("deno.")) {
    const specs = text.match(/(?<=")(?:npm|jsr):[^"]+/gu) ?? [];
    return [...specs.map((spec) => ({ name: nameIn(spec.slice(4)) })), ...urlsIn(text)];
  }
  const isManifest = name === "package.json";
  const own = isManifest ? readJson(tree, path) : readYaml(tree, path);
  const settings = isManifest ? field(own, "pnpm") : own;
  const tables = (...keys: readonly string[]) =>
    keys.flatMap((key) =>
      [...new Set([own, settings])].flatMap((one) => specsIn(field(one, key), key)),
    );
  const extended = entriesOf(field(settings, "packageExtensions")).map(([, one]) => one);
  const members = foldersUpFrom(folderPrefixOf(path).slice(0, -1)).flatMap(linkedMembers(tree));
  const listed = [
    ...[own, ...extended].flatMap((one) => dependenciesOf(one)),
    ...tables("catalog", "catalogs", "configDependencies"),
  ];
  return [
    ...listed.flatMap(([one, spec]) => dependencyOf(members, one, stringsOf(spec).join())),
    ...tables("overrides", "resolutions").map(([selector, spec]) => {
      const last = /(?:^|[>/])((?:@[\w.-]+\/)?[\w.-]+)(?:@[^/]*)?$/u.exec(selector)?.[1];
      const [{ name: target } = { name: last ?? selector }] = dependencyOf([], last ?? "", spec);
      return { name: target, role: `an override of ${selector}` };
    }),
    ...(isManifest ? [] : urlsIn(text)),
  ];
}

/** The names and versions in nested tables. npm writes `.` for the package of the table itself. */
const specsIn = (value: unknown, name: string): readonly (readonly [string, string])[] =>
  typeof value === "string"
    ? [[name, value]]
    : entriesOf(value).flatMap(([key, inner]) => specsIn(inner, key === "." ? name : key));

const nameIn = (spec: string): string => spec.replace(/(?<=.)@.*/u, "");

/** The members of a workspace that a plain version refers to. pnpm asks the registry for those. */
const linkedMembers = memoizeWeakly((tree: Tree) =>
  memoizeByText((folder) => {
    const isWorkspace = field(
      readJson(tree, `${folder && `${folder}/`}package.json`),
      "workspaces",
    );
    const inner: Tree = isWorkspace ? subtree(tree, folder) : new Map();
    return managerOf(inner).program === "pnpm" ? [] : (workspaceOf(inner)?.members ?? []);
  }),
);

/** None for a package of the repository. */
function dependencyOf(
  members: readonly WorkspacePackage[],
  name: string,
  spec: string,
): readonly Dependency[] {
  if (/^(?:file:|link:|portal:|workspace:|\.{1,2}\/)/u.test(spec)) return [];
  const alias = /^(?:npm|jsr):(?![\d^~<>=*])(.+)/u.exec(spec)?.[1];
  if (alias) return [{ name: nameIn(alias), role: `the source of ${name}` }];
  if (/[:/]/u.test(spec.replace(/^(?:catalog|npm):/u, ""))) return [fromUrl(spec, name)];
  // A member whose version does not fit is looked up in the registry.
  const member = members.find((one) => one.name === name);
  const fits =
    spec === "*" || satisfies(stringsOf(field(member?.manifest, "version")).join(), spec);
  return member && fits ? [] : [{ name }];
}
