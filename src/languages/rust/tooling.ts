// How Cargo packages and workspaces are installed, tested, formatted and set up.
import { no, ok } from "../../core/kernel.ts";
import { hasFolder, type Tree } from "../../core/tree.ts";
import {
  entriesOf,
  field,
  hasFile,
  pathFrom,
  readText,
  readToml,
  shellWord,
  stringsOf,
} from "../manifests.ts";
import {
  filesAbove,
  inOwnFolder,
  lockedInToml,
  urlsIn,
  withTomlVersion,
  type Dependency,
  type Packaging,
} from "../packages.ts";
import { fileLike, fileWith, usedTools, type StyleRow } from "../style.ts";
import { helperNode } from "../supervisor.ts";
import { foldersWith, type BuildCache } from "../testing.ts";
import {
  offlineVariables,
  registriesOf,
  type Install,
  type Starter,
  type TestCandidate,
  type ToolchainNeed,
  type Tooling,
} from "../tooling.ts";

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
function scopesOf(tree: Tree): readonly string[] {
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
  const cargo = "RUSTC_WORKSPACE_WRAPPER=env cargo";
  const hasClippy = usedTools(style, tree).some(({ row }) => row.name === "clippy");
  // Probes and Clippy need the dependencies in other forms than tests do.
  const compile = [
    scopesOf(tree)
      .map((scope) => `${cargo} test --no-run${scope}`)
      .join(" || "),
    `${cargo} build`,
    ...(hasClippy ? [`${cargo} check --workspace --all-targets`] : []),
  ];
  return [
    {
      manager: "cargo",
      shown: "cargo fetch",
      source: isLocked ? "Cargo.lock" : manifest,
      command: isLocked
        ? "cargo fetch --locked"
        : "CARGO_RESOLVER_INCOMPATIBLE_RUST_VERSIONS=fallback cargo fetch",
      precompile: [...compile, cleanOwnPackages].join("; "),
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
  return scopesOf(tree).flatMap((scope) =>
    ["", " --all-features"].map((features) => ({
      kind: "build file",
      command: `cargo test --no-fail-fast${scope}${features}`,
      source: manifest,
      build: null,
    })),
  );
}

// What Cargo and rustc keep of the tree's own packages. The install has their dependencies.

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
      fill: scopesOf(tree)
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

const fittingVersions = "export CARGO_RESOLVER_INCOMPATIBLE_RUST_VERSIONS=fallback";

function dependenciesIn(own: unknown) {
  const targets = entriesOf(field(own, "target")).map(([, table]) => table);
  return [own, field(own, "workspace"), ...targets].flatMap((table) =>
    entriesOf(table).flatMap(([key, list]) =>
      key.endsWith("dependencies") ? entriesOf(list) : [],
    ),
  );
}

function declared(tree: Tree, path: string): readonly Dependency[] {
  const own = readToml(tree, path);
  const patches = [field(own, "patch"), field(own, "replace")];
  const listed = dependenciesIn(own);
  const isElsewhere = (spec: unknown) =>
    ["path", "workspace", "git"].some((key) => field(spec, key));
  return [
    ...listed.flatMap(([name, spec]) =>
      isElsewhere(spec) ? [] : { name: stringsOf(field(spec, "package"))[0] ?? name },
    ),
    ...urlsIn(JSON.stringify(path.endsWith(manifest) ? [listed, patches] : own)),
  ];
}

/** What Cargo.lock records of a manifest. Features turn on optional dependencies of others. */
const lockedPartsOf = (own: unknown) => [
  dependenciesIn(own),
  ["package.name", "package.version", "workspace.members", "workspace.package.version"]
    .concat("features", "patch", "replace")
    .map((keys) => field(own, ...keys.split("."))),
];

/** Cargo raises format 3 to 4, which differs only in how it escapes the URLs of Git. */
const inOldFormat = (text: string, old: string): string =>
  /^version = 3$/mu.test(old)
    ? text
        .replace(/^version = 4$/mu, "version = 3")
        .replace(/"git\+.*/gu, (url) => decodeURIComponent(url))
    : text;

/** Adds a crate with `cargo add`. */
export const packaging: Packaging = {
  manifests: /(?:^|\/)Cargo\.toml$/u,
  names: /^[\w-]+$/u,
  ecosystem: "rust",
  registries: registriesOf.cargo,
  locked: lockedInToml,
  inputs: /(?:^|\/)(?:Cargo\.toml|\.cargo\/config(?:\.toml)?)$/u,
  declared,
  locks: /(?:^|\/)Cargo\.lock$/u,
  lock: inOwnFolder((tree) =>
    hasFile(tree, manifest) && !hasFolder(tree, "vendor")
      ? {
          command: `${fittingVersions} && cargo update --workspace`,
          finish: inOldFormat,
          basis: foldersWith(tree, /^Cargo\.toml$/u)
            .toSorted()
            .map((folder) => lockedPartsOf(readToml(tree, folder + manifest))),
        }
      : null,
  ),
  add(tree, wanted) {
    const { name, version, dev, manifest } = wanted;
    const text = version && withTomlVersion(readText(tree, manifest) ?? "", name, version);
    if (text) return ok({ text });
    const own = readToml(tree, manifest);
    if (dependenciesIn(own).some(([one, spec]) => one === name && field(spec, "workspace")))
      return no(`the version of ${name} stands in the workspace's manifest; name that`);
    if (field(own, "package") === undefined) {
      return no(`${manifest} has no [package]; name the manifest of a member`);
    }
    const at = `--manifest-path ${shellWord(manifest)}`;
    const spec = version === null ? name : `${name}@${version}`;
    return ok({
      command:
        `${fittingVersions} && ` +
        `cargo add ${at}${dev ? " --dev" : ""} ${spec} && cargo fetch ${at}`,
      lockfiles: filesAbove(tree, wanted, /^Cargo\.lock$/u),
    });
  },
};

/** A new Rust library. */
export const starters: readonly Starter[] = [
  {
    id: "rust",
    language: "Rust",
    runner: "cargo test",
    layout: () => "code in src/, public entry src/lib.rs, tests in tests/*.rs",
    manifest: "Cargo.toml",
    packages: [],
    toolchain: {
      name: "Rust",
      command: "rustc --version",
      lineOf: (major, minor) => `${major}.${minor}`,
      // Rust has no periods of support. This is the first release with the edition below.
      oldestIn: () => "1.85",
    },
    test: { command: "cargo test --no-fail-fast" },
    testPaths: /^tests\/[\w-]+\.rs$/u,
    files: (name, version) => ({
      "Cargo.toml": [
        "[package]",
        `name = "${name}"`,
        'version = "0.1.0"',
        'edition = "2024"',
        `rust-version = "${version}"`,
      ],
      "Cargo.lock": ["version = 4", "", "[[package]]", `name = "${name}"`, 'version = "0.1.0"'],
      "src/lib.rs": [`//! The public interface of ${name}.`],
      "tests/package.rs": [
        `use ${name.replaceAll("-", "_")} as _;`,
        "",
        "#[test]",
        "fn package_links() {",
        `    assert_eq!(env!("CARGO_PKG_NAME"), "${name}");`,
        "}",
      ],
    }),
    ignored: ["target/"],
    steps: ["- run: rustup update stable", "- run: cargo test --locked"],
  },
];

/** Rust's formatter and linter. Both work on whole crates. */
export const style: readonly StyleRow[] = [
  {
    name: "rustfmt",
    extensions: "rs",
    call: /^(?:cargo (?:\+\S+ )?fmt|rustfmt)\b/u,
    configuredIn: (tree) => fileLike(tree, /^\.?rustfmt\.toml$/u),
    commands: () => ({ format: "cargo fmt --all", probe: "cargo fmt --version" }),
  },
  {
    name: "clippy",
    extensions: "rs",
    call: /^(?:cargo (?:\+\S+ )?)?clippy\b/u,
    options: /-[ADW] ?clippy::\w+/u,
    configuredIn: (tree) =>
      fileLike(tree, /^\.?clippy\.toml$/u) ?? fileWith(tree, ["Cargo.toml"], /lints\.clippy\]/u),
    commands: (options) => ({
      // An error in one crate would hide the complaints about those that depend on it.
      lint:
        "cargo clippy --workspace --all-targets --message-format=short -- " +
        `--cap-lints=warn${options}`,
      probe: "cargo clippy --version",
      unresolved: String.raw`error\[E\d+\]`,
    }),
  },
];
