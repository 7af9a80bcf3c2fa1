// A retired setting is refused with its upgrade step.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { retiredKeys } from "../../../src/core/config/settings.ts";

const changelog = readFileSync(new URL("../../../CHANGELOG.md", import.meta.url), "utf8");

it.each(retiredKeys)("refuses %s, and names a step that the changelog has", (path) => {
  const [group, key] = path.split(".");
  expect(parseConfig(`${group}: { ${key}: 1 }`)).toEqual({
    ok: false,
    error: [`delete "${path}"; see the upgrade step for \`${path}\` in Quorum's CHANGELOG.md`],
  });
  expect(changelog).toContain(`\`${path}\``);
});
