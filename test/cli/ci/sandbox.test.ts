// What a check says about the packages that it finds in a checkout.
import { expect, it } from "vitest";
import { openCheckout } from "../../../src/cli/checkout/checkout.ts";
import { provisionsForCheck } from "../../../src/cli/ci/sandbox.ts";
import { repositoryAfter } from "../checkout/repository.ts";

it("says outside CI, too, why installed packages are not used", () => {
  const path = repositoryAfter(`
    echo '{ "dependencies": { "zod": "4" } }' > package.json
    save second; mkdir node_modules`);
  const lines: string[] = [];
  provisionsForCheck(openCheckout(path), {}, (line) => lines.push(line));
  expect(lines).toEqual([
    expect.stringMatching(/^not used, so Quorum installs: .*zod is missing$/u),
  ]);
});
