// What a language's tests need from the host. A language without a toolchain uses system programs.
import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { join } from "node:path";
import type { SandboxOptions } from "../../../sandbox/sandbox.ts";
import type { Checkout } from "../checkout.ts";

/** Null if the checkout does not use it. Runs nothing of the checkout; may throw Refusal. */
export type Toolchain = (checkout: Checkout) => {
  readonly options: SandboxOptions;
  /** What was found, for the user. */
  readonly summary: string;
} | null;

/** Asked outside the checkout, whose settings could name a program to download or to run. */
export function rootOf(program: string, ...args: readonly string[]): string | null {
  const said = spawnSync(program, args, { cwd: "/", encoding: "utf8", timeout: 20_000 });
  const root = said.status === 0 ? said.stdout.trim() : "";
  return root !== "" && existsSync(join(root, "bin", program)) ? realpathSync(root) : null;
}
