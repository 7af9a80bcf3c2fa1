// A tiny conda channel on a loopback listener, which settings name as the mirror of conda-forge.
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { chmodSync } from "node:fs";
import { join } from "node:path";
import { zstdCompressSync } from "node:zlib";
import { isExecutable } from "../../../src/adapters/sandbox/find-tools.ts";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import { channel } from "../../../src/adapters/sandbox/micromamba.ts";
import { assert } from "../../../src/core/kernel.ts";
import { write } from "../../cli/halves.ts";
import { listener, scratch } from "./install/registry.ts";

/** Tests that need it are skipped without it. */
export const micromamba = (process.env["PATH"] ?? "")
  .split(":")
  .map((folder) => join(folder, "micromamba"))
  .find(isExecutable);

export interface Package {
  readonly name: string;
  readonly version: string;
  /** Those in bin/ are programs. `PREFIX_PLACEHOLDER` becomes the environment's folder. */
  readonly files: Readonly<Record<string, string>>;
  readonly depends?: readonly string[];
}

/** A package whose one program prints its name and version. */
export const printing = (name: string, version: string, program = name): Package => ({
  name,
  version,
  files: { [`bin/${program}`]: `#!/bin/sh\necho ${program} ${version}\n` },
});

function pack({ name, version, files, depends = [] }: Package) {
  const folder = scratch();
  const index = { name, version, depends, build: "0", build_number: 0, subdir: "noarch" };
  const paths = Object.entries(files).map(([path, text]) => ({
    _path: path,
    path_type: "hardlink",
    sha256: hash("sha256", text),
    size_in_bytes: Buffer.byteLength(text),
    ...(text.includes("PREFIX_PLACEHOLDER") && {
      prefix_placeholder: "PREFIX_PLACEHOLDER",
      file_mode: "text",
    }),
  }));
  const info = {
    "info/index.json": JSON.stringify(index),
    "info/paths.json": JSON.stringify({ paths, paths_version: 1 }),
  };
  write(folder, { ...files, ...info });
  for (const path of Object.keys(files)) {
    if (path.includes("bin/")) chmodSync(join(folder, path), 0o755);
  }
  const content = execFileSync("tar", ["-cj", "-C", folder, ...Object.keys({ ...info, ...files })]);
  const record = { ...index, sha256: hash("sha256", content), size: content.length };
  return { file: `${name}-${version}-0.tar.bz2`, content, record };
}

/** Many tests serve the same packages. */
const packs = new WeakMap<Package, ReturnType<typeof pack>>();
function packOnce(one: Package) {
  const packed = packs.get(one) ?? pack(one);
  packs.set(one, packed);
  return packed;
}

function indexOf(subdir: string, packages: object) {
  const content = zstdCompressSync(JSON.stringify({ info: { subdir }, packages }));
  return [`/${subdir}/repodata.json.zst`, content] as const;
}

/** While `state.status` is not 200, every request is answered with it. */
export async function tinyChannel(packages: readonly Package[], entry: object = {}) {
  const packed = packages.map(packOnce);
  const records = Object.fromEntries(packed.map(({ file, record }) => [file, record]));
  const served = new Map<string, string | Buffer>([
    ...["linux-64", "linux-aarch64"].map((subdir) => indexOf(subdir, {})),
    indexOf("noarch", records),
    ...packed.map(({ file, content }) => [`/noarch/${file}`, content] as const),
  ]);
  const state = { status: 200 };
  const { url, requests } = await listener((request, response) => {
    const content = served.get(request.url ?? "");
    response.statusCode = content === undefined && state.status === 200 ? 404 : state.status;
    response.end(response.statusCode === 200 ? content : "");
  });
  const folder = scratch();
  write(folder, { "registries.yml": JSON.stringify([{ url: channel, mirror: url, ...entry }]) });
  const env = {
    QUORUM_REGISTRIES_PATH: join(folder, "registries.yml"),
    QUORUM_CACHE: folder,
    QUORUM_MICROMAMBA: micromamba ?? "off",
  };
  function settings(more: Readonly<Record<string, string>> = {}) {
    const read = readInstallSettings({ ...env, ...more }, folder);
    assert(read.ok, "the settings are valid");
    return read.value;
  }
  return { requests, served, state, env, settings, cache: join(folder, "dependencies") };
}
