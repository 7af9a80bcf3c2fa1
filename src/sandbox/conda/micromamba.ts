// The commands that fetch micromamba and that use it. Each runs in a sandbox, as an install does.
import { readFileSync } from "node:fs";
import { extname } from "node:path";
import { shellWord } from "../../core/project/read.ts";
import { packageFile } from "../../package.ts";
import { insideNode } from "../command.ts";
import type { Spec } from "./versions.ts";

export const channel = "https://conda.anaconda.org/conda-forge/";

const checksums = {
  "linux-64": "8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd",
  "linux-aarch64": "e705ffeed90ce0659eb546e4b1e1028c9eaf0bc9cc854867b19ac5ce0ba5852f",
} as const;
export const platform = process.arch === "arm64" ? "linux-aarch64" : "linux-64";
const sha256 = checksums[platform];
const version = "2.9.0";

/** The release that is fetched unless the operator names a program. */
export const pinned = {
  version,
  url: `${channel}${platform}/micromamba-${version}-0.tar.bz2`,
  sha256,
};

export const insideClient = "/opt/micromamba/micromamba";
export const insideIndex = "/opt/micromamba/index";

/** Where each command leaves its result, below the tree. */
export const results = {
  client: "bin/micromamba",
  index: "root/pkgs/cache",
  search: "search.json",
  environment: "environment",
} as const;

export function fetchClientCommand(): string {
  const source = packageFile("src/sandbox/conda/download.ts");
  const script = `/tmp/download.m${extname(source).slice(1)}`;
  return [
    `printf %s ${shellWord(readFileSync(source, "utf8"))} >${script}`,
    `${insideNode} --no-warnings ${script} ${pinned.url} ${sha256} /tmp/archive`,
    `{ command -v bzip2 >/dev/null || ! echo "error: bzip2 is needed to unpack it"; }`,
    `tar -xjf /tmp/archive ${results.client}`,
    `chmod 755 bin ${results.client}`,
  ].join(" && ");
}

/** Shards would be fetched during each solve, so the whole index is read and kept instead. */
const micromamba = (verb: string): string =>
  `MAMBA_ROOT_PREFIX=/w/root MAMBA_USE_SHARDED_REPODATA=false ${insideClient} ${verb} --no-rc ` +
  `--override-channels --channel ${channel.slice(0, -1)} --ssl-verify "$SSL_CERT_FILE"`;

export const indexCommand = `${micromamba("search")} no-such-package`;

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
