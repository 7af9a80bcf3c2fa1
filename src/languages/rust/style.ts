// Rust's formatter and linter. Both work on whole crates.
import { fileLike, fileWith, type StyleRow } from "../style.ts";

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
