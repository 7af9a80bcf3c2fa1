// The commands that use micromamba, and the specs of packages that they accept. Each command runs
// in a sandbox, as an install does.
import semver from "semver";
import type { Brand } from "../../core/kernel.ts";
import { shellWord } from "../../languages/manifests.ts";
import type { CondaRequest } from "./provision.ts";

export const channel = "https://conda.anaconda.org/conda-forge/";

export const platform = process.arch === "arm64" ? "linux-aarch64" : "linux-64";

export const insideClient = "/opt/micromamba/micromamba";
export const insideIndex = "/opt/micromamba/index";

/** Where each command leaves its result, below the tree. */
export const results = {
  index: "root/pkgs/cache",
  search: "search.json",
  environment: "environment",
} as const;

/** Shards would be fetched during each solve, so the whole index is read and kept instead. */
const micromamba = (verb: string): string =>
  `MAMBA_ROOT_PREFIX=/w/root MAMBA_USE_SHARDED_REPODATA=false ${insideClient} ${verb} --no-rc ` +
  `--override-channels --channel ${channel.slice(0, -1)} --ssl-verify "$SSL_CERT_FILE"`;

const leastVersion = "2.9";

const orFail = (check: string, error: string): string =>
  `${check} || { echo "error: ${error}"; exit 1; }`;

/** A search succeeds without the platform's index, and would then find no toolchain for days. */
export const indexCommand = [
  `version=$(${insideClient} --version)`,
  orFail(
    `printf '%s\\n' ${leastVersion} "$version" | sort -CV`,
    `micromamba ${leastVersion} or newer is needed, not \${version:-one that does not start}`,
  ),
  `${micromamba("search")} no-such-package >/tmp/log 2>&1 || { cat /tmp/log; exit 1; }`,
  orFail(
    `grep -qs /${platform}/ ${results.index}/*.state.json`,
    `the channel has no ${platform}/repodata.json.zst`,
  ),
].join("\n");

/** The index is read-only, because a package's Python runs while an environment is made. */
const withIndex = (verb: string, rest: string): string =>
  [
    `mkdir -p ${results.index}`,
    `ln -s ${insideIndex}/*.* ${results.index}`,
    `${micromamba(verb)} --repodata-ttl 999999999 ${rest}`,
    "rm -rf root",
  ].join(" && ");

export const searchCommand = (name: CondaSpec): string =>
  withIndex("search", `--json ${shellWord(name)} >${results.search}`);

/** @param prefix where jobs will have it: packages hold their own path. */
export function createCommand(
  prefix: string,
  specs: readonly CondaSpec[],
  { isAlone, headers }: Pick<CondaRequest, "isAlone" | "headers">,
): string {
  const places = `--prefix /w/${results.environment} --relocate-prefix ${prefix}`;
  const options = `--yes --skip-run-link-scripts ${isAlone ? "--no-deps " : ""}${places}`;
  const create = withIndex("create", `${options} ${specs.map(shellWord).join(" ")}`);
  const folder = shellWord(`${results.environment}/include/${headers?.folder}`);
  const links = (headers?.names ?? [])
    .map(shellWord)
    .map((name) => `(! cd ${folder} 2>/dev/null || [ -e ${name} ] || ln -s ../${name} .)`);
  // Jobs may run as other users than the one who owns the files.
  return [create, ...links, `chmod -R a+rX ${results.environment}`].join(" && ");
}

// Only text that was parsed as a spec reaches micromamba.

/** One package, with the versions that will do. It names no channel, address, file or option. */
export type CondaSpec = Brand<string, "Spec">;

const specPattern =
  /^([a-z\d_][a-z\d_.+-]{0,79})\s*(?:(==?|[<>]=?)\s*(\d[\w.]{0,31}?)(?:\.?\*)?)?$/u;
/** micromamba takes these for files. */
const fileName = /\.(?:conda|bz2|whl|gz)$/u;
const release = /^\d+(?:\.\d+)*$/u;
/** Their second number changes what programs can rely on, as the first does elsewhere. */
const minorLines = /^(?:python|ruby|rust|go-nocgo)$/u;

/** Reads `name` or `name=version`, also with another comparison. @returns null for other text. */
export function parseSpec(text: string): CondaSpec | null {
  const [, name, comparison = "", version = ""] = specPattern.exec(text.trim().toLowerCase()) ?? [];
  if (name === undefined || fileName.test(name) || fileName.test(version)) return null;
  return `${name}${comparison.replace("==", "=")}${version}` as CondaSpec;
}

/** The range itself, then the same minor version, the same major one, a newer one, and any. */
export function widerRangesOf(range: string): readonly string[] {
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
  name: CondaSpec,
  available: readonly string[],
  range: string,
  preferred: string,
): CondaSpec | null {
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
  return `${name} ${chosen.map(({ text }) => `==${text}`).join("|")}` as CondaSpec;
}
