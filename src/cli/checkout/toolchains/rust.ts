// The host's Rust toolchain.
import { rootOf, type Toolchain } from "./toolchain.ts";

export const rust: Toolchain = (checkout) => {
  if (checkout.read("Cargo.toml") === null) return null;
  const root = rootOf("rustc", "--print", "sysroot");
  return root === null ? null : { options: { rust: root }, summary: `Rust from ${root}` };
};
