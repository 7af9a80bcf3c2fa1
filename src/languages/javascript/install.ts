// Finds a JavaScript repository's workspaces and its package manager, and plans the install.
import { compilePattern } from "../../core/checkout/git-patterns.ts";
import { packageText } from "../../core/package-files.ts";
import { hasFolder, type Tree } from "../../core/tree.ts";
import {
  entriesOf,
  field,
  hasFile,
  pathFrom,
  readJson,
  readText,
  readYaml,
  shellWord,
  stringsOf,
} from "../manifests.ts";
import {
  npmRegistryUrl,
  offlineVariables,
  registriesOf,
  type Install,
  type InstallOptions,
  type ToolchainNeed,
} from "../tooling.ts";

export const berryProxy = "YARN_HTTP_PROXY=$HTTP_PROXY YARN_HTTPS_PROXY=$HTTPS_PROXY";
const managerHome = "~/.package-manager";
const settingsFiles =
  /^(?:\.npmrc|bunfig\.toml|\.yarnrc(?:\.yml)?|pnpm-workspace\.yaml|\.pnpmfile\.\w+)$/u;
const settingsFolders = /^(?:\.yarn|patches)\//u;

/** Makes node-gyp use the headers of the running Node.js, which it would otherwise download. */
export const localHeaders = `npm_config_nodedir="$(node -p 'path.dirname(process.execPath)')/.."`;

/**
 * Yarn 1 stops reading a download while it unpacks it, and takes 30 s of that for a network fault.
 * On a busy machine, a package with many files fails that way in every attempt.
 */
export const yarnPatience = "echo 'network-timeout 3600000' >> ~/.yarnrc";

const gitGuard = packageText("src/languages/javascript/templates/guard-git-dependencies.cjs");
const dropFromGit = packageText("src/languages/javascript/templates/drop-git-dependencies.cjs");

/** Keeps the scripts of dependencies from git from running in the commands that follow. */
export const guardGitDependencies =
  `printf %s ${shellWord(gitGuard)} >/tmp/guard-git.cjs && ` +
  'export NODE_OPTIONS="--require /tmp/guard-git.cjs $NODE_OPTIONS"';

/**
 * Yarn's checksum of a package from git is that of its build, which does not run. The commit's hash
 * still pins it.
 */
const withoutGitChecksums = "sed -i '/^  resolution: .*#commit=/,/^$/{/^  checksum:/d}' yarn.lock";

const packsFromGit = (tree: Tree, { isBerry }: PackageManager): boolean =>
  isBerry &&
  (readText(tree, "yarn.lock") ?? "").includes("#commit=") &&
  !hasFolder(tree, ".yarn/cache");

export const commitsPackages = (tree: Tree): boolean => hasFolder(tree, "node_modules");

/** None for a package without dependencies, or one that commits them. */
export function planNodeInstalls(tree: Tree, options: InstallOptions): readonly Install[] {
  const { scripts } = options;
  const workspace = workspaceOf(tree);
  const paths = [...tree.keys()];
  if (workspace === null || commitsPackages(tree)) return [];
  const packages = [workspace.root, ...workspace.members];
  if (packages.length === 1 && workspace.root.dependencies.length === 0) return [];
  const manager = managerOf(tree, options);
  const local = localPackages(workspace);
  // Other package managers hoist the packages of all workspaces, so any test may use them.
  const mayFilter = options.isForTop && manager.program === "pnpm" && local.length === 0;
  const unused = mayFilter ? unusedMembers(workspace) : [];
  const filters = unused.map(({ folder }) => ` --filter ${shellWord(`!./${folder.slice(0, -1)}`)}`);
  const files = new Set([
    manager.lockfile,
    ...local.map((one) => one.manifest),
    ...packages.map((one) => `${one.folder}package.json`),
  ]);
  const buildsLater = scripts === "offline" && !forbidsScripts(tree);
  const build = [
    `export ${localHeaders} JOBS=max`,
    ...(packsFromGit(tree, manager) ? [withoutGitChecksums] : []),
    ...scriptSteps(workspace, manager),
    `${removeOwnBuild} || true`,
  ];
  const unpacks = local.length > 0 && usesArchives(tree, manager);
  const steps = [
    ...(unpacks ? ["export YARN_NODE_LINKER=node-modules"] : []),
    scripts === true ? `export ${localHeaders}` : guardGitDependencies,
    ...managerSetup(tree, manager),
    ...installSteps(tree, manager, packages, { scripts: scripts === true, filters }),
    "rm -rf ~/.npm ~/.cache/yarn ~/.cache/pnpm ~/.bun/install/cache",
    ...(scripts === true ? [removeOwnBuild] : []),
    ...(scripts === false ? [listScripts] : []),
  ];
  return [
    {
      manager: manager.program,
      command: steps.join(" && "),
      shown: `${manager.program} install`,
      ...(buildsLater && { build: build.join("\n") }),
      ...(manager.spec === null ? {} : { managerOnly: managerSteps(manager.spec).join(" && ") }),
      ...(local.length > 0 && { refresh: refreshCommand(local) }),
      source: (manager.lockfile ?? "package.json") + withoutText(unused),
      inputs: paths
        .filter((path) => files.has(path) || settingsFiles.test(path) || settingsFolders.test(path))
        .sort(),
      registries: registriesOf.npm,
      programs: ["node_modules/.bin", ...(manager.spec === null ? [] : [`${managerHome}/bin`])],
      env: { ...offlineVariables.npm, ...(unpacks && { YARN_NODE_LINKER: "node-modules" }) },
      skippedScripts,
    },
  ];
}

/** The steps after which the package manager can be called. */
export const managerSetup = (tree: Tree, manager: PackageManager): readonly string[] => [
  "export npm_config_audit=false npm_config_fund=false npm_config_update_notifier=false",
  ...(manager.spec === null ? [] : managerSteps(manager.spec)),
  ...(manager.program === "yarn" ? yarnRegistry(tree, manager) : []),
];

const managerSteps = (spec: string): readonly string[] => [
  `npm install --global --ignore-scripts --prefix ${managerHome} ${spec}`,
  `PATH=${managerHome}/bin:$PATH`,
];

/** Yarn's default registry is an alias of npm's. With npm's, operators have one to configure. */
function yarnRegistry(tree: Tree, { isBerry, lockfile }: PackageManager): readonly string[] {
  if (isBerry) return [`echo 'npmRegistryServer: ${npmRegistryUrl}' > ~/.yarnrc.yml`];
  const hasOwn = /^registry\b/mu.test(readText(tree, ".npmrc") ?? "");
  return [
    "printf 'disable-self-update-check true\\nignore-engines true\\n' > ~/.yarnrc",
    yarnPatience,
    ...(hasOwn ? [] : [`echo 'registry "${npmRegistryUrl}"' >> ~/.yarnrc`]),
    ...(lockfile ? [`sed -i 's#https://registry.yarnpkg.com#${npmRegistryUrl}#' yarn.lock`] : []),
  ];
}

function installSteps(
  tree: Tree,
  manager: PackageManager,
  packages: readonly WorkspacePackage[],
  { scripts, filters }: { readonly scripts: boolean; readonly filters: readonly string[] },
): readonly string[] {
  // The author of a lockfile may have had this setting outside the repository.
  const lacksPeers =
    manager.program === "pnpm" &&
    /^ {2}autoInstallPeers: false/mu.test(readText(tree, "pnpm-lock.yaml") ?? "");
  const peers = lacksPeers ? " --config.auto-install-peers=false" : "";
  const call = (one: PackageManager): string =>
    installCommand(one, scripts) + peers + filters.join("");
  const usual = call(manager);
  // The lockfile still decides the versions, but need not agree with the manifests.
  const unfrozen = call({ ...manager, lockfile: null }).replace(" --no-lockfile", "");
  if (packsFromGit(tree, manager) && !scripts) return [withoutGitChecksums, unfrozen];
  const usesGit = packages
    .flatMap(({ manifest }) => dependenciesOf(manifest))
    .some(([, from]) => /^(?:git|https:|[\w-]+\/)/u.test(stringsOf(from).join()));
  // npm itself leaves out what it cannot get, and Yarn 2 or later runs nothing without it.
  if (!usesGit || manager.spec === null || manager.isBerry) return [usual];
  const manifests = packages.map(({ folder }) => `./${folder}package.json`);
  const drop = ["node", "-e", dropFromGit, "--", ...manifests].map(shellWord).join(" ");
  return [`{ ${usual} || { ${drop} && ${unfrozen}; }; }`];
}

function installCommand({ program, isBerry, lockfile }: PackageManager, scripts: boolean): string {
  const no = lockfile === null ? "no-" : "";
  if (isBerry) {
    return `${berryProxy} yarn install --${no}immutable${scripts ? "" : " --mode=skip-build"}`;
  }
  const off = scripts ? "" : " --ignore-scripts";
  if (program === "bun") return `bun install ${no ? "--no-save" : "--frozen-lockfile"}${off}`;
  if (program === "yarn") return `yarn install --${no || "frozen-"}lockfile${off}`;
  if (program === "pnpm") {
    const store = "--store-dir ~/.local/share/pnpm/store";
    return `pnpm install --${no}frozen-lockfile ${store} --config.engine-strict=false${off}`;
  }
  const verb = lockfile === null ? "install --no-package-lock" : "ci";
  const call = `npm ${verb} --engine-strict=false${off}`;
  // Projects from before npm 7 often have peer ranges that conflict. That error is dropped, or it
  // would hide the one that also stops the second call.
  return `{ ${call} 2>/dev/null || ${call} --legacy-peer-deps; }`;
}

/** What the repository's own scripts built from the base must not stand in for changed sources. */
const removeOwnBuild =
  "git clean -fdxq -e node_modules -e .yarn -e '.pnp.*' -e /yarn.lock -e /pnpm-lock.yaml";

const listScripts =
  "{ find . -path '*/node_modules/*' \\( -name binding.gyp -print -o -name package.json " +
  `-exec grep -lE '"(pre|post)?install" *: *"[^0-9^~]' {} + \\); true; }`;

function skippedScripts(output: string): readonly string[] {
  const listed =
    /^\.\S*\/node_modules\/((?:@[\w.-]+\/)?[\w.-]+)\/(?:package\.json|binding\.gyp)$/gmu;
  const unprepared = /^Not prepared: ([\w@./-]+)$|package fetched from "(\S+)" has to be built/gmu;
  const found = [...output.matchAll(listed), ...output.matchAll(unprepared)];
  return [...new Set(found.map(([, name, url = ""]) => name ?? url))].sort();
}

// Which package manager a repository uses, and which version of it.

export interface PackageManager {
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
const managerSettings = [
  ["pnpm", "pnpm-workspace.yaml"],
  ["yarn", ".yarnrc.yml"],
] as const;

/** The `packageManager` field decides, then the lockfile, then a manager's settings file. */
export function managerOf(tree: Tree, options?: InstallOptions): PackageManager {
  const lockfiles = allLockfiles.filter(([one]) => one !== "bun" || !options?.usesOnlyNode);
  const manifest = readJson(tree, "package.json");
  const engine = (key: string) => stringsOf(field(manifest, "devEngines", "packageManager", key));
  const [declared = [...engine("name"), ...engine("version")].join("@")] = stringsOf(
    field(manifest, "packageManager"),
  );
  const [, name, version] = /^(\w+)(?:@[\^~]?(\d[\w.-]*))?/u.exec(declared) ?? [];
  const [program] = lockfiles.find(([one]) => one === name) ??
    [...lockfiles, ...managerSettings].find(([, file]) => hasFile(tree, file)) ?? ["npm"];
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
export const testScriptCall = ({ program }: PackageManager): string =>
  program === "bun" ? "bun run test" : `${program} test`;

/** A major version that accepts the lockfile's format unchanged. */
function pnpmFor(lock: string): string {
  const format = Number(/^lockfileVersion: ['"]?([\d.]+)/mu.exec(lock)?.[1] ?? 9);
  if (format < 6) return "7";
  if (format < 7) return "8";
  // pnpm 11 kept the number of the format, but writes only the hash of a patch.
  return /^patchedDependencies:\r?\n.*: \w+$/mu.test(lock) ? "11" : "10";
}

function yarnFor(lock: string, hasBerrySettings: boolean): string {
  const format = /^__metadata:\n +version: (\d+)/mu.exec(lock)?.[1];
  if (format === undefined) return lock === "" && hasBerrySettings ? "4" : "1";
  return Number(format) < 7 ? "3" : "4";
}

// The install scripts of dependencies run after the download, without a network.

const runScripts = packageText("src/languages/javascript/templates/run-scripts.cjs");

/**
 * Yarn goes on after a failure, and writes each script's output to a file that it names. It has no
 * node-gyp for a package that does not depend on it, so npm builds those.
 */
const berryScripts = String.raw`timeout "$QUORUM_BUILD_SECONDS" yarn rebuild |
sed -nE "s/.* (@?[^ @]+)@[^ ]+ couldn.t be built.* here: ([^)]+).*/\1 \2/p" |
while read -r name log; do
  if grep -q 'script name "node-gyp"' "$log"; then
    yarn node -e ${shellWord(runScripts)} -- "$name" </dev/null && continue
  fi
  echo "Build failed: $name"; tail -c 20000 "$log"; echo
done`;

/** Whether the repository's own settings switch all scripts off. */
const forbidsScripts = (tree: Tree): boolean =>
  /^ignore-scripts *= *true/mu.test(readText(tree, ".npmrc") ?? "") ||
  field(readYaml(tree, "pnpm-workspace.yaml"), "ignoreScripts") === true;

/** The packages to which pnpm's or Bun's settings limit scripts; null if they have no such list. */
function allowedPackages(tree: Tree, { manifest }: WorkspacePackage): readonly string[] | null {
  const pnpm = [field(manifest, "pnpm"), readYaml(tree, "pnpm-workspace.yaml")];
  const lists = [
    field(manifest, "trustedDependencies"),
    ...pnpm.flatMap((one) => [field(one, "onlyBuiltDependencies"), field(one, "allowBuilds")]),
  ].filter((one) => one !== undefined);
  if (lists.length === 0) return null;
  return lists
    .flatMap((list) =>
      Array.isArray(list)
        ? stringsOf(list)
        : entriesOf(list).flatMap(([name, is]) => (is === true ? name : [])),
    )
    .map((name) => name.replace(/(?<=.)@.*/u, ""));
}

/** Of the repository's own scripts, only the patches of its dependencies belong to the install. */
function scriptSteps({ tree, root }: Workspace, { isBerry }: PackageManager): readonly string[] {
  if (isBerry) return [berryScripts];
  const allowed = allowedPackages(tree, root);
  const patches = ["postinstall", "prepare"].some((name) =>
    root.scripts.get(name)?.includes("patch-package"),
  );
  return [
    ...(patches ? ["patch-package"] : []),
    ...(allowed?.length === 0
      ? []
      : [["node", "-e", runScripts, "--", ...(allowed ?? [])].map(shellWord).join(" ")]),
  ];
}

// Dependencies on folders of the repository. pnpm and Yarn install a copy of the base's files.

interface LocalPackage {
  readonly name: string;
  /** The path of its package.json. */
  readonly manifest: string;
  /** The folder of the package that depends on it. */
  readonly user: string;
}

/** `file:` dependencies, and the workspaces that pnpm injects. */
function localPackages({ tree, root, members }: Workspace): readonly LocalPackage[] {
  const injectsAll = [".npmrc", "pnpm-workspace.yaml"].some((file) =>
    /^inject-?workspace-?packages\W+true/imu.test(readText(tree, file) ?? ""),
  );
  return [root, ...members].flatMap(({ folder: user, manifest: own }) =>
    dependenciesOf(own).flatMap(([name, spec]) => {
      const path = typeof spec === "string" ? /^(?:file:|(?=\.))(.+)/u.exec(spec)?.[1] : undefined;
      const isInjected = injectsAll || field(own, "dependenciesMeta", name, "injected") === true;
      const member = isInjected ? members.find((one) => one.name === name) : undefined;
      const manifest = path
        ? pathFrom(user, `${path}/package.json`)
        : member && `${member.folder}package.json`;
      return manifest && hasFile(tree, manifest) ? [{ name, manifest, user }] : [];
    }),
  );
}

/** Plug'n'Play, the default since Yarn 2, keeps copies in archives, which no job can update. */
const usesArchives = (tree: Tree, { isBerry }: PackageManager): boolean =>
  isBerry && (field(readYaml(tree, ".yarnrc.yml"), "nodeLinker") ?? "pnp") === "pnp";

/** Leaves a link to the sources alone. Of a copy, it replaces everything but `node_modules`. */
const copyAgain = `again() {
  to=$2node_modules/$3; [ -d "$to" ] || to=node_modules/$3
  case $(realpath -qe "$to") in "$PWD"/*node_modules/*) ;; *) return 0 ;; esac
  find "$to/" -mindepth 1 -maxdepth 1 ! -name node_modules -exec rm -rf {} + &&
  tar -cf - -C "$(dirname "$1")" --exclude=node_modules --exclude=.git . | tar -xmf - -C "$to"
}`;

/** Replaces each installed copy with the files of the tree under test. */
const refreshCommand = (packages: readonly LocalPackage[]): string =>
  [
    copyAgain,
    ...packages.map(({ manifest, user, name }) =>
      ["again", `./${manifest}`, `./${user}`, name].map(shellWord).join(" "),
    ),
  ].join(" && ");

// The packages of a repository: the one at its top, and those that it lists as workspaces.

export interface WorkspacePackage {
  /** Empty for the root; otherwise it ends with a slash. */
  readonly folder: string;
  readonly name: string;
  readonly manifest: unknown;
  readonly scripts: ReadonlyMap<string, string>;
  /** The names of its dependencies of every kind. */
  readonly dependencies: readonly string[];
}

export interface Workspace {
  readonly tree: Tree;
  readonly root: WorkspacePackage;
  readonly members: readonly WorkspacePackage[];
  /** Any package, by the steps that lead to its folder. It need not be a member. */
  readonly find: (from: WorkspacePackage, steps: readonly string[]) => WorkspacePackage;
}

/** Null without a readable package.json at the top. */
export function workspaceOf(tree: Tree): Workspace | null {
  const root = packageAt(tree, "");
  if (root.manifest === null) return null;
  const patterns = [
    field(root.manifest, "workspaces"),
    field(root.manifest, "workspaces", "packages"),
    field(readYaml(tree, "pnpm-workspace.yaml"), "packages"),
  ].flatMap(stringsOf);
  const members = [...tree.keys()]
    .filter((path) => path.endsWith("/package.json") && !path.includes("node_modules/"))
    .map((path) => path.slice(0, -"package.json".length))
    .filter((folder) => isSelected(patterns, [folder]))
    .sort()
    .map((folder) => packageAt(tree, folder));
  const find: Workspace["find"] = (from, steps) => {
    const manifest = pathFrom(from.folder, [...steps, "package.json"].join("/"));
    const folder = manifest.slice(0, -"package.json".length);
    return [root, ...members].find((one) => one.folder === folder) ?? packageAt(tree, folder);
  };
  return { tree, root, members, find };
}

/** Calls a script or a program in other packages, whichever they are. */
const reachesMembers = /\s(?:-r|--recursive|-F|--filter)\b|\b(?:turbo|nx|lerna|wireit)\b/u;
const ownTest = /(?:^|\/)(?:__)?(?:tests?|specs?)(?:__)?\/|[._-](?:test|spec)\.\w+$/u;

/**
 * The workspaces beside a tested top package that have no tests and that nothing else names, such
 * as a website. Their packages are often most of the install.
 */
function unusedMembers({ tree, root, members }: Workspace): readonly WorkspacePackage[] {
  const scripts = [...root.scripts].filter(([name]) =>
    /test|build|compile|generate|codegen|prepare|install|lint|type|check/u.test(name),
  );
  const commands = [
    ...scripts.map(([, text]) => text),
    ...["yml", "yaml"].map((ending) => readText(tree, `.github/quorum.${ending}`)),
  ].join("\n");
  // Without a build of its own, the top is built by building every workspace.
  if (!root.scripts.has("test") || !root.scripts.has("build") || reachesMembers.test(commands)) {
    return [];
  }
  const paths = [...tree.keys()];
  const imported = paths
    .filter((path) => /\.[cm]?[jt]sx?$/u.test(path))
    .filter((path) => !members.some(({ folder }) => path.startsWith(folder)))
    .flatMap((path) => readText(tree, path)?.match(/(?<=["'`])\.{1,2}\/[^"'`\n]+/gu) ?? []);
  const named = [commands, ...imported].join("\n");
  const isUsed = ({ folder, name, scripts: own }: WorkspacePackage): boolean =>
    own.has("test") ||
    paths.some((path) => path.startsWith(folder) && ownTest.test(path.slice(folder.length))) ||
    root.dependencies.includes(name) ||
    named.includes(folder.slice(0, -1)) ||
    (name !== "" && commands.includes(name));
  const used = new Set(members.filter(isUsed));
  // A set's iterator also visits what is added meanwhile.
  for (const { dependencies } of used) {
    for (const one of members) if (dependencies.includes(one.name)) used.add(one);
  }
  return members.filter((one) => !used.has(one));
}

const withoutText = (unused: readonly WorkspacePackage[]): string =>
  unused.length === 0
    ? ""
    : `, without the untested ${unused
        .map(({ folder }) => folder.slice(0, -1))
        .slice(0, 5)
        .join(", ")}`;

export const hasMember = (tree: Tree, folder: string): boolean =>
  workspaceOf(tree)?.members.some((one) => one.folder === `${folder}/`) === true;

export const dependencyKinds = [
  "dependencies",
  "devDependencies",
  "optionalDependencies",
  "peerDependencies",
];

export const dependenciesOf = (manifest: unknown) =>
  dependencyKinds.flatMap((kind) => entriesOf(field(manifest, kind)));

function packageAt(tree: Tree, folder: string): WorkspacePackage {
  const manifest = readJson(tree, `${folder}package.json`);
  const scripts = entriesOf(field(manifest, "scripts")).flatMap(([name, text]) =>
    typeof text === "string" && !text.includes("no test specified") ? [[name, text] as const] : [],
  );
  return {
    folder,
    name: stringsOf(field(manifest, "name"))[0] ?? "",
    manifest,
    scripts: new Map(scripts),
    dependencies: dependenciesOf(manifest).map(([name]) => name),
  };
}

/** Whether a pattern matches one of these names or folders, and no `!pattern` does. */
export function isSelected(patterns: readonly string[], names: readonly string[]): boolean {
  const parts = (path: string) => path.split("/").filter((one) => one !== "" && one !== ".");
  const hits = patterns.filter((pattern) =>
    names.some((name) => matchesParts(parts(pattern.replace(/^!/u, "")), parts(name))),
  );
  return hits.length > 0 && !hits.some((pattern) => pattern.startsWith("!"));
}

/** Glob matching, where `*` stays within a part and `**` is any number of parts. */
export function matchesParts(pattern: readonly string[], parts: readonly string[]): boolean {
  // In Git's patterns, `**` at the end needs a part to match, so both sides get one more.
  const pathOf = (all: readonly string[]): string =>
    [...all.map((part) => part.replaceAll("/", ":")), "end"].join("/");
  return compilePattern(`/${pathOf(pattern).replace(/[?[\\]/gu, "\\$&")}`)(pathOf(parts));
}
