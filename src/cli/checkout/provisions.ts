// What the tests of a checkout need beside its commit: its packages and generated files.
import { listed } from "../../core/verify/verdict.ts";
import type { SandboxOptions } from "../../adapters/sandbox/sandbox.ts";
import { type Checkout, originOf } from "./checkout.ts";
import { generatedOf } from "./generated.ts";
import { modulesOf } from "./installed/node.ts";
import { interpreterOf, venvOf } from "./installed/python.ts";

export interface Provisions {
  readonly options: Required<Pick<SandboxOptions, "local" | "generated">>;
  /** Why packages that are installed are not used. */
  readonly unfit: readonly string[];
  /** Lines that say what is left out or added; the sandbox names the packages that it uses. */
  readonly lines: readonly string[];
}

/**
 * Nothing of the checkout is executed. Throws Refusal when a manifest is malformed.
 * @param python an interpreter whose own packages count if the checkout has no environment.
 */
export function provisionsOf(checkout: Checkout, python: string | null = null): Provisions {
  const environment = venvOf(checkout) ?? (python ? interpreterOf(checkout, python) : null);
  const found = [modulesOf(checkout), environment].filter((one) => one !== null);
  const local = {
    path: checkout.path,
    origin: originOf(checkout),
    installed: found.flatMap((one) => (one.ok ? one.value : [])),
    read: (file: string) => checkout.read(file),
  };
  const generated = generatedOf(checkout);
  const names = listed([...generated.keys()]);
  const unfit = found.flatMap((one) => (one.ok ? [] : one.error));
  return {
    unfit,
    options: { local, generated },
    lines: [
      ...unfit.map((why) => `not used, so Quorum installs: ${why}`),
      ...(names === "" ? [] : [`generated files that tests see as they are now: ${names}`]),
    ],
  };
}
