// Installs a repository's packages with its own package manager.
import { readText } from "../manifests.ts";
import type { Install, InstallOptions } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { npm, offlineVariables, registriesOf } from "../registries.ts";
import { forbidsScripts, scriptSteps } from "./install-scripts.ts";
import { localPackages, refreshCommand } from "./local-packages.ts";
import { managerOf, type Manager } from "./manager.ts";
import { workspaceOf } from "./workspace.ts";

export const berryProxy = "YARN_HTTP_PROXY=$HTTP_PROXY YARN_HTTPS_PROXY=$HTTPS_PROXY";
export const registry = npm;
const managerHome = "~/.package-manager";
const settings =
  /^(?:\.npmrc|bunfig\.toml|\.yarnrc(?:\.yml)?|pnpm-workspace\.yaml|\.pnpmfile\.\w+)$/u;
const settingsFolders = /^(?:\.yarn|patches)\//u;

/** Makes node-gyp use the headers of the running Node.js, which it would otherwise download. */
export const localHeaders = `npm_config_nodedir="$(node -p 'path.dirname(process.execPath)')/.."`;

/**
 * Yarn 1 stops reading a download while it unpacks it, and takes 30 s of that for a network fault.
 * On a busy machine, a package with many files fails that way in every attempt.
 */
export const yarnPatience = "echo 'network-timeout 3600000' >> ~/.yarnrc";

export const commitsPackages = (tree: Tree): boolean =>
  [...tree.keys()].some((path) => path.startsWith("node_modules/"));

/** None for a package without dependencies, or one that commits them. */
export function installs(tree: Tree, options: InstallOptions): readonly Install[] {
  const { scripts } = options;
  const workspace = workspaceOf(tree);
  const paths = [...tree.keys()];
  if (workspace === null || commitsPackages(tree)) return [];
  const packages = [workspace.root, ...workspace.members];
  if (packages.length === 1 && workspace.root.dependencies.length === 0) return [];
  const manager = managerOf(tree, options);
  const local = localPackages(tree, workspace);
  const files = new Set([
    manager.lockfile,
    ...local.map((one) => one.manifest),
    ...packages.map((one) => `${one.folder}package.json`),
  ]);
  const buildsLater = scripts === "offline" && !forbidsScripts(tree);
  const build = [
    `export ${localHeaders} JOBS=max`,
    ...scriptSteps(tree, workspace.root, manager),
    `${removeOwnBuild} || true`,
  ];
  const steps = [
    ...(scripts === true ? [`export ${localHeaders}`] : []),
    ...managerSetup(tree, manager),
    installCommand(manager, scripts === true),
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
      source: manager.lockfile ?? "package.json",
      inputs: paths
        .filter((path) => files.has(path) || settings.test(path) || settingsFolders.test(path))
        .sort(),
      registries: registriesOf.npm,
      programs: ["node_modules/.bin", ...(manager.spec === null ? [] : [`${managerHome}/bin`])],
      env: offlineVariables.npm,
      skippedScripts,
    },
  ];
}

/** The steps after which the package manager can be called. */
export const managerSetup = (tree: Tree, manager: Manager): readonly string[] => [
  "export npm_config_audit=false npm_config_fund=false npm_config_update_notifier=false",
  ...(manager.spec === null ? [] : managerSteps(manager.spec)),
  ...(manager.program === "yarn" ? yarnRegistry(tree, manager) : []),
];

const managerSteps = (spec: string): readonly string[] => [
  `npm install --global --ignore-scripts --prefix ${managerHome} ${spec}`,
  `PATH=${managerHome}/bin:$PATH`,
];

/** Yarn's default registry is an alias of npm's. With npm's, operators have one to configure. */
function yarnRegistry(tree: Tree, { isBerry, lockfile }: Manager): readonly string[] {
  if (isBerry) return [`echo 'npmRegistryServer: ${registry}' > ~/.yarnrc.yml`];
  const hasOwn = /^registry\b/mu.test(readText(tree, ".npmrc") ?? "");
  return [
    "printf 'disable-self-update-check true\\nignore-engines true\\n' > ~/.yarnrc",
    yarnPatience,
    ...(hasOwn ? [] : [`echo 'registry "${registry}"' >> ~/.yarnrc`]),
    ...(lockfile ? [`sed -i 's#https://registry.yarnpkg.com#${registry}#' yarn.lock`] : []),
  ];
}

function installCommand({ program, isBerry, lockfile }: Manager, scripts: boolean): string {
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
  return [...new Set([...output.matchAll(listed)].map(([, name = ""]) => name))].sort();
}
