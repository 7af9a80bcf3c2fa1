// What the tests of a checkout need beside its commit: packages, toolchains and generated files.
import { listed } from "../../core/verify/verdict.ts";
import type { SandboxOptions } from "../../sandbox/sandbox.ts";
import type { Checkout } from "./checkout.ts";
import { generatedOf } from "./generated.ts";
import { go } from "./toolchains/go.ts";
import { node } from "./toolchains/node.ts";
import { python } from "./toolchains/python.ts";
import { rust } from "./toolchains/rust.ts";

const toolchains = [node, python, go, rust];

export interface Provisions {
  readonly options: SandboxOptions;
  /** Lines that name all of it for a person. */
  readonly lines: readonly string[];
}

/** Nothing of the checkout is executed. Throws Refusal where what is installed cannot be used. */
export function provisionsOf(checkout: Checkout): Provisions {
  const found = toolchains.flatMap((toolchain) => toolchain(checkout) ?? []);
  const summary = found.map((one) => one.summary).join("; ");
  const generated = generatedOf(checkout);
  const names = listed([...generated.keys()]);
  return {
    options: found.reduce<SandboxOptions>((all, one) => ({ ...all, ...one.options }), {
      generated,
    }),
    lines: [
      `dependencies: ${summary || "no package.json: no dependencies"}`,
      ...(names === "" ? [] : [`generated files that tests see as they are now: ${names}`]),
    ],
  };
}
