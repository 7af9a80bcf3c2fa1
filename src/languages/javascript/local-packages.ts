// Dependencies on folders of the repository. pnpm and Yarn install a copy of the base's files.
import { field, hasFile, pathFrom, readText, shellWord } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";
import { dependenciesOf, type Workspace } from "./workspace.ts";

interface LocalPackage {
  readonly name: string;
  /** The path of its package.json. */
  readonly manifest: string;
  /** The folder of the package that depends on it. */
  readonly user: string;
}

/** `file:` dependencies, and the workspaces that pnpm injects. */
export function localPackages(tree: Tree, { root, members }: Workspace): readonly LocalPackage[] {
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

/** A link to the sources needs nothing. A copy keeps only its own dependencies. */
const copyAgain = `again() {
  to=$2node_modules/$3; [ -d "$to" ] || to=node_modules/$3
  case $(realpath -qe "$to") in "$PWD"/*node_modules/*) ;; *) return 0 ;; esac
  find "$to/" -mindepth 1 -maxdepth 1 ! -name node_modules -exec rm -rf {} + &&
  tar -cf - -C "$(dirname "$1")" --exclude=node_modules --exclude=.git . | tar -xmf - -C "$to"
}`;

/** Replaces each installed copy with the files of the tree under test. */
export const refreshCommand = (packages: readonly LocalPackage[]): string =>
  [
    copyAgain,
    ...packages.map(({ manifest, user, name }) =>
      ["again", `./${manifest}`, `./${user}`, name].map(shellWord).join(" "),
    ),
  ].join(" && ");
