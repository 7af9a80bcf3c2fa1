// The commands that use micromamba. Each runs in a sandbox, as an install does.
import { shellWord } from "../../languages/manifests.ts";
import type { Spec } from "./versions.ts";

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

export const searchCommand = (name: Spec): string =>
  withIndex("search", `--json ${shellWord(name)} >${results.search}`);

/** @param prefix where jobs will have it: packages hold their own path. */
export function createCommand(prefix: string, specs: readonly Spec[], isAlone: boolean): string {
  const places = `--prefix /w/${results.environment} --relocate-prefix ${prefix}`;
  const options = `--yes --skip-run-link-scripts ${isAlone ? "--no-deps " : ""}${places}`;
  const create = withIndex("create", `${options} ${specs.map(shellWord).join(" ")}`);
  // Jobs may run as other users than the one who owns the files.
  return `${create} && chmod -R a+rX ${results.environment}`;
}
