// Looks up the versions that a unit's new packages resolved to. A failure never holds the unit up.
import { advisoryQuery } from "../model.ts";
import { packageText, type Package } from "../../../languages/packages.ts";
import type { AdvisoryCheck, PreparedFile } from "../model/prepared.ts";
import type { Tree } from "../../../core/tree.ts";
import { OutsideError, type Repository } from "../../../engine/ports.ts";

const foundMax = 10;

/** @param files what adding the packages made of `before`. */
export async function checkAdvisories(
  { advisories }: Pick<Repository, "advisories">,
  packages: readonly Package[],
  before: Tree,
  files: readonly PreparedFile[],
): Promise<readonly AdvisoryCheck[]> {
  const check = async (one: Package): Promise<AdvisoryCheck> => {
    const query = advisoryQuery(one, before, files);
    const about = { package: packageText(one), versions: query?.versions ?? [], found: [] };
    if (!advisories) return { ...about, unchecked: "a local run does not ask GitHub" };
    if (query === null) return { ...about, unchecked: "its version is not fixed" };
    try {
      return { ...about, found: (await advisories(query)).slice(0, foundMax) };
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
      return { ...about, unchecked: "GitHub's advisory database could not be read" };
    }
  };
  const checks = [];
  for (const one of packages) checks.push(await check(one));
  return checks;
}
