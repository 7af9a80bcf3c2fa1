// Which text may name a conda-forge package, and which releases a range stands for.
import { expect, it } from "vitest";
import { parseSpec, specWithin } from "../../../src/adapters/sandbox/micromamba.ts";
import { assert } from "../../../src/core/kernel.ts";

it.each([
  ["libpq", "libpq"],
  [" LibPQ == 16.4 ", "libpq=16.4"],
  ["libpq=16.*", "libpq=16"],
  ["ruamel.yaml>=0.18", "ruamel.yaml>=0.18"],
  ["openssl=1.1.1w", "openssl=1.1.1w"],
])("%j is the package %s", (text, spec) => {
  expect(parseSpec(text)).toBe(spec);
});

it.each([
  "",
  "other::libpq",
  "libpq[channel=other]",
  "https://example.test/libpq-1-0.conda",
  "./libpq",
  "libpq-1-0.conda",
  "libpq=1.tar.bz2",
  "--channel=other",
  "-c",
  "libpq zlib",
  "libpq\nzlib",
  "lib*",
  "$(id)",
])("%j is no package", (text) => {
  expect(parseSpec(text)).toBeNull();
});

it.each([
  ["python", "3.14", "<=3.13", "python ==3.14.0|==3.14.10"],
  ["python", ">=3.12", "<=3.13", "python ==3.12.1|==3.13.2"],
  ["python", ">=3.14", "<=3.13", "python ==3.14.0|==3.14.10"],
  ["python", "3.9", "*", null],
  ["openjdk", ">=9", "<=8", "openjdk ==11.0.9.1|==11.1"],
])("%s %s, preferably %s, is %s", (text, range, preferred, spec) => {
  const available = {
    python: ["3.15.0", "3.14.10", "3.14.0rc1", "3.14.0", "3.14.0", "3.13.2", "3.12.1"],
    openjdk: ["7.0.1", "11.0.9.1", "11.1", "17.0.1"],
  }[text];
  const name = parseSpec(text);
  assert(name !== null && available !== undefined, "the table names a package");
  expect(specWithin(name, available, range, preferred)).toBe(spec);
});
