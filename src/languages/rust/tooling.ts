// How Cargo packages and workspaces are installed and tested.
import { field, hasFile, readText, readToml, stringsOf } from "../manifests.ts";
import type { Install, TestCandidate, ToolchainNeed, Tooling } from "../tooling.ts";
import type { Tree } from "../../core/tree.ts";
import { offlineVariables, registriesOf } from "../registries.ts";

export const tooling: Tooling = { toolchains, installs, hasMember, testCandidates };

const manifest = "Cargo.toml";
const pinned = /^(?:\d+(?:\.\d+){1,2}|(?:nightly|beta)[\d-]*)/u;
const release = /^\d+(?:\.\d+){1,2}/u;

function toolchains(tree: Tree): readonly ToolchainNeed[] {
  return hasFile(tree, manifest) ? [{ program: "cargo", version: versionOf(tree) }] : [];
}

function hasMember(tree: Tree, folder: string): boolean {
  const isWorkspace = (at: string) =>
    field(readToml(tree, at + manifest), "workspace") !== undefined;
  return isWorkspace("") && !isWorkspace(`${folder}/`) && !hasFile(tree, `${folder}/Cargo.lock`);
}

function versionOf(tree: Tree): ToolchainNeed["version"] {
  for (const source of ["rust-toolchain", "rust-toolchain.toml"]) {
    const [channel] = stringsOf(field(readToml(tree, source), "toolchain", "channel"));
    const range = pinned.exec(channel ?? readText(tree, source) ?? "")?.[0];
    if (range !== undefined) return { range, source };
  }
  const top = readToml(tree, manifest);
  const least = [top, field(top, "workspace")]
    .flatMap((table) => stringsOf(field(table, "package", "rust-version")))
    .find((version) => release.test(version));
  return least === undefined ? null : { range: `>=${least}`, source: manifest };
}

/** In a package that is also a workspace, plain `cargo test` leaves the members out. */
export function scopes(tree: Tree): readonly string[] {
  const top = readToml(tree, manifest);
  const hasMembers = field(top, "package") !== undefined && field(top, "workspace") !== undefined;
  const hasDefault = field(top, "workspace", "default-members") !== undefined;
  return hasMembers && !hasDefault ? [" --workspace", ""] : [""];
}

/** Cargo trusts modification times, so nothing compiled from the tree's own packages is kept. */
const cleanOwnPackages =
  "cargo clean $(cargo tree --workspace --prefix none --color never | " +
  String.raw`sed -n 's|^\([^ ]*\) .*(/.*|-p \1|p' | sort -u) || cargo clean`;

function installs(tree: Tree): readonly Install[] {
  if (!hasFile(tree, manifest)) return [];
  const isLocked = hasFile(tree, "Cargo.lock");
  // A wrapper changes the members' hashes, so no job reuses them even if cleaning is cut short.
  const compile = scopes(tree).map(
    (scope) => `RUSTC_WORKSPACE_WRAPPER=env cargo test --no-run${scope}`,
  );
  return [
    {
      manager: "cargo",
      shown: "cargo fetch",
      source: isLocked ? "Cargo.lock" : manifest,
      command: isLocked
        ? "cargo fetch --locked"
        : "CARGO_RESOLVER_INCOMPATIBLE_RUST_VERSIONS=fallback cargo fetch",
      precompile: `${compile.join(" || ")}; ${cleanOwnPackages}`,
      inputs: [...tree.keys()].filter((path) =>
        /(?:^|\/)(?:Cargo\.(?:toml|lock)|(?:\.cargo\/config|rust-toolchain)(?:\.toml)?)$/u.test(
          path,
        ),
      ),
      registries: registriesOf.cargo,
      programs: [],
      // Without debug information and incremental state, builds are a fraction of the size.
      env: { ...offlineVariables.cargo, CARGO_INCREMENTAL: "0", CARGO_PROFILE_DEV_DEBUG: "0" },
    },
  ];
}

function testCandidates(tree: Tree): readonly TestCandidate[] {
  if (!hasFile(tree, manifest)) return [];
  // Some tests compile only with optional features.
  return scopes(tree).flatMap((scope) =>
    ["", " --all-features"].map((features) => ({
      kind: "build file",
      command: `cargo test --no-fail-fast${scope}${features}`,
      source: manifest,
      build: null,
    })),
  );
}
