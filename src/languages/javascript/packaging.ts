// Adds a package with npm, pnpm or Yarn.
import { no, ok } from "../../core/kernel.ts";
import { folderOf, type Packaging } from "../packages.ts";
import { shellWord } from "../manifests.ts";
import { berryProxy, managerSetup, registry } from "./install.ts";
import { managerOf, type Manager } from "./manager.ts";
import { workspaceOf } from "./workspace.ts";

/** Puts back the URLs that `managerSetup` changed. */
const restoreHosts =
  `awk 'NR == FNR { k = $0; sub("https://registry.yarnpkg.com", "${registry}", k); was[k] = $0; ` +
  "next } { print (($0 in was) ? was[$0] : $0) }' /tmp/old.lock yarn.lock >/tmp/new.lock && " +
  "cp /tmp/new.lock yarn.lock";

export const packaging: Packaging = {
  manifests: /(?:^|\/)package\.json$/u,
  // `user/repo` would be fetched from GitHub.
  names: /^(?:@[\w.-]+\/)?[\w.-]+$/u,
  ecosystem: "npm",
  locked: (name) => [
    String.raw`[/"]node_modules/${name}": \{\s*"version": "(.+?)"`,
    String.raw`^  '?/?${name}[@/](\d[\w.+-]*)`,
    String.raw`^"?${name}@.*:\r?\n  version:? "?([\w.+-]+)`,
  ],
  add(tree, wanted) {
    const folder = folderOf(wanted);
    if (folder !== "" && !workspaceOf(tree)?.members.some((one) => one.folder === folder)) {
      return no(`${wanted.manifest} is not in a workspace of the top package.json`);
    }
    const foreign = [...tree.keys()].find((path) =>
      /^(?:node_modules\/|\.yarn\/cache\/|\.pnp\.cjs$|(?:bun|deno)\.lockb?$)/u.test(path),
    );
    if (foreign) return no(`Quorum cannot update ${foreign}, so a person has to add packages`);
    const manager = managerOf(tree);
    const spec = wanted.version === null ? wanted.name : `${wanted.name}@${wanted.version}`;
    const add = `${addCommand(manager)}${wanted.dev ? " -D" : ""} ${spec}`;
    const steps = [...managerSetup(tree, manager), `(cd ${shellWord(`./${folder}`)} && ${add})`];
    const hasUrls = manager.lockfile === "yarn.lock" && !manager.isBerry;
    return ok({
      command: (hasUrls ? ["cp yarn.lock /tmp/old.lock", ...steps, restoreHosts] : steps).join(
        " && ",
      ),
      registries: [`${registry}/`],
      lockfiles: [manager.lockfile ?? [], "pnpm-workspace.yaml"].flat(),
    });
  },
};

function addCommand({ program, isBerry }: Manager): string {
  if (isBerry) return `${berryProxy} yarn add --mode=update-lockfile`;
  if (program === "yarn") return "yarn add --ignore-scripts --ignore-workspace-root-check";
  if (program === "pnpm") {
    // It refuses to work beside packages that another store provided.
    const elsewhere = "--config.modules-dir=.unused --config.engine-strict=false";
    return `pnpm add --lockfile-only --ignore-scripts --ignore-workspace-root-check ${elsewhere}`;
  }
  return "npm install --package-lock-only --ignore-scripts --engine-strict=false";
}
