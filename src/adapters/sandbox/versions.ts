// Which packages and versions are asked of conda-forge. Other text never reaches micromamba.
import semver from "semver";
import type { Brand } from "../../core/kernel.ts";

/** One package, with the versions that will do. It names no channel, address, file or option. */
export type Spec = Brand<string, "Spec">;

const specPattern =
  /^([a-z\d_][a-z\d_.+-]{0,79})\s*(?:(==?|[<>]=?)\s*(\d[\w.]{0,31}?)(?:\.?\*)?)?$/u;
/** micromamba takes these for files. */
const fileName = /\.(?:conda|bz2|whl|gz)$/u;
const release = /^\d+(?:\.\d+)*$/u;
/** Their second number changes what programs can rely on, as the first does elsewhere. */
const minorLines = /^(?:python|ruby|rust|go-nocgo)$/u;

/** Reads `name` or `name=version`, also with another comparison. @returns null for other text. */
export function parseSpec(text: string): Spec | null {
  const [, name, comparison = "", version = ""] = specPattern.exec(text.trim().toLowerCase()) ?? [];
  if (name === undefined || fileName.test(name) || fileName.test(version)) return null;
  return `${name}${comparison.replace("==", "=")}${version}` as Spec;
}

/** The range itself, then the same minor version, the same major one, a newer one, and any. */
export function widening(range: string): readonly string[] {
  const least = leastOf(range);
  if (least === null) return [...new Set([range, "*"])];
  const { major, minor, version } = least;
  return [...new Set([range, `${major}.${minor}`, `^${version}`, `${major}`, `>=${version}`, "*"])];
}

export const leastOf = (range: string): semver.SemVer | null =>
  semver.validRange(range) && range !== "*" ? semver.minVersion(range) : null;

/**
 * Lists the releases from which the solver takes the newest that runs on this machine.
 * @param preferred if no release of the range satisfies this too, the range's oldest line is taken.
 * @returns null if the range has no release.
 */
export function specWithin(
  name: Spec,
  available: readonly string[],
  range: string,
  preferred: string,
): Spec | null {
  const fitting = [...new Set(available)]
    .flatMap((text) => {
      const version = release.test(text) ? semver.coerce(text) : null;
      return version && semver.satisfies(version, range) ? [{ text, version }] : [];
    })
    .toSorted((a, b) => semver.compare(a.version, b.version));
  const oldest = fitting[0]?.version;
  if (oldest === undefined) return null;
  const line = minorLines.test(name) ? `${oldest.major}.${oldest.minor}` : `${oldest.major}`;
  const within = (limit: string) => fitting.filter((one) => semver.satisfies(one.version, limit));
  const chosen = within(preferred).length > 0 ? within(preferred) : within(line);
  return `${name} ${chosen.map(({ text }) => `==${text}`).join("|")}` as Spec;
}
