// What Cargo and rustc keep of the tree's own packages. The install has their dependencies.
import { field, hasFile, pathFrom, readToml, stringsOf } from "../manifests.ts";
import type { Tree } from "../../core/tree.ts";
import { type BuildCache, foldersWith } from "../caches.ts";
import { helperNode } from "../supervisor.ts";
import { scopes } from "./tooling.ts";

const plainCargo = /^cargo (?:build|check|clippy|test)(?: [\w=,:-]+)*$/u;
/** A comparison script runs only the program that Cargo has just built for it. */
const scriptBuild = `${helperNode} .quorum-build.cjs && `;

export function caches(tree: Tree): readonly BuildCache[] {
  if (!hasFile(tree, "Cargo.toml")) return [];
  const buildScripts = foldersWith(tree, /^Cargo\.toml$/u).map((folder) => {
    const [named] = stringsOf(field(readToml(tree, `${folder}Cargo.toml`), "package", "build"));
    return pathFrom(folder, named ?? "build.rs");
  });
  return [
    { paths: ["target/debug/incremental"], env: { CARGO_INCREMENTAL: "1" } },
    {
      // The programs in target/debug itself are left out, so only Cargo can put one there.
      paths: ["deps", ".fingerprint", "build"].map((name) => `target/debug/${name}`),
      fill: scopes(tree)
        .map((scope) => `cargo test --no-run${scope}`)
        .join(" || "),
      // Macros read other files without telling Cargo.
      sources: /\.rs$/u,
      standalone: /(?:^|\/)tests\/[^/]+\.rs$/u,
      volatile: buildScripts,
      isRenewedBy: (command) => plainCargo.test(command) || command.startsWith(scriptBuild),
    },
  ];
}
