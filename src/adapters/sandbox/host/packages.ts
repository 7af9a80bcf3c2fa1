// A recipe's native libraries and programs, and the variables by which builds and tests find them.
import { existsSync } from "node:fs";
import { ok, no, type Result } from "../../../core/kernel.ts";
import type { PrepareFailure } from "../../../core/verify/sandbox-port.ts";
import type { Fetch, Part } from "./toolchains.ts";
import { combined } from "../provision.ts";

/** @param fetch null if nothing may be installed. */
export async function providePackages(
  packages: readonly string[],
  fetch: Fetch | null,
): Promise<Result<Part, PrepareFailure>> {
  const nothing = { provision: combined(), lines: [], warnings: [] };
  if (packages.length === 0) return ok(nothing);
  if (fetch === null) {
    const warning = "The recipe's packages are not installed, because `install.enabled` is false.";
    return ok({ ...nothing, warnings: [warning] });
  }
  const finder = existsSync("/usr/bin/pkg-config") ? [] : ["pkg-config"];
  const fetched = await fetch({ label: "packages", packages: [...packages, ...finder] });
  if (!fetched.ok) {
    const because = `The recipe's packages are missing. ${fetched.error.because}`;
    return no({ ...fetched.error, because });
  }
  const { provision, prefix, versions } = fetched.value;
  const env = {
    CPATH: `${prefix}/include`,
    LIBRARY_PATH: `${prefix}/lib`,
    // A process loads one copy of a library such as OpenSSL, and these packages need the newer one.
    LD_LIBRARY_PATH: `${prefix}/lib`,
    PKG_CONFIG_PATH: `${prefix}/lib/pkgconfig:${prefix}/share/pkgconfig`,
    CMAKE_PREFIX_PATH: prefix,
  };
  // The line is part of each install's key, so what was built against other versions is rebuilt.
  const names = packages.map((text) => /[\w.+-]+/u.exec(text.toLowerCase())?.[0] ?? text);
  const listed = names.map((name) => `${name} ${versions.get(name) ?? ""}`.trim()).join(", ");
  const lines = [`packages: ${listed} from conda-forge`];
  return ok({ provision: combined(provision, { env }), lines, warnings: [] });
}
