// Adds a crate with `cargo add`.
import { no, ok } from "../../core/kernel.ts";
import { filesAbove, lockedInToml, type Packaging } from "../packages.ts";
import { field, readToml, shellWord } from "../manifests.ts";

export const packaging: Packaging = {
  manifests: /(?:^|\/)Cargo\.toml$/u,
  names: /^[\w-]+$/u,
  ecosystem: "rust",
  locked: lockedInToml,
  add(tree, wanted) {
    const { name, version, dev, manifest } = wanted;
    if (field(readToml(tree, manifest), "package") === undefined) {
      return no(`${manifest} has no [package]; name the manifest of a member`);
    }
    const at = `--manifest-path ${shellWord(manifest)}`;
    const spec = version === null ? name : `${name}@${version}`;
    return ok({
      command:
        "export CARGO_RESOLVER_INCOMPATIBLE_RUST_VERSIONS=fallback && " +
        `cargo add ${at}${dev ? " --dev" : ""} ${spec} && cargo fetch ${at}`,
      lockfiles: filesAbove(tree, wanted, /^Cargo\.lock$/u),
    });
  },
};
